//! Generates the fault scripts of the soak plans for Byzantine replication.
//!
//! Each plan has its own kind of script: [`any`] tests safety, [`transient`] tests liveness, and
//! [`equivocators`] exceeds the fault threshold on purpose. The scripts are built as JSON, in the
//! syntax of scenario files.

use crate::{SeededRng, pick, some};
use quorumscope_engine::base::quorum::Quorums;
use quorumscope_engine::fault::Behaviour;
use quorumscope_engine::model::parameter::ParameterType;
use quorumscope_engine::model::protocol::Op;
use quorumscope_engine::model::spec::Spec;
use quorumscope_engine::primitives::membership::NodeFilter;
use quorumscope_engine::scenario::Scenario;
use rand::RngExt;
use serde_json::{Value, json};

/// The cluster's system and size, and the period in which faults occur.
#[derive(Clone, Copy)]
pub(super) struct Cluster {
    pub(super) spec: &'static Spec,
    pub(super) nodes: u64,
    pub(super) clients: u64,
    /// The fault threshold.
    pub(super) f: u64,
    /// The latest time for a fault, in milliseconds.
    pub(super) end: u64,
}

impl Cluster {
    fn quorums(&self) -> Quorums {
        let mut scenario = Scenario::of(self.spec);
        scenario.membership = scenario.membership.with(0, self.nodes as u16);
        scenario.votes()
    }

    fn total(&self) -> u64 {
        self.nodes + self.clients
    }
}

/// Generates a script of arbitrary faults, some of them permanent. At most f replicas are Byzantine
/// or lose state.
pub(super) fn any(rng: &mut SeededRng, cluster: &Cluster) -> Value {
    let faulty_count = rng.random_range(0..=cluster.f);
    let mut script = faulty(rng, cluster, faulty_count, false);
    script.extend(byzantine_client(rng, cluster));
    for _ in 0..rng.random_range(0..7) {
        let node = rng.random_range(0..cluster.total());
        let fault = match rng.random_range(0..11) {
            10 => {
                json!({ "do": "weaken", "node": node, "per_mille": rng.random_range(100..=1000) })
            }
            4 => json!({ "do": "tamper", "message": rng.random_range(0..300), "to": node,
                "how": pick(rng, &["drop", "duplicate"]) }),
            5 => json!({ "do": "dictate", "message": rng.random_range(0..300), "to": node,
                "choice": pick(rng, cluster.spec.choices).name }),
            0 => json!({ "do": "crash", "node": node }),
            1 => json!({ "do": "restart", "node": node, "keeps": "everything" }),
            2 => json!({ "do": "heal" }),
            3 => {
                json!({ "do": "request", "client": cluster.nodes + rng.random_range(0..cluster.clients),
                "read": rng.random_ratio(1, 2) })
            }
            _ => lasting_fault(rng, cluster),
        };
        script.push(at_random_time(rng, cluster, fault));
    }
    if rng.random_ratio(1, 3) {
        silence_primaries(rng, cluster, &mut script);
    }
    // Occasionally add a request, or an action whose node is only resolved when the action runs.
    if rng.random_ratio(1, 8) {
        let fault = match pick(rng, &["isolate", "read", "write"]) {
            "isolate" => {
                json!({ "do": "isolate", "node": pick(rng, &["leader", "follower", "crashed"]),
                "hold": rng.random_ratio(1, 2) })
            }
            request => json!({ "do": request }),
        };
        script.push(at_random_time(rng, cluster, fault));
    }
    script.into()
}

/// Generates actions that lose a different share of each kind of message, so that few replicas
/// complete some phases.
pub(super) fn losses_by_kind(rng: &mut SeededRng, cluster: &Cluster) -> Vec<Value> {
    let until = rng.random_range(1..=cluster.end);
    let losses = cluster.spec.kinds.iter().filter_map(|kind| {
        let per_mille = pick(rng, &[0, 0, 0, 300, 700, 1000]);
        let loss = json!({ "do": "omit", "kinds": [kind.name], "per_mille": per_mille,
            "until_ms": until });
        (per_mille > 0).then_some(loss)
    });
    losses.collect()
}

