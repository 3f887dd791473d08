//! Tests that a replica executes only the requests that it has received, and fetches the others.

use crate::message::{Msg, Proposal, digest};
use crate::replica::Replica;
use crate::tests::*;
use crate::{Settings, Timer};

/// Enters view 1, which carries over a request that replica 2 prepared.
fn enter(backup: &mut Replica) -> Effects {
    let mut body = change(2, 1).body().clone();
    body.prepared.push(prepared(0, 1, 1));
    let changes = [
        change(0, 1),
        change(1, 1),
        context(2, Settings::default()).sign(body),
    ];
    let proposal = Proposal {
        sequence: 1,
        digest: digest(&batch(1)),
        batch: batch(1),
    };
    receive_new_view(backup, &new_view(1, 1, &changes, &[proposal]))
}

fn commit(backup: &mut Replica) {
    let label = label(1, 1, &batch(1));
    for from in [1, 2] {
        receive(backup, from, &Msg::Prepare(label));
        receive(backup, from, &Msg::Commit(label));
    }
}

#[test]
fn a_missing_request_is_fetched_and_checked_before_it_executes() {
    let settings = Settings {
        tentative: true,
        ..Settings::default()
    };
    let mut backup = replica_with(3, settings);
    let mut holder = replica(2);
    propose(&mut holder, 1, &batch(1));
    receive_new_view(&mut holder, &view_one());
    assert_eq!(enter(&mut backup).kinds(), ["prepare", "state-request"]);
    commit(&mut backup);
    let mut wrong = state_reply_with(&image(0));
    wrong.batches.push((1, batch(2)));
    receive_state(&mut backup, wrong);
    assert_eq!((backup.last_executed, backup.tentative), (0, None));
    let again = expire(&mut backup, Timer::CatchUp);
    let reply = receive(&mut holder, 3, again.messages()[0]);
    assert_eq!(
        receive(&mut backup, 2, reply.messages()[0]).kinds(),
        ["reply"]
    );
    assert!(backup.last_executed == 1 && !backup.is_behind());
}

#[test]
fn a_request_from_the_client_or_an_earlier_view_is_not_fetched() {
    let proposal = Msg::PrePrepare(label(0, 1, &batch(1)), batch(1));
    for (from, msg) in [(4, Msg::Request(op(1))), (0, proposal)] {
        let mut backup = replica(3);
        receive(&mut backup, from, &msg);
        assert_eq!(enter(&mut backup).kinds(), ["prepare"]);
        commit(&mut backup);
        assert_eq!(backup.last_executed, 1);
    }
}

#[test]
fn a_state_reply_omits_the_requests_that_the_requester_holds() {
    let mut behind = replica(3);
    let mut ahead = replica(2);
    propose(&mut behind, 1, &batch(1));
    execute(&mut ahead, 1, &batch(1));
    execute(&mut ahead, 2, &batch(2));
    assert_eq!(ahead.batches_for(&behind.progress()), [(2, batch(2))]);
}
