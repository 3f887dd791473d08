//! Tests that `f` gives that many traitors, and that the generals are configured for them.

use super::read;
use quorumscope_engine::base::time::Time;
use quorumscope_engine::scenario::Scenario;
use quorumscope_export::report::report;
use quorumscope_export::{link, source};
use quorumscope_systems::attack::{with_servers, with_traitors};
use quorumscope_systems::{self as systems, presets};
use quorumscope_tests::run;

fn file_of(query: &str) -> String {
    query.replace('=', ": ").replace('&', "\n")
}

/// Returns the scenario and the warnings of a query, which a file with the same words must give
/// too.
fn opened(query: &str) -> (Scenario, String) {
    let address = format!("?{query}");
    let file = file_of(query);
    let (scenario, _) = link::open(&address).expect(query);
    assert_eq!(read(&file).canonical(), scenario.canonical(), "{query}");
    let warnings = link::warnings(&address, scenario.spec);
    assert_eq!(source::warnings(&file).len(), warnings.len(), "{query}");
    (scenario, warnings.concat())
}

fn generals(words: &str) -> (Scenario, String) {
    opened(&format!("preset=four-generals-liar&{words}"))
}

fn traitors(run: &Scenario, by: Time) -> usize {
    run.byzantine_by(by)
        .filter(|node| !run.membership.is_client(*node))
        .count()
}

#[test]
fn f_replaces_the_traitors_of_every_preset() {
    for preset in presets::known() {
        if traitors(&preset.scenario(), Time::NEVER) == 0 {
            continue;
        }
        for f in 0..=2 {
            let query = format!("preset={}&f={f}", preset.name);
            let (scenario, warnings) = opened(&query);
            assert_eq!(traitors(&scenario, Time::ZERO), f, "{query}");
            assert_eq!(
                warnings.is_empty(),
                traitors(&scenario, Time::NEVER) == f,
                "{query}"
            );
            let extended = read(&(file_of(&query) + "\nfaults: {do: crash, node: 0}"));
            assert_eq!(traitors(&extended, Time::ZERO), f, "{query}");
        }
    }
}

#[test]
fn a_loss_on_top_of_another_gets_a_warning() {
    assert!(opened("preset=lossy-network&loss=1").1.contains("adds to"));
    assert_eq!(opened("preset=raft-failover&loss=1").1, "");
}

#[test]
fn traitors_within_the_bound_raise_m_unless_it_is_given() {
    for (words, m) in [
        ("n=11&f=3&attack=split", Some(3)),
        ("n=11&f=3&behaviour=split", Some(3)),
        ("f=2&attack=split&algorithm=sm", Some(2)),
        ("n=11&f=3&attack=split&m=2", Some(2)),
        ("n=11&f=3&attack=split&rounds=2", None),
        ("n=10&f=3&attack=split", None),
        ("n=11&f=4&attack=split", None),
    ] {
        let (scenario, warnings) = generals(words);
        assert_eq!(
            (scenario.settings.number("m"), &*warnings),
            (m, ""),
            "{words}"
        );
    }
    let raised = generals("n=11&f=3&attack=split").0;
    assert_eq!(
        report(run(&raised).as_ref())["outcome"]["kind"],
        "tolerated"
    );
    assert_eq!(
        with_traitors(&raised, 1, "split"),
        generals("n=11&attack=split").0
    );
    assert_eq!(with_servers(&raised, 7), generals("n=7&f=3&attack=split").0);
}

#[test]
fn the_mark_the_bound_and_the_link_agree_on_what_is_too_large() {
    for (algorithm, n, mark, theory) in [
        ("om", 11, 3, 3),
        ("om", 14, 4, 4),
        ("om", 16, 3, 5),
        ("sm", 13, 9, 11),
        ("king3", 22, 7, 7),
    ] {
        for f in 0..=theory + 1 {
            let words = format!("n={n}&f={f}&attack=split&algorithm={algorithm}");
            let (scenario, warnings) = generals(&words);
            let bound = systems::bound(&scenario).unwrap();
            assert_eq!(
                (bound.threshold, bound.holds),
                (Some(mark), f <= mark),
                "{words}"
            );
            for text in [bound.description, warnings] {
                assert_eq!(
                    text.contains("too large"),
                    mark < f && f <= theory,
                    "{words}: {text}"
                );
            }
        }
    }
}

#[test]
fn the_generals_reasons_fit_their_runs() {
    for (fields, right, wrong) in [
        (
            "n: 5\nattack: split",
            "all take the default",
            "same majority",
        ),
        (
            "f: 3\nattack: flip",
            "nobody is left to mislead",
            "have decided",
        ),
        (
            "faults: {at_ms: 119, do: crash, node: 0, until_ms: 188}",
            "counts as a traitor",
            "missed",
        ),
    ] {
        let world = run(&read(&format!("preset: four-generals-liar\n{fields}")));
        let says = report(world.as_ref())["outcome"]["says"].to_string();
        assert!(says.contains(right) && !says.contains(wrong), "{says}");
    }
}
