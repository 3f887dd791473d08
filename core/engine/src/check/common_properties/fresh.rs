//! Checks for stale reads: no read may return a value that was overwritten before the read began.
//!
//! A read's result identifies the write that it saw. When a read completes, the checker looks for a
//! newer write that began after the seen write had completed, and that was itself acknowledged
//! before the read began.

use super::always;
use crate::base::time::{Span, Time};
use crate::check::consistency::{Operation, value_of};
use crate::check::property::{CheckContext, Checker, ClaimFilter, Property, Witness};
use crate::model::protocol::{Claim, NodeId, Op};
use crate::text;
use crate::text::template::{Fields, say};
use crate::trace::event_log::EventLog;
use litemap::LiteMap;

/// The property that no read is stale, for systems whose reads return a
/// [`write_id`](crate::check::consistency::write_id).
///
/// Each system supplies its own guarantee and the longest duration of a read.
pub const FRESH: Property = Property {
    name: text!("fresh"),
    title: text!("No stale reads"),
    description: "No read returns a value that an acknowledged write had overwritten before the read began.",
    source: "Lamport, On interprocess communication, Distributed Computing 1986 (regular registers)",
    severity: 8,
    guarantee: always,
    claims: &[ClaimFilter::Answered],
    checker: |_| Fresh::checker(Span::MAX),
};

/// A write, identified by its client and request number.
pub type Write = (NodeId, u32);

/// Returns the write that a result identifies, or `None` for the initial value.
pub fn write_of(result: u64) -> Option<Write> {
    let value = value_of(result);
    // The ID holds the client in its high 32 bits, and the request's number in its low 32 bits.
    (value > 0).then_some((NodeId((value >> 32) as u16), value as u32))
}

/// Returns an operation's invocation time, and its response time if it has completed by `now`.
pub fn times(event_log: &EventLog, id: Write, now: Time) -> Option<(Time, Option<Time>)> {
    let (client, number) = id;
    let requests = event_log.requests.get(client.index())?;
    let request = requests.get((number as usize).checked_sub(1)?)?;
    let answered = request.response.filter(|(at, _)| *at <= now);
    Some((request.at, answered.map(|(at, _)| at)))
}

/// Looks up an operation by its client and number, as far as it is known at `now`.
pub(super) fn operation(event_log: &EventLog, id: Write, now: Time) -> Option<Operation> {
    let (client, number) = id;
    let requests = event_log.requests.get(client.index())?;
    let request = requests.get((number as usize).checked_sub(1)?)?;
    (request.at <= now).then(|| Operation::of(request, now))
}

/// Returns an acknowledged write that overwrote `value` before `read` began, if there is one.
///
/// Three candidates are tried. The first is `latest`. The other two are writes that a client's own
/// order can put in between: the reader's previous operation, and the writer's next operation.
pub(super) fn overwriter(
    context: &CheckContext<'_>,
    read: Op,
    value: Option<Write>,
    latest: Option<Write>,
) -> Option<Write> {
    let find = |id| operation(context.event_log, id, context.now);
    let read = find((read.client, read.number))?;
    let observed_write = match value {
        Some(write) => Some(find(write)?),
        None => None,
    };
    let candidates = [
        latest,
        Some((read.client, read.number.saturating_sub(1))),
        value.map(|(client, number)| (client, number.saturating_add(1))),
    ];
    // A write that was never acknowledged may take effect at any time, so nothing overwrites it.
    let overwrites = |newer: Operation| {
        let precedes_read = newer.writes && newer.key == read.key && newer.before(&read);
        precedes_read && observed_write.is_none_or(|observed_write| observed_write.before(&newer))
    };
    let mut candidates = candidates.into_iter().flatten();
    candidates.find(|id| find(*id).is_some_and(overwrites))
}

/// Formats a write for use in a sentence.
pub fn describe_write(write: Option<Write>) -> String {
    match write {
        Some((client, number)) => Op::plain(client, number, false).to_string(),
        None => text!("nothing").into(),
    }
}

