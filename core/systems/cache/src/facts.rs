//! Describes a property violation as short facts, which the stage shows beside the nodes involved.

use crate::labels::{key_in, write_in};
use crate::spec::properties;
use quorumscope_engine::analysis::operations::key_name;
use quorumscope_engine::check::common_properties::write_of;
use quorumscope_engine::declarations::facts::{Facts, Violation, common, fact};
use quorumscope_engine::model::protocol::{Claim, Op};
use quorumscope_engine::t;

/// Returns the facts that explain a violation of any of this system's properties.
pub(crate) fn for_violation(violation: &Violation<'_>) -> Option<Facts> {
    match violation.property {
        properties::name::BOUNDED | properties::name::CONVERGES => stale_copy(violation),
        properties::name::ONE_FETCH => {
            let node = violation.node(0)?;
            let key = key_name(violation.witness.sequence as u32);
            let again = fact(node, t!("fetched it again")).or(t!("again"));
            Some(fact(node, t!("was fetching {key}", key)).and(again))
        }
        _ => common::facts(violation),
    }
}

/// Returns the facts of a stale read: the origin's latest write of the key, and the older value
/// that an edge cache served.
fn stale_copy(violation: &Violation<'_>) -> Option<Facts> {
    let (edge, label) = violation.cause_label()?;
    let value = match write_of(write_in(&label)) {
        Some((client, number)) => violation.op_name(Op::plain(client, number, false)),
        None => format!(
            "{} = {}",
            key_name(key_in(&label)),
            violation.operations().initial_value()
        ),
    };
    let served = fact(edge, t!("served {value}", value)).or(t!("stale"));
    let stored = violation.claims().find_map(|(event, claim)| match claim {
        Claim::Worked { op } if !op.read && op.key == key_in(&label) => {
            let value = violation.op_name(*op);
            Some(fact(event.node, t!("stored {value}", value)).or(value))
        }
        _ => None,
    });
    Some(match stored {
        Some(stored) => stored.but(served),
        None => served.alone(),
    })
}
