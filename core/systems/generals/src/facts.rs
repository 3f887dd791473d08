//! Breaks a violation down into short facts, which the stage shows beside the nodes concerned.

use crate::spec::properties;
use quorumscope_engine::declarations::facts::{Facts, Violation, common, fact};
use quorumscope_engine::t;

/// Returns the facts to show for a violation of any of the generals' properties.
pub(crate) fn for_violation(violation: &Violation<'_>) -> Option<Facts> {
    match violation.property {
        properties::name::UNANIMITY => common::not_unanimous(violation),
        // The stage already has the facts for two different generals. Here the commander disobeys
        // his own order.
        properties::name::IC2 => {
            let given = t(violation.value(0)?);
            let obeyed = t(violation.value(1)?);
            let orders = fact(violation.node(0)?, t!("orders {order}", order = given));
            let decides = fact(violation.node(1)?, t!("decides {order}", order = obeyed));
            Some(orders.or(given).but(decides.or(obeyed)))
        }
        _ => common::facts(violation),
    }
}
