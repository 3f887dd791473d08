//! Draws the facts of a violation, each beside its node, and joins two facts that conflict.
//!
//! A *fact* is one node's part in a violation, such as the value that the node decided. Each fact
//! gets a label, with a line to its node. Two facts that contradict each other are joined by a
//! dashed red line with the sign ≠. If the nodes already show their facts on their cards or in
//! their notes, only that line is drawn.
//!
//! Most of this module places the labels. It tries positions all around a node, gives each a cost
//! for what it would cover or wrongly suggest, and takes the cheapest.

use super::{CHIP, ValueChip, draw_unequal_sign, note};
use crate::conflict::LookStyle;
use crate::geometry::{Point, Rect, at, rect};
use crate::lane::Lane;
use crate::layout::{Layout, NodePlace};
use crate::measure::{SMALL, bounds};
use crate::shapes::on_circle;
use crate::stage_view::StageView;
use crate::token::is_free;
use crate::traffic::progress;
use crate::{Align, Ink, Mark, Scene, headline};
use quorumscope_engine::base::time::Span;
use quorumscope_engine::drawing::stage::Text;
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::text::times::rounded;
use quorumscope_session::conflict::{Conflict, ConflictFact};
use quorumscope_session::present::Present;

/// The largest and the smallest radius of the sign ≠ between two facts.
const SIGN: f32 = 12.0;
const MIN_SIGN: f32 = 7.0;
/// The maximum width of a label. A longer fact takes its short form.
const MAX_WIDTH: f32 = 250.0;
/// The distances from its node at which a label may stand, and the number of directions that are
/// tried.
const GAPS: [f32; 4] = [7.0, 24.0, 48.0, 80.0];
const DIRECTIONS: u8 = 16;
/// The greatest distance at which a label still seems to belong to its node, and not to what lies
/// between them.
const MAX_NEAR: f32 = 40.0;
/// The largest fraction of the stage's width that a figure's label may take. A wider label leaves
/// the nodes no room.
const MAX_SHARE: f32 = 0.8;
/// How many of each label's best places are tried when two labels are placed as a pair.
const SHORTLIST: usize = 20;
/// Labels keep clear of messages only if at most this many are in flight. More messages would leave
/// no free place.
const MAX_AVOIDED: usize = 24;

/// The penalties for the drawbacks of a label's place. The unit is one pixel of distance from the
/// node.
mod cost {
    pub(super) const SHORT_FORM: f32 = 110.0;
    pub(super) const COVERED_TEXT: f32 = 90.0;
    pub(super) const COVERED_MESSAGE: f32 = 80.0;
    pub(super) const COVERED_NODE: f32 = 200.0;
    pub(super) const ON_CARD: f32 = 260.0;
    pub(super) const ON_A_PATH: f32 = 70.0;
    pub(super) const CROSSED_CARD: f32 = 45.0;
    pub(super) const NEARER_TO_ANOTHER: f32 = 85.0;
    pub(super) const AGAINST_READING_ORDER: f32 = 12.0;
    pub(super) const NO_SIGN: f32 = 300.0;
    pub(super) const OVERLAP: f32 = 1e5;
    /// The cost of each pixel of the line between two labels.
    pub(super) const LENGTH: f32 = 0.08;
}

/// What a label should not cover.
#[derive(Clone, Copy)]
struct Obstacles<'a> {
    texts: &'a [Rect],
    messages: &'a [Point],
}

/// A possible place for a fact's label.
#[derive(Clone)]
struct FactLabel {
    area: Rect,
    text: Text,
    cost: f32,
}

