//! Tries to refute the outcomes of random scenarios with other runs.
//!
//! Runs are measured and causes removed here, with none of the code that computes an outcome.
//! `tests/goldens/refuted-outcomes.txt` lists the outcomes that fail a check; it should only shrink.

use super::with_latency;
use crate::goldens::file::difference;
use quorumscope_engine::base::rng::{Rng, Stream};
use quorumscope_engine::base::time::{Span, Time};
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::model::spec::Spec;
use quorumscope_engine::registry;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::world::{World, issued_requests};
use quorumscope_explain::outcome::{self, Cause, Outcome, OutcomeKind};
use quorumscope_systems::{self as systems, attack};
use quorumscope_testkit::{read, run};
use serde_json::json;

/// Returns a scenario with random main settings, and up to two further faults.
fn scenario(spec: &'static Spec, seed: u64) -> Option<Scenario> {
    let mut counter = 0;
    let mut below = |count: usize| {
        counter += 1;
        (Rng::new(seed, Stream::Workload).draw(0, 0, counter) % count as u64) as usize
    };
    let mut base = Scenario {
        seed,
        ..Scenario::of(spec)
    };
    let attacks = attack::leading(spec);
    if registry::system(spec.name).explains_outcomes() && !attacks.is_empty() {
        base = attack::with_traitors(
            &attack::with_servers(&base, 4 + below(4) as u16),
            below(3),
            attacks[below(attacks.len())],
        );
    }
    let mut document =
        with_latency(&base, Span::from_ms([40, 40, 40, 100, 300][below(5)])).to_value();
    let n = usize::from(base.servers());
    for _ in 0..below(3) {
        let node = below(n);
        let at = [0, 50, 170, 500, 1200][below(5)];
        let mut action = match below(7) {
            0 => json!({ "do": "isolate", "node": node }),
            1 => {
                json!({ "do": "partition", "groups": [Vec::from_iter(0..n / 2), Vec::from_iter(n / 2..n)] })
            }
            2 => json!({ "do": "cut", "from": node, "to": (node + 1) % n }),
            3 => json!({ "do": "slow", "from": node, "extra_ms": 600 }),
            4 => json!({ "do": "omit", "per_mille": 200 }),
            _ => json!({ "do": "crash", "node": node }),
        };
        action["at_ms"] = at.into();
        if action["do"] != "crash" && below(2) == 0 {
            action["until_ms"] = (at + 4000).into();
        }
        document["script"].as_array_mut()?.push(action);
    }
    Scenario::from_value(&document).ok()
}

