//! Finds places for the page's controls above the stage: the menu of a node, the buttons on a
//! traitor's links, and the hint that nodes can be broken.
//!
//! The page draws these controls itself. This module only returns rectangles, chosen from a few
//! candidates so that they cover as little of the picture as possible.

use super::card::{height_steps, open_place};
use super::conflict::TELLS_HEIGHT;
use super::layout::Layout;
use super::links;
use crate::geometry::{Rect, rect};
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_session::present::Present;

/// Returns the bounds that a node's card has when it is open. Returns `None` if that card has not
/// been built, or in a schematic, which opens no cards.
#[must_use]
pub fn open_card(node: NodeId, present: &Present, layout: &Layout) -> Option<Rect> {
    let board = layout.schematic.is_none().then_some(&present.board)?;
    let slot = board
        .arrangement
        .slots()
        .find(|slot| slot.nodes.contains(&node))?;
    let has_sent_values =
        (board.conflict.as_ref()).is_some_and(|conflict| !conflict.sent_values(node).is_empty());
    let height =
        height_steps(&board.card(node)?.rows).pop()? + f32::from(has_sent_values) * TELLS_HEIGHT;
    let place = *layout.nodes.get(node.index())?;
    Some(open_place(place, (slot.width.into(), height), layout))
}

/// Returns the place for a button of this size that touches a node's card or dot, and covers the
/// least of the other nodes.
#[must_use]
pub fn place(
    node: NodeId,
    (width, height): (f32, f32),
    present: &Present,
    layout: &Layout,
) -> Option<Rect> {
    let own = layout.nodes.get(node.index())?;
    let open = open_card(node, present, layout);
    let anchor = match (own.card, open) {
        (Some(card), Some(open)) => union(card.rect, open).inflate(2.0),
        (Some(card), None) => card.rect.inflate(2.0),
        // Keep further away from a small dot, because a tap near the dot selects it too.
        _ => own.bounds().inflate((16.0 - own.radius).max(4.0)),
    };
    let left_aligned = anchor.x;
    let right_aligned = anchor.right() - width;
    let above = anchor.y - height;
    let below = anchor.bottom();
    let left = anchor.x - width;
    let right = anchor.right();
    let corners = [
        (right_aligned, above),
        (left_aligned, above),
        (right, anchor.y),
        (left, anchor.y),
        (right_aligned, below),
        (left_aligned, below),
    ];
    let stage = rect(0.0, 0.0, layout.size.0, layout.size.1).inflate(-2.0);
    let places = corners.map(|(x, y)| rect(x, y, width, height).clamp_to(stage));
    // Covering the middle of a node costs extra, because that node could then not be selected.
    let cost = |place: &Rect| {
        let others = layout.nodes.iter().map(|node| {
            overlap(*place, node.bounds()) + f32::from(place.contains(node.at)) * width * height
        });
        let own = [Some(anchor), open].into_iter().flatten();
        (others.sum::<f32>() + 2.0 * own.map(|area| overlap(*place, area)).sum::<f32>()) as u32
    };
    places.into_iter().min_by_key(cost)
}

/// Returns, for each recipient, the place for a button of this size on the link from a node,
/// covering the least of the nodes. Returns `None` if the buttons would cover each other.
#[must_use]
pub fn on_links(
    from: NodeId,
    to: &[NodeId],
    size: (f32, f32),
    layout: &Layout,
) -> Option<Vec<Rect>> {
    let stage = rect(0.0, 0.0, layout.size.0, layout.size.1).inflate(-2.0);
    let start = layout.nodes.get(from.index())?.at;
    let mut places = Vec::<Rect>::new();
    for node in to {
        let end = layout.nodes.get(node.index())?.at;
        // Try points from the recipient back to 40% of the link. The one nearest to the recipient
        // wins a tie.
        let midpoints = (8u8..=20)
            .rev()
            .map(|step| start.lerp(end, f32::from(step) / 20.0));
        let free_places = midpoints
            .map(|middle| Rect::from_center(middle, size).clamp_to(stage))
            .filter(|place| places.iter().all(|other| !other.intersects(*place)));
        let covered = |place: &Rect| {
            let covered = layout
                .nodes
                .iter()
                .map(|node| overlap(*place, node.bounds()));
            covered.sum::<f32>() as u32
        };
        let best = free_places.min_by_key(covered)?;
        places.push(best);
    }
    (stage.h > size.1).then_some(places)
}

