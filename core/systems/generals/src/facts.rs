//! The facts of a violation, which the stage shows at their nodes.

use crate::spec::properties;
use quorumscope_engine::declarations::facts::{Facts, Violation, common, fact};
use quorumscope_engine::t;

/// The facts of a violation of any property.
pub(crate) fn for_violation(violation: &Violation<'_>) -> Option<Facts> {
    match violation.property {
        properties::name::UNANIMITY => common::not_unanimous(violation),
        // The stage has the facts of two generals already; here the commander disobeys himself.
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
