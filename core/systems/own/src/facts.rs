//! Breaks a violation down into short facts, which the stage shows beside the nodes concerned.
//!
//! Most violations are a clash of two client operations, such as a write and a later read that
//! misses it. Each operation then becomes a fact at the server that handled it.

use crate::delivery::{Instance, delivered};
use crate::history::{Operation, Outcome, quoted};
use crate::spec::properties::{self, operations};
use crate::spec::workload::Workload;
use quorumscope_engine::declarations::facts::{Fact, Facts, Violation, fact};
use quorumscope_engine::drawing::stage::Text;
use quorumscope_engine::t;

/// Returns the facts to show for a violation of any property.
pub(crate) fn for_violation(violation: &Violation<'_>) -> Option<Facts> {
    if violation.property == properties::NO_ERRORS.name {
        return violation.at_each(Text::from(t!("stopped with an error")).or(t!("error")));
    }
    let clash = operations(violation)?;
    let workload = Workload::of(violation.world.scenario());
    let last = &clash.last;
    let earlier = clash.earlier.as_ref();
    let answer = |operation: &Operation| match &clash.instance {
        Some(instance) if operation.request_type() == "read" => delivery(operation, instance),
        _ => answer(operation, workload),
    };
    Some(match (violation.property, earlier) {
        (properties::name::EXCLUSION, Some(holder)) => {
            let second = fact(last.node, t!("got it too"));
            fact(holder.node, t!("held the lock")).and(second)
        }
        (properties::name::CONVERGENCE, Some(update)) if workload.is_set() => {
            let missing = fact(last.server, t!("a later read lacked it")).or(t!("missing"));
            answer(update).but(missing)
        }
        (properties::name::PROGRESS, _) | (_, None) => answer(last).alone(),
        (_, Some(earlier)) => answer(earlier).but(answer(last)),
    })
}

/// Returns the fact that a read states: what its server has delivered in one broadcast.
fn delivery(read: &Operation, instance: &Instance) -> Fact {
    let value = delivered(read, instance);
    let sender = instance.sender();
    if value.is_empty() {
        fact(read.server, t!("has not delivered it")).or(t!("missing"))
    } else {
        fact(
            read.server,
            t!("delivered {value} from {sender}", value, sender),
        )
        .or(value)
    }
}

/// Returns a request and its result as a fact at the server, such as `write 3 → ok` or `read → 2`.
fn answer(operation: &Operation, workload: Workload) -> Fact {
    let mut request = operation.request_type().to_owned();
    if let Some(argument) = workload.argument(&operation.request) {
        request = match operation.request.get("from") {
            Some(from) => format!("{request}({}, {})", quoted(from), quoted(argument)),
            None => format!("{request} {}", quoted(argument)),
        };
    }
    let reply = match (operation.result(workload), operation.error_code()) {
        (Some(result), _) => quoted(result),
        (_, Some(code)) => t!("error {code}", code),
        _ if operation.outcome() == Outcome::Ok => "ok".into(),
        _ => t!("no reply").into(),
    };
    // The short form shows the result, because two equal requests differ only in their results.
    let short = match operation.result(workload) {
        Some(_) => format!("→ {reply}"),
        None => request.clone(),
    };
    fact(operation.server, format!("{request} → {reply}")).or(short)
}
