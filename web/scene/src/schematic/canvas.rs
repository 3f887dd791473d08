//! Draws what all schematics have in common: the boxes and names of nodes, and the messages in
//! flight.
//!
//! A schematic receives a [`Canvas`], which holds the layers of the stage. The schematic first
//! draws its nodes, then calls `begin_messages` to reserve their areas, and finally draws each
//! message as a glyph or as a chip.

use super::chip::Chip;
use super::row;
use crate::card::{self, Status};
use crate::geometry::{Point, Rect, at, rect};
use crate::lane::Lane;
use crate::layout::Layout;
use crate::legend::Key;
use crate::measure::{SMALL, abridged, width};
use crate::pen::{FittedText, Pen};
use crate::shapes::{colour, shape, star, style};
use crate::signs::Symbol;
use crate::stage_view::StageView;
use crate::token::is_free;
use crate::traffic::{flight_hue, progress};
use crate::{Align, Ink, Mark, Scene, queue};
use quorumscope_engine::drawing::shape::DIAMOND;
use quorumscope_engine::drawing::stage::{Card, Hue, MessageLabel, Text};
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::t;
use quorumscope_engine::world::InFlight;
use quorumscope_session::present::Present;
use quorumscope_session::target::Target;

/// The height of a line of text.
pub(super) const LINE: f32 = 14.0;

/// The layers and the inputs with which a picture is drawn.
pub(crate) struct Canvas<'a> {
    /// The layers, from back to front.
    pub(crate) below: &'a mut Scene,
    pub(crate) messages: &'a mut Scene,
    pub(crate) above: &'a mut Scene,
    /// The areas that texts must avoid.
    pub(crate) taken: &'a mut Vec<Rect>,
    pub(crate) present: &'a Present,
    pub(crate) layout: &'a Layout,
    pub(crate) view: &'a StageView<'a>,
}

/// A node, or several that share a box.
pub(super) struct Node<'a> {
    pub(super) ids: &'a [NodeId],
    pub(super) card: &'a Card,
    pub(super) bounds: Rect,
    pub(super) status: Status<'a>,
}

/// A message in flight.
pub(super) struct Message<'a> {
    pub(super) index: usize,
    pub(super) flight: &'a InFlight,
    pub(super) label: &'a MessageLabel,
    /// Whether the message is faint, because it is routine or is not what the current sentence is
    /// about.
    pub(super) is_faint: bool,
    pub(super) lane: Lane,
    /// The fraction of its lane that the message has covered.
    pub(super) fraction: f32,
    pub(super) shape: u8,
    /// The colour of the message when it is drawn as a glyph.
    pub(super) ink: Ink,
}

impl Message<'_> {
    /// Turns the message into a grey glyph of this shape, for a picture whose colours stand for
    /// what messages carry.
    pub(super) const fn plain(mut self, shape: u8) -> Self {
        (self.shape, self.ink) = (shape, Ink::Muted);
        self
    }
}

/// Returns the key for the messages that are [plain](Message::plain) glyphs of this shape.
pub(super) fn plain_key(name: &'static str, shape: u8) -> Key {
    Key::new(name, &|scene, middle| {
        glyph(scene, shape, Ink::Muted, middle, 5.5);
    })
}

pub(super) fn ink(hue: Hue) -> Ink {
    Ink::Kind(colour(hue.0))
}

