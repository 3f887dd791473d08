//! A server, which processes one request per core and rejects requests when its queue is full [14].
//!
//! All CPU work shares one first-come, first-served queue: requests, other servers' state updates,
//! and booting. After processing a request, the server calls an external provider if there is one,
//! and then replies.
//!
//! A request can also be a remote procedure call that changes a balance. An optional duplicate
//! table then lets the server answer a retry without executing the call again.
//!
//! Bracketed numbers in comments refer to the rules in `docs/systems/service.md`.

pub(crate) mod account;
mod provider_calls;

use super::cores::Cores;
use super::{Msg, NodeContext, SERVERS, Service, Timer, flaw, label, rules};
use account::{Account, Write};
use provider_calls::Calls;
use quorumscope_engine::base::time::Span;
use quorumscope_engine::model::protocol::{
    Claim, DiskState, Input, Moment, NodeDetails, NodeId, NodeSummary, Op, Out, counted,
};
use quorumscope_engine::shared::deadlines::Deadlines;
use quorumscope_engine::shared::deduplication::Deduplicator;
use quorumscope_engine::skips;
use quorumscope_engine::text;

pub(super) use account::{Procedure, Storage};
pub(super) use provider_calls::Breaker;

/// A request at a server.
#[derive(Clone, Copy, Debug)]
pub(super) struct Job {
    /// The node to reply to: the load balancer, or the client if it sent the request directly.
    pub(super) requester: NodeId,
    /// The requester's identifier for this request: a load balancer's job number, or a client's
    /// attempt number.
    pub(super) id: u32,
    pub(super) op: Op,
    work: Span,
    /// The request's arrival time, by the server's clock.
    arrived_at: i64,
}

/// A unit of CPU work.
#[derive(Clone, Copy, Debug)]
pub(super) enum Task {
    /// Processes a request.
    Serve(Job),
    /// Applies another server's state update, direct or relayed [17].
    ApplyUpdate { op: Op, direct: bool },
    /// Boots this server at the request of the given load balancer, which is scaling out [18].
    Boot(NodeId),
}

/// The state of a server: its cores and queue, its provider calls and its application state.
#[derive(Clone, Debug)]
pub struct Server {
    pub(super) context: NodeContext,
    pub(super) cores: Cores<Task>,
    pub(super) calls: Calls,
    deadlines: Deadlines<u32>,
    dedup: Deduplicator,
    pub(super) account: Account,
    /// The retries that wait for a call in progress [22].
    retries: Vec<Job>,
    pub(super) counters: Counters,
}

/// A server's statistics, which survive a restart.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Counters {
    pub(super) processed: u64,
    pub(super) rejected: u64,
    pub(super) dropped: u64,
}

impl Server {
    pub(super) fn new(context: NodeContext) -> Self {
        Self {
            cores: Cores::new(context.settings.cores),
            calls: Calls::new(context.membership.count(super::PROVIDERS)),
            context,
            deadlines: Deadlines::new(),
            dedup: Deduplicator::default(),
            account: Account::default(),
            retries: Vec::new(),
            counters: Counters::default(),
        }
    }

    pub(super) fn rebooted(&self, disk: DiskState) -> Self {
        Self {
            calls: self.calls.rebooted(),
            // As with TCP, a duplicate of a message from before the crash is not accepted.
            dedup: self.dedup.clone(),
            account: self.account.recovered(disk),
            counters: self.counters,
            ..Self::new(self.context.clone())
        }
    }

    /// Returns the fraction that is left of the server's most urgent timeout.
    pub(super) fn timeout_left(&self, now: i64) -> Option<f32> {
        self.deadlines.left(now, |_| true)
    }

    /// Returns whether the deadline timer is set for a provider's reply that the server still
    /// awaits.
    pub(super) fn awaits_message(&self) -> bool {
        self.deadlines.awaited().is_some()
    }

    pub(super) fn step(
        &mut self,
        input: Input<'_, Service>,
        moment: &Moment,
        out: &mut Out<Service>,
    ) {
        let now = moment.local();
        match input {
            Input::Message { from, msg } => self.on_message(from.sender(), msg, now, out),
            Input::Done(timer) => {
                if let Some(task) = self.cores.finish(timer) {
                    self.on_work_done(task, now, out);
                }
                self.start_waiting(now, out);
            }
            Input::Timer(Timer::Deadline) => {
                let now = self.deadlines.fired(now);
                while let Some(call) = self.deadlines.due(now) {
                    self.on_call_timeout(call, now, out);
                }
            }
            _ => return,
        }
        self.deadlines.arm(now, Timer::Deadline, out);
    }

