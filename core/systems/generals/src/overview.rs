//! Supplies the page's first screen for the generals: the experiments on offer, and the bound on
//! the number of traitors.
//!
//! The submodules hold the written accounts, which explain a run in captioned steps, and the set-up
//! that each attack needs.

mod accounts;
mod attacks;
pub(crate) mod relays;
mod twins;

use crate::spec::properties::{phase_king_bound, tolerated_by_rounds, too_few_generals};
use crate::spec::{Algorithm, settings};
pub(super) use accounts::ACCOUNTS;
pub(super) use attacks::ATTACKS;
use quorumscope_engine::check::property::Guarantee;
use quorumscope_engine::declarations::experiment::Experiment;
use quorumscope_engine::declarations::overview::{Bound, byzantine_count};
use quorumscope_engine::model::parameter::Value;
use quorumscope_engine::scenario::{Scenario, tolerance};
use quorumscope_engine::{t, text};

/// The experiments on offer. Each edits the scenario, and promises a condition that the new run
/// meets.
pub(super) const EXPERIMENTS: &[Experiment] = &[
    Experiment::edit(text!("Make the commander lie"), |scenario| {
        Some(ATTACKS.with_only_traitors(scenario, 1, "split"))
    }).promises("distinct(delivered(from = 0).kind) == 2"),
    Experiment::edit(text!("Try three generals"), |scenario| {
        let mut changed = ATTACKS.with_only_traitors(scenario, 1, "flip");
        changed.settings = changed.spec.with(&changed.settings, settings::M.name, None);
        Some(ATTACKS.with_count(&changed, 0, 3, &[]))
    }).promises("servers == 3 and holds == (scenario(\"settings.algorithm\") == \"sm\")"),
    Experiment::edit(text!("Sign the messages"), |scenario| {
        let mut signed = scenario.clone();
        signed.settings = signed.spec.with(&signed.settings, settings::ALGORITHM.name, Some(Value::Name("sm")));
        Some(tolerance::following(scenario, signed))
    }).promises("holds \
            and (rule(name = expose) or count(delivered(lie = true)) < before.count(delivered(lie = true)))"),
    Experiment::edit(text!("Play a Byzantine node"), |scenario| {
        Some(ATTACKS.with_only_traitors(scenario, 1, "puppet"))
    }).promises("awaited > 0"),
];

/// Returns the largest number of traitors, up to `limit`, for which an attack can raise the setting
/// m to match.
fn most_configurable(scenario: &Scenario, limit: u32) -> u32 {
    let lowered = tolerance::lowered(scenario);
    let can_configure = |f: &u32| {
        let raised = tolerance::raised(&lowered, *f as usize);
        raised.is_ok_and(|raised| settings(&raised.settings, &raised.membership).m >= *f)
    };
    (1..=limit).take_while(can_configure).count() as u32
}

/// Returns the algorithm's bound on traitors, and whether the scenario stays within it.
///
/// Even with enough generals, the bound does not hold if m or the number of rounds does not suit
/// the traitors, or if a message can take longer than a round. The description then gives the
/// reason.
pub(crate) fn bound(scenario: &Scenario) -> Bound {
    let settings = settings(&scenario.settings, &scenario.membership);
    let (factor, extra) = settings.algorithm.bound();
    let mut bound = Bound::byzantine(scenario, factor, extra);
    let most = settings.algorithm.most_traitors(scenario.total_nodes());
    let configurable = most_configurable(scenario, most);
    bound.threshold = Some(configurable);
    // The remaining checks compare the traitors with what the settings tolerate, which is `f`.
    let n = scenario.total_nodes().into();
    let m = tolerated_by_rounds(&settings);
    let f = settings.m.min(m);
    let traitors = byzantine_count(scenario);
    let too_few_generals_reason = match settings.algorithm {
        Algorithm::Om => too_few_generals(n, m, traitors),
        Algorithm::Sm => None,
        _ => phase_king_bound(&settings, n, traitors),
    };
    let reason = if !bound.holds {
        return bound;
    } else if tolerance::raised(scenario, traitors as usize).is_err() {
        t!(
            "{traitors:# traitor needs|# traitors need} m = {traitors}, too large to simulate: m stays {f}.",
            traitors,
            f
        )
    } else if traitors > f {
        t!(
            "The algorithm is configured for {f:# traitor|# traitors}, not {traitors}.",
            f,
            traitors
        )
    } else if let Some(Guarantee::NotNow(why) | Guarantee::Never(why)) = too_few_generals_reason {
        why
    } else if scenario
        .latency
        .upper_bound()
        .is_none_or(|bound| bound > settings.round)
    {
        t!(
            "Synchrony fails: a message can take longer than a round of {span}.",
            span = settings.round
        )
    } else if f < most {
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
        description: reason,
        ..bound
    }
}
