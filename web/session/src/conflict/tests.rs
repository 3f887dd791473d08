//! Tests that the conflict on the stage matches what the run delivered, and the witnesses of its
//! violations.

use super::*;
use crate::exercise::Concealment;
use crate::session::Session;
use crate::testing::{at, attacked, preset};
use quorumscope_engine::base::time::{Span, Time};
use quorumscope_engine::fault::FaultInjection;
use quorumscope_engine::scenario::{Scenario, action_from_value};
use quorumscope_engine::trace::EventKind;
use quorumscope_systems::attack::with_traitors;
use serde_json::json;

fn spoken(present: &Present, node: u16) -> String {
    let conflict = present.board.conflict.as_ref().unwrap();
    (conflict.spoken(NodeId(node), &present.membership)).unwrap_or_default()
}

#[test]
fn a_traitor_tells_each_correct_replica_what_that_replica_receives() {
    let runs = [
        (4, 1, "two-faced"),
        (7, 2, "two-faced"),
        (31, 10, "two-faced"),
        (4, 1, "equivocate"),
    ];
    for (nodes, traitors, behaviour) in runs {
        let mut session = attacked(nodes, traitors, behaviour);
        let conflict = at(&mut session, 70).board.conflict.unwrap();
        let told = conflict.sent_values(NodeId(0));
        assert_eq!(
            Vec::from_iter(told.iter().map(|sent| sent.look)),
            [Look::First, Look::Second]
        );
        assert_eq!(
            Vec::from_iter(told.iter().map(|sent| &sent.name.full)),
            ["m1", "no-op"]
        );
        let pairs = told
            .iter()
            .flat_map(|sent| sent.to.iter().map(|to| (*to, sent.value)));
        let mut shown = Vec::from_iter(pairs);
        at(&mut session, 200);
        let mut received = Vec::new();
        for event in session.reader().event_log(|log| log.events.clone()) {
            if let EventKind::Delivered(transit) = event.kind
                && (transit.from, transit.kind, transit.label.sequence) == (NodeId(0), 1, 1)
                && transit.to.0 >= traitors
            {
                received.push((transit.to, transit.label.digest));
            }
        }
        shown.sort_unstable();
        received.sort_unstable();
        received.dedup();
        assert_eq!(shown, received, "{behaviour} among {nodes}");
        assert!((traitors..nodes).all(|node| conflict.sent_values(NodeId(node)).is_empty()));
    }
}

#[test]
fn invented_digests_are_one_value() {
    let script = json!([{ "do": "corrupt", "node": 3, "behaviour": "double-vote" }]);
    let scenario = Scenario::parse(&json!({ "script": script }).to_string()).unwrap();
    let present = at(&mut Session::open(&scenario), 125);
    assert_eq!(spoken(&present, 3), "tells R0–R2: m1; tells R0–R2: forged");
}

#[test]
fn a_puppet_tells_what_the_user_dictates() {
    let mut session = attacked(3, 1, "puppet");
    let present = at(&mut session, 70);
    assert_eq!(present.board.conflict, None, "it has sent nothing yet");
    let choices = present.awaited.iter().zip(["null-proposal", "genuine"]);
    let actions = choices.map(|(held, choice)| {
        let message = held.transit.message;
        let to = held.transit.to;
        let action = json!({ "do": "dictate", "message": message, "to": to, "choice": choice });
        let action = action_from_value(&action, &session.scenario(), "").unwrap();
        FaultInjection {
            at: Time(71_000),
            ..action
        }
    });
    session.inject(actions.collect());
    assert_eq!(
        spoken(&at(&mut session, 75), 0),
        "tells R2: m1; tells R1: no-op"
    );
}

#[test]
fn two_requests_keep_their_looks_while_later_ones_conflict_too() {
    let scenario = with_traitors(&Scenario::default(), 2, "two-faced");
    let mut session = Session::open(&scenario);
    let present = at(&mut session, 1_500);
    assert_eq!(spoken(&present, 0), "tells R1: m1; tells R2: m2");
    let conflict = present.board.conflict.unwrap();
    let looks = ["m1", "m2", "m3", "m4"].map(|name| conflict.look_named(name).unwrap());
    assert_eq!(
        looks,
        [Look::First, Look::Second, Look::First, Look::Second]
    );
}

#[test]
fn only_messages_between_traitors_or_about_a_later_number_are_beside_the_point() {
    let mut session = attacked(4, 2, "two-faced");
    let mut seen = [0; 2];
    for ms in [70, 100, 130] {
        let present = at(&mut session, ms);
        let conflict = present.board.conflict.as_ref().unwrap();
        for (flight, is_aside) in present.flights.iter().zip(&conflict.is_aside) {
            let Transit {
                from, to, label, ..
            } = flight.transit;
            assert_eq!(*is_aside, from.0.max(to.0) < 2 || label.sequence > 1);
            seen[usize::from(*is_aside)] += 1;
        }
    }
    assert!(seen[0] > 3 && seen[1] > 3, "{seen:?}");
}

