//! Nobody reads what had been replaced before he asked.

use super::always;
use crate::chronicle::Chronicle;
use crate::consistency::value_of;
use crate::promise::{Hearing, Hears, Judge, Promise, Witness};
use crate::protocol::{Claim, NodeId, Op};
use crate::say::{Fields, say};
use crate::text;
use crate::time::{Span, Time};
use litemap::LiteMap;

/// For systems whose reads return what [`name_of`](crate::consistency::name_of) calls a write. Each says
/// when theory gives it, and how long its reads take at most.
pub const FRESH: Promise = Promise {
    name: text!("fresh"),
    says: "No read returns a value that an acknowledged write had overwritten before the read began.",
    source: "Lamport, On interprocess communication, Distributed Computing 1986 (regular registers)",
    gravity: 8,
    given: always,
    hears: &[Hears::Answered],
    judge: |_| Fresh::judge(Span::MAX),
};

/// A write, by its client and its number there.
pub(crate) type Write = (NodeId, u32);

/// The write that a result names; none of what was there at the start.
pub(crate) fn write_of(result: u64) -> Option<Write> {
    let value = value_of(result);
    (value > 0).then_some((NodeId((value >> 32) as u16), value as u32))
}

/// When an operation was asked for, and when it was answered, if it was by now.
pub(crate) fn times(
    chronicle: &Chronicle,
    (client, number): Write,
    now: Time,
) -> Option<(Time, Option<Time>)> {
    let list = chronicle.asked.get(client.index())?;
    let asked = list.get((number as usize).checked_sub(1)?)?;
    let answered = asked.answered.filter(|(at, _)| *at <= now);
    Some((asked.at, answered.map(|(at, _)| at)))
}

/// A write in words.
pub(crate) fn told(write: Option<Write>) -> String {
    match write {
        Some((client, number)) => Op::plain(client, number, false).to_string(),
        None => text!("nothing").into(),
    }
}

/// By key, the writes that were acknowledged: of all up to each, the one that began last.
#[derive(Clone, Debug)]
pub(crate) struct Fresh {
    done: LiteMap<u32, Vec<Done>>,
    /// No read takes longer.
    longest: Span,
}

/// Up to an instant, the write that began last of those that ended.
#[derive(Clone, Copy, Debug)]
struct Done {
    ended: Time,
    began: Time,
    write: Write,
}

impl Fresh {
    /// A judge of a system none of whose reads takes longer than this.
    pub(crate) fn judge(longest: Span) -> Box<dyn Judge> {
        let done = LiteMap::new();
        Box::new(Self { done, longest })
    }

    /// A write was acknowledged.
    fn wrote(&mut self, op: Op, began: Time, now: Time) {
        if !self.done.contains_key(&op.key) {
            self.done.insert(op.key, Vec::new());
        }
        let Some(done) = self.done.get_mut(&op.key) else {
            return;
        };
        if done.last().is_some_and(|last| last.began >= began) {
            return;
        }
        done.push(Done {
            ended: now,
            began,
            write: (op.client, op.number),
        });
        // No read that is still under way began before these.
        let old = |done: &Done| done.ended + self.longest < now;
        let old = done.iter().take_while(|one| old(one)).count();
        done.drain(..old.saturating_sub(1));
    }
}

impl Judge for Fresh {
    fn boxed(&self) -> Box<dyn Judge> {
        Box::new(self.clone())
    }

    fn claim(&mut self, claim: &Claim, hearing: &mut Hearing<'_>) {
        let Claim::Answered { op, result, .. } = claim else {
            return;
        };
        let now = hearing.now;
        let own = times(hearing.chronicle, (op.client, op.number), now);
        let began = own.map_or(now, |(began, _)| began);
        if !op.read {
            return self.wrote(*op, began, now);
        }
        let done = self.done.get(&op.key).map_or(&[][..], Vec::as_slice);
        let before = done.partition_point(|one| one.ended < began);
        let Some(newer) = before.checked_sub(1).map(|last| done[last]) else {
            return;
        };
        let read = write_of(*result);
        let replaced = match read {
            // A write that was never acknowledged may be carried out at any time.
            Some(write) => times(hearing.chronicle, write, now)
                .and_then(|(_, ended)| ended)
                .is_some_and(|ended| ended < newer.began),
            None => true,
        };
        if !replaced || read == Some(newer.write) {
            return;
        }
        let fields = Fields::new(&hearing.cast)
            .node("who", op.client)
            .text("op", op.to_string())
            .text("old", told(read))
            .text("new", told(Some(newer.write)));
        hearing.breaks.push(Witness {
            at: now,
            nodes: vec![op.client],
            sequence: 0,
            values: vec![told(read), told(Some(newer.write))],
            says: say(
                "{who} read {old} with {op}, although {new} had already overwritten it",
                &fields,
            )
            .text,
        });
    }
}
