//! Assertions that the tests of all systems share.
//!
//! There are three main checks. [`assert_guarantees`] runs random scenarios, and requires that no
//! guaranteed property is violated. [`assert_flaw_detected`] plants a bug, and requires that a
//! checker notices it. [`assert_presets`] requires that each preset does what it declares, with
//! many seeds.

use crate::sample;
use crate::{broken, read, run};
use proptest::prelude::*;
use proptest::test_runner::{Config, RngAlgorithm, TestRng, TestRunner};
use quorumscope_engine::analysis::verdict::{Status, verdicts};
use quorumscope_engine::check::assumptions::FaultAssumptions;
use quorumscope_engine::check::property::Guarantee;
use quorumscope_engine::declarations::metric::ANSWERED;
use quorumscope_engine::declarations::preset::Preset;
use quorumscope_engine::model::removable::{self, RemovableRule};
use quorumscope_engine::model::spec::Spec;
use quorumscope_engine::registry;
use quorumscope_engine::registry::presets::find;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::trace::DropReason;
use quorumscope_engine::world::World;
use std::cell::Cell;

/// Returns the value of a metric in a run.
///
/// # Panics
/// If there is no such metric, or it has no value yet.
#[must_use]
pub fn metric(world: &dyn World, name: &str) -> f64 {
    let mut metrics = registry::system(world.scenario().spec.name)
        .metrics()
        .iter();
    let metric = metrics.find(|metric| metric.name == name);
    let measure = metric.unwrap_or_else(|| panic!("no metric {name}")).measure;
    measure(world).unwrap_or_else(|| panic!("nothing to measure {name} by"))
}

/// Counts the messages of a kind that were sent.
///
/// # Panics
/// If there is no such kind.
#[must_use]
pub fn sent(world: &dyn World, kind: &str) -> u64 {
    let index = world.kinds().iter().position(|known| known.name == kind);
    world.stats().sent[index.unwrap_or_else(|| panic!("no kind {kind}"))]
}

/// Counts the operations of a client that failed.
#[must_use]
pub fn failed(world: &dyn World, client: u16) -> usize {
    let asked = &world.event_log().requests[usize::from(client)];
    asked.iter().filter(|asked| asked.failed.is_some()).count()
}

/// Returns whether a property is guaranteed under the faults of a run.
///
/// # Panics
/// If the system has no such property.
#[must_use]
pub fn guarantee(world: &dyn World, name: &str) -> Guarantee {
    let assumptions = FaultAssumptions::of(world);
    let mut statuses = world.properties().iter();
    let status = statuses.find(|status| status.promise.name == name);
    assumptions.guarantee(status.expect(name).promise)
}

/// Checks that no guaranteed property is violated in `cases` random scenarios, some of which run
/// again with corruption that no checksum detects.
///
/// # Panics
/// If a guaranteed property is violated, with the scenario, or if a property was guaranteed and
/// checked in too few runs.
pub fn assert_guarantees(spec: &'static Spec, cases: u32) {
    assert_guarantees_in(spec, crate::arbitrary::scenarios_of(spec), cases, &[]);
}

/// The number of cases in which each property must be guaranteed and checked. With fewer, the test
/// would be vacuous.
const MIN_CASES: u32 = 5;

/// Like [`assert_guarantees`], with a custom strategy. `exempt` names properties that are
/// guaranteed in none of its scenarios, or that another test covers.
///
/// # Panics
/// As [`assert_guarantees`] does.
pub fn assert_guarantees_in(
    spec: &'static Spec,
    scenarios: impl Strategy<Value = Scenario> + 'static,
    cases: u32,
    exempt: &[&str],
) {
    check_guarantees(spec, &scenarios.boxed(), cases, exempt);
}

/// Runs the cases of [`assert_guarantees_in`]. This function is not generic, so that proptest's
/// runner is compiled once for all test programs.
fn check_guarantees(spec: &Spec, scenarios: &BoxedStrategy<Scenario>, cases: u32, exempt: &[&str]) {
    let checked_counts = vec![Cell::new(0); spec.properties.len()];
    let mut rng = TestRng::deterministic_rng(RngAlgorithm::ChaCha);
    let mut cases_left = cases;
    // If no corrupted message can be parsed, corruption is only another kind of loss, so try it
    // less often.
    let corrupts_one_in = if spec.delivers_corruption() { 2 } else { 8 };
    // Start with a sample of the cases, and add more until each property has been checked often
    // enough.
    loop {
        let config = Config {
            cases: cases_left.min(sample::count(spec.name, cases)),
            failure_persistence: None,
            ..Config::default()
        };
        cases_left -= config.cases;
        let mut runner = TestRunner::new_with_rng(config, rng);
        let outcome = runner.run(scenarios, |scenario| {
            let world = run(&scenario);
            check_run(&*world, &checked_counts)?;
            // Use the trace's hash as the source of randomness, so that each system's own strategy
            // needs no change.
            let hash = world.trace_hash();
            if hash.is_multiple_of(corrupts_one_in) {
                check_run(
                    &*run(&crate::arbitrary::with_corruption(scenario, hash)),
                    &[],
                )?;
            }
            Ok(())
        });
        outcome.unwrap_or_else(|failure| panic!("{failure}"));
        rng = runner.rng().clone();
        let counts = spec.properties.iter().zip(&checked_counts);
        let rare: Vec<_> = counts
            .map(|(property, count)| (property.name, count.get()))
            .filter(|(name, count)| *count < MIN_CASES && !exempt.contains(name))
            .collect();
        if rare.is_empty() {
            return;
        }
        assert!(
            cases_left > 0,
            "guaranteed and checked in too few of {cases} cases: {rare:?}"
        );
    }
}

