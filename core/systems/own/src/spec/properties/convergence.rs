//! Checks that reads of a set or a counter reflect the earlier updates.
//!
//! An update is due once the settling time has passed since its acknowledgement. A read is checked
//! only if it is settled, which means that no fault has occurred for that long.

use super::history_checker::{Finding, HistoryCheck};
use super::settling::Settling;
use super::sums::Sums;
use crate::history::{Operation, Outcome, quoted};
use crate::spec::workload::Workload;
use quorumscope_engine::base::persistent_list::PersistentList;
use quorumscope_engine::base::time::Span;
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::t;
use serde_json::Value;
use std::collections::BTreeSet;

#[derive(Clone, Default)]
pub(super) struct Convergence {
    /// The successful updates, in the order of their replies.
    acknowledged: PersistentList<Operation>,
    sums: Sums,
}

impl HistoryCheck for Convergence {
    const IS_LIVENESS: bool = true;

    fn applies_to(workload: Workload) -> bool {
        workload.is_set() || workload.is_counter()
    }

    fn needs_all_requests(workload: Workload) -> bool {
        workload.is_counter()
    }

    /// A traitor need not spread what it has acknowledged.
    fn corrupted(&mut self, server: NodeId) {
        let updates = std::mem::take(&mut self.acknowledged);
        for update in updates.iter().filter(|update| update.server != server) {
            self.acknowledged.push(update.clone());
        }
    }

    fn lacks(&self) -> Option<String> {
        let lack = || t!("No update has been acknowledged.").into();
        self.acknowledged.is_empty().then(lack)
    }

    fn began(&mut self, operation: &Operation, _: Workload) {
        self.sums.allow(operation);
    }

    fn ended(&mut self, operation: &Operation, workload: Workload, settling: &Settling) -> Finding {
        match (workload.argument(&operation.request), operation.outcome()) {
            (Some(_), Outcome::Ok) => self.acknowledged.push(operation.clone()),
            (Some(_), Outcome::Fail) => self.sums.exclude(operation),
            _ => {}
        }
        let Some(result) = operation
            .result(workload)
            .filter(|_| settling.covers(operation))
        else {
            return Finding::Nothing;
        };
        let is_due = |update: &&Operation| update.ended + settling.period <= operation.at;
        let due: Vec<_> = self.acknowledged.iter().take_while(is_due).collect();
        let finding = match (result.as_array(), result.as_i64()) {
            _ if due.is_empty() => Finding::Nothing,
            (Some(elements), _) if workload.is_set() => {
                check_set(operation, elements, due, workload)
            }
            // An impossible sum violates validity instead.
            (_, Some(sum)) if workload.is_counter() && self.sums.contains(sum) => {
                check_sum(operation, sum, due, self.sums, settling.period)
            }
            _ => Finding::Nothing,
        };
        finding.overdue()
    }
}

/// Checks that a read of a set has the element of every `due` update.
fn check_set(
    read: &Operation,
    elements: &[Value],
    due: Vec<&Operation>,
    workload: Workload,
) -> Finding {
    let elements: BTreeSet<String> = elements.iter().map(Value::to_string).collect();
    for update in due {
        if let Some(value) = workload.argument(&update.request)
            && !elements.contains(&value.to_string())
        {
            let description = t!(
                "a read at {server} lacks the value {value}, which {origin} acknowledged at {time}",
                server = read.server_address(),
                value = quoted(value),
                origin = update.server_address(),
                time = update.ended
            );
            return Finding::violation(description, read, [update]);
        }
    }
    Finding::Holds
}

/// Checks that the `returned` sum is possible if every `due` addition has taken effect.
fn check_sum(
    read: &Operation,
    returned: i64,
    due: Vec<&Operation>,
    mut sums: Sums,
    period: Span,
) -> Finding {
    due.iter().for_each(|update| sums.require(update));
    if sums.contains(returned) {
        return Finding::Holds;
    }
    let server = read.server_address();
    let Sums { min, max } = sums;
    let description = if min == max {
        t!(
            "{server} returned {found}, but the acknowledged additions sum to {sum}",
            server,
            found = returned,
            sum = min
        )
    } else {
        // While additions go on, no later sum shows whether one was late or lost.
        t!(
            "{server} returned {found}, but the additions so far allow only {min} to {max}, as each is due after the settling time of {period} (the setting settle_ms)",
            server,
            found = returned,
            min,
            max,
            period
        )
    };
    Finding::violation(description, read, due)
}
