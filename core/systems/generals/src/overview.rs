//! What the page's first screen says about this system, and the experiments that it offers.

mod attacks;

use crate::spec::properties::{phase_king_bound, tolerated_by_rounds, too_few_generals};
use crate::spec::{Algorithm, settings};
pub(super) use attacks::ATTACKS;
use quorumscope_engine::check::property::Guarantee;
use quorumscope_engine::declarations::experiment::Experiment;
use quorumscope_engine::declarations::overview::{Bound, Brief, Overview, Topic, byzantine_count};
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::{t, text};
use serde_json::json;

pub(super) const OVERVIEW: Overview = Overview {
    bound: |scenario| Some(bound(scenario)),
    briefs: &[
        Brief::new(
            &["attack", "retreat", "hold"],
            text!("Round {round}: {who} {who:sends|send} {kind}."),
        ),
        Brief::new(
            &["event:lie"],
            text!("Round {round}: a traitor tells {to|the others} {kind}[, {others} {second}]."),
        ),
    ],
    ..Overview::of(Topic::Consensus)
};

pub(super) const EXPERIMENTS: &[Experiment] = &[
    Experiment::edit(text!("Make the commander lie"), |scenario| {
        Some(ATTACKS.with_only_traitors(scenario, 1, "split"))
    }).promises("distinct(delivered(from = 0).kind) == 2"),
    Experiment::edit(text!("Try three generals"), |scenario| {
        let mut changed = ATTACKS.with_only_traitors(scenario, 1, "flip");
        changed.settings = changed.spec.with(&changed.settings, "m", None);
        Some(ATTACKS.with_count(&changed, (0, 3), &[]))
    }).promises("servers == 3 and holds == (scenario(\"settings.algorithm\") == \"sm\")"),
    Experiment::rerun(text!("Sign the messages"), |_| {
        Some(json!({ "settings": { "algorithm": "sm" } }))
    }).promises("holds \
            and (rule(name = expose) or count(delivered(lie = true)) < before.count(delivered(lie = true)))"),
    Experiment::edit(text!("Play a Byzantine node"), |scenario| {
        Some(ATTACKS.with_only_traitors(scenario, 1, "puppet"))
    }).promises("awaited > 0"),
];

/// The algorithm's bound on traitors, unless a setting voids it.
fn bound(scenario: &Scenario) -> Bound {
    let settings = settings(&scenario.settings, &scenario.cast);
    let bound = match settings.algorithm {
        Algorithm::Sm => Bound::byzantine(scenario, 1, 2),
        other => Bound::byzantine(scenario, other.generals_per_traitor(), 1),
    };
    let (n, m) = (
        scenario.total_nodes().into(),
        tolerated_by_rounds(&settings),
    );
    let (f, traitors) = (settings.m.min(m), byzantine_count(scenario));
    let too_few = match settings.algorithm {
        Algorithm::Om => too_few_generals(n, m, traitors),
        Algorithm::Sm => None,
        _ => phase_king_bound(&settings, n, traitors),
    };
    let says = if !bound.holds {
        return bound;
    } else if traitors > f {
        t!(
            "The algorithm is configured for {f:# traitor|# traitors}, not {traitors}.",
            f,
            traitors
        )
    } else if let Some(Guarantee::NotNow(why) | Guarantee::Never(why)) = too_few {
        why
    } else if scenario
        .latency
        .upper_bound()
        .is_none_or(|it| it > settings.round)
    {
        t!(
            "Synchrony fails: a message can take longer than a round of {span}.",
            span = settings.round
        )
    } else if let Some(most) = bound.threshold.filter(|most| f < *most) {
        let description = t!(
            "Configured for {f:# traitor|# traitors}; n = {n} allows {most}.",
            f,
            n,
            most
        );
        return Bound {
            description,
            ..bound
        };
    } else {
        return bound;
    };
    Bound {
        holds: false,
        description: says,
        ..bound
    }
}