/// Returns the lowest place for a hint of this size that covers nothing, if the stage has one. A
/// place in the way of messages is the last choice, and is ruled out if the stage `is_busy` with
/// messages.
#[must_use]
pub fn free_place(
    (width, height): (f32, f32),
    present: &Present,
    layout: &Layout,
    is_busy: bool,
) -> Option<Rect> {
    /// The number of heights to try, from the bottom upwards. The last is still below the headline.
    const STEPS: u8 = 8;
    let right = layout.size.0 - width - 4.0;
    let bottom = layout.size.1 - height - 2.0;
    let rows = (0..STEPS).map(|step| bottom * (1.0 - f32::from(step) / 10.0));
    let places = rows.flat_map(|y| [4.0, right, right / 2.0].map(|x| rect(x, y, width, height)));
    // Keep further away from dots, which have their labels beside them.
    let margin = if layout.cards.is_empty() { 14.0 } else { 2.0 };
    let labels = links::label_areas(present, layout);
    let mut free_places = places.filter(|place| {
        let nodes = layout
            .nodes
            .iter()
            .map(|node| node.bounds().inflate(margin));
        let obstacles = layout
            .cards
            .iter()
            .copied()
            .chain(layout.panel)
            .chain(layout.schematic)
            .chain(layout.notes.iter().flatten().map(|note| note.area))
            .chain(labels.iter().map(|label| label.inflate(4.0)));
        !nodes.chain(obstacles).any(|node| node.intersects(*place))
    });
    let off_the_paths = free_places
        .clone()
        .find(|place| !is_on_a_path(*place, layout));
    off_the_paths.or_else(|| free_places.next().filter(|_| !is_busy))
}

/// Returns whether a straight line between two nodes leads through or near an area. If there are
/// many nodes, only a sample is checked.
fn is_on_a_path(area: Rect, layout: &Layout) -> bool {
    const SAMPLE: usize = 12;
    // Enlarge the area, because paths bend and a label is wider than its message.
    let area = Rect::from_center(area.center(), (area.w + 48.0, area.h + 48.0));
    let nodes = || (layout.nodes.iter()).step_by(layout.nodes.len() / SAMPLE + 1);
    nodes().any(|from| {
        nodes().any(|to| {
            [0.3, 0.5]
                .iter()
                .any(|along| area.contains(from.at.lerp(to.at, *along)))
        })
    })
}

/// Returns the smallest rectangle that holds both rectangles.
fn union(a: Rect, b: Rect) -> Rect {
    let (x, y) = (a.x.min(b.x), a.y.min(b.y));
    rect(
        x,
        y,
        a.right().max(b.right()) - x,
        a.bottom().max(b.bottom()) - y,
    )
}

