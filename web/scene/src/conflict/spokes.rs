//! Draws what a Byzantine node has told whom, as labelled spokes that stay after the messages have
//! arrived.
//!
//! A lie is over in one message delay, but its effect lasts for the whole request. The spokes let a
//! reader see at any later instant why two correct nodes hold different values.

use super::{CHIP, ValueChip, note};
use crate::conflict::LookStyle;
use crate::geometry::{Point, Rect};
use crate::layout::Layout;
use crate::stage_view::StageView;
use crate::token::is_free;
use crate::{Ink, Scene, picture};
use quorumscope_engine::drawing::stage::Text;
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_session::conflict::SentValue;
use quorumscope_session::present::Present;
use quorumscope_session::target::Target;

/// If there would be more spokes than this, only one traitor's spokes are drawn.
const MAX_SPOKES: usize = 6;
/// A value that was told to more nodes than this has one label for all its spokes.
const MAX_LABELS: usize = 3;
/// The fractions of a spoke at which its label may stand, the best first.
const LABEL_AT: [f32; 7] = [0.45, 0.33, 0.57, 0.68, 0.24, 0.78, 0.86];
const MAX_LABEL_WIDTH: f32 = 130.0;

/// A value or a lie that a traitor has sent to some nodes.
struct Statement {
    from: NodeId,
    sent: SentValue,
    /// Whether the statement is a proposal or a vote, which is drawn in the look of its value. Any
    /// other lie is red.
    is_value: bool,
}

/// Draws the spokes on the layer `below` the messages, and their labels `above` them.
pub(super) fn draw(
    below: &mut Scene,
    above: &mut Scene,
    present: &Present,
    layout: &Layout,
    view: &StageView<'_>,
    taken: &mut Vec<Rect>,
) {
    let statements = shown_statements(present, view);
    let spoke_count: usize = statements
        .iter()
        .map(|statement| statement.sent.to.len())
        .sum();
    // The more spokes there are, the thinner each one is.
    let width = (14.0 / spoke_count.max(1) as f32).clamp(0.8, 3.0);
    for (index, statement) in statements.iter().enumerate() {
        let sent = &statement.sent;
        let ink = if statement.is_value {
            sent.look.ink()
        } else {
            Ink::Bad
        };
        let ends = |to: NodeId| {
            // A node that was told several things has parallel spokes.
            let reaches =
                |other: &&Statement| other.from == statement.from && other.sent.to.contains(&to);
            let earlier_spokes = statements[..index].iter().filter(reaches).count() as f32;
            let parallel_spokes = statements.iter().filter(reaches).count() as f32;
            let shift = (earlier_spokes - (parallel_spokes - 1.0) / 2.0) * (width + 2.0);
            spoke(layout, statement.from, to, shift)
        };
        for to in &sent.to {
            let [start, end] = ends(*to);
            below.line(start, end, ink, width);
        }
        // The middle recipients come first, so that a single label stands amid its spokes.
        let (first_half, second_half) = sent.to.split_at(sent.to.len() / 2);
        let mut labels_left = if sent.to.len() <= MAX_LABELS {
            sent.to.len()
        } else {
            1
        };
        for to in second_half.iter().chain(first_half) {
            if labels_left > 0
                && let Some(area) = write_label(above, statement, ends(*to), layout, taken)
            {
                above.hit_rect(area, Target::Link(statement.from, *to));
                labels_left -= 1;
            }
        }
    }
}

/// Returns what all running traitors have sent. If that needs more than `MAX_SPOKES` spokes,
/// returns only one traitor's statements.
fn shown_statements(present: &Present, view: &StageView<'_>) -> Vec<Statement> {
    let board = &present.board;
    let mut statements = Vec::new();
    for actor in &present.actors {
        if actor.status.honest || !actor.status.up {
            continue;
        }
        // The system's own picture says which values were sent. Failing that, the conflict does.
        let in_conflict = || Some(board.conflict.as_ref()?.sent_values(actor.id).to_vec());
        let in_picture =
            picture::current_picture(present).and_then(|own| own.values_sent_by(present, actor.id));
        let values = in_picture.or_else(in_conflict).into_iter().flatten();
        let lies = board
            .false_messages
            .iter()
            .filter(|(from, _)| *from == actor.id);
        let tagged_values = values.map(|sent| (sent, true));
        for (sent, is_value) in tagged_values.chain(lies.map(|(_, sent)| (sent.clone(), false))) {
            statements.push(Statement {
                from: actor.id,
                sent,
                is_value,
            });
        }
    }
    let spoke_count: usize = statements
        .iter()
        .map(|statement| statement.sent.to.len())
        .sum();
    if spoke_count > MAX_SPOKES {
        // Prefer the selected traitor, and otherwise the first traitor with the most statements.
        let rank = |own: &[Statement]| (view.focus.node == Some(own[0].from), own.len());
        let traitors = statements.chunk_by(|one, next| one.from == next.from);
        let chosen = traitors
            .rev()
            .max_by_key(|own| rank(own))
            .map(|own| own[0].from);
        statements.retain(|statement| Some(statement.from) == chosen);
    }
    statements
}

/// Returns the ends of the line between the centres of two nodes, moved sideways by `shift` pixels.
fn spoke(layout: &Layout, from: NodeId, to: NodeId, shift: f32) -> [Point; 2] {
    let start = layout.nodes[from.index()].at;
    let end = layout.nodes[to.index()].at;
    let scale = shift / start.distance(end).max(1.0);
    [start, end].map(|point| point.offset((start.y - end.y) * scale, (end.x - start.x) * scale))
}

/// Draws the label of a spoke where it covers nothing, and returns its area. Returns `None` if the
/// spoke has no free place.
fn write_label(
    scene: &mut Scene,
    statement: &Statement,
    ends: [Point; 2],
    layout: &Layout,
    taken: &mut Vec<Rect>,
) -> Option<Rect> {
    let sent = &statement.sent;
    let place = |name: &Text| {
        let chip = ValueChip::new(sent.look, name, MAX_LABEL_WIDTH);
        let size = (chip.width(), CHIP);
        let areas = LABEL_AT.map(|along| Rect::from_center(ends[0].lerp(ends[1], along), size));
        let mut areas = areas.into_iter();
        let area = areas.find(|area| is_free(area.inflate(1.0), layout, taken))?;
        Some((chip, area))
    };
    // If the full name has no room, try the short one, so that colour is not the only clue to the
    // spoke's value.
    let short = Some(Text::from(&*sent.name.short)).filter(|short| !short.is_empty());
    let (chip, area) = place(&sent.name).or_else(|| place(&short?))?;
    if statement.is_value {
        chip.draw(scene, area);
    } else {
        note(scene, &sent.name, area, 1.0);
    }
    taken.push(area);
    Some(area)
}
