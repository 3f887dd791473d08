//! Stores the transcripts of all servers [1].
//!
//! Many nodes receive the same statement, so each statement is stored once, as an *entry*, together
//! with the set of nodes that hold it. A [`Holding`] records how one node first came to hold an
//! entry. Related entries and holdings form linked lists, whose links are indices.
//!
//! When a new statement completes an offence, the statements involved are linked into a [`Case`].
//! That alone accuses no one: a case counts only for nodes whose transcripts hold its statements.

use super::{
    Accountability, Audit, Instant, Pattern, Recorder, Servers, Statement, Suspects, Suspicion,
    properties, report,
};
use crate::base::persistent_list::PersistentList;
use crate::base::persistent_map::PersistentMap;
use crate::check::monitor::Monitor;
use crate::model::protocol::{NodeId, Op};
use crate::scenario::Scenario;
use std::any::Any;
use std::iter::successors;
use std::rc::Rc;

/// The index that marks the end of a linked list.
const END: u32 = u32::MAX;

/// A slot that a signer may fill with only one value, identified by sequence number, view, kind and
/// signer. This order of fields keeps new slots near the end of the map.
type SigningSlot = (u64, u32, u8, NodeId);

/// An entry: a statement, and the nodes that hold it.
#[derive(Clone, Debug)]
pub(super) struct HeldStatement {
    pub(super) statement: Statement,
    pub(super) holders: Servers,
    /// The index of this entry's latest [`Holding`].
    holding: u32,
    /// The index of the next entry in the same [`SigningSlot`].
    next_in_slot: u32,
    /// The index of the previous entry with the same signer and kind.
    previous_of_kind: u32,
}

/// How a statement first entered a node's transcript.
#[derive(Clone, Copy, Debug)]
pub(super) struct Holding {
    pub(super) entry: u32,
    pub(super) holder: NodeId,
    pub(super) from: NodeId,
    pub(super) when: Instant,
    /// The index of the previous holding of the same entry.
    previous: u32,
}

/// A group of entries that show an offence.
#[derive(Clone, Copy, Debug)]
pub(super) struct Case {
    /// The offence, as an index into [`Accountability::offences`].
    pub(super) offence: u8,
    pub(super) signer: NodeId,
    entries: Entries,
}

/// The indices of the entries that make up a [`Case`].
#[derive(Clone, Copy, Debug)]
enum Entries {
    /// Any two entries of the slot that begins with this entry.
    Slot(u32),
    One(u32),
    Two(u32, u32),
}

impl Case {
    /// Returns how many of the case's entries are needed for a proof.
    pub(super) const fn needs(&self) -> usize {
        match self.entries {
            Entries::One(_) => 1,
            Entries::Slot(_) | Entries::Two(..) => 2,
        }
    }

    /// Returns whether the entries are interchangeable, so that their order reflects only when they
    /// were sent.
    pub(super) const fn is_unordered(&self) -> bool {
        matches!(self.entries, Entries::Slot(_))
    }
}

/// The entries that a message in flight carries. Most messages carry exactly one.
#[derive(Clone, Debug, Default)]
enum Carried {
    #[default]
    Nothing,
    One(u32),
    Several(Rc<[u32]>),
}

/// Everything that the audit records. Clones share the parts that have not changed.
#[derive(Clone, Debug)]
pub(super) struct Transcripts {
    pub(super) declared: &'static Accountability,
    pub(super) is_signed: bool,
    servers: u16,
    entries: PersistentList<HeldStatement>,
    pub(super) holdings: PersistentList<Holding>,
    pub(super) cases: PersistentList<Case>,
    /// Each node's first suspicion of each other node.
    pub(super) suspicions: Rc<Vec<Suspicion>>,
    /// The requests that each digest stands for.
    pub(super) values: PersistentMap<u64, Rc<[Op]>>,
    /// The index of the first entry in each slot.
    slots: PersistentMap<SigningSlot, u32>,
    /// The index of the latest entry for each signer and kind. See [`Self::place`].
    latest: Vec<u32>,
    /// The entries that each message carries, indexed by the number of its body.
    carried: Vec<Carried>,
    /// The kinds of message of which a false one has been delivered, in the order of arrival.
    pub(super) forged_kinds: Vec<u8>,
}