/// The checker of [`FRESH`].
///
/// For each key, it keeps the acknowledged writes in order of completion, omitting any write that
/// began no later than one already kept.
#[derive(Clone, Debug)]
pub struct Fresh {
    done: LiteMap<u32, Vec<CompletedWrite>>,
    /// How long a write is kept. A read that takes longer than this must search the event log.
    longest: Span,
}

/// The write that began last among those that had completed by `ended`.
#[derive(Clone, Copy, Debug)]
struct CompletedWrite {
    ended: Time,
    began: Time,
    write: Write,
}

impl Fresh {
    /// Creates a checker for a system whose reads rarely take longer than `longest`.
    pub fn checker(longest: Span) -> Box<dyn Checker> {
        let done = LiteMap::new();
        Box::new(Self { done, longest })
    }

    /// Records an acknowledged write.
    fn record_write(&mut self, op: Op, began: Time, now: Time) {
        if !self.done.contains_key(&op.key) {
            self.done.insert(op.key, Vec::new());
        }
        let Some(completed) = self.done.get_mut(&op.key) else {
            return;
        };
        // A write that began no later than the last kept write adds nothing.
        if completed.last().is_some_and(|last| last.began >= began) {
            return;
        }
        completed.push(CompletedWrite {
            ended: now,
            began,
            write: (op.client, op.number),
        });
        // Forget the writes that are too old to matter, except the newest of them.
        let old = |completed: &CompletedWrite| completed.ended + self.longest < now;
        let old = completed.iter().take_while(|write| old(write)).count();
        completed.drain(..old.saturating_sub(1));
    }

    /// Returns the write to `key` that began last, among those acknowledged before `instant`.
    fn latest(&self, key: u32, instant: Time, context: &CheckContext<'_>) -> Option<Write> {
        let done = self.done.get(&key)?;
        let ended_before = done.partition_point(|write| write.ended < instant);
        // The list has the answer if a kept write ended before the instant, or if the instant is
        // too recent for anything to have been forgotten.
        if ended_before > 0 || instant + self.longest >= context.now {
            return Some(done[ended_before.checked_sub(1)?].write);
        }
        // The read was so slow that the answer may have been forgotten, so search the event log.
        let requests = context.event_log.requests.iter().flatten();
        let writes = requests.filter(|request| request.op.key == key && !request.op.read);
        let acknowledged =
            writes.filter(|request| request.response.is_some_and(|(at, _)| at < instant));
        let latest_begun = acknowledged.max_by_key(|request| request.at)?;
        Some((latest_begun.op.client, latest_begun.op.number))
    }
}

impl Checker for Fresh {
    fn boxed(&self) -> Box<dyn Checker> {
        Box::new(self.clone())
    }

    fn claim(&mut self, claim: &Claim, context: &mut CheckContext<'_>) {
        let Claim::Answered { op, result, .. } = claim else {
            return;
        };
        let now = context.now;
        let op_times = times(context.event_log, (op.client, op.number), now);
        let began = op_times.map_or(now, |(began, _)| began);
        if !op.read {
            return self.record_write(*op, began, now);
        }
        let observed_write = write_of(*result);
        let latest = self.latest(op.key, began, context);
        let Some(newer) = overwriter(context, *op, observed_write, latest) else {
            return;
        };
        let fields = Fields::new(&context.membership)
            .node("who", op.client)
            .text("op", op.to_string())
            .maybe(
                "old",
                observed_write
                    .is_some()
                    .then(|| describe_write(observed_write)),
            )
            .text("new", describe_write(Some(newer)));
        let template = match observed_write {
            Some(_) => "{who} read {old} with {op}, although {new} had already overwritten it",
            None => "{who} read the initial value with {op}, although {new} had already completed",
        };
        context.breaks.push(Witness {
            at: now,
            nodes: vec![op.client],
            sequence: 0,
            values: vec![describe_write(observed_write), describe_write(Some(newer))],
            says: say(template, &fields).text,
        });
    }
}