/// Generates a script of faults that end by `cluster.end`. At most f replicas are Byzantine, lose
/// state or stay down.
pub(super) fn transient(rng: &mut SeededRng, cluster: &Cluster) -> Value {
    let faulty_count = rng.random_range(0..=cluster.f);
    let mut script = faulty(rng, cluster, faulty_count, true);
    // Unverifiable requests can delay other clients for very long, though not forever.
    script.extend(
        byzantine_client(rng, cluster)
            .filter(|corruption| corruption["behaviour"] != "unverifiable"),
    );
    for _ in 0..rng.random_range(0..6) {
        if rng.random_ratio(1, 3) {
            let node = rng.random_range(0..cluster.nodes);
            let crash_ms = rng.random_range(0..cluster.end);
            let restart_ms = rng.random_range(crash_ms + 1..=cluster.end);
            script.push(json!({ "at_ms": crash_ms, "do": "crash", "node": node }));
            script.push(json!({ "at_ms": restart_ms, "do": "restart", "node": node }));
        } else {
            let fault = lasting_fault(rng, cluster);
            let mut fault = at_random_time(rng, cluster, fault);
            let start_ms = fault["at_ms"].as_u64().unwrap_or(0);
            fault["until_ms"] = rng.random_range(start_ms + 1..=cluster.end + 1).into();
            script.push(fault);
        }
    }
    script.into()
}

/// Generates a script with enough equivocating replicas to fill the intersection of two quorums, or
/// one more. At least two replicas stay correct.
pub(super) fn equivocators(rng: &mut SeededRng, cluster: &Cluster) -> Value {
    let overlap = cluster.quorums().overlap().unsigned_abs();
    let equivocators = (overlap + rng.random_range(0..2)).min(cluster.nodes - 2);
    let byzantine_replica =
        |node| json!({ "do": "corrupt", "node": node, "behaviour": "two-faced" });
    (0..equivocators).map(byzantine_replica).collect()
}

/// Generates a script with a coalition of traitors at any positions, usually as many as a fork
/// needs, and other faults that lose no state.
pub(super) fn coalition(rng: &mut SeededRng, cluster: &Cluster) -> Value {
    let quorums = cluster.quorums();
    let overlap = quorums.overlap().unsigned_abs();
    let count = if rng.random_ratio(1, 6) {
        rng.random_range(0..=cluster.nodes)
    } else {
        rng.random_range(overlap..=overlap.max(u64::from(quorums.quorum) - 1))
    };
    let traitors = some(rng, count, cluster.nodes);
    // Divide the correct replicas into two sides. The first two replicas go to different sides, so
    // that neither is empty.
    let mut sides = [Vec::new(), Vec::new()];
    let correct = (0..cluster.nodes).filter(|node| !traitors.contains(node));
    for (index, node) in correct.enumerate() {
        sides[if index < 2 {
            index
        } else {
            rng.random_range(0..2)
        }]
        .push(node);
    }
    let is_split = !sides[1].is_empty();
    let camps = if is_split {
        json!(sides)
    } else {
        camps(rng, cluster)
    };
    let mut script = Vec::new();
    // Most traitors share one behaviour, and the others get a random behaviour.
    let view_change_lie = pick(rng, &["hiding-view-change", "lying-new-view"]);
    let shared_lie = pick(rng, &["two-faced", "two-faced", view_change_lie]);
    for node in traitors {
        let mut action = json!({ "do": "corrupt", "node": node, "behaviour": shared_lie });
        if shared_lie == "two-faced" {
            action["camps"] = camps.clone();
        }
        script.push(if rng.random_ratio(5, 6) {
            action
        } else {
            byzantine_replica(rng, cluster, node, &camps)
        });
    }
    if shared_lie == view_change_lie {
        silence_primaries(rng, cluster, &mut script);
    }
    // A side that is cut off from the primary changes the view, and may miss what the other side
    // commits.
    if is_split && rng.random_ratio(2, 3) {
        let start_ms = rng.random_range(0..600);
        script.push(
            json!({ "do": "partition", "groups": sides, "at_ms": start_ms,
            "until_ms": rng.random_range(start_ms + 1..=2 * cluster.end) }),
        );
    }
    // With `f: 0`, the further faults make no more replicas faulty.
    if rng.random_ratio(1, 2)
        && let Value::Array(other_faults) = any(rng, &Cluster { f: 0, ..*cluster })
    {
        script.extend(other_faults);
    }
    script.into()
}

