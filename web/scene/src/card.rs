//! Draws a node as a card: an outline, a title with tags, and as many rows as there is room for.
//!
//! A system describes each card as data, and the layout decides how large the card is. A card often
//! gets less room than it asked for, so most of this module chooses what to shorten or to leave
//! out. A *tag* is a short text at the right of the title, such as a term or "crashed".
//!
//! When the visitor focuses a node whose card is cropped, or which is drawn as a dot, the card
//! *opens*: it is drawn again at full size, on top of the stage.

mod cells;
pub(super) mod outline;
mod rows;
mod status;
mod traitor;

pub(super) use cells::draw_cell;
pub(super) use rows::{bar, draw as draw_row, height_steps};
pub(super) use status::Status;

use super::conflict::{self, TELLS_HEIGHT};
use super::layout::{CardPlace, GROWTH, Layout, NodePlace};
use super::measure::abridged;
use super::node::last_received;
use super::pen::{FittedText, Pen};
use super::stage_view::StageView;
use super::{Align, Ink, Mark, Scene, node};
use crate::geometry::{Rect, at, rect};
use quorumscope_engine::drawing::stage::{Card, MainValue, Row, Text};
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_session::board::Change;
use quorumscope_session::present::Present;
use quorumscope_session::target::Target;
use std::borrow::Cow;

/// An open card tries to avoid covering other nodes on stages with up to `MAX_AVOIDED` nodes. The
/// search uses a grid of `GRID_STEPS` steps in each direction.
const MAX_AVOIDED: usize = 32;
const GRID_STEPS: u8 = 24;

/// The padding at the left and right of a card.
const PAD: f32 = 8.0;
/// The height of the title bar, and the padding below the last row.
const HEADER: f32 = 24.0;
const FOOTER: f32 = 5.0;
const CORNER: f32 = 7.0;
/// The width reserved for the crown before a leader's name.
const CROWN: f32 = 16.0;
/// The minimum width of a custom node name beside a tag.
const MIN_NAME: f32 = 64.0;

/// Drawing options of a card, separate from its content.
pub(super) struct CardStyle<'a> {
    pub(super) status: Status<'a>,
    /// Whether the card has its requested width. If so, overflowing text (such as a translation) is
    /// truncated with an ellipsis; otherwise it is omitted.
    pub(super) full_width: bool,
    /// Returns how strongly a cell is highlighted, from 0 to 1, given the index of its row and its
    /// key.
    pub(super) changed: &'a dyn Fn(usize, u64) -> f32,
}

impl CardStyle<'_> {
    /// Returns the longest form of a text that fits in `room` pixels, abbreviating a custom node
    /// name if necessary.
    fn fit(&self, pen: Pen, text: &Text, room: f32) -> Option<FittedText> {
        pen.fit(text, room).or_else(|| {
            // Abbreviate the longest custom name in the text, and keep the words around the name.
            let names = self.status.membership?.given_names().map(|(_, name)| name);
            let mentioned = names.filter(|name| text.full.contains(name));
            let name = mentioned.max_by_key(|name| name.len())?;
            let (before, after) = text.full.split_once(name)?;
            let rest_width = pen.measure(text, &[before, after].concat()).width;
            let name = abridged(name, pen.size, pen.bold, room - rest_width)?;
            Some(pen.measure(text, &[before, &name, after].concat()))
        })
    }
}

/// Draws the frames of groups, such as racks.
pub(super) fn draw_frames(scene: &mut Scene, layout: &Layout) {
    for (frame, title) in &layout.frames {
        let edge = Some((Ink::Line, 1.0));
        scene.rounded_rect(*frame, CORNER + 3.0, Some(Ink::Client), edge);
        if let Some(title) = Pen::TAG.fit(&title.as_str().into(), frame.w - 2.0 * PAD) {
            title.draw(scene, at(frame.x + PAD, frame.y + 10.0), Align::Start);
        }
    }
}

/// Draws all the node cards.
pub(super) fn draw_all(
    scene: &mut Scene,
    present: &Present,
    layout: &Layout,
    view: &StageView<'_>,
) {
    let lengths_before = (scene.marks.len(), scene.hit_regions.len());
    // The nodes of a role should all show their full names, or all their short ones. If the first
    // pass mixes the two, discard it and draw again.
    let mixed_roles = draw_each(scene, present, layout, view, 0);
    if mixed_roles != 0 {
        scene.marks.truncate(lengths_before.0);
        scene.hit_regions.truncate(lengths_before.1);
        draw_each(scene, present, layout, view, mixed_roles);
    }
}

