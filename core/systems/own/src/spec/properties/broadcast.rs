//! Checks Byzantine reliable broadcast, as Cachin, Guerraoui and Rodrigues define it.
//!
//! The properties concern correct servers only. A server that has been Byzantine at any time so far
//! is not correct: what it has delivered or broadcast before is forgotten.

use super::history_checker::{Finding, HistoryCheck};
use super::settling::Settling;
use crate::delivery::{Instance, delivered, deliveries};
use crate::history::{Operation, Outcome, quoted};
use crate::spec::workload::Workload;
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::t;
use quorumscope_sandbox::Address;
use serde_json::Value;
use std::collections::{BTreeMap, BTreeSet};

/// A record of the first operation of each correct server in each broadcast.
#[derive(Clone, Default)]
struct Ledger {
    traitors: Vec<NodeId>,
    /// The first operation noted for each broadcast, and the message in it.
    first: BTreeMap<Instance, (Operation, Value)>,
    /// The first operation of each further server, in order. The next one takes over if the server
    /// in `first` turns Byzantine.
    further: BTreeMap<Instance, Vec<(Operation, Value)>>,
}

impl Ledger {
    fn forget(&mut self, traitor: NodeId) {
        self.traitors.push(traitor);
        self.first
            .retain(|_, (operation, _)| operation.server != traitor);
        for (instance, further) in &mut self.further {
            further.retain(|(operation, _)| operation.server != traitor);
            if !further.is_empty() && !self.first.contains_key(instance) {
                self.first.insert(instance.clone(), further.remove(0));
            }
        }
    }

    fn is_correct(&self, operation: &Operation) -> bool {
        !self.traitors.contains(&operation.server)
    }

    fn note(&mut self, instance: Instance, operation: &Operation, message: &Value) {
        if !self.is_correct(operation) {
            return;
        }
        let entry = || (operation.clone(), message.clone());
        let first = self.first.entry(instance.clone()).or_insert_with(entry);
        let is_elsewhere = |(noted, _): &(Operation, Value)| noted.server != operation.server;
        let further = self.further.entry(instance).or_default();
        if is_elsewhere(first) && further.iter().all(is_elsewhere) {
            further.push(entry());
        }
    }

    fn note_request(&mut self, operation: &Operation) {
        if let Some(instance) = Instance::of_request(operation) {
            self.note(instance, operation, &operation.request["message"]);
        }
    }

    /// Returns the deliveries in a read, if a correct server answered it.
    fn read<'a>(&self, operation: &'a Operation) -> Option<Vec<(Instance, &'a Value)>> {
        deliveries(operation).filter(|_| self.is_correct(operation))
    }

    /// Checks that a settled read has every broadcast that was noted at least the settling time
    /// before it.
    ///
    /// The property counts as checked only if `is_witness` accepts one of the noted operations.
    fn check_complete(
        &self,
        read: &Operation,
        settling: &Settling,
        is_witness: impl Fn(&Operation) -> bool,
        describe: impl Fn(&Instance, &Operation) -> String,
    ) -> Finding {
        let Some(in_read) = self.read(read).filter(|_| settling.covers(read)) else {
            return Finding::Nothing;
        };
        let in_read: BTreeSet<_> = in_read.into_iter().map(|delivery| delivery.0).collect();
        let mut finding = Finding::Nothing;
        for (instance, (earlier, _)) in &self.first {
            if earlier.ended + settling.period > read.at {
                continue;
            }
            if !in_read.contains(instance) {
                let description = describe(instance, earlier);
                return Finding::violation(description, read, [earlier])
                    .about(instance)
                    .overdue();
            } else if is_witness(earlier) {
                finding = Finding::Holds;
            }
        }
        finding
    }
}

/// Checks that every correct server delivers what a correct server has broadcast.
#[derive(Clone, Default)]
pub(super) struct BroadcastValidity(Ledger);

impl HistoryCheck for BroadcastValidity {
    const IS_LIVENESS: bool = true;

    fn applies_to(workload: Workload) -> bool {
        workload == Workload::ByzantineBroadcast
    }

    fn lacks(&self) -> Option<String> {
        let lack = || t!("No correct server has acknowledged a broadcast.").into();
        self.0.first.is_empty().then(lack)
    }

    fn corrupted(&mut self, server: NodeId) {
        self.0.forget(server);
    }

    fn ended(&mut self, operation: &Operation, _: Workload, settling: &Settling) -> Finding {
        if operation.outcome() == Outcome::Ok {
            self.0.note_request(operation);
        }
        let describe = |instance: &Instance, request: &Operation| {
            t!(
                "{server} has not delivered broadcast {id} of {sender}, a correct server that acknowledged it at {time}",
                server = operation.server_address(),
                id = instance.id(),
                sender = instance.sender(),
                time = request.ended
            )
        };
        self.0
            .check_complete(operation, settling, |_| true, describe)
    }
}

/// Checks that if one correct server has delivered in a broadcast, all of them do.
#[derive(Clone, Default)]
pub(super) struct Totality(Ledger);

impl HistoryCheck for Totality {
    const IS_LIVENESS: bool = true;

    fn applies_to(workload: Workload) -> bool {
        workload == Workload::ByzantineBroadcast
    }

    fn lacks(&self) -> Option<String> {
        self.0.first.is_empty().then(no_delivery)
    }

    fn corrupted(&mut self, server: NodeId) {
        self.0.forget(server);
    }

