//! Tests of seeking, stepping, fault injection and undo.

use super::*;
use crate::target::Target;
use quorumscope_engine::model::protocol::Claim;
use quorumscope_engine::model::spec::Spec;
use quorumscope_engine::scenario::action_from_value;
use quorumscope_engine::trace::Event;
use quorumscope_systems::attack::with_traitors;
use quorumscope_systems::presets;
use serde_json::{Value, json};

fn open() -> Session {
    Session::open(&Scenario::default())
}

fn inject(session: &mut Session, entries: &[Value]) {
    let scenario = session.scenario();
    let parse = |entry| action_from_value(entry, &scenario, "").expect("a valid action");
    session.inject(entries.iter().map(parse).collect());
}

fn seek(session: &mut Session, at: Time) -> (u64, u64) {
    session.seek(at);
    session.continue_move(&mut || true);
    let present = session.present(Span::ZERO);
    (present.events, present.hash)
}

fn step(session: &mut Session, unit: StepUnit, direction: StepDirection, times: u32) {
    session.step(unit, direction, times);
    session.continue_move(&mut || true);
}

#[test]
fn seeking_is_path_independent() {
    let mut session = open();
    let end = seek(&mut session, Time(20_000_000));
    let middle = seek(&mut session, Time(700_000));
    assert!(middle.0 < end.0);
    assert_eq!(seek(&mut session, Time(20_000_000)), end);
    seek(&mut session, Time(100_000));
    assert_eq!(seek(&mut session, Time(700_000)), middle);
    assert_eq!(session.final_hash(), Some(end.1));
}

#[test]
fn step_back_undoes_step_forward() {
    for unit in [StepUnit::Event, StepUnit::Phase, StepUnit::Decision] {
        let mut session = open();
        let mut stops = vec![session.present(Span::ZERO).events];
        for _ in 0..12 {
            step(&mut session, unit, StepDirection::Forward, 1);
            stops.push(session.present(Span::ZERO).events);
        }
        for stop in stops[1..12].iter().rev() {
            step(&mut session, unit, StepDirection::Back, 1);
            assert_eq!(session.present(Span::ZERO).events, *stop, "{unit:?}");
        }
    }
}

#[test]
fn batched_steps_back_equal_single_steps() {
    let mut one = open();
    let mut other = open();
    seek(&mut one, Time(700_000));
    seek(&mut other, Time(700_000));
    for _ in 0..10 {
        step(&mut one, StepUnit::Event, StepDirection::Back, 1);
    }
    step(&mut other, StepUnit::Event, StepDirection::Back, 10);
    let events = |session: &Session| session.present(Span::ZERO).events;
    assert_eq!(events(&other), events(&one));
    step(&mut other, StepUnit::Event, StepDirection::Back, 10_000);
    assert_eq!(events(&other), 0);
}

#[test]
fn turning_point_steps_skip_routine_events() {
    let preset = presets::find("crashed-primary").expect("a preset");
    let mut session = Session::open(&preset.scenario());
    let mut before = 0;
    let mut next = |is: fn(&EventKind) -> bool| {
        step(
            &mut session,
            StepUnit::TurningPoint,
            StepDirection::Forward,
            1,
        );
        let now = session.present(Span::ZERO).events;
        session.reader().event_log(|event_log| {
            let fresh = &event_log.events[before as usize..now as usize];
            before = now;
            assert!(
                fresh.last().is_some_and(|last| fresh
                    .iter()
                    .any(|event| event.at == last.at && is(&event.kind))),
                "{fresh:?}"
            );
        });
    };
    next(|kind| matches!(kind, EventKind::ActionStarted(0)));
    next(|kind| matches!(kind, EventKind::Claimed(Claim::Entered { round: 1, .. })));
}

#[test]
fn interrupted_steps_reach_the_same_state() {
    for unit in [
        StepUnit::Event,
        StepUnit::Phase,
        StepUnit::Decision,
        StepUnit::TurningPoint,
    ] {
        for direction in [StepDirection::Forward, StepDirection::Back] {
            let mut one = open();
            let mut other = open();
            seek(&mut one, Time(700_000));
            seek(&mut other, Time(700_000));
            step(&mut one, unit, direction, 7);
            other.step(unit, direction, 7);
            while other.busy() {
                other.continue_move(&mut || false);
            }
            let one = one.present(Span::ZERO);
            let other = other.present(Span::ZERO);
            assert_eq!(
                (one.events, one.hash),
                (other.events, other.hash),
                "{unit:?}"
            );
        }
    }
}

/// Opens a long run whose event log is too small for it.
fn long_session() -> Session {
    let workload = json!({ "requests": 60, "gap_ms": 0 });
    let document = json!({ "workload": workload, "until_ms": 1e9 });
    let scenario = Scenario::from_value(&document).expect("a sound scenario");
    // No allocation is reported, so only the event limit applies.
    Session::with_budget(Budget::new(|| 0).of(384 * 1000), &scenario)
}

