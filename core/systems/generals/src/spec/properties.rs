//! The generals' properties (§1), and the conditions under which they are guaranteed.
//!
//! Each property has its own submodule. This module holds the conditions that they share:
//! synchronous rounds, reliable links, and enough generals and rounds for the number of traitors. A
//! function that "withdraws" a guarantee returns the reason why the property is not promised, or
//! `None` if its condition is met.

mod agreement;
pub(crate) mod faulty;
mod unanimity;
mod validity;

use super::super::Setup;
use super::settings::{self, Algorithm};
use crate::order::Order;
use quorumscope_engine::check::assumptions::FaultAssumptions;
use quorumscope_engine::check::property::{Guarantee, Property};
use quorumscope_engine::shared::decisions::DecisionValue;
use quorumscope_engine::{declare, t};

/// The orders as the checkers know them, indexed like [`Order::ALL`].
const ORDERS: &[DecisionValue] = &[
    value(Order::Attack),
    value(Order::Retreat),
    value(Order::Hold),
];

const fn value(order: Order) -> DecisionValue {
    DecisionValue {
        name: order.name(),
        initial_stage: order.initial_stage(),
        decided_stage: order.decided_stage(),
    }
}

declare!(
    /// All properties, in the order in which reports list them.
    pub(crate) const ALL: &[&Property];

    pub(crate) const IC1: &Property = agreement::IC1;

    pub(crate) const IC2: &Property = validity::IC2;

    pub(crate) const UNANIMITY: &Property = unanimity::UNANIMITY;
);

/// Returns the settings and the number of faulty generals. Fails with the reason if a message can
/// outlast a round, which voids every guarantee.
fn traitors(assumptions: &FaultAssumptions) -> Result<(Setup, u32), Guarantee> {
    let settings = settings::read(&assumptions.settings, &assumptions.membership);
    if assumptions
        .max_latency
        .is_none_or(|slowest| slowest > settings.round)
    {
        let why = "The algorithm assumes synchronous rounds, but here a message can take longer than a round \
            and is then treated as missing.";
        return Err(Guarantee::Never(t(why).into()));
    }
    Ok((settings, assumptions.byzantine + assumptions.down))
}

/// Withdraws the guarantee after a fault that the paper's model lacks: a faulty clock or an
/// unreliable link. Callers check for too many traitors first.
fn untolerated_fault(assumptions: &FaultAssumptions) -> Option<Guarantee> {
    if assumptions.faulty_clocks > 0 {
        let why = "The algorithm assumes synchronized clocks: with clock drift or skew, a message can miss \
            its round.";
        return Some(Guarantee::NotNow(t(why).into()));
    }
    if assumptions.disturbed {
        let why = "The algorithm assumes reliable links: a lost or late message is indistinguishable from a \
            traitor at one end.";
        return Some(Guarantee::NotNow(t(why).into()));
    }
    None
}

/// Extends the reason for a withdrawn guarantee to say why the count of traitors includes generals
/// who did not lie.
fn counting_failed(assumptions: &FaultAssumptions, mut guarantee: Guarantee) -> Guarantee {
    if let (Guarantee::NotNow(why), 1..) = (&mut guarantee, assumptions.down) {
        *why = t!(
            "{some}, and a general who fails in any way counts as a traitor.",
            some = why.trim_end_matches('.')
        );
    }
    guarantee
}

/// Withdraws the guarantee of OM by the bound n ≥ 3f + 1 [Theorem 1].
fn oral_bound(traitors: u32) -> Guarantee {
    Guarantee::NotNow(t!(
        "Against {traitors:# traitor|# traitors}, oral messages need {most} generals and {rounds} rounds.",
        traitors,
        most = 3 * traitors + 1,
        rounds = traitors + 1
    ))
}

/// Withdraws the guarantee of OM(m) unless n > 2k + m for k traitors [Lemma 1].
pub(crate) fn too_few_generals(n: u32, m: u32, traitors: u32) -> Option<Guarantee> {
    let has_enough = traitors == 0 || n > 2 * traitors + m;
    (!has_enough).then(|| {
if n <= 3 * traitors { return oral_bound(traitors); }
        Guarantee::NotNow(t!(
            "With {traitors:# traitor|# traitors} and {rounds:# round|# rounds}, oral messages need more \
                than {most} generals, but there are {n}.",
            n,
            traitors,
            rounds = m + 1,
            most = 2 * traitors + m
        ))
    })
}

/// Withdraws the guarantee if there are more than m traitors.
fn too_few_rounds(traitors: u32, m: u32) -> Option<Guarantee> {
    (traitors > m).then(|| {
        Guarantee::NotNow(t!(
            "Tolerating {traitors:# traitor|# traitors} takes at least {rounds} rounds.",
            traitors,
            rounds = traitors + 1
        ))
    })
}

/// Withdraws the guarantee like [`too_few_rounds`], but for phase king, whose phases have several
/// rounds each.
fn too_few_phases(traitors: u32, m: u32) -> Option<Guarantee> {
    (traitors > m).then(|| {
        Guarantee::NotNow(t!(
            "Tolerating {traitors:# traitor|# traitors} takes at least {phases} phases.",
            traitors,
            phases = traitors + 1
        ))
    })
}

/// Withdraws the guarantee if phase king has too few generals or too many traitors.
pub(crate) fn phase_king_bound(settings: &Setup, n: u32, traitors: u32) -> Option<Guarantee> {
    let f = settings.m;
    let factor = settings.algorithm.generals_per_traitor();
    if n <= factor * f {
        return Some(Guarantee::Never(t!(
            "This phase king algorithm needs more than {n} generals to tolerate {f:# traitor|# traitors}.",
            f,
            n = factor * f
        )));
    }
    (traitors > f).then(|| {
        Guarantee::NotNow(t!(
            "The algorithm is configured for {f:# traitor|# traitors}, not {traitors}.",
            f,
            traitors
        ))
    })
}

/// Returns the number of traitors that the configured rounds tolerate.
pub(crate) fn tolerated_by_rounds(settings: &Setup) -> u32 {
    let m = (settings.rounds / settings.algorithm.rounds_per_phase()).saturating_sub(1);
    // SM(m) stops relaying an order after m + 1 signatures, so further rounds do not help.
    match settings.algorithm {
        Algorithm::Sm => settings.m.min(m),
        _ => m,
    }
}
