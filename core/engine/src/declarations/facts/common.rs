//! Derives the facts of a violation for the properties that several systems share.
//!
//! Most labels have a full and a short form. The short form, given with `or`, is for a small stage.

use super::{Facts, Violation, fact};
use crate::check::common_properties::{times, write_of};
use crate::drawing::stage::Text;
use crate::model::key_value::key_name;
use crate::model::protocol::{Claim, NodeId, Op};
use crate::model::spec::Sentences;
use crate::t;

/// Returns the facts of a violation, if its property has the usual name of a shared property.
#[must_use]
pub fn facts(violation: &Violation<'_>) -> Option<Facts> {
    match violation.property {
        "validity" => invented(violation),
        "exactly-once" => executed_twice(violation),
        "order" => out_of_order(violation),
        "answer" => wrong_answer(violation),
        "progress" => unanswered(violation),
        "fresh" | "atomic" | "linearizable" => stale_read(violation),
        "no-false-accusation" => violation.at_each(t!("accused, but correct")),
        _ => None,
    }
}

/// Returns the facts for a node that executed an operation that its client never requested.
fn invented(violation: &Violation<'_>) -> Option<Facts> {
    let node = violation.node(0)?;
    let op = violation.op(0)?;
    let executed = fact(node, t!("executed {op}", op = violation.op_name(op)));
    let never = fact(op.client, t!("never requested it")).or(t!("not sent"));
    Some(executed.or(t!("executed")).but(never))
}

fn executed_twice(violation: &Violation<'_>) -> Option<Facts> {
    let node = violation.node(0)?;
    let op = violation.op_name(violation.op(0)?);
    let again = fact(node, t!("executed it again")).or(t!("again"));
    Some(fact(node, t!("executed {op}", op)).or(op).and(again))
}

/// Returns the facts for a node that executed out of order: its previous log position, and the one
/// that it executed.
fn out_of_order(violation: &Violation<'_>) -> Option<Facts> {
    let node = violation.node(0)?;
    let slot = violation.witness.sequence;
    let mut node_claims = violation.claims().filter(|claim| claim.0.node == node);
    let previous_slot = node_claims.find_map(|(_, claim)| match claim {
        Claim::Applied { label, .. } | Claim::StateTransferred { label } => Some(label.sequence),
        Claim::RolledBack { to } => Some(*to),
        _ => None,
    });
    // A node without such a claim was at position 0, but only if no earlier events are missing.
    let previous_slot = previous_slot.or(violation.has_all_events().then_some(0))?;
    let previous_fact = fact(node, t!("was at position {slot}", slot = previous_slot))
        .or(previous_slot.to_string());
    Some(previous_fact.and(fact(node, t!("executed position {slot}", slot)).or(slot.to_string())))
}

/// Returns the facts for a client that accepted a wrong result, contrasted with the correct result
/// if a node computed one.
fn wrong_answer(violation: &Violation<'_>) -> Option<Facts> {
    let client = violation.node(0)?;
    let op = match violation.cause()?.1 {
        Claim::Answered { op, .. } => op,
        // The reply came before the execution that refutes it.
        Claim::Applied { ops, .. } => ops.iter().find(|op| op.client == client)?,
        _ => return None,
    };
    let has = |candidate: &Op| (candidate.client, candidate.number) == (op.client, op.number);
    let all = || {
        let earlier = violation.claims().map(|(event, claim)| (event.node, claim));
        earlier.chain(violation.cause())
    };
    // Find a correct node that executed the operation, together with its result.
    let executed = all().find_map(|(node, claim)| match claim {
        Claim::Applied { ops, results, .. } => Some((node, results.get(ops.iter().position(has)?))),
        _ => None,
    });
    let Some((node, computed)) = executed else {
        let text = t!("accepted an invented result");
        return Some(fact(client, text).or(t!("wrong result")).alone());
    };
    let value = |result: &u64| violation.operations().result(*op, *result);
    let accepted = all().find_map(|(_, claim)| match claim {
        Claim::Answered { op, result, .. } if has(op) => value(result),
        _ => None,
    });
    // Only the result of a read of a key has a name.
    if let Some((computed, accepted)) = computed.and_then(value).zip(accepted) {
        let correct_fact = fact(node, t!("has {value}", value = computed)).or(computed);
        let candidate = fact(client, t!("accepted {value}", value = accepted)).or(accepted);
        return Some(correct_fact.but(candidate));
    }
    let text = t!("has a result for {op}", op = violation.op_name(*op));
    let candidate = fact(client, t!("accepted another result")).or(t!("wrong result"));
    Some(fact(node, text).or(t!("result")).but(candidate))
}

/// Returns the facts for a client that has no response to the operation in the witness.
#[must_use]
pub fn unanswered(violation: &Violation<'_>) -> Option<Facts> {
    let op = violation.op(0)?;
    let op = if violation.world.scenario().stores_keys() {
        violation.operations().name(op)
    } else {
        violation.op_name(op)
    };
    let text = t!("no response to {op}", op);
    violation.at_each(Text::from(text).or(t!("no response")))
}

/// Formats a key that has never been written, for a system that has no word of its own for the
/// initial value.
#[must_use]
pub fn initial_value(key: u32) -> String {
    format!("{} = {}", key_name(key), t(Sentences::PLAIN.initial_value))
}

/// Returns the facts for a stale read: the read itself, and the write or read of the newer value
/// that had ended before it began.
#[must_use]
pub fn stale_read(violation: &Violation<'_>) -> Option<Facts> {
    let (client, Claim::Answered { op, result, .. }) = violation.cause()? else {
        return None;
    };
    let read = |node: NodeId, value: String| fact(node, t!("read {value}", value)).or(value);
    let stale_fact = read(
        client,
        match write_of(*result) {
            Some(_) => violation.operations().result(*op, *result)?,
            None => format!(
                "{} = {}",
                key_name(op.key),
                violation.operations().initial_value()
            ),
        },
    );
    let Some(newer) = violation.op(1) else {
        return Some(stale_fact.alone());
    };
    let log = violation.world.event_log();
    let now = violation.witness.at;
    let write = (newer.client, newer.number);
    let value = violation.op_name(newer);
    let began = times(log, (op.client, op.number), now)?.0;
    let is_acknowledged = times(log, write, began).is_some_and(|interval| interval.1.is_some());
    let mut earlier_reads = violation.claims().filter(|(event, claim)| {
        matches!(claim, Claim::Answered { op, result, .. }
            if op.read && write_of(*result) == Some(write) && event.at <= began)
    });
    // The newer value is shown by its write. If that write was not acknowledged before the stale
    // read began, an earlier read of the value is preferred.
    let newer_fact = match (!is_acknowledged).then(|| earlier_reads.next()).flatten() {
        Some((event, _)) => read(event.node, value),
        None => fact(newer.client, t!("wrote {value}", value)).or(value),
    };
    Some(newer_fact.but(stale_fact))
}

/// Returns the facts for a run in which all nodes began with the witness's first value, but one
/// decided the second.
#[must_use]
pub fn not_unanimous(violation: &Violation<'_>) -> Option<Facts> {
    let node = violation.node(0)?;
    let input = t(violation.value(0)?);
    let decision = t(violation.value(1)?);
    let began = fact(node, t!("all began with {value}", value = input)).or(input);
    Some(began.but(fact(node, t!("decided {value}", value = decision)).or(decision)))
}

/// Returns the facts for a run in which the nodes of the witness have not decided.
#[must_use]
pub fn undecided(violation: &Violation<'_>) -> Option<Facts> {
    violation.at_each(Text::from(t!("never decided")).or(t!("undecided")))
}
