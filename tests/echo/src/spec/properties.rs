//! Declares the properties that a run of Echo should meet.

mod true_echo;

use quorumscope_core::engine::check::property::{ClaimFilter, Guarantee, Property};
use true_echo::TrueEcho;

pub(super) const ALL: &[&Property] = &[&TRUE_ECHO];

const TRUE_ECHO: Property = Property::builder("true-echo")
    .description("A client accepts only the value that it sent.")
    .source("RFC 862")
    .severity(8)
    .guarantee(|assumptions| match assumptions.active_byzantine {
        0 => Guarantee::Promised,
        _ => Guarantee::NotNow("A Byzantine server may send the first echo.".into()),
    })
    .claims(&[ClaimFilter::Answered])
    .checker(|_| Box::new(TrueEcho));