/// Draws the cards, with short names for the roles whose bits are set in `short`.
///
/// Returns a bit set of the roles in which some cards show the full name and others do not.
fn draw_each(
    scene: &mut Scene,
    present: &Present,
    layout: &Layout,
    view: &StageView<'_>,
    short: u32,
) -> u32 {
    let board = &present.board;
    // Index 1 collects the roles with a card that shows its full name, and index 0 those with a
    // card that does not.
    let mut roles_by_form = [0; 2];
    let slots = board.arrangement.slots().zip(&board.cards);
    for (index, ((slot, card), place)) in slots.zip(&layout.cards).enumerate() {
        // A cell's highlight fades with the age of its latest change.
        let changed = |row, key| {
            let is_this_cell = |change: &&Change| change.cell == (index, row, key);
            let latest = board.changes.iter().rfind(is_this_cell);
            latest.map_or(0.0, |change| 1.0 - view.age(change.at))
        };
        let mut style = CardStyle {
            status: Status::of(present, &slot.nodes, view),
            full_width: place.w >= f32::from(slot.width),
            changed: &changed,
        };
        // Rivals for leadership, such as Paxos proposers, have no crown.
        style.status.leads &= card.central || view.viewpoint.is_some();
        let role_bit = 1 << (present.membership.role_index(slot.nodes[0]) % 32);
        let mut card = local_view(card, &slot.nodes, present, view);
        let first_mark = scene.marks.len();
        if short & role_bit != 0 && !card.title.short.is_empty() {
            let title = &mut card.to_mut().title;
            title.full = title.short.clone();
        }
        let steps = height_steps(&card.rows[..board.summary_rows[index].min(card.rows.len())]);
        let is_cropped = !style.full_width || steps.last().is_some_and(|step| place.h < *step);
        let main_value = board
            .main_values
            .get(slot.nodes[0].index())
            .filter(|_| is_cropped && slot.nodes.len() == 1 && view.viewpoint.is_none());
        draw_keeping(scene, &card, main_value, *place, &style);
        let is_full_name =
            |mark: &Mark| matches!(mark, Mark::Text { text, .. } if *text == card.title.full);
        roles_by_form[usize::from(scene.marks[first_mark..].iter().any(is_full_name))] |= role_bit;
        scene.hit_rect(*place, Target::Node(slot.nodes[0]));
    }
    roles_by_form[0] & roles_by_form[1]
}

/// Draws a card, and makes sure that its most important value stays visible.
///
/// If the card is too small to show `main_value`, that value replaces the tag. On a card without a
/// tag, a hidden row of large text, such as a decision, takes priority. Fault tags, and the visible
/// tag of a central card, are never replaced.
fn draw_keeping(
    scene: &mut Scene,
    card: &Card,
    main_value: Option<&MainValue>,
    place: Rect,
    style: &CardStyle<'_>,
) {
    // Draw the card off stage first, to find out which of its texts are visible.
    let mut trial = Scene::default();
    draw(&mut trial, card, place, style);
    let shows = |form: &String| {
        let contains_form =
            |mark: &Mark| matches!(mark, Mark::Text { text, .. } if text.contains(form));
        !form.is_empty() && trial.marks.iter().any(contains_form)
    };
    let is_lost = |text: &&Text| !(text.is_empty() || shows(&text.full) || shows(&text.short));
    let large_value = card.rows.iter().find_map(|row| match row {
        Row::Value(text, _) if card.tag.is_empty() => Some(text),
        _ => None,
    });
    let keeps_tag = card.central && !is_lost(&&card.tag);
    // If a hidden value may replace the tag, draw the card again. Otherwise keep the trial.
    match main_value
        .and_then(|main_value| {
            large_value
                .filter(is_lost)
                .or(Some(&main_value.text).filter(is_lost))
        })
        .filter(|_| style.status.tags.is_empty() && !keeps_tag)
    {
        Some(text) => draw(
            scene,
            &Card {
                tag: text.clone(),
                ..card.clone()
            },
            place,
            style,
        ),
        None => scene.append(&mut trial),
    }
}

/// Draws the expanded card of the focused node, unless the card is already fully visible.
pub(super) fn draw_expanded(
    scene: &mut Scene,
    present: &Present,
    layout: &Layout,
    view: &StageView<'_>,
) {
    let board = &present.board;
    let Some((node, card, width)) = board.expanded.as_ref().filter(|_| view.stroke.is_none())
    else {
        return;
    };
    let place = layout.nodes[node.index()];
    // A node that is already drawn as a card opens that card, which may stand for several nodes.
    let mut slots = board.arrangement.slots().zip(&board.cards);
    let own_slot = slots.find(|(slot, _)| place.card.is_some() && slot.nodes.contains(node));
    let (nodes, card) = own_slot.map_or((std::slice::from_ref(node), card), |(slot, card)| {
        (&slot.nodes, card)
    });
    let mut status = Status::of(present, nodes, view);
    let width = f32::from(*width);
    let mut height = height_steps(&card.rows).pop().unwrap_or(HEADER);
    if !status.sent_values.is_empty() {
        height += TELLS_HEIGHT;
    }
    // An open card leaves out the node's part in a violation, so that the row it replaced is
    // visible again.
    let hides_no_row = status.fact.take().is_none();
    let fits = |shown: CardPlace| shown.rect.w >= width && shown.rect.h >= height;
    if hides_no_row && place.card.is_some_and(fits) {
        return;
    }
    let place = open_place(place, (width, height), layout);
    let mut style = CardStyle {
        status,
        full_width: true,
        changed: &|_, _| 0.0,
    };
    style.status.selected = true;
    style.status.leads &= card.central || view.viewpoint.is_some();
    draw(
        scene,
        &local_view(card, nodes, present, view),
        place,
        &style,
    );
}

