//! Builds the vote table, which shows the proposals, prevotes and precommits that one validator
//! holds, together with its lock.
//!
//! The table lets a visitor see why the validator acts as it does. It lists the last few rounds,
//! and *pins* the current round and any earlier round that explains it, such as the round of the
//! lock. A note says what the validator did last, and the pinned rounds are also described in
//! sentences.

use super::{batch_name, digest_name_and_hue};
use crate::Node;
use crate::log::{Polka, Round, Rounds, WhyNil};
use crate::message::{NIL, Value, VoteKind};
use crate::validator::{Step, Validator, proposer};
use quorumscope_bft::stage::batch_hue;
use quorumscope_engine::drawing::illustration::{NamedValue, VoteRound, VoteTable, VoteTally};
use quorumscope_engine::drawing::stage::{Text, Tone};
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::t;
use quorumscope_engine::text::template::names;
use quorumscope_engine::world::World;

/// Returns the vote table for the first of `candidates` whose lock has made it refuse a proposal,
/// or else for the first validator among them.
pub(crate) fn vote_table(world: &dyn World, candidates: &[NodeId]) -> Option<VoteTable> {
    let nodes = world.node_states::<Node>()?;
    let mut validators = candidates
        .iter()
        .filter_map(|candidate| nodes.get(candidate.index())?.replica());
    let has_refused = |validator: &&Validator| last_refusal(Height::shown(validator).log).is_some();
    let validator = validators
        .clone()
        .find(has_refused)
        .or_else(|| validators.next())?;
    let mut table = VoteTable::default();
    let id = validator.context.id();
    let membership = &world.scenario().membership;
    let describer = ValidatorDescriber { world, validator };
    table.title = Text::from(t!("Votes held by {node}", node = membership.name(id)))
        .or(t!("Votes held by {node}", node = membership.short(id)));
    (table.node, table.quorum) = (id, validator.quorum());
    table.description = vec![t!(
        "The table shows the votes that {node} holds.",
        node = membership.name(id)
    )];
    if let Some(Polka { value, round }) = &validator.locked {
        let named = named(world, value);
        let value = batch_name(world, &value.batch);
        let words = Text::from(t!("locked on {value} since round {round}", value, round));
        table.lock = Some((named, words.or(t!("{value}, round {round}", value, round))));
        (table.description).push(t!(
            "That validator is locked on {value} since round {round}.",
            value,
            round
        ));
    }
    if world.node_status(id).up {
        table.note = describer.note();
        table.description.push(table.note.full.clone());
    }
    // Add the rounds. Only the pinned ones are also described in words.
    for (height, number, is_pinned) in rounds(validator) {
        let mut round = describer.round(height, number);
        if is_pinned {
            round.is_pinned = true;
            table
                .description
                .extend(describer.describe(&round, height, number));
        }
        table.rounds.push(round);
    }
    let lock = |validator: &Validator| {
        Some((
            validator.context.id(),
            named(world, &validator.locked.as_ref()?.value),
        ))
    };
    table.locks = nodes
        .iter()
        .filter_map(|node| lock(node.replica()?))
        .collect();
    Some(table)
}

fn named(world: &dyn World, value: &Value) -> NamedValue {
    NamedValue::new(
        batch_name(world, &value.batch),
        batch_hue(world, &value.batch),
    )
}

/// The messages that a validator holds for one height.
#[derive(Clone, Copy)]
struct Height<'a> {
    number: u64,
    log: &'a Rounds,
    /// The current round, or the round that decided the height.
    round: u32,
}

impl<'a> Height<'a> {
    const fn current(validator: &'a Validator) -> Self {
        Self {
            number: validator.height,
            log: &validator.log,
            round: validator.round,
        }
    }

    /// Returns the last decided height, if the validator still holds its messages.
    fn previous(validator: &'a Validator) -> Option<Self> {
        Some(Self {
            number: validator.height - 1,
            log: &validator.previous.as_ref()?.log,
            round: validator.decisions.last()?.proposal.body().round,
        })
    }

    /// Returns the height to show: the current height or, while the validator is idle, the last
    /// decided height.
    fn shown(validator: &'a Validator) -> Self {
        let previous = Self::previous(validator).filter(|_| validator.step == Step::Idle);
        previous.unwrap_or_else(|| Self::current(validator))
    }
}

/// Returns the last of the recent rounds in which a lock caused a prevote for nil.
fn last_refusal(log: &Rounds) -> Option<u32> {
    const RECENT: usize = 2 * VoteTable::ROUNDS;
    let mut recent = log.iter().rev().take(RECENT);
    let found = recent.find(|numbered| matches!(numbered.1.why_nil, Some(WhyNil::Locked(_))));
    found.map(|numbered| numbered.0)
}

