//! Builds the tally of a view change: what each server had prepared, what it reports, and what the
//! new leader carries over.
//!
//! A view change must not lose a value that may have been decided in the old view. The picture
//! shows why it does not, with one row for the servers that prepared a value and one for the
//! reports that the new leader has received. A correct server that is in both rows is a witness,
//! through which the value reaches the new view. A Byzantine node that reports less than it knows
//! is marked as lying.

use super::index::{Key, Slot};
use super::{count, table};
use crate::colours::request_at;
use crate::conflict::{Conflict, Look, ranges};
use crate::present::Present;
use quorumscope_engine::declarations::overview::{Mention, Reports, VoteSubject, Voting};
use quorumscope_engine::drawing::stage::{Hue, Text};
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::t;
use quorumscope_engine::world::World;

/// How an entry looks.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Fill {
    /// No message has arrived.
    Missing,
    /// The entry names no value.
    Plain,
    /// The entry names the value of this colour.
    Value(Hue),
    /// The entry is a Byzantine node's message, which differs from what the node knows.
    Lie,
}

/// A box in a row, which shows what one server has prepared or sent.
#[derive(Clone, Debug, PartialEq)]
pub struct Entry {
    /// The text in the box.
    pub text: Text,
    /// How the box is filled.
    pub fill: Fill,
}

impl Entry {
    fn new(text: impl Into<Text>, fill: Fill) -> Self {
        let text = text.into();
        Self { text, fill }
    }

    fn missing() -> Self {
        Self::new("", Fill::Missing)
    }
}

/// A row with an entry for each server.
#[derive(Debug)]
pub struct Line {
    /// The heading of the row.
    pub name: Text,
    /// The box of each server.
    pub entries: Vec<Entry>,
    /// How many of the entries count towards a quorum.
    pub count: usize,
}

/// What one change of view does with the last slot that was prepared before it.
#[derive(Debug)]
pub struct Rows {
    /// The key of the votes that call for the new view.
    pub(super) key: Key,
    /// The heading above the rows.
    pub title: String,
    /// What each server had prepared in the old view.
    pub prepared: Line,
    /// What each server reports to the new leader.
    pub reports: Line,
    /// The correct servers that had prepared a value and report it: the overlap of both rows.
    pub witnesses: Vec<NodeId>,
    /// The title of the message with which the new leader opens the view, and what that message
    /// says.
    pub opening: (&'static str, Entry),
}

/// The data from which the rows are built.
pub(super) struct Source<'a> {
    pub(super) world: &'a dyn World,
    pub(super) present: &'a Present,
    pub(super) conflict: Option<&'a Conflict>,
    pub(super) votings: &'a [Voting],
    pub(super) slots: &'a [Slot],
}

/// A server's latest preparation in one slot.
#[derive(Clone, Copy)]
struct Prepared {
    view: u32,
    value: u64,
}

