//! Gathers the data that the stage shows at one instant: cards, labels of messages and headline
//! figures.
//!
//! The stage is the picture of the nodes and their messages. A [`Board`] holds its contents as
//! plain data, which the scene crate then lays out and draws. Most of the data comes from the
//! system's `Visuals`. This module applies the rules that all systems share, such as the limits on
//! the number of cards and labels, the names that the user gave to nodes, and the meters of queues.
//!
//! The builders of optional contents, such as the tally of votes, are downloaded late and are
//! called through `hooks`.

use crate::card_sizes::Partner;
use crate::colours;
use crate::conflict::{Conflict, SentValue};
use crate::hooks;
use crate::names::Names;
use crate::node_panel::{Chosen, Panel};
use crate::present::{Actor, Present};
use crate::rings::AllRings;
use crate::schematic::Subject;
use crate::staging::Staging;
use crate::tally::Tally;
use crate::target::Target;
use quorumscope_engine::analysis::situation;
use quorumscope_engine::base::time::{Span, Time};
use quorumscope_engine::declarations::account::Callouts;
use quorumscope_engine::drawing::illustration::{Illustration, Placement};
use quorumscope_engine::drawing::stage::{
    Arrangement, Card, Cell, Flow, Headline, Hue, MainValue, MessageLabel, Row, Text, Tone, Visuals,
};
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::network::LinkFaultKind;
use quorumscope_engine::network::latency::{Latency, Regions};
use quorumscope_engine::t;
use quorumscope_engine::world::World;
use quorumscope_systems::Presentation;
use std::rc::Rc;

/// If the stage would need more cards than this, nodes are drawn as dots instead.
const MAX_CARDS: usize = 42;
/// The largest number of servers for which cards are built in a ring layout. A ring shows only a
/// few cards, but the others are built for screen readers.
const MAX_RING_CARDS: usize = 16;
/// Above this number of messages in flight, labels are omitted.
const MAX_LABELS: usize = 96;
/// Replaces [`MAX_LABELS`] in a field of dots, where the labels decide which messages are bold.
const MAX_FIELD_LABELS: usize = 2_048;
/// Advancing by more events than this counts as a seek, and highlights no changes.
const MAX_EVENTS: u64 = 400;

/// The selected and hovered nodes.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct ActiveNodes {
    /// The selected node, or the endpoints of the selected link. A card shared with other nodes is
    /// ungrouped.
    selected: [Option<NodeId>; 2],
    /// The node whose card is shown in full.
    node: Option<NodeId>,
    /// The node from whose point of view the run is shown.
    viewpoint: Option<NodeId>,
}

impl ActiveNodes {
    /// Derives the active nodes from the selection and the hovered or focused target.
    #[must_use]
    pub fn of(selected: Option<Target>, hovered: Option<Target>) -> Self {
        let node = |target| match target {
            Some(Target::Node(node)) => Some(node),
            _ => None,
        };
        Self {
            selected: match selected {
                Some(Target::Link(from, to)) => [Some(from), Some(to)],
                other => [node(other), None],
            },
            node: node(hovered).or(node(selected)),
            viewpoint: None,
        }
    }

    /// Returns the same active nodes with the given viewpoint.
    #[must_use]
    pub const fn seen_through(self, viewpoint: Option<NodeId>) -> Self {
        Self { viewpoint, ..self }
    }

    const fn chosen(self) -> Chosen {
        Chosen {
            viewpoint: self.viewpoint,
            selected: self.selected[0],
        }
    }
}

/// A cell that has just changed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Change {
    /// The index of the cell's card, the index of its row, and the cell's key.
    pub cell: (usize, usize, u64),
    /// The time of the change.
    pub at: Time,
}

