//! Draws the labels beside small nodes: a node's main value, and its most important fault.
//!
//! Many small nodes often say the same thing, so nodes that look alike and have the same label
//! share one, with a count such as "(×12)". A label stands on the outward side of its node if it
//! can, and is left out if it finds no free place.

use super::{MIN_NAMED_RADIUS, SmallNode};
use crate::geometry::{Rect, rect};
use crate::layout::{Layout, NodePlace};
use crate::pen::Pen;
use crate::token::is_free;
use crate::{Align, Scene};
use quorumscope_engine::base::time::Time;
use quorumscope_engine::drawing::stage::Text;
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::text::template::capital;
use quorumscope_engine::{t, text};
use quorumscope_session::knowledge::LastReceived;
use quorumscope_session::present::Present;

const LINE: f32 = 13.0;
/// The widths that a label tries in turn.
const WIDTHS: [f32; 3] = [140.0, 76.0, 52.0];
/// If more nodes than this have the same label, they share it.
const MAX_REPEATED: usize = 3;
/// With more labels than this, no label includes the name of its dot.
const MAX_NAMED: usize = 8;
/// No more labels than this are tried, since few would have room.
const MAX_LABELS: usize = 40;

/// Draws the labels that have room.
pub(super) fn draw(
    scene: &mut Scene,
    nodes: &[SmallNode<'_>],
    layout: &Layout,
    taken: &mut Vec<Rect>,
) {
    let mut groups: Vec<Vec<&SmallNode<'_>>> = Vec::new();
    for node in nodes.iter().filter(|node| node.label() != [None; 2]) {
        let is_alike = |other: &SmallNode<'_>| {
            (other.role, other.main_value.hue, other.label())
                == (node.role, node.main_value.hue, node.label())
        };
        match groups.iter().position(|group| is_alike(group[0])) {
            Some(index) => groups[index].push(node),
            None if groups.len() < MAX_LABELS => groups.push(vec![node]),
            None => {}
        }
    }
    let has_few_labels = groups.len() <= MAX_NAMED;
    // Returns how many nodes of a group share each label: all of a large or Byzantine group, and
    // otherwise one.
    let sharing = |group: &[&SmallNode<'_>]| {
        if group.len() > MAX_REPEATED || group[0].status.byzantine {
            group.len()
        } else {
            1
        }
    };
    for group in groups.iter().flat_map(|group| group.chunks(sharing(group))) {
        let first_node = group[0];
        let count = group.len();
        let mut texts = Vec::from_iter(first_node.label().into_iter().flatten().cloned());
        // Beside a node with rings, a label stands in for the note, which begins with a capital.
        let has_fault = first_node.voter.is_some() && !first_node.status.tags.is_empty();
        if let Some(fault) = texts.last_mut().filter(|_| has_fault) {
            fault.full = capital(&fault.full);
        }
        if count > 1 {
            for form in texts
                .first_mut()
                .into_iter()
                .flat_map(|text| [&mut text.full, &mut text.short])
                .filter(|form| !form.is_empty())
            {
                *form = format!("{form} (×{count})");
            }
        } else if has_few_labels && first_node.place.radius < MIN_NAMED_RADIUS {
            // A dot has no room for its name, so a dot with a label of its own gets the name there.
            texts.insert(0, first_node.name.as_str().into());
        }
        let (before, after) = group.split_at(group.len() / 2);
        // Try the outward side first, because inside a ring a label would lie among the messages.
        // For a shared label, start with the middle node of the group.
        [1.0, -1.0].into_iter().any(|side| {
            WIDTHS.iter().any(|width| {
                after.iter().chain(before).take(MAX_NAMED).any(|node| {
                    let (x, y) = node.place.outward;
                    let place = NodePlace {
                        outward: (side * x, side * y),
                        ..node.place
                    };
                    write(scene, place, &texts, *width, layout, taken).is_some()
                })
            })
        });
    }
}

/// Writes texts below each other beside a node, each at most `room` pixels wide. Returns `None` if
/// there is no free place.
fn write(
    scene: &mut Scene,
    place: NodePlace,
    texts: &[Text],
    room: f32,
    layout: &Layout,
    taken: &mut Vec<Rect>,
) -> Option<()> {
    let lines = Vec::from_iter(texts.iter().filter_map(|text| Pen::LINE.fit(text, room)));
    let width = lines.iter().map(|line| line.width).reduce(f32::max)?;
    let area = beside(place, width + 2.0, LINE * lines.len() as f32, layout, taken)?;
    for (index, line) in lines.into_iter().enumerate() {
        let down = LINE * (index as f32 + 0.5) - area.h / 2.0;
        line.draw(scene, area.center().offset(0.0, down), Align::Middle);
    }
    taken.push(area);
    Some(())
}

/// Returns a free area of this size on the outward side of a node.
fn beside(place: NodePlace, w: f32, h: f32, layout: &Layout, taken: &[Rect]) -> Option<Rect> {
    let (x, y) = place.outward;
    let reach = place.radius + 3.0;
    let longer_component = x.abs().max(y.abs()).max(0.1);
    let stage = rect(0.0, 0.0, layout.size.0, layout.size.1);
    // Stretch the direction to the edge of a square, so that the area clears the node on at least
    // one axis.
    let (x, y) = (x / longer_component, y / longer_component);
    let sides = [(x, y), (0.0, y.signum()), (x.signum(), 0.0)];
    let middles = sides.into_iter().map(|(x, y)| {
        place
            .at
            .offset(x * (reach + w / 2.0), y * (reach + h / 2.0))
    });
    middles
        .map(|middle| Rect::from_center(middle, (w, h)).clamp_to(stage))
        .find(|area| is_free(*area, layout, taken))
}

/// Describes the last message that the viewpoint node received from `node`. Returns a long form,
/// which includes the message's age, and then a short form.
pub(crate) fn last_received(
    node: NodeId,
    present: &Present,
    received: &[Option<LastReceived>],
    now: Time,
) -> Vec<String> {
    let Some(received) = received.get(node.index()).and_then(Option::as_ref) else {
        return vec![t!("nothing received").into(), "?".into()];
    };
    let kind = present.kinds.get(usize::from(received.kind));
    let kind = kind.map_or(text!("message"), |kind| kind.title);
    let kind = match &received.value {
        Some(value) => format!("{} {value}", t(kind)),
        None => t(kind).into(),
    };
    let ago = now.since(received.at);
    vec![
        t!(
            "{kind}, {ago} ms ago",
            kind = &kind,
            ago = ago.ms().round() as u64
        ),
        kind,
    ]
}
