//! Status labels beside dots, drawn only where they overlap nothing.

mod gauge;

use super::layout::{Layout, NAME_RADIUS, NodePlace};
use super::measure::short_name;
use super::stage_view::StageView;
use super::{Align, Ink, Scene};
use crate::geometry::Point;
use crate::run::knowledge::LastReceived;
use crate::run::present::{Actor, Present};
use quorumscope_core::engine::base::time::Time;
use quorumscope_core::engine::model::protocol::{NodeId, Votes};
use quorumscope_core::{t, text};
use std::f32::consts::SQRT_2;

/// From this many servers on, only those that differ from the majority are labelled.
const LARGE_CLUSTER: usize = 13;
/// The size of the text.
const SIZE: f32 = 12.0;
/// The size of names outside the ring.
const SMALL: f32 = 11.0;
/// The approximate width of a character.
const CHAR_WIDTH: f32 = 6.6;
/// The margin around a node for its vote arc.
const NODE_MARGIN: f32 = 9.0;
/// The height of a leader's crown above the node, and its half size.
const CROWN: (f32, f32) = (15.0, 13.0);
/// Smaller clients are stacked in a column, so their labels go beside them.
const LARGE_CLIENT_RADIUS: f32 = 20.0;
/// The least distance of a label from the edge of the stage, in pixels.
const STAGE_MARGIN: f32 = 4.0;

/// The bounding box of a label: centre and half extents.
#[derive(Clone, Copy, Debug)]
struct LabelBox {
    middle: Point,
    half: (f32, f32),
}

impl LabelBox {
    /// The bounding box of a text at `anchor`, shifted horizontally to stay inside the drawing
    /// area, whose width and height are `stage`.
    fn of(text: &str, anchor: Point, align: Align, stage: (f32, f32)) -> Self {
        let letters = text
            .chars()
            .map(|c| if c.is_uppercase() { 1.2 } else { 1.0 });
        let half = letters.sum::<f32>() * CHAR_WIDTH / 2.0;
        let x = match align {
            Align::Start => anchor.x + half,
            Align::Middle => anchor.x,
            Align::End => anchor.x - half,
        };
        let max_x = (stage.0 - half - STAGE_MARGIN).max(half + STAGE_MARGIN);
        let middle = crate::geometry::at(x.max(half + STAGE_MARGIN).min(max_x), anchor.y);
        Self {
            middle,
            half: (half, SIZE * 0.6),
        }
    }

    /// The crown over a leader.
    fn crown(place: NodePlace) -> Self {
        Self {
            middle: place.at.offset(0.0, -place.radius - CROWN.0),
            half: (CROWN.1, CROWN.1),
        }
    }

    fn overlaps(self, other: Self) -> bool {
        let (dx, dy) = (
            self.middle.x - other.middle.x,
            self.middle.y - other.middle.y,
        );
        dx.abs() < self.half.0 + other.half.0 && dy.abs() < self.half.1 + other.half.1
    }

    fn overlaps_disc(self, middle: Point, radius: f32) -> bool {
        let dx = ((self.middle.x - middle.x).abs() - self.half.0).max(0.0);
        let dy = ((self.middle.y - middle.y).abs() - self.half.1).max(0.0);
        dx.hypot(dy) < radius
    }

    fn inside(self, stage: (f32, f32)) -> bool {
        let (dx, dy) = self.half;
        self.middle.x >= dx
            && self.middle.x + dx <= stage.0
            && self.middle.y >= dy
            && self.middle.y + dy <= stage.1
    }
}

