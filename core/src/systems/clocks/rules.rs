//! The rules by name, as traces and narration cite them.
//!
//! The numbers beside the code of this folder mean: [5] steps and slews, [6] Cristian, [7] NTP,
//! [8] Berkeley, [9] what nobody can measure.

use crate::engine::model::protocol::About::View;
use crate::systems::shared::rules::rules;
use crate::text;

const MONOTONIC: &str = super::spec::MONOTONIC_SOURCE;

rules! {
    SLEW = text!("slew"), "{Who} {who:is|are} ahead and {who:slews its clock|slew their clocks} instead of stepping back \
        (real NTP would step an offset above 125 ms).", MONOTONIC, View, told;
}