#[test]
fn seeking_restores_evicted_events() {
    let mut session = long_session();
    let end = seek(&mut session, Time(1_000_000_000_000));
    let log_range = |session: &Session| {
        let reader = session.reader();
        reader.event_log(|event_log| (event_log.events[0].id, event_log.events.len()))
    };
    let (first, count) = log_range(&session);
    assert!(first > 0 && count <= 1000, "{first}, {count}");
    let early = seek(&mut session, Time(300_000));
    assert!(early.0 < first, "{early:?}");
    let (first, _) = log_range(&session);
    assert!(first < early.0, "there is something to be told of it");
    for unit in [StepUnit::Event, StepUnit::Phase, StepUnit::Decision] {
        seek(&mut session, Time(1_000_000_000_000));
        step(&mut session, unit, StepDirection::Back, 200);
        assert!(session.present(Span::ZERO).events < end.0 - 200, "{unit:?}");
    }
    assert_eq!(seek(&mut session, Time(1_000_000_000_000)), end);
}

thread_local! {
    /// The allocated bytes that this test reports.
    static ALLOCATED: std::cell::Cell<usize> = const { std::cell::Cell::new(0) };
}

#[test]
fn run_stops_at_memory_limit_and_stays_seekable() {
    let budget = Budget::new(|| ALLOCATED.get());
    let mut session = Session::with_budget(budget, &Scenario::default());
    let early = seek(&mut session, Time(300_000));
    ALLOCATED.set(budget.bytes());
    let stopped = seek(&mut session, Time(20_000_000));
    assert!(session.is_out_of_memory() && !session.busy());
    assert_eq!(stopped, early, "no further");
    assert!(seek(&mut session, Time(100_000)) < early);
    assert!(!session.is_out_of_memory());
    assert_eq!(seek(&mut session, Time(300_000)), early);
    ALLOCATED.set(0);
    seek(&mut session, Time(20_000_000));
    assert!(session.final_hash().is_some());
}

#[test]
fn precompute_keeps_the_current_time() {
    let mut session = open();
    session.precompute(&mut || true);
    assert_eq!(session.now(), Time::ZERO);
    assert!(session.horizon().1);
}

#[test]
fn an_action_forks_the_run_and_undo_restores_it() {
    let mut session = open();
    let end = seek(&mut session, Time(20_000_000));
    let before = seek(&mut session, Time(300_000));
    inject(&mut session, &[json!({ "do": "crash", "node": 2 })]);
    session.continue_move(&mut || true);
    assert!(!session.present(Span::ZERO).actors[2].status.up);
    assert!(session.ghost().is_some());
    let other = seek(&mut session, Time(20_000_000));
    assert_ne!(other, end);
    seek(&mut session, Time(300_000));
    session.undo();
    session.continue_move(&mut || true);
    assert_eq!(seek(&mut session, Time(300_000)), before);
    assert_eq!(seek(&mut session, Time(20_000_000)), end);
    session.redo();
    session.continue_move(&mut || true);
    assert_eq!(seek(&mut session, Time(20_000_000)), other);
}

#[test]
fn undo_and_redo_restore_the_time_and_flip_keeps_it() {
    let mut session = open();
    let now = |session: &mut Session| {
        session.continue_move(&mut || true);
        session.now()
    };
    seek(&mut session, Time(300_000));
    inject(&mut session, &[json!({ "do": "crash", "node": 2 })]);
    seek(&mut session, Time(900_000));
    session.undo();
    assert_eq!(now(&mut session), Time(300_000));
    session.redo();
    assert_eq!(now(&mut session), Time(900_000));
    session.flip();
    assert_eq!(now(&mut session), Time(900_000));
    assert!(session.present(Span::ZERO).actors[2].status.up);
    seek(&mut session, Time(700_000));
    session.flip();
    assert_eq!(now(&mut session), Time(700_000));
    assert!(!session.present(Span::ZERO).actors[2].status.up);
    session.undo();
    assert_eq!(
        now(&mut session),
        Time(300_000),
        "the instant of the change"
    );
}

#[test]
fn a_late_action_does_not_replay_the_past() {
    let mut session = open();
    seek(&mut session, Time(20_000_000));
    seek(&mut session, Time(700_000));
    inject(&mut session, &[json!({ "do": "crash", "node": 2 })]);
    assert_eq!(
        session.now(),
        Time(700_000),
        "before any time was spent on it"
    );
    assert_eq!(session.horizon(), (Time(700_000), false));
    let mut replayed = Session::open(&session.scenario());
    for at in [Time(20_000_000), Time(100_000), Time(700_001)] {
        assert_eq!(seek(&mut session, at), seek(&mut replayed, at));
    }
}

