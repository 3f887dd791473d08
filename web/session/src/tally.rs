//! Tallies the votes cast in one phase, for the table of votes and the picture of a view change.
//!
//! A [`Tally`] has a row for each value that has received votes, and says how many votes a quorum
//! needs. It counts the votes as an observer sees them being cast, and not as any one node has
//! received them. The votes are grouped in slots, each of which is a round and a sequence number.
//! The tally normally shows the slot of the current phase, but prefers a contested slot, in which
//! two values have votes, once that explains more.
//!
//! A feature installs the builder as a hook, which keeps this code out of the first download.

pub mod handover;
mod index;
mod table;

use super::colours::request_at;
use super::conflict::{Conflict, Look, ranges};
use super::present::Present;
use index::{Key, MAX_OPEN, Slot};
use quorumscope_engine::base::sorted::insertion_sort_by_key;
use quorumscope_engine::base::time::Time;
use quorumscope_engine::declarations::overview::{VoteCount, VoteSubject, Voting};
use quorumscope_engine::drawing::stage::{Hue, Text};
use quorumscope_engine::model::protocol::{Label, NodeId};
use quorumscope_engine::registry;
use quorumscope_engine::text::template::{Fields, say};
use quorumscope_engine::world::World;
use quorumscope_engine::{t, text};
use quorumscope_explain::phases::Phases;
use quorumscope_explain::votes::named;
use std::rc::Rc;

/// The votes for one value.
#[derive(Debug)]
pub struct Row {
    /// The name of the value.
    pub name: String,
    /// The value's colour while no values conflict.
    pub hue: Hue,
    /// The number of votes for the value.
    pub votes: usize,
    /// How many of the votes the viewer knows to come from Byzantine nodes.
    pub traitors: usize,
    /// The nodes that cast the votes, in ascending order.
    pub voters: Vec<NodeId>,
}

impl Row {
    fn of(
        name: String,
        hue: Hue,
        mut voters: Vec<NodeId>,
        is_traitor: impl Fn(&&NodeId) -> bool,
    ) -> Self {
        insertion_sort_by_key(&mut voters, |voter| *voter);
        Self {
            name,
            hue,
            votes: voters.len(),
            traitors: voters.iter().filter(is_traitor).count(),
            voters,
        }
    }

    /// Returns the count as a share of the quorum, such as `2 of 3`, or as a plain count if it
    /// exceeds the quorum.
    pub fn against(&self, quorum: usize) -> String {
        let count = self.votes;
        if count <= quorum {
            t!("{some} of {all}", some = count, all = quorum)
        } else {
            t!("{count:# vote|# votes}", count)
        }
    }

    /// Returns the count in words, split into traitors and correct nodes if any traitor has voted.
    pub(crate) fn text(&self, tally: &Tally) -> Text {
        let count = self.votes;
        let traitors = self.traitors;
        let correct = self.votes - self.traitors;
        match traitors {
            0 if tally.voting.is_cumulative => {
                t!("{some} of {all}", some = count, all = tally.voters.len()).into()
            }
            0 => Text::from(t!("{count:# vote|# votes}", count)).or(count.to_string()),
            _ => Text::from(t!(
                "{traitors:# traitor|# traitors} + {correct} correct",
                traitors,
                correct
            ))
            .or(format!("{traitors} + {correct} = {count}")),
        }
    }
}

/// The votes of one phase, as of one instant.
#[derive(Debug)]
pub struct Tally {
    /// The round of votes that is counted.
    pub voting: &'static Voting,
    /// The heading above the rows.
    pub title: Text,
    /// The name of the slot that a table of votes shows, such as `number 1 in view 0`. The table
    /// stays on one slot while later slots are voted on.
    pub slot: Option<String>,
    /// A row for each value that is shown.
    pub rows: Vec<Row>,
    /// The nodes that may vote.
    pub voters: Vec<NodeId>,
    /// The number of votes that a value needs.
    pub quorum: usize,
    /// The rows of a view change, if one is in progress. They replace `rows` where there is room
    /// for them.
    pub handover: Option<handover::Rows>,
    /// A description of the tally, for screen readers.
    pub description: String,
}

impl PartialEq for Tally {
    fn eq(&self, other: &Self) -> bool {
        self.description == other.description
    }
}

/// Builds the tally.
pub(crate) type TallyBuilder = fn(&dyn World, &Present, Option<&Conflict>) -> Option<Rc<Tally>>;

impl Present {
    /// Returns whether the system counts votes.
    #[must_use]
    pub fn has_votes(&self) -> bool {
        self.spec.has_votings
    }

    /// Returns the tally, if there is one. A single node's view has none, because no node sees all
    /// votes that are cast.
    pub fn tally(&self) -> Option<&Tally> {
        self.board.tally.as_deref()
    }
}