impl Transcripts {
    pub(super) fn new(declared: &'static Accountability, scenario: &Scenario) -> Self {
        Self {
            declared,
            is_signed: (declared.is_signed)(&scenario.settings),
            servers: scenario.servers(),
            entries: PersistentList::default(),
            holdings: PersistentList::default(),
            cases: PersistentList::default(),
            suspicions: Rc::default(),
            values: PersistentMap::default(),
            slots: PersistentMap::default(),
            latest: vec![END; usize::from(scenario.servers()) * declared.kinds.len()],
            carried: Vec::new(),
            forged_kinds: Vec::new(),
        }
    }

    pub(super) fn entry(&self, index: u32) -> Option<&HeldStatement> {
        self.entries.get(index as usize)
    }

    /// Walks the linked list that starts at `first` by following `link`, and yields each entry with
    /// its index.
    fn chain(
        &self,
        first: u32,
        link: fn(&HeldStatement) -> u32,
    ) -> impl Iterator<Item = (u32, &HeldStatement)> {
        let at = |index| Some((index, self.entry(index)?));
        successors(at(first), move |(_, entry)| at(link(entry)))
    }

    /// Returns the entries of a case.
    pub(super) fn entries_of(&self, case: &Case) -> impl Iterator<Item = &HeldStatement> {
        // A case names either a slot or single entries. The unused part is `END`, which yields
        // nothing.
        let (slot, listed) = match case.entries {
            Entries::Slot(first) => (first, [END, END]),
            Entries::One(only) => (END, [only, END]),
            Entries::Two(first, second) => (END, [first, second]),
        };
        let slot = self
            .chain(slot, |entry| entry.next_in_slot)
            .map(|(_, entry)| entry);
        slot.chain(listed.into_iter().filter_map(|index| self.entry(index)))
    }

    /// Returns whether the transcripts of `pool` hold a quorum that justifies the second statement
    /// of a [`Pattern::Unjustified`] case.
    pub(super) fn justifies(&self, case: &Case, pool: Servers, quorum: u32) -> bool {
        let mut statements = self.entries_of(case).map(|entry| &entry.statement);
        let (Some(first), Some(second)) = (statements.next(), statements.next()) else {
            return false;
        };
        let has_said = |view, signer| {
            let mut slot_entries = self.in_slot((second.sequence, view, second.kind, signer));
            slot_entries.any(|(_, entry)| {
                entry.statement.value == second.value && !(entry.holders & pool).is_empty()
            })
        };
        // Look for one view, from the first statement's view up to but excluding the second's, in
        // which a quorum stated the second value.
        (first.view..second.view).rev().any(|view| {
            let signers = (0..self.servers).filter(|signer| has_said(view, NodeId(*signer)));
            signers.count() >= quorum as usize
        })
    }

    /// Returns the entries of a slot, with their indices.
    fn in_slot(&self, slot: SigningSlot) -> impl Iterator<Item = (u32, &HeldStatement)> {
        let first = self.slots.get(slot).copied().unwrap_or(END);
        self.chain(first, |entry| entry.next_in_slot)
    }

    /// Returns the earliest holding of `entry` by any node in `among`.
    pub(super) fn first_holding(&self, entry: &HeldStatement, among: Servers) -> Option<&Holding> {
        let at = |index: u32| self.holdings.get(index as usize);
        let latest_first = successors(at(entry.holding), |holding| at(holding.previous));
        latest_first
            .filter(|holding| among.contains(holding.holder))
            .last()
    }

    /// Returns the index of a statement's entry. A new statement gets a new entry, and any cases
    /// that it completes are recorded.
    fn intern(&mut self, statement: Statement, scenario: &Scenario) -> u32 {
        let signer = statement.signer;
        let kind = statement.kind;
        let new_index = self.entries.len() as u32;
        let slot = (statement.sequence, statement.view, kind, signer);
        let first_in_slot = match self.slots.get(slot) {
            Some(first_in_slot) => *first_in_slot,
            None => *self.slots.get_or_insert_with(slot, || new_index),
        };
        // Return an existing entry with the same value, or else find the end of the slot's list.
        let mut last_in_slot = END;
        for (index, entry) in self.chain(first_in_slot, |entry| entry.next_in_slot) {
            if entry.statement.value == statement.value {
                return index;
            }
            last_in_slot = index;
        }
        if let Some(last_in_slot) = self.entries.get_mut(last_in_slot as usize) {
            last_in_slot.next_in_slot = new_index;
        }
        // The slot had exactly one entry if its first and last entries are the same.
        self.add_cases(
            &statement,
            (last_in_slot == first_in_slot).then_some(first_in_slot),
            scenario,
        );
        let place = self.place(signer, kind);
        self.entries.push(HeldStatement {
            statement,
            holders: Servers::NONE,
            holding: END,
            next_in_slot: END,
            previous_of_kind: std::mem::replace(&mut self.latest[place], new_index),
        });
        new_index
    }