/// Draws a status label beside each node that has room for one.
pub(super) fn draw(
    scene: &mut Scene,
    present: &Present,
    layout: &Layout,
    view: &StageView<'_>,
    lags: &[(NodeId, u64)],
) {
    let mut taken: Vec<LabelBox> = Vec::new();
    let (servers, clients) = present.actors.split_at(present.servers());
    let crowned = |actor: &&Actor| actor.summary.leads && actor.status.up;
    for actor in servers.iter().filter(crowned) {
        taken.push(LabelBox::crown(layout.nodes[actor.id.index()]));
    }
    let named = label_stragglers(scene, present, layout, lags, &mut taken);
    for actor in servers.iter().filter(|_| view.viewpoint.is_none()) {
        gauge::draw(scene, actor, layout, &mut taken);
    }
    let latest = servers.iter().map(|actor| actor.summary.round).max();
    let round = present.spec.words.round;
    let majority = majority_state(servers);
    for actor in clients.iter().chain(servers) {
        let place = layout.nodes[actor.id.index()];
        let selected = view.focus.node == Some(actor.id);
        if place.radius <= NAME_RADIUS && !actor.client {
            if named.contains(&actor.id) {
                continue;
            }
            draw_name(scene, present, actor, layout, selected, &mut taken);
            continue;
        }
        let local = view.viewpoint.is_some();
        let lag = lags.iter().find(|(node, _)| *node == actor.id);
        if !selected
            && !local
            && !actor.client
            && lag.is_none()
            && majority == Some(state_key(actor))
        {
            continue;
        }
        let votes = vote_texts(present, actor);
        let words = match view.viewpoint {
            Some((_, received)) if !view.knows(actor.id) => {
                last_received(actor.id, present, received, view.now)
            }
            _ if lag.is_some() && actor.status.up => {
                lag.iter().map(|(_, lag)| t!("{lag} behind", lag)).collect()
            }
            _ if latest > Some(0) => status_texts(actor, votes.as_ref(), round),
            _ => status_texts(actor, votes.as_ref(), None),
        };
        let placed = |text: &String| {
            Some((
                text.clone(),
                find_position(text, actor, place, layout, &taken)?,
            ))
        };
        if let Some((text, bounds)) = words.iter().find_map(placed) {
            taken.push(bounds);
            let ink = if actor.status.up || !view.knows(actor.id) {
                Ink::Muted
            } else {
                Ink::Bad
            };
            scene.text(bounds.middle, text, SIZE, ink, Align::Middle);
        }
    }
}

/// The state shared by most servers of a large cluster, which needs no label.
fn majority_state(servers: &[Actor]) -> Option<(bool, &'static str, u32)> {
    if servers.len() < LARGE_CLUSTER {
        return None;
    }
    let frequency = |one: &&Actor| {
        servers
            .iter()
            .filter(|other| state_key(other) == state_key(one))
            .count()
    };
    // Only the first few servers are tried as candidates.
    let common = servers.iter().take(LARGE_CLUSTER).max_by_key(frequency)?;
    (frequency(&common) * 2 > servers.len()).then(|| state_key(common))
}

fn state_key(actor: &Actor) -> (bool, &'static str, u32) {
    (actor.status.up, actor.summary.phase, actor.summary.round)
}

/// The stragglers of a large cluster, with their lag.
pub(super) fn lagging(present: &Present, view: &StageView<'_>) -> Vec<(NodeId, u64)> {
    match present.servers() < LARGE_CLUSTER || view.viewpoint.is_some() {
        true => Vec::new(),
        false => present.stragglers(),
    }
}

/// Labels the nodes that lag most, among those drawn too small to contain a name. Returns the
/// labelled nodes.
fn label_stragglers(
    scene: &mut Scene,
    present: &Present,
    layout: &Layout,
    lags: &[(NodeId, u64)],
    taken: &mut Vec<LabelBox>,
) -> Vec<NodeId> {
    const MAX_LABELS: usize = 12;
    let mut named = Vec::new();
    let small = |node: &NodeId| layout.nodes[node.index()].radius <= NAME_RADIUS;
    let mut left: Vec<_> = lags.iter().filter(|(node, _)| small(node)).collect();
    for _ in 0..MAX_LABELS {
        let furthest = (0..left.len()).max_by_key(|index| left[*index].1);
        let Some(&(node, lag)) = furthest.map(|index| left.swap_remove(index)) else {
            break;
        };
        let actor = &present.actors[node.index()];
        let text = t!(
            "{node}, {lag} behind",
            node = short_name(&present.short(actor)),
            lag
        );
        let clients = &layout.nodes[present.servers()..];
        let free = |(bounds, _): &(LabelBox, String)| {
            let hides =
                |client: &NodePlace| bounds.overlaps_disc(client.at, client.radius * SQRT_2);
            !clients.iter().any(hides) && !taken.iter().any(|other| bounds.overlaps(*other))
        };
        let placed = |text: String| Some((outside_ring(actor, layout, &text), text)).filter(free);
        if let Some((bounds, text)) =
            placed(text).or_else(|| placed(short_name(&present.short(actor))))
        {
            taken.push(bounds);
            named.push(node);
            scene.text(bounds.middle, text, SMALL, Ink::Warn, Align::Middle);
        }
    }
    named
}