impl<'a> Canvas<'a> {
    /// Returns the nodes, one for each slot.
    pub(super) fn nodes(&self) -> Vec<Node<'a>> {
        let present = self.present;
        let view = self.view;
        let slots = present.board.arrangement.slots().zip(&present.board.cards);
        Vec::from_iter(
            slots
                .zip(&self.layout.cards)
                .map(|((slot, card), bounds)| Node {
                    ids: &slot.nodes,
                    card,
                    bounds: *bounds,
                    status: Status::of(present, &slot.nodes, view),
                }),
        )
    }

    /// Draws the box of a node, with the marks of its faults.
    pub(super) fn frame(&mut self, node: &Node<'_>, bounds: Rect) {
        // The colours inside need their usual background, so a traitor has only a rim of spikes.
        if node.status.byzantine && !node.status.down {
            card::outline::spikes(self.above, bounds.inflate(2.0));
        }
        let status = Status {
            byzantine: false,
            // Every request starts a timeout, so show only a timeout that is getting close to
            // expiring.
            timeout: node
                .status
                .timeout
                .filter(|left| *left < if node.ids.len() > 1 { 0.3 } else { 0.7 }),
            ..node.status.clone()
        };
        card::outline::draw(self.above, node.card, bounds, &status);
        self.above.hit_rect(node.bounds, Target::Node(node.ids[0]));
    }

    /// Writes a node's name, with its most important fault or else `note`. The second text goes
    /// below the name if `room` is tall enough, and otherwise beside it.
    pub(super) fn name(&mut self, node: &Node<'_>, title: &Text, note: &Text, room: Rect) {
        let pen = Pen::new(if room.w < 70.0 { SMALL } else { 12.0 }, true, Ink::Ink);
        let note = node.status.tags.first().unwrap_or(note);
        let is_tall = room.h >= 2.0 * LINE - 2.0;
        let needs_shortening = self.has_longer_peer(node, pen, room.w);
        let fits = |word: &str| word.len() > 2 && width(word, pen.size, pen.bold) <= room.w;
        // Try to break at the last space first, so that "Server 1 ×0.5" keeps its number.
        let breaks = [title.full.rsplit_once(' '), title.full.split_once(' ')];
        let mut breaks = breaks.into_iter().flatten();
        let halves = breaks.find(|(first, second)| fits(first) && fits(second));
        // Two lines of words read better than an abbreviation.
        if let Some(halves) = halves.filter(|_| needs_shortening && is_tall && note.is_empty()) {
            let lines = super::at_most(room, room.w, 2.0 * LINE);
            for (index, word) in <[&str; 2]>::from(halves).into_iter().enumerate() {
                let middle = row(lines, index, 2).center();
                pen.measure(title, word)
                    .draw(self.above, middle, Align::Middle);
            }
            return;
        }
        let name = if needs_shortening && !title.short.is_empty() {
            fitted(
                pen,
                &Text::from(title.short.as_str()).or(&title.short),
                room.w,
            )
        } else {
            fitted(pen, title, room.w)
        };
        let note_room = if is_tall {
            room.w
        } else {
            room.w - name.as_ref().map_or(0.0, |name| name.width + 5.0)
        };
        let middle = room.center();
        let lines = super::at_most(room, room.w, 2.0 * LINE);
        match (name, Pen::TAG.fit(note, note_room)) {
            (None, _) => {}
            (Some(name), None) => name.draw(self.above, middle, Align::Middle),
            (Some(name), Some(note)) if is_tall => {
                name.draw(self.above, row(lines, 0, 2).center(), Align::Middle);
                note.draw(self.above, row(lines, 1, 2).center(), Align::Middle);
            }
            (Some(name), Some(note)) => {
                name.draw(self.above, at(room.x, middle.y), Align::Start);
                note.draw(self.above, at(room.right(), middle.y), Align::End);
            }
        }
    }

    /// Returns whether any full name in the node's role is too wide for `room`. If so, all names in
    /// the role are shortened alike.
    fn has_longer_peer(&self, node: &Node<'_>, pen: Pen, room: f32) -> bool {
        let board = &self.present.board;
        let role = |id| self.present.membership.role_index(id);
        let mut cards = board.arrangement.slots().zip(&board.cards);
        cards.any(|(slot, card)| {
            role(slot.nodes[0]) == role(node.ids[0])
                && width(&card.title.full, pen.size, pen.bold) > room
        })
    }

    /// Draws a node's receive buffer and router queue above or below the node. If there is no room
    /// there, draws them on the node's edge.
    fn buffers(&mut self, node: &Node<'_>) {
        const PLACE: f32 = 20.0;
        let bounds = node.bounds;
        for (line, (name, occupancy)) in (0_u8..).zip(&node.status.buffers) {
            let label_width = width(name, SMALL, true) + 8.0;
            let places_width = PLACE * occupancy.1.clamp(1, 6) as f32;
            let candidates = [bounds.y - PLACE, bounds.bottom() + PLACE].map(|y| {
                Rect::from_center(
                    at(bounds.center().x, y),
                    (label_width + places_width, PLACE),
                )
                .clamp_to(self.layout.area())
            });
            let Some(room) = candidates
                .into_iter()
                .find(|room| is_free(*room, self.layout, self.taken))
            else {
                let y = bounds.y + f32::from(line) * (bounds.h + 4.0) - 7.0;
                queue::buffer(
                    self.above,
                    rect(bounds.x + 4.0, y, bounds.w - 8.0, 10.0),
                    *occupancy,
                );
                continue;
            };
            self.taken.push(room);
            self.above.rounded_rect(room, 4.0, Some(Ink::Paper), None);
            self.above.bold(
                at(room.x + label_width / 2.0, room.center().y),
                *name,
                SMALL,
                Ink::Ink,
            );
            queue::buffer(
                self.above,
                rect(room.x + label_width, room.y, places_width, PLACE),
                *occupancy,
            );
        }
    }

    /// Prepares for drawing messages, and returns the messages in flight. The list is empty if they
    /// are so many that the stage draws them as a crowd.
    ///
    /// This reserves the areas of the nodes and of the texts drawn so far, and draws the network's
    /// queues.
    pub(super) fn begin_messages(&mut self) -> Vec<Message<'a>> {
        let present = self.present;
        let layout = self.layout;
        let view = self.view;
        self.taken.extend(&layout.cards);
        self.taken
            .extend(self.above.marks.iter().filter_map(Mark::text_bounds));
        if present
            .actors
            .iter()
            .any(|node| node.buffers().next().is_some())
        {
            for node in self.nodes() {
                self.buffers(&node);
            }
        }
        let labelled_flights = present
            .flights
            .iter()
            .zip(&present.board.labels)
            .enumerate();
        Vec::from_iter(labelled_flights.filter_map(|(index, (flight, label))| {
            let lane = Lane::between(layout, flight.transit.from, flight.transit.to)?;
            let fraction = progress(flight, &lane, present, layout, view);
            let shape = style(present.spec, flight.transit.kind).1;
            let of_kind = || Ink::Kind(flight_hue(present, index));
            Some(Message {
                ink: label.hue.map_or_else(of_kind, ink),
                index,
                flight,
                label,
                is_faint: view.is_faint(&flight.transit, label.faint),
                lane,
                fraction,
                shape,
            })
        }))
    }

    /// Adds a hit region for a message and reserves its area. Also marks the message if it is
    /// selected or false.
    pub(super) fn mark(&mut self, message: &Message<'_>, middle: Point, radius: f32) {
        let transit = &message.flight.transit;
        self.messages
            .hit_disc(middle, 12.0, Target::Message(transit.message, transit.to));
        if self.view.focus.is_copy(transit) || self.view.focus.is_related(transit) {
            self.below.disc(
                middle,
                radius + 5.0,
                Some(Ink::Wash),
                Some((Ink::Accent, 2.0)),
            );
        }
        if transit.forged {
            self.below.sign(middle, Symbol::Lie);
            self.below.polygon(
                middle,
                radius,
                &star(12, 1.9, 1.5),
                Some(Ink::BadWash),
                Some((Ink::Bad, 1.5)),
            );
        }
        self.taken
            .push(Rect::from_center(middle, (2.0 * radius, 2.0 * radius)));
    }

    /// Draws a message as the shape of its kind.
    pub(super) fn glyph(&mut self, message: &Message<'_>, middle: Point, radius: f32) {
        let message_ink = message.ink;
        let radius = if message.is_faint {
            (radius / 2.0).min(3.5)
        } else {
            radius
        };
        self.mark(message, middle, radius);
        glyph(self.messages, message.shape, message_ink, middle, radius)
            .faded(if message.is_faint { 0.5 } else { 1.0 });
    }

    /// Draws all messages with their trails. A message that carries a version is drawn as a chip.
    pub(super) fn versioned_messages(&mut self) {
        let messages = self.begin_messages();
        self.versioned(&messages);
    }

    /// Draws messages like [`Self::versioned_messages`], for a caller that has already called
    /// [`Self::begin_messages`].
    pub(super) fn versioned(&mut self, messages: &[Message<'_>]) {
        let mut chips = Vec::new();
        for message in messages {
            let colour = message.label.hue.map_or(Ink::Edge, ink);
            let fraction = message.lane.inset(message.fraction, 14.0);
            let trail = message.lane.up_to(if self.view.reduced_motion {
                1.0
            } else {
                fraction
            });
            self.below
                .path(trail, None, Some((colour, 1.5)))
                .faded(if message.is_faint { 0.2 } else { 0.5 });
            let middle = message.lane.at(fraction);
            let text = &message.label.text;
            match message.label.hue {
                Some(hue) => chips.push((
                    message,
                    middle,
                    Chip::version(hue),
                    if text.short.is_empty() {
                        &text.full
                    } else {
                        &text.short
                    },
                )),
                None => self.glyph(message, middle, 6.0),
            }
        }
        // Draw the important chips first, so that they get the room for their texts.
        for is_faint in [false, true] {
            for &(message, middle, chip, text) in &chips {
                if message.is_faint == is_faint {
                    self.flying_chip(message, middle, chip, text);
                }
            }
        }
    }

    /// Draws a message in flight as a chip. If its text has no room, the chip is small and lies
    /// behind the others.
    pub(super) fn flying_chip(
        &mut self,
        message: &Message<'_>,
        middle: Point,
        chip: Chip,
        text: &str,
    ) {
        let bounds = Rect::from_center(middle, (width(text, SMALL, true) + 12.0, 17.0));
        let is_unnamed = self.view.is_faint(&message.flight.transit, false);
        let chip = if is_unnamed {
            chip.solid_if(false)
        } else {
            chip
        };
        if is_free(bounds, self.layout, self.taken) {
            self.taken.push(bounds);
            if is_unnamed {
                // A pale chip needs an opaque base, or the message's trail would strike out its
                // text.
                self.above.rounded_rect(bounds, 8.0, Some(Ink::Paper), None);
            }
            chip.draw(self.above, bounds, &[text]);
        } else {
            chip.draw(self.messages, Rect::from_center(middle, (18.0, 13.0)), &[]);
        }
        self.mark(message, middle, 8.0);
    }
}