    /// Returns the index into `latest` for a signer and kind.
    fn place(&self, signer: NodeId, kind: u8) -> usize {
        signer.index() * self.declared.kinds.len() + usize::from(kind)
    }

    /// Adds the cases that `statement` completes, before it becomes the next entry.
    ///
    /// `rival` is set if the statement's slot has exactly one other entry. A slot thus gets a
    /// single case of equivocation, however many values follow.
    fn add_cases(&mut self, statement: &Statement, rival: Option<u32>, scenario: &Scenario) {
        let new_index = self.entries.len() as u32;
        let signer = statement.signer;
        let kind = statement.kind;
        let sequence = statement.sequence;
        let view = statement.view;
        // This closure lists the signer's earlier statements of a kind, the newest first.
        let earlier = |kind| {
            let latest = self.latest[self.place(signer, kind)];
            self.chain(latest, |entry| entry.previous_of_kind)
        };
        let mut completed = Vec::new();
        for (offence, declared) in (0..).zip(self.declared.offences) {
            match declared.pattern {
                Pattern::Equivocation(kinds) if kinds.contains(&kind) => {
                    completed.extend(rival.map(|first| (offence, Entries::Slot(first))));
                }
                Pattern::Invalid(checked_kind, is_invalid)
                    if checked_kind == kind
                        && is_invalid(statement, scenario.votes(), &scenario.settings) =>
                {
                    completed.push((offence, Entries::One(new_index)));
                }
                // The two statements of a pair can be sent in either order, so the new one may play
                // either part.
                Pattern::Contradiction([first, second], contradict) if first == kind => {
                    let conflicting = earlier(second)
                        .filter(|(_, entry)| contradict(statement, &entry.statement));
                    completed.extend(
                        conflicting.map(|(index, _)| (offence, Entries::Two(new_index, index))),
                    );
                }
                Pattern::Contradiction([first, second], contradict) if second == kind => {
                    let conflicting =
                        earlier(first).filter(|(_, entry)| contradict(&entry.statement, statement));
                    completed.extend(
                        conflicting.map(|(index, _)| (offence, Entries::Two(index, new_index))),
                    );
                }
                Pattern::Unjustified([first, second], contradict) if first == kind => {
                    // Slots are sorted by sequence number and then by view, so the later views of
                    // this sequence number are adjacent.
                    let later_slots = self.slots.since((sequence, view + 1, 0, NodeId(0)));
                    let later_slots = later_slots
                        .map(|pair| pair.0)
                        .take_while(|slot| slot.0 == sequence);
                    let signer_slots =
                        later_slots.filter(|slot| (slot.2, slot.3) == (second, signer));
                    let conflicting = signer_slots.flat_map(|slot| self.in_slot(slot));
                    let conflicting =
                        conflicting.filter(|(_, entry)| contradict(statement, &entry.statement));
                    completed.extend(
                        conflicting.map(|(index, _)| (offence, Entries::Two(new_index, index))),
                    );
                }
                Pattern::Unjustified([first, second], contradict) if second == kind => {
                    let conflicting = (0..view).flat_map(|earlier_view| {
                        self.in_slot((sequence, earlier_view, first, signer))
                    });
                    let conflicting =
                        conflicting.filter(|(_, entry)| contradict(&entry.statement, statement));
                    completed.extend(
                        conflicting.map(|(index, _)| (offence, Entries::Two(index, new_index))),
                    );
                }
                _ => {}
            }
        }
        for (offence, entries) in completed {
            self.cases.push(Case {
                offence,
                signer,
                entries,
            });
        }
    }

    /// Adds an entry to the transcript of `holder`, unless it is already there.
    #[inline]
    fn hold(&mut self, entry: u32, from: NodeId, holder: NodeId, when: Instant) {
        let held = self.entries.get_mut(entry as usize);
        if let Some(held) = held.filter(|held| !held.holders.contains(holder)) {
            held.holders = held.holders | Servers::of(holder);
            let previous = std::mem::replace(&mut held.holding, self.holdings.len() as u32);
            self.holdings.push(Holding {
                entry,
                holder,
                from,
                when,
                previous,
            });
        }
    }

