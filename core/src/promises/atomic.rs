//! Once somebody has read a new value, nobody reads the old one any more.

use super::always;
use super::fresh::{Write, times, told, write_of};
use crate::promise::{Hearing, Hears, Judge, Promise, Witness};
use crate::protocol::Claim;
use crate::say::{Fields, say};
use crate::text;
use crate::time::Time;
use litemap::LiteMap;

/// For systems whose reads return what [`name_of`](crate::consistency::name_of) calls a write. Each
/// says when theory gives it.
pub const ATOMIC: Promise = Promise {
    name: text!("atomic"),
    says: "Each read and write appears to take effect at one instant between its invocation and its \
        response: once a read returns a new value, no later read returns the old one.",
    source: "Herlihy & Wing, Linearizability: a correctness condition for concurrent objects, TOPLAS 1990",
    gravity: 6,
    given: always,
    hears: &[Hears::Answered],
    judge: |_| Box::new(Atomic::default()),
};

/// So many of a key's newest values are held against each other.
const MOST: usize = 8;

/// By key, when each of its values was there at least.
#[derive(Clone, Debug, Default)]
struct Atomic {
    values: LiteMap<u32, Vec<Held>>,
}

/// A value: it was there when something about it ended first, and when something was asked last.
#[derive(Clone, Copy, Debug)]
struct Held {
    write: Option<Write>,
    first: Time,
    last: Time,
}

impl Held {
    /// Whether this value must have been there before the other.
    fn before(&self, other: &Self) -> bool {
        self.first < other.last
    }
}

impl Judge for Atomic {
    fn boxed(&self) -> Box<dyn Judge> {
        Box::new(self.clone())
    }

    fn claim(&mut self, claim: &Claim, hearing: &mut Hearing<'_>) {
        let Claim::Answered { op, result, .. } = claim else {
            return;
        };
        let (now, own) = (hearing.now, (op.client, op.number));
        let write = if op.read {
            write_of(*result)
        } else {
            Some(own)
        };
        let began = times(hearing.chronicle, own, now).map_or(now, |(began, _)| began);
        if !self.values.contains_key(&op.key) {
            self.values.insert(op.key, Vec::new());
        }
        let Some(values) = self.values.get_mut(&op.key) else {
            return;
        };
        let known = values.iter().position(|held| held.write == write);
        let mut held = match known {
            Some(place) => values.remove(place),
            None => {
                // One that was let go: it was there when its write ended, at the latest.
                let wrote = write.and_then(|write| times(hearing.chronicle, write, now));
                let (called, ended) = wrote.unwrap_or((Time::ZERO, Some(Time::ZERO)));
                Held {
                    write,
                    first: ended.unwrap_or(now),
                    last: called,
                }
            }
        };
        held.first = held.first.min(now);
        held.last = held.last.max(began);
        let torn = values
            .iter()
            .find(|other| other.before(&held) && held.before(other));
        if let Some(other) = torn {
            let fields = Fields::new(&hearing.cast)
                .node("who", op.client)
                .text("op", op.to_string())
                .text("value", told(write))
                .text("other", told(other.write));
            hearing.breaks.push(Witness {
                at: now,
                nodes: vec![op.client],
                sequence: 0,
                values: vec![told(write), told(other.write)],
                says: say(
                    "{op} of {who} requires {value} to come both before and after {other}",
                    &fields,
                )
                .text,
            });
        }
        values.push(held);
        if values.len() > MOST {
            values.remove(0);
        }
    }
}
