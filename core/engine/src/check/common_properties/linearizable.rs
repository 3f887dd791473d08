//! Linearizability of registers, checked as operations complete.
//!
//! Every write has a unique value, so a history is linearizable if and only if each read returns a
//! write that had begun, and no two values must each precede the other (Gibbons & Korach, Testing
//! shared memories, SIAM Journal on Computing 1997).

use super::always;
use super::fresh::{Write, describe_write, operation, overwriter, write_of};
use crate::base::time::Time;
use crate::check::consistency::Operation;
use crate::check::property::{CheckContext, Checker, ClaimFilter, Property, Witness};
use crate::model::protocol::{Claim, NodeId, Op};
use crate::text;
use crate::text::template::{Fields, say};
use litemap::LiteMap;
use std::rc::Rc;

/// The linearizability property, for systems whose reads return a
/// [`write_id`](crate::check::consistency::write_id). Each system supplies its own guarantee.
pub const ATOMIC: Property = Property {
    name: text!("atomic"),
    title: text!("Linearizability"),
    description: "Each read and write appears to take effect at one instant between its invocation and its \
        response: once a read returns a new value, no later read returns the old one.",
    source: "Herlihy & Wing, Linearizability: a correctness condition for concurrent objects, TOPLAS 1990",
    severity: 6,
    guarantee: always,
    claims: &[ClaimFilter::Answered],
    checker: |_| Box::new(Linearizability::default()),
};

/// The number of older values per page. Snapshots of the checker share their pages.
const PAGE: usize = 64;

/// The checker of [`ATOMIC`], which holds the values that each key has had.
#[derive(Clone, Debug, Default)]
struct Linearizability {
    keys: LiteMap<u32, Rc<KeyValues>>,
}

/// All values of one key, in the order in which they were last written or read.
///
/// An entry in a page is never changed. Instead, a later entry for the same value supersedes it.
#[derive(Clone, Debug, Default)]
struct KeyValues {
    pages: Vec<Rc<[ValueInterval]>>,
    recent: Vec<ValueInterval>,
}

/// A value, and the bounds that its write and its reads set on when it was current.
#[derive(Clone, Copy, Debug)]
struct ValueInterval {
    /// The write that stored the value, or `None` for the initial value, which precedes all others.
    write: Option<Write>,
    /// The time of the earliest response, and its client unless that operation took no time.
    first: (Time, Option<NodeId>),
    /// The time of the latest invocation, and its client.
    last: (Time, NodeId),
    /// The time of the latest response.
    seen: Time,
}

impl ValueInterval {
    /// Returns the bounds that a single operation sets. An operation without a response is taken to
    /// have had its effect by `now`.
    fn of(write: Option<Write>, operation: &Operation, now: Time) -> Self {
        let took_time = operation.returned.is_some_and(|at| at > operation.called);
        Self {
            write,
            first: (
                operation.returned.unwrap_or(now),
                took_time.then_some(operation.client),
            ),
            last: (operation.called, operation.client),
            seen: now,
        }
    }

    /// Combines these bounds with those from a later operation on the same value.
    fn merge(self, later: Self) -> Self {
        let is_invoked_later = later.last.0 >= self.last.0;
        Self {
            last: if is_invoked_later {
                later.last
            } else {
                self.last
            },
            seen: later.seen,
            ..self
        }
    }

    /// Returns whether this value must have been current before `other`.
    fn before(&self, other: &Self) -> bool {
        let ended = self.first.0;
        let (began, client) = other.last;
        // A client's operations are ordered even if one begins at the instant when the previous
        // ends.
        let is_program_order = ended == began && self.first.1 == Some(client);
        self.write.is_none() || ended < began || is_program_order
    }
}

impl KeyValues {
    /// Returns the entries that were written or read at or after `instant`, latest first.
    fn since(&self, instant: Time) -> impl Iterator<Item = &ValueInterval> {
        let entries = self.pages.iter().flat_map(|page| page.iter());
        let entries = entries.chain(&self.recent).rev();
        entries.take_while(move |interval| interval.seen >= instant)
    }

