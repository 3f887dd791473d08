//! Explains what kept a second value from being decided in a run of Tendermint.
//!
//! Within one round, the quorum does that: two values cannot both get enough prevotes. Across
//! rounds, the locks do: validators that have locked a value refuse other proposals. `explain`
//! replays the run to find out which of these defences was tested, and words the reason.

use super::{named, validators};
use crate::message::NIL;
use crate::overview::voting;
use crate::rules;
use crate::spec::metrics::highest_round;
use crate::spec::{FALSE_POLKA, REJECT_BLOCKS};
use quorumscope_bft::outcome::contest::{self, Contests, Wording};
use quorumscope_bft::outcome::guards::{self, Guard};
use quorumscope_bft::outcome::{Premise, argue};
use quorumscope_engine::fault::behaviours::SILENT;
use quorumscope_engine::model::protocol::{Label, NodeId};
use quorumscope_engine::outcome::explainer::{Reason, fields};
use quorumscope_engine::replay::{replay, until};
use quorumscope_engine::t;
use quorumscope_engine::text::template::Fields;
use quorumscope_engine::trace::{Event, EventKind};
use quorumscope_engine::world::World;
use std::collections::BTreeSet;

/// The wording for two values that competed for prevotes in one round.
const WORDING: Wording = Wording {
    one: "{First} got {more:# prevote|# prevotes} and {second} only {fewer}, short of the quorum of \
        {quorum}[, although {who} voted for both].",
    both: "Both {first} and {second} got a quorum of {quorum} prevotes, but no two correct \
        validators decided different ones.",
    neither: "{First} got {more:# prevote|# prevotes} and {second} got {fewer}, so neither reached \
        a quorum of {quorum} in that round.",
    cause: "Two quorums of {quorum} among {n} validators share at least {overlap}, so they share \
        a correct one, which never prevotes twice in one round.",
    shown: |name| match name {
        "no-op" => t!("a no-op").into(),
        _ => (Wording::REPLICAS.shown)(name),
    },
};

/// For each of these behaviours: what the traitor did, why that failed, and the premise that the
/// argument rests on.
const GUARDS: &[Guard] = &[
    (
        FALSE_POLKA.name,
        "{Who} claimed a polka without the prevotes for it.",
        "A claimed polka overrides a lock only if the validator holds its {quorum} signed prevotes, \
            and nobody can forge those.",
        Premise::FewTraitors,
    ),
    (
        REJECT_BLOCKS.name,
        "{Who} rejected every block, and prevoted nil.",
        "A block needs only {quorum} prevotes, and the other validators supplied them.",
        Premise::FewTraitors,
    ),
];

/// Collects competing prevotes and refused proposals from the events of a replay.
#[derive(Default)]
struct DefenceReader {
    /// The prevotes other than nil, counted to find values that compete.
    contests: Contests,
    /// The first lock that made a correct validator refuse a proposal.
    lock: Option<Label>,
    /// The correct validators that refused a proposal because of that lock.
    refusers: BTreeSet<NodeId>,
}

impl DefenceReader {
    fn read(&mut self, past: &dyn World, event: &Event) {
        if let Some(vote) = voting::PREVOTE.cast(past, event)
            && vote.label.digest != NIL
        {
            self.contests.count(vote);
        }
        match event.kind {
            EventKind::RuleApplied(rule, label)
                if rule.name == rules::REFUSE.name
                    && past.node_status(event.node).honest
                    && *self.lock.get_or_insert(label) == label =>
            {
                self.refusers.insert(event.node);
            }
            _ => {}
        }
    }
}

/// Returns the reason why agreement held, or `None` if nothing in the run put it to the test.
pub(super) async fn explain(world: &dyn World) -> Option<Reason> {
    // If a traitor has ignored its lock, the locks of the others are the defence, and no replay is
    // needed.
    let amnesic = validators(world).filter(|validator| validator.strategy.has_ignored_lock());
    let amnesic = Vec::from_iter(amnesic.map(|validator| validator.context.id()));
    if !amnesic.is_empty() {
        let fact = "{Who} ignored {who:its lock|their locks}, and prevoted for another value.";
        let reason = by_locks(world, fact, fields(world).nodes("who", &amnesic));
        return Some(reason.about_traitors(amnesic));
    }
    let scenario = world.scenario();
    let now = world.now();
    let mut traitors = scenario.byzantine_by(now);
    let has_liar = traitors.any(|node| scenario.behaviour_of(node, now) != Some(SILENT.name));
    // Without a liar or a second round, nothing has put agreement to the test.
    if !has_liar && highest_round(world)? == 0 {
        return None;
    }
    let mut reader = DefenceReader::default();
    let replayed = replay(world, &mut |replayed, events| {
        events.iter().for_each(|event| reader.read(replayed, event));
        until(false)
    })
    .await;
    // Prefer two values that competed in one round, then a check that rejected a lie, and last a
    // lock that refused a proposal.
    let contest = reader
        .contests
        .first(&|digest| named(replayed.as_ref(), digest));
    if let Some(((round, slot), sides)) = contest
        && has_liar
    {
        let heading = t!(
            "Prevotes at height {slot} in round {round}, from",
            slot,
            round
        );
        return Some(contest::reason(
            replayed.as_ref(),
            heading,
            &sides,
            &WORDING,
        ));
    }
    if let Some(guard) = guards::explain(world, GUARDS) {
        return Some(guard);
    }
    let lock = reader.lock?;
    let fields = (fields(world).nodes("who", &Vec::from_iter(reader.refusers)))
        .text(
            "value",
            (WORDING.shown)(&named(replayed.as_ref(), lock.digest).1),
        )
        .number("slot", lock.sequence);
    let fact =
        "{Who} {who:was|were} locked on {value} at height {slot}, and refused another proposal.";
    let decided = replayed.event_log().decided.get(&lock.sequence)?;
    if decided.digest == lock.digest {
        return Some(by_locks(world, fact, fields));
    }
    let cause = "Too few validators had locked it for a decision, so another value got a later \
        polka, which overrides a lock.";
    Some(argue(world, (fact, cause, Premise::Overlap), &fields))
}

/// Builds a reason that states `fact`, and explains it by the locks that protect a decision.
fn by_locks(world: &dyn World, fact: &'static str, fields: Fields<'_>) -> Reason {
    let fields = fields.number("quorum", world.scenario().votes().quorum);
    let cause = "A value is decided only after a quorum of {quorum} has locked it, and the correct \
        validators among them then deny every other value a polka.";
    argue(world, (fact, cause, Premise::Overlap), &fields)
}
