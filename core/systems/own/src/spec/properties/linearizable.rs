//! Checks the workload `lin-kv`, in which each key must behave as one linearizable register.
//!
//! This module translates requests and replies into accesses of a `Register`, which searches for a
//! valid order. When the register finds none, the module picks the operations that best explain the
//! violation.

use super::conflict::{Entry, conflicting};
use super::history_checker::{Finding, HistoryCheck, MAX_INVOLVED};
use super::register::{ABSENT, Access, Completion, Register, Rejection};
use super::settling::Settling;
use crate::history::{NO_SUCH_KEY, Operation, Outcome, PRECONDITION_FAILED, summary};
use crate::spec::workload::Workload;
use quorumscope_engine::base::persistent_list::PersistentList;
use quorumscope_engine::base::time::Time;
use quorumscope_engine::{t, text};
use serde_json::Value;
use std::collections::BTreeMap;

#[derive(Clone, Default)]
pub(super) struct Linearizable(BTreeMap<String, Key>);

#[derive(Clone, Default)]
struct Key {
    register: Register,
    history: PersistentList<Entry>,
    /// Whether the register has rejected its history, which ends the check of this key.
    is_closed: bool,
    /// The distinct values seen so far. The register knows each by its position, counted from 1.
    values: Vec<Value>,
    /// The last updates and the last other operations, for a witness.
    updates: Vec<Operation>,
    reads: Vec<Operation>,
    /// The time at which the first update was acknowledged.
    first_update: Option<Time>,
    /// Whether a later request has observed the key; a history without one contradicts nothing.
    is_observed: bool,
}

impl Key {
    fn number(&mut self, value: &Value) -> usize {
        if value.is_null() {
            return ABSENT;
        }
        let position = self.values.iter().position(|position| position == value);
        1 + position.unwrap_or_else(|| {
            self.values.push(value.clone());
            self.values.len() - 1
        })
    }

    /// Returns what a request does if it succeeds, or `None` for a read.
    fn update(&mut self, operation: &Operation) -> Option<Access> {
        let mut field = |name| self.number(&operation.request[name]);
        match operation.request_type() {
            "write" => Some(Access::Write(field("value"))),
            "cas" => Some(Access::Swap(field("from"), field("to"))),
            _ => None,
        }
    }

    /// Translates the end of an operation for the register. A missing key or a failed
    /// compare-and-set also tells something about the value.
    fn completion(&mut self, operation: &Operation) -> Completion {
        let access = match (
            operation.outcome(),
            self.update(operation),
            operation.error_code(),
        ) {
            (Outcome::Unknown, ..) => return Completion::Unknown,
            (Outcome::Ok, Some(update), _) => Some(update),
            (Outcome::Ok, None, _) => operation
                .result(Workload::LinKv)
                .map(|value| Access::Read(self.number(value))),
            (_, None | Some(Access::Swap(..)), Some(NO_SUCH_KEY)) => Some(Access::Read(ABSENT)),
            (_, Some(Access::Swap(from, _)), Some(PRECONDITION_FAILED)) => {
                Some(Access::Mismatch(from))
            }
            _ => None,
        };
        access.map_or(Completion::NoEffect, Completion::Done)
    }

    /// Builds the violation at `last`, with the recent operations back to the last update that
    /// preceded it.
    fn violation(&self, last: &Operation) -> Finding {
        let precedes =
            |update: &&Operation| update.outcome() == Outcome::Ok && update.ended <= last.at;
        let latest_update = self
            .updates
            .iter()
            .filter(precedes)
            .max_by_key(|update| update.at);
        let since = latest_update.map_or(Time::ZERO, |update| update.at);
        let matters =
            |other: &&Operation| other.ended >= since || other.outcome() == Outcome::Unknown;
        let reads = self.reads.iter().rev().filter(|read| read.ended >= since);
        // An old value, or one that nobody wrote, conflicts with no single recent reply. In that
        // case, fall back on a direct comparison.
        let mut recent = latest_update.into_iter().chain(reads);
        let contradicted = conflicting(&self.history)
            .or_else(|| recent.find(|earlier| contradicts(last, earlier)));
        let description = describe(last, contradicted);
        Finding::violation(
            description,
            last,
            self.reads.iter().chain(&self.updates).filter(matters),
        )
        .contradicting(contradicted)
    }
}