impl Source<'_> {
    /// Returns the rows of the latest view change, until a quorum has prepared something in the new
    /// view.
    ///
    /// A figure's table of votes keeps the rows after that if they show a lie or a lost value. A
    /// contested slot takes precedence over the view change, and yields `None`.
    pub(super) fn rows(&self) -> Option<Rows> {
        let mut votings = self.votings.iter().enumerate();
        let (step, declared) = votings.find_map(|(step, voting)| Some((step, voting.handover?)))?;
        let sizes = self.world.scenario().votes();
        let is_table = self.present.board.is_vote_table();
        // If fewer servers call for a view, they may all be faulty, and their calls change nothing.
        let called_views = (self.of_step(step)).filter(|slot| self.voters(slot) >= sizes.weak());
        let view = called_views.map(|slot| slot.key.1.0).max()?;
        let is_over = (self.preparations())
            .any(|slot| slot.key.1.0 >= view && self.voters(slot) >= sizes.quorum);
        let keeps_contest = is_table || self.conflict.is_some_and(|conflict| conflict.is_settled);
        let contested = || table::contested(self.world, self.present, self.votings, self.slots);
        if is_over && !is_table || keeps_contest && contested().is_some() {
            return None;
        }
        // The rows are about the highest sequence number that was prepared before the new view.
        let earlier_preparations = self.preparations().filter(|slot| slot.key.1.0 < view);
        let slot = earlier_preparations
            .map(|slot| slot.key.1.1)
            .max()
            .unwrap_or(1);
        let prepared = self.prepared(view, slot);
        let reports = (declared.read)(self.world, view, slot)?;
        let mut kinds = self.present.kinds.iter();
        let kind = kinds.find(|kind| kind.name == declared.opening)?;
        let rows = Rows {
            key: (step, (view, 0)),
            title: t!(
                "View change to view {view} · sequence number {slot}",
                view,
                slot
            ),
            prepared: self.prepared_line(&prepared),
            reports: self.reports_line(&prepared, &reports),
            witnesses: self.witnesses(&prepared, &reports),
            opening: (t(kind.title), self.opening(&reports, view, slot)),
        };
        let is_lie = |entry: &Entry| entry.fill == Fill::Lie;
        let has_lie = rows.reports.entries.iter().any(is_lie) || is_lie(&rows.opening.1);
        let has_loss = rows.prepared.count > 0 && reports.opening == Some(Mention::Nothing);
        (!is_over || has_lie || has_loss).then_some(rows)
    }

    fn of_step(&self, step: usize) -> impl Iterator<Item = &Slot> {
        self.slots.iter().filter(move |slot| slot.key.0 == step)
    }

    /// Returns the slots that record who has prepared what. The index stores these as an extra step
    /// after the system's last voting.
    fn preparations(&self) -> impl Iterator<Item = &Slot> {
        self.of_step(self.votings.len())
    }

    fn voters(&self, slot: &Slot) -> u32 {
        slot.until(self.world.events()).len() as u32
    }

    fn is_honest(&self, node: NodeId) -> bool {
        self.present.actors[node.index()].status.honest
    }

    /// Returns, for each server, what it last prepared for `sequence` before the view `new_view`.
    fn prepared(&self, new_view: u32, sequence: u64) -> Vec<Option<Prepared>> {
        let mut by_server = vec![None::<Prepared>; self.present.servers()];
        for slot in self.preparations() {
            let (view, slot_sequence) = slot.key.1;
            if view >= new_view || slot_sequence != sequence {
                continue;
            }
            for &(_, voter, value) in slot.until(self.world.events()) {
                let latest = &mut by_server[voter.index()];
                if latest.is_none_or(|latest| latest.view < view) {
                    *latest = Some(Prepared { view, value });
                }
            }
        }
        by_server
    }

    fn name(&self, value: u64) -> String {
        let values = self.present.spec.values;
        values.map_or_else(String::new, |values| {
            (values.name)(self.world, value).1.full
        })
    }

    /// Returns the entry for a value, in the colour that the stage and the caption give to the
    /// value.
    fn value(&self, value: u64) -> Entry {
        let name = self.name(value);
        let hue = match self.conflict.filter(|conflict| conflict.has_values()) {
            Some(conflict) => conflict.look_named(&name).unwrap_or(Look::Other).hue(),
            None => request_at(&name, self.present).map_or(Hue::SLATE, |(_, hue)| hue),
        };
        Entry::new(name, Fill::Value(hue))
    }

    /// Builds the row of what each server had prepared. The count is that of the value prepared in
    /// the latest view.
    fn prepared_line(&self, prepared: &[Option<Prepared>]) -> Line {
        let all = || prepared.iter().flatten();
        let latest = all().max_by_key(|preparation| preparation.view);
        let name = match latest.map(|latest| latest.view) {
            Some(view) if all().all(|preparation| preparation.view == view) => {
                t!("Prepared in view {view}", view)
            }
            _ => t!("Prepared").into(),
        };
        let entry = |preparation: &Option<Prepared>| match preparation {
            Some(preparation) => self.value(preparation.value),
            None => Entry::new(t!("nothing"), Fill::Plain),
        };
        Line {
            name: Text::from(name).or(t!("Prepared")),
            entries: prepared.iter().map(entry).collect(),
            count: latest.map_or(0, |latest| {
                all()
                    .filter(|preparation| preparation.value == latest.value)
                    .count()
            }),
        }
    }

    /// Builds the row of the reports that the new leader has received.
    fn reports_line(&self, prepared: &[Option<Prepared>], reports: &Reports) -> Line {
        let mut entries = vec![Entry::missing(); prepared.len()];
        for &(node, mention) in &reports.received {
            entries[node.index()] = match (mention, prepared[node.index()]) {
                (Mention::Nothing, Some(preparation)) if !self.is_honest(node) => {
                    let text =
                        Text::from(t!("hides {value}", value = self.name(preparation.value)));
                    Entry::new(text.or(t!("hides")), Fill::Lie)
                }
                (Mention::Nothing, _) => Entry::new(t!("nothing"), Fill::Plain),
                (Mention::Checkpoint, _) => Entry::new(t!("checkpoint"), Fill::Plain),
                (Mention::Value(value), _) => self.value(value),
            };
        }
        let node = self.present.membership.short(reports.leader);
        Line {
            name: Text::from(t!("Reports to {node}", node)).or(t!("Reports")),
            entries,
            count: reports.received.len(),
        }
    }

    /// Returns the correct servers that had prepared a value, and whose report of that value has
    /// arrived.
    fn witnesses(&self, prepared: &[Option<Prepared>], reports: &Reports) -> Vec<NodeId> {
        let is_witness = |node: &NodeId| {
            let reported = |preparation: Prepared| (*node, Mention::Value(preparation.value));
            let report = prepared[node.index()].map(reported);
            self.is_honest(*node) && report.is_some_and(|report| reports.received.contains(&report))
        };
        Vec::from_iter((0..prepared.len() as u16).map(NodeId).filter(is_witness))
    }

    /// Returns the entry for the new leader's opening message, which says what becomes of the slot.
    fn opening(&self, reports: &Reports, view: u32, slot: u64) -> Entry {
        let worded = |value: u64, words: &dyn Fn(&str) -> String| {
            let Entry { text, fill } = self.value(value);
            Entry::new(Text::from(words(&text.full)).or(text.full), fill)
        };
        match reports.opening {
            None if reports.is_opened => Entry::new(t!("sent"), Fill::Plain),
            None => Entry::missing(),
            Some(opening) if reports.rejections > 0 => self.rejected(reports, opening),
            Some(Mention::Checkpoint) => Entry::new(t!("checkpoint"), Fill::Plain),
            Some(Mention::Value(value)) => worded(value, &|value| {
                t!("number {slot} stays {value}", slot, value)
            }),
            Some(Mention::Nothing) => match self.proposed(view, slot) {
                Some(value) => worded(value, &|value| {
                    t!("number {slot} is free · {value} takes it", slot, value)
                }),
                None => Entry::new(t!("number {slot} is free", slot), Fill::Plain),
            },
        }
    }

    /// Returns the entry for an opening message that servers have rejected. The entry names the
    /// reported value that the message omits, if any.
    fn rejected(&self, reports: &Reports, opening: Mention) -> Entry {
        let verdict = t!("rejected by {count}", count = reports.rejections);
        let mentions = || reports.received.iter().map(|(_, mention)| *mention);
        let reported = mentions().find_map(|mention| match mention {
            Mention::Value(value) => Some(value),
            _ => None,
        });
        let text = match reported.filter(|_| mentions().all(|mention| mention != opening)) {
            Some(value) => {
                let lie = t!("omits {value}", value = self.name(value));
                Text::from(format!("{lie} · {verdict}"))
            }
            None => verdict.into(),
        };
        Entry::new(text, Fill::Lie)
    }

    /// Returns the first value that has received a vote in a slot.
    fn proposed(&self, view: u32, slot: u64) -> Option<u64> {
        let is_for_values = |voting: &Voting| matches!(voting.subject, VoteSubject::Value);
        let step = self.votings.iter().position(is_for_values)?;
        let voting = &self.votings[step];
        let votes = count(self.world, voting, (step, (view, slot)), self.slots);
        Some(votes.0.first()?.0)
    }
}

