//! A client of the store, which reads from R replicas and writes to W [20], or sends everything to
//! the primary [24].
//!
//! With quorums, the client coordinates each operation itself, in up to two phases. The read phase
//! collects R replies and takes the highest version. The write phase sends a value and waits for W
//! acknowledgements. A write may start with a read phase to learn the current version, and a read
//! may end with a write phase to write its result back.
//!
//! Several operations can be pending at once, and one timer serves all their deadlines. The
//! submodules handle primary-backup mode and vector clocks.
//!
//! Bracketed numbers in comments refer to the rules in `docs/systems/store.md`.

mod primary;
mod quorum;
mod vector;

pub(crate) use quorum::Quorum;

use super::siblings::{Clock, Siblings};
use super::spec::Versioning;
use super::{Msg, NodeContext, Packet, Store, Stored, Timer, Version, flaw, label, rules};
use litemap::LiteMap;
use quorum::members;
use quorumscope_engine::base::rng::mix;
use quorumscope_engine::base::sorted::by;
use quorumscope_engine::check::consistency::{SIBLINGS, write_id};
use quorumscope_engine::model::protocol::{
    Claim, Input, Moment, NodeDetails, NodeId, NodeSummary, Op, Out, Votes, counted, op_names,
};
use quorumscope_engine::shared::deadlines::Deadlines;
use quorumscope_engine::shared::deduplication::Deduplicator;
use quorumscope_engine::shared::leader_search::LeaderSearch;
use quorumscope_engine::shared::table::SortedMap;
use quorumscope_engine::skips;
use quorumscope_engine::text;
use std::rc::Rc;

/// Identifies a deadline: the operation number, and `true` for the timeout before fallback replicas
/// are used or `false` for the operation's own timeout.
type DeadlineKey = (u32, bool);

/// The state of a client.
#[derive(Clone, Debug)]
pub struct Client {
    pub(super) context: NodeContext,
    /// The highest version counter that the client has seen or used [21].
    max_counter: u32,
    /// For each key, the vector clock of all versions that the client has read or written [21].
    pub(super) contexts: Rc<LiteMap<u32, Clock>>,
    /// The presumed primary [24].
    pub(super) primary: LeaderSearch,
    pub(super) pending: SortedMap<u32, Pending>,
    deadlines: Deadlines<DeadlineKey>,
    dedup: Deduplicator,
    pub(super) counters: Counters,
    /// The last finished operation; only for display.
    pub(super) last: Option<(Pending, Outcome)>,
    /// The quorums of the last read, the last write and the write before that; only for display.
    pub(super) quorums: [Option<Quorum>; 3],
}

/// How an operation ended.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Outcome {
    /// The operation succeeded, and read or wrote this version.
    Done(Option<Stored>),
    /// Too few replicas responded in time.
    TimedOut,
}

/// The client's statistics.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Counters {
    pub(super) completed: u64,
    pub(super) failed: u64,
    pub(super) repairs: u64,
}

/// An operation in progress.
#[derive(Clone, Debug)]
pub(super) struct Pending {
    pub(super) op: Op,
    /// The value that is written or written back; `None` during the read phase.
    pub(super) stored: Option<Stored>,
    /// The replicas that were contacted.
    pub(super) targets: Rc<[NodeId]>,
    /// The replies so far, with their values.
    pub(super) responses: Vec<(NodeId, Option<Stored>)>,
    /// With vector clocks: the clock of a write, and the versions in each reply to a read.
    clock: Option<Clock>,
    pub(super) reply_siblings: Vec<Siblings>,
    /// The versions in `reply_siblings` that no other version supersedes.
    pub(super) siblings: Siblings,
    /// When the operation times out.
    deadline: i64,
    hint_deadline: Option<i64>,
    /// The replicas that completed the read phase, as a bit set like [`Quorum::members`].
    read_from: u32,
    /// How often the operation was redirected.
    redirects: u16,
}

/// Returns the value that `op` writes, with the given version counter.
const fn versioned(op: Op, counter: u32) -> Stored {
    let writer = op.client;
    Stored {
        version: Version { counter, writer },
        write: (writer, op.number),
    }
}

/// Returns the node's clock in whole milliseconds, for use as a version counter. The value
/// saturates at 24 days.
fn timestamp(moment: &Moment) -> u32 {
    let ms = moment.local().div_euclid(1000);
    (ms.clamp(i32::MIN.into(), i32::MAX.into()) as i32).cast_unsigned()
}