/// Fails if a guaranteed property is violated. Counts each guaranteed property that holds in
/// `checked_counts`.
fn check_run(world: &dyn World, checked_counts: &[Cell<u32>]) -> Result<(), TestCaseError> {
    let scenario = world.scenario();
    let judged = scenario.properties().zip(verdicts(world)).enumerate();
    for (index, (property, verdict)) in judged.filter(|(_, (_, entry))| entry.given.is_guaranteed())
    {
        let violated = verdict.status == Status::Violated;
        prop_assert!(
            !violated,
            "{} broke: {}",
            property.name,
            scenario.canonical()
        );
        if let Some(count) = checked_counts.get(index) {
            count.set(count.get() + u32::from(verdict.status == Status::Holds));
        }
    }
    Ok(())
}

/// A planted bug's name, and a test that takes this name and demonstrates the bug.
pub type FlawCase = (&'static str, fn(&'static str));

/// Runs the tests of a system's planted bugs.
///
/// # Panics
/// If a case fails, or if one of the `flaws` has no case.
pub fn run_flaw_cases(flaws: &[&str], cases: &[FlawCase]) {
    for flaw in flaws {
        assert!(
            cases.iter().any(|case| case.0 == *flaw),
            "{flaw} has no test"
        );
    }
    for (flaw, test) in cases {
        test(flaw);
    }
}

/// Checks that a planted bug violates a property in a run that violates none without it.
///
/// If `flaw` is listed in `removable`, it is enabled through the setting `broken`, as a user would
/// do. The property that its `RemovableRule` names must then be violated too.
///
/// # Panics
/// If a property is violated without the bug, or one of these is not violated with it.
pub fn assert_flaw_detected(
    removable: &[RemovableRule],
    flaw: &'static str,
    property: &str,
    scenario: &Scenario,
) {
    assert_eq!(broken(&*run(scenario)), [""; 0], "without {flaw}");
    let rule = removable.iter().find(|rule| rule.name == flaw);
    let mut flawed = scenario.clone();
    if rule.is_some() {
        let mut document = scenario.to_value();
        document["settings"][removable::SETTING] = flaw.into();
        flawed = read(&document);
    } else {
        flawed.flaw = Some(flaw);
    }
    let broken = broken(&*run(&flawed));
    for expected in rule.map(|rule| rule.property).into_iter().chain([property]) {
        assert!(broken.contains(&expected), "{flaw}: broke {broken:?}");
    }
}

/// Runs each preset with its own seed and up to twenty others, and checks its expected violations,
/// response count and drop reasons, and the predicate `shows`.
///
/// # Panics
/// With a list of all unmet expectations.
pub fn assert_presets(presets: &[&Preset], shows: impl Fn(&str, &dyn World) -> bool) {
    let mut failures = Vec::new();
    for preset in presets {
        let scenario = preset.scenario();
        for seed in [scenario.seed]
            .into_iter()
            .chain(sample::seeds(scenario.spec.name, 100..120))
        {
            let why = unmet_expectation(preset, seed, &shows);
            failures.extend(why.map(|why| format!("{} with {seed}: {why}", preset.name)));
        }
    }
    assert!(failures.is_empty(), "{failures:#?}");
}

/// Runs a preset with this seed, and describes the first expectation that the run does not meet.
fn unmet_expectation(
    preset: &Preset,
    seed: u64,
    shows: &dyn Fn(&str, &dyn World) -> bool,
) -> Option<String> {
    let world = run(&Scenario {
        seed,
        ..preset.scenario()
    });
    let world = world.as_ref();
    let expects = &preset.expects;
    let answered = (ANSWERED.measure)(world).unwrap_or_default() as usize;
    let breaks = broken(world);
    let (min, max) = expects.answered;
    // Tests whether the run has dropped no message for this reason.
    let lost = |reason: &&DropReason| world.stats().dropped[**reason as usize] == 0;
    if breaks != expects.breaks {
        return Some(format!("breaks {breaks:?}"));
    }
    if !(min..=max).contains(&answered) {
        return Some(format!("{answered} answers"));
    }
    if let Some(reason) = expects.drops.iter().find(lost) {
        return Some(format!("loses nothing to {}", reason.name()));
    }
    (!shows(preset.name, world)).then(|| "does not show what it is about".into())
}

/// Checks that each preset is found by name, and expects a different number of violations than its
/// counterpart.
///
/// # Panics
/// With the name of the failing preset.
pub fn assert_counterparts(presets: &[&Preset]) {
    for preset in presets {
        assert_eq!(find(preset.name).map(|found| found.name), Some(preset.name));
        let Some(name) = preset.counterpart else {
            continue;
        };
        let other = find(name).unwrap_or_else(|| panic!("no {name}"));
        let breaks = |preset: &Preset| preset.expects.breaks.len();
        assert_ne!(breaks(preset), breaks(other), "{} and {name}", preset.name);
    }
}
