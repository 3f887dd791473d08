//! Checks validity: every reply has the form that its workload requires, and holds no value that no
//! client has submitted.

use super::history_checker::{Finding, HistoryCheck};
use super::settling::Settling;
use super::sums::Sums;
use crate::delivery::delivery;
use crate::history::{Operation, Outcome, quoted};
use crate::spec::workload::Workload;
use quorumscope_engine::t;
use serde_json::Value;
use std::collections::BTreeSet;

#[derive(Clone, Default)]
pub(super) struct Validity {
    /// The values that were submitted, each as its `entry`.
    submitted: BTreeSet<String>,
    sums: Sums,
    /// Whether a traitor may have brought in any value, so that only the form of a reply counts.
    allows_any_value: bool,
}

/// Returns a value as text for the set of submitted values. For `lin-kv`, the text includes the
/// operation's key.
fn entry(operation: &Operation, workload: Workload, value: &Value) -> String {
    match workload {
        Workload::LinKv => format!("{} {value}", operation.request["key"]),
        _ => value.to_string(),
    }
}

impl Validity {
    /// Says what is wrong with a reply, or returns `None` if it is valid.
    fn check_reply(
        &self,
        operation: &Operation,
        workload: Workload,
        reply: &Value,
    ) -> Option<String> {
        let server = operation.server_address();
        let request = operation.request_type();
        if reply["type"] == "error" {
            return operation.error_code().is_none().then(|| {
                t!(
                    "{server} sent an error without an integer in the field {field}",
                    server,
                    field = "code"
                )
            });
        }
        let expected = format!("{request}_ok");
        if reply["type"] != expected {
            let found = quoted(&reply["type"]);
            return Some(t!(
                "{server} replied with the type {found} instead of {expected}",
                server,
                found,
                expected
            ));
        }
        let field = workload.result_field(request)?;
        let Some(result) = reply.get(field) else {
            return Some(t!(
                "the reply of {server} to {request} lacks the field {field}",
                server,
                request,
                field
            ));
        };
        self.check_result(operation, workload, result)
    }

    /// Says what is wrong with the result in a reply, or returns `None` if it is valid.
    fn check_result(
        &self,
        operation: &Operation,
        workload: Workload,
        result: &Value,
    ) -> Option<String> {
        let server = operation.server_address();
        let returned = quoted(result);
        let invented = |value: &Value| {
            let is_submitted = self.submitted.contains(&entry(operation, workload, value));
            (!is_submitted && !self.allows_any_value).then(|| {
                t!(
                    "{server} returned {value}, which no client has submitted",
                    server,
                    value = quoted(value)
                )
            })
        };
        match workload {
            Workload::Echo => {
                let sent = &operation.request["echo"];
                (result != sent).then(|| {
                    t!(
                        "{server} returned {found} instead of {expected}",
                        server,
                        found = returned,
                        expected = quoted(sent)
                    )
                })
            }
            Workload::Broadcast | Workload::GSet => match result.as_array() {
                Some(elements) => elements.iter().find_map(invented),
                None => Some(t!(
                    "{server} returned {found} instead of an array",
                    server,
                    found = returned
                )),
            },
            Workload::ByzantineBroadcast => check_deliveries(operation, result),
            Workload::GCounter | Workload::PnCounter => match (result.as_i64(), self.sums) {
                (Some(sum), sums) if sums.contains(sum) || self.allows_any_value => None,
                (Some(_), Sums { min, max }) => Some(t!(
                    "{server} returned {found}, but the additions so far allow only {min} to {max}",
                    server,
                    found = returned,
                    min,
                    max
                )),
                (None, _) => Some(t!(
                    "{server} returned {found} instead of an integer",
                    server,
                    found = returned
                )),
            },
            // As in Maelstrom, null stands for a key that does not exist.
            Workload::LinKv if result.is_null() => None,
            Workload::LinKv | Workload::Consensus => invented(result),
            Workload::UniqueIds | Workload::Mutex => None,
        }
    }
}

/// Says what is wrong with the form of a list of deliveries, if anything. The property integrity
/// checks their values.
fn check_deliveries(read: &Operation, result: &Value) -> Option<String> {
    let wrong = match result.as_array() {
        Some(entries) => entries.iter().find(|entry| delivery(entry).is_none())?,
        None => result,
    };
    Some(t!(
        "{server} returned {found}, but {field} must list objects with the fields {fields}",
        server = read.server_address(),
        found = quoted(wrong),
        field = "messages",
        fields = "sender, id, message"
    ))
}

impl HistoryCheck for Validity {
    fn began(&mut self, operation: &Operation, workload: Workload) {
        if let Some(value) = workload.argument(&operation.request) {
            self.submitted.insert(entry(operation, workload, value));
        }
        self.sums.allow(operation);
    }

    fn ended(&mut self, operation: &Operation, workload: Workload, settling: &Settling) -> Finding {
        // Byzantine consensus may decide a default value if the correct servers' proposals differ.
        self.allows_any_value = settling.has_arbitrary_requests
            || workload == Workload::Consensus && settling.has_traitors();
        if operation.outcome() == Outcome::Fail {
            self.sums.exclude(operation);
        }
        let is_specified = workload.request_types().contains(&operation.request_type());
        let Some(reply) = operation.reply.as_ref().filter(|_| is_specified) else {
            return Finding::Nothing;
        };
        match self.check_reply(operation, workload, reply) {
            Some(description) => Finding::violation(description, operation, []),
            None if operation.is_answered() => Finding::Holds,
            None => Finding::Nothing,
        }
    }
}