/// Draws the facts on the layers of the links, of the nodes, and in front of the messages.
pub(super) fn draw(
    [below, nodes, above]: [&mut Scene; 3],
    present: &Present,
    layout: &Layout,
    view: &StageView<'_>,
    taken: &mut Vec<Rect>,
) {
    let Some(conflict) = present.board.conflict.as_ref() else {
        return;
    };
    // If every node shows its own fact, on its card or in its note, no labels are needed.
    let has_row = |fact: &ConflictFact| {
        let mut slots = present.board.arrangement.slots().zip(&present.board.cards);
        let has_own_card =
            slots.any(|(slot, card)| slot.nodes == [fact.node] && !card.rows.is_empty());
        has_own_card && !layout.cards.is_empty() || layout.note(fact.node).is_some()
    };
    if conflict.replaces_rows && conflict.facts.iter().all(has_row) {
        join_cards([nodes, above], conflict, layout, taken);
        return;
    }
    // Two nodes that disagree keep their values, so those labels stay. Any other violation is a
    // passing event, whose labels fade during the second half of their time on screen.
    let age = (view.now.since(conflict.at).0 as f64 / view.fact_micros) as f32;
    let strength = if conflict.replaces_rows {
        1.0
    } else {
        (2.0 - 2.0 * age).min(1.0)
    };
    if strength <= 0.0 {
        return;
    }
    let obstacles = Obstacles {
        texts: taken,
        messages: &resting_messages(conflict, present, layout, view),
    };
    // Place the labels separately. If two facts of one node are better merged, place the merged
    // label instead.
    let separate_labels = place(conflict, present, layout, obstacles);
    let merged = as_one(conflict, &separate_labels, present, layout);
    let labels = (merged.as_ref()).map_or(separate_labels, |merged_conflict| {
        place(merged_conflict, present, layout, obstacles)
    });
    let conflict = merged.as_ref().unwrap_or(conflict);
    // A figure omits labels that would hide its nodes. Its sentence states the facts too, and its
    // reader cannot look under a label.
    if view.is_figure && labels.iter().any(|label| is_cramped(label.area, layout)) {
        return;
    }
    // Draw the lines first, and the labels last, so that the labels lie on top.
    for (fact, label) in conflict.facts.iter().zip(&labels) {
        erase([below, nodes, above], label.area);
        draw_stem(
            below,
            layout.nodes[fact.node.index()],
            label.area,
            if conflict.replaces_rows {
                fact.look.ink()
            } else {
                Ink::Bad
            },
        )
        .faded(strength);
        taken.push(label.area);
    }
    if let ([a, b], true) = (&labels[..], conflict.is_pair) {
        let ends = ends(a.area, b.area);
        below
            .line(ends[0], ends[1], Ink::Bad, 2.0)
            .dashed()
            .faded(strength);
        let sign = draw_sign(above, &|along| ends[0].lerp(ends[1], along), layout, taken);
        if !layout.cards.iter().any(|card| card.intersects(sign)) {
            erase([below, nodes, above], sign);
        }
        // Show the time of a past violation, because the nodes have moved on since.
        if conflict.at < present.now {
            draw_time(above, sign, conflict, layout, taken);
        }
    }
    for (fact, label) in conflict.facts.iter().zip(labels) {
        if conflict.replaces_rows {
            ValueChip::new(fact.look, &label.text, label.area.w).draw(above, label.area);
        } else {
            note(above, &label.text, label.area, strength);
        }
    }
}

/// Returns whether a label lies on a node, or takes most of the stage's width.
fn is_cramped(label: Rect, layout: &Layout) -> bool {
    let is_under = |node: &NodePlace| node.bounds().intersects(label);
    label.w > MAX_SHARE * layout.size.0 || layout.nodes.iter().any(is_under)
}

/// Returns the positions of the messages in a figure that is paused at the violation. Returns none
/// while messages move, so that the labels stay still.
fn resting_messages(
    conflict: &Conflict,
    present: &Present,
    layout: &Layout,
    view: &StageView<'_>,
) -> Vec<Point> {
    let is_resting = view.is_figure && view.now == conflict.at;
    if !is_resting || present.flights.len() > MAX_AVOIDED {
        return Vec::new();
    }
    let positions = present.flights.iter().filter_map(|flight| {
        let lane = Lane::between(layout, flight.transit.from, flight.transit.to)?;
        Some(lane.at(progress(flight, &lane, present, layout, view)))
    });
    positions.collect()
}