    /// Remembers which entries a message body carries, for use when it is delivered.
    fn carry(&mut self, body: u32, carried: Carried) {
        let body = body as usize;
        if body >= self.carried.len() {
            self.carried.resize(body + 1, Carried::Nothing);
        }
        self.carried[body] = carried;
    }
}

/// Collects the statements in one message.
#[derive(Debug)]
pub struct Statements<'a> {
    transcripts: &'a mut Transcripts,
    scenario: &'a Scenario,
    sender: NodeId,
    when: Instant,
    first: Option<u32>,
    others: Vec<u32>,
}

impl Statements<'_> {
    /// Returns the sender of the message.
    #[must_use]
    pub const fn sender(&self) -> NodeId {
        self.sender
    }

    /// Adds a statement that the message contains. Without signatures, only the sender's own
    /// statements count [3].
    pub fn add(&mut self, statement: Statement) {
        let transcripts = &mut *self.transcripts;
        if statement.signer.0 < transcripts.servers
            && (transcripts.is_signed || statement.signer == self.sender)
        {
            let entry = transcripts.intern(statement, self.scenario);
            transcripts.hold(entry, self.sender, self.sender, self.when);
            match self.first {
                None => self.first = Some(entry),
                Some(_) => self.others.push(entry),
            }
        }
    }

    /// Notes which requests a digest stands for.
    pub fn name(&mut self, digest: u64, requests: &Rc<[Op]>) {
        if self.transcripts.values.get(digest).is_none() {
            self.transcripts.values.insert(digest, Rc::clone(requests));
        }
    }

    /// Returns the entries that were collected from the message.
    fn finish(mut self) -> Carried {
        match self.first {
            None => Carried::Nothing,
            Some(only) if self.others.is_empty() => Carried::One(only),
            Some(first) => {
                // The VIEW-CHANGEs in one NEW-VIEW repeat the same votes many times.
                self.others.sort_unstable();
                self.others.dedup();
                self.others.insert(0, first);
                Carried::Several(self.others.into())
            }
        }
    }
}

impl Recorder for Transcripts {
    fn boxed(&self) -> Box<dyn Recorder> {
        Box::new(self.clone())
    }

    fn sent(
        &mut self,
        scenario: &Scenario,
        body: u32,
        sender: NodeId,
        message: &dyn Any,
        when: Instant,
    ) {
        let read = self.declared.read;
        let is_server = sender.0 < self.servers;
        let mut statements = Statements {
            transcripts: self,
            scenario,
            sender,
            when,
            first: None,
            others: Vec::new(),
        };
        if is_server {
            read(message, &mut statements);
        }
        let carried = statements.finish();
        self.carry(body, carried);
    }

    fn garbled(&mut self, body: u32) {
        self.carry(body, Carried::Nothing);
    }

    fn delivered(&mut self, body: u32, from: NodeId, to: NodeId, when: Instant) {
        match self.carried.get(body as usize) {
            _ if to.0 >= self.servers => {}
            Some(Carried::One(entry)) => self.hold(*entry, from, to, when),
            Some(Carried::Several(entries)) => {
                for entry in Rc::clone(entries).iter() {
                    self.hold(*entry, from, to, when);
                }
            }
            Some(Carried::Nothing) | None => {}
        }
    }

    fn forged(&mut self, kind: u8) {
        if !self.forged_kinds.contains(&kind) {
            self.forged_kinds.push(kind);
        }
    }

    fn informed(&mut self, scenario: &Scenario, node: NodeId, fact: &dyn Any, when: Instant) {
        let statement = fact.downcast_ref::<Statement>();
        if let Some(own) = statement.filter(|own| own.signer == node && node.0 < self.servers) {
            let entry = self.intern(own.clone(), scenario);
            self.hold(entry, node, node, when);
        }
        let Some(suspects) = fact.downcast_ref::<Suspects>() else {
            return;
        };
        let is_known =
            |suspicion: &Suspicion| (suspicion.by, suspicion.of) == (node, suspects.node);
        if suspects.node != node && !self.suspicions.iter().any(is_known) {
            Rc::make_mut(&mut self.suspicions).push(Suspicion {
                by: node,
                of: suspects.node,
                view: suspects.view,
                at: when.at,
                event: when.event,
            });
        }
    }

    fn brief(&self, monitor: &mut Monitor, scenario: &Scenario, correct: Servers) {
        properties::brief(&Audit::new(self, scenario, correct), monitor);
    }

    fn report(&self, scenario: &Scenario, correct: Servers) -> serde_json::Value {
        report::accountability(&Audit::new(self, scenario, correct))
    }
}
