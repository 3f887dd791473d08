//! Tests that every experiment keeps its promise, whenever its button is pressed.

use super::*;
use crate::action::Navigation;
use crate::edit::experiments::fitting;
use crate::state::strip::{Strip, StripPanel};
use quorumscope_course::lesson::Query;
use quorumscope_engine::analysis::no_effect::warning;
use quorumscope_engine::declarations::account::Account;
use quorumscope_engine::declarations::experiment::{Experiment, Plan};
use quorumscope_engine::declarations::meaning::Meaning;
use quorumscope_engine::registry;
use quorumscope_engine::replay::slices::finish;
use quorumscope_engine::world::{World, open};
use quorumscope_explain::account::{self, Focus};
use quorumscope_systems::{self as systems, RECOVERIES, presets};
use quorumscope_testkit::expected::expected;
use quorumscope_testkit::sample;
use std::collections::BTreeSet;

/// Returns the account that an author has written for a run.
pub(super) fn written(run: &Scenario) -> Option<Account> {
    finish(account::written(run))
}

/// Returns the last sentence of a run's account.
pub(super) fn ending(run: &Scenario) -> String {
    finish(account::build(run, Focus::default())).point.sentence
}

/// Returns the stills of a run's strip.
pub(super) fn stills(run: &Scenario, hides_faults: bool) -> Vec<StripPanel> {
    finish(Strip::of(run, &Default::default(), hides_faults)).stills(usize::MAX)
}

/// The moments at which a button is pressed, in percent of the run's length.
const MOMENTS: [u64; 4] = [0, 50, 90, 100];

/// The experiments that were played, and the promises that they broke.
#[derive(Default)]
struct Findings {
    played: BTreeSet<&'static str>,
    broken: Vec<String>,
}

/// Returns a paused page that has simulated this scenario to its end.
pub(super) fn paused(scenario: &Scenario) -> Page {
    let mut page = Page::open("?autoplay=0");
    page.act(Change::OpenAt(Rc::new(scenario.clone()), Time::ZERO));
    page.settle();
    page
}

/// Executes a scenario to its end, recording its events.
pub(super) fn finished(scenario: &Scenario) -> Box<dyn World> {
    let mut world = open(scenario);
    world.record(true);
    world.run_until(Time::NEVER, u64::MAX);
    world
}

/// Presses a button, and goes to the time limit.
fn press(page: &mut Page, experiment: &'static Experiment, percent: u64) {
    page.finish(Navigation::PauseAt(Time::ZERO));
    let length = page.state.view.clock.horizon.0;
    page.finish(Navigation::Seek(Time(length * percent / 100)));
    page.act(Change::Experiment(experiment));
    page.finish(Navigation::PauseAt(page.state.view.scenario.until));
}

/// Returns why the run on the page does not show what an experiment promises, or `None` if it does.
fn breach(page: &Page, experiment: &Experiment, origin: &Scenario) -> Option<String> {
    let is_injected = matches!(experiment.plan(origin), Some(Plan::Inject(_)));
    // The requests and the time that were added with an action stay in both runs.
    let mut without = (*page.state.view.scenario).clone();
    without.script.pop();
    let before = &*finished(if is_injected { &without } else { origin });
    page.state.view.reader.with_world(|world| {
        let script = &world.scenario().script;
        let action = script.last().filter(|_| is_injected);
        let target = action.and_then(|action| action.args.node("node"));
        let figures = [
            ("at_ms", action.map_or(0.0, |action| action.at.ms())),
            ("target", target.map_or(-1.0, |target| target.0.into())),
        ];
        let promise = experiment.promise();
        let holds = |run| Query::holds(promise, &[("", run), ("before", before)], &figures);
        let reason = match (holds(world), holds(before)) {
            (Err(error), _) | (_, Err(error)) => error.to_string(),
            (Ok(false), _) => "the promise is false".into(),
            (_, Ok(true)) => "the promise is true without the experiment".into(),
            _ if !page.state.view.can_undo_experiment() => "it cannot be undone".into(),
            _ => action.and_then(|_| warning(world, script.len() as u32 - 1))?,
        };
        Some(format!("{reason} in {}", world.scenario().to_value()))
    })
}