/// Merges two facts of the same node into one, if either of their separate `labels` would seem to
/// belong to something else. Returns `None` if merging is unnecessary or the joint label would be
/// too wide.
fn as_one(
    conflict: &Conflict,
    labels: &[FactLabel],
    present: &Present,
    layout: &Layout,
) -> Option<Conflict> {
    let [first, second] = &conflict.facts[..] else {
        return None;
    };
    let node_bounds = layout.nodes[first.node.index()].bounds();
    let nodes = Vec::from_iter(layout.nodes.iter().map(|node| node.bounds()));
    let is_astray = |label: &FactLabel| {
        node_bounds.gap(label.area) > MAX_NEAR
            || is_nearer_to_another(label.area, node_bounds, &nodes)
    };
    if first.node != second.node || conflict.replaces_rows || !labels.iter().any(is_astray) {
        return None;
    }
    let separator = if conflict.is_pair { " ≠ " } else { " · " };
    let full = [&*first.text.full, &*second.text.full].join(separator);
    let label = Text::from(format!("{}: {full}", present.names().tag(first.node)));
    let width = ValueChip::new(first.look, &label, f32::MAX).width();
    let mut merged = conflict.clone();
    merged.is_pair = false;
    merged.facts = vec![ConflictFact {
        text: full.into(),
        ..first.clone()
    }];
    (width <= MAX_WIDTH).then_some(merged)
}

/// Returns whether a label's centre is nearer to one of the `others` than to its `own` node.
fn is_nearer_to_another(label: Rect, own: Rect, others: &[Rect]) -> bool {
    let label_centre = Rect::from_center(label.center(), (0.0, 0.0));
    let is_nearer = |other: &Rect| other.gap(label_centre) < own.gap(label_centre);
    others.iter().any(is_nearer)
}

/// Removes the texts that would lie under an area.
fn erase(layers: [&mut Scene; 3], area: Rect) {
    let is_under = |mark: &Mark| mark.text_bounds().is_some_and(|text| text.intersects(area));
    for scene in layers {
        scene.marks.retain(|mark| !is_under(mark));
    }
}

/// Joins two nodes that show their facts themselves, on their cards or in their notes.
fn join_cards(
    [scene, above]: [&mut Scene; 2],
    conflict: &Conflict,
    layout: &Layout,
    taken: &mut Vec<Rect>,
) {
    if let [a, b] = &conflict.facts[..]
        && let Some(lane) = Lane::between(layout, a.node, b.node)
    {
        (scene.path(lane.up_to(1.0), None, Some((Ink::Bad, 2.0)))).dashed();
        draw_sign(above, &|along| lane.at(along), layout, taken);
    }
}

/// Draws the line from a node to its label.
fn draw_stem(scene: &mut Scene, node: NodePlace, label: Rect, ink: Ink) -> &mut Mark {
    let [start, end] = stem(node, label);
    scene.line(start, end, ink, 2.0)
}

/// Returns the ends of the line from a node to its label.
fn stem(node: NodePlace, label: Rect) -> [Point; 2] {
    // The line ends as near to the node's column as possible, but at least 8 px inside the label.
    let x = node.at.x.max(label.x + 8.0).min(label.right() - 8.0);
    let end = at(x, label.center().y);
    let bounds = node.bounds().inflate(-4.0);
    // The line starts at the nearest point of a card, or at the centre of a round node.
    let start = match node.card {
        Some(_) => Rect::from_center(end, (0.0, 0.0)).clamp_to(bounds).center(),
        None => node.at,
    };
    [start, end]
}

/// Returns whether the visible part of the line from a node to its label passes through a text.
fn strikes_text(node: NodePlace, label: Rect, layout: &Layout, texts: &[Rect]) -> bool {
    const STEPS: u8 = 12;
    let [start, end] = stem(node, label);
    let points = (1..STEPS).map(|step| start.lerp(end, f32::from(step) / f32::from(STEPS)));
    let is_hidden = |point: Point| {
        let mut covers = layout.cards.iter().copied().chain([node.bounds(), label]);
        covers.any(|cover| cover.contains(point))
    };
    let mut visible = points.filter(|point| !is_hidden(*point));
    visible.any(|point| texts.iter().any(|text| text.contains(point)))
}

