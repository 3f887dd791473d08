//! The messages and message delays per decision match each consensus system's formula, and so does
//! the cost of a failed leader.

use quorumscope_engine::declarations::chart::{ChartShape, ChartSource, Key, Stroke};
use quorumscope_engine::declarations::common_charts::COST;
use quorumscope_engine::declarations::comparable::family;
use quorumscope_engine::declarations::failover::FailoverCost;
use quorumscope_engine::model::decision::{DELAY, DecisionCost};
use quorumscope_engine::registry;
use quorumscope_engine::scenario::Scenario;
use quorumscope_explain::outcome::finished;
use quorumscope_exploration::chart::Sweeping;
use quorumscope_systems::{FrontEndFields, find};
use quorumscope_tests::expected::expected;
use quorumscope_tests::systems;
use std::collections::BTreeMap;

#[test]
fn decision_costs_match_their_formulas() {
    for spec in systems() {
        let sizes = expected(spec.name).decision_delays;
        assert_eq!(
            spec.decision.is_none(),
            sizes.is_empty(),
            "{}: decision_delays",
            spec.name
        );
        for (nodes, known) in sizes {
            let decision = spec.decision.expect("one that decides");
            let Some(DecisionCost { messages, delays }) = decision.cost(nodes) else {
                continue;
            };
            let expected = (decision.messages)(nodes);
            assert!(
                (messages - expected).abs() < 0.5,
                "{} of {nodes}: {messages}",
                spec.name
            );
            assert!(
                (delays - known).abs() < 0.01,
                "{} of {nodes}: {delays}",
                spec.name
            );
        }
    }
}

/// Returns the cost of a failed leader in the system with this name.
fn failover(system: &str, nodes: u16) -> Option<FailoverCost> {
    let finish = |scenario: &Scenario| finished(scenario, 1_000_000).ok_or(());
    let cost = registry::system(system)
        .failover()?
        .cost(find(system)?, nodes, finish);
    cost.expect("runs that end")
}

#[test]
fn a_failover_takes_at_least_a_timeout_and_every_family_member_has_one() {
    for spec in systems() {
        let cost = failover(spec.name, 4);
        let is_declared = registry::system(spec.name).failover().is_some();
        assert_eq!(cost.is_some(), is_declared, "{}", spec.name);
        assert!(is_declared || family(spec.name).is_empty(), "{}", spec.name);
        let is_plausible = |failover: &FailoverCost| {
            failover
                .timeouts
                .iter()
                .any(|(_, span)| *span <= failover.time)
        };
        assert!(
            cost.as_ref().is_none_or(is_plausible),
            "{}: {cost:?}",
            spec.name
        );
    }
}

#[test]
fn a_dead_first_leader_costs_what_the_closed_forms_say() {
    for nodes in [4, 5, 7, 13] {
        let n = i64::from(nodes);
        let d = DELAY.ms();
        let measure = |system| {
            let cost = failover(system, nodes).expect("a response");
            let timeouts = cost.timeouts.iter().map(|(name, span)| (*name, span.ms()));
            (
                (cost.time.ms(), cost.messages),
                BTreeMap::from_iter(timeouts),
            )
        };
        // The client's timer, the backups' timers, and one phase more: VIEW-CHANGE.
        let (cost, ms) = measure("pbft");
        let time = ms["client_timeout_ms"] + ms["view_timeout_ms"] + d;
        assert_eq!(cost, (time, n * (n - 1)), "pbft, {n}");

        // A round of nil votes, less the dead validator's two votes and its reply.
        let (cost, ms) = measure("tendermint");
        let time = ms["propose_timeout_ms"] + ms["vote_timeout_ms"] + 2.0 * d;
        assert_eq!(cost, (time, 2 * (n - 1) * (n - 2) - 1), "tendermint, {n}");

        // T + 11d in place of 9d. The pacemaker is quadratic.
        let (cost, ms) = measure("hotstuff");
        let time = ms["view_timeout_ms"] + 2.0 * d;
        assert_eq!(cost, (time, (n - 1) * (n - 1) + 2 * n - 7), "hotstuff, {n}");
    }
}

/// Returns the measured curves in a system's chart of messages against n.
fn curves(system: &str) -> Vec<Key> {
    let (ChartSource::Sweep(sweep), Some(spec)) = (COST.plot, find(system)) else {
        panic!("no chart for {system}");
    };
    let ChartShape::Curves(shape) = Sweeping::new(sweep, &Scenario::of(spec)).plot().shape else {
        panic!("no curves for {system}");
    };
    let measured = shape
        .curves
        .iter()
        .filter(|curve| curve.stroke != Stroke::Theory);
    measured.map(|curve| curve.key).collect()
}

#[test]
fn the_chart_has_a_family_or_all_systems_and_only_relatives_share_a_style() {
    let mut deciding = Vec::from_iter(systems());
    deciding.retain(|spec| spec.decision.is_some());
    for spec in &deciding {
        let keys = curves(spec.name);
        let own = family(spec.name);
        let expected = if own.is_empty() {
            deciding.len()
        } else {
            own.len()
        };
        assert_eq!((keys[0].name, keys.len()), (spec.name, expected));
        for (index, one) in keys.iter().enumerate() {
            for other in &keys[..index] {
                let is_shared = own.is_empty() && family(one.name).contains(&other.name);
                assert_eq!(one.style == other.style, is_shared, "{one:?} {other:?}");
            }
        }
    }
}