impl Client {
    pub(super) fn new(context: NodeContext) -> Self {
        Self {
            context,
            max_counter: 0,
            contexts: Rc::default(),
            primary: LeaderSearch::default(),
            pending: SortedMap::new(),
            deadlines: Deadlines::new(),
            dedup: Deduplicator::default(),
            counters: Counters::default(),
            last: None,
            quorums: [None; 3],
        }
    }

    pub(super) fn rebooted(&self) -> Self {
        Self {
            max_counter: self.max_counter,
            contexts: Rc::clone(&self.contexts),
            primary: self.primary,
            pending: self.pending.clone(),
            dedup: self.dedup.rebooted(),
            counters: self.counters,
            quorums: self.quorums,
            ..Self::new(self.context.clone())
        }
    }

    /// Returns the fraction that is left of the most urgent timeout.
    pub(super) fn timeout_left(&self, now: i64) -> Option<f32> {
        self.deadlines.left(now, |_| true)
    }

    /// Returns whether the deadline timer is set for a message that the client still awaits.
    pub(super) fn awaits_message(&self) -> bool {
        self.deadlines.awaited().is_some()
    }

    pub(super) fn step(&mut self, input: Input<'_, Store>, moment: &Moment, out: &mut Out<Store>) {
        let now = moment.monotonic();
        match input {
            // After a restart, each pending operation gets a new timeout.
            Input::Start => {
                let span = self.context.settings.timeout;
                for (number, pending) in self.pending.iter_mut() {
                    pending.deadline = self.deadlines.set(now, span, (number, false));
                    pending.hint_deadline = None;
                }
            }
            Input::Request(op) => self.begin(op, moment, out),
            Input::Timer(Timer::Deadline) => {
                let now = self.deadlines.fired(now);
                while let Some((number, is_hint_deadline)) = self.deadlines.due(now) {
                    if is_hint_deadline {
                        self.use_fallbacks(number, now, out);
                    } else {
                        self.time_out(number, out);
                    }
                }
            }
            Input::Message { from, msg } => match msg.msg {
                Msg::Value { op, .. } if self.context.settings.vectors() => {
                    self.on_vector_read_reply(from.sender(), op, msg, out);
                }
                Msg::Value { op, stored } => {
                    self.on_read_reply(from.sender(), op, stored, now, out);
                }
                Msg::Ack { op, home } => self.on_ack(home, op, out),
                Msg::Redirect { op, primary } => self.on_redirect(primary, op, out),
                _ => {}
            },
            _ => return,
        }
        self.deadlines.arm(now, Timer::Deadline, out);
    }

    /// Starts an operation with a read phase, unless it is a write that needs none [21].
    fn begin(&mut self, op: Op, moment: &Moment, out: &mut Out<Store>) {
        let now = moment.monotonic();
        let settings = Rc::clone(&self.context.settings);
        let deadline = self
            .deadlines
            .set(now, settings.timeout, (op.number, false));
        // In a sloppy quorum, a write waits only until the hint timeout to learn the current
        // version.
        let hint_timeout = settings.hint.filter(|_| settings.read_first && !op.read);
        let pending = Pending {
            op,
            stored: None,
            targets: Rc::new([]),
            responses: Vec::new(),
            clock: None,
            reply_siblings: Vec::new(),
            siblings: Siblings::default(),
            deadline,
            hint_deadline: hint_timeout
                .map(|span| self.deadlines.set(now, span, (op.number, true))),
            read_from: 0,
            redirects: 0,
        };
        self.pending.insert(op.number, pending);
        if settings.primary {
            self.send_to_primary(op, out);
        } else if op.read || settings.read_first {
            self.send_reads(op, out);
        } else {
            let stored = match settings.versioning {
                Versioning::Counter => self.next_version(op),
                Versioning::Timestamp => versioned(op, timestamp(moment)),
                Versioning::Vector => self.next_vector(op),
            };
            self.write(op, stored, now, out);
        }
    }

    /// Returns the value that `op` writes, with a version higher than any that this client has seen
    /// [21].
    fn next_version(&mut self, op: Op) -> Stored {
        self.max_counter += 1;
        versioned(op, self.max_counter)
    }