/// Returns the rectangle in which a node's card opens, given the size that its rows need.
pub(super) fn open_place(place: NodePlace, (width, height): (f32, f32), layout: &Layout) -> Rect {
    let stage = rect(0.0, 0.0, layout.size.0, layout.size.1).inflate(-4.0);
    let around = |middle| Rect::from_center(middle, (width * GROWTH, height)).clamp_to(stage);
    // A card opens downwards, so that the rows already shown stay in place.
    if let Some(shown) = place.card {
        return around(place.at.offset(0.0, (height - shown.rect.h) / 2.0));
    }
    // A dot's card opens beside the dot, towards the middle of the stage.
    let direction = (layout.size.0 / 2.0 - place.at.x).signum();
    let offset_x = direction * (place.radius + 18.0 + width * 0.55);
    let beside = around(place.at.offset(offset_x, 0.0));
    // On a narrow stage, the place beside a dot may cover other nodes. In that case, search a grid
    // for the nearest place that hides the fewest.
    let hidden = |card: &Rect| {
        let is_hidden = |node: &&NodePlace| card.intersects(node.bounds());
        let covered_nodes = layout.nodes.iter().filter(is_hidden).count();
        (card.intersects(place.bounds()), covered_nodes)
    };
    // Among many small nodes every place hides some, and a far card would only be harder to find.
    if hidden(&beside) == (false, 0) || layout.nodes.len() > MAX_AVOIDED {
        return beside;
    }
    let fractions = (0..=GRID_STEPS).map(|step| f32::from(step) / f32::from(GRID_STEPS));
    let grid = fractions.clone().flat_map(|across| {
        let point = move |down: f32| at(layout.size.0 * across, layout.size.1 * down);
        fractions.clone().map(point)
    });
    let cost = |card: &Rect| (hidden(card), card.center().distance(beside.center()) as u32);
    let places = grid.map(around).chain([beside]);
    places.min_by_key(cost).unwrap_or(beside)
}

/// Restricts a card to what the viewpoint node knows, if the stage is seen from one node's
/// viewpoint. Another node's card then shows only what was last received from that node.
fn local_view<'a>(
    card: &'a Card,
    nodes: &[NodeId],
    present: &Present,
    view: &StageView<'_>,
) -> Cow<'a, Card> {
    let Some((viewpoint, received)) = view.viewpoint else {
        return Cow::Borrowed(card);
    };
    let mut known = Card::titled(card.title.clone());
    match nodes {
        [node] if *node == viewpoint => {
            known = card.clone();
            known.conceal();
        }
        [node] => {
            // The first form becomes the full text, and the second the short one.
            let mut forms = last_received(*node, present, received, view.now).into_iter();
            let text = Text::from(forms.next().unwrap_or_default());
            known.rows = vec![Row::line(text.or(forms.next().unwrap_or_default()))];
        }
        _ => {}
    }
    Cow::Owned(known)
}

/// Draws one card in a rectangle.
pub(super) fn draw(scene: &mut Scene, card: &Card, place: Rect, style: &CardStyle<'_>) {
    outline::draw(scene, card, place, &style.status);
    let inner = rect(
        place.x + PAD,
        place.y,
        place.w - 2.0 * PAD,
        place.h - FOOTER,
    );
    let first = scene.marks.len();
    title(scene, card, inner, &style.status);
    let room = rect(inner.x, inner.y + HEADER, inner.w, inner.h - HEADER);
    body(scene, card, room, style);
    if style.status.byzantine && !style.status.down {
        traitor::invert(&mut scene.marks[first..]);
    }
}