/// Plays each experiment that the page offers, followed by `depth` - 1 more experiments.
fn play_all(page: &mut Page, percent: u64, depth: u32, path: &str, findings: &mut Findings) {
    let scenario = Rc::clone(&page.state.view.scenario);
    for experiment in fitting(&scenario) {
        let path = format!("{path} > {}", experiment.title);
        press(page, experiment, percent);
        findings.played.insert(experiment.title);
        let breach = breach(page, experiment, &scenario);
        (findings.broken).extend(breach.map(|breach| format!("{path}: {breach}")));
        if depth > 1 {
            play_all(page, percent, depth - 1, &path, findings);
        }
        page.finish(crate::action::History::Undo);
        assert_eq!(page.state.view.scenario, scenario, "{path}: Undo");
    }
}

/// Returns the scenario with which the page opens a system.
pub(super) fn opening(system: &str) -> Scenario {
    crate::edit::setup::opening_run(systems::find(system).unwrap())
}

/// Returns the listed systems, or only those that the environment variable `SYSTEMS` names, as in
/// `raft,paxos`.
pub(super) fn selected_systems() -> impl Iterator<Item = &'static systems::Listed> {
    let selection = std::env::var("SYSTEMS").ok();
    systems::LISTED.iter().filter(move |system| {
        let names = selection.as_deref().unwrap_or(system.name);
        names.split(',').any(|name| name == system.name)
    })
}

/// Plays the experiments of all opening runs.
fn play_openings(depth: u32) -> Vec<(&'static str, Findings)> {
    let play = |name: &'static str| {
        let mut findings = Findings::default();
        // A demo has experiments of its own, so the system's experiments are played on another
        // preset.
        let others = registry::system(name)
            .demos()
            .iter()
            .skip(1)
            .map(|demo| demo.name)
            .chain(registry::system(name).names_meaning(Meaning::OpeningSpeed));
        for run in others
            .map(|preset| presets::find(preset).unwrap().scenario())
            .chain([opening(name)])
        {
            let mut page = paused(&run);
            assert_eq!(fitting(&run).len(), 3, "{name}");
            for percent in sample::part(name, MOMENTS) {
                let path = format!("{name} at {percent} %");
                play_all(&mut page, percent, depth, &path, &mut findings);
            }
        }
        (name, findings)
    };
    systems::LISTED
        .iter()
        .map(|listed| play(listed.name))
        .collect()
}

#[test]
fn every_experiment_promises_more_than_its_own_action() {
    let own = systems::LISTED
        .iter()
        .map(|listed| registry::system(listed.name).experiments());
    for experiment in own.flatten().chain(RECOVERIES) {
        let mut names = (experiment.promise()).split(|sign: char| !sign.is_alphabetic());
        assert!(!experiment.promise().is_empty(), "{}", experiment.title);
        let reads_script = names.any(|name| matches!(name, "fault" | "faults" | "actions"));
        assert!(!reads_script, "{}", experiment.title);
    }
}

#[test]
#[ignore = "slow tier"]
fn every_experiment_keeps_its_promise_at_any_time_and_after_another() {
    let mut broken = Vec::new();
    let mut recoveries = BTreeSet::new();
    for (name, mut findings) in play_openings(2) {
        let starts = expected(name).experiment_presets;
        for experiment in registry::system(name).experiments() {
            let path = format!("{name} > {}", experiment.title);
            let Some(preset) = starts.get(experiment.title) else {
                let is_played = findings.played.contains(experiment.title);
                broken.extend((!is_played).then(|| format!("{path}: no preset is named for it")));
                continue;
            };
            let scenario = presets::find(preset).expect(preset).scenario();
            let mut offered = fitting(&scenario).into_iter();
            assert!(
                offered.any(|other| other.title == experiment.title),
                "{path}"
            );
            for percent in MOMENTS {
                let mut page = paused(&scenario);
                press(&mut page, experiment, percent);
                let breach = breach(&page, experiment, &scenario);
                broken.extend(breach.map(|breach| format!("{path} at {percent} %: {breach}")));
            }
        }
        broken.append(&mut findings.broken);
        recoveries.append(&mut findings.played);
    }
    assert!(broken.is_empty(), "{}", broken.join("\n"));
    assert!(
        RECOVERIES
            .iter()
            .all(|recovery| recoveries.contains(recovery.title))
    );
}

#[test]
#[ignore = "slow tier"]
fn the_first_experiments_keep_their_promises_at_any_time() {
    let broken = play_openings(1)
        .into_iter()
        .flat_map(|(_, findings)| findings.broken);
    assert_eq!(broken.collect::<Vec<_>>(), [""; 0]);
}
