//! Builds the labels of marks and messages in a space-time diagram, and tracks which areas of the
//! picture are occupied.

use super::shapes::{Anchor, Area, Colour, Face, Font, Point, RED, SMALL, Shape};
use crate::diagram::{Diagram, Mark, MarkKind};
use crate::writing::text;
use quorumscope_engine::analysis::logical_time::timeline::NodeEvent;
use quorumscope_engine::analysis::space_time::MarkerKind;
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::trace::EventId;
use std::collections::BTreeMap;

/// The height of a line of text. `CLEAR` is the distance between a label and its node's line.
pub(super) const LINE: f64 = 10.0;
pub(super) const CLEAR: f64 = 6.0;
/// The colour of the label of a message.
const BLUE: Colour = 0x0b_5c8a;
/// The width of the strips by which occupied areas are looked up.
const STRIP: f64 = 64.0;

/// How much the labels of messages say.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Detail {
    Full,
    Short,
    /// Short labels, and only where there is room for them.
    Some,
}

/// A label that has been measured, but not yet placed.
pub(super) struct Label {
    /// The event that the label belongs to, or `None` for a message sent before the time range.
    pub(super) event: Option<EventId>,
    pub(super) node: Option<NodeId>,
    lines: Vec<(String, Font)>,
    pub(super) size: Point,
    /// Whether the label is better placed below the line, because all arrows of its event go
    /// upwards.
    pub(super) prefers_below: bool,
    /// The indices of the message copies that this label describes. The list is empty for a mark.
    pub(super) copies: Vec<usize>,
}

impl Label {
    fn new(event: Option<EventId>, node: Option<NodeId>, lines: Vec<(String, Font)>) -> Self {
        let width = |(text, font): &(String, Font)| match font.face {
            Face::Bold => text::width(text, SMALL * 1.08),
            _ => text::width(text, SMALL),
        };
        let width = lines.iter().map(width).fold(0.0, f64::max);
        Self {
            event,
            node,
            size: (width + 1.0, LINE * lines.len() as f64),
            lines,
            prefers_below: false,
            copies: Vec::new(),
        }
    }

    /// Returns the area that the label occupies with this top left corner.
    pub(super) fn area(&self, left: f64, top: f64) -> Area {
        [left, top, left + self.size.0, top + self.size.1]
    }

    /// Returns the label's area above or below the node's line at `y`.
    pub(super) fn beside(&self, left: f64, y: f64, is_below: bool) -> Area {
        self.area(
            left,
            y + if is_below {
                CLEAR
            } else {
                -CLEAR - self.size.1
            },
        )
    }

    pub(super) fn draw(&self, shapes: &mut Vec<Shape>, area: Area) {
        shapes.push(Shape::Ground(area));
        for (row, (text, font)) in (1..).zip(&self.lines) {
            let y = area[1] + LINE * f64::from(row) - 2.2;
            let at = (f64::midpoint(area[0], area[2]), y);
            shapes.push(Shape::Text(at, text.clone(), font.anchored(Anchor::Middle)));
        }
    }
}

