//! A client, which sends GETs to an edge cache and PUTs to the origin server [1, 7, 8].
//!
//! A client learns of failures only through timeouts. When an edge cache does not answer in time,
//! the client avoids that cache for a while and sends the GET to another server. The origin is the
//! last resort, so an operation fails when the origin times out.
//!
//! Bracketed numbers in comments refer to the rules in `docs/systems/cache.md`.

use super::route::{by_distance, owner};
use super::{Cache, How, Msg, NodeContext, ORIGIN, Timer, label, rules};
use quorumscope_engine::check::consistency::write_id;
use quorumscope_engine::model::protocol::{
    Claim, Input, Moment, NodeDetails, NodeId, NodeSummary, Op, Out, counted, op_names,
};
use quorumscope_engine::shared::deadlines::Deadlines;
use quorumscope_engine::shared::deduplication::Deduplicator;
use quorumscope_engine::shared::table::SortedMap;
use quorumscope_engine::text;
use std::rc::Rc;

/// The state of a client: its outstanding operations and the edge caches that it avoids.
#[derive(Clone, Debug)]
pub struct Client {
    pub(super) context: NodeContext,
    /// All edges, the nearest first [1].
    pub(super) edges_by_distance: Rc<[NodeId]>,
    /// Edge caches that timed out, and the local time until which each is avoided [7].
    pub(super) avoided: Vec<(NodeId, i64)>,
    pending: SortedMap<u32, Pending>,
    deadlines: Deadlines<u32>,
    dedup: Deduplicator,
    pub(super) counters: ClientCounters,
    /// The number of the last completed operation, and the version it read; for display only.
    pub(super) last: (u32, u32),
    /// The latest GETs, oldest first.
    pub(super) reads: [Ended; 8],
}

/// A record of an operation that has ended, kept only for display.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Ended {
    pub(super) number: u32,
    /// The version that the operation read.
    pub(super) version: u32,
    /// The last server to which the operation was sent.
    pub(super) server: NodeId,
}

/// Counts of the outcomes of this client's operations.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct ClientCounters {
    pub(super) answered: u64,
    pub(super) failed: u64,
    pub(super) failovers: u64,
}

/// An outstanding operation.
#[derive(Clone, Copy, Debug)]
struct Pending {
    op: Op,
    server: NodeId,
    due: i64,
}

impl Client {
    pub(super) fn new(context: NodeContext) -> Self {
        let index = context.id().0 - context.membership.servers();
        Self {
            edges_by_distance: by_distance(&context.membership, index, |edge| {
                context.latency_to(edge)
            }),
            context,
            avoided: Vec::new(),
            pending: SortedMap::new(),
            deadlines: Deadlines::new(),
            dedup: Deduplicator::default(),
            counters: ClientCounters::default(),
            last: (0, 0),
            reads: Default::default(),
        }
    }

    pub(super) fn rebooted(&self) -> Self {
        Self {
            pending: self.pending.clone(),
            dedup: self.dedup.rebooted(),
            counters: self.counters,
            last: self.last,
            reads: self.reads,
            ..Self::new(self.context.clone())
        }
    }

    /// Returns the fraction that is left of the client's most urgent timeout.
    pub(super) fn timeout_left(&self, now: i64) -> Option<f32> {
        self.deadlines.left(now, |_| true)
    }

    /// Returns whether the deadline timer is set for a message that the client still awaits.
    pub(super) fn awaits_message(&self) -> bool {
        self.deadlines.awaited().is_some()
    }

    pub(super) fn step(&mut self, input: Input<'_, Cache>, moment: &Moment, out: &mut Out<Cache>) {
        let now = moment.local();
        match input {
            // After a restart, pending operations get new timeouts.
            Input::Start => {
                for (number, pending) in self.pending.iter_mut() {
                    let span = self.context.settings.client_timeout(pending.op.read);
                    pending.due = self.deadlines.set(now, span, number);
                }
            }
            Input::Request(op) => {
                out.record_rule(rules::ASK, label(op));
                self.send_request(op, now, out);
            }
            Input::Timer(Timer::Deadline) => {
                let now = self.deadlines.fired(now);
                while let Some(number) = self.deadlines.due(now) {
                    self.on_timeout(number, now, out);
                }
            }
            Input::Message { msg, .. } => match *msg {
                Msg::Object { op, object, how } => {
                    self.complete(op, how.encode_result(object), object.version, out);
                }
                Msg::Stored { op } => self.complete(op, write_id(op.client, op.number), 0, out),
                _ => return,
            },
            _ => return,
        }
        self.deadlines.arm(now, Timer::Deadline, out);
    }

