//! Explains step by step what happens when a lying primary proposes two different requests at
//! sequence number 1.
//!
//! The two requests are called *rivals*. The steps show the lie, the votes for each rival, and
//! whether either reaches a quorum. Optional steps then show how the replicas recover, by a view
//! change or by catching up. The closing caption comes from `bound.rs`.
//!
//! A step returns `None` if the recorded run does not fit its sentence.

use super::reading::{
    Sent, fields, first_execution, honest, including, is_honest, name, request_of, senders, sent,
    servers, settled, step,
};
use crate::kinds;
use quorumscope_engine::declarations::account::{AccountStep, StepContext, Trigger, WrittenStep};
use quorumscope_engine::declarations::overview::byzantine_count;
use quorumscope_engine::model::protocol::{Claim, Label, NodeId, Op};
use quorumscope_engine::text;
use quorumscope_engine::text::template::Fields;
use quorumscope_engine::trace::{Event, EventKind};
use quorumscope_engine::world::{World, issued_requests};

pub(super) const STEPS: &[WrittenStep] = &[
    WrittenStep::showing(Trigger::Send(kinds::PRE_PREPARE.name), lie),
    WrittenStep::showing(Trigger::Send(kinds::PREPARE.name), votes),
    WrittenStep::showing(Trigger::Where(is_vote_heard), quorum),
    WrittenStep::showing(Trigger::Where(is_complaint), complaint).optional(),
    WrittenStep::showing(Trigger::Where(is_complaint), |moment| next_turn(moment, 0)).optional(),
    WrittenStep::showing(Trigger::Where(is_complaint), |moment| next_turn(moment, 1)).optional(),
    WrittenStep::showing(Trigger::Where(is_complaint), honest_replaced).optional(),
    WrittenStep::showing(Trigger::Where(is_complaint), others).optional(),
];

/// A request that is proposed at sequence number 1 in the first view, with the messages that
/// support it.
struct Rival {
    op: Op,
    proposals: Vec<Sent>,
    prepares: Vec<Sent>,
    commits: Vec<Sent>,
    /// The primary, and all replicas that have sent a PREPARE for the request.
    voters: Vec<NodeId>,
}

impl Rival {
    fn has_quorum(&self, world: &dyn World) -> bool {
        self.voters.len() >= world.scenario().votes().quorum as usize
    }

    /// Returns the honest replicas that voted for this request.
    fn deceived(&self, world: &dyn World) -> Vec<NodeId> {
        servers(world, &|node| {
            is_honest(world, node) && self.voters.contains(&node)
        })
    }
}

const fn is_contested(label: Label) -> bool {
    label.view == 0 && label.sequence == 1
}

/// Returns both rivals, ordered by client, or `None` if the primary made only one proposal.
fn rivals(world: &dyn World) -> Option<[Rival; 2]> {
    let proposals = sent(world, kinds::PRE_PREPARE.name, &is_contested);
    let first = proposals.first()?.label;
    let second = proposals.iter().find(|sent| sent.label != first)?.label;
    let rival = |rival_label: Label| {
        let [proposals, prepares, commits] = [
            kinds::PRE_PREPARE.name,
            kinds::PREPARE.name,
            kinds::COMMIT.name,
        ]
        .map(|kind| sent(world, kind, &|label| label == rival_label));
        Some(Rival {
            op: request_of(world, rival_label)?,
            voters: senders(world, &[&proposals[..], &prepares[..]].concat()),
            proposals,
            prepares,
            commits,
        })
    };
    let mut pair = [rival(first)?, rival(second)?];
    if pair[1].op.client < pair[0].op.client {
        pair.swap(0, 1);
    }
    Some(pair)
}

/// Returns the template fields for a sentence about both rivals.
fn naming<'a>(world: &'a dyn World, first: &Rival, second: &Rival) -> Fields<'a> {
    fields(world)
        .text("first", name(world, first.op))
        .text("second", name(world, second.op))
}

/// Returns the step in which the primary sends its conflicting proposals.
fn lie(StepContext { world, at, .. }: StepContext<'_>) -> Option<AccountStep> {
    let [first, second] = rivals(world)?;
    let told_first = first.deceived(world);
    let told_second = second.deceived(world);
    let fields = naming(world, &first, &second)
        .nodes("who", &told_first)
        .nodes("peer", &told_second);
    let template = text!(
        "The primary lies: for sequence number 1, it proposes {first} to {who}, but {second} to {peer}."
    );
    let proposals = [first.proposals, second.proposals].concat();
    (!told_first.is_empty() && !told_second.is_empty())
        .then(|| step(world, at, template, &fields, &proposals))
}

