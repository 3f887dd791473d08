//! Tests that a figure depends on the values of its controls, and not on the order in which they
//! were set.

use super::{RestingFigure, opening, section, sections};
use crate::address;
use crate::edit::sliders::with_limit;
use crate::edit::twin::Twin;
use crate::edit::typed_link::get;
use quorumscope_engine::base::time::Time;
use quorumscope_engine::scenario::Scenario;
use quorumscope_export::link::query_of;
use serde_json::Value;

/// A control's name, the value at which it ends, and the other end of its range.
#[derive(Clone, Debug)]
struct ControlEnd {
    name: String,
    value: String,
    other: String,
}

/// Returns every way to put each control at one of its ends.
fn corners(figure: &RestingFigure) -> Vec<Vec<ControlEnd>> {
    let mut all = vec![Vec::new()];
    for name in figure.controls() {
        let [low, high] = figure.ends(&name);
        let mut longer = Vec::new();
        for [value, other] in [[low.clone(), high.clone()], [high, low]] {
            let name = name.clone();
            let position = [ControlEnd { name, value, other }];
            longer.extend(
                all.iter()
                    .map(|rest: &Vec<ControlEnd>| [&rest[..], &position].concat()),
            );
        }
        all = longer;
    }
    all
}

fn permutations(positions: &[ControlEnd]) -> Vec<Vec<ControlEnd>> {
    if positions.is_empty() {
        return vec![Vec::new()];
    }
    let mut all = Vec::new();
    for index in 0..positions.len() {
        let mut rest = positions.to_vec();
        let last = rest.remove(index);
        for mut order in permutations(&rest) {
            order.push(last.clone());
            all.push(order);
        }
    }
    all
}

/// Returns a run's document with a fixed time limit. Only the page searches for a limit, so limits
/// must not be compared.
fn document(run: &Scenario) -> Value {
    with_limit(run, Time(1_000_000)).canonical()
}

/// Returns the runs that a figure shows.
fn shown(figure: &RestingFigure) -> Vec<Value> {
    let twins = figure
        .view()
        .compared_runs()
        .map(|run| document(&run.scenario));
    [document(figure.scenario())]
        .into_iter()
        .chain(twins)
        .collect()
}

/// Returns the runs that a figure's link opens with these values.
fn linked(anchor: &str, positions: &[ControlEnd]) -> Vec<Value> {
    let mut link = section(anchor)
        .figures()
        .next()
        .unwrap()
        .trim_start_matches("../")
        .to_owned();
    for ControlEnd { name, value, .. } in positions {
        link = format!("{link}&{name}={value}");
    }
    let run = address::read(&link).unwrap().scenario;
    let query = query_of(&link);
    let twin = get(&query, "twin").map(|name| Twin::read(name, &link, &run).unwrap());
    let twin = twin.map(|twin| document(&twin.run(&run).unwrap().scenario));
    [document(&run)].into_iter().chain(twin).collect()
}

/// Returns the ways through a figure's controls that end on other runs than a link with the same
/// values opens.
fn deviations(anchor: &'static str) -> Vec<String> {
    let mut wrong = Vec::new();
    for positions in corners(&RestingFigure::of(anchor)) {
        let expected = linked(anchor, &positions);
        for order in permutations(&positions) {
            for has_detour in [false, true] {
                let mut figure = RestingFigure::of(anchor);
                for position in order.iter().filter(|_| has_detour) {
                    figure = figure.with(&position.name, &position.other);
                }
                for position in &order {
                    figure = figure.with(&position.name, &position.value);
                }
                let runs = shown(&figure);
                if runs != expected {
                    let [runs, expected] = [runs, expected.clone()].map(Value::from);
                    wrong.push(format!(
                        "{anchor}, {order:?}, detour: {has_detour}: {runs}, not {expected}"
                    ));
                }
            }
        }
    }
    wrong
}

#[test]
#[ignore = "slow tier"]
fn each_order_of_changes_gives_the_runs_of_the_link() {
    let mut tried = 0;
    let mut wrong = Vec::new();
    for section in [opening()].into_iter().chain(sections()) {
        let figure = RestingFigure::of(section.anchor);
        if figure.controls().len() > 1 || shown(&figure).len() > 1 {
            wrong.extend(deviations(section.anchor));
            tried += 1;
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
    assert!(tried >= 7, "only {tried} figures");
}

#[test]
fn four_replicas_with_a_quorum_of_three_pass_both_tests_in_either_order() {
    for order in [[("n", 4), ("quorum", 3)], [("quorum", 3), ("n", 4)]] {
        let mut figure = RestingFigure::of("pbft-bound");
        for (name, value) in order {
            figure = figure.with(name, value);
        }
        let passes = Vec::from_iter(figure.verdicts().into_iter().map(|(passes, _)| passes));
        assert_eq!(passes, [true, true], "{order:?}: {}", figure.sentence());
    }
}

#[test]
fn a_twin_follows_a_setting_that_the_first_run_has_reset() {
    let link = "?preset=votes-for-both&n=4";
    let mut first = address::read(link).unwrap().scenario;
    first.settings = first.spec.with(&first.settings, "quorum", None);
    let twin = Twin::read("stays-silent", link, &first).unwrap();
    assert_eq!(twin.run(&first).unwrap().scenario.votes().quorum, 3);
}