/// The contents of the stage.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Board {
    /// The layout of the cards.
    pub arrangement: Arrangement,
    /// The title and the live metrics at the top of the stage.
    pub headline: Headline,
    /// The cards, one for each `Slot` (card position) of the arrangement. Empty if there would be
    /// too many.
    pub cards: Vec<Card>,
    /// The main value of each node. Empty if the system has its own picture.
    pub main_values: Vec<MainValue>,
    /// The votes that each node counts, if the system draws them as rings.
    pub rings: AllRings,
    /// The lies that each Byzantine node has told during the latest request, other than proposals
    /// and votes. They are found only for a stage with rings.
    pub false_messages: Vec<(NodeId, SentValue)>,
    /// For each node, the fraction that is left of its most urgent timeout.
    pub timeouts: Vec<Option<f32>>,
    /// The number of rows that each card shows while collapsed.
    pub summary_rows: Vec<usize>,
    /// The expanded card of the hovered or selected node, and its width.
    pub expanded: Option<(NodeId, Card, u16)>,
    /// The label of each message in flight, in the same order; empty if there are too many.
    pub labels: Vec<MessageLabel>,
    /// The colour of each message in flight, unless its label has another.
    pub hues: Vec<Hue>,
    /// The position at which the longest log of a correct server ends, if the system replicates a
    /// log.
    pub log_end: Option<u64>,
    /// The recently changed cells.
    pub changes: Vec<Change>,
    /// The system's own picture, if it has one.
    pub illustration: Option<Rc<Illustration>>,
    /// The picture of the system's mechanism. A single node's view of the run has no schematic.
    pub schematic: Option<Subject>,
    /// What the selected node knows, or the servers' logs, if the system has a panel for that.
    pub node_panel: Option<Panel>,
    /// The votes of the current phase, if the system counts any.
    pub tally: Option<Rc<Tally>>,
    /// The conflicting values, and the facts of a violation.
    pub conflict: Option<Conflict>,
    /// Whether the illustration must leave out the facts that no node can observe.
    pub is_concealed: bool,
    /// The regions of the nodes, if the latency is by region.
    pub regions: Option<Rc<Regions>>,
    /// The cards of the run that is shown beside this run, if both runs are to share a layout.
    pub partner: Option<Rc<Partner>>,
    /// The kind of drawing that a figure has chosen.
    pub staging: Staging,
}

/// Returns the system's headline, with the figures of its topic.
///
/// The alert is kept only while the work is blocked. A demo gets no title, because the title would
/// name settings that the demo is not about.
fn headline(world: &dyn World, visuals: &dyn Visuals) -> Headline {
    let mut headline = visuals.headline();
    headline.alert = situation::confirmed(world, headline.alert);
    headline.figures.truncate(Headline::SHOWN);
    if Presentation::has_preset(world.scenario()) {
        headline.title = Text::default();
    }
    headline
}

/// Returns, for each node, the fraction of its timeout that is left, or `None` if no timeout is
/// pending.
fn timeouts(world: &dyn World, present: &Present) -> Vec<Option<f32>> {
    let visuals = world.visuals();
    Vec::from_iter(present.actors.iter().map(|actor| {
        let timer = || {
            (actor.status.pending_timeout).and_then(|(set, due)| present.now.share_left(set, due))
        };
        // An exercise shows every node as running, so the world is asked for the node's true
        // status.
        let system_timeout = visuals
            .timeout(actor.id)
            .filter(|_| world.node_status(actor.id).up && !world.is_paused(actor.id));
        system_timeout.or_else(timer)
    }))
}

impl Board {
    /// Builds the board for `present`.
    pub(super) fn of(
        world: &dyn World,
        present: &Present,
        active: ActiveNodes,
        callouts: Callouts,
    ) -> Self {
        let visuals = world.visuals();
        let illustrate = present.spec.illustration;
        let regions = match &world.scenario().latency {
            Latency::Regions(regions) => Some(Rc::clone(regions)),
            _ => None,
        };
        let mut arrangement = visuals.arrangement();
        if needs_own_cards(&arrangement, active, regions.as_deref()) {
            arrangement.ungroup();
        }
        let names = Names::of(world.scenario(), &arrangement);
        let card = |nodes: &[NodeId]| card_of(nodes, &*visuals, present, names);
        let mut board = Self {
            headline: headline(world, &*visuals),
            timeouts: timeouts(world, present),
            conflict: Conflict::of(world, present, callouts),
            illustration: illustrate
                .map(|illustrate| Rc::new(illustrate(world, active.selected[0]))),
            node_panel: Panel::of(world, present, active.chosen()),
            regions,
            staging: present.board.staging.clone(),
            ..Self::default()
        };
        if illustrate.is_none() {
            board.add_node_values(world, &*visuals, present);
        }
        // Cards are built only if there are few enough of them.
        let is_ring = arrangement.flow == Flow::Ring && illustrate.is_none();
        if arrangement.slots().count() <= MAX_CARDS
            && !(is_ring && present.servers() > MAX_RING_CARDS)
        {
            for slot in arrangement.slots() {
                let (summary_rows, card) = card(&slot.nodes);
                board.summary_rows.push(summary_rows);
                board.cards.push(card);
            }
        }
        board.expanded = active.node.and_then(|node| {
            let slot = arrangement
                .slots()
                .find(|slot| slot.nodes.contains(&node))?;
            Some((node, card(&[node]).1, slot.width))
        });
        let max_labels = board.max_labels();
        if present.flights.len() <= max_labels {
            let flights = present.flights.iter();
            board.labels = flights
                .map(|flight| visuals.label(&flight.transit))
                .collect();
        }
        let build_tally = hooks::installed().build_tally;
        if let Some(build) = build_tally
            && active.viewpoint.is_none()
        {
            board.tally = build(world, present, board.conflict.as_ref());
        }
        if active.viewpoint.is_none() && !board.cards.is_empty() && board.staging.suits_schematic()
        {
            board.schematic = Subject::of(world, present);
        }
        board.rename(names);
        board.arrangement = arrangement;
        board.add_colours_and_log_end(world, present, active.viewpoint.is_some());
        board
    }

