//! Every violation that a preset, an experiment or a removed rule causes has true facts.

use super::*;
use crate::edit::setup::parse_actions;
use crate::narration::stage::describe;
use crate::run::session::Session;
use quorumscope_engine::base::time::{Span, Time};
use quorumscope_engine::declarations::experiment::Plan;
use quorumscope_engine::declarations::opening::Opening;
use quorumscope_engine::declarations::preset::Preset;
use quorumscope_engine::scenario::Scenario;
use quorumscope_systems::{self as systems, presets};

/// How many slices of a run are computed; only the longest runs have more.
const SLICES: usize = 60;

/// The presets, the counterexamples of removed rules, and the experiments of each system's first run.
pub(crate) fn runs() -> impl Iterator<Item = (String, Session)> {
    let all = presets::known().into_iter();
    let presets = all.map(|it| (it.name.to_owned(), Session::open(&it.scenario())));
    let others = systems::LISTED.iter().flat_map(|system| {
        let rules = systems::removable_rules(system.name).iter().map(|rule| {
            let scenario = Scenario::parse(rule.counterexample).expect(rule.name);
            (
                format!("{}/{}", system.name, rule.name),
                Session::open(&scenario),
            )
        });
        let preset = Opening::of(system.name).preset.and_then(presets::find);
        let first = preset.map_or_else(Scenario::default, Preset::scenario);
        let experiments = systems::experiments(system.name)
            .iter()
            .filter_map(move |experiment| {
                let mut session = Session::open(&first);
                match experiment.plan(&first)? {
                    Plan::Rerun(changed) => session = Session::open(&changed),
                    Plan::Inject(mut action) => {
                        session.advance_until(|world| (experiment.ready)(world).then_some(()));
                        if let Some(node) = session
                            .reader()
                            .with_world(|world| experiment.target(world))
                        {
                            action["node"] = node.0.into();
                        }
                        session.inject(parse_actions(&[action], &first).expect(experiment.title));
                        session.continue_move(&mut || true);
                    }
                }
                Some((experiment.title.to_owned(), session))
            });
        rules.chain(experiments)
    });
    presets.chain(others)
}

/// Moves to an instant, at which only what happens then is recent.
pub(crate) fn at(session: &mut Session, time: Time) -> Present {
    session.seek(time);
    session.continue_move(&mut || true);
    session.present(Span::ZERO)
}

/// Moves to the end of a run, or of its first slices.
pub(crate) fn at_end(session: &mut Session) -> Present {
    let mut slices = 0;
    session.precompute(&mut || {
        slices += 1;
        slices < SLICES
    });
    let end = session.horizon().0;
    at(session, end)
}

/// The conflict of an instant, if only one property were checked.
fn only(session: &Session, present: &Present, property: usize) -> Conflict {
    let (mut present, mut statuses) = (present.clone(), present.properties.to_vec());
    for (index, status) in statuses.iter_mut().enumerate() {
        status.witnesses.truncate(usize::from(index == property));
    }
    present.properties = statuses.into();
    let found = session
        .reader()
        .with_world(|world| Conflict::find(world, &present));
    found.unwrap_or_default()
}

/// The facts in one line.
fn line(conflict: &Conflict, present: &Present) -> String {
    let stated = |fact: &Fact| {
        format!(
            "{}: {}",
            present.membership.short(fact.node),
            fact.text.full
        )
    };
    let all = Vec::from_iter(conflict.facts.iter().map(stated));
    all.join(if conflict.is_pair { " ≠ " } else { "; " })
}

/// Whether two texts read the same, on a large stage or on a small one.
fn are_alike(one: &Text, other: &Text) -> bool {
    one.full == other.full || !one.short.is_empty() && one.short == other.short
}

/// What is wrong with the facts of a violation, whatever its property.
fn flaw(conflict: &Conflict, witness: &Witness, present: &Present) -> Option<&'static str> {
    let is_named = |fact: &Fact| {
        witness.nodes.contains(&fact.node)
            || witness.says.contains(&present.membership.name(fact.node))
    };
    let is_raw = |fact: &Fact| fact.text.is_empty() || fact.text.full.contains('#');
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
            at(&mut session, end.now);
            let conflict = only(&session, &end, property);
            let text = format!("{name}, {}: {}", status.promise.name, line(&conflict, &end));
            println!("@{}|{text}|{}", end.spec.name, witness.says);
            flaws.extend(flaw(&conflict, witness, &end).map(|it| format!("{it}: {text}")));
            // The facts are those of the violation, whatever has happened since.
            let then = at(&mut session, witness.at);
            if then.properties[property].witnesses.first() == Some(witness) {
                let first = line(&only(&session, &then, property), &then);
                flaws.extend((!text.ends_with(&first)).then(|| format!("was {first}: {text}")));
            }
            found.push(text);
        }
        let spoken = describe(&end, None);
        for fact in end.board.conflict.iter().flat_map(|it| &it.facts) {
            let is_spoken = spoken.contains(&fact.text.full);
            flaws.extend((!is_spoken).then(|| format!("not spoken: {name}: {spoken}")));
        }
    }
    let expected = include_str!("expected.txt").lines();
    let missing = expected.filter(|line| !found.iter().any(|it| it == line));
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
        let [then, later] = [last.at, last.at + Span(1)].map(|it| at(&mut session, it));
        let is_news = |it: &Present| {
            it.flashes
                .iter()
                .any(|flash| matches!(flash.kind, FlashKind::Violation(_)))
        };
        let shown = |it: &Present| {
            it.board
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
    let link = crate::address::read("?preset=wrong-answers&broken=believes-one").unwrap();
    let mut session = Session::open(&link.scenario);
    let end = at_end(&mut session);
    let mut names = end.properties.iter().map(|status| status.promise.name);
    let conflict = only(
        &session,
        &end,
        names.position(|name| name == "answer").unwrap(),
    );
    assert_eq!(line(&conflict, &end), "R3: has x = B ≠ C4: accepted x = A");
}