/// Returns the rounds of the table, each with its height and whether it is pinned.
///
/// The latest round is pinned, and so is the earlier round that explains it. A height with only one
/// round is shown beside the previous or next height.
fn rounds(validator: &Validator) -> Vec<(Height<'_>, u32, bool)> {
    let shown = Height::shown(validator);
    let lock = validator.locked.as_ref();
    // The explaining round is that of an earlier lock, or else that of the last refusal.
    let explaining_round = lock
        .map(|lock| lock.round)
        .filter(|round| *round < shown.round);
    let explaining_round =
        explaining_round.or_else(|| last_refusal(shown.log).filter(|round| *round < shown.round));
    // Show the latest rounds, and leave one place for an explaining round that is older.
    let first_recent = (shown.round + 1).saturating_sub(VoteTable::ROUNDS as u32 - 1);
    let numbers = explaining_round
        .filter(|explaining_round| *explaining_round < first_recent)
        .into_iter()
        .chain(first_recent..=shown.round);
    let is_pinned = |number| number == shown.round || Some(number) == explaining_round;
    let mut entries = Vec::from_iter(numbers.map(|number| (shown, number, is_pinned(number))));
    if shown.round == 0 && shown.number < validator.height {
        entries.push((Height::current(validator), 0, false));
    } else if let Some(previous) = Height::previous(validator)
        && shown.round == 0
    {
        entries.insert(0, (previous, previous.round, false));
    }
    entries
}

/// Puts the state of a validator into words.
struct ValidatorDescriber<'a> {
    world: &'a dyn World,
    validator: &'a Validator,
}