    /// Adds what each node shows when it has no card: its main value, its rings of votes and its
    /// lies.
    fn add_node_values(&mut self, world: &dyn World, visuals: &dyn Visuals, present: &Present) {
        self.rings = AllRings::new(visuals, present, self.conflict.as_ref());
        self.main_values = Vec::from_iter(present.actors.iter().map(|actor| {
            match self.rings.nodes.get(actor.id.index()) {
                Some(rings) if !rings.has_stored_values => rings.value.clone(),
                _ => visuals.main_value(actor.id),
            }
        }));
        if let Some(find) = hooks::installed().find_false_messages
            && self.has_rings()
        {
            self.false_messages = find(world, present);
        }
    }

    /// Returns whether the nodes are drawn as circles with a ring for each round of votes, instead
    /// of as cards.
    #[must_use]
    pub const fn has_rings(&self) -> bool {
        !self.rings.kinds.is_empty()
    }

    /// Replaces node names in the headline, the message labels and the facts of a conflict with the
    /// names that the stage uses.
    fn rename(&mut self, names: Names<'_>) {
        names.rename_headline(&mut self.headline);
        for label in &mut self.labels {
            names.rename(&mut label.text);
        }
        for fact in self
            .conflict
            .iter_mut()
            .flat_map(|conflict| &mut conflict.facts)
        {
            names.rename(&mut fact.text);
        }
    }

    fn max_labels(&self) -> usize {
        if self.is_field() {
            MAX_FIELD_LABELS
        } else {
            MAX_LABELS
        }
    }

    /// Sets the colour of each message in flight, and the end of the longest correct log.
    /// `is_local` says whether the run is seen from a single node, which does not know the other
    /// logs.
    fn add_colours_and_log_end(&mut self, world: &dyn World, present: &Present, is_local: bool) {
        let conflict = self.conflict_for(is_local);
        self.hues = colours::of_flights(
            world.scenario(),
            world.event_log(),
            conflict,
            present,
            is_local,
        );
        let cards = self.arrangement.slots().zip(&self.cards);
        let correct_cards =
            cards.filter(|card| present.actors[card.0.nodes[0].index()].status.honest);
        let log_ends = correct_cards
            .flat_map(|card| &card.1.rows)
            .filter_map(|row| match row {
                Row::Cells(cell_row) if cell_row.keep_last => cell_row.cells.last()?.key,
                _ => None,
            });
        self.log_end = log_ends
            .max()
            .filter(|_| present.spec.quorums.is_some() && !is_local);
    }

    /// Returns the conflict that a view may show. `is_local` says whether the view is that of a
    /// single node.
    ///
    /// A single node's view gets the conflict only if the looks of the values reveal nothing, and
    /// the caller must then use nothing but those looks.
    #[must_use]
    pub fn conflict_for(&self, is_local: bool) -> Option<&Conflict> {
        self.conflict
            .as_ref()
            .filter(|conflict| conflict.is_fixed || !is_local)
    }

    /// Returns the other run that must use the same kind of layout as this run, if there is one.
    pub fn layout_partner(&self) -> Option<&Rc<Partner>> {
        match &self.staging {
            Staging::Like(largest) => Some(&largest.partner),
            _ => self.partner.as_ref(),
        }
    }

    /// Returns whether the table of votes is drawn in place of the nodes.
    pub const fn is_vote_table(&self) -> bool {
        matches!(self.staging, Staging::Votes)
    }

    /// Returns whether the nodes are drawn as a field of dots.
    #[must_use]
    pub fn is_field(&self) -> bool {
        self.illustration
            .as_ref()
            .is_some_and(|illustration| matches!(illustration.placement, Placement::Field))
    }

