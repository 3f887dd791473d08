//! Builds the legend, which shows every symbol with its meaning.
//!
//! Each entry is a small scene that is drawn by the same code as the stage, from a sample node,
//! card or message. The legend therefore always matches what the visitor sees. This module also
//! builds the short strip of keys above the stage.

mod cards;
mod conflicts;
mod rings;

use super::layout::{Layout, NodePlace};
use super::node::SmallNode;
use super::node::voter::Voter;
use super::spacetime::marker_style;
use super::stage_view::StageView;
use super::{Ink, Mark, Scene, links, partition, svg, token, traffic};
use crate::geometry::{Point, at};
use quorumscope_engine::analysis::space_time::MarkerKind;
use quorumscope_engine::base::time::{Span, Time};
use quorumscope_engine::drawing::stage::{Hue, MainValue};
use quorumscope_engine::model::protocol::{Label, NodeId};
use quorumscope_engine::model::spec::Spec;
use quorumscope_engine::network::LinkFaultKind;
use quorumscope_engine::primitives::membership::Membership;
use quorumscope_engine::trace::{DropReason, MessageId, Transit};
use quorumscope_engine::world::InFlight;
use quorumscope_engine::{t, text};
use quorumscope_session::present::{Flash, FlashKind, Present};

pub use cards::cards;
pub use conflicts::conflicts;

/// The size of each picture.
pub const SIZE: (f32, f32) = (84.0, 66.0);
/// The radius of a sample node, just large enough for its name.
const RADIUS: f32 = 14.0;

/// A mark and what it means.
#[derive(Clone, Debug)]
pub struct Entry {
    /// A small picture of the mark.
    pub picture: Scene,
    /// What the mark means.
    pub description: String,
}

pub(super) fn entry(picture: Scene, description: impl Into<String>) -> Entry {
    let description = description.into();
    Entry {
        picture,
        description,
    }
}

/// A mark with its name, in the strip above the stage.
#[derive(Clone, Debug)]
pub struct Key {
    /// The name of the mark, in a word or two.
    pub name: &'static str,
    /// The mark, in a square of [`Self::SIDE`].
    icon: Scene,
    /// The function that writes a mark as SVG. This is a pointer, so that the code loads with the
    /// picture that has keys, and not with the stage.
    write: fn(&mut String, &Mark, &Colours),
}

/// A function that returns the CSS value of each colour.
type Colours = dyn Fn(Ink) -> String;

impl Key {
    /// The width and the height of an icon.
    const SIDE: f32 = 18.0;

    /// Creates a key. `draw` receives the icon's scene and the middle of the icon.
    pub(super) fn new(name: &'static str, draw: &dyn Fn(&mut Scene, Point)) -> Self {
        let mut icon = Scene::default();
        draw(&mut icon, at(Self::SIDE / 2.0, Self::SIDE / 2.0));
        Self {
            name,
            icon,
            write: |out, mark, colours| svg::draw(out, mark, colours),
        }
    }

    /// Returns the icon as an SVG element that screen readers ignore.
    #[must_use]
    pub fn svg(&self, colours: &Colours) -> String {
        let mut out = String::from(r#"<svg viewBox="0 0 18 18" aria-hidden="true">"#);
        for mark in &self.icon.marks {
            (self.write)(&mut out, mark, colours);
        }
        out + "</svg>"
    }
}

/// How the stage draws the kinds of message.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Kinds {
    /// Each kind has a shape and a letter.
    Lettered,
    /// Each kind is an arrow in its own colour.
    Arrows,
    /// A schematic draws messages by what they carry, and has keys for them.
    Replaced,
}

/// What the strip above the stage lists.
#[derive(Clone, Debug)]
pub struct LegendStrip {
    /// How the strip shows the kinds of message.
    pub kinds: Kinds,
    /// The keys of the system's own picture.
    pub keys: Vec<Key>,
}

impl LegendStrip {
    /// The strip for a stage without a picture of the system's own, and for the space-time diagram.
    pub const PLAIN: Self = Self {
        kinds: Kinds::Lettered,
        keys: Vec::new(),
    };

    /// Returns the strip for a stage.
    #[must_use]
    pub fn of(present: &Present, layout: &Layout) -> Self {
        let mut strip = Self::PLAIN;
        if let Some(picture) = super::picture::current_picture(present) {
            if picture.has_arrows(present) {
                strip.kinds = Kinds::Arrows;
            }
            if layout.schematic.is_some() {
                strip.keys = picture.keys(present);
            }
            if !strip.keys.is_empty() {
                strip.kinds = Kinds::Replaced;
            }
        }
        strip
    }
}

/// Returns the entries for the marks of the system's own picture or panel. The list is empty if the
/// system has only cards.
#[must_use]
pub fn illustration(present: &Present) -> Vec<Entry> {
    let picture_entries = super::picture::current_picture(present)
        .map_or_else(Vec::new, |picture| picture.legend(present));
    match super::node_panel::own(present, None) {
        Some(panel) if picture_entries.is_empty() => panel.legend(),
        _ => picture_entries,
    }
}

