//! Generates random scenarios for pBFT and the other systems of its family.
//!
//! This module chooses the cluster, the latency, the settings and the workload. The `faults` module
//! then adds the script that the soak plan calls for.

use super::Plan;
use super::any_system::parameters;
use super::faults::{self, Cluster};
use crate::{SeededRng, pick};
use quorumscope_engine::base::quorum::Quorums;
use quorumscope_engine::model::parameter::ParameterType;
use quorumscope_engine::model::spec::Spec;
use quorumscope_engine::scenario::Scenario;
use rand::{RngExt, SeedableRng};
use serde_json::{Value, json};

/// The time by which the faults of [`Plan::Liveness`] end, in milliseconds.
const FAULTS_END: u64 = 4_000;

/// Generates the scenario for a plan, a system and a seed.
///
/// # Panics
/// If the parser rejects the generated scenario, which is a bug in one of the two.
#[must_use]
pub(super) fn scenario(plan: Plan, spec: &'static Spec, seed: u64) -> Scenario {
    let mut rng = SeededRng::seed_from_u64(seed);
    let (mut document, cluster) = without_faults(plan, spec, seed, &mut rng);
    document["script"] = match plan {
        Plan::Safety => faults::any(&mut rng, &cluster),
        Plan::Liveness => {
            document["until_ms"] = 3_600_000.into();
            faults::transient(&mut rng, &cluster)
        }
        Plan::Beyond | Plan::Given => faults::equivocators(&mut rng, &cluster),
    };
    // This random choice comes last, so that it does not affect the scenarios of the other seeds.
    if plan == Plan::Safety && has_optimizations(spec) && rng.random_ratio(1, 6) {
        interrupt_optimizations(&mut document, &cluster, &mut rng);
    }
    parsed(&document)
}

/// Returns whether a system has the settings for pBFT's optimisations, which the generator sets by
/// name.
pub(super) fn has_optimizations(spec: &Spec) -> bool {
    let has_setting = |name| spec.parameters.iter().any(|setting| setting.name == name);
    has_setting("tentative") && has_setting("read_only")
}

/// Lets pBFT reply before a request commits, and loses messages so that views end between the reply
/// and the commit.
fn interrupt_optimizations(document: &mut Value, cluster: &Cluster, rng: &mut SeededRng) {
    document["settings"]["tentative"] = true.into();
    if rng.random_ratio(1, 2) {
        document["settings"]["read_only"] = true.into();
        document["workload"]["reads_per_mille"] = 500.into();
    }
    if let Some(script) = document["script"].as_array_mut() {
        script.extend(faults::losses_by_kind(rng, cluster));
    }
}

/// Generates a scenario whose traitors are often enough to cause a fork, in one view or across views.
pub(super) fn fork(spec: &'static Spec, seed: u64) -> Scenario {
    let mut rng = SeededRng::seed_from_u64(seed);
    let (mut document, cluster) = without_faults(Plan::Beyond, spec, seed, &mut rng);
    document["script"] = faults::coalition(&mut rng, &cluster);
    parsed(&document)
}

pub(super) fn parsed(document: &Value) -> Scenario {
    Scenario::from_value(document).unwrap_or_else(|problem| panic!("{problem}\n{document}"))
}

/// Generates a scenario document without a script, and the description of its cluster that the
/// fault generators need.
fn without_faults(
    plan: Plan,
    spec: &'static Spec,
    seed: u64,
    rng: &mut SeededRng,
) -> (Value, Cluster) {
    let nodes = nodes(plan, rng);
    let clients = rng.random_range(1..=3);
    let cluster = Cluster {
        spec,
        nodes,
        clients,
        f: Quorums::byzantine(nodes as u32).f.into(),
        end: FAULTS_END,
    };
    let mut document = json!({
        "protocol": spec.name, "nodes": nodes, "clients": clients, "seed": seed % (1 << 53),
        "latency": latency(rng),
        "workload": { "requests": rng.random_range(1..=6), "gap_ms": rng.random_range(0..400) },
        "settings": settings(rng, spec),
        "until_ms": 8_000,
    });
    if rng.random_ratio(1, 4) {
        document["workload"]["reads_per_mille"] = rng.random_range(1..=1000).into();
    }
    (document, cluster)
}

fn nodes(plan: Plan, rng: &mut SeededRng) -> u64 {
    match plan {
        Plan::Beyond => rng.random_range(3..=10),
        _ if rng.random_ratio(1, 3) => rng.random_range(1..=16),
        _ => rng.random_range(4..=7),
    }
}

pub(super) fn latency(rng: &mut SeededRng) -> Value {
    match rng.random_range(0..8) {
        0 => json!({ "model": "constant", "ms": rng.random_range(0..=50) }),
        1 => {
            json!({ "model": "normal", "mean_ms": rng.random_range(1..=50), "sd_ms": rng.random_range(0..40) })
        }
        2 => json!({ "model": "exponential", "min_ms": rng.random_range(0..20),
            "mean_ms": rng.random_range(1..=50) }),
        3 => json!({ "model": "pareto", "min_ms": rng.random_range(1..=20), "shape": 1.5,
            "max_ms": 1000 }),
        4 => json!({ "model": "regions", "places": ["virginia", "ireland", "tokyo"],
            "jitter_ms": rng.random_range(0..10) }),
        _ => {
            let min = rng.random_range(0..30);
            json!({ "model": "uniform", "min_ms": min, "max_ms": min + rng.random_range(0..60) })
        }
    }
}

fn settings(rng: &mut SeededRng, spec: &'static Spec) -> Value {
    if has_optimizations(spec) {
        return pbft_settings(rng);
    }
    // The other settings keep their defaults, since some of their values give up liveness.
    let mut settings = json!({});
    for (_, setting) in parameters(spec).filter(|(object, _)| *object == "settings") {
        settings[setting.name] = match (setting.name, setting.value_type) {
            ("batch", _) => rng.random_range(1..=3).into(),
            (name, _) if name.ends_with("timeout_ms") => rng.random_range(50..=700).into(),
            (_, ParameterType::Choice(names)) => pick(rng, names).into(),
            _ => continue,
        };
    }
    settings
}

fn pbft_settings(rng: &mut SeededRng) -> Value {
    let interval = rng.random_range(1..=5);
    json!({
        "view_timeout_ms": rng.random_range(50..=700),
        "client_timeout_ms": rng.random_range(100..=1200),
        "checkpoint_interval": interval,
        "window": interval * rng.random_range(1..=3),
        "batch": rng.random_range(1..=3),
        "tentative": rng.random_ratio(1, 5),
        "read_only": rng.random_ratio(1, 5),
        "status_ms": pick(rng, &[0, 0, 0, 300]),
    })
}