/// Returns whether `last` has observed a value other than the one that the successful operation
/// `earlier` left.
fn contradicts(last: &Operation, earlier: &Operation) -> bool {
    let workload = Workload::LinKv;
    let left_value = (earlier.result(workload)).or_else(|| workload.argument(&earlier.request));
    let Some(left_value) = left_value.filter(|_| earlier.outcome() == Outcome::Ok) else {
        return false;
    };
    let expected = last.request.get("from");
    // A failed compare-and-set contradicts the value if it expected exactly that value. Any other
    // error claims that the key is missing.
    match last.error_code() {
        Some(PRECONDITION_FAILED) => expected == Some(left_value),
        Some(_) => true,
        None => last.result(workload).or(expected) != Some(left_value),
    }
}

fn describe(last: &Operation, contradicted: Option<&Operation>) -> String {
    let reply_of =
        |operation: &Operation| operation.reply.as_deref().map(summary).unwrap_or_default();
    let server = last.server_address();
    let request = summary(&last.request);
    let reply = reply_of(last);
    let Some(earlier) = contradicted else {
        return t!(
            "{server} answered “{request}” with “{reply}”, which no order of the requests explains",
            server,
            request,
            reply
        );
    };
    let other = earlier.server_address();
    let at = earlier.ended;
    match earlier.request_type() {
        "read" => t!(
            "{server} answered “{request}” with “{reply}”, which no order of the requests explains: {other} had answered “{answer}” at {at}",
            server,
            request,
            reply,
            other,
            answer = reply_of(earlier),
            at
        ),
        _ if earlier.outcome() == Outcome::Fail => t!(
            "{server} answered “{request}” with “{reply}”, which no order of the requests explains: {other} had refused “{update}” at {at}",
            server,
            request,
            reply,
            other,
            update = summary(&earlier.request),
            at
        ),
        _ => t!(
            "{server} answered “{request}” with “{reply}”, which no order of the requests explains: {other} had acknowledged “{update}” at {at}",
            server,
            request,
            reply,
            other,
            update = summary(&earlier.request),
            at
        ),
    }
}

fn remember(recent: &mut Vec<Operation>, operation: &Operation) {
    recent.drain(..recent.len().saturating_sub(MAX_INVOLVED));
    recent.push(operation.clone());
}

impl Linearizable {
    /// Returns the state of an operation's key, unless that key is no longer checked.
    fn key(&mut self, operation: &Operation) -> Option<&mut Key> {
        let is_specified = Workload::LinKv
            .request_types()
            .contains(&operation.request_type());
        let name = operation.request.get("key").filter(|_| is_specified)?;
        Some(self.0.entry(name.to_string()).or_default()).filter(|key| !key.is_closed)
    }
}

impl HistoryCheck for Linearizable {
    fn applies_to(workload: Workload) -> bool {
        workload == Workload::LinKv
    }

    fn needs_all_requests(_: Workload) -> bool {
        true
    }

    fn lacks(&self) -> Option<String> {
        let lack = || t!("No read has followed an acknowledged update.").into();
        (!self.0.values().any(|key| key.is_observed || key.is_closed)).then(lack)
    }

    fn began(&mut self, operation: &Operation, _: Workload) {
        if let Some(key) = self.key(operation) {
            let update = key.update(operation);
            key.register.invoke(operation.id(), update);
            key.history.push(Entry::Invoked(operation.id(), update));
            if update.is_some() {
                remember(&mut key.updates, operation);
            }
        }
    }

    fn ended(&mut self, operation: &Operation, _: Workload, _: &Settling) -> Finding {
        let Some(key) = self.key(operation) else {
            return Finding::Nothing;
        };
        // Remove the entry that was made when the request began, since the ended operation replaces
        // it.
        key.updates.retain(|update| update.id() != operation.id());
        let completion = key.completion(operation);
        key.history
            .push(Entry::Completed(operation.clone(), completion));
        if let Err(rejection) = key.register.complete(operation.id(), completion) {
            (key.is_closed, key.register) = (true, Register::default());
            return match rejection {
                Rejection::NotLinearizable => key.violation(operation),
                Rejection::TooManyStates => Finding::Undecided(text!(
                    "The concurrent requests on one key have too many possible orders."
                )),
            };
        }
        if operation.request_type() != "read" && operation.outcome() != Outcome::Fail {
            remember(&mut key.updates, operation);
        } else if operation.is_answered() {
            remember(&mut key.reads, operation);
        }
        let Completion::Done(access) = completion else {
            return Finding::Nothing;
        };
        // Note whether the history has become able to contradict anything.
        let follows_update = key
            .first_update
            .is_some_and(|updated_at| updated_at <= operation.at);
        key.is_observed |= follows_update && !matches!(access, Access::Write(_));
        if matches!(access, Access::Write(_) | Access::Swap(..)) {
            key.first_update.get_or_insert(operation.ended);
        }
        Finding::Holds
    }
}
