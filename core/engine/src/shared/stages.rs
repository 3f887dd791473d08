//! Helpers for systems whose nodes report only protocol stages (`Claim::Reached`) to the checkers.

use crate::base::time::Time;
use crate::check::property::Witness;
use crate::model::protocol::{Claim, Label, NodeId};

/// Returns the `Claim` with which a node reports reaching the protocol stage with this index.
pub const fn reached(stage: u8, label: Label) -> Claim {
    let votes = 0;
    Claim::Reached {
        stage,
        label,
        votes,
    }
}

/// Returns the stage index and label of a `Claim::Reached`, or `None` for any other claim.
pub const fn claimed(claim: &Claim) -> Option<(u8, Label)> {
    match claim {
        Claim::Reached { stage, label, .. } => Some((*stage, *label)),
        _ => None,
    }
}

/// Builds the evidence for a property violation that involves no sequence number.
pub fn witness(at: Time, nodes: &[NodeId], values: &[&str], description: String) -> Witness {
    let mut nodes = nodes.to_vec();
    nodes.dedup();
    Witness {
        at,
        nodes,
        sequence: 0,
        values: values.iter().map(|value| (*value).into()).collect(),
        says: description,
    }
}
