//! Explains step by step a run in which a traitor answers a read with an outdated value.
//!
//! A client writes A, overwrites it with B, and then reads, while a traitor answers A. If reads are
//! ordered, the run shows why a client waits for f + 1 equal replies (`ORDERED`). If reads bypass
//! ordering, it shows why two quorums must share more than the traitor (`READ_ONLY`).
//! `THREE_AND_FOUR` shows the second case side by side for three and four replicas.
//!
//! [`Reading`] extracts the facts from the recorded run. Each step returns `None` if those facts do
//! not fit its sentence.

use super::reading::{count, fields, including, is_honest, sent, servers, step};
use crate::kinds;
use crate::spec::settings;
use quorumscope_engine::analysis::operations::{Operations, key_name};
use quorumscope_engine::analysis::space_time::MessageArrow;
use quorumscope_engine::base::time::{Span, Time};
use quorumscope_engine::check::consistency::write_id;
use quorumscope_engine::declarations::account::{
    AccountStep, Side, StepContext, Trigger, Twins, WrittenAccount, WrittenStep,
};
use quorumscope_engine::model::protocol::{Claim, NodeId, Op};
use quorumscope_engine::model::removable::removed;
use quorumscope_engine::text::template::{Fields, say};
use quorumscope_engine::trace::{Event, EventKind, Transit};
use quorumscope_engine::world::{World, issued_requests};
use quorumscope_engine::{t, text};

pub(super) const ORDERED: WrittenAccount =
    WrittenAccount::new(&["wrong-answers"], &[outvoted, fooled])
        .given(|world| world.scenario().stores_keys() && !is_read_only(world))
        .after(STEPS)
        .concluding();

pub(super) const READ_ONLY: WrittenAccount = WrittenAccount::new(&PRESETS, &[overlap])
    .given(|world| world.scenario().stores_keys() && is_read_only(world))
    .after(STEPS)
    .concluding();

pub(super) const THREE_AND_FOUR: WrittenAccount = WrittenAccount::of_twins(PRESETS, three_and_four);

const PRESETS: [&str; 2] = ["read-among-three", "read-among-four"];

/// The request number of the read, which is the client's third request.
const READ: u64 = 3;

const STEPS: &[WrittenStep] = &[
    WrittenStep::showing(Trigger::EndOfRequest, |StepContext { world, at, .. }| {
        let run = Reading::of(world)?;
        let template = text!("The client writes {key} = {old}, and the replicas store it.");
        let step = run.step(at, template);
        lacking(world, run.writes[0], at).is_empty().then_some(step)
    }),
    WrittenStep::showing(Trigger::EndOfRequest, |moment| {
        Some(Reading::of(moment.world)?.overwriting())
    }),
    WrittenStep::showing(
        Trigger::Where(answers_read),
        |StepContext { world, at, .. }| {
            let run = Reading::of(world)?;
            let replies = sent(world, kinds::REPLY.name, &|label| label.sequence == READ);
            let first = Vec::from_iter(replies.into_iter().filter(|reply| reply.at < run.lie.at));
            let step = step(world, at, run.answering()?, &run.fields(), &first);
            Some(including(step, &[run.read.client]))
        },
    ),
    WrittenStep::showing(Trigger::Send(kinds::REQUEST.name), |StepContext { world, at, .. }| {
        let run = Reading::of(world)?;
        let template = text!(
            "No value has {quorum} equal replies. So the client asks again, and now the replicas order the read like a write."
        );
        run.shares_honest()?.then(|| run.step(at, template))
    })
    .optional(),
];

fn is_read_only(world: &dyn World) -> bool {
    world.scenario().settings.flag(settings::READ_ONLY.name)
}

fn answers_read(event: &Event, world: &dyn World) -> bool {
    Trigger::Send(kinds::REPLY.name).is(event, world)
        && matches!(event.kind, EventKind::Sent { label, .. } if label.sequence == READ)
}

/// Returns the honest replicas that have not executed `write` by the time `at`.
fn lacking(world: &dyn World, write: Op, at: Time) -> Vec<NodeId> {
    servers(world, &|node| {
        let mut entries = world.executed(node).into_iter();
        is_honest(world, node) && !entries.any(|entry| entry.at <= at && entry.ops.contains(&write))
    })
}

/// A reply to the read, with the time at which the client received it.
#[derive(Clone, Copy)]
struct Reply {
    at: Time,
    transit: Transit,
}

/// The facts of a run in which one client writes a key twice and then reads it, and a traitor
/// answers with the first value before the client has accepted a result.
struct Reading<'a> {
    world: &'a dyn World,
    writes: [Op; 2],
    read: Op,
    /// When the second write was answered.
    overwritten_at: Time,
    /// The replies that the client received before it accepted a result.
    replies: Vec<Reply>,
    /// The first false reply that the client received.
    lie: Reply,
    accepted_at: Time,
    accepted: u64,
    /// The number of equal replies on which the client accepted its result.
    by: u32,
}