    /// Returns the replicas to contact: all of them, or with the setting `exact`, a random `count`
    /// of them [20]. `phase` makes the choice differ between reading and writing.
    fn choose_targets(&self, op: Op, count: u16, phase: u64) -> Rc<[NodeId]> {
        let mut replicas: Vec<usize> = (0..self.context.settings.replicas.into()).collect();
        if self.context.settings.exact {
            // Sort by a hash to shuffle the replicas, keep the first `count`, and restore the node
            // order.
            replicas = by(replicas, &|node| {
                [
                    mix(op.random_bits ^ mix((phase << 16) | (node as u64 + 1))),
                    0,
                ]
            });
            replicas.truncate(count.into());
            replicas = by(replicas, &|node| [node as u64, 0]);
        }
        replicas
            .into_iter()
            .map(|node| NodeId(node as u16))
            .collect()
    }

    fn send_reads(&mut self, op: Op, out: &mut Out<Store>) {
        let targets = self.choose_targets(op, self.context.settings.r, 0);
        out.record_rule(rules::ASK, label(op));
        for replica in targets.iter() {
            out.send(*replica, Msg::Read { op }.into());
        }
        if let Some(pending) = self.pending.get_mut(op.number) {
            pending.targets = targets;
        }
    }

    /// Starts the write phase of an operation: sends `stored` to the replicas, and restarts the
    /// hint timeout.
    fn write(&mut self, op: Op, stored: Stored, now: i64, out: &mut Out<Store>) {
        let targets = self.choose_targets(op, self.context.settings.w, 1);
        if !op.read {
            out.record_rule(rules::WRITE, label(op));
        }
        let Some(pending) = self.pending.get_mut(op.number) else {
            return;
        };
        for replica in targets.iter() {
            let sequence = self.dedup.next(*replica);
            let msg = Msg::Write {
                op,
                stored,
                sequence,
            };
            out.send(
                *replica,
                Packet::with_clock(msg, op.key, stored, pending.clock.as_ref()),
            );
        }
        if let Some(hint_deadline) = pending.hint_deadline {
            self.deadlines.cancel(hint_deadline, (op.number, true));
        }
        let hint_deadline = self.context.settings.hint.map(|span| {
            let key = (op.number, true);
            self.deadlines.set(now, span, key)
        });
        pending.targets = targets;
        pending.responses = Vec::new();
        pending.stored = Some(stored);
        pending.hint_deadline = hint_deadline;
    }

    /// Handles a read reply. Once R replies have arrived, the newest wins, and the operation
    /// completes or goes on to its write phase [20].
    fn on_read_reply(
        &mut self,
        from: NodeId,
        op: Op,
        stored: Option<Stored>,
        now: i64,
        out: &mut Out<Store>,
    ) {
        let settings = Rc::clone(&self.context.settings);
        let Some(pending) = self
            .pending
            .get_mut(op.number)
            .filter(|pending| pending.stored.is_none())
        else {
            return;
        };
        if pending.responses.iter().any(|(node, _)| *node == from) {
            return;
        }
        pending.responses.push((from, stored));
        // The primary's reply alone completes a read.
        if settings.primary {
            return self.complete(op, stored, 1, out);
        }
        let count = pending.responses.len();
        let waits_for_all = skips!(
            self.context,
            flaw::ALL_OR_NOTHING,
            (settings.r..settings.replicas).contains(&(count as u16)),
            [op = &op, count, all = settings.replicas]
        );
        let quorum = if waits_for_all {
            settings.replicas
        } else {
            settings.r
        };
        if pending.responses.len() < usize::from(quorum) {
            return;
        }
        // The read quorum is complete. A write now takes a higher version, whereas a read may
        // repair replicas or write its result back.
        let replies = std::mem::take(&mut pending.responses);
        pending.read_from = members(&replies);
        out.record_rule(rules::NEWEST, label(op));
        let newest = self.newest(op, &replies);
        let counter = newest.map_or(0, |stored| stored.version.counter);
        self.max_counter = if self.context.flawed(flaw::NUMBER_AGAIN) {
            counter
        } else {
            self.max_counter.max(counter)
        };
        if !op.read {
            let stored = self.next_version(op);
            return self.write(op, stored, now, out);
        }
        let Some(newest) = newest else {
            return self.complete_read(op, None, replies, out);
        };
        if settings.repair {
            self.repair(op, newest, &replies, out);
        }
        if settings.write_back {
            out.record_rule(rules::HAND_ON, label(op));
            return self.write(op, newest, now, out);
        }
        self.complete_read(op, Some(newest), replies, out);
    }