/// Generates actions that make `faulty_count` replicas Byzantine, lose state or corrupt messages.
/// If `may_stop` is set, permanent crashes replace the corruption.
fn faulty(rng: &mut SeededRng, cluster: &Cluster, faulty_count: u64, may_stop: bool) -> Vec<Value> {
    let mut script = Vec::new();
    let camps = camps(rng, cluster);
    for node in some(rng, faulty_count, cluster.nodes) {
        match rng.random_range(0..6) {
            0 => {
                for _ in 0..rng.random_range(1..=3) {
                    let fault = lossy_restart(rng, cluster, node);
                    script.push(at_random_time(rng, cluster, fault));
                }
            }
            1 if may_stop => {
                let fault = json!({ "do": "crash", "node": node });
                script.push(at_random_time(rng, cluster, fault));
            }
            1 => script.push(json!({ "do": "omit", "node": node, "cause": "corruption",
                "checksum": false, "per_mille": rng.random_range(1..=1000) })),
            _ => {
                let mut fault = byzantine_replica(rng, cluster, node, &camps);
                if rng.random_ratio(1, 3) {
                    fault = at_random_time(rng, cluster, fault);
                }
                script.push(fault);
            }
        }
    }
    script
}

/// Returns a restart in which the node loses some or all of its stored state.
fn lossy_restart(rng: &mut SeededRng, cluster: &Cluster, node: u64) -> Value {
    match (rng.random_range(0..3), cluster.spec.disks.first()) {
        (0, _) => json!({ "do": "restart", "node": node, "keeps": "nothing" }),
        (1, Some(image)) => json!({ "do": "restart", "node": node, "keeps": image.name }),
        _ => json!({ "do": "restart", "node": node, "keeps": "stale",
            "lost_writes": rng.random_range(1..=12) }),
    }
}

/// Sometimes makes a client Byzantine, which must not keep correct clients from being served.
fn byzantine_client(rng: &mut SeededRng, cluster: &Cluster) -> Option<Value> {
    let client = cluster.nodes + rng.random_range(0..cluster.clients);
    let applicable = cluster.spec.behaviours.iter().copied();
    let applicable: Vec<_> = applicable
        .filter(|behaviour_spec| behaviour_spec.by != NodeFilter::Serving)
        .collect();
    // Only a system with behaviours for clients lets them be Byzantine.
    if !applicable
        .iter()
        .any(|behaviour_spec| behaviour_spec.by == NodeFilter::Requesting)
    {
        return None;
    }
    let behaviour = pick(rng, &applicable);
    let is_byzantine = rng.random_ratio(1, 5);
    is_byzantine.then(|| corruption(rng, cluster, client, behaviour, &Value::Null))
}

/// Gives a replica a random Byzantine behaviour; all equivocating replicas use the same groups.
fn byzantine_replica(rng: &mut SeededRng, cluster: &Cluster, node: u64, camps: &Value) -> Value {
    let equivocation = cluster
        .spec
        .behaviour("two-faced")
        .filter(|_| rng.random_ratio(1, 3));
    let applicable = cluster.spec.behaviours.iter().copied();
    let applicable: Vec<_> = applicable
        .filter(|candidate| candidate.by != NodeFilter::Requesting)
        .collect();
    let behaviour = equivocation.unwrap_or_else(|| pick(rng, &applicable));
    corruption(rng, cluster, node, behaviour, camps)
}

/// Returns a `corrupt` action with random values for some of the behaviour's parameters.
fn corruption(
    rng: &mut SeededRng,
    cluster: &Cluster,
    node: u64,
    behaviour: &Behaviour,
    camps: &Value,
) -> Value {
    let mut action = json!({ "do": "corrupt", "node": node, "behaviour": behaviour.name });
    for parameter in behaviour.parameters {
        if rng.random_ratio(1, 2) {
            continue;
        }
        let count = rng.random_range(1..=cluster.nodes);
        action[parameter.name] = match parameter.value_type {
            ParameterType::Groups => camps.clone(),
            ParameterType::Flag => true.into(),
            ParameterType::Nodes => some(rng, count, cluster.total().min(Op::MARKED.into())).into(),
            ParameterType::Kinds => vec![kind(rng, cluster)].into(),
            ParameterType::Number { .. } => rng.random_range(1..=1000).into(),
            ParameterType::Node(_) => (cluster.nodes + rng.random_range(0..cluster.clients)).into(),
            ParameterType::Choice(names) => (*pick(rng, names)).into(),
            _ => rng.random_range(50..=900).into(),
        };
    }
    action
}

