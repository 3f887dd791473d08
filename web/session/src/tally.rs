//! The tally of the votes cast in one phase, for the table of votes and the picture of a view change.
//!
//! A feature installs its builder, which so stays out of the first download.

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
    /// Its colour, unless values conflict.
    pub hue: Hue,
    /// The number of votes for the value.
    pub votes: usize,
    /// How many of them the viewer knows to be traitors'.
    pub traitors: usize,
    /// Who has cast them, in ascending order.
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

    /// Its count against the quorum.
    pub fn against(&self, quorum: usize) -> String {
        let count = self.votes;
        if count <= quorum {
            t!("{some} of {all}", some = count, all = quorum)
        } else {
            t!("{count:# vote|# votes}", count)
        }
    }

    /// Its count in words.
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

/// The tally of one instant.
#[derive(Debug)]
pub struct Tally {
    /// The round of votes that is counted.
    pub voting: &'static Voting,
    /// The heading above the rows.
    pub title: Text,
    /// Which vote a table shows, such as `number 1 in view 0`. It stays on one while others follow.
    pub slot: Option<String>,
    /// A row for each value that is shown.
    pub rows: Vec<Row>,
    /// The nodes that may vote.
    pub voters: Vec<NodeId>,
    /// The number of votes that a value needs.
    pub quorum: usize,
    /// During a change of view, the rows that take the place of the others where they fit.
    pub handover: Option<handover::Rows>,
    /// What it shows, for screen readers.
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
    /// Whether its system counts votes.
    #[must_use]
    pub fn has_votes(&self) -> bool {
        self.spec.has_votings
    }

    /// The tally. A single node's view has none, because no node sees all votes that are cast.
    pub fn tally(&self) -> Option<&Tally> {
        self.board.tally.as_deref()
    }
}

pub(crate) fn build(
    world: &dyn World,
    present: &Present,
    conflict: Option<&Conflict>,
) -> Option<Rc<Tally>> {
    let votings =
        Some(registry::system(present.spec.name).votings()).filter(|it| !it.is_empty())?;
    let is_table = present.board.is_vote_table();
    let mut handover = None;
    let (key, mut count) = index::read(world, votings, |phases, slots| {
        // Those rows compare what a node knows with what it says, which would solve an exercise.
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
        let key = if let Some(rows) = &handover {
            Some(rows.key)
        } else if is_table || conflict.is_some_and(|conflict| conflict.is_settled) {
            table::slot(world, present, votings, slots)
                .or_else(|| followed(phases, present, conflict))
        } else {
            followed(phases, present, conflict).map(|key| {
                let is_over = (phases.current(present.position()))
                    .is_none_or(|it| it.voting(present.spec).is_none());
                let values = |it: &Key| count(world, &votings[it.0], *it, slots).0.len();
                // Once a contested slot is decided, the count that decided it says more than the last.
                let mut steps = (0..=key.0).rev().map(|step| (step, key.1));
                let contested =
                    (is_over && conflict.is_some()).then(|| steps.find(|it| values(it) > 1));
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
    let is_traitor = |it: &&NodeId| !present.actors[it.index()].status.honest;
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

/// A tally in words. A table also says who has voted.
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

/// Keeps an empty row for the value of a conflict that gets no vote, which shows why its nodes wait.
fn add_loser(conflict: &Conflict, rows: &mut Vec<Row>) -> Option<()> {
    let [only] = &rows[..] else { return None };
    let looks = [Look::First, Look::Second];
    let is_own = |it: &Look| conflict.name_of(*it).is_some_and(|it| it.full == only.name);
    let place = 1 - looks.iter().position(is_own)?;
    let name = conflict.name_of(looks[place])?.full.clone();
    let hue = looks[place].hue();
    rows.insert(
        place,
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

/// The voters, and the size of a quorum. It removes the votes of other nodes from `count`.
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

/// The label of the line. Where kinds of message are the values, it need not be the system's quorum.
fn threshold(voting: &Voting, quorum: usize, n: usize) -> String {
    match voting.subject {
        VoteSubject::Kind(..) => t!("needs {quorum} of {n}", quorum, n),
        _ => t!("quorum {quorum} of {n}", quorum, n),
    }
}

/// The latest voting of the phase bar. A run that has ended returns to that of its disagreement.
fn followed(phases: &Phases, present: &Present, conflict: Option<&Conflict>) -> Option<Key> {
    let disagreement = conflict.filter(|conflict| conflict.replaces_rows && present.ended);
    let until = disagreement.map_or(Time::NEVER, |it| it.at);
    let begun = &phases.stretches[..phases.begun(present.position())];
    let latest = begun[..begun.partition_point(|begun| begun.from < until)]
        .iter()
        .rev();
    latest.take(MAX_OPEN).find_map(|it| {
        let (step, voting) = it.voting(present.spec)?;
        Some((step, voting.slot(it.label)))
    })
}

/// The votes so far in one slot.
fn count(world: &dyn World, voting: &Voting, key: Key, slots: &[Slot]) -> VoteCount {
    let (step, (round, _)) = key;
    let last = if voting.is_cumulative {
        (step, (round, u64::MAX))
    } else {
        key
    };
    let mut count = VoteCount::default();
    for slot in slots.iter().filter(|slot| (key..=last).contains(&slot.key)) {
        for &(_, voter, value) in slot.until(world.events()) {
            count.add(voter, value);
        }
    }
    count
}

/// The name, the colour and the voters of each value, in a fixed order.
fn values(
    world: &dyn World,
    present: &Present,
    voting: &Voting,
    view: u32,
    sequence: u64,
    mut count: VoteCount,
) -> Vec<((String, Hue), Vec<NodeId>)> {
    if let VoteSubject::Value = voting.subject {
        return Vec::from_iter(named(world, count).into_iter().map(|it| {
            let hue = request_at(&it.name, present).map_or(Hue::SLATE, |it| it.1);
            ((it.name, hue), it.voters)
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
    insertion_sort_by_key(&mut count.0, |it| it.0);
    Vec::from_iter(count.0.into_iter().map(|it| (look(it.0), it.1)))
}

/// The position in the log that the votes are about, in the system's words, if they have one.
fn slot_name(present: &Present, voting: &Voting, round: u32, slot: u64) -> Option<String> {
    let has_position = matches!(voting.subject, VoteSubject::Value) && slot > 0;
    let fields = Fields::new(&present.membership)
        .number("slot", slot)
        .number("round", round);
    has_position.then(|| say(present.spec.sentences.slot, &fields).text)
}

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