    /// Returns the highest version among the replies.
    fn newest(&self, op: Op, replies: &[(NodeId, Option<Stored>)]) -> Option<Stored> {
        let rank = |stored| self.context.settings.rank(stored);
        // The first reply and the two senders are needed only for the injected bug `FIRST_WINS`.
        let (other, newest) = *replies.iter().max_by_key(|(_, stored)| stored.map(rank))?;
        let (from, first) = *replies.first()?;
        let counter = |stored: Option<Stored>| stored.map_or(0, |stored| stored.version.counter);
        let takes_first = skips!(
            self.context,
            flaw::FIRST_WINS,
            first != newest,
            [
                op = &op,
                from,
                other,
                old = counter(first),
                new = counter(newest)
            ]
        );
        if takes_first { first } else { newest }
    }

    /// Completes a read, and keeps its replies for display.
    fn complete_read(
        &mut self,
        op: Op,
        newest: Option<Stored>,
        replies: Vec<(NodeId, Option<Stored>)>,
        out: &mut Out<Store>,
    ) {
        self.complete(op, newest, replies.len() as u32, out);
        if let Some((last, _)) = &mut self.last {
            last.responses = replies;
        }
    }

    /// Read repair: sends the newest version to the stale replicas of the quorum [22].
    fn repair(
        &mut self,
        op: Op,
        newest: Stored,
        replies: &[(NodeId, Option<Stored>)],
        out: &mut Out<Store>,
    ) {
        let stale = replies.iter().filter(|(_, stored)| *stored != Some(newest));
        let stale: Vec<NodeId> = stale.map(|(node, _)| *node).collect();
        if stale.is_empty() {
            return;
        }
        out.record_rule(rules::REPAIR, label(op));
        self.counters.repairs += stale.len() as u64;
        for node in stale {
            let updates = Rc::new([(op.key, newest)]);
            out.send(node, Msg::Repair { updates }.into());
        }
    }

    /// Handles a write acknowledgement from a replica or its fallback.
    fn on_ack(&mut self, home: NodeId, op: Op, out: &mut Out<Store>) {
        let settings = &self.context.settings;
        let quorum = if settings.primary {
            1
        } else {
            usize::from(settings.w)
        };
        let Some(pending) = self
            .pending
            .get_mut(op.number)
            .filter(|pending| pending.stored.is_some())
        else {
            return;
        };
        if !pending.responses.iter().any(|(node, _)| *node == home) {
            pending.responses.push((home, None));
        }
        let count = pending.responses.len();
        let all = usize::from(settings.replicas);
        let skips = |rule, matters: bool| {
            skips!(
                self.context,
                rule,
                matters,
                [op = &op, count, all, needed = quorum]
            )
        };
        // The injected bugs lower the quorum by one, or raise it to all replicas.
        let quorum = match quorum {
            some if skips(flaw::TOO_FEW, count + 1 == some) => (some - 1).max(1),
            some if skips(flaw::ALL_OR_NOTHING, (some..all).contains(&count)) => all,
            some => some,
        };
        if pending.responses.len() >= quorum {
            let stored = pending.stored;
            let by = pending.responses.len() as u32;
            out.record_rule(rules::ENOUGH, label(op));
            self.complete(op, stored, by, out);
        }
    }

    /// Handles the hint timeout: sends a hinted write to a fallback for each replica that has not
    /// acked. A write still in its read phase proceeds with the replies so far [23].
    fn use_fallbacks(&mut self, number: u32, now: i64, out: &mut Out<Store>) {
        let Some(pending) = self.pending.get_mut(number) else {
            return;
        };
        pending.hint_deadline = None;
        let op = pending.op;
        // The write is still in its read phase, so choose a version from the replies so far.
        let Some(stored) = pending.stored else {
            let replies = pending.responses.iter().filter_map(|(_, stored)| *stored);
            let counters = replies.map(|stored| stored.version.counter);
            self.max_counter = counters.fold(self.max_counter, u32::max);
            out.record_rule(rules::NO_VERSION, label(op));
            let stored = self.next_version(op);
            return self.write(op, stored, now, out);
        };
        let settings = &self.context.settings;
        let unacked = |home: &&NodeId| !pending.responses.iter().any(|(node, _)| node == *home);
        let unacked: Vec<NodeId> = pending.targets.iter().filter(unacked).copied().collect();
        if unacked.is_empty() {
            return;
        }
        out.record_rule(rules::STAND_IN, label(op));
        // The fallbacks, whose node IDs follow those of the replicas, are used in turn.
        for (index, home) in (0..).zip(unacked) {
            let fallback = NodeId(settings.replicas + index % settings.fallbacks.max(1));
            let msg = Msg::Hint { op, stored, home };
            out.send(
                fallback,
                Packet::with_clock(msg, op.key, stored, pending.clock.as_ref()),
            );
        }
    }