#[test]
fn amending_coalesces_undo_steps() {
    let mut session = open();
    let seeded = |seed| Scenario {
        seed,
        ..Scenario::default()
    };
    session.propose(&seeded(2));
    session.amend(&seeded(23));
    assert_eq!(session.scenario(), seeded(23));
    assert_eq!(session.previous_scenario(), Some(Scenario::default()));
    session.undo();
    assert_eq!(session.scenario(), Scenario::default());
    assert_eq!(session.can_undo_redo(), (false, true));
    session.propose(&seeded(2));
    session.amend(&Scenario::default());
    assert_eq!(session.can_undo_redo(), (false, false));
    assert_eq!(session.scenario(), Scenario::default());
}

#[test]
fn playback_pauses_for_an_intercepted_message() {
    let scenario = with_traitors(&Scenario::default(), 1, "puppet");
    let mut session = Session::open(&scenario);
    let end = Time(5_000_000);
    let mut prompts = 0;
    while session.advance(end, &mut || true) {
        let awaited = session.present(Span::ZERO).awaited;
        let question = crate::intercepted::first(&awaited);
        assert!(!question.is_empty() && session.now() < end);
        let choices = vec!["genuine"; question.len()];
        inject(
            &mut session,
            &crate::intercepted::actions(question, &choices),
        );
        session.continue_move(&mut || true);
        prompts += 1;
    }
    assert!(prompts > 2, "{prompts}");
    assert!(session.present(Span::ZERO).awaited.is_empty());
    let mut again = Session::open(&session.scenario());
    assert!(!again.advance(end, &mut || true), "it is asked only once");
    let hash = |session: &Session| session.present(Span::ZERO).hash;
    assert_eq!(hash(&again), hash(&session));
}

#[test]
fn message_contents_are_recovered_after_delivery() {
    let mut session = open();
    let end = seek(&mut session, Time(20_000_000));
    let focus = session.reader().event_log(|event_log| {
        let mut arrived = event_log.events.iter().filter(
            |event| matches!(event.kind, EventKind::Delivered(transit) if transit.kind == 1),
        );
        let target = Target::Event(arrived.next().expect("a PRE-PREPARE").id);
        Focus::of(Some(target), event_log, &[])
    });
    let contents = session.details(&focus).expect("a message").contents;
    assert_eq!(contents.expect("its contents")["value"], json!("c4#1"));
    assert_eq!(
        session.present(Span::ZERO).hash,
        end.1,
        "and time stands where it was"
    );
}

#[test]
fn only_diverging_messages_are_ghosts() {
    let mut session = open();
    seek(&mut session, Time(20_000_000));
    seek(&mut session, Time(110_000));
    inject(&mut session, &[json!({ "do": "crash", "node": 2 })]);
    session.continue_move(&mut || true);
    session.show_ghost(true);
    let now = session.present(Span::ZERO);
    assert!(!now.flights.is_empty());
    assert_eq!(now.ghosts, []);
    seek(&mut session, Time(130_000));
    let later = session.present(Span::ZERO);
    let from_crashed = |ghost: &InFlight| ghost.transit.from == NodeId(2);
    assert!(later.ghosts.iter().any(from_crashed));
    session.show_ghost(false);
    assert_eq!(session.present(Span::ZERO).ghosts, []);
}

#[test]
fn a_run_of_another_system_is_no_ghost() {
    let default = Scenario::default();
    let crash = json!({ "do": "crash", "node": 2 });
    let mut session = open();
    inject(&mut session, &[crash]);
    assert!(session.ghost().is_some(), "the same system without a crash");
    let spec = Box::leak(Box::new(Spec {
        name: "another",
        ..*default.spec
    }));
    session.propose(&Scenario { spec, ..default });
    assert!(session.ghost().is_none());
}

#[test]
fn ghost_exists_after_an_edit_but_not_after_replace() {
    let mut session = open();
    let preset = presets::find("crashed-primary");
    session.replace(&preset.expect("a preset").scenario());
    assert!(session.ghost().is_none());
    inject(&mut session, &[json!({ "do": "crash", "node": 2 })]);
    assert!(session.ghost().is_some());
    session.undo();
    assert!(session.ghost().is_some(), "it can be done again");
}

#[test]
fn only_altered_messages_are_marked_as_lies() {
    let scenario = with_traitors(&Scenario::default(), 1, "double-vote");
    let mut session = Session::open(&scenario);
    session.precompute(&mut || true);
    let deliveries = session.reader().event_log(|event_log| {
        let delivered = |event: &Event| match event.kind {
            EventKind::Delivered(transit) => Some((transit.from, transit.forged)),
            _ => None,
        };
        event_log
            .events
            .iter()
            .filter_map(delivered)
            .collect::<Vec<_>>()
    });
    let byzantine = NodeId(3);
    assert!(
        deliveries
            .iter()
            .all(|(from, lie)| !lie || *from == byzantine)
    );
    assert!(deliveries.contains(&(byzantine, true)) && deliveries.contains(&(byzantine, false)));
}