    /// Marks the title to show that a protocol rule was removed.
    pub(super) fn mark_broken(&mut self) {
        let title = &mut self.headline.title;
        let mark = t!("Broken protocol");
        title.full = [mark, &title.full].join(" · ");
        (title.short, title.tone) = (mark.into(), Tone::Bad);
    }

    /// Removes the ground truth that no node can observe, for exercises.
    pub fn conceal(&mut self) {
        self.cards.iter_mut().for_each(Card::conceal);
        if let Some((_, card, _)) = &mut self.expanded {
            card.conceal();
        }
        self.main_values.iter_mut().for_each(MainValue::conceal);
        self.rings.conceal();
        (self.is_concealed, self.schematic) = (true, None);
        self.headline.alert = None;
        (self.headline.figures).retain(|figure| !figure.value.observed);
    }

    /// Returns the card that shows only `node`, if such a card was built.
    #[must_use]
    pub fn card(&self, node: NodeId) -> Option<&Card> {
        let mut cards = self.arrangement.slots().zip(&self.cards);
        let own_card = cards.find(|(slot, _)| slot.nodes == [node]);
        let expanded = self.expanded.as_ref().filter(|expanded| expanded.0 == node);
        own_card
            .map(|own_card| own_card.1)
            .or(expanded.map(|expanded| &expanded.1))
    }
}

/// Builds the card that shows `nodes`. Returns the number of rows that the card shows while
/// collapsed, and the card.
fn card_of(
    nodes: &[NodeId],
    visuals: &dyn Visuals,
    present: &Present,
    names: Names<'_>,
) -> (usize, Card) {
    let mut card = match nodes {
        [node] => with_given_name(visuals.card(*node), present.membership.given_name(*node)),
        nodes => visuals.shared_card(nodes),
    };
    names.rename_card(&mut card, nodes);
    // Count the hidden rows before the meters are added, so that the meters show on a collapsed
    // card.
    let hidden_rows = card
        .rows
        .len()
        .saturating_sub((present.spec.summary_rows)(&card));
    if let [node] = nodes {
        card = with_buffers(card, &present.actors[node.index()]);
    }
    (card.rows.len() - hidden_rows, card)
}

/// Returns whether shared cards must be split up, because one of them holds a selected node or
/// nodes of different regions.
fn needs_own_cards(
    arrangement: &Arrangement,
    active: ActiveNodes,
    regions: Option<&Regions>,
) -> bool {
    let region = |node: &NodeId| regions.map(|region| region.region_of(*node));
    let mut shared = arrangement.slots().filter(|slot| slot.nodes.len() > 1);
    shared.any(|slot| {
        let is_apart = |node| region(node) != region(&slot.nodes[0]);
        (slot.nodes.iter()).any(|node| active.selected.contains(&Some(*node)) || is_apart(node))
    })
}

/// Replaces the card's full and short titles with the node's custom name. A title that already
/// starts or ends with that name is kept.
fn with_given_name(mut card: Card, name: Option<&str>) -> Card {
    if let Some(name) = name {
        for title in [&mut card.title.full, &mut card.title.short] {
            let has_name = title.starts_with(name) || title.ends_with(name);
            if !has_name {
                *title = name.into();
            }
        }
    }
    card
}

/// Adds the meters of a node's queues. An overflow is the subject of its run, so the meter of a
/// bounded queue comes first, where a cropped card keeps it.
fn with_buffers(mut card: Card, actor: &Actor) -> Card {
    for meter in device_meters(actor) {
        card.rows.insert(card.rows.len().min(1), meter);
    }
    for meter in buffer_meters(actor) {
        card.rows.insert(0, meter);
    }
    card
}

/// Returns a meter for each queue of a node that is bounded or has a cost.
pub fn queue_meters(actor: &Actor) -> Vec<Row> {
    device_meters(actor).chain(buffer_meters(actor)).collect()
}

/// Returns the meters of a node's uplink and its processor, where they have a cost.
fn device_meters(actor: &Actor) -> impl Iterator<Item = Row> + use<> {
    let [processor, uplink] = actor.queues;
    let queues = [(t!("uplink"), uplink), (t!("inbox"), processor)];
    queues.into_iter().filter_map(|(label, length)| {
        Some(Row::Meter {
            label: label.into(),
            level: Some(Actor::queue_level(length?)),
            tone: Tone::Active,
            note: length?.to_string().into(),
        })
    })
}