/// Returns the area that two rectangles share, in square pixels.
fn overlap(a: Rect, b: Rect) -> f32 {
    let shared_width = a.right().min(b.right()) - a.x.max(b.x);
    shared_width.max(0.0) * (a.bottom().min(b.bottom()) - a.y.max(b.y)).max(0.0)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::stage::legibility::{NARROW_FRAME, STAGES, render};
    use crate::testing::texts;
    use quorumscope_engine::base::time::Time;
    use quorumscope_engine::scenario::Scenario;
    use quorumscope_session::session::Session;
    use quorumscope_session::testing::seek;
    use quorumscope_systems as systems;

    #[test]
    fn the_hint_avoids_a_card_in_the_corner() {
        let scenario = Scenario::parse(r#"{ "protocol": "detector", "nodes": 3 }"#).unwrap();
        let present = seek(&mut Session::open(&scenario), Time(1_000));
        let mut layout = Layout::of((390.0, 380.0), &present);
        let corner = free_place((120.0, 32.0), &present, &layout, false).unwrap();
        layout.cards.push(corner);
        let hint = free_place((120.0, 32.0), &present, &layout, false).unwrap();
        assert!(layout.cards.iter().all(|card| !card.intersects(hint)));
    }

    #[test]
    fn the_hint_keeps_clear_of_the_label_of_a_link() {
        let mut touched = Vec::new();
        let mut shown = 0;
        for spec in systems::known() {
            let slow = r#"[{ "do": "slow", "from": 0, "extra_ms": 100 }]"#;
            let document = format!(r#"{{ "protocol": "{}", "script": {slow} }}"#, spec.name);
            let scenario = Scenario::parse(&document).unwrap();
            let present = seek(&mut Session::open(&scenario), Time(1));
            for size in STAGES.into_iter().chain([NARROW_FRAME]) {
                let (layout, scene) = render(&present, size);
                let Some(hint) = free_place((120.0, 32.0), &present, &layout, false) else {
                    continue;
                };
                for (text, _, area) in texts(&scene) {
                    shown += usize::from(text == "slow");
                    if text == "slow" && area.gap(hint) < 2.0 {
                        touched.push((spec.name, size));
                    }
                }
            }
        }
        assert!(shown > 20 && touched.is_empty(), "{shown}: {touched:?}");
    }

    #[test]
    fn the_hint_keeps_clear_of_the_messages_between_the_lowest_nodes() {
        let scenario = Scenario::parse(r#"{ "protocol": "mutex" }"#).unwrap();
        let present = seek(&mut Session::open(&scenario), Time(290_000));
        let layout = Layout::of((936.0, 428.0), &present);
        let middle = layout.nodes[2].at.lerp(layout.nodes[3].at, 0.5);
        let lane = Rect::from_center(middle, (100.0, 44.0));
        let hint = free_place((120.0, 32.0), &present, &layout, true);
        assert!(hint.is_none_or(|hint| !hint.intersects(lane)), "{hint:?}");
    }

    #[test]
    fn between_two_tiers_the_hint_waits_for_the_last_message() {
        let scenario = Scenario::parse(r#"{ "protocol": "paxos" }"#).unwrap();
        let present = seek(&mut Session::open(&scenario), Time(1_000));
        let layout = Layout::of((390.0, 400.0), &present);
        let has_place = |is_busy| free_place((120.0, 32.0), &present, &layout, is_busy).is_some();
        assert_eq!([true, false].map(has_place), [false, true]);
    }

    #[test]
    fn on_a_phone_the_open_card_of_a_dot_hides_no_node() {
        let scenario = Scenario::parse(r#"{ "nodes": 10 }"#).unwrap();
        let present = seek(&mut Session::open(&scenario), Time(1_000));
        let layout = Layout::of((390.0, 380.0), &present);
        for dot in layout.nodes.iter().filter(|node| node.card.is_none()) {
            let card = open_place(*dot, (120.0, 90.0), &layout);
            let mut nodes = layout.nodes.iter();
            assert!(
                nodes.all(|node| !card.intersects(node.bounds())),
                "{card:?}"
            );
        }
        assert!(layout.nodes.iter().any(|node| node.card.is_none()));
    }

    #[test]
    fn the_button_is_on_the_stage_and_beside_its_node_in_every_system() {
        for spec in systems::known() {
            let present = seek(&mut Session::open(&Scenario::of(spec)), Time(1_000));
            for layout in STAGES.map(|size| Layout::of(size, &present)) {
                for (node, own) in (0..).map(NodeId).zip(&layout.nodes) {
                    let button = place(node, (72.0, 32.0), &present, &layout).unwrap();
                    let which = (spec.name, node, layout.size);
                    let size = layout.size;
                    assert_eq!(button.clamp_to(rect(0.0, 0.0, size.0, size.1)), button);
                    assert!(!button.contains(own.at), "{which:?}");
                    let open = open_card(node, &present, &layout).filter(|_| own.card.is_some());
                    let whole = union(own.bounds(), open.unwrap_or(own.bounds()));
                    assert!(whole.gap(button) <= 16.0, "{which:?}");
                }
            }
        }
    }
}
