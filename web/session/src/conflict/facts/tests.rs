//! Tests that the stage shows true facts for every violation that a preset, an experiment or a
//! removed rule causes.

use super::*;
use crate::session::Session;
use crate::testing::{at_end, runs, seek};
use quorumscope_engine::base::time::Span;

/// Returns the conflict that an instant would have if only this property were checked.
fn only(session: &Session, present: &Present, property: usize) -> Conflict {
    let mut present = present.clone();
    let mut statuses = present.properties.to_vec();
    for (index, status) in statuses.iter_mut().enumerate() {
        status.witnesses.truncate(usize::from(index == property));
    }
    present.properties = statuses.into();
    let found = session
        .reader()
        .with_world(|world| Conflict::find(world, &present));
    found.unwrap_or_default()
}

/// Returns the facts of a conflict in one line.
fn line(conflict: &Conflict, present: &Present) -> String {
    let stated = |fact: &ConflictFact| {
        format!(
            "{}: {}",
            present.membership.short(fact.node),
            fact.text.full
        )
    };
    let all = Vec::from_iter(conflict.facts.iter().map(stated));
    all.join(if conflict.is_pair { " ≠ " } else { "; " })
}

/// Returns whether two texts read the same, either on a large stage or on a small stage.
fn are_alike(one: &Text, other: &Text) -> bool {
    one.full == other.full || !one.short.is_empty() && one.short == other.short
}

/// Returns what is wrong with the facts of a violation, by checks that apply to every property.
fn flaw(conflict: &Conflict, witness: &Witness, present: &Present) -> Option<&'static str> {
    let is_named = |fact: &ConflictFact| {
        witness.nodes.contains(&fact.node)
            || witness.says.contains(&present.membership.name(fact.node))
    };
    let is_raw = |fact: &ConflictFact| fact.text.is_empty() || fact.text.full.contains('#');
    match &conflict.facts[..] {
        [] => Some("no facts"),
        [a, b] if (a.node, &a.text) == (b.node, &b.text) => Some("the same fact twice"),
        [a, b] if conflict.is_pair && are_alike(&a.text, &b.text) => Some("≠ between equals"),
        all if conflict.is_pair && all.len() != 2 => Some("no pair"),
        all if all.iter().any(is_raw) => Some("no display name"),
        all if !witness.nodes.is_empty() && !all.iter().any(is_named) => Some("other nodes"),
        _ if conflict.at != witness.at => Some("another time"),
        _ => None,
    }
}

/// `expected.txt` has examples from all systems, checked by hand against their witnesses.
#[test]
#[ignore = "slow tier"]
fn every_violation_has_its_facts_at_the_nodes_that_hold_them() {
    let mut found = Vec::new();
    let mut flaws = Vec::new();
    for (name, mut session) in runs() {
        let end = at_end(&mut session);
        for (property, status) in end.properties.iter().enumerate() {
            let Some(witness) = status.witnesses.first() else {
                continue;
            };
            seek(&mut session, end.now);
            let conflict = only(&session, &end, property);
            let text = format!("{name}, {}: {}", status.promise.name, line(&conflict, &end));
            println!("@{}|{text}|{}", end.spec.name, witness.says);
            flaws.extend(flaw(&conflict, witness, &end).map(|defect| format!("{defect}: {text}")));
            // The facts are those of the violation, whatever has happened since.
            let then = seek(&mut session, witness.at);
            if then.properties[property].witnesses.first() == Some(witness) {
                let first = line(&only(&session, &then, property), &then);
                flaws.extend((!text.ends_with(&first)).then(|| format!("was {first}: {text}")));
            }
            found.push(text);
        }
    }
    let expected = include_str!("expected.txt").lines();
    let missing = expected.filter(|line| !found.iter().any(|actual| actual == line));
    flaws.extend(missing.map(|line| format!("expected {line}")));
    assert!(flaws.is_empty(), "{}", flaws.join("\n"));
}

#[test]
fn a_violation_is_shown_while_it_is_news_and_the_first_one_afterwards() {
    let mut seen = 0;
    for (name, mut session) in runs().filter(|run| run.0.contains('/')) {
        let end = at_end(&mut session);
        let mut violated = end.properties.iter().filter(|property| !property.holds());
        let (Some(status), None) = (violated.next(), violated.next()) else {
            continue;
        };
        let [first, .., last] = &status.witnesses[..] else {
            continue;
        };
        let [then, later] = [last.at, last.at + Span(1)].map(|time| seek(&mut session, time));
        let is_news = |present: &Present| {
            present
                .flashes
                .iter()
                .any(|flash| matches!(flash.kind, FlashKind::Violation(_)))
        };
        let shown = |present: &Present| {
            present
                .board
                .conflict
                .clone()
                .filter(|conflict| !conflict.replaces_rows)
                .map(|conflict| conflict.at)
        };
        if first.at < last.at && is_news(&then) && !is_news(&later) && shown(&then).is_some() {
            assert_eq!(
                [&then, &later].map(shown),
                [Some(last.at), Some(first.at)],
                "{name}"
            );
            seen += 1;
        }
    }
    assert!(seen > 0);
}

#[test]
fn a_wrong_reply_names_both_values_if_the_run_has_any() {
    let (run, _) =
        quorumscope_export::link::open("?preset=wrong-answers&broken=believes-one").unwrap();
    let mut session = Session::open(&run);
    let end = at_end(&mut session);
    let mut names = end.properties.iter().map(|status| status.promise.name);
    let conflict = only(
        &session,
        &end,
        names.position(|name| name == "answer").unwrap(),
    );
    assert_eq!(line(&conflict, &end), "R3: has x = B ≠ C4: accepted x = A");
}