/// Returns the labels of all marks. As on the page, labels of the same node, instant and kind are
/// joined.
pub(super) fn of_marks(diagram: &Diagram<'_>, with_timestamps: bool) -> Vec<Label> {
    let group = |mark: &Mark| match mark.kind {
        MarkKind::Sign(MarkerKind::Reached(_) | MarkerKind::Final(_)) => {
            MarkKind::Sign(MarkerKind::Noted)
        }
        kind => kind,
    };
    // A label that is joined with a later mark moves to that mark's place, and leaves a gap.
    let mut joined: Vec<Option<(&Mark, String)>> = Vec::new();
    // The indices of the present instant's labels that have room for more. Only these are searched,
    // because thousands of faults may end at one instant.
    let mut joinable: Vec<usize> = Vec::new();
    let marks = &diagram.marks;
    for (index, mark) in marks.iter().enumerate() {
        if index > 0 && marks[index - 1].at != mark.at {
            joinable.clear();
        }
        let can_join = mark.timestamps.is_none() && !mark.label.is_empty();
        let is_alike = |other: &Mark| (other.node, group(other)) == (mark.node, group(mark));
        let partner = joinable
            .iter()
            .position(|earlier| can_join && is_alike(&marks[*earlier]));
        let text = match partner.and_then(|position| joined[joinable.remove(position)].take()) {
            Some((_, earlier)) => earlier + ", " + &mark.label,
            None => mark.label.clone(),
        };
        // A label takes further marks only while it is shorter than 24 bytes.
        if can_join && text.len() < 24 {
            joinable.push(index);
        }
        joined.push(Some((mark, text)));
    }
    // Turn each joined text into a label, with the timestamps on further lines.
    let label = |(mark, text): (&Mark, String)| {
        let font = match mark.kind {
            MarkKind::Sign(MarkerKind::Action | MarkerKind::Violated) => Font::PLAIN.coloured(RED),
            MarkKind::Sign(_) => Font::PLAIN,
            _ => Font::PLAIN.with_face(Face::Italic),
        };
        let mut lines = vec![(text, font)];
        if let Some(stamps) = mark.timestamps.as_ref()
            && with_timestamps
        {
            lines.push((
                stamps.lamport.to_string(),
                Font::PLAIN.with_face(Face::Bold),
            ));
            lines.push((stamps.vector.clone(), Font::PLAIN));
        }
        lines.retain(|(text, _)| !text.is_empty());
        let event =
            (diagram.timeline.as_ref()).and_then(|timeline| timeline.started_by(mark.event));
        let peers = event.map_or(&[][..], NodeEvent::peers);
        (!lines.is_empty()).then(|| Label {
            prefers_below: !peers.is_empty() && peers.iter().all(|peer| Some(*peer) < mark.node),
            ..Label::new(Some(mark.event), mark.node, lines)
        })
    };
    joined.into_iter().flatten().filter_map(label).collect()
}

/// Returns the labels of all messages that are not routine. All copies of a multicast share one
/// label.
pub(super) fn of_messages(diagram: &Diagram<'_>, detail: Detail) -> Vec<Label> {
    let mut labels = Vec::<Label>::new();
    let mut label_indices = BTreeMap::new();
    for (index, message) in diagram.messages.iter().enumerate() {
        let text = &message.label[usize::from(detail != Detail::Full)];
        if text.is_empty() || message.is_routine {
            continue;
        }
        let transit = &message.arrow.transit;
        let key = (transit.from, transit.sent, transit.kind, text);
        let label_index = *label_indices.entry(key).or_insert(labels.len());
        if label_index == labels.len() {
            let lines = vec![(text.clone(), Font::PLAIN.coloured(BLUE))];
            labels.push(Label::new(message.start, Some(transit.from), lines));
        }
        labels[label_index].copies.push(index);
    }
    labels
}

/// The occupied areas of a picture, indexed by vertical strips so that a lookup tests only nearby
/// areas.
pub(super) struct Space {
    bounds: Area,
    strips: BTreeMap<i64, Vec<Area>>,
}

fn strips(area: Area) -> std::ops::RangeInclusive<i64> {
    (area[0] / STRIP) as i64..=(area[2] / STRIP) as i64
}

impl Space {
    pub(super) const fn new(bounds: Area) -> Self {
        Self {
            bounds,
            strips: BTreeMap::new(),
        }
    }

    pub(super) fn take(&mut self, area: Area) {
        for strip in strips(area) {
            self.strips.entry(strip).or_default().push(area);
        }
    }

    /// Returns whether an area lies within the bounds and overlaps no occupied area.
    pub(super) fn is_free(&self, area: Area) -> bool {
        let [left, top, right, bottom] = area;
        let bounds = self.bounds;
        let meets =
            |area: &Area| left < area[2] && area[0] < right && top < area[3] && area[1] < bottom;
        let mut near = self.strips.range(strips(area)).flat_map(|strip| strip.1);
        left >= bounds[0]
            && top >= bounds[1]
            && right <= bounds[2]
            && bottom <= bounds[3]
            && !near.any(meets)
    }
}

/// Returns the square centred on a point, with sides of twice `half`.
pub(super) fn around((x, y): Point, half: f64) -> Area {
    [x - half, y - half, x + half, y + half]
}