/// Returns the meters of a node's receive buffer and its router's queue, where they are bounded.
fn buffer_meters(actor: &Actor) -> impl Iterator<Item = Row> + use<> {
    actor.buffers().map(|(label, (length, capacity))| {
        let is_full = length >= capacity;
        Row::Meter {
            label: label.into(),
            level: Some(length as f32 / capacity.max(1) as f32),
            tone: if is_full { Tone::Bad } else { Tone::Active },
            note: Text::from(format!("{length}/{capacity}")).bad_if(is_full),
        }
    })
}

fn cells(row: &Row) -> &[Cell] {
    match row {
        Row::Cells(row) => &row.cells,
        _ => &[],
    }
}

impl Present {
    /// Records the cells that differ from `before`. Changes expire after `recent`.
    pub(super) fn track_changes(&mut self, before: &Self, recent: Span) {
        self.board.partner.clone_from(&before.board.partner);
        // A seek, a step back in time or a new arrangement highlights nothing.
        let new_events = self.events.checked_sub(before.events);
        if new_events.is_none_or(|new_events| new_events > MAX_EVENTS)
            || self.now < before.now
            || self.board.arrangement != before.board.arrangement
        {
            return;
        }
        let now = self.now;
        let mut changes = before.board.changes.clone();
        changes.retain(|change| now.since(change.at) <= recent);
        let cards = self.board.cards.iter().zip(&before.board.cards);
        for (slot, (card, earlier)) in cards.enumerate().filter(|_| new_events > Some(0)) {
            for (row, (new, old)) in card.rows.iter().zip(&earlier.rows).enumerate() {
                for cell in cells(new) {
                    let same = |old: &Cell| {
                        (old.key, old.hue, old.fill) == (cell.key, cell.hue, cell.fill)
                            && old.text.full == cell.text.full
                    };
                    if let Some(key) = cell.key
                        && !cells(old).iter().any(same)
                    {
                        let cell = (slot, row, key);
                        changes.push(Change { cell, at: now });
                    }
                }
            }
        }
        self.board.changes = changes;
    }

    /// Returns a number that rises with each event, and also with the time between events, because
    /// clocks and rates change during that time too.
    pub const fn progress(&self) -> u64 {
        self.events.wrapping_add(self.now.0)
    }

    /// Returns whether the cards need rebuilding at `now`. Their timers and clocks advance even
    /// between events.
    #[must_use]
    pub fn is_outdated(&self, now: Time) -> bool {
        self.now != now
            && (self.actors.len() <= MAX_CARDS
                || !self.board.cards.is_empty()
                || self.board.expanded.is_some())
    }

    /// Returns the notes for the stage as one line: the faults that affect all links, the node that
    /// lags most, and how many messages each dot stands for.
    #[must_use]
    pub fn notes(&self) -> String {
        let mut notes: Vec<String> = Vec::new();
        for rule in &self.impairments {
            let note = match rule.kind {
                _ if rule.from.is_some() || rule.to.is_some() => continue,
                LinkFaultKind::Cut => t!("all links down"),
                LinkFaultKind::Lossy => t!("all links lossy"),
                LinkFaultKind::Garbled => t!("all links corrupt messages"),
                LinkFaultKind::Slow => t!("all links slow"),
                LinkFaultKind::Duplicated => t!("all links duplicate messages"),
            };
            notes.push(note.into());
        }
        notes.extend(self.furthest_behind());
        let each = self.sample_stride * self.drawing_stride();
        if each > 1 && (!self.board.is_field() || self.board.labels.is_empty()) {
            notes.push(t!("each dot stands for {each} messages", each));
        }
        notes.join(" · ")
    }

    /// Returns a note that names the node that lags most, or says that no node lags. Only large
    /// clusters get such a note.
    fn furthest_behind(&self) -> Option<String> {
        const LARGE_CLUSTER: usize = 20;
        if self.servers() <= LARGE_CLUSTER {
            return None;
        }
        let stragglers = self.stragglers().into_iter();
        if let Some((node, lag)) = stragglers.max_by_key(|(_, lag)| *lag) {
            let node = self.membership.short(node);
            return Some(t!("furthest behind: {node}, by {lag}", node, lag));
        }
        let begun = |actor: &Actor| actor.summary.done > 0;
        let lags = self.lags();
        let are_caught_up = !lags.is_empty() && lags.iter().all(|lag| *lag == 0);
        (are_caught_up && self.board.conflict.is_none() && self.actors.iter().any(begun))
            .then(|| t!("no node is behind").into())
    }
}
