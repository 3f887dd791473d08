//! All loyal generals obey the same order.

use super::settings::Algorithm;
use super::{ORDERS, kings, outnumbered, rounds_for, too_short, traitors};
use crate::outlook::Outlook;
use crate::promise::{Given, Hears, Promise};
use crate::systems::shared::decisions::OneValue;

pub(in super::super) const IC1: Promise = Promise {
    name: "IC1",
    says: "All loyal lieutenants obey the same order.",
    source: "Lamport, Shostak & Pease, The Byzantine generals problem, TOPLAS 1982, section 1",
    gravity: 9,
    given,
    hears: &[Hears::Reached],
    judge: |_| {
        Box::new(OneValue::new(
            ORDERS,
            "{first} obeys {one}, but {second} obeys {other}",
        ))
    },
};

fn given(outlook: &Outlook) -> Given {
    let (settings, traitors) = match traitors(outlook) {
        Ok(known) => known,
        Err(why) => return why,
    };
    let (n, m) = (u32::from(outlook.cast.total()), rounds_for(&settings));
    let why = match settings.algorithm {
        Algorithm::Om => outnumbered(n, m, traitors).or_else(|| too_short(traitors, m)),
        Algorithm::Sm => too_short(traitors, m),
        _ => kings(&settings, n, traitors).or_else(|| too_short(traitors, m)),
    };
    why.unwrap_or(Given::Promised)
}