/// Returns the keys for the kinds of message that have been sent. `is_glyph` says which kinds
/// [`Canvas::glyph`] draws.
pub(super) fn kind_keys(present: &Present, is_glyph: &dyn Fn(u8) -> bool) -> Vec<Key> {
    let kinds = (0_u8..).zip(present.kinds.iter().zip(&present.stats.sent));
    let drawn = kinds.filter(|(index, (_, sent))| **sent > 0 && is_glyph(*index));
    Vec::from_iter(drawn.map(|(index, (kind, _))| {
        let (hue, form) = style(present.spec, index);
        Key::new(t(kind.title), &|scene, middle| {
            glyph(scene, form, Ink::Kind(hue), middle, 6.0);
        })
    }))
}

/// Returns the longest form of a name that fits, abbreviating it as a last resort.
fn fitted(pen: Pen, name: &Text, room: f32) -> Option<FittedText> {
    pen.fit(name, room).or_else(|| {
        let first_word = name.short.split(' ').next().filter(|word| !word.is_empty());
        Some(pen.measure(
            name,
            &abridged(first_word.unwrap_or(&name.full), pen.size, pen.bold, room)?,
        ))
    })
}

/// Draws the shape of a message. A response is hollow, so that the requests stand out.
pub(super) fn glyph(
    scene: &mut Scene,
    form: u8,
    ink: Ink,
    middle: Point,
    radius: f32,
) -> &mut Mark {
    if form == DIAMOND {
        let edge = Some((ink, 2.0));
        scene.polygon(middle, radius * 0.85, &shape(form), Some(Ink::Node), edge)
    } else {
        scene.polygon(middle, radius * 1.06, &shape(form), Some(ink), None)
    }
}
