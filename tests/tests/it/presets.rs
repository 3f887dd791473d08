//! Each preset meets its expectations: violated properties, responses, views and drop reasons.

use quorumscope_engine::declarations::preset::Preset;
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::registry;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::trace::DropReason;
use quorumscope_engine::world::World;
use quorumscope_export::source;
use quorumscope_systems::presets;
use quorumscope_tests::{broken, files, run, sample};

fn answered(world: &dyn World) -> usize {
    let asked = world.event_log().requests.iter().flatten();
    asked.filter(|asked| asked.response.is_some()).count()
}

/// Returns the highest view of an honest replica.
fn view(world: &dyn World) -> u32 {
    let replicas = (0..world.scenario().servers()).map(NodeId);
    let honest = replicas.filter(|node| world.node_status(*node).honest);
    honest
        .map(|node| world.summary(node).round)
        .max()
        .unwrap_or(0)
}

fn lost(world: &dyn World, reason: DropReason) -> u64 {
    world.stats().dropped[reason as usize]
}

fn unmet_expectation(preset: &Preset) -> Option<String> {
    let world = run(&preset.scenario());
    let world = world.as_ref();
    let expects = &preset.expects;
    let breaks = broken(world);
    let answered = answered(world);
    let view = view(world);
    let within = |found, (min, max)| (min..=max).contains(&found);
    if breaks != expects.breaks {
        return Some(format!("breaks {breaks:?}, not {:?}", expects.breaks));
    }
    if !within(answered, expects.answered) {
        return Some(format!("{answered} answers, not {:?}", expects.answered));
    }
    if !within(
        view as usize,
        (expects.view.0 as usize, expects.view.1 as usize),
    ) {
        return Some(format!("reaches view {view}, not {:?}", expects.view));
    }
    let unseen = expects
        .drops
        .iter()
        .find(|reason| lost(world, **reason) == 0);
    unseen.map(|reason| format!("loses nothing to {}", reason.name()))
}

/// The build cannot judge a preset's scenario, so this test reports its mistakes with their lines.
#[test]
fn every_file_opens_as_its_preset() {
    let mut mistakes = Vec::new();
    for system in quorumscope_systems::ALL {
        let folder = files::root().join(format!("core/systems/{}/presets", system.spec.name));
        let all = quorumscope_build::presets::read(&folder).unwrap();
        assert_eq!(all.len(), system.presets.len());
        for (file, preset) in all.iter().zip(system.presets) {
            let text = std::fs::read_to_string(&file.path).unwrap();
            mistakes.push(
                match (source::scenario(&text), Scenario::parse(preset.document)) {
                    (Err(error), _) => file.mistake(&error.problem.path, &error.problem.message),
                    (_, Err(problem)) => {
                        let message = format!("{}: a preset has no shorthands", problem.message);
                        file.mistake(&problem.path, &message)
                    }
                    (Ok(opened), _) if opened.spec != system.spec => {
                        file.mistake("protocol", "must be the system of this folder")
                    }
                    (Ok(opened), Ok(built)) if opened.to_value() != built.to_value() => {
                        file.mistake("preset", "is not the scenario that `run` opens")
                    }
                    _ => continue,
                },
            );
        }
    }
    let mistakes = Vec::from_iter(mistakes.iter().map(ToString::to_string));
    assert!(mistakes.is_empty(), "{}", mistakes.join("\n"));
}

#[test]
fn a_preset_with_other_fields_is_not_taken_for_a_description() {
    for text in ["preset: { name: two-of-four }", "preset:\n  protocol: raft"] {
        assert!(source::scenario(text).is_err(), "{text}");
    }
}

#[test]
fn every_preset_meets_its_expectations() {
    let say =
        |preset: &Preset| unmet_expectation(preset).map(|why| format!("{}: {why}", preset.name));
    let failures: Vec<String> = presets::known().into_iter().filter_map(say).collect();
    assert!(failures.is_empty(), "{failures:#?}");
}

#[test]
#[ignore = "slow tier"]
fn agreement_violations_do_not_depend_on_the_seed() {
    let has_agreement = |preset: &&Preset| {
        let mut properties = preset.scenario().spec.properties.iter();
        properties.any(|property| property.name == "agreement")
    };
    for preset in presets::known().into_iter().filter(has_agreement) {
        for seed in sample::seeds(preset.scenario().spec.name, 100..120) {
            let scenario = Scenario {
                seed,
                ..preset.scenario()
            };
            let breaks = broken(run(&scenario).as_ref());
            let forks = breaks.contains(&"agreement");
            let should = preset.expects.breaks.contains(&"agreement");
            assert_eq!(
                forks, should,
                "{} with seed {seed}: {breaks:?}",
                preset.name
            );
        }
    }
}

#[test]
fn exactly_one_of_two_counterparts_has_a_violation() {
    for preset in presets::known() {
        let Some(name) = preset.counterpart else {
            continue;
        };
        let other = presets::find(name).unwrap();
        let breaks = |preset: &Preset| !preset.expects.breaks.is_empty();
        assert_ne!(breaks(preset), breaks(other), "{} and {name}", preset.name);
    }
}

#[test]
fn the_sample_has_every_opening_run_and_all_presets_of_an_unsampled_system() {
    let sampled = Vec::from_iter(sample::presets().iter().map(|preset| preset.name));
    let unsampled = std::env::var("UNSAMPLED").unwrap_or_default();
    for system in quorumscope_systems::LISTED {
        let demos = registry::system(system.name)
            .demos()
            .iter()
            .map(|demo| demo.name);
        let mut opening = demos.chain(registry::system(system.name).opening().preset);
        assert!(
            opening.all(|name| sampled.contains(&name)),
            "{}",
            system.name
        );
        let count = system
            .presets
            .iter()
            .filter(|name| sampled.contains(name))
            .count();
        let is_whole = unsampled
            .split(',')
            .any(|name| ["all", system.name].contains(&name));
        assert!(count * 4 >= system.presets.len(), "{}", system.name);
        assert_eq!(count == system.presets.len(), is_whole, "{}", system.name);
    }
}
