//! The named rules of clock synchronization, as traces and narration cite them.
//!
//! Bracketed numbers in comments refer to the rules in `docs/systems/clocks.md`.

use crate::engine::model::protocol::About::View;
use crate::systems::shared::rules::rules;
use crate::text;

const MONOTONIC: &str = super::spec::MONOTONIC_SOURCE;

rules! {
    SLEW = text!("slew"), "{Who} {who:is|are} ahead and {who:slews its clock|slew their clocks} instead of stepping back \
        (real NTP would step an offset above 125 ms).", MONOTONIC, View, told;
}
