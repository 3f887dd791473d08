//! Checks the properties that a pair of replies violates: uniqueness, agreement and mutual exclusion.

use super::history_checker::{Finding, HistoryCheck};
use super::settling::Settling;
use crate::history::{Operation, Outcome, quoted};
use crate::spec::workload::Workload;
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::t;
use std::collections::BTreeMap;

/// Returns the reason why the property is unchecked, if fewer than two requests have succeeded.
fn too_few(successes: usize) -> Option<String> {
    (successes < 2).then(|| t!("Fewer than two requests have succeeded.").into())
}

/// Checks that no ID is returned twice. Holds the last operation that returned each ID.
#[derive(Clone, Default)]
pub(super) struct Unique(BTreeMap<String, Operation>);

impl HistoryCheck for Unique {
    fn applies_to(workload: Workload) -> bool {
        workload == Workload::UniqueIds
    }

    fn lacks(&self) -> Option<String> {
        too_few(self.0.len())
    }

    fn ended(&mut self, operation: &Operation, workload: Workload, _: &Settling) -> Finding {
        let Some(id) = operation.result(workload) else {
            return Finding::Nothing;
        };
        let Some(earlier) = self.0.insert(id.to_string(), operation.clone()) else {
            return Finding::Holds;
        };
        let description = t!(
            "{server} returned the ID {id}, which {other} had already returned",
            server = operation.server_address(),
            id = quoted(id),
            other = earlier.server_address()
        );
        Finding::violation(description, operation, [&earlier])
    }
}

#[derive(Clone, Default)]
pub(super) struct Agreement {
    /// The first proposal that returned a value at each correct server, in order of time.
    firsts: Vec<Operation>,
    decisions: usize,
}

impl HistoryCheck for Agreement {
    fn applies_to(workload: Workload) -> bool {
        workload == Workload::Consensus
    }

    fn corrupted(&mut self, server: NodeId) {
        self.firsts.retain(|first| first.server != server);
    }

    fn lacks(&self) -> Option<String> {
        too_few(self.decisions)
    }

    fn ended(&mut self, operation: &Operation, workload: Workload, _: &Settling) -> Finding {
        let Some(value) = operation.result(workload) else {
            return Finding::Nothing;
        };
        self.decisions += 1;
        if self
            .firsts
            .iter()
            .all(|first| first.server != operation.server)
        {
            self.firsts.push(operation.clone());
        }
        let first = &self.firsts[0];
        let Some(decided) = first.result(workload).filter(|decided| *decided != value) else {
            return Finding::Holds;
        };
        let description = t!(
            "{server} decided {value}, but {other} had decided {decided}",
            server = operation.server_address(),
            value = quoted(value),
            other = first.server_address(),
            decided = quoted(decided)
        );
        Finding::violation(description, operation, [first])
    }
}

#[derive(Clone, Default)]
pub(super) struct Exclusion {
    /// The grants that their clients have not released.
    held: Vec<Operation>,
    grants: usize,
}

impl HistoryCheck for Exclusion {
    fn applies_to(workload: Workload) -> bool {
        workload == Workload::Mutex
    }

    fn lacks(&self) -> Option<String> {
        too_few(self.grants)
    }

    fn began(&mut self, operation: &Operation, _: Workload) {
        if operation.request_type() == "release" {
            self.held.retain(|grant| grant.node != operation.node);
        }
    }

    fn ended(&mut self, operation: &Operation, _: Workload, _: &Settling) -> Finding {
        if operation.request_type() != "acquire" || operation.outcome() != Outcome::Ok {
            return Finding::Nothing;
        }
        self.grants += 1;
        self.held.push(operation.clone());
        let Some(held) = self.held.iter().find(|grant| grant.node != operation.node) else {
            return Finding::Holds;
        };
        let description = t!(
            "{client} got the lock while {holder} held it",
            client = operation.client,
            holder = held.client
        );
        Finding::violation(description, operation, [held])
    }
}
