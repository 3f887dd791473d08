//! Tests of a replica's summary and details in each phase.

use super::super::Pbft;
use super::super::Timer;
use super::super::certificate::Committed;
use super::super::message::Msg;
use super::super::tests::{
    batch, change, context, execute, expire, image, label, op, propose, receive, receive_state,
    receive_view_change, replica, state_reply_with, voters,
};
use super::*;
use crate::Settings;
use quorumscope_engine::model::protocol::Protocol;

/// Returns the name of the phase that a displayed log slot has reached, such as `prepared`.
fn stage(cell: &LogSlot) -> &'static str {
    spec::SPEC.stage(cell).map_or("", |stage| stage.name)
}

/// Returns the replica's phase, sequence number, votes held and votes needed.
fn seen(replica: &Replica) -> (&'static str, u64, u32, u32) {
    let sketch = summary(replica);
    let votes = sketch.votes.expect("a replica votes");
    (sketch.phase, sketch.slot, votes.held, votes.needed)
}

#[test]
fn the_summary_counts_votes_for_the_next_phase() {
    let mut backup = replica(1);
    let label = label(0, 1, &batch(1));
    assert_eq!(seen(&backup), ("idle", 0, 0, 3));
    receive(&mut backup, 3, &Msg::Commit(label));
    assert_eq!(seen(&backup), ("idle", 1, 0, 3));
    propose(&mut backup, 1, &batch(1));
    assert_eq!(seen(&backup), ("pre-prepared", 1, 2, 3));
    receive(&mut backup, 2, &Msg::Prepare(label));
    assert_eq!(seen(&backup), ("prepared", 1, 2, 3));
    receive(&mut backup, 2, &Msg::Commit(label));
    assert_eq!(seen(&backup), ("idle", 0, 0, 3), "executed: it waits for 2");
    assert_eq!(summary(&backup).done, 1);
}

#[test]
fn an_unexecuted_commit_shows_as_committed() {
    let mut backup = replica(1);
    execute(&mut backup, 2, &batch(2));
    let log = details(&backup).log;
    let stages: Vec<_> = log.iter().map(stage).collect();
    assert_eq!(stages, ["", "committed"]);
    assert_eq!(summary(&backup).done, 0);
}

#[test]
fn the_summary_counts_matching_view_changes() {
    let mut backup = replica(3);
    expire(&mut backup, Timer::View);
    assert_eq!(seen(&backup), ("view-change", 0, 1, 3));
    receive_view_change(&mut backup, &change(0, 1));
    receive_view_change(&mut backup, &change(2, 2));
    assert_eq!(seen(&backup), ("view-change", 0, 2, 3));
    assert_eq!(summary(&backup).suspects, Some(NodeId(0)));
}

#[test]
fn details_show_each_slot_with_value_and_votes() {
    let mut backup = replica(1);
    let label = label(0, 1, &batch(1));
    execute(&mut backup, 1, &batch(1));
    propose(&mut backup, 2, &batch(2));
    let log = details(&backup).log;
    let votes = |ids: &[u16]| ids.iter().map(|id| (NodeId(*id), label.digest)).collect();
    let first = LogSlot {
        slot: 1,
        name: None,
        round: 0,
        stage: Some(spec::stages::index::EXECUTED),
        age: None,
        arrival_stats: None,
        digest: Some(label.digest),
        value: Some("c4#1".into()),
        votes: vec![
            ("prepare", votes(&[1, 2, 3])),
            ("commit", votes(&[0, 1, 2, 3])),
        ],
    };
    assert_eq!(log[0], first);
    assert_eq!((log[1].slot, stage(&log[1])), (2, "pre-prepared"));
    assert_eq!(log[1].value.as_deref(), Some("c4#2"));
}

#[test]
fn a_proposal_that_is_prepared_shows_as_prepared() {
    let mut backup = replica(1);
    propose(&mut backup, 1, &batch(1));
    assert_eq!(stage(&details(&backup).log[0]), "pre-prepared");
    receive(&mut backup, 2, &Msg::Prepare(label(0, 1, &batch(1))));
    assert_eq!(stage(&details(&backup).log[0]), "prepared");
}

#[test]
fn details_show_watermarks_quorum_and_buffers() {
    let mut backup = replica(3);
    receive_state(&mut backup, state_reply_with(&image(10)));
    receive(&mut backup, 4, &Msg::Request(op(11)));
    let facts = |replica: &Replica| -> Vec<_> {
        let facts = details(replica).facts;
        facts
            .into_iter()
            .map(|(name, value)| format!("{name}: {value}"))
            .collect()
    };
    let initial = facts(&backup);
    let marks = [
        "stable checkpoint: 10",
        "low watermark: 10",
        "high watermark: 30",
    ];
    assert_eq!(initial[..3], marks);
    assert_eq!(initial[3], format!("state: {:016x}", image(10).state));
    assert_eq!(initial[4], "quorum: 3 of 4");
    assert_eq!(initial.len(), 6, "{initial:?}");
    assert_eq!(details(&backup).waiting, ["c4#11"]);
    receive_view_change(&mut backup, &change(0, 1));
    receive(&mut backup, 2, &Msg::Prepare(label(1, 11, &batch(11))));
    let held = ["VIEW-CHANGEs received: 0 → view 1", "messages set aside: 1"];
    assert_eq!(facts(&backup)[6..], held);
}

#[test]
fn a_transferred_certificate_shows_as_committed() {
    let mut backup = replica(1);
    let label = label(3, 2, &batch(2));
    let mut reply = state_reply_with(&image(0));
    reply.committed = vec![Committed::new(label, batch(2), &voters(&[0, 2, 3]))];
    receive_state(&mut backup, reply);
    let log = details(&backup).log;
    assert_eq!((stage(&log[1]), log[1].round), ("committed", 3));
    assert_eq!(log[1].value.as_deref(), Some("c4#2"));
}

#[test]
fn replicas_and_clients_have_different_details() {
    let seen = |id| Pbft::new(context(id, Settings::default())).details();
    assert_eq!(seen(0).facts[0].0, spec::STABLE);
    assert_eq!(seen(4).facts[0].0, "assumed primary");
}