    /// Chooses the server for an operation. A PUT goes to the origin, and a GET to the edge cache
    /// responsible for the key [1, 8].
    fn choose_server(&mut self, op: Op, now: i64) -> NodeId {
        if !op.read {
            return ORIGIN;
        }
        self.avoided.retain(|(_, until)| *until > now);
        let settings = &self.context.settings;
        let is_available = |edge: NodeId| !self.avoided.iter().any(|(avoided, _)| *avoided == edge);
        // With `to_origin`, the keys of an avoided cache go to the origin instead of to another
        // cache.
        let is_eligible = |edge| settings.to_origin || is_available(edge);
        let responsible = owner(
            settings.routing,
            &settings.points,
            &self.edges_by_distance,
            op.key,
            is_eligible,
        );
        if settings.to_origin && !is_available(responsible) {
            ORIGIN
        } else {
            responsible
        }
    }

    fn send_request(&mut self, op: Op, now: i64, out: &mut Out<Cache>) {
        let server = self.choose_server(op, now);
        let span = self.context.settings.client_timeout(op.read);
        let due = self.deadlines.set(now, span, op.number);
        self.pending.insert(op.number, Pending { op, server, due });
        let msg = if op.read {
            Msg::Get { op }
        } else {
            Msg::Put {
                op,
                line: self.dedup.next(server),
            }
        };
        out.send(server, msg);
    }

    /// Handles the timeout of an operation. The client gives up if the origin timed out. Otherwise
    /// it avoids the edge cache for a while, and retries elsewhere [7].
    fn on_timeout(&mut self, number: u32, now: i64, out: &mut Out<Cache>) {
        let Some(pending) = self.pending.remove(number) else {
            return;
        };
        let op = pending.op;
        if pending.server == ORIGIN {
            self.counters.failed += 1;
            self.remember(pending, 0);
            out.record_rule(rules::GIVE_UP, label(op));
            let degraded = false;
            return out.claim(Claim::Failed { op, degraded });
        }
        self.counters.failovers += 1;
        self.avoided.retain(|(edge, _)| *edge != pending.server);
        let until = now.saturating_add_unsigned(self.context.settings.retry.0);
        self.avoided.push((pending.server, until));
        out.record_rule(rules::NEXT, label(op));
        self.send_request(op, now, out);
    }

    /// Completes an operation with its response. A response to an operation that has already ended
    /// is ignored.
    fn complete(&mut self, op: Op, result: u64, version: u32, out: &mut Out<Cache>) {
        let Some(pending) = self.pending.remove(op.number) else {
            return;
        };
        self.deadlines.cancel(pending.due, op.number);
        self.counters.answered += 1;
        self.remember(pending, version);
        out.claim(Claim::Answered {
            op,
            result,
            by: 1,
            early: false,
        });
    }

    /// Records an operation that has ended, so that the stage can show it.
    fn remember(&mut self, Pending { op, server, .. }: Pending, version: u32) {
        self.last = (op.number, version);
        if op.read {
            // Shift the array to drop the oldest GET.
            self.reads.copy_within(1.., 0);
            self.reads[self.reads.len() - 1] = Ended {
                number: op.number,
                version,
                server,
            };
        }
    }

    /// Returns the number of outstanding operations.
    pub(super) const fn pending(&self) -> usize {
        self.pending.len()
    }

    /// Returns the oldest outstanding operation.
    pub(super) fn oldest(&self) -> Option<Op> {
        self.pending.values().next().map(|pending| pending.op)
    }

    pub(super) fn summary(&self) -> NodeSummary {
        let has_pending_put = self.pending.values().any(|pending| !pending.op.read);
        NodeSummary {
            phase: match (self.pending.is_empty(), has_pending_put) {
                (true, _) => text!("idle"),
                (false, true) => text!("PUT pending"),
                (false, false) => text!("GET pending"),
            },
            done: self.counters.answered,
            waiting: self.pending.len() as u32,
            suspects: self.avoided.first().map(|(edge, _)| *edge),
            ..NodeSummary::default()
        }
    }

    pub(super) fn details(&self) -> NodeDetails {
        let nearest = self.edges_by_distance.first().copied().unwrap_or(ORIGIN);
        NodeDetails {
            summary: self.summary(),
            waiting: op_names(&mut self.pending.values().map(|pending| pending.op)),
            facts: vec![
                counted(text!("answered"), self.counters.answered),
                counted(text!("failed"), self.counters.failed),
                counted("turned elsewhere", self.counters.failovers),
                (text!("nearest"), self.context.membership.name(nearest)),
            ],
            ..NodeDetails::default()
        }
    }
}

// The result of a PUT has no outcome bits, so it must decode as `How::Origin`.
const _: () = assert!(How::Origin as u64 == 0);