#[test]
fn a_general_tells_what_he_sent_whether_he_commands_or_relays() {
    let present = at(&mut preset("three-generals-traitor"), 200);
    assert_eq!(spoken(&present, 0), "tells G1: ATTACK; tells G2: RETREAT");
    let present = at(&mut preset("three-generals-liar"), 200);
    let all = [0, 1, 2].map(|node| spoken(&present, node));
    assert_eq!(
        all,
        ["orders ATTACK", "decides RETREAT", "tells G1: RETREAT"]
    );
}

#[test]
fn nothing_conflicts_without_a_lie_before_it_or_after_a_rewind() {
    assert_eq!(at(&mut preset("normal-case"), 125).board.conflict, None);
    assert_eq!(at(&mut attacked(4, 1, "delay"), 125).board.conflict, None);
    let mut session = attacked(4, 2, "two-faced");
    assert!(at(&mut session, 300).board.conflict.is_some());
    assert_eq!(at(&mut session, 10).board.conflict, None);
}

#[test]
fn each_fact_has_the_value_that_its_replica_voted_for() {
    let mut session = attacked(4, 2, "two-faced");
    let mut seen = Vec::new();
    for ms in (0..300).step_by(2) {
        let conflict = at(&mut session, ms).board.conflict.unwrap_or_default();
        for fact in &conflict.facts {
            assert_eq!(conflict.parts[fact.node.index()].holds, Some(fact.look));
            seen.push(format!("{}: {}", fact.node, fact.text.full));
        }
    }
    seen.sort();
    seen.dedup();
    let expected = [
        "2: position 1: m1",
        "2: prepared m1",
        "3: position 1: no-op",
        "3: prepared no-op",
    ];
    assert_eq!(seen, expected);
}

#[test]
fn an_exercise_hides_the_conflict() {
    let mut session = attacked(4, 2, "two-faced");
    assert!(at(&mut session, 300).board.conflict.is_some());
    session.conceal(Concealment::Secret);
    assert_eq!(session.present(Span::ZERO).board.conflict, None);
    let mut session = preset("three-generals-liar");
    session.conceal(Concealment::Secret);
    let present = at(&mut session, 200);
    assert_eq!([0, 1, 2].map(|node| spoken(&present, node)), [""; 3]);
}

#[test]
fn once_all_requests_are_answered_the_first_conflict_is_shown() {
    let scenario = with_traitors(&Scenario::parse("{}").unwrap(), 1, "two-faced");
    let present = at(&mut Session::open(&scenario), 9_000);
    assert!(!present.ended, "the deceived replica's timer repeats");
    assert_eq!(spoken(&present, 0), "tells R1, R2: m1; tells R3: m2");
}

#[test]
fn a_replica_that_was_told_another_value_holds_the_one_it_votes_for_in_the_next_view() {
    let holds = |present: &Present| {
        let parts = &present.board.conflict.as_ref().unwrap().parts;
        Vec::from_iter(parts[1..7].iter().map(|part| part.holds.unwrap()))
    };
    let (run, _) = quorumscope_export::link::open("?preset=lying-primary&n=7&latency=40").unwrap();
    let mut session = Session::open(&run);
    let split = holds(&at(&mut session, 130));
    assert!(split.contains(&Look::First) && split.contains(&Look::Second));
    assert_eq!(holds(&at(&mut session, 740)), [Look::First; 6]);
}

#[test]
fn in_every_system_a_later_view_ends_the_split() {
    let is_split = |conflict: &Conflict| {
        let looks = Vec::from_iter(conflict.parts.iter().filter_map(|part| part.holds));
        looks.iter().any(|look| *look != looks[0])
    };
    let mut settled = Vec::new();
    let mut unsettled = Vec::new();
    for spec in quorumscope_systems::known() {
        let link = format!("?protocol={}&n=7&attack=two-faced&latency=40", spec.name);
        let Ok((run, _)) = quorumscope_export::link::open(&link) else {
            continue;
        };
        let mut session = Session::open(&run);
        let mut split_at = |ms| Some(is_split(at(&mut session, ms).board.conflict.as_ref()?));
        let states = (20..2000).step_by(20).map(&mut split_at);
        // The last state of the first split, before its conflict leaves the stage.
        let from_split = states.skip_while(|state| *state != Some(true));
        match from_split.map_while(|state| state).last() {
            Some(false) => settled.push(spec.name),
            Some(true) => unsettled.push(spec.name),
            None => {}
        }
    }
    assert!(
        unsettled.is_empty() && settled.len() > 2,
        "{unsettled:?}, {settled:?}"
    );
}