/// Returns the step that counts the votes for each rival.
fn votes(StepContext { world, at, .. }: StepContext<'_>) -> Option<AccountStep> {
    let [first, second] = rivals(world)?;
    let traitors = servers(world, &|node| !is_honest(world, node));
    let backs_both = |node| first.voters.contains(node) && second.voters.contains(node);
    let fields = naming(world, &first, &second)
        .number("f", traitors.len() as u64)
        .number("one", first.voters.len() as u64)
        .number("other", second.voters.len() as u64);
    let template = text!(
        "Honest replicas vote for what they heard, and {f:the traitor's proposals count too|the # traitors for both}: {one} votes for {first}, {other} for {second}."
    );
    let all_traitors_back_both = traitors.iter().all(backs_both);
    let prepares = [first.prepares, second.prepares].concat();
    let step = step(world, at, template, &fields, &prepares);
    all_traitors_back_both.then(|| including(step, &traitors))
}

fn is_vote_heard(event: &Event, _: &dyn World) -> bool {
    matches!(event.kind, EventKind::Delivered(transit)
        if transit.kind == kinds::index::PREPARE)
}

/// Returns the step that says whether neither rival, one or both reach a quorum.
fn quorum(StepContext { world, at, .. }: StepContext<'_>) -> Option<AccountStep> {
    let [mut first, mut second] = rivals(world)?;
    // If only one rival has a quorum, make that rival the first.
    if !first.has_quorum(world) && second.has_quorum(world) {
        std::mem::swap(&mut first, &mut second);
    }
    let scenario = world.scenario();
    let is_safe = scenario.votes().safe_with(byzantine_count(scenario));
    let (template, voters) = match (first.has_quorum(world), second.has_quorum(world)) {
        (false, _) => (
            text!(
                "Neither request reaches the quorum of {quorum}, since an honest replica votes only once. So nothing is executed."
            ),
            honest(world),
        ),
        (true, false) if is_safe => (
            text!(
                "Only {first} reaches the quorum of {quorum}. For {second} to reach it too, an honest replica would have to vote twice."
            ),
            first.voters.clone(),
        ),
        (true, false) => return None,
        (true, true) => (
            text!(
                "Both requests reach the quorum of {quorum}: the two quorums share only traitors, so no honest replica votes twice."
            ),
            servers(world, &|_| true),
        ),
    };
    let fields = naming(world, &first, &second);
    let commits = [first.commits, second.commits].concat();
    let at = commits.iter().map(|sent| sent.at).min().unwrap_or(at);
    let step = step(world, at, template, &fields, &commits);
    Some(including(step, &voters))
}

/// Returns whether the event is an honest replica's call for a view change.
fn is_complaint(event: &Event, world: &dyn World) -> bool {
    matches!(
        event.kind,
        EventKind::Claimed(Claim::RoundChangeRequested { .. })
    ) && is_honest(world, event.node)
}

/// Returns the step for the first timeout. Either a view change follows, or the deceived replicas
/// catch up with the others.
fn complaint(StepContext { world, at, .. }: StepContext<'_>) -> Option<AccountStep> {
    let [mut winner, mut loser] = rivals(world)?;
    if loser.has_quorum(world) {
        std::mem::swap(&mut winner, &mut loser);
    }
    let [winner_execution, loser_execution] =
        [&winner, &loser].map(|rival| first_execution(world, rival.op));
    let mut calls = sent(world, kinds::VIEW_CHANGE.name, &|label| label.view == 1);
    calls.retain(|call| is_honest(world, call.from));
    // A rival was executed in a later view, so the view change took place.
    if winner_execution?.view > 0 || loser_execution?.view > 0 {
        let new_view = *sent(world, kinds::NEW_VIEW.name, &|_| true).first()?;
        calls.retain(|call| call.at <= new_view.at);
        calls.push(new_view);
        let fields = fields(world).node("who", new_view.from);
        let template = text!(
            "Replicas time out, and call for a new primary. Once {quorum} have called, this view change makes {who} the primary."
        );
        return Some(step(world, at, template, &fields, &calls));
    }
    // Both rivals were executed in the first view, so the deceived replicas' call had no effect.
    let stuck = loser.deceived(world);
    let has_copied = |node: &NodeId| {
        let first = world.executed(*node).first().map(|entry| entry.ops.clone());
        first.is_some_and(|ops| *ops == [winner.op])
    };
    let fits_sentence = !loser.has_quorum(world) && stuck.iter().all(has_copied);
    let fields = naming(world, &winner, &loser).nodes("who", &stuck);
    let template = text!(
        "{Who} {who:is|are} stuck with {second}. {who:It calls|They call} for a new primary in vain, and {who:copies|copy} {first} from the others."
    );
    calls.retain(|call| {
        stuck.contains(&call.from) && call.at < loser_execution.map_or(at, |entry| entry.at)
    });
    fits_sentence.then(|| step(world, at, template, &fields, &calls))
}