    /// Fails an operation at its timeout; a write may still have taken effect.
    fn time_out(&mut self, number: u32, out: &mut Out<Store>) {
        let Some(pending) = self.pending.remove(number) else {
            return;
        };
        if let Some(hint_deadline) = pending.hint_deadline {
            self.deadlines.cancel(hint_deadline, (number, true));
        }
        if self.context.settings.primary {
            // The primary may have failed, so try another replica next [24].
            self.primary.try_next(self.context.settings.replicas);
        }
        self.counters.failed += 1;
        out.record_rule(rules::GIVE_UP, label(pending.op));
        out.claim(Claim::Failed {
            op: pending.op,
            degraded: false,
        });
        self.last = Some((pending, Outcome::TimedOut));
    }

    /// Completes an operation with the value that it read or wrote. `by` is the number of replicas
    /// that answered.
    fn complete(&mut self, op: Op, stored: Option<Stored>, by: u32, out: &mut Out<Store>) {
        let Some(pending) = self.pending.remove(op.number) else {
            return;
        };
        self.deadlines.cancel(pending.deadline, (op.number, false));
        if let Some(hint_deadline) = pending.hint_deadline {
            self.deadlines.cancel(hint_deadline, (op.number, true));
        }
        self.primary.confirm(self.primary.presumed());
        self.counters.completed += 1;
        let siblings_flag = if pending.siblings.all().len() > 1 {
            SIBLINGS
        } else {
            0
        };
        let quorum = |members| {
            Some(Quorum {
                number: op.number,
                members,
                stored,
            })
        };
        let [read, write, earlier] = self.quorums;
        self.quorums = if op.read {
            [quorum(pending.read_from), write, earlier]
        } else {
            [read, quorum(members(&pending.responses)), write]
        };
        self.last = Some((pending, Outcome::Done(stored)));
        let result = match (op.read, stored) {
            (false, _) => write_id(op.client, op.number),
            (true, Some(stored)) => write_id(stored.write.0, stored.write.1) | siblings_flag,
            (true, None) => 0,
        };
        let early = false;
        out.claim(Claim::Answered {
            op,
            result,
            by,
            early,
        });
    }

    /// Returns the oldest pending operation's progress towards its quorum.
    fn votes(&self) -> Option<Votes> {
        let settings = &self.context.settings;
        let pending = self.pending.values().next()?;
        let (kind, needed) = match pending.stored {
            _ if settings.primary => return None,
            Some(_) => ("ack", settings.w),
            None => ("value", settings.r),
        };
        Some(Votes {
            kind,
            held: pending.responses.len() as u32,
            needed: needed.into(),
        })
    }

    pub(super) fn summary(&self) -> NodeSummary {
        let writes = self
            .pending
            .values()
            .any(|pending| pending.stored.is_some());
        NodeSummary {
            phase: match (self.pending.is_empty(), writes) {
                (true, _) => text!("idle"),
                (false, true) => text!("writing"),
                (false, false) => "reading data",
            },
            votes: self.votes(),
            done: self.counters.completed,
            waiting: self.pending.len() as u32,
            ..NodeSummary::default()
        }
    }

    pub(super) fn details(&self) -> NodeDetails {
        let settings = &self.context.settings;
        let mut facts = vec![
            counted(text!("answered"), self.counters.completed),
            counted(text!("failed"), self.counters.failed),
            counted("replicas brought up to date", self.counters.repairs),
        ];
        if settings.primary {
            facts.push((
                text!("asks"),
                self.context.membership.name(self.primary.presumed()),
            ));
        }
        NodeDetails {
            summary: self.summary(),
            waiting: op_names(&mut self.pending.values().map(|pending| pending.op)),
            facts,
            ..NodeDetails::default()
        }
    }
}