    /// Adds a completed operation on the value that `origin` wrote, or on the initial value if
    /// `origin` is `None`.
    ///
    /// Returns another value that would have to come both before and after this value, if there is
    /// one.
    fn add(
        &mut self,
        operation: &Operation,
        origin: Option<&Operation>,
        now: Time,
    ) -> Option<ValueInterval> {
        let write = origin.map(|write| (write.client, write.number));
        let new_bounds = ValueInterval::of(write, operation, now);
        // Merge the operation's bounds into those of its value. A value without an entry starts
        // from the bounds of its write.
        let written_at = origin.map_or(Time::ZERO, |write| write.called);
        let stored = self
            .since(written_at)
            .find(|interval| interval.write == write)
            .copied();
        let interval =
            stored.unwrap_or_else(|| ValueInterval::of(write, origin.unwrap_or(operation), now));
        let interval = interval.merge(new_bounds);
        // Look for a conflict. Only a value that was written or read since this value's earliest
        // response can follow this value.
        let current_by = origin.map_or(Time::ZERO, |_| interval.first.0);
        let conflict = |other: &&ValueInterval| {
            other.write != write && other.before(&interval) && interval.before(other)
        };
        let conflict = self.since(current_by).find(conflict).copied();
        // Make the interval the newest entry, and move the oldest entries into a page once enough
        // have gathered.
        self.recent.retain(|other| other.write != write);
        self.recent.push(interval);
        if self.recent.len() >= 2 * PAGE {
            self.pages.push(self.recent.drain(..PAGE).collect());
        }
        conflict
    }
}

/// A sentence template that says what is wrong with a read, and the other value that shows the
/// problem.
type BadRead = (&'static str, Option<Write>);

impl Linearizability {
    /// Adds a completed operation that wrote or read `value`. Returns what is wrong with it, if it
    /// is a read that violates linearizability.
    fn add(&mut self, op: Op, value: Option<Write>, context: &CheckContext<'_>) -> Option<BadRead> {
        let find = |id| operation(context.event_log, id, context.now);
        let completed = find((op.client, op.number))?;
        let origin = value.and_then(find);
        let origin = origin.filter(|write| write.writes && write.key == op.key);
        if value.is_some() && origin.is_none() {
            let template = "{who} read a value with {op} that no client had written to that key";
            return Some((template, None));
        }
        if !self.keys.contains_key(&op.key) {
            self.keys.insert(op.key, Rc::default());
        }
        let values = Rc::make_mut(self.keys.get_mut(&op.key)?);
        let conflict = values.add(&completed, origin.as_ref(), context.now);
        // The response to a write sets no bound that its invocation had not set.
        if !op.read {
            return None;
        }
        // Without a conflict between values, a client's own order may still show that the value was
        // overwritten.
        let other = match conflict {
            Some(other) => other.write,
            None => Some(overwriter(context, op, value, None)?),
        };
        let template = match (value, other) {
            (Some(_), Some(_)) => {
                "{who} read {value} with {op}, although {other} was written or read after {value}, and had \
                    taken effect before this read began"
            }
            (None, _) => {
                "{who} read the initial value with {op}, although {other} had taken effect before this \
                    read began"
            }
            // The read of the initial value is the one at fault, and has its own witness.
            (_, None) => return None,
        };
        Some((template, other))
    }
}

impl Checker for Linearizability {
    fn boxed(&self) -> Box<dyn Checker> {
        Box::new(self.clone())
    }

    fn claim(&mut self, claim: &Claim, context: &mut CheckContext<'_>) {
        let Claim::Answered { op, result, .. } = claim else {
            return;
        };
        let value = if op.read {
            write_of(*result)
        } else {
            Some((op.client, op.number))
        };
        let Some((template, other)) = self.add(*op, value, context) else {
            return;
        };
        let fields = Fields::new(&context.membership)
            .node("who", op.client)
            .text("op", op.to_string())
            .text("value", describe_write(value))
            .text("other", describe_write(other));
        context.breaks.push(Witness {
            at: context.now,
            nodes: vec![op.client],
            sequence: 0,
            values: vec![describe_write(value), describe_write(other)],
            says: say(template, &fields).text,
        });
    }
}