/// Names small dots outside the ring: leaders, the selection and every nth node.
fn draw_name(
    scene: &mut Scene,
    present: &Present,
    actor: &Actor,
    layout: &Layout,
    selected: bool,
    taken: &mut Vec<LabelBox>,
) {
    let stride = match layout.nodes.len() {
        0..=60 => 5,
        61..=250 => 10,
        _ => 100,
    };
    let leads = actor.summary.leads;
    if !selected && !leads && !actor.id.index().is_multiple_of(stride) {
        return;
    }
    let text = short_name(&present.short(actor));
    let bounds = outside_ring(actor, layout, &text);
    // In a grid, a name on the next node would seem to be that node's.
    let own = layout.nodes[actor.id.index()];
    let covers = |it: &NodePlace| {
        it.at.y > own.at.y + 2.0 * own.radius && bounds.overlaps_disc(it.at, it.radius)
    };
    let is_free = !layout.nodes.iter().any(covers) && !taken.iter().any(|it| bounds.overlaps(*it));
    // Leaders and the selected node are always named.
    if leads || selected || is_free {
        taken.push(bounds);
        scene.text(bounds.middle, text, SMALL, Ink::Ink, Align::Middle);
    }
}

/// The box of a small node's label, outside the ring.
fn outside_ring(actor: &Actor, layout: &Layout, text: &str) -> LabelBox {
    let (place, leads) = (layout.nodes[actor.id.index()], actor.summary.leads);
    let ((ox, oy), distance) = (place.outward, place.radius + 9.0);
    let beside = if leads { 16.0 } else { 0.0 };
    let anchor = place
        .at
        .offset(ox * distance + beside, oy * (distance + 4.0));
    let align = match ox {
        _ if leads => Align::Start,
        ox if ox > 0.35 => Align::Start,
        ox if ox < -0.35 => Align::End,
        _ => Align::Middle,
    };
    LabelBox::of(text, anchor, align, layout.size)
}

/// The first position beside a node where a label collides with nothing.
fn find_position(
    text: &str,
    actor: &Actor,
    place: NodePlace,
    layout: &Layout,
    taken: &[LabelBox],
) -> Option<LabelBox> {
    let free = |bounds: &LabelBox| {
        let around = if actor.client { 0.0 } else { NODE_MARGIN };
        let node = |place: &NodePlace| bounds.overlaps_disc(place.at, place.radius + around);
        bounds.inside(layout.size)
            && !layout.nodes.iter().any(node)
            && !taken.iter().any(|other| bounds.overlaps(*other))
    };
    candidate_positions(actor.client, place)
        .into_iter()
        .map(|(anchor, align)| LabelBox::of(text, anchor, align, layout.size))
        .find(free)
}

/// Candidate label positions, best first: outside the ring and clear of message paths.
fn candidate_positions(client: bool, place: NodePlace) -> Vec<(Point, Align)> {
    let (r, (ox, oy)) = (place.radius, place.outward);
    let under = place.at.offset(0.0, r + 21.0);
    if client {
        let beside = (place.at.offset(r + 6.0, 0.0), Align::Start);
        let under = (place.at.offset(0.0, r + 15.0), Align::Middle);
        return if r < LARGE_CLIENT_RADIUS {
            vec![beside, under]
        } else {
            vec![under, beside]
        };
    }
    let level = if oy < 0.0 { -10.0 } else { 10.0 };
    let right = (place.at.offset(r + 16.0, level), Align::Start);
    let left = (place.at.offset(-r - 16.0, level), Align::End);
    let away = if ox < 0.0 { Align::End } else { Align::Start };
    let out = (place.at.offset(ox * (r + 15.0), oy * (r + 17.0)), away);
    if ox.abs() < 0.35 {
        return vec![right, left];
    }
    let inward = 14.0 * ox.signum();
    vec![
        (under.offset(-inward, 0.0), away),
        out,
        (place.at.offset(-inward, -r - 19.0), away),
    ]
}

