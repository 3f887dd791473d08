//! Tests that the words around the stage are few and plain: two numbers, round times, and no jargon
//! in a demo.

use super::demos::demos;
use super::experiments::{opening, paused};
use super::rests::{ending, playing};
use super::*;
use crate::action::Navigation;
use crate::edit::by_hand::Intervention;
use crate::edit::experiments::fitting;
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::registry;
use quorumscope_scene::description::headline;
use quorumscope_systems::{self as systems, presets};

/// Returns the headline, the verdict, the caption and the reason.
fn texts(page: &Page) -> Vec<String> {
    let view = &page.state.view;
    let mut all = vec![headline(&view.present, None), view.verdict().text];
    if let Some(line) = &view.caption {
        all.push(line.titled());
        all.extend(line.why.clone());
    }
    if let Some(explanation) = &view.explanation {
        all.push(explanation.outcome.heading(view.present.spec));
        all.push(explanation.outcome.text());
    }
    all
}

/// Returns whether a text has a time with more than three significant digits, and no second time
/// that it must be told apart from.
fn has_long_time(text: &str) -> bool {
    let words = Vec::from_iter(text.split([' ', '(']));
    let is_unit =
        |word: &str| matches!(word.trim_end_matches(['.', ',', ';', ':', ')']), "ms" | "s");
    let with_unit = words.windows(2).filter(|pair| is_unit(pair[1]));
    let times = Vec::from_iter(with_unit.filter_map(|pair| pair[0].parse::<f64>().ok()));
    times.iter().any(|time| {
        let is_near = |other: &f64| (1e-9..time / 100.0).contains(&(other - time).abs());
        let digits = time.to_string().replace('.', "");
        digits.trim_matches('0').len() > 3 && !times.iter().any(is_near)
    })
}

/// Returns the texts that are not plain at some instants of a run.
fn faults(name: &str, scenario: &Scenario) -> Vec<String> {
    let mut page = paused(scenario);
    let mut faults = Vec::new();
    page.finish(Navigation::End);
    let end = page.now();
    let mut instants = vec![end, Time::ZERO, Time(end.0 / 7), Time(end.0 / 2)];
    let violations = page.state.view.violations.iter();
    instants.extend(violations.map(|violation| violation.line.at));
    for at in instants {
        page.finish(Navigation::PauseAt(at));
        if page.state.view.present.board.headline.figures.len() > 2 {
            faults.push(format!("{name} at {at}: too many figures"));
        }
        let mut wrong = texts(&page);
        wrong.retain(|text| has_long_time(text) || text == "Not checked");
        faults.extend(wrong.iter().map(|text| format!("{name} at {at}: {text}")));
    }
    faults
}

#[test]
fn every_opening_run_has_two_figures_and_round_times() {
    for system in systems::LISTED {
        assert_eq!(faults(system.name, &opening(system.name)), [""; 0]);
    }
}

#[test]
#[ignore = "slow tier"]
fn every_preset_has_two_figures_and_round_times() {
    let all = systems::LISTED
        .iter()
        .flat_map(|system| registry::system(system.name).presets());
    let faults = Vec::from_iter(all.flat_map(|preset| faults(preset.name, &preset.scenario())));
    assert!(faults.is_empty(), "{}", faults.join("\n"));
}

#[test]
fn a_preset_shows_the_figures_that_it_is_about() {
    for (preset, expected) in [
        ("scaling", ["answered", "failed"]),
        ("caching", ["mean latency", "answered"]),
        ("parallelism", ["map tasks done", "reduce tasks done"]),
        ("retry-storm", ["offered + retries", "goodput"]),
        ("slowest-of-a-hundred", ["recent latency", "recent p99"]),
        ("four-are-best", ["recent throughput", "recent latency"]),
        ("rpc-at-least-once", ["calls made", "executions"]),
        ("yesterdays-news", ["hit ratio", "stale reads"]),
        (
            "two-of-three",
            ["map tasks done", "under-replicated blocks"],
        ),
        (
            "rack-goes-dark",
            ["map tasks done", "under-replicated blocks"],
        ),
    ] {
        let page = paused(&presets::find(preset).unwrap().scenario());
        let figures = page.state.view.present.board.headline.figures.iter();
        let labels = Vec::from_iter(figures.map(|figure| &figure.label));
        assert_eq!(labels, expected, "{preset}");
    }
}

#[test]
fn only_servers_of_unequal_speed_put_the_tail_before_the_mean() {
    for (speeds, expected) in [("4000", "recent latency"), ("1000,4000", "recent p99")] {
        let query = format!("?protocol=service&requests=500&speeds_per_mille={speeds}");
        let page = paused(&quorumscope_export::link::open(&query).unwrap().0);
        let figures = &page.state.view.present.board.headline.figures;
        assert_eq!(figures[1].label, expected);
    }
}

#[test]
fn no_experiment_of_a_demo_ends_on_jargon() {
    const JARGON: [&str; 6] = ["goodput", "p99", "replicated", "violat", "design", "GET"];
    for demo in demos() {
        let run = presets::find(demo.name).unwrap().scenario();
        for experiment in fitting(&run) {
            let mut page = playing(&run, 0);
            page.finish(Change::Experiment(experiment));
            let text = ending(&page) + &headline(&page.state.view.present, None);
            assert!(!JARGON.iter().any(|word| text.contains(word)), "{text}");
        }
    }
}

#[test]
fn the_verdict_and_the_reason_name_a_violation_alike() {
    let mut page = Page::open("?preset=hit-miss-stale&autoplay=0");
    page.finish(Navigation::End);
    page.finish(crate::action::UiAction::ShowReason(true));
    let view = &page.state.view;
    let title = view
        .explanation
        .as_ref()
        .unwrap()
        .outcome
        .heading(view.present.spec);
    assert_eq!(title, "Stale read");
    assert!(view.verdict().text.starts_with(&title));
}

#[test]
fn a_crash_does_not_hide_the_stale_reads_of_a_demo() {
    let run = presets::find("caching").unwrap().scenario();
    let mut experiments = fitting(&run).into_iter();
    let write = experiments.find(|experiment| experiment.title == "Write at the origin");
    let mut page = playing(&run, 0);
    page.finish(Change::Experiment(write.unwrap()));
    let cache = NodeId(page.state.view.scenario.servers() - 1);
    page.finish(Change::ByHand(Intervention::Toggle(Some(cache))));
    assert!(ending(&page).starts_with("Stale read"), "{}", ending(&page));
}