/// Puts a sample node into the state to illustrate.
type NodeSetup = fn(&mut SmallNode<'_>);

/// Returns the entries that show a small node in each of its states.
#[must_use]
pub fn nodes(present: &Present) -> Vec<Entry> {
    let spec = present.spec;
    let one = present.membership.serving().0;
    let has_rings = present.board.has_rings();
    let value_states = VALUE_STATES.iter().filter(|_| !has_rings);
    let states = value_states.chain(&COMMON_STATES);
    let mut samples: Vec<(String, NodeSetup)> =
        Vec::from_iter(states.map(|(description, setup)| (t(description).into(), *setup)));
    if let Some(leader) = spec.words.leads {
        // Only in quorum-based systems does a round correspond to one leader's term.
        let description = match spec.words.round.filter(|_| spec.quorums.is_some()) {
            Some(round) => t!("the {leader} of the {round}", leader, round),
            None => t!("the {leader}", leader),
        };
        samples.push((description, |node| node.status.leads = true));
    }
    if !spec.behaviours.is_empty() {
        let description = match spec.why_no_false_messages {
            "" => t!("a Byzantine {one}: it may behave arbitrarily", one),
            _ => t!("a faulty {one}: it misbehaves, but forges nothing", one),
        };
        samples.push((description, |node| node.status.byzantine = true));
    }
    let radius = if has_rings { rings::RADIUS } else { RADIUS };
    let sample = SmallNode {
        place: layout_of(&[(at(SIZE.0 / 2.0, SIZE.1 / 2.0 + 3.0), radius)]).nodes[0],
        name: present.membership.short(NodeId(0)),
        voter: has_rings.then(Voter::default),
        ..SmallNode::default()
    };
    let draw = |(description, setup): (String, NodeSetup)| {
        let mut scene = Scene::default();
        let mut node = sample.clone();
        setup(&mut node);
        node.draw(&mut scene);
        entry(scene, description)
    };
    let mut entries = rings::entries(present, &sample);
    entries.extend(samples.into_iter().map(draw));
    entries
}

/// The ways in which a node without rings shows its value.
const VALUE_STATES: [(&str, NodeSetup); 5] = [
    (text!("idle"), |_| ()),
    (text!("has a value, such as a proposal"), |node| {
        node.main_value = MainValue::new("", Hue::BLUE, 0.0);
    }),
    (text!("the fill shows its progress, or its load"), |node| {
        node.main_value = MainValue::new("", Hue::BLUE, 0.5);
    }),
    (text!("full: the value is final"), |node| {
        node.main_value = MainValue::new("", Hue::BLUE, 1.0);
    }),
    (text!("another colour and shape: another value"), |node| {
        node.main_value = MainValue::new("", Hue::ORANGE, 1.0);
    }),
];

/// States that any node can be in.
const COMMON_STATES: [(&str, NodeSetup); 5] = [
    (
        text!("a running timer: when the pie is full, the node times out"),
        |node| node.status.timeout = Some(0.35),
    ),
    (text!("crashed"), |node| node.status.down = true),
    (text!("silenced: cannot send"), |node| {
        node.status.silent = true;
    }),
    (text!("paused"), |node| node.status.paused = true),
    (text!("selected"), |node| node.status.selected = true),
];

/// Returns a layout the size of a legend picture, with a round node at each centre and radius.
pub(super) fn layout_of(places: &[(Point, f32)]) -> Layout {
    let place = |&(at, radius): &(Point, f32)| NodePlace {
        at,
        radius,
        outward: (0.0, -1.0),
        card: None,
    };
    Layout {
        nodes: places.iter().map(place).collect(),
        ..Layout::empty(SIZE, &Membership::EMPTY)
    }
}

fn still_view(present: &Present) -> StageView<'static> {
    StageView::still(present.now)
}

/// Returns the entries for messages, for faulty links and for the line of a partition.
#[must_use]
pub fn links_and_messages(present: &Present) -> Vec<Entry> {
    let faults = LINK_FAULTS.map(|(fault, description)| {
        let mut scene = Scene::default();
        links::draw_fault(
            &mut scene,
            &two_nodes(present),
            NodeId(0),
            NodeId(1),
            fault,
            &mut Vec::new(),
        );
        entry(scene, t(description))
    });
    let messages = MESSAGE_STATES
        .map(|(description, setup)| entry(message_sample(present, setup), t(description)));
    let mut partition_scene = Scene::default();
    let ends = [at(SIZE.0 * 0.4, 6.0), at(SIZE.0 * 0.6, SIZE.1 - 6.0)];
    partition::draw_line(&mut partition_scene, &[ends]);
    let description = t!("a network partition; a click on the line heals it");
    let entries = messages.into_iter().chain(faults);
    entries
        .chain([entry(partition_scene, description)])
        .collect()
}

const LINK_FAULTS: [(LinkFaultKind, &str); 5] = [
    (LinkFaultKind::Cut, text!("a failed link")),
    (LinkFaultKind::Lossy, text!("a link that loses messages")),
    (
        LinkFaultKind::Garbled,
        text!("a link that corrupts messages"),
    ),
    (LinkFaultKind::Slow, text!("a slow link")),
    (
        LinkFaultKind::Duplicated,
        text!("a link that duplicates messages"),
    ),
];