/// Returns the step in which the rival at `index` is proposed again, if it had no quorum at first.
fn next_turn(StepContext { world, at, .. }: StepContext<'_>, index: usize) -> Option<AccountStep> {
    let rival = &rivals(world)?[index];
    let entry = first_execution(world, rival.op).filter(|_| !rival.has_quorum(world))?;
    let is_own = |label: Label| label.digest == entry.digest && label.sequence == entry.sequence;
    let is_later = |label: Label| is_own(label) && !is_contested(label);
    let proposals = sent(world, kinds::PRE_PREPARE.name, &is_later);
    let proposal = proposals.first().filter(|sent| sent.at > at)?;
    let is_vote = |label| label == proposal.label;
    let messages = [
        kinds::PRE_PREPARE.name,
        kinds::PREPARE.name,
        kinds::COMMIT.name,
    ]
    .map(|kind| sent(world, kind, &is_vote));
    let fields = fields(world)
        .node("who", proposal.from)
        .number("slot", entry.sequence)
        .text("request", name(world, rival.op));
    let template = text!(
        "Request {request} gets another turn: {who} proposes it at sequence number {slot}, for a new vote."
    );
    let messages = messages.concat();
    Some(step(world, proposal.at, template, &fields, &messages))
}

/// Returns the step in which a later view change replaces an honest primary, which the run's
/// verdict then mentions.
fn honest_replaced(StepContext { world, .. }: StepContext<'_>) -> Option<AccountStep> {
    let new_views = sent(world, kinds::NEW_VIEW.name, &|_| true);
    // Find a NEW-VIEW of an honest primary that a later NEW-VIEW supersedes.
    let (old, new) = new_views.iter().find_map(|old| {
        let is_later = |new: &&Sent| new.label.view > old.label.view;
        let new = new_views.iter().find(is_later)?;
        is_honest(world, old.from).then_some((old, *new))
    })?;
    let mut calls = sent(world, kinds::VIEW_CHANGE.name, &|label| {
        label.view == new.label.view
    });
    calls.retain(|call| is_honest(world, call.from) && call.at <= new.at);
    let at = calls.first()?.at;
    calls.push(new);
    let fields = fields(world).node("old", old.from).node("who", new.from);
    let template = text!(
        "A timeout cannot tell slow from faulty: although {old} is honest, another view change makes {who} the primary."
    );
    // With too many traitors, the account may end before this step, when the replicas split.
    let is_within = byzantine_count(world.scenario()) <= world.scenario().votes().f;
    let is_shown = is_within && old.from != new.from && new.at <= settled(world);
    is_shown.then(|| step(world, at, template, &fields, &calls))
}

/// Returns a step saying that both rivals are answered, if the clients still have other requests.
fn others(StepContext { world, .. }: StepContext<'_>) -> Option<AccountStep> {
    let [first, second] = rivals(world)?;
    let answer = |op| {
        issued_requests(world)
            .find(|request| request.op == op)?
            .response
    };
    let at = answer(first.op)?.0.max(answer(second.op)?.0);
    let has_more_requests = issued_requests(world).any(|request| request.end() > Some(at));
    let template = text!(
        "Both {first} and {second} are answered. The clients go on with their other requests."
    );
    let fields = naming(world, &first, &second);
    has_more_requests.then(|| step(world, at, template, &fields, &[]))
}
