//! Agreement (IC1): all loyal lieutenants obey the same order.

use super::settings::Algorithm;
use super::{ORDERS, kings, outnumbered, rounds_for, too_short, traitors};
use quorumscope_engine::check::assumptions::FaultAssumptions;
use quorumscope_engine::check::property::{ClaimFilter, Guarantee, Property};
use quorumscope_engine::shared::decisions::OneValue;

pub(in super::super) const IC1: Property = Property {
    name: "IC1",
    says: "All loyal lieutenants obey the same order.",
    source: "Lamport, Shostak & Pease, The Byzantine generals problem, TOPLAS 1982, section 1",
    gravity: 9,
    given,
    hears: &[ClaimFilter::Reached],
    judge: |_| {
        Box::new(OneValue::new(
            ORDERS,
            "{first} obeys {one}, but {second} obeys {other}",
        ))
    },
};

fn given(assumptions: &FaultAssumptions) -> Guarantee {
    let (settings, traitors) = match traitors(assumptions) {
        Ok(known) => known,
        Err(why) => return why,
    };
    let (n, m) = (u32::from(assumptions.cast.total()), rounds_for(&settings));
    let why = match settings.algorithm {
        Algorithm::Om => outnumbered(n, m, traitors).or_else(|| too_short(traitors, m)),
        Algorithm::Sm => too_short(traitors, m),
        _ => kings(&settings, n, traitors).or_else(|| too_short(traitors, m)),
    };
    why.unwrap_or(Guarantee::Promised)
}
