//! Validates combinations of fields in a fault's form.
//!
//! These checks are stricter than the scenario parser, because they also reject faults that would
//! affect nothing or everything. The module also decides which fields apply, given the values of
//! the others.

use super::{FormDraft, parameters};
use quorumscope_engine::fault::{Fault, names};
use quorumscope_engine::model::parameter::Parameter;
use quorumscope_engine::model::spec::Spec;
use quorumscope_engine::t;
use serde_json::{Map, Value};

/// Returns whether a parameter applies, given the form's other fields.
pub(super) fn applies(
    fault: &Fault,
    parameter: &Parameter,
    draft: &FormDraft,
    spec: &Spec,
) -> bool {
    match parameter.name {
        // The selected message determines these fields.
        "to" | "from" | "kinds" | "view" | "sequence" if fault.targets_message() => false,
        "extra_ms"
            if fault
                .parameters
                .iter()
                .any(|parameter| parameter.name == "how") =>
        {
            draft.get("how") == "delay"
        }
        "lost_writes" => draft.get("keeps") == "stale",
        "checksum" => draft.get("cause") == "corruption" && spec.delivers_corruption(),
        // A finite queue loses messages by load, and not at a rate.
        "per_mille" => ["capacity", "service_ms"]
            .iter()
            .all(|name| draft.get(name).trim().is_empty()),
        "tail" => !draft.get("spread_ms").trim().is_empty(),
        _ => true,
    }
}

/// Returns the parameters that go into the script entry: those of the form, plus the recipient if
/// the fault targets a message.
pub(super) fn entry_parameters(
    fault: &'static Fault,
    draft: &FormDraft,
    spec: &Spec,
) -> Vec<&'static Parameter> {
    let mut entry_parameters = parameters(fault, draft, spec);
    if fault.targets_message() {
        let recipient = fault
            .parameters
            .iter()
            .find(|parameter| parameter.name == "to");
        entry_parameters.extend(recipient);
    }
    entry_parameters
}

/// Rejects invalid combinations of fields.
pub(super) fn check(
    fault: &Fault,
    entry: &Map<String, Value>,
) -> Result<(), (&'static str, String)> {
    let given = |name: &str| entry.contains_key(name);
    let any_given = |names: &[&str]| names.iter().any(|name| given(name));
    let reject = |parameter, message: &str| Err((parameter, message.to_string()));
    let groups = entry.get("groups").and_then(Value::as_array);
    if groups.is_some_and(|groups| groups.len() < 2) {
        return reject(
            "groups",
            t!("Name at least two groups, with a bar between them: R0, R1 | R2, R3."),
        );
    }
    if given("from") && entry.get("from") == entry.get("to") {
        return reject(
            "to",
            t!("Sender and recipient are the same: choose another."),
        );
    }
    if fault.name == names::CUT && !any_given(&["from", "to"]) {
        return reject(
            "from",
            t!("Choose at least one endpoint, or every link would fail."),
        );
    }
    let loss_filters = [
        "node",
        "peer",
        "kinds",
        "per_mille",
        "capacity",
        "service_ms",
    ];
    if fault.name == names::OMIT && !any_given(&loss_filters) {
        return reject(
            "node",
            t!("Choose a node, a message type or a percentage, or every message would be lost."),
        );
    }
    if entry.get("how").is_some_and(|how| how == "delay") && !given("extra_ms") {
        return reject("extra_ms", t!("Type the extra delay in milliseconds."));
    }
    check_queue(entry)
}