/// Draws as many rows as fit in `room`.
///
/// A panel of the values that the node sent to each receiver, if there is one, comes first. The
/// panel takes the whole room unless all rows fit below it.
fn body(scene: &mut Scene, card: &Card, mut room: Rect, style: &CardStyle<'_>) {
    let status = &style.status;
    let steps = height_steps(&card.rows);
    if let Some(membership) = status
        .membership
        .as_ref()
        .filter(|_| !status.sent_values.is_empty())
    {
        let rows = steps[steps.len() - 1] - HEADER - FOOTER;
        let h = if room.h + 0.01 < rows + TELLS_HEIGHT {
            room.h
        } else {
            room.h - rows
        };
        let panel = rect(room.x - PAD / 2.0, room.y, room.w + PAD, h);
        if let Some(painter) = conflict::painter() {
            painter.draw_sent_values(scene, status.sent_values, membership, panel);
        }
        (room.y, room.h) = (room.y + h, room.h - h);
    }
    let replaced_row = status.fact.map(|_| rows::for_fact(&card.rows, room.h));
    for (index, row) in card.rows.iter().enumerate() {
        let first_mark = scene.marks.len();
        // Show the votes that led to the node's part in the violation, instead of the votes that
        // the node is counting now.
        let votes = status.fact.and_then(|fact| fact.votes.as_ref());
        let row = votes
            .filter(|_| matches!(row, Row::Arc { .. }))
            .unwrap_or(row);
        let Some(h) = rows::draw(scene, index, row, room, style) else {
            break;
        };
        // The replaced row was drawn only to learn its height. Erase it, and draw the fact there.
        let fact = status.fact.filter(|_| replaced_row == Some(index));
        if let Some((fact, painter)) = fact.zip(conflict::painter()) {
            scene.marks.truncate(first_mark);
            painter.fact(scene, fact, Rect { h, ..room });
        }
        (room.y, room.h) = (room.y + h, room.h - h);
    }
}

/// Draws the name at the left and tags at the right. The first tag has priority over the full name.
fn title(scene: &mut Scene, card: &Card, inner: Rect, status: &Status<'_>) {
    let y = inner.y + HEADER / 2.0 + 1.0;
    let left = inner.x + if status.leads { CROWN } else { 0.0 };
    if status.leads {
        node::crown(scene, at(inner.x + 6.0, y + 1.0), 0.6);
    }
    let protocol_tag =
        Some(&card.tag).filter(|tag| !tag.is_empty() && !status.down && !status.paused);
    let mut tags: Vec<&Text> = status.tags.iter().chain(protocol_tag).collect();
    // During a partition, show a leader's term first: it distinguishes the two leaders.
    if status.leads && status.side.is_some() && !status.byzantine && protocol_tag.is_some() {
        tags.swap(0, status.tags.len());
    }
    let ink = if status.down { Ink::Muted } else { Ink::Ink };
    let pen = Pen { ink, ..Pen::TITLE };
    let room = inner.right() - left;
    // Fits one form of the name together with the first `count` tags.
    let with = |count: usize, name: &String| {
        let name = pen.measure(&card.title, name);
        let tags = fit_tags(&tags[..count], room - name.width)?;
        (name.width <= room).then_some((name, tags))
    };
    // Abbreviate a long custom name to leave room for the first tag.
    let abridge = |count: usize| {
        let name = status.name.filter(|_| count <= 1)?;
        let min_width = if count == 0 { 0.0 } else { MIN_NAME };
        let tags = fit_tags(&tags[..count], room - min_width)?;
        let tags_width: f32 = tags.iter().map(|tag| tag.width + PAD).sum();
        let name = abridged(name, pen.size, pen.bold, room - tags_width)?;
        Some((pen.measure(&card.title, &name), tags))
    };
    // Prefer dropping further tags to shortening the name, because a short name would apply to all
    // nodes of the role.
    let with_full_name = (1..=tags.len())
        .rev()
        .find_map(|count| with(count, &card.title.full));
    let chosen = with_full_name.or_else(|| {
        (0..=tags.len()).rev().find_map(|count| {
            let short = Some(&card.title.short).filter(|name| !name.is_empty());
            let unabridged = with(count, &card.title.full).or_else(|| with(count, short?));
            unabridged.or_else(|| abridge(count))
        })
    });
    let Some((name, tags)) = chosen else {
        return;
    };
    name.draw(scene, at(left, y), Align::Start);
    let mut right = inner.right();
    for tag in tags {
        let width = tag.width;
        tag.draw(scene, at(right, y), Align::End);
        right -= width + PAD;
    }
}

/// Returns the forms in which all tags fit into `room` pixels, or `None` if they cannot all fit.
fn fit_tags(tags: &[&Text], mut room: f32) -> Option<Vec<FittedText>> {
    let mut fitted = Vec::new();
    for tag in tags {
        // Reserve one letter's width for each remaining tag.
        let reserved = (tags.len() - fitted.len() - 1) as f32 * (PAD + 9.0);
        let tag = Pen::TAG.fit(tag, room - PAD - reserved)?;
        room -= tag.width + PAD;
        fitted.push(tag);
    }
    Some(fitted)
}