/// Returns the ends of the line between two labels.
fn ends(a: Rect, b: Rect) -> [Point; 2] {
    [a.edge_towards(b.center()), b.edge_towards(a.center())]
}

fn square(centre: Point, radius: f32) -> Rect {
    Rect::from_center(centre, (2.0 * radius, 2.0 * radius))
}

/// Returns the largest free place for the sign ≠ on a path, as near to the path's middle as
/// possible. `path` maps a fraction from 0 to 1 to a point.
fn sign_place(path: &dyn Fn(f32) -> Point, layout: &Layout, taken: &[Rect]) -> Option<Rect> {
    let fractions = [0.5, 0.42, 0.58, 0.33, 0.67, 0.22, 0.78];
    let radii = [SIGN, 9.0, MIN_SIGN].into_iter();
    let mut candidates =
        radii.flat_map(|radius| fractions.map(|fraction| square(path(fraction), radius)));
    candidates.find(|area| is_free(*area, layout, taken))
}

/// Draws the sign ≠ on a path, and returns its bounds. If no place is free, draws the smallest sign
/// at the middle.
fn draw_sign(
    scene: &mut Scene,
    path: &dyn Fn(f32) -> Point,
    layout: &Layout,
    taken: &mut Vec<Rect>,
) -> Rect {
    let area = sign_place(path, layout, taken).unwrap_or_else(|| square(path(0.5), MIN_SIGN));
    draw_unequal_sign(scene, area.center(), area.w / 2.0);
    taken.push(area);
    area
}

/// Writes the time of the violation beside the sign, if there is room. The time lies in front of
/// the messages, so it takes the place that is least in their way.
fn draw_time(
    scene: &mut Scene,
    sign: Rect,
    conflict: &Conflict,
    layout: &Layout,
    taken: &mut Vec<Rect>,
) {
    let time = rounded(Span(conflict.at.0));
    let text_bounds = bounds(sign.center(), &time, SMALL, false, Align::Middle);
    // At these offsets from the sign's centre, the text just clears the sign.
    let (x, y) = (
        sign.w.midpoint(text_bounds.w) + 3.0,
        sign.h.midpoint(text_bounds.h) + 2.0,
    );
    let beside = [(x, 0.0), (-x, 0.0), (0.0, y), (0.0, -y)];
    let diagonal = [(x, -y), (-x, -y), (x, y), (-x, y)];
    let shifts = beside.into_iter().chain(diagonal);
    let candidates = shifts.map(|(x, y)| {
        Rect::from_center(sign.center().offset(x, y), (text_bounds.w, text_bounds.h))
    });
    let mut lane_points = Vec::new();
    for fact in &conflict.facts {
        lane_points.extend(paths(fact.node, layout));
    }
    let crossings = |area: &Rect| {
        let is_near = |point: &&Point| is_crossed(*area, &[**point]);
        lane_points.iter().filter(is_near).count()
    };
    let free_places = candidates.filter(|area| is_free(area.inflate(1.0), layout, taken));
    if let Some(area) = free_places.min_by_key(crossings) {
        scene.text(area.center(), time, SMALL, Ink::Bad, Align::Middle);
        // Without a gap, the name of a passing message would read as part of the time.
        taken.push(area.inflate(4.0));
    }
}