impl ValidatorDescriber<'_> {
    fn proposer(&self, height: u64, round: u32) -> String {
        let node = proposer(height, round, self.validator.context.quorums.n);
        self.world.scenario().membership.short(node)
    }

    /// Returns the table's entry for one round: its proposer, its proposals and both kinds of vote.
    fn round(&self, height: Height<'_>, round: u32) -> VoteRound {
        let mut shown = VoteRound::default();
        let slot = height.number;
        let no_messages = Round::default();
        let held = height.log.get(round).unwrap_or(&no_messages);
        let node = self.proposer(slot, round);
        shown.title = Text::from(t!("height {slot}, round {round}", slot, round)).or(t!(
            "h{slot}, round {round}",
            slot,
            round
        ));
        shown.proposer = Text::from(t!("{node} proposes", node)).or(format!("{node}:"));
        shown.proposals = held
            .proposals()
            .map(|proposal| named(self.world, &proposal.value))
            .collect();
        for kind in [VoteKind::Prevote, VoteKind::Precommit] {
            shown.tallies.push(self.tally(height, round, held, kind));
        }
        shown
    }

    /// Returns the votes of one kind in a round, grouped by value with the largest group first, and
    /// a note on whether they reach a quorum.
    fn tally(&self, height: Height<'_>, number: u32, round: &Round, kind: VoteKind) -> VoteTally {
        let mut tally = VoteTally::default();
        let votes = round.votes(kind);
        let validator = self.validator;
        for (digest, voters) in votes.iter() {
            let value = (digest != NIL).then(|| self.value(height.log, number, digest));
            let voters = Vec::from_iter(voters.iter());
            let position = tally
                .votes
                .partition_point(|vote| vote.1.len() >= voters.len());
            tally.votes.insert(position, (value, voters));
        }
        let best_count = votes.best();
        let nil = votes.count(NIL);
        let needed = validator.quorum();
        let is_current = height.number == validator.height;
        let is_prevote = kind == VoteKind::Prevote;
        tally.title = match kind {
            VoteKind::Prevote => Text::from(t!("prevote")).or(t!("prev.")),
            VoteKind::Precommit => Text::from(t!("precommit")).or(t!("prec.")),
        };
        tally.is_framed = best_count >= needed;
        tally.note = if tally.is_framed {
            if is_prevote {
                t!("polka").into()
            } else if !is_current && number == height.round {
                Text::from(t!("decided")).or("✓")
            } else {
                Text::from(t!("quorum")).or("Q")
            }
        } else if nil > best_count {
            Text::from(format!("{nil} nil"))
        } else {
            Text::from(t!("{held} of {needed}", held = best_count, needed))
                .or(format!("{best_count}/{needed}"))
        };
        let locked_round = validator.locked.as_ref().map(|lock| lock.round);
        tally.has_lock = is_current && !is_prevote && locked_round == Some(number);
        tally
    }

    /// Returns the name and colour of the value that a vote is for. A validator may hold the vote
    /// without the proposal.
    fn value(&self, log: &Rounds, round: u32, digest: u64) -> NamedValue {
        let mut proposals = log.get(round).into_iter().flat_map(Round::proposals);
        if let Some(proposal) = proposals.find(|proposal| proposal.value.digest == digest) {
            return named(self.world, &proposal.value);
        }
        let (name, hue) = digest_name_and_hue(self.world, digest);
        // A cell has no room for a whole word, so a forged value is shown as `?`.
        let is_forged = name == quorumscope_bft::stage::forged();
        NamedValue::new(if is_forged { "?".into() } else { name }, hue)
    }

    /// Returns a sentence about what the validator did last, and why.
    fn note(&self) -> Text {
        let validator = self.validator;
        let world = self.world;
        let round = validator.current();
        let lock = validator.locked.as_ref();
        let name = |value: &Value| batch_name(world, &value.batch);
        let proposal = round.and_then(|round| round.proposals().next());
        let node = self.proposer(validator.height, validator.round);
        let needed = validator.quorum();
        if let Some(lock) = lock.filter(|lock| lock.round == validator.round) {
            let value = name(&lock.value);
            return Text::from(t!("On a polka, it locked and precommitted {value}.", value))
                .or(t!("It locked {value} on a polka.", value));
        }
        match (
            validator.step,
            round.and_then(|round| round.why_nil.as_ref()),
        ) {
            (Step::Idle, _) => self.last_decision(),
            (Step::Propose, _) => Text::from(t!("It waits for the proposal of {node}.", node)),
            (_, Some(WhyNil::Timeout)) => Text::from(t!(
                "No proposal of {node} came in time, so it prevoted nil.",
                node
            ))
            .or(t!("No proposal: it prevoted nil."))
            .toned(Tone::Warn),
            (_, Some(WhyNil::FalsePolka)) => {
                Text::from(t!("False polka: it prevoted nil.")).toned(Tone::Warn)
            }
            (_, Some(WhyNil::Invalid)) => {
                Text::from(t!("Invalid block: it prevoted nil.")).toned(Tone::Warn)
            }
            (_, Some(WhyNil::Locked(lock))) => {
                let value = proposal.map_or_else(String::new, |proposal| name(&proposal.value));
                let own = name(&lock.value);
                Text::from(t!(
                    "Its lock on {own} forbids {value}, so it prevoted nil.",
                    own,
                    value
                ))
                .or(t!("Its lock forbids {value}.", value))
                .toned(Tone::Warn)
            }
            (Step::Prevote, None) => Text::from(t!(
                "It waits for a polka: {needed} prevotes for one value.",
                needed
            ))
            .or(t!("It waits for a polka.")),
            (Step::Precommit, None) => {
                Text::from(t!("It saw no polka in time, so it precommitted nil."))
                    .or(t!("No polka: it precommitted nil."))
                    .toned(Tone::Warn)
            }
        }
    }

    fn last_decision(&self) -> Text {
        let Some(decided) = self.validator.decisions.last() else {
            return t!("It waits for a request.").into();
        };
        let proposal = decided.proposal.body();
        let slot = proposal.height;
        let round = proposal.round;
        let value = batch_name(self.world, &proposal.value.batch);
        Text::from(t!(
            "It decided {value} at height {slot}, in round {round}.",
            value,
            slot,
            round
        ))
        .toned(Tone::Good)
    }

    /// Describes a round of the table in sentences.
    fn describe(&self, shown: &VoteRound, height: Height<'_>, round: u32) -> Vec<String> {
        let slot = height.number;
        let node = self.proposer(height.number, round);
        let proposed = Vec::from_iter(
            shown
                .proposals
                .iter()
                .map(|proposal| proposal.name.as_str()),
        );
        let mut sentences = vec![match proposed.join(", ") {
            value if value.is_empty() => {
                t!(
                    "Height {slot}, round {round}: no proposal of {node}.",
                    slot,
                    round,
                    node
                )
            }
            value => t!(
                "Height {slot}, round {round}: {node} proposes {value}.",
                slot,
                round,
                node,
                value
            ),
        }];
        // The first tally holds the prevotes, and the second the precommits.
        for (index, tally) in shown.tallies.iter().enumerate() {
            for (value, voters) in &tally.votes {
                let is_quorum = value.is_some() && voters.len() >= self.validator.quorum() as usize;
                let value = value.as_ref().map_or("nil", |value| &value.name);
                let from = names(voters, &self.world.scenario().membership);
                sentences.push(match index {
                    0 if is_quorum => t!("A polka for {value}: {from}.", value, from),
                    0 => t!("Prevotes for {value}: {from}.", value, from),
                    _ => t!("Precommits for {value}: {from}.", value, from),
                });
            }
        }
        sentences
    }
}
