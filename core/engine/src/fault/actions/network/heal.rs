//! The `heal` action, which ends all ongoing faults.

use crate::fault::actions::always_valid;
use crate::fault::{Family, Fault, names};
use crate::network::NodeAction;

pub(crate) const HEAL: Fault = Fault {
    name: names::HEAL,
    title: "Heal",
    noun: "the healing",
    description: "Ends all ongoing faults: partitions, link failures, omissions, delays, silence and clock \
        drift. Crashed nodes stay down, and Byzantine nodes stay Byzantine.",
    start_template: |_| "All ongoing faults end; crashed and Byzantine nodes stay as they are.",
    end_template: |_| "",
    family: Family::Control,
    parameters: &[],
    has_duration: false,
    applies_to: |_| true,
    check: always_valid,
    apply: |_, _| Some(NodeAction::Heal),
};