/// Returns the best place for each fact's label. The two labels of a pair are chosen together, so
/// that they leave room for the sign between them.
fn place(
    conflict: &Conflict,
    present: &Present,
    layout: &Layout,
    obstacles: Obstacles<'_>,
) -> Vec<FactLabel> {
    let mut placed: Vec<FactLabel> = Vec::new();
    let options = |fact| options(fact, present, layout, obstacles);
    let overlap =
        |a: &FactLabel, b: &FactLabel| f32::from(a.area.gap(b.area) < 1.0) * cost::OVERLAP;
    if let ([a, b], true) = (&conflict.facts[..], conflict.is_pair) {
        let mut least_cost = f32::MAX;
        let second_options = options(b);
        for first_label in options(a) {
            for other in &second_options {
                let labels_cost = first_label.cost + other.cost + overlap(&first_label, other);
                // The cost of the line is computed only for a pair that can still win.
                let total = (labels_cost < least_cost)
                    .then(|| labels_cost + line_cost([first_label.area, other.area], layout));
                if let Some(total) = total.filter(|total| *total < least_cost) {
                    (least_cost, placed) = (total, vec![first_label.clone(), other.clone()]);
                }
            }
        }
        return placed;
    }
    // Any other facts are placed in turn, each avoiding the labels before it.
    for fact in &conflict.facts {
        let total = |label: &FactLabel| {
            label.cost
                + placed
                    .iter()
                    .map(|other| overlap(label, other))
                    .sum::<f32>()
        };
        let best = options(fact)
            .into_iter()
            .min_by(|a, b| total(a).total_cmp(&total(b)));
        placed.extend(best);
    }
    placed
}

/// Returns the cost of the line between two labels. A good line is short but not too short, runs in
/// reading order, crosses no card, and has room for a large sign.
fn line_cost(labels: [Rect; 2], layout: &Layout) -> f32 {
    let [from, to] = ends(labels[0], labels[1]);
    let path = |along| from.lerp(to, along);
    let crosses = |card: &&Rect| (1..12_u8).any(|step| card.contains(path(f32::from(step) / 12.0)));
    let crossed_cards = layout.cards.iter().filter(crosses).count() as f32;
    let obstacles = [&layout.cards, &labels[..]].concat();
    let sign_radius = sign_place(&path, layout, &obstacles).map_or(0.0, |area| area.w / 2.0);
    // The line must show on both sides of the sign.
    let short_by = (56.0 - from.distance(to)).max(0.0);
    let is_backwards = to.x + to.y < from.x + from.y;
    from.distance(to) * cost::LENGTH
        + f32::from(is_backwards) * cost::AGAINST_READING_ORDER
        + short_by * 2.0
        + crossed_cards * cost::CROSSED_CARD
        + (1.0 - sign_radius / SIGN) * cost::NO_SIGN
}

/// Returns the best places for a fact's label, the cheapest first. The places lie around the node
/// and clear of all cards, or else on the node's own card.
fn options(
    fact: &ConflictFact,
    present: &Present,
    layout: &Layout,
    obstacles: Obstacles<'_>,
) -> Vec<FactLabel> {
    let top = if layout.has_headline {
        headline::HEIGHT
    } else {
        0.0
    };
    let stage = rect(0.0, top, layout.size.0, layout.size.1 - top).inflate(-3.0);
    let node = layout.nodes[fact.node.index()];
    let name = present.names().tag(fact.node);
    let node_bounds = node.bounds();
    let mut shortlist = Vec::<FactLabel>::new();
    // Keeps the shortlist sorted by cost, and free of duplicate areas.
    let mut add = |area: Rect, text: &Text, cost: f32| {
        let rank = shortlist.partition_point(|label| label.cost <= cost);
        if rank < SHORTLIST && shortlist.iter().all(|label| label.area != area) {
            shortlist.insert(
                rank,
                FactLabel {
                    area,
                    text: text.clone(),
                    cost,
                },
            );
            shortlist.truncate(SHORTLIST);
        }
    };
    let paths = paths(fact.node, layout);
    let forms = [(&fact.text.full, 0.0), (&fact.text.short, cost::SHORT_FORM)];
    for (form, penalty) in forms
        .into_iter()
        .filter(|candidate| !candidate.0.is_empty())
    {
        let text = Text::from(format!("{name}: {form}"));
        let room = MAX_WIDTH.min(stage.w);
        let size = (ValueChip::new(fact.look, &text, f32::MAX).width(), CHIP);
        // Only a user's own value can be too long in both forms.
        let penalty = penalty + f32::from(size.0 > room) * cost::NO_SIGN;
        for area in around(node_bounds, (size.0.min(room), CHIP)).map(|area| area.clamp_to(stage)) {
            if layout.cards.iter().all(|card| card.gap(area) >= 2.0) {
                let is_struck = strikes_text(node, area, layout, obstacles.texts);
                let hiding_cost = covering_cost(area, layout, obstacles)
                    + f32::from(is_struck) * cost::COVERED_TEXT;
                // Avoid the paths of messages. Unlike the messages themselves, paths do not move,
                // so the label stays still while messages pass.
                let path_cost = f32::from(is_crossed(area, &paths)) * cost::ON_A_PATH;
                let misleading_cost =
                    f32::from(is_nearer_to_another(area, node_bounds, &layout.cards))
                        * cost::NEARER_TO_ANOTHER;
                add(
                    area,
                    &text,
                    penalty
                        + node_bounds.gap(area).abs()
                        + hiding_cost
                        + path_cost
                        + misleading_cost,
                );
            }
        }
    }
    // As a last resort, the label covers one of the two lowest lines of the node's card.
    if node.card.is_some() {
        let room = node_bounds.inflate(-2.0);
        let size = (
            ValueChip::new(fact.look, &fact.text, room.w)
                .width()
                .min(room.w),
            CHIP,
        );
        for line in [0.0, 1.0] {
            let centre = at(node.at.x, room.bottom() - CHIP / 2.0 - line * (CHIP + 1.0));
            let area = Rect::from_center(centre, size).clamp_to(room);
            add(area, &fact.text, cost::ON_CARD * (1.0 + line));
        }
    }
    shortlist
}