/// Sets up a sample message halfway along its path.
type MessageSetup = fn(&mut Present, InFlight);

const MESSAGE_STATES: [(&str, MessageSetup); 6] = [
    (
        text!("a message in flight; its shape shows its type"),
        |present, flight| {
            present.flights.push(flight);
        },
    ),
    (
        text!("a false message from a Byzantine node"),
        |present, mut flight| {
            flight.transit.forged = true;
            present.flights.push(flight);
        },
    ),
    (text!("a message that is held back"), |present, flight| {
        let arrives_at = Time::NEVER;
        present.flights.push(InFlight {
            arrives_at,
            ..flight
        });
    }),
    (
        text!("a message that waits in a receive buffer"),
        |present, flight| {
            present.flights.push(InFlight {
                waits: true,
                ..flight
            });
        },
    ),
    (text!("a message that was lost"), |present, flight| {
        flash(
            present,
            FlashKind::Lost(flight.transit, DropReason::Partition),
        );
    }),
    (
        text!("hollow: a message of the other run, before or after the last change"),
        |present, flight| {
            present.ghosts.push(flight);
        },
    ),
];

fn flash(present: &mut Present, what: FlashKind) {
    let at = present.now;
    present.flashes.push(Flash { at, kind: what });
}

/// Returns a layout with two nodes, one at each side of the picture.
fn two_nodes(present: &Present) -> Layout {
    let y = SIZE.1 / 2.0;
    let has_rings = present.board.has_rings();
    // A message between nodes with rings is sized to match them, so the sample nodes are larger,
    // and move outwards to make room.
    let (outside, radius) = if has_rings { (10.0, 23.0) } else { (0.0, 13.0) };
    let ends = [at(2.0 - outside, y), at(SIZE.0 - 8.0 + outside, y)];
    Layout {
        has_rings,
        ..layout_of(&ends.map(|end| (end, radius)))
    }
}

/// Draws one message halfway between two nodes, in the state that `setup` gives it.
fn message_sample(present: &Present, setup: MessageSetup) -> Scene {
    let half_flight = Span(10_000);
    let now = Time::ZERO + half_flight;
    let mut present = Present {
        now,
        flights: Vec::new(),
        ghosts: Vec::new(),
        flashes: Vec::new(),
        ..present.clone()
    };
    present.board.conflict = None;
    present.board.labels.clear();
    let transit = Transit {
        message: MessageId(0),
        from: NodeId(0),
        to: NodeId(1),
        kind: 1,
        label: Label::default(),
        sent: Time::ZERO,
        forged: false,
    };
    let arrives_at = now + half_flight;
    setup(
        &mut present,
        InFlight {
            transit,
            arrives_at,
            waits: false,
            lost: None,
        },
    );
    let layout = two_nodes(&present);
    let view = still_view(&present);
    let mut scene = Scene::default();
    traffic::ghosts(&mut scene, &present, &layout, &view);
    let mut messages = Scene::default();
    let mut layers = token::glyphs::Layers {
        below: &mut scene,
        messages: &mut messages,
        front: &mut Scene::default(),
    };
    token::glyphs::draw(&mut layers, &present, &layout, &view, &mut Vec::new());
    // The sample is of no particular type, so it has no name.
    messages.marks.retain(|mark| mark.text_bounds().is_none());
    scene.append(&mut messages);
    traffic::flashes(&mut scene, &present, &layout, &view, &mut Vec::new());
    scene
}

/// Returns the entries for the event markers of the space-time diagram.
#[must_use]
pub fn markers(spec: &Spec) -> Vec<Entry> {
    let words = spec.words;
    let stage = spec
        .stages
        .first()
        .map(|stage| MarkerKind::Reached(stage.name));
    let kinds = [
        stage.map(|kind| (kind, t!("a node reached a protocol stage").into())),
        Some((
            MarkerKind::Executed(words.done),
            t!("{done}, or a response accepted", done = words.done),
        )),
        spec.entered_word()
            .map(|round| (MarkerKind::Entered(round), t!("a new {round}", round))),
        Some((MarkerKind::Timeout, t!("a timer expired").into())),
        Some((
            MarkerKind::Action,
            t!("a fault or other action; hollow where it ends").into(),
        )),
        Some((MarkerKind::Violated, t!("a property was violated").into())),
    ];
    let middle = at(SIZE.0 / 2.0, SIZE.1 / 2.0);
    let draw = |(kind, description): (MarkerKind, String)| {
        let mut scene = Scene::default();
        let left = at(8.0, middle.y);
        let right = at(SIZE.0 - 8.0, middle.y);
        scene.line(left, right, Ink::Edge, 1.0);
        let (corners, radius, ink) = marker_style(kind);
        scene.polygon(middle, radius, &corners, Some(ink), Some((Ink::Paper, 1.0)));
        entry(scene, description)
    };
    kinds.into_iter().flatten().map(draw).collect()
}

#[cfg(test)]
mod tests;