/// Returns up to three random groups of replicas to equivocate between. Some replicas may be in no
/// group.
fn camps(rng: &mut SeededRng, cluster: &Cluster) -> Value {
    let member_count = rng.random_range(1..=cluster.nodes);
    let mut groups = vec![Vec::new(); rng.random_range(2..=3)];
    for node in some(rng, member_count, cluster.nodes) {
        let group = rng.random_range(0..groups.len());
        groups[group].push(node);
    }
    groups.retain(|group| !group.is_empty());
    groups.into()
}

fn kind(rng: &mut SeededRng, cluster: &Cluster) -> &'static str {
    pick(rng, cluster.spec.kinds).name
}

fn at_random_time(rng: &mut SeededRng, cluster: &Cluster, mut fault: Value) -> Value {
    fault["at_ms"] = rng.random_range(0..cluster.end).into();
    fault
}

/// Returns a random non-Byzantine fault that lasts until it is healed.
fn lasting_fault(rng: &mut SeededRng, cluster: &Cluster) -> Value {
    let node = rng.random_range(0..cluster.total());
    let peer = rng.random_range(0..cluster.total());
    let per_mille = rng.random_range(1..=1000);
    match rng.random_range(0..12) {
        0 => json!({ "do": "silence", "node": node }),
        11 => json!({ "do": "pause", "node": node }),
        9 => json!({ "do": "surge", "per_mille": rng.random_range(100..=5000) }),
        10 => json!({ "do": "wear", "node": node, "mttf_ms": rng.random_range(200..=4000),
            "mttr_ms": rng.random_range(1..=800) }),
        1 => omission(rng, cluster, node),
        2 => json!({ "do": "omit", "per_mille": rng.random_range(1..=400) }),
        3 => {
            json!({ "do": "duplicate", "per_mille": per_mille, "within_ms": rng.random_range(0..500) })
        }
        4 => {
            json!({ "do": "reorder", "per_mille": per_mille, "spread_ms": rng.random_range(0..800) })
        }
        5 => json!({ "do": "slow", "from": node, "extra_ms": rng.random_range(0..600),
            "spread_ms": rng.random_range(0..300), "tail": pick(rng, &["even", "exponential"]) }),
        6 => json!({ "do": "drift", "node": node,
            "ppm": rng.random_range(-800_000..1_200_000) }),
        7 => json!({ "do": "cut", "from": node, "to": peer, "both": rng.random_ratio(1, 2),
            "hold": rng.random_ratio(1, 3) }),
        _ => json!({ "do": "partition", "groups": groups(rng, cluster),
            "one_way": rng.random_ratio(1, 4), "hold": rng.random_ratio(1, 4) }),
    }
}

/// Returns a fault that makes a node lose messages, through a full buffer, by corruption or by
/// their kind.
fn omission(rng: &mut SeededRng, cluster: &Cluster, node: u64) -> Value {
    let direction = pick(rng, &["send", "receive"]);
    match rng.random_range(0..3) {
        0 => json!({ "do": "omit", "node": node, "direction": direction,
            "capacity": rng.random_range(1..=20), "service_ms": rng.random_range(1..=20) }),
        1 => json!({ "do": "omit", "node": node, "direction": direction, "cause": "corruption",
            "per_mille": rng.random_range(1..=1000) }),
        _ => json!({ "do": "omit", "node": node, "direction": direction,
            "kinds": [kind(rng, cluster)] }),
    }
}

/// Returns up to three random groups of nodes for a partition. Some nodes may be in no group.
fn groups(rng: &mut SeededRng, cluster: &Cluster) -> Value {
    let member_count = rng.random_range(2..=cluster.total());
    let mut groups = vec![Vec::new(); rng.random_range(2..=3)];
    for node in some(rng, member_count, cluster.total()) {
        let group = rng.random_range(0..groups.len());
        groups[group].push(node);
    }
    groups.retain(|group| !group.is_empty());
    groups.into()
}

/// Adds actions that silence successive primaries, so that the view changes often.
fn silence_primaries(rng: &mut SeededRng, cluster: &Cluster, script: &mut Vec<Value>) {
    let turn_ms = rng.random_range(200..=1500);
    for turn in 0..rng.random_range(1..=4) {
        let node = turn % cluster.nodes;
        let start_ms = turn * turn_ms;
        script.push(json!({ "at_ms": start_ms, "until_ms": start_ms + turn_ms, "do": "silence", "node": node }));
    }
}