impl<'a> Reading<'a> {
    /// Extracts the facts from a run, or returns `None` if the run does not have this shape.
    fn of(world: &'a dyn World) -> Option<Self> {
        // Taking four requests makes the pattern fail unless there are exactly three.
        let [first_write, second_write, read] = Vec::from_iter(issued_requests(world).take(4))[..]
        else {
            return None;
        };
        let overwritten_at = second_write.response?.0;
        let has_shape = [first_write, second_write].iter().all(|write| {
            !write.op.read && (write.op.client, write.op.key) == (read.op.client, read.op.key)
        });
        if !(has_shape
            && read.op.read
            && first_write.end()? <= second_write.at
            && overwritten_at <= read.at)
        {
            return None;
        }
        // Collect the replies to the read, up to the event in which the client accepts a result.
        let mut replies = Vec::new();
        let (accepted_at, accepted, reply_count) =
            world.event_log().events.iter().find_map(|event| {
                match event.kind {
                    EventKind::Claimed(Claim::Answered {
                        op,
                        result,
                        by: reply_count,
                        ..
                    }) if op == read.op => {
                        return Some((event.at, result, reply_count));
                    }
                    EventKind::Delivered(transit)
                        if world.kinds()[usize::from(transit.kind)].name == kinds::REPLY.name
                            && transit.label.sequence == READ =>
                    {
                        replies.push(Reply {
                            at: event.at,
                            transit,
                        });
                    }
                    _ => {}
                }
                None
            })?;
        // The lie may arrive at the same instant as the deciding reply but just after it, so search
        // all messages rather than `replies`.
        let mut arrows = world.event_log().events.iter().filter_map(MessageArrow::of);
        let MessageArrow { transit, ended, .. } = arrows.find(|arrow| {
            let Transit { to, label, .. } = arrow.transit;
            let is_reply = (to, label.sequence) == (read.op.client, READ);
            is_reply && arrow.transit.forged && arrow.lost.is_none() && arrow.ended <= accepted_at
        })?;
        let lie = Reply { at: ended, transit };
        (lie.transit.label.digest == result_of(first_write.op)).then_some(Self {
            world,
            writes: [first_write.op, second_write.op],
            read: read.op,
            overwritten_at,
            replies,
            lie,
            accepted_at,
            accepted,
            by: reply_count,
        })
    }

    /// Returns the replicas that have answered with the value of this write.
    fn answerers(&self, write: Op) -> Vec<NodeId> {
        servers(self.world, &|node| {
            let mut replies = self.replies.iter().map(|reply| reply.transit);
            replies.any(|reply| reply.from == node && reply.label.digest == result_of(write))
        })
    }

    fn traitors(&self) -> Vec<NodeId> {
        servers(self.world, &|node| !is_honest(self.world, node))
    }

    /// Returns the traitors that answer with the old value.
    fn liars(&self) -> Vec<NodeId> {
        let answerers = self.answerers(self.writes[0]);
        let mut nodes = self.traitors();
        nodes.retain(|node| answerers.contains(node) || *node == self.lie.transit.from);
        nodes
    }

    /// Returns the honest replicas that answer with the old value.
    fn behind(&self) -> Vec<NodeId> {
        let mut nodes = self.answerers(self.writes[0]);
        nodes.retain(|node| is_honest(self.world, *node));
        nodes
    }

    fn has_new_value(&self) -> bool {
        self.accepted == result_of(self.writes[1])
    }

    fn fields(&self) -> Fields<'a> {
        let value = |write| Operations::of(self.world).stored(result_of(write));
        fields(self.world)
            .text("key", key_name(self.read.key))
            .text("old", value(self.writes[0]))
            .text("new", value(self.writes[1]))
            .nodes("liars", &self.liars())
            .number("count", self.liars().len() as u64)
            .number("f", self.world.scenario().votes().f)
            .nodes("behind", &self.behind())
            .number("by", self.by)
    }

    /// Builds a step that concerns all nodes.
    fn step(&self, at: Time, template: &str) -> AccountStep {
        AccountStep::new(at, say(template, &self.fields()).text)
    }

    /// Builds the step in which the second write completes.
    fn overwriting(&self) -> AccountStep {
        let template = match self.behind()[..] {
            [] => text!("Then it writes {key} = {new}. From now on, a read must return {new}."),
            _ => text!(
                "The client overwrites {old} with {new}. A quorum with the traitor confirms it, but {behind} {behind:misses|miss} it."
            ),
        };
        self.step(self.overwritten_at, template)
    }

    /// Returns the template for the first replies to the read, or `None` if no template fits the
    /// run.
    fn answering(&self) -> Option<&'static str> {
        match (self.traitors().len(), self.behind().len()) {
            (_, 0) => Some(text!(
                "It reads {key}. {Liars} {liars:is a traitor, and answers|are traitors, and answer} with the old value {old}. The client cannot tell who lies."
            )),
            (1, 1) => Some(text!(
                "The client reads {key}. The traitor answers {old}, and so does {behind}, which knows no better."
            )),
            _ => None,
        }
    }

    /// Returns whether two quorums share an honest replica, or `None` if that alone does not
    /// explain the result of the read.
    ///
    /// The overlap explains the result if the client has waited for a whole quorum, for the write
    /// too, and exactly one honest replica is behind.
    fn shares_honest(&self) -> Option<bool> {
        let scenario = self.world.scenario();
        let sizes = scenario.votes();
        let behind = self.behind();
        let waited_for_quorum =
            scenario.settings.flag(settings::REPLY_QUORUM.name) && self.by == sizes.quorum;
        let fits_argument = waited_for_quorum
            && is_read_only(self.world)
            && removed(&scenario.settings).is_none()
            && self.traitors().len() == 1
            && behind.len() == 1
            && behind == lacking(self.world, self.writes[1], self.lie.transit.sent);
        let shares_honest = sizes.safe_with(1);
        // The read should return the second write if the quorums share an honest replica, and
        // otherwise the first.
        let expected = result_of(self.writes[usize::from(shares_honest)]);
        (fits_argument && self.accepted == expected).then_some(shares_honest)
    }
}