/// Checks the fields of a queue overflow, which needs both a capacity and a service time, and
/// excludes other loss filters.
fn check_queue(entry: &Map<String, Value>) -> Result<(), (&'static str, String)> {
    let given = |name: &str| entry.contains_key(name);
    let reject = |parameter, message: &str| Err((parameter, message.to_string()));
    match (given("capacity"), given("service_ms")) {
        (false, false) => return Ok(()),
        (false, true) => return reject("capacity", t!("Type the queue capacity in messages.")),
        (true, false) => {
            return reject("service_ms", t!("Type the service time per message."));
        }
        (true, true) => {}
    }
    for parameter in ["peer", "kinds"] {
        if given(parameter) {
            return reject(
                parameter,
                t!("Leave this empty: with a queue, the load determines which messages are lost."),
            );
        }
    }
    let is_incoming = entry
        .get("direction")
        .is_some_and(|direction| direction == "receive");
    let expected_cause = if is_incoming {
        "receive-buffer-overflow"
    } else {
        "router-queue-overflow"
    };
    if entry
        .get("cause")
        .is_some_and(|cause| cause != expected_cause)
    {
        return reject(
            "cause",
            t!("Keep the default here: the cause is queue overflow."),
        );
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::super::{FormDraft, entry, initial_draft, parameters};
    use quorumscope_engine::base::time::Time;
    use quorumscope_engine::fault::actions;
    use quorumscope_engine::scenario::{Scenario, action_from_value};

    /// The field that fails validation for this input, if any.
    fn rejected_field(fault: &str, typed: &[(&'static str, &str)]) -> Option<&'static str> {
        let fault = actions::find(fault).expect("a fault");
        let mut draft = initial_draft(fault, None, &Scenario::default());
        for (parameter, text) in typed {
            draft.set(parameter, (*text).into());
        }
        match entry(fault, &draft, quorumscope_systems::first(), Time(5)) {
            Err((parameter, _)) => Some(parameter),
            Ok(entry) => {
                let read = action_from_value(&entry, &Scenario::default(), "");
                read.map(|_| None)
                    .unwrap_or_else(|problem| panic!("{problem}"))
            }
        }
    }

    #[test]
    fn no_op_and_unrestricted_faults_are_rejected() {
        assert_eq!(
            rejected_field("partition", &[("groups", "0, 1")]),
            Some("groups")
        );
        assert_eq!(
            rejected_field("duplicate", &[("from", "1"), ("to", "1")]),
            Some("to")
        );
        assert_eq!(rejected_field("duplicate", &[]), None);
        assert_eq!(rejected_field("cut", &[]), Some("from"));
        assert_eq!(rejected_field("cut", &[("to", "1")]), None);
        assert_eq!(rejected_field("omit", &[("per_mille", "")]), Some("node"));
        assert_eq!(rejected_field("omit", &[("per_mille", "50")]), None);
        let delay = [("message", "3"), ("to", "1"), ("how", "delay")];
        assert_eq!(rejected_field("tamper", &delay), Some("extra_ms"));
        assert_eq!(rejected_field("tamper", &[]), Some("message"));
    }

    #[test]
    fn queue_needs_capacity_and_service_time_and_no_other_filter() {
        let queue = [("node", "1"), ("capacity", "3"), ("service_ms", "2")];
        assert_eq!(rejected_field("omit", &queue), None);
        assert_eq!(rejected_field("omit", &queue[..2]), Some("service_ms"));
        let with = |more| [queue[0], queue[1], queue[2], more];
        assert_eq!(rejected_field("omit", &with(("peer", "2"))), Some("peer"));
        assert_eq!(
            rejected_field("omit", &with(("cause", "corruption"))),
            Some("cause")
        );
    }

    #[test]
    fn form_omits_inapplicable_fields() {
        let fault = actions::find("restart").unwrap();
        let mut draft = initial_draft(fault, None, &Scenario::default());
        let shown = |draft: &FormDraft| {
            parameters(fault, draft, quorumscope_systems::first())
                .iter()
                .any(|parameter| parameter.name == "lost_writes")
        };
        draft.set("node", "1".into());
        draft.set("keeps", "stale".into());
        draft.set("lost_writes", "3".into());
        assert!(shown(&draft));
        draft.set("keeps", "nothing".into());
        assert!(!shown(&draft));
        let entry = entry(fault, &draft, quorumscope_systems::first(), Time::ZERO).unwrap();
        assert_eq!(entry.get("lost_writes"), None);
    }
}
