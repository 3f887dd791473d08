//! Tests that similar events of several nodes are merged into one line of the event log.

use quorumscope_engine::base::time::Span;
use quorumscope_engine::base::time::Time;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::trace::Event;
use quorumscope_engine::trace::EventKind;
use quorumscope_explain::narrator::{story::*, *};
use quorumscope_session::session::Session;

/// The narration of the default run.
fn with_story<R>(level: Level, read: impl FnOnce(NarratedLog<'_>, &[Event]) -> R) -> R {
    let mut session = Session::open(&Scenario::default());
    session.precompute(&mut || true);
    let present = session.present(Span::ZERO);
    let scenario = session.scenario();
    session.reader().event_log(|event_log| {
        let narrator = Narrator {
            scenario: &scenario,
            no_effect_actions: &Default::default(),
            repeats: &[],
            properties: &present.properties,
            event_log: Some(event_log),
        };
        read(
            NarratedLog::new(narrator, level, &|_| true),
            &event_log.events,
        )
    })
}

fn count_until(events: &[Event], at: Time) -> usize {
    events.partition_point(|event| event.at <= at)
}

#[test]
fn request_has_one_line_per_phase() {
    with_story(Level::Summary, |story, events| {
        let lines = story.before(count_until(events, Time(390_000)), 100);
        let texts: Vec<&str> = lines.iter().map(|line| line.text.as_str()).collect();
        assert_eq!(
            texts,
            [
                "Client 4 submits request m1.",
                "Replica 0, the primary, proposes request m1 at sequence number 1 and tells all others: PRE-PREPARE.",
                "Replicas 1, 2 and 3 accept request m1 at sequence number 1 and tell all others: PREPARE.",
                "Replicas 0, 1, 2 and 3 are prepared for sequence number 1: 3 replicas have accepted the same request.",
                "Replicas 0, 1, 2 and 3 tell all others that they are prepared for sequence number 1: COMMIT.",
                "Replicas 0, 1, 2 and 3 have committed sequence number 1: 3 replicas are prepared.",
                "Replicas 0, 1, 2 and 3 execute request m1 at sequence number 1.",
                "Client 4 accepts the result of request m1: 2 replicas agree on it.",
            ]
        );
    });
}

#[test]
fn growing_group_keeps_its_id() {
    with_story(Level::Summary, |story, events| {
        let prepares = events.iter().filter(
            |event| matches!(event.kind, EventKind::Sent { kind: 2, label, .. } if label.sequence == 1),
        );
        let ids: Vec<u64> = prepares.map(|event| event.id).collect();
        let at = |count: u64| {
            let mut lines = story.newest(count as usize, 1);
            lines.pop().expect("a line")
        };
        let one = at(ids[0] + 1);
        let two = at(ids[1] + 1);
        assert!(one.text.starts_with("Replica ") && two.text.starts_with("Replicas "));
        assert_eq!((one.id, two.id, two.last.0), (ids[0], ids[0], ids[1]));
    });
}

#[test]
fn past_and_future_lines_do_not_overlap() {
    with_story(Level::Summary, |story, events| {
        let here = count_until(events, Time(100_000));
        let past = story.before(here, 10_000);
        let ahead = story.after(here, 5);
        assert_eq!(ahead.len(), 5);
        assert!(past.iter().all(|line| (line.last.0 as usize) < here));
        assert!(ahead.iter().all(|line| line.id as usize >= here));
    });
}

#[test]
fn step_covers_all_effects_of_one_event() {
    with_story(Level::Paper, |paper, events| {
        let arrival = |event: &&Event| matches!(event.kind, EventKind::Delivered(_));
        let second = events.iter().filter(arrival).nth(1).expect("an arrival");
        let after = events[second.id as usize + 1..]
            .iter()
            .find(|event| begins_step(&event.kind));
        let after = after.expect("something else").id as usize;
        let lines = paper.step(after);
        assert_eq!(lines.first().map(|line| line.id), Some(second.id));
        assert_eq!(lines.len(), after - second.id as usize);
    });
}
