//! Each preset has its expected outcome, with its own seed and twenty others.

use super::{metric, rule_times, sent};
use quorumscope_engine::base::time::Time;
use quorumscope_engine::declarations::preset::Preset;
use quorumscope_engine::registry::presets::find;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::world::{World, open};
use quorumscope_hadoop as hadoop;
use quorumscope_testkit::broken;
use quorumscope_testkit::sample;

const ALL: &[&Preset] = hadoop::SYSTEM.presets;

/// Returns whether a run shows the effect that its preset describes.
fn shows_expected_effect(name: &str, world: &dyn World) -> bool {
    let value = |name| metric(world, name);
    let fired = |rule| !rule_times(world, rule).is_empty();
    let within = |name, min: f64, max: f64| (min..=max).contains(&value(name));
    match name {
        "team-of-four" => value("attempts_again") == 0.0 && value("tasks") == 10.0,
        "fifteen-words" => value("tasks") == 5.0 && value("copies") == 10.0,
        "deer-bear-river" => {
            let counts = serde_json::json!({ "Bear": 2, "Car": 3, "Deer": 2, "River": 2 });
            super::cases::state(world, 4)["word_counts"] == counts
        }
        "early-shuffle" => {
            super::cases::shuffle_overlaps_maps(world) && value("attempts_again") == 0.0
        }
        "rack-returns" => fired("spread") && fired("too-many"),
        "four-machines" => within("finished_ms", 8000.0, 8400.0),
        "eight-machines" => within("finished_ms", 6000.0, 6400.0),
        "worker-dies-mapping" => fired("dead") && fired("again") && fired("mend"),
        // The dead node's completed maps are rerun, so completions exceed the job's ten tasks.
        "worker-dies-reducing" => value("tasks") > 10.0,
        "worker-blinks" => fired("again") && !fired("dead"),
        "straggler" => value("finished_ms") > 12_000.0 && !fired("dead"),
        "straggler-backed-up" => value("finished_ms") < 9_500.0 && fired("first-counts"),
        "old-and-new-workers" => value("backups") > 0.0,
        "master-falls" | "master-loses-its-disk" => value("copies") >= 24.0 && !fired("finish"),
        "master-comes-back" => fired("out-of-safe-mode") && fired("submit-again"),
        "standby-takes-over" => fired("take-over") && fired("submit-again"),
        "two-masters" => fired("take-over"),
        "two-masters-and-journals" => fired("take-over") && sent(world, "epoch") > 3,
        "two-of-three" => value("short_blocks") == 0.0 && fired("mend"),
        "three-of-three" | "ten-at-once" => value("short_blocks") > 0.0,
        "rack-goes-dark" | "rack-goes-dark-random" => value("taken_for_dead") == 5.0,
        "ten-at-once-in-turn" => fired("mend"),
        "bad-block" => fired("bad") && fired("too-many"),
        "cut-off-but-alive" => fired("dead") && fired("registered"),
        "two-cannot-talk" => fired("unreachable") && !fired("dead"),
        "six-hundred-and-thirty-seconds" => value("finished_ms") > 630_000.0,
        "parallelism" => value("finished_ms") > 3.0 * 2000.0,
        other => panic!("nobody says what {other} shows"),
    }
}

fn run(scenario: &Scenario) -> Box<dyn World> {
    let mut world = open(scenario);
    world.record(true);
    world.run_until(Time::NEVER, u64::MAX);
    world
}

fn mismatch(preset: &Preset, seed: Option<u64>) -> Option<String> {
    let original = preset.scenario();
    let seed = seed.unwrap_or(original.seed);
    let world = run(&Scenario { seed, ..original });
    let world = world.as_ref();
    let expects = &preset.expects;
    let violated = broken(world);
    let answered = metric(world, "answered") as usize;
    let (min, max) = expects.answered;
    if violated != expects.breaks {
        return Some(format!("breaks {violated:?}"));
    }
    if !(min..=max).contains(&answered) {
        return Some(format!("{answered} answers"));
    }
    let never_dropped = |reason: &&quorumscope_engine::declarations::preset::DropReason| {
        world.stats().dropped[**reason as usize] == 0
    };
    if let Some(reason) = expects.drops.iter().find(never_dropped) {
        return Some(format!("loses nothing to {}", reason.name()));
    }
    (!shows_expected_effect(preset.name, world)).then(|| "does not show what it is about".into())
}

#[test]
fn every_preset_has_its_expected_outcome() {
    let seeds = || {
        [None]
            .into_iter()
            .chain(sample::seeds("hadoop", 100..120).map(Some))
    };
    let mut mismatches = Vec::new();
    for preset in ALL {
        let why = seeds().filter_map(|seed| Some((seed, mismatch(preset, seed)?)));
        mismatches.extend(why.map(|why| (preset.name, why)).next());
    }
    assert!(mismatches.is_empty(), "{mismatches:#?}");
}

#[test]
fn presets_are_found_by_name_and_have_counterparts() {
    for preset in ALL {
        assert_eq!(find(preset.name).map(|found| found.name), Some(preset.name));
        assert!(Scenario::parse(preset.document).is_ok(), "{}", preset.name);
        if let Some(name) = preset.counterpart {
            assert!(find(name).is_some(), "no {name}");
        }
    }
}