/// Chooses the slot to show, and builds its tally. Returns `None` if the system counts no votes.
pub(crate) fn build(
    world: &dyn World,
    present: &Present,
    conflict: Option<&Conflict>,
) -> Option<Rc<Tally>> {
    let votings = Some(registry::system(present.spec.name).votings())
        .filter(|votings| !votings.is_empty())?;
    let is_table = present.board.is_vote_table();
    let mut handover = None;
    let (key, mut count) = index::read(world, votings, |phases, slots| {
        // The rows of a view change compare what a node knows with what it says, which would give
        // away the solution of an exercise.
        if !present.board.is_concealed {
            let source = handover::Source {
                world,
                present,
                conflict,
                votings,
                slots,
            };
            handover = source.rows();
        }
        // A view change decides the slot first. A table or a settled conflict prefers a contested
        // slot, and any other tally follows the phase bar.
        let key = if let Some(rows) = &handover {
            Some(rows.key)
        } else if is_table || conflict.is_some_and(|conflict| conflict.is_settled) {
            table::slot(world, present, votings, slots)
                .or_else(|| followed(phases, present, conflict))
        } else {
            followed(phases, present, conflict).map(|key| {
                let is_over = (phases.current(present.position()))
                    .is_none_or(|stretch| stretch.voting(present.spec).is_none());
                let values = |key: &Key| count(world, &votings[key.0], *key, slots).0.len();
                // Once a contested slot is decided, the step in which the values competed says more
                // than the last step.
                let mut steps = (0..=key.0).rev().map(|step| (step, key.1));
                let contested =
                    (is_over && conflict.is_some()).then(|| steps.find(|key| values(key) > 1));
                contested.flatten().unwrap_or(key)
            })
        };
        (
            key,
            key.map(|key| count(world, &votings[key.0], key, slots))
                .unwrap_or_default(),
        )
    });
    let (step, (round, slot)) = key.unwrap_or_default();
    let voting = &votings[step];
    let (voters, quorum) = voters_and_quorum(world, voting, &mut count)?;
    // An exercise has removed the faults from `present`.
    let is_traitor = |node: &&NodeId| !present.actors[node.index()].status.honest;
    let rows = values(world, present, voting, round, slot, count).into_iter();
    let mut rows =
        Vec::from_iter(rows.map(|((name, hue), voters)| Row::of(name, hue, voters, is_traitor)));
    if let Some(conflict) = conflict {
        add_loser(conflict, &mut rows);
    }
    let mut tally = Tally {
        voting,
        title: title(present, voting),
        slot: slot_name(present, voting, round, slot).filter(|_| is_table),
        rows,
        voters,
        quorum,
        handover,
        description: String::new(),
    };
    tally.description = describe(&tally, present);
    Some(Rc::new(tally))
}

/// Describes a tally for screen readers. The description of a table also says who has voted.
fn describe(tally: &Tally, present: &Present) -> String {
    let needed = threshold(tally.voting, tally.quorum, tally.voters.len());
    if let Some(rows) = &tally.handover {
        return rows.describe(present, &needed);
    }
    let title = &tally.title.full;
    let mut parts = vec![match &tally.slot {
        Some(slot) => format!("{title}, {slot}, {needed}"),
        None => format!("{title}, {needed}"),
    }];
    for row in &tally.rows {
        let mut part = format!("{}: {}", row.name, row.text(tally).full);
        if present.board.is_vote_table() && row.votes > 0 {
            part = format!("{part} ({})", ranges(&row.voters, &present.membership));
        }
        parts.push(part);
    }
    parts.join("; ") + "."
}

/// Adds an empty row for the conflicting value that has no votes, which shows why the nodes that
/// hold this value are waiting.
fn add_loser(conflict: &Conflict, rows: &mut Vec<Row>) -> Option<()> {
    let [only] = &rows[..] else { return None };
    let looks = [Look::First, Look::Second];
    let is_own = |look: &Look| {
        conflict
            .name_of(*look)
            .is_some_and(|name| name.full == only.name)
    };
    let loser_index = 1 - looks.iter().position(is_own)?;
    let name = conflict.name_of(looks[loser_index])?.full.clone();
    let hue = looks[loser_index].hue();
    rows.insert(
        loser_index,
        Row {
            name,
            hue,
            votes: 0,
            traitors: 0,
            voters: Vec::new(),
        },
    );
    Some(())
}

/// Returns the nodes that may vote and the size of a quorum. Also removes the votes of any other
/// nodes from `count`.
fn voters_and_quorum(
    world: &dyn World,
    voting: &Voting,
    count: &mut VoteCount,
) -> Option<(Vec<NodeId>, usize)> {
    let Some(electorate) = voting.electorate else {
        let sizes = world.scenario().votes();
        let servers = (0..sizes.n as u16).map(NodeId);
        return Some((servers.collect(), sizes.quorum as usize));
    };
    let (members, quorum) = electorate(world)?;
    for (_, voters) in &mut count.0 {
        voters.retain(|voter| members.contains(voter));
    }
    Some((members, quorum))
}

