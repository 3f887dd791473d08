//! Requirements common to all systems: each test loops over every registered one.

use proptest::prelude::*;
use proptest::strategy::ValueTree;
use proptest::test_runner::{Config, RngAlgorithm, TestCaseError, TestRng, TestRunner};
use quorumscope_engine::base::time::{Span, Time};
use quorumscope_engine::check::assumptions::FaultAssumptions;
use quorumscope_engine::check::property::ClaimFilter;
use quorumscope_engine::declarations::chart::ChartSource;
use quorumscope_engine::fault::actions;
use quorumscope_engine::fault::{Fault, FaultInjection};
use quorumscope_engine::model::parameter::{self, Args, Parameter};
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::model::removable;
use quorumscope_engine::model::spec::Spec;
use quorumscope_engine::registry;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::scenario::code::Code;
use quorumscope_engine::trace::{EventKind, MessageId, Transit};
use quorumscope_engine::world::{World, open};
use quorumscope_exploration::chart::Sweeping;
use quorumscope_export::link::{self, LinkExtras};
use quorumscope_export::report::{report, without_outcome};
use quorumscope_export::{self as export, Stretch, export};
use quorumscope_systems::presets;
use quorumscope_tests::arbitrary::{applicable, scenarios_of, scenarios_with};
use quorumscope_tests::expected::expected;
use quorumscope_tests::sample;
use quorumscope_tests::{broken, read, run, systems};
use serde_json::{Value, json};
use std::collections::BTreeSet;

/// The number of random scenarios per system in a property test.
const CASES: u32 = 24;
/// The limit on random scenarios in a search for one that meets a condition.
const MAX_DRAWS: u32 = 2000;

/// Returns a deterministic proptest runner.
fn runner(cases: u32) -> TestRunner {
    let config = Config {
        cases,
        failure_persistence: None,
        ..Config::default()
    };
    TestRunner::new_with_rng(config, TestRng::deterministic_rng(RngAlgorithm::ChaCha))
}

/// Runs a check on random scenarios of every system.
fn in_any_scenario(test: impl Fn(&Scenario) -> Result<(), TestCaseError>) {
    for spec in systems() {
        let outcome = runner(sample::count(spec.name, CASES))
            .run(&scenarios_of(spec), |scenario| test(&scenario));
        outcome.unwrap_or_else(|failure| panic!("{}: {failure}", spec.name));
    }
}

/// Returns whether any of up to `MAX_DRAWS` random scenarios satisfies the predicate.
fn any_scenario(
    scenarios: &impl Strategy<Value = Scenario>,
    predicate: impl FnMut(&Scenario) -> bool,
) -> bool {
    let mut runner = runner(MAX_DRAWS);
    let mut predicate = predicate;
    (0..MAX_DRAWS).any(|_| {
        let drawn = scenarios.new_tree(&mut runner);
        predicate(
            &drawn
                .expect("scenarios are drawn without rejecting any")
                .current(),
        )
    })
}

fn recorded(scenario: &Scenario) -> Box<dyn World> {
    let mut world = open(scenario);
    world.record(true);
    world.run_until(Time::NEVER, u64::MAX);
    world
}

/// Returns the events that are observable at all nodes but `except`, with message IDs removed.
fn observed_events(scenario: &Scenario, except: Option<NodeId>) -> Vec<(Time, NodeId, EventKind)> {
    let world = recorded(scenario);
    let events = world.event_log().events.iter();
    let others = events.filter(|event| Some(event.node) != except);
    let unnumbered = |transit: &Transit| Transit {
        message: MessageId::default(),
        ..*transit
    };
    let normalize = |what: &EventKind| match what {
        EventKind::ActionStarted(_) | EventKind::ActionEnded(_) | EventKind::Sent { .. } => None,
        EventKind::Delivered(transit) => Some(EventKind::Delivered(unnumbered(transit))),
        EventKind::Dropped(transit, why) => Some(EventKind::Dropped(unnumbered(transit), *why)),
        what => Some(what.clone()),
    };
    others
        .filter_map(|event| Some((event.at, event.node, normalize(&event.kind)?)))
        .collect()
}

/// Returns whether the scenario's last action is of this fault and changes the run. With a
/// `behaviour`, the action must create the only Byzantine node and affect other nodes.
fn last_action_matters(scenario: &Scenario, fault: &Fault, behaviour: Option<&str>) -> bool {
    let mut without = scenario.clone();
    let Some(action) = without.script.pop() else {
        return false;
    };
    let byzantine = behaviour.and_then(|_| action.args.node("node"));
    let is_byzantine =
        |action: &FaultInjection| behaviour.is_some() && action.args.name("behaviour").is_some();
    if without.script.iter().any(is_byzantine) {
        return false;
    }
    action.fault.name == fault.name
        && action.args.name("behaviour") == behaviour
        && observed_events(scenario, byzantine) != observed_events(&without, byzantine)
}