impl Line {
    /// Returns the count as a share of the quorum, or as a plain number if it exceeds the quorum.
    pub fn against(&self, quorum: usize) -> Text {
        let count = self.count;
        if count <= quorum {
            Text::from(t!("{some} of {all}", some = count, all = quorum))
                .or(format!("{count}/{quorum}"))
        } else {
            count.to_string().into()
        }
    }

    /// Describes the row in words, by listing each different entry with its servers.
    fn describe(&self, present: &Present) -> String {
        let mut groups: Vec<(&Entry, Vec<NodeId>)> = Vec::new();
        for (node, entry) in (0..).map(NodeId).zip(&self.entries) {
            match groups.iter_mut().find(|(known, _)| *known == entry) {
                _ if entry.fill == Fill::Missing => {}
                Some((_, nodes)) => nodes.push(node),
                None => groups.push((entry, vec![node])),
            }
        }
        let parts = Vec::from_iter(groups.iter().map(|(entry, nodes)| {
            let nodes = ranges(nodes, &present.membership);
            format!("{} ({nodes})", entry.text.full)
        }));
        if parts.is_empty() {
            format!("{}: 0", self.name.full)
        } else {
            format!("{}: {}", self.name.full, parts.join(", "))
        }
    }
}

impl Rows {
    /// Describes the rows for screen readers. `needed` is the label of the quorum.
    pub(super) fn describe(&self, present: &Present, needed: &str) -> String {
        let mut parts = vec![
            format!("{}, {needed}", self.title),
            self.prepared.describe(present),
            self.reports.describe(present),
        ];
        if !self.witnesses.is_empty() {
            let nodes = ranges(&self.witnesses, &present.membership);
            parts.push(t!("Honest and in both rows: {nodes}", nodes));
        }
        let (kind, entry) = &self.opening;
        if entry.fill != Fill::Missing {
            parts.push(format!("{kind}: {}", entry.text.full));
        }
        parts.join("; ").replace(" · ", ", ") + "."
    }
}