/// Returns the label of the line that marks the votes needed. Where the kinds of message are the
/// values, that number need not be the system's quorum.
fn threshold(voting: &Voting, quorum: usize, n: usize) -> String {
    match voting.subject {
        VoteSubject::Kind(..) => t!("needs {quorum} of {n}", quorum, n),
        _ => t!("quorum {quorum} of {n}", quorum, n),
    }
}

/// Returns the slot of the latest voting phase on the phase bar. A run that has ended in a
/// disagreement returns to the slot of that disagreement.
fn followed(phases: &Phases, present: &Present, conflict: Option<&Conflict>) -> Option<Key> {
    let disagreement = conflict.filter(|conflict| conflict.replaces_rows && present.ended);
    let until = disagreement.map_or(Time::NEVER, |conflict| conflict.at);
    let begun = &phases.stretches[..phases.begun(present.position())];
    let latest_first = begun[..begun.partition_point(|begun| begun.from < until)]
        .iter()
        .rev();
    latest_first.take(MAX_OPEN).find_map(|stretch| {
        let (step, voting) = stretch.voting(present.spec)?;
        Some((step, voting.slot(stretch.label)))
    })
}

/// Counts the votes cast so far in one slot. A cumulative voting also counts the later slots of the
/// same round.
fn count(world: &dyn World, voting: &Voting, key: Key, slots: &[Slot]) -> VoteCount {
    let (step, (round, _)) = key;
    let last_key = if voting.is_cumulative {
        (step, (round, u64::MAX))
    } else {
        key
    };
    let mut count = VoteCount::default();
    for slot in slots
        .iter()
        .filter(|slot| (key..=last_key).contains(&slot.key))
    {
        for &(_, voter, value) in slot.until(world.events()) {
            count.add(voter, value);
        }
    }
    count
}

/// Returns the name, the colour and the voters of each value, in a fixed order.
fn values(
    world: &dyn World,
    present: &Present,
    voting: &Voting,
    view: u32,
    sequence: u64,
    mut count: VoteCount,
) -> Vec<((String, Hue), Vec<NodeId>)> {
    if let VoteSubject::Value = voting.subject {
        return Vec::from_iter(named(world, count).into_iter().map(|candidate| {
            let hue = request_at(&candidate.name, present).map_or(Hue::SLATE, |request| request.1);
            ((candidate.name, hue), candidate.voters)
        }));
    }
    let look = |digest: u64| match voting.subject {
        VoteSubject::Named(_, name) => name(
            world,
            Label {
                view,
                sequence,
                digest,
            },
        ),
        VoteSubject::Kind(_, names) => {
            // The mask has a single bit, whose position is the number of the kind.
            let kind = present
                .spec
                .mask_of(&[voting.votes[digest as usize]])
                .trailing_zeros();
            (
                t(names[digest as usize]).into(),
                present.spec.kind_hue(kind as u8),
            )
        }
        VoteSubject::Value | VoteSubject::View => (t!("view {view}", view), Hue::SLATE),
    };
    insertion_sort_by_key(&mut count.0, |entry| entry.0);
    Vec::from_iter(count.0.into_iter().map(|entry| (look(entry.0), entry.1)))
}

/// Returns the system's name for the position in the log that the votes are about, if they are
/// about one.
fn slot_name(present: &Present, voting: &Voting, round: u32, slot: u64) -> Option<String> {
    let has_position = matches!(voting.subject, VoteSubject::Value) && slot > 0;
    let fields = Fields::new(&present.membership)
        .number("slot", slot)
        .number("round", round);
    has_position.then(|| say(present.spec.sentences.slot, &fields).text)
}

/// Returns the heading of a tally, such as "PREPARE votes cast".
fn title(present: &Present, voting: &Voting) -> Text {
    const VOTES: &str = text!("Votes");
    let name = voting.votes[0];
    let (key, is_noun) = match voting.subject {
        VoteSubject::Kind(title, _) | VoteSubject::Named(title, _) => (title, true),
        // Not a system: a kind of message.
        _ if name == "vote" => (VOTES, true),
        _ => {
            let kind = present.kinds.iter().find(|kind| kind.name == name);
            // Not a system: a kind of message.
            (kind.map_or(name, |kind| kind.title), name.ends_with("vote"))
        }
    };
    let kind = t(key);
    let full = if !is_noun {
        t!("{kind} votes cast", kind)
    } else if key == VOTES {
        t!("Votes cast").into()
    } else if matches!(voting.subject, VoteSubject::Value) {
        t!("{kind}s cast", kind)
    } else {
        t!("{kind} so far", kind)
    };
    Text::from(full).or(kind)
}