    fn ended(&mut self, read: &Operation, _: Workload, settling: &Settling) -> Finding {
        for (instance, message) in self.0.read(read).into_iter().flatten() {
            self.0.note(instance, read, message);
        }
        let describe = |instance: &Instance, earlier: &Operation| {
            t!(
                "{server} has not delivered broadcast {id} of {sender}, which {other} had delivered by {time}",
                server = read.server_address(),
                id = instance.id(),
                sender = instance.sender(),
                other = earlier.server_address(),
                time = earlier.ended
            )
        };
        let is_elsewhere = |earlier: &Operation| earlier.server != read.server;
        self.0
            .check_complete(read, settling, is_elsewhere, describe)
    }
}

fn no_delivery() -> String {
    t!("No correct server has delivered a message.").into()
}

/// Checks that correct servers deliver the same message in each broadcast.
#[derive(Clone, Default)]
pub(super) struct Consistency {
    reads: Ledger,
    has_compared: bool,
}

impl HistoryCheck for Consistency {
    fn applies_to(workload: Workload) -> bool {
        workload == Workload::ByzantineBroadcast
    }

    fn lacks(&self) -> Option<String> {
        let lack = || t!("No two correct servers have delivered the same broadcast.").into();
        (!self.has_compared).then(lack)
    }

    fn corrupted(&mut self, server: NodeId) {
        self.reads.forget(server);
    }

    fn ended(&mut self, read: &Operation, _: Workload, _: &Settling) -> Finding {
        let mut finding = Finding::Nothing;
        for (instance, message) in self.reads.read(read).into_iter().flatten() {
            self.reads.note(instance.clone(), read, message);
            let first = self.reads.first.get(&instance);
            let Some((earlier, known)) = first.filter(|noted| noted.0.server != read.server) else {
                continue;
            };
            (self.has_compared, finding) = (true, Finding::Holds);
            if known != message {
                let description = t!(
                    "{server} delivered {value} in broadcast {id} of {sender}, but {other} delivered {known}",
                    server = read.server_address(),
                    value = quoted(message),
                    id = instance.id(),
                    sender = instance.sender(),
                    other = earlier.server_address(),
                    known = quoted(known)
                );
                return Finding::violation(description, read, [earlier]).about(&instance);
            }
        }
        finding
    }
}

/// Checks that a correct server delivers at most once in each broadcast, and from a correct sender
/// only what that sender sent.
#[derive(Clone, Default)]
pub(super) struct Integrity {
    requests: Ledger,
    /// Each server's last read that had a delivery.
    last_reads: BTreeMap<NodeId, Operation>,
}

impl HistoryCheck for Integrity {
    fn applies_to(workload: Workload) -> bool {
        workload == Workload::ByzantineBroadcast
    }

    fn lacks(&self) -> Option<String> {
        self.last_reads.is_empty().then(no_delivery)
    }

    fn corrupted(&mut self, server: NodeId) {
        self.requests.forget(server);
    }

    fn began(&mut self, operation: &Operation, _: Workload) {
        self.requests.note_request(operation);
    }

    fn ended(&mut self, read: &Operation, _: Workload, _: &Settling) -> Finding {
        let Some(in_read) = self
            .requests
            .read(read)
            .filter(|in_read| !in_read.is_empty())
        else {
            return Finding::Nothing;
        };
        let previous_read = self.last_reads.insert(read.server, read.clone());
        let previous_deliveries = previous_read
            .as_ref()
            .and_then(deliveries)
            .into_iter()
            .flatten();
        let previous_deliveries = BTreeMap::from_iter(previous_deliveries);
        let mut seen_instances = BTreeSet::new();
        // A broadcast must appear only once in this read, must not have changed since the previous
        // read, and must not be forged.
        for (instance, message) in &in_read {
            let finding = if !seen_instances.insert(instance) {
                delivered_twice(read, instance, None)
            } else if previous_deliveries
                .get(instance)
                .is_some_and(|earlier| earlier != message)
            {
                delivered_twice(read, instance, previous_read.as_ref())
            } else if let Some(forged) = self.forged(read, instance, message) {
                forged
            } else {
                continue;
            };
            return finding.about(instance);
        }
        Finding::Holds
    }
}

impl Integrity {
    /// Returns a violation if the sender is correct and has not broadcast this message.
    fn forged(&self, read: &Operation, instance: &Instance, message: &Value) -> Option<Finding> {
        let server = read.server_address();
        let sender = instance.sender();
        let is_sender = |node: &NodeId| Address::Server(node.0.into()).to_string() == sender;
        let request = self.requests.first.get(instance);
        if request.is_some_and(|request| request.1 == *message)
            || self.requests.traitors.iter().any(is_sender)
        {
            return None;
        }
        let description = t!(
            "{server} delivered {value} in broadcast {id} of {sender}, which is correct and never broadcast that",
            server,
            value = quoted(message),
            id = instance.id(),
            sender
        );
        Some(Finding::violation(
            description,
            read,
            request.map(|request| &request.0),
        ))
    }
}

fn delivered_twice(
    read: &Operation,
    instance: &Instance,
    previous_read: Option<&Operation>,
) -> Finding {
    let messages = previous_read.into_iter().chain([read]);
    let description = t!(
        "{server} delivered more than once in broadcast {id} of {sender}: {values}",
        server = read.server_address(),
        id = instance.id(),
        sender = instance.sender(),
        values =
            Vec::from_iter(messages.map(|operation| delivered(operation, instance))).join(", ")
    );
    Finding::violation(description, read, previous_read)
}