/// Returns the result of a read that sees this write.
const fn result_of(write: Op) -> u64 {
    write_id(write.client, write.number)
}

/// Returns the ending in which the traitors are too few to convince the client.
fn outvoted(world: &dyn World) -> Option<AccountStep> {
    let run = Reading::of(world)?;
    let is_guarded =
        run.by == world.scenario().votes().weak() && run.traitors().len() < run.by as usize;
    let template = text!(
        "The client waits for f + 1 = {by} equal replies, of which one must be honest. So it accepts {new}, and not {old}."
    );
    (is_guarded && run.has_new_value()).then(|| run.step(run.accepted_at, template))
}

/// Returns the ending in which the client accepts the old value, because it waits for no more
/// replies than there are traitors.
fn fooled(world: &dyn World) -> Option<AccountStep> {
    let run = Reading::of(world)?;
    let is_fooled = run.accepted == result_of(run.writes[0]) && run.behind().is_empty();
    let tolerated = world.scenario().votes().f as usize;
    let template = if tolerated > 0 && run.liars().len() > tolerated {
        text!(
            "{n} replicas tolerate only {f:one traitor|# traitors}, but {count} lie. The client gets {by:one reply|# equal replies} from them, and accepts the old value {old}."
        )
    } else {
        text!(
            "The client believes {by:a single reply|# equal replies}, so it needs no honest replica. It accepts the old value {old}."
        )
    };
    is_fooled.then(|| run.step(run.accepted_at, template))
}

/// Returns the ending in which the overlap of two quorums decides the result of the read.
fn overlap(world: &dyn World) -> Option<AccountStep> {
    let run = Reading::of(world)?;
    let template = if run.shares_honest()? {
        text!(
            "Two quorums of {quorum} among {n} share an honest replica, so {old} cannot get {quorum} equal replies. The client ends with {new}."
        )
    } else {
        text!(
            "The quorums of the write and the read, {quorum} among {n}, share only the traitor. So the client accepts the old value {old}."
        )
    };
    Some(run.step(run.accepted_at, template))
}

/// Compares the same script among three and four replicas. Returns `None` unless the old value wins
/// among three and loses among four.
fn three_and_four(worlds: [&dyn World; 2]) -> Option<Twins> {
    let three = Reading::of(worlds[0])?;
    let four = Reading::of(worlds[1])?;
    let sizes = worlds.map(|world| world.scenario().votes());
    let is_pair = sizes.map(|sizes| (sizes.n, sizes.quorum)) == [(3, 2), (4, 3)]
        && !three.shares_honest()?
        && four.shares_honest()?
        && worlds[0].scenario().script == worlds[1].scenario().script;
    if !is_pair {
        return None;
    }
    let mut overwriting = three.overwriting();
    overwriting.at = three.overwritten_at.max(four.overwritten_at);
    let sent = three.lie.transit.sent;
    let arrived = three.lie.at;
    let mut answering = three.step(sent, three.answering()?);
    // The step is clearest when the false reply is halfway to the client.
    answering.clearest = Some(sent + Span(arrived.since(sent).0 / 2));
    let counting = text!(
        "Among three, those two are a quorum. Among four, the client needs three equal replies, so it waits and asks again."
    );
    let conclusion = text!(
        "Quorums of 2 among 3 share only the traitor, who hides {new}. Quorums of 3 among 4 also share an honest replica, which has {new}."
    );
    // The two writes take one REQUEST each, so a third REQUEST repeats the read.
    let has_asked_again = (four.replies.iter()).any(|reply| reply.at > three.accepted_at)
        && count(worlds[1], kinds::REQUEST.name) > 2;
    let side = |run: &Reading<'_>, verdict| {
        let sizes = run.world.scenario().votes();
        let title = t!(
            "{n} replicas, quorums of {quorum}",
            n = sizes.n,
            quorum = sizes.quorum
        );
        Side::new(title, run.has_new_value(), say(verdict, &run.fields()).text)
    };
    let sides = [
        side(&three, text!("The client reads the old value {old}")),
        side(&four, text!("The client reads {new}")),
    ];
    let lead = vec![
        overwriting,
        answering,
        three.step(three.accepted_at, counting),
    ];
    has_asked_again.then(|| Twins::new(lead, three.step(four.accepted_at, conclusion), sides))
}
