//! Tests the audit of every system that offers one, on the random scenarios of the system's soak
//! test.

mod judge;

use quorumscope::soak::{Plan, audited, flaw};
use quorumscope_engine::audit::{self, Audit, Servers, Statement};
use quorumscope_engine::base::time::Time;
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::model::spec::Spec;
use quorumscope_engine::registry;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::world::{World, open};
use quorumscope_export::link;
use quorumscope_export::report::{report, without_outcome};
use quorumscope_systems as systems;
use quorumscope_testkit::{finish, read, run};
use quorumscope_tests::sample;
use serde_json::{Value, json};
use std::collections::{BTreeMap, BTreeSet};

fn offered() -> Vec<&'static Spec> {
    let mut all = systems::known();
    all.retain(|spec| audit::is_offered(spec));
    assert!(all.len() >= 2);
    all
}

fn scenarios(count: u64) -> impl Iterator<Item = Scenario> {
    let each = move |spec| (0..count).map(move |seed| audited::scenario(spec, seed));
    offered().into_iter().flat_map(each)
}

fn findings(world: &dyn World) -> Value {
    without_outcome(world)["accountability"].take()
}

fn status(world: &dyn World, name: &str) -> Option<(bool, bool)> {
    let found = world
        .properties()
        .iter()
        .find(|status| status.promise.name == name);
    found.map(|status| (status.checked, status.holds()))
}

/// Returns a statement as a report describes it, without saying who holds it.
fn written(audit: &Audit<'_>, statement: &Statement) -> Value {
    let kind = audit.kind(statement);
    let mut all = audit.details(statement);
    all["signer"] = statement.signer.0.into();
    all["kind"] = kind.name.into();
    all["view"] = statement.view.into();
    all["sequence"] = kind.has_sequence.then_some(statement.sequence).into();
    all["value"] = audit.value_name(statement).into();
    all
}

/// Checks the audit's guarantees and every proof in `count` scenarios. Returns the number of forks
/// and of each offence.
fn soak(count: u64) -> BTreeMap<String, u64> {
    let mut seen = BTreeMap::new();
    for scenario in scenarios(count) {
        let document = scenario.canonical();
        assert_eq!(flaw(Plan::Given, &scenario), None, "{document}");
        let world = run(&scenario);
        let found = findings(&*world);
        let mut signers = BTreeSet::new();
        for proof in found["proofs"].as_array().unwrap() {
            let statements = proof["statements"].as_array().unwrap();
            let shown = judge::offence(statements, &scenario);
            assert_eq!(shown, proof["offence"].as_str(), "{proof} in {document}");
            assert_eq!(statements[0]["signer"], proof["culprit"]);
            signers.insert(proof["culprit"].as_u64());
            *seen.entry(shown.unwrap().to_owned()).or_default() += 1;
        }
        assert_eq!(json!(signers), found["culprits"], "{document}");
        if status(&*world, "accountable-safety") == Some((true, true)) {
            *seen.entry("fork".into()).or_default() += 1;
        }
    }
    seen
}

#[test]
fn nobody_is_accused_falsely_every_fork_has_culprits_and_each_proof_stands_alone() {
    let seen = soak(150);
    let rare = |name: &&str| seen.get(*name).is_none_or(|count| *count < 3);
    let wanted = judge::OFFENCES.into_iter().chain(["fork"]);
    assert_eq!(wanted.filter(rare).collect::<Vec<_>>(), [""; 0], "{seen:?}");
}

#[test]
#[ignore = "slow tier"]
fn the_guarantees_hold_in_many_more_runs() {
    assert!(soak(sample::count(sample::MIXED, 1500))["fork"] > sample::least(200));
}

#[test]
fn a_proof_with_one_field_changed_is_rejected() {
    let mut altered = 0;
    for scenario in scenarios(60) {
        for proof in findings(&*run(&scenario))["proofs"].as_array().unwrap() {
            let [first, second] = &proof["statements"].as_array().unwrap()[..] else {
                continue;
            };
            let mut framed = second.clone();
            framed["signer"] = 99.into();
            let mut earlier = second.clone();
            earlier["view"] = (first["view"].as_i64().unwrap() - 1).into();
            for other in [framed, earlier, first.clone()] {
                let pair = [first.clone(), other];
                assert_eq!(judge::offence(&pair, &scenario), None, "{pair:?}");
                altered += 1;
            }
        }
    }
    assert!(altered > 100);
}