#[test]
#[ignore = "slow tier"]
fn a_run_is_the_same_again_from_a_snapshot_on_and_step_by_step() {
    in_any_scenario(|scenario| {
        let outcome = |world: &dyn World| (world.trace_hash(), report(world));
        let straight = outcome(&*run(scenario));
        let mut world = open(scenario);
        world.run_until(Time::ZERO + Span::from_ms(700), u64::MAX);
        let snapshot = world.save();
        let hash = world.trace_hash();
        world.run_until(Time::ZERO + Span::from_ms(5_000), u64::MAX);
        world.load(&snapshot);
        prop_assert_eq!((world.now(), world.trace_hash()), (snapshot.at, hash));
        while world.step() {}
        world.run_until(Time::NEVER, u64::MAX);
        prop_assert_eq!(outcome(&*world), straight);
        Ok(())
    });
}

#[test]
fn a_node_restarts_from_every_disk() {
    for spec in systems() {
        for keeps in spec.disk_names() {
            let whole = Scenario::of(spec);
            for node in 0..whole.total_nodes() {
                let restart =
                    json!({ "do": "restart", "at_ms": 450, "node": node, "keeps": keeps });
                let scenario = read(&json!({ "protocol": spec.name, "script": [restart] }));
                let one = run(&scenario);
                let other = run(&scenario);
                assert_eq!(
                    without_outcome(one.as_ref()),
                    without_outcome(other.as_ref()),
                    "{}",
                    spec.name
                );
                assert!(one.node_status(NodeId(node)).up, "{}: {keeps}", spec.name);
            }
        }
    }
}

#[test]
fn node_details_agree_with_summary_and_facts() {
    in_any_scenario(|scenario| {
        let mut world = open(scenario);
        for seconds in 0..10 {
            world.run_until(Time::ZERO + Span::from_ms(seconds * 400), u64::MAX);
            for node in (0..scenario.total_nodes()).map(NodeId) {
                let details = world.details(node);
                prop_assert_eq!(details.summary, world.summary(node));
                prop_assert_eq!(details.facts, world.facts(node));
            }
        }
        Ok(())
    });
}

/// A program that, unlike the default one, uses its clock and the links between servers.
const CLOCK_GOSSIP: &str = "const node = require('quorumscope');
    node.on('echo', (msg) => {
      node.reply(msg, { echo: msg.body.echo, at: Date.now() });
      if (msg.src[0] == 'c') for (const peer of node.peers) node.send(peer, msg.body);
    });";

/// Returns the actions that a fault needs before it can have an effect.
fn prerequisites(fault: &Fault) -> Value {
    match fault.name {
        "heal" => json!([{ "do": "silence", "node": 0 }]),
        "tamper" => json!([{ "do": "slow", "extra_ms": 2000 }]),
        "dictate" => json!([{ "do": "corrupt", "node": 0, "behaviour": "puppet" }]),
        _ => json!([]),
    }
}

#[test]
#[ignore = "slow tier"]
fn every_supported_fault_changes_some_run() {
    for spec in systems() {
        let faults = applicable(spec).filter(|fault| fault.name != "corrupt");
        for fault in sample::part(spec.name, faults) {
            if expected(spec.name)
                .ineffective_faults
                .contains_key(fault.name)
            {
                continue;
            }
            let lie = spec.behaviours.first().copied();
            let drawn = scenarios_with(spec, fault, lie, prerequisites(fault));
            let matters = any_scenario(&drawn, |scenario| {
                let program = scenario.with_code(&Code::single(CLOCK_GOSSIP));
                let mut scenario = program.unwrap_or_else(|_| scenario.clone());
                // A slow CPU needs something to process.
                if fault.name == "weaken" && !spec.uses.work {
                    scenario.set_processing(Span::from_ms(1));
                }
                last_action_matters(&scenario, fault, None)
            });
            assert!(matters, "{} does nothing to {}", fault.name, spec.name);
        }
    }
}

#[test]
#[ignore = "slow tier"]
fn every_behaviour_that_is_offered_changes_some_run() {
    let corrupt = actions::find("corrupt").expect("traitors are made by an order");
    for spec in systems() {
        for behaviour in spec.behaviours {
            let drawn = scenarios_with(spec, corrupt, Some(behaviour), json!([]));
            let matters = any_scenario(&drawn, |scenario| {
                last_action_matters(scenario, corrupt, Some(behaviour.name))
            });
            assert!(matters, "{} does nothing in {}", behaviour.name, spec.name);
        }
    }
}

