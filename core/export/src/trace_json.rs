//! Serialises trace events as JSON, one object per event.
//!
//! The field `what` names the kind of event, and the other fields depend on it. The JSON Lines
//! export, the events CSV and recorded traces all use these objects.

use quorumscope_engine::model::protocol::{Claim, Label, value_name};
use quorumscope_engine::model::spec::Spec;
use quorumscope_engine::trace::{Event, EventKind, NO_CAUSE, Recipients, Transit};
use serde_json::{Value, json};

/// Returns an event as a JSON object.
#[must_use]
pub fn event(event: &Event, spec: &Spec) -> Value {
    let cause = (event.cause != NO_CAUSE).then_some(event.cause);
    let mut line = json!({ "event": event.id, "at_ms": event.at.ms(), "node": event.node,
        "cause": cause });
    if let (Value::Object(line), Value::Object(kind_fields)) = (&mut line, what(&event.kind, spec))
    {
        line.extend(kind_fields);
    }
    line
}

/// Returns the fields that depend on the kind of event, including `event_kind` itself.
fn what(event_kind: &EventKind, spec: &Spec) -> Value {
    match event_kind {
        EventKind::Sent {
            message,
            kind,
            label,
            to,
        } => {
            let to = match to {
                Recipients::One(node) => json!(node),
                Recipients::Role { role, .. } => {
                    json!(spec.roles.get(usize::from(*role)).map(|role| role.plural))
                }
                Recipients::These(nodes) => json!(nodes),
            };
            about(
                "sent",
                *label,
                json!({ "message": message, "to": to,
                "kind": spec.kinds[usize::from(*kind)].name }),
            )
        }
        EventKind::Delivered(transit) => self::transit("delivered", transit, spec),
        EventKind::Dropped(transit, reason) => {
            let mut line = self::transit("dropped", transit, spec);
            line["reason"] = reason.name().into();
            line
        }
        EventKind::TimerSet { timer, until } => {
            json!({ "what": "timer-set", "timer": timer, "until_ms": until.ms() })
        }
        EventKind::TimerCancelled { timer } => json!({ "what": "timer-cancelled", "timer": timer }),
        EventKind::TimerFired { timer } => json!({ "what": "timer-fired", "timer": timer }),
        EventKind::RuleApplied(rule, label) => about(
            "because",
            *label,
            json!({ "rule": rule.name, "source": rule.source }),
        ),
        EventKind::Claimed(claim) => self::claim(claim, spec),
        EventKind::WorkBegun { piece, until } => {
            json!({ "what": "work-begun", "piece": piece, "until_ms": until.ms() })
        }
        EventKind::WorkDone { piece } => json!({ "what": "work-done", "piece": piece }),
        EventKind::Scripted => json!({ "what": "happened" }),
        EventKind::RandomCrash => json!({ "what": "worn-out" }),
        EventKind::Repaired => json!({ "what": "repaired" }),
        EventKind::ActionStarted(index) => json!({ "what": "ordered", "script": index }),
        EventKind::ActionEnded(index) => json!({ "what": "lifted", "script": index }),
        EventKind::Requested { number } => json!({ "what": "asked", "number": number }),
        EventKind::Violated { property, witness } => {
            json!({ "what": "broken", "promise": property, "witness": witness })
        }
    }
}

fn transit(name: &str, transit: &Transit, spec: &Spec) -> Value {
    about(
        name,
        transit.label,
        json!({ "message": transit.message, "from": transit.from,
        "to": transit.to, "kind": spec.kinds[usize::from(transit.kind)].name,
        "sent_at_ms": transit.sent.ms() }),
    )
}

/// Serializes a `Claim`. JSON names that have been released must never change.
fn claim(claim: &Claim, spec: &Spec) -> Value {
    match claim {
        Claim::Reached { stage, label, .. } => {
            let stage = spec.stages.get(usize::from(*stage));
            about(
                stage.map_or("reached", |stage| stage.name),
                *label,
                json!({}),
            )
        }
        Claim::Applied { label, ops, .. } => {
            let value = (!ops.is_empty()).then(|| value_name(ops));
            about(spec.words.done, *label, json!({ "value": value }))
        }
        Claim::StateTransferred { label } => about("transferred", *label, json!({})),
        Claim::RolledBack { to } => json!({ "what": "rolled-back", "sequence": to }),
        Claim::RoundChangeRequested { round, timed_out } => {
            json!({ "what": "gave-up", "view": round, "alone": timed_out })
        }
        Claim::Entered { round, .. } => json!({ "what": "entered", "view": round }),
        Claim::Answered { op, result, .. } => {
            json!({ "what": "answered", "operation": op.to_string(),
                "result": format!("{result:016x}") })
        }
        Claim::Failed { op, degraded } => {
            let what = if *degraded { "degraded" } else { "failed" };
            json!({ "what": what, "operation": op.to_string() })
        }
        Claim::Worked { op } => json!({ "what": "worked", "operation": op.to_string() }),
        Claim::SetClock {
            before,
            after,
            within,
        } => {
            json!({ "what": "set-clock", "before_us": before, "after_us": after, "within_us": within.map(|within| within.0) })
        }
        Claim::Suspects { node, on } => json!({ "what": "suspects", "suspect": node, "on": on }),
        Claim::Voted { round, candidate } => {
            json!({ "what": "voted", "view": round, "candidate": candidate })
        }
        Claim::Truncated { label } => about("erased", *label, json!({})),
    }
}

/// Adds the event's name and the fields of its label to the object `fields`.
fn about(name: &str, label: Label, mut fields: Value) -> Value {
    fields["what"] = name.into();
    fields["view"] = label.view.into();
    fields["sequence"] = label.sequence.into();
    fields["digest"] = format!("{:016x}", label.digest).into();
    fields
}