/// Returns the cost of the texts, nodes and messages that a label in `area` would hide.
fn covering_cost(area: Rect, layout: &Layout, obstacles: Obstacles<'_>) -> f32 {
    let texts = obstacles.texts.iter().filter(|text| text.intersects(area));
    let is_under = |node: &&NodePlace| node.bounds().gap(area) < 2.0;
    texts.count() as f32 * cost::COVERED_TEXT
        + layout.nodes.iter().filter(is_under).count() as f32 * cost::COVERED_NODE
        + f32::from(is_crossed(area, obstacles.messages)) * cost::COVERED_MESSAGE
}

/// Returns points along the lanes to and from a node. If there are many other nodes, only a sample
/// of their lanes is used.
fn paths(node: NodeId, layout: &Layout) -> Vec<Point> {
    const SAMPLE: usize = 12;
    let others = (0..layout.nodes.len() as u16).step_by(layout.nodes.len() / SAMPLE + 1);
    let pairs = others.flat_map(|other| [(node, NodeId(other)), (NodeId(other), node)]);
    let lanes = pairs
        .filter(|(from, to)| from != to)
        .filter_map(|(from, to)| Lane::between(layout, from, to));
    let points = |lane: Lane| (0..=12_u8).map(move |step| lane.at(f32::from(step) / 12.0));
    lanes.flat_map(points).collect()
}

/// Returns whether a message at one of the points in `paths` would touch an area.
fn is_crossed(area: Rect, paths: &[Point]) -> bool {
    paths.iter().any(|point| area.inflate(8.0).contains(*point))
}

/// Returns rectangles of this size around a node, in every direction and at each of the `GAPS`.
fn around(node: Rect, size: (f32, f32)) -> impl Iterator<Item = Rect> {
    // A label whose centre lies on the edge of `reach` just touches the node.
    let reach = Rect::from_center(node.center(), (node.w + size.0, node.h + size.1));
    GAPS.into_iter().flat_map(move |gap| {
        (0..DIRECTIONS).map(move |step| {
            // The factor 9 only has to put `far` well outside `reach`.
            let (x, y) = on_circle(f32::from(step) / f32::from(DIRECTIONS), 9.0);
            let far = reach.center().offset(x * reach.w, y * reach.h);
            Rect::from_center(reach.inflate(gap).edge_towards(far), size)
        })
    })
}