/// What a run has achieved and suffered.
struct Measured {
    /// The first violation of each property, apart from `progress`.
    violated: Vec<(&'static str, Time)>,
    answered: usize,
    failed: usize,
    /// Whether a request is open.
    waits: bool,
    /// The highest view, term or round of a correct server.
    round: u32,
    /// The number of messages, which reveals failed rounds in a system where each decision starts
    /// at round 0.
    sent: u64,
    slowest: Option<Span>,
}

fn measure(world: &dyn World) -> Measured {
    // The clients of a program may give up by design.
    let may_fail = world.scenario().spec.is_programmable();
    let requests = || issued_requests(world);
    let latencies = || requests().filter_map(|request| Some(request.response?.0.since(request.at)));
    let servers = (0..world.scenario().servers()).map(NodeId);
    let correct = servers.filter(|server| world.node_status(*server).honest);
    Measured {
        violated: Vec::from_iter(
            world
                .properties()
                .iter()
                .filter_map(|status| Some((status.promise.name, status.witnesses.first()?.at)))
                .filter(|violation| violation.0 != "progress"),
        ),
        answered: latencies().count(),
        failed: requests()
            .filter(|request| request.failed.is_some() && !may_fail)
            .count(),
        waits: requests().any(|request| request.response.is_none() && request.failed.is_none()),
        round: correct
            .map(|node| world.summary(node).round)
            .max()
            .unwrap_or(0),
        sent: world.stats().total_sent(),
        slowest: latencies().max(),
    }
}

impl Measured {
    fn has_failed(&self) -> bool {
        !self.violated.is_empty() || self.failed > 0 || self.waits
    }
}

/// Returns the scenario without these actions, and with these settings at their defaults.
pub(crate) fn without(scenario: &Scenario, causes: &[Cause]) -> Scenario {
    let mut other = scenario.clone();
    let mut indices = (0..).map(Cause::Action);
    other
        .script
        .retain(|_| indices.next().is_some_and(|index| !causes.contains(&index)));
    let mut document = other.canonical();
    for cause in causes {
        if let Cause::Setting(path) = cause {
            let (section, name) = match path.split_once('.') {
                Some((section, name)) => (&mut document[section], name),
                None => (&mut document, path.as_str()),
            };
            let removed = section
                .as_object_mut()
                .and_then(|object| object.remove(name));
            assert!(removed.is_some(), "{path} is not set");
        }
    }
    read(&document)
}

fn measure_longer(scenario: &Scenario) -> Measured {
    let until = Time(scenario.until.0 * 100);
    measure(&*run(&Scenario {
        until,
        ..scenario.clone()
    }))
}

fn with_long_timeouts(scenario: &Scenario) -> Scenario {
    outcome::timeouts::scaled(
        scenario,
        registry::system(scenario.spec.name).timeouts(),
        50,
    )
}

fn kind_fits(scenario: &Scenario, seen: &Measured, outcome: &Outcome) -> bool {
    match outcome.kind() {
        OutcomeKind::Violated => !seen.violated.is_empty(),
        _ if !seen.violated.is_empty() => false,
        OutcomeKind::RequestsFailed => seen.failed > 0,
        OutcomeKind::OutOfTime => !seen.waits || measure_longer(scenario).answered > seen.answered,
        OutcomeKind::NoQuorum | OutcomeKind::Stuck => !seen.waits || measure_longer(scenario).waits,
        OutcomeKind::TimeoutTooShort => {
            let patient = measure_longer(&with_long_timeouts(scenario));
            patient.sent < seen.sent
                || patient.round < seen.round
                || patient.answered > seen.answered
        }
        _ => !seen.has_failed(),
    }
}

/// Returns whether the run goes better without the outcome's causes.
fn causes_matter(scenario: &Scenario, seen: &Measured, outcome: &Outcome) -> bool {
    if outcome.causes().is_empty() {
        return true;
    }
    let other = measure(&*run(&without(scenario, outcome.remedy())));
    match outcome.kind() {
        OutcomeKind::Violated => seen.violated.iter().any(|(name, at)| {
            other
                .violated
                .iter()
                .all(|status| status.0 != *name || status.1 > *at)
        }),
        OutcomeKind::RequestsFailed => other.failed < seen.failed,
        // With a quorum, timeouts that are too short may still keep the work from being done.
        OutcomeKind::NoQuorum if without(scenario, outcome.remedy()).script.is_empty() => true,
        _ if seen.waits => !other.waits || other.answered > seen.answered,
        OutcomeKind::TimeoutTooShort => other.round < seen.round || other.slowest < seen.slowest,
        _ => seen.slowest.is_none() || other.slowest < seen.slowest,
    }
}

/// Returns whether a failure survives the removal of each action that is not a cause. If there are
/// no causes, it must survive the removal of all actions.
fn causes_are_complete(scenario: &Scenario, seen: &Measured, outcome: &Outcome) -> bool {
    let fails = |dropped: &[Cause]| measure(&*run(&without(scenario, dropped))).has_failed();
    let mut others = Vec::from_iter((0..scenario.script.len()).map(Cause::Action));
    // A forced timeout only gives an attack its occasion.
    others.retain(|cause| {
        !outcome.causes().contains(cause)
            && cause
                .action(scenario)
                .is_some_and(|action| action.fault.name != "time-out")
    });
    !seen.has_failed()
        || !outcome.is_confirmed()
        || others.chunks(1).all(fails) && (!outcome.causes().is_empty() || fails(&others))
}

type Check = fn(&Scenario, &Measured, &Outcome) -> bool;

const CHECKS: [(&str, Check); 3] = [
    ("kind", kind_fits),
    ("no cure", causes_matter),
    ("missing cause", causes_are_complete),
];

#[test]
#[ignore = "slow tier"]
fn runs_refute_only_the_known_outcomes() {
    let scenarios = systems::ALL.iter().flat_map(|system| {
        let has_reasons = registry::system(system.spec.name).explains_outcomes();
        (1..=if has_reasons { 48 } else { 12 }).filter_map(|seed| scenario(system.spec, seed))
    });
    let mut refuted = Vec::new();
    let mut failures = 0;
    for scenario in scenarios {
        let world = run(&scenario);
        let outcome = outcome::explain_blocking(&*world).expect("every ended run has an outcome");
        let seen = measure(&*world);
        let says = outcome.text();
        failures += usize::from(seen.has_failed());
        for (name, check) in CHECKS {
            if !check(&scenario, &seen, &outcome) {
                let document = scenario.canonical();
                let title = outcome.title();
                refuted.push(format!("# {name}: {document}\n{title}: {says}\n"));
            }
        }
    }
    let changes = difference("refuted-outcomes", &refuted.join("\n")).unwrap_or_default();
    assert!(changes.is_empty(), "{changes}");
    assert!(failures > 50, "{failures} failures");
}