    fn on_message(&mut self, from: NodeId, msg: &Msg, now: i64, out: &mut Out<Service>) {
        let job = |id, op, work| Job {
            requester: from,
            id,
            op,
            work,
            arrived_at: now,
        };
        match *msg {
            Msg::Request {
                op,
                attempt,
                sequence,
            } if self.is_first_copy(from, op, sequence) => {
                self.admit(job(attempt, op, op.work), now, out);
            }
            Msg::Dispatch {
                job: id,
                op,
                work,
                sequence,
            } if self.is_first_copy(from, op, sequence) => self.admit(job(id, op, work), now, out),
            // A running server answers a health check, whatever its load [15].
            Msg::Probe { round } => out.send(from, Msg::Alive { round }),
            Msg::CallReply { call, .. } => self.on_call_reply(call, out),
            Msg::StateUpdate { op, direct } => {
                self.enqueue(Task::ApplyUpdate { op, direct }, now, out);
            }
            Msg::Start if !self.is_booting() => self.enqueue(Task::Boot(from), now, out),
            _ => {}
        }
    }

    fn is_booting(&self) -> bool {
        self.cores.tasks().any(|task| matches!(task, Task::Boot(_)))
    }

    /// Records a message's sequence number, and returns whether the message is not a duplicate.
    fn is_first_copy(&mut self, from: NodeId, op: Op, line: u32) -> bool {
        self.dedup.receive(from, line)
            || skips!(
                self.context,
                flaw::TAKES_COPIES,
                [from, op = &op, number = line]
            )
    }

    /// Admits a request if a core is free or the queue has room [14].
    fn admit(&mut self, job: Job, now: i64, out: &mut Out<Service>) {
        let queued = || {
            let waiting = self.cores.waiting.iter();
            waiting
                .filter(|task| matches!(task, Task::Serve(_)))
                .count()
        };
        let capacity = self.context.settings.queue;
        if let Some(capacity) = capacity
            && !self.cores.has_free_core()
            && queued() >= capacity as usize
        {
            self.counters.rejected += 1;
            out.record_rule(rules::BUSY, label(job.op));
            return reject(job, out);
        }
        self.enqueue(Task::Serve(job), now, out);
    }

    fn enqueue(&mut self, task: Task, now: i64, out: &mut Out<Service>) {
        self.cores.waiting.push_back(task);
        self.start_waiting(now, out);
    }

    /// Starts waiting tasks on free cores, first come, first served [1]. A request takes no core if
    /// it was already executed, is being executed, or has waited too long.
    fn start_waiting(&mut self, now: i64, out: &mut Out<Service>) {
        while self.cores.has_free_core()
            && let Some(task) = self.cores.waiting.pop_front()
        {
            if let Task::Serve(job) = task
                && self.account.current.has_executed(job.op)
            {
                self.resend_reply(job, now, out);
                continue;
            }
            if let Task::Serve(job) = task
                && self.is_in_progress(job.op)
            {
                out.record_rule(rules::AWAIT_CALL, label(job.op));
                self.retries.push(job);
                continue;
            }
            if let Task::Serve(job) = task
                && self.has_expired(&job, now)
            {
                self.counters.dropped += 1;
                out.record_rule(rules::TOO_OLD, label(job.op));
                reject(job, out);
                continue;
            }
            self.cores.start(task, self.service_time(&task), out);
        }
    }

    /// Returns whether the server has a duplicate table and a core is working on this call [22].
    fn is_in_progress(&self, op: Op) -> bool {
        let serves = |task: &Task| matches!(task, Task::Serve(job) if job.op == op);
        self.context.settings.duplicate_table.is_some() && self.cores.running().any(serves)
    }

    /// Returns whether a request has exceeded its maximum queueing time [14].
    fn has_expired(&self, job: &Job, now: i64) -> bool {
        let waited = now.saturating_sub(job.arrived_at).max(0) as u64;
        let settings = &self.context.settings;
        let is_abandoned = self.context.flawed(flaw::DROPS_LATE) && waited > settings.timeout.0;
        is_abandoned || settings.drop_after.is_some_and(|max| waited > max.0)
    }

    /// Returns a task's service time on a core of normal speed.
    pub(super) fn service_time(&self, task: &Task) -> Span {
        match task {
            Task::Serve(job) => job.work,
            Task::ApplyUpdate { .. } => self.context.settings.share_work,
            Task::Boot(_) => self.context.settings.boot,
        }
    }