/// A node's vote count, in long and short form.
fn vote_texts(present: &Present, actor: &Actor) -> Option<[String; 2]> {
    let text = present.votes_text(&actor.summary)?;
    let (kind, Votes { held, needed, .. }) = present.votes(&actor.summary)?;
    let title = present.kinds[usize::from(kind)].title;
    Some([text, format!("{} {held}/{needed}", t(title))])
}

/// A node's label, longest form first: its votes or else its phase, and optionally its round.
fn status_texts(actor: &Actor, votes: Option<&[String; 2]>, round: Option<&str>) -> Vec<String> {
    let summary = actor.summary;
    if !actor.status.up {
        return vec![t!("crashed").into()];
    }
    if actor.client {
        let (done, asked) = (summary.done, actor.requests);
        return match asked {
            0 => Vec::new(),
            _ => vec![
                t!("{done} of {asked}", done, asked),
                format!("{done}/{asked}"),
            ],
        };
    }
    let round = round.map(|round| format!("{} {}", t(round), summary.round));
    let (text, short) = match votes {
        Some([text, short]) => (text.as_str(), Some(short.clone())),
        None if summary.phase == "idle" => return round.into_iter().collect(),
        None => (t(summary.phase), None),
    };
    let full = round.map(|round| format!("{text} · {round}"));
    full.into_iter().chain([text.into()]).chain(short).collect()
}

/// The last message that the viewpoint node received from `node`, with its value and its age.
pub(super) fn last_received(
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

#[cfg(test)]
mod tests {
    use super::super::layout::dots::{layout, tests::membership};
    use super::*;

    #[test]
    fn eight_client_labels_fit_without_overlap() {
        for size in [(912.0, 380.0), (390.0, 359.0), (320.0, 294.0)] {
            let layout = layout(size, &membership(4, 8));
            let mut taken: Vec<LabelBox> = Vec::new();
            for place in &layout.nodes[4..] {
                let actor = Actor {
                    queues: [None; 2],
                    id: quorumscope_core::engine::model::protocol::NodeId(4),
                    letter: 'C',
                    client: true,
                    summary: Default::default(),
                    status: Default::default(),
                    requests: 5,
                };
                let fits = |text: &String| find_position(text, &actor, *place, &layout, &taken);
                let found = status_texts(&actor, None, None).iter().find_map(fits);
                let bounds = found.unwrap_or_else(|| panic!("{size:?}: {place:?}"));
                let own = layout.nodes[actor.id.index()];
                let covers = |it: &NodePlace| {
                    it.at.y > own.at.y + 2.0 * own.radius && bounds.overlaps_disc(it.at, it.radius)
                };
                assert!(!layout.nodes.iter().any(covers), "{size:?}: {bounds:?}");
                taken.push(bounds);
            }
        }
    }

    #[test]
    fn four_replicas_have_room_for_their_phase_on_every_stage() {
        for size in [(912.0, 380.0), (390.0, 359.0), (320.0, 294.0)] {
            let layout = layout(size, &membership(4, 1));
            let mut taken = vec![LabelBox::crown(layout.nodes[0])];
            for place in &layout.nodes[..4] {
                let actor = Actor {
                    queues: [None; 2],
                    id: quorumscope_core::engine::model::protocol::NodeId(0),
                    letter: 'R',
                    client: false,
                    summary: Default::default(),
                    status: Default::default(),
                    requests: 0,
                };
                let found = find_position("COMMIT 2 of 3", &actor, *place, &layout, &taken);
                taken.push(found.unwrap_or_else(|| panic!("{size:?}: {place:?}")));
            }
        }
    }
}