#[test]
fn the_findings_follow_from_the_given_transcripts_alone() {
    let mut accused = 0;
    let presets = offered()
        .into_iter()
        .flat_map(|spec| registry::system(spec.name).presets());
    let presets = presets.filter_map(|preset| audit::enabled(&preset.scenario()).ok());
    let with_locks = presets.filter(|preset| preset.spec.behaviour("amnesia").is_some());
    for scenario in scenarios(25).chain(with_locks) {
        let world = run(&scenario);
        let audit = audit::run_audit(&*world).unwrap();
        let all: Vec<_> = (0..scenario.servers()).map(NodeId).collect();
        let is_odd = |node: &NodeId| node.0 % 2 == 1;
        let odd: Servers = all.iter().copied().filter(is_odd).collect();
        let single = all.iter().map(|node| Servers::of(*node));
        for pool in single.chain([odd, audit.correct()]) {
            let receipts = pool.iter().flat_map(|node| audit.transcript(node));
            let statements =
                Vec::from_iter(receipts.map(|receipt| written(&audit, &receipt.statement)));
            let amnesiacs = if audit.correct().without(pool).is_empty() {
                judge::amnesiacs(&statements, &scenario)
            } else {
                Servers::NONE
            };
            let offenders = judge::offenders(statements.into_iter(), &scenario);
            let provable = if audit.is_signed() {
                offenders | amnesiacs
            } else {
                Servers::NONE
            };
            assert_eq!(audit.culprits(pool), provable, "{}", scenario.canonical());
            if pool.len() == 1 {
                assert_eq!(audit.known_to_any(pool), offenders);
            }
            accused += offenders.len();
        }
    }
    assert!(accused > 50);
}

#[test]
fn the_audit_changes_no_event_and_adds_nothing_to_a_run_without_it() {
    for scenario in scenarios(40) {
        let mut plain = scenario.clone();
        plain.settings = plain.spec.with(&plain.settings, audit::SETTING.name, None);
        let with = run(&scenario);
        let without = run(&plain);
        assert_eq!(with.trace_hash(), without.trace_hash());
        assert!(status(&*with, "no-false-accusation").is_some());
        assert_eq!(without.properties().len(), plain.spec.properties.len());
        let report = without_outcome(&*without);
        assert!(report["accountability"].is_null() && report["metrics"]["culprits"].is_null());
    }
}

#[test]
fn time_travel_and_recording_give_the_same_findings() {
    for scenario in scenarios(20) {
        let expected = report(&*run(&scenario));
        let mut world = open(&scenario);
        world.run_until(Time(250_000), u64::MAX);
        let snapshot = world.save();
        let early = findings(&*world);
        world.record(true);
        finish(&mut *world);
        assert_eq!(report(&*world), expected);
        world.load(&snapshot);
        assert_eq!(findings(&*world), early);
        while world.step() {}
        assert_eq!(findings(&*world), expected["accountability"]);
    }
}

#[test]
fn too_many_servers_are_refused_with_the_limit() {
    let spec = systems::first();
    let document = |nodes| json!({ "nodes": nodes, "settings": { "audit": true } });
    let problem = Scenario::from_value(&document(65)).unwrap_err();
    assert_eq!(problem.path, "settings.audit");
    assert!(problem.message.contains("at most 64"), "{problem}");
    let mut largest = document(64);
    largest["workload"] = json!({ "requests": 1 });
    let nodes = &findings(&*run(&read(&largest)))["nodes"];
    assert_eq!(nodes[63]["id"], 63, "{}", spec.name);
}

#[test]
fn the_setting_survives_a_link() {
    for spec in offered() {
        let (scenario, _) = link::open(&format!("?protocol={}&audit=true", spec.name)).unwrap();
        assert_eq!(report(&*run(&scenario))["metrics"]["culprits"], 0);
    }
}