    /// Carries out the effects of a task that has finished on its core.
    fn on_work_done(&mut self, task: Task, now: i64, out: &mut Out<Service>) {
        match task {
            Task::Serve(job) => {
                self.execute(job.op);
                self.counters.processed += 1;
                out.record_rule(rules::WORKED, label(job.op));
                out.claim(Claim::Worked { op: job.op });
                if self.context.settings.shares_updates {
                    self.share_update(job.op, true, out);
                }
                self.call_provider_or_reply(job, now, out);
                // Answer the retries that arrived while this call was being executed.
                while let Some(index) = self.retries.iter().position(|retry| retry.op == job.op) {
                    let retry = self.retries.remove(index);
                    self.resend_reply(retry, now, out);
                }
            }
            Task::ApplyUpdate { op, direct } => {
                if direct && self.context.settings.relays_updates {
                    out.record_rule(rules::TELL_ON, label(op));
                    self.share_update(op, false, out);
                }
            }
            Task::Boot(balancer) => {
                out.record_rule(rules::READY, super::NO_LABEL);
                out.send(balancer, Msg::Ready);
            }
        }
    }

    /// Applies a call to the balance, and enters it in the duplicate table [21, 22].
    fn execute(&mut self, op: Op) {
        let settings = &self.context.settings;
        let table = settings.duplicate_table;
        let argument = || Procedure::argument(op, &self.context.membership);
        // A read, or a request without a procedure, leaves the balance unchanged, but is still
        // entered in a duplicate table.
        let balance = match settings.procedure.filter(|_| !op.read) {
            None if table.is_none() => return,
            None => self.account.current.balance,
            Some(Procedure::Add) => self.account.current.balance + argument(),
            Some(Procedure::Set) => argument(),
        };
        let entry = table.map(|_| op);
        self.account.write(Write { balance, entry }, table);
    }

    /// Answers a call that is in the duplicate table, without executing it [22].
    fn resend_reply(&mut self, job: Job, now: i64, out: &mut Out<Service>) {
        out.record_rule(rules::RESEND_REPLY, label(job.op));
        self.call_provider_or_reply(job, now, out);
    }

    /// Sends a state update to each other server [17].
    fn share_update(&self, op: Op, direct: bool, out: &mut Out<Service>) {
        let others = self.context.membership.nodes_of(SERVERS).map(NodeId);
        for other in others.filter(|other| *other != self.context.id()) {
            out.send(other, Msg::StateUpdate { op, direct });
        }
    }

    /// Sends a request's result.
    fn reply(&self, job: &Job, degraded: bool, out: &mut Out<Service>) {
        let Job {
            requester, id, op, ..
        } = *job;
        let msg = if self.context.membership.is_client(requester) {
            Msg::Response { op, degraded }
        } else {
            Msg::Result {
                job: id,
                op,
                degraded,
            }
        };
        out.send(requester, msg);
    }

    pub(super) fn summary(&self) -> NodeSummary {
        let work = self
            .cores
            .tasks()
            .map(|task| self.service_time(task).0)
            .sum();
        let calls = self.calls.pending_count() as u32;
        NodeSummary {
            phase: match (self.cores.busy(), calls) {
                (0, 0) => text!("idle"),
                (0, _) => text!("waiting"),
                _ => text!("working"),
            },
            done: self.counters.processed,
            waiting: self.cores.waiting.len() as u32,
            work: Span(work),
            ..NodeSummary::default()
        }
    }

    pub(super) fn details(&self) -> NodeDetails {
        let waiting = self.cores.tasks().filter_map(|task| match task {
            Task::Serve(job) => Some(job.op.to_string()),
            _ => None,
        });
        let mut facts = vec![
            counted("busy cores", self.cores.busy() as u64),
            counted("in the queue", self.cores.waiting.len() as u64),
            counted(text!("worked"), self.counters.processed),
            counted(text!("refused"), self.counters.rejected),
            counted("too old", self.counters.dropped),
        ];
        if self.context.settings.procedure.is_some() {
            facts.push(counted(text!("balance"), self.account.current.balance));
        }
        facts.extend(self.calls.facts());
        NodeDetails {
            summary: self.summary(),
            waiting: waiting.collect(),
            facts,
            ..NodeDetails::default()
        }
    }
}

/// Sends a rejection to the requester.
fn reject(job: Job, out: &mut Out<Service>) {
    let Job {
        requester, id, op, ..
    } = job;
    out.send(requester, Msg::Rejection { op, name: id });
}