#[test]
#[ignore = "slow tier"]
fn every_kind_rule_and_claim_that_is_named_occurs() {
    for spec in systems() {
        let kinds = spec.kinds.iter().map(|kind| kind.name);
        let rules = spec.rules.iter().map(|rule| rule.name);
        let claims = spec.properties.iter().flat_map(|property| property.claims);
        let mut missing: BTreeSet<String> = kinds.chain(rules).map(String::from).collect();
        missing.extend(claims.map(|filter| format!("{filter:?}")));
        let mut look_through = |scenario: &Scenario| {
            let world = recorded(scenario);
            for event in &world.event_log().events {
                let name = match &event.kind {
                    EventKind::Sent { kind, .. } => {
                        world.kinds()[usize::from(*kind)].name.to_owned()
                    }
                    EventKind::RuleApplied(rule, _) => rule.name.to_owned(),
                    EventKind::Claimed(claim) => format!("{:?}", ClaimFilter::of(claim)),
                    EventKind::Requested { .. } => format!("{:?}", ClaimFilter::Requested),
                    _ => continue,
                };
                missing.remove(&name);
            }
            missing.is_empty()
        };
        let rare = expected(spec.name).rare_scenarios.into_iter();
        let rare = rare.map(|mut document| {
            document["protocol"] = spec.name.into();
            read(&document)
        });
        let presets = registry::system(spec.name)
            .presets()
            .iter()
            .map(|preset| preset.scenario());
        if !rare.chain(presets).any(|scenario| look_through(&scenario)) {
            any_scenario(&scenarios_of(spec), look_through);
        }
        assert!(missing.is_empty(), "{}: never {missing:?}", spec.name);
    }
}

#[test]
fn omitted_settings_take_their_defaults_and_round_trip() {
    for spec in systems() {
        let defaults = Scenario::of(spec);
        assert_eq!(read(&json!({ "protocol": spec.name })), defaults);
        assert_eq!(read(&defaults.to_value()), defaults);
        assert_eq!(read(&defaults.canonical()), defaults);
        let (opened, _) = link::open(&format!("?protocol={}", spec.name)).expect("a good link");
        assert_eq!(opened, defaults);
        for (parameters, args) in [
            (spec.parameters, &defaults.settings),
            (spec.workload, &defaults.workload),
        ] {
            for parameter in parameters {
                let default = parameter.default(args);
                assert_eq!(
                    args.0.get(parameter.name),
                    default.as_ref(),
                    "{}",
                    parameter.name
                );
            }
        }
    }
}

/// Returns the value of a setting or workload parameter.
fn value_of(scenario: &Scenario, parameter: &Parameter) -> Option<parameter::Value> {
    let value = |args: &Args| args.0.get(parameter.name).cloned();
    value(&scenario.settings).or_else(|| value(&scenario.workload))
}

#[test]
fn every_setting_round_trips_through_documents_and_links() {
    for spec in systems() {
        let defaults = Scenario::of(spec);
        // Random scenarios remove no rule; `removable.rs` tries each.
        let settings = spec
            .parameters
            .iter()
            .filter(|parameter| parameter.name != removable::SETTING);
        for parameter in settings.chain(spec.workload) {
            let other = |scenario: &Scenario| {
                let value = value_of(scenario, parameter);
                if value == value_of(&defaults, parameter) {
                    return false;
                }
                let code = link::encode(scenario, &LinkExtras::default());
                let (linked, _) = link::decode(&code).expect("a link that was just made");
                let documents = [scenario.to_value(), scenario.canonical()];
                for back in documents.iter().map(read).chain([linked]) {
                    assert_eq!(value_of(&back, parameter), value, "{}", parameter.name);
                }
                true
            };
            let found = any_scenario(&scenarios_of(spec), other);
            assert!(
                found,
                "{}: {} takes one value only",
                spec.name, parameter.name
            );
        }
    }
}

/// Runs a scenario that must violate nothing.
fn run_unviolated(scenario: &Scenario) -> Box<dyn World> {
    let world = run(scenario);
    let spec = scenario.spec;
    assert_eq!(broken(&*world), [""; 0], "{}", spec.name);
    assert_eq!(world.properties().len(), spec.properties.len());
    world
}

#[test]
fn a_default_run_checks_its_guaranteed_properties() {
    for spec in systems() {
        let world = run_unviolated(&Scenario::of(spec));
        let assumptions = FaultAssumptions::with_byzantine(world.scenario(), 0);
        let unchecked = world.properties().iter().filter(|status| !status.checked);
        let guaranteed =
            unchecked.filter(|status| (status.promise.guarantee)(&assumptions).is_guaranteed());
        assert_eq!(
            Vec::from_iter(guaranteed.map(|status| status.promise.name)),
            expected(spec.name).unchecked_without_faults,
            "{}: unchecked_without_faults",
            spec.name
        );
    }
}

#[test]
fn a_property_without_evidence_is_unchecked() {
    for spec in systems() {
        let crash = |node| json!({ "do": "crash", "node": node });
        let script: Value = (0..Scenario::of(spec).servers()).map(crash).collect();
        let world = run_unviolated(&read(&json!({ "protocol": spec.name, "script": script })));
        let checked = world.properties().iter().filter(|status| status.checked);
        assert_eq!(
            Vec::from_iter(checked.map(|status| status.promise.name)),
            expected(spec.name).checked_without_servers,
            "{}: checked_without_servers",
            spec.name
        );
    }
}

/// Returns the names and descriptions in a spec, by category.
fn descriptions(spec: &Spec) -> [(&'static str, Vec<(&'static str, &'static str)>); 7] {
    let kinds = spec.kinds.iter().map(|one| (one.name, one.description));
    let rules = spec.rules.iter().map(|one| (one.name, one.description));
    let stages = spec.stages.iter().map(|one| (one.name, one.description));
    let parameters = spec
        .parameters
        .iter()
        .map(|one| (one.name, one.description));
    let behaviours = spec
        .behaviours
        .iter()
        .map(|one| (one.name, one.description));
    let properties = spec
        .properties
        .iter()
        .map(|one| (one.name, one.description));
    let metrics = registry::system(spec.name)
        .metrics()
        .iter()
        .map(|one| (one.name, one.description));
    [
        ("kinds", kinds.collect()),
        ("rules", rules.collect()),
        ("stages", stages.collect()),
        ("knobs", parameters.collect()),
        ("behaviours", behaviours.collect()),
        ("promises", properties.collect()),
        ("metrics", metrics.collect()),
    ]
}

#[test]
fn spec_entries_have_unique_names_and_descriptions() {
    for spec in systems() {
        let name = spec.name;
        for (what, all) in descriptions(spec) {
            let names: BTreeSet<&str> = all.iter().map(|(name, _)| *name).collect();
            assert_eq!(names.len(), all.len(), "{name}: two {what} of one name");
            let undescribed = all
                .iter()
                .find(|(one, says)| one.is_empty() || says.is_empty());
            assert_eq!(undescribed, None, "{name}: {what}");
        }
        let letters: BTreeSet<char> = spec.kinds.iter().map(|kind| kind.letter).collect();
        assert_eq!(letters.len(), spec.kinds.len(), "{name}: letters of kinds");
        let serves: Vec<bool> = spec.roles.iter().map(|role| role.serves).collect();
        assert!(
            serves.is_sorted_by(|one, next| one >= next),
            "{name}: roles"
        );
        let said = [spec.title, spec.description, spec.source];
        assert!(said.iter().all(|text| !text.is_empty()), "{name}");
    }
}

#[test]
fn every_export_can_be_made_of_every_system() {
    for spec in systems() {
        // Some systems send messages forever, and some formats hold only a few hundred.
        let ms = expected(spec.name).export_until_ms.unwrap_or(2000);
        let world = recorded(&Scenario {
            until: Time(ms * 1000),
            ..Scenario::of(spec)
        });
        for format in export::ALL {
            let text = export(format, world.as_ref(), Stretch::ALL);
            if !export::supports(spec, format.name) {
                assert_eq!(text.unwrap_err().path, "format");
                continue;
            }
            let text = text.unwrap_or_else(|problem| panic!("{}: {problem}", format.name));
            assert!(!text.is_empty(), "{} of {}", format.name, spec.name);
        }
    }
}

/// Returns the caption of a preset's sweep chart, once all its runs are done.
fn sweep_caption(preset: &str) -> String {
    let scenario = presets::find(preset).expect("a preset").scenario();
    let mut plots = registry::system(scenario.spec.name)
        .charts()
        .iter()
        .map(|chart| chart.plot);
    let sweep = plots.find_map(|plot| match plot {
        ChartSource::Sweep(sweep) => Some(sweep),
        ChartSource::Run(_) | ChartSource::Picked(_) => None,
    });
    let mut runs = Sweeping::new(sweep.expect("a chart of many runs"), &scenario);
    assert!(!runs.is_over() && runs.is_of(&scenario));
    runs.resume(&mut || false);
    assert!(!runs.is_over(), "it stops where there is no more time");
    runs.resume(&mut || true);
    assert!(runs.is_over());
    runs.plot().caption
}

#[test]
fn sweep_captions_describe_scaling_and_speculation() {
    let worse = sweep_caption("more-makes-it-worse");
    assert!(worse.contains("more servers lower it"), "{worse}");
    let enough = sweep_caption("one-door");
    assert!(
        enough.contains("more servers add no throughput"),
        "{enough}"
    );
    let backed_up = sweep_caption("straggler");
    assert!(backed_up.contains("Over 100 random seeds"), "{backed_up}");
    assert!(backed_up.contains("% sooner"), "{backed_up}");
}
