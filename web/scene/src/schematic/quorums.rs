//! Draws the schematic of a replicated store with quorums.
//!
//! The replicas stand in a row above their clients. A tinted outline surrounds the replicas of the
//! write quorum, and a dashed one surrounds those of the read quorum. The replicas in both are
//! highlighted, and the picture says so if the quorums do not overlap. Colours stand for versions.

use super::arrow;
use super::canvas::{Canvas, LINE, Message, Node, ink, plain_key};
use super::chip::{self, Chip};
use super::{Picture, arrange, at_most, column, sample};
use crate::geometry::{Point, Rect, at, rect};
use crate::lane::Lane;
use crate::layout::Layout;
use crate::legend::{Entry, Key};
use crate::measure::{SMALL, width};
use crate::token::is_free;
use crate::{Ink, Scene};
use quorumscope_engine::drawing::schematic::QuorumOperation;
use quorumscope_engine::drawing::shape::{DIAMOND, DOT};
use quorumscope_engine::drawing::stage::{Arrangement, Flow, Hue, Row, Text, Tone};
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::t;
use quorumscope_session::present::Present;
use quorumscope_session::schematic::Sizes;

/// The minimum width for a replica and for a client.
const MIN_REPLICA: f32 = 36.0;
const MIN_CLIENT: f32 = 70.0;
/// The width of a client whose name and operation are whole.
const MAX_CLIENT: f32 = 128.0;
/// How far a quorum's outline reaches beyond the replicas: on the side of its name, and on the
/// other side.
const FAR: f32 = 13.0;
const NEAR: f32 = 6.0;

impl Picture for QuorumOperation {
    fn sizes(&self) -> Sizes {
        [usize::from(has_one_key(self)), 0, 0]
    }

    fn fits(&self, arrangement: &Arrangement, area: Rect) -> bool {
        let clients = arrangement.slots().count() - self.replicas.len();
        area.h >= 160.0
            && area.w >= (MIN_REPLICA * self.replicas.len() as f32).max(MIN_CLIENT * clients as f32)
    }

    fn place(&self, present: &Present, layout: &mut Layout) -> Option<()> {
        let area = layout.area();
        let replica_count = self.replicas.len();
        let client_count = present.board.cards.len() - replica_count;
        let h = (area.h * 0.21).clamp(38.0, 62.0);
        let area = at_most(area, area.w, 340.0);
        let replica_row = at_most(
            Rect {
                y: area.y + LINE + FAR,
                h,
                ..area
            },
            replica_room(self) * replica_count as f32,
            h,
        );
        let client_row = Rect {
            y: area.bottom() - h,
            h,
            ..area
        };
        arrange(
            present,
            layout,
            Flow::Down,
            &mut |index, slot| match slot.nodes[0].index() {
                replica if replica < replica_count => {
                    let room = column(replica_row, replica, replica_count);
                    (at_most(room, room.w * 0.74, h), 1)
                }
                _ => (
                    at_most(
                        column(client_row, index, client_count),
                        (client_row.w / client_count as f32 - 10.0).min(MAX_CLIENT),
                        h,
                    ),
                    2,
                ),
            },
        );
        layout.schematic = Some(Rect {
            h: area.h - h,
            ..area
        });
        Some(())
    }

    fn draw(&self, canvas: &mut Canvas<'_>) {
        for node in canvas.nodes() {
            canvas.frame(&node, node.bounds);
            let inner = node.bounds.inflate(-2.0);
            let header = at_most(
                Rect {
                    h: (inner.h - 26.0).max(LINE),
                    ..inner
                },
                inner.w * 0.94,
                inner.h,
            );
            let body = rect(inner.x, header.bottom(), inner.w, inner.h - header.h + 2.0);
            let Some(cells) = self.replicas.get(node.ids[0].index()) else {
                draw_client(canvas, &node, header, body);
                continue;
            };
            let flag = cells
                .iter()
                .find_map(|cell| cell.flag.as_deref())
                .unwrap_or_default();
            canvas.name(
                &node,
                &node.card.title,
                &Text::from(flag).toned(Tone::Bad),
                header,
            );
            chip::entries(canvas.above, cells, 0, body);
        }
        draw_quorums(canvas, self);
        draw_messages(canvas);
        draw_replies(canvas, self);
    }

    fn describe(&self, present: &Present) -> Vec<String> {
        let both = common(self);
        let sets = [
            (write_name(self), &self.written),
            (t!("read quorum"), &self.read),
            (t!("in both"), &both),
        ];
        let names = |nodes: &[NodeId]| {
            Vec::from_iter(nodes.iter().map(|node| present.membership.short(*node))).join(", ")
        };
        let sets = sets.into_iter().filter(|(_, nodes)| !nodes.is_empty());
        let sentences = sets.map(|(name, nodes)| format!("{name}: {}.", names(nodes)));
        sentences
            .chain(are_disjoint(self).then(|| format!("{}.", t!("no overlap"))))
            .collect()
    }

    fn keys(&self, _: &Present) -> Vec<Key> {
        let version = Key::new(t!("version"), &|scene, middle| {
            Chip::version(Hue::BLUE).draw(scene, Rect::from_center(middle, (18.0, 12.0)), &[]);
        });
        vec![
            plain_key(t!("request"), DOT),
            plain_key(t!("reply"), DIAMOND),
            version,
        ]
    }

    fn legend(&self, _: &Present) -> Vec<Entry> {
        let sized = |middle| Rect::from_center(middle, (64.0, 36.0));
        vec![
            sample(
                t!("read quorum: the replicas whose replies completed the last read"),
                &|scene, middle| outline(scene, sized(middle), None),
            ),
            sample(
                t!(
                    "write quorum: the replicas whose acknowledgements completed the write before it"
                ),
                &|scene, middle| outline(scene, sized(middle), Some(Hue::ORANGE)),
            ),
        ]
    }
}

fn has_one_key(quorums: &QuorumOperation) -> bool {
    quorums.replicas.iter().all(|cells| cells.len() <= 1)
}

/// Returns the most width that a replica can use, including the gap to its neighbours.
fn replica_room(quorums: &QuorumOperation) -> f32 {
    if has_one_key(quorums) { 140.0 } else { 190.0 }
}

/// Draws the messages. Colours stand for versions, so a message that carries none is grey.
fn draw_messages(canvas: &mut Canvas<'_>) {
    let membership = canvas.present.membership;
    let name_areas = canvas.taken.clone();
    let messages = Vec::from_iter(canvas.begin_messages().into_iter().map(|mut message| {
        message.fraction = clear_of(&name_areas, &message);
        let is_reply = membership.is_client(message.flight.transit.to);
        message.plain(if is_reply { DIAMOND } else { DOT })
    }));
    canvas.versioned(&messages);
}

/// Returns the fraction of its lane, near its true one, at which no name covers a message.
fn clear_of(names: &[Rect], message: &Message<'_>) -> f32 {
    let is_clear = |fraction: &f32| {
        let middle = message.lane.at(message.lane.inset(*fraction, 14.0));
        let bounds = Rect::from_center(middle, (18.0, 13.0));
        (0.0..=1.0).contains(fraction) && !names.iter().any(|name| name.intersects(bounds))
    };
    // Try up to 30% of the lane in both directions, in steps of 2%.
    let shifts = (0..16_u8).map(|step| f32::from(step) / 50.0);
    let mut nearby = shifts.flat_map(|shift| [message.fraction - shift, message.fraction + shift]);
    nearby.find(is_clear).unwrap_or(message.fraction)
}

/// Returns the replicas that are in both quorums.
fn common(quorums: &QuorumOperation) -> Vec<NodeId> {
    quorums
        .read
        .iter()
        .copied()
        .filter(|node| quorums.written.contains(node))
        .collect()
}

fn are_disjoint(quorums: &QuorumOperation) -> bool {
    !quorums.read.is_empty() && !quorums.written.is_empty() && common(quorums).is_empty()
}

/// Draws a client's operation in the colour of its version, and the responses that it still lacks.
fn draw_client(canvas: &mut Canvas<'_>, node: &Node<'_>, header: Rect, body: Rect) {
    let main_value = &canvas.present.board.main_values[node.ids[0].index()];
    let no_note = Text::default();
    let note = node.card.rows.iter().find_map(|row| match row {
        Row::Value(_, warning) if !warning.is_empty() => Some(warning),
        Row::Cells(responses) if main_value.level < 1.0 => Some(&responses.note),
        _ => None,
    });
    let has_chip = node.ids.len() == 1 && !main_value.text.is_empty();
    canvas.name(
        node,
        &node.card.title,
        note.unwrap_or(&no_note),
        if has_chip {
            header
        } else {
            node.bounds.inflate(-3.0)
        },
    );
    if has_chip {
        let bounds = at_most(
            Rect {
                h: body.h - 5.0,
                ..body
            },
            (body.w - 4.0).min(110.0),
            chip::HEIGHT,
        );
        let chip =
            Chip::version(main_value.hue.unwrap_or(Hue::SLATE)).solid_if(main_value.level >= 1.0);
        chip.draw(
            canvas.above,
            bounds,
            &[&main_value.text.full, &main_value.text.short],
        );
    }
}

/// Draws the replies to the last read as lasting arrows, because the replicas may have changed
/// since. The arrows disappear while the reader waits for another operation.
fn draw_replies(canvas: &mut Canvas<'_>, quorums: &QuorumOperation) {
    let layout = canvas.layout;
    let reader = quorums.reader;
    for (from, reply) in quorums
        .replies
        .iter()
        .filter(|_| canvas.present.actors[reader.index()].summary.waiting == 0)
    {
        let Some(lane) = Lane::between(layout, *from, reader) else {
            continue;
        };
        arrow(canvas.below, &lane, (ink(reply.hue), 2.0), 0.9);
        let size = (width(&reply.text.full, SMALL, true) + 14.0, 17.0);
        let places = [0.5, 0.65, 0.35, 0.8].map(|along| Rect::from_center(lane.at(along), size));
        if let Some(place) = places
            .into_iter()
            .find(|place| is_free(*place, layout, canvas.taken))
        {
            Chip::version(reply.hue).draw(canvas.above, place, &[&reply.text.full]);
            canvas.taken.push(place);
        }
    }
}

/// Returns the bounds of each run of adjacent replicas among `nodes`.
fn runs(nodes: &[NodeId], layout: &Layout) -> Vec<Rect> {
    Vec::from_iter(
        nodes
            .chunk_by(|left, right| left.0 + 1 == right.0)
            .map(|run| {
                let [first, last] =
                    [run[0], run[run.len() - 1]].map(|node| layout.nodes[node.index()].bounds());
                Rect {
                    w: last.right() - first.x,
                    ..first
                }
            }),
    )
}

/// Returns the name of the write quorum. The name says "earlier" if a member has another version by
/// now, so that the outline is not mistaken for the quorum of that version.
fn write_name(quorums: &QuorumOperation) -> &'static str {
    let has_version = |node: &NodeId| {
        quorums.replicas[node.index()]
            .iter()
            .any(|cell| cell.hue == quorums.version)
    };
    if quorums.written.iter().all(has_version) {
        t!("write quorum")
    } else {
        t!("earlier write quorum")
    }
}

/// Draws the outlines of both quorums and of their overlap, with their names.
fn draw_quorums(canvas: &mut Canvas<'_>, quorums: &QuorumOperation) {
    let layout = canvas.layout;
    let first_replica = layout.nodes[0].bounds();
    let side_padding = layout.nodes[0].bounds().w * 0.06 + 1.0;
    let above = first_replica.y - FAR - 9.0;
    let below = first_replica.bottom() + FAR + 10.0;
    // The names are collected first and written last, each where there is still room.
    let mut names = Vec::new();
    for run in runs(&quorums.written, layout) {
        outline(
            canvas.below,
            rect(
                run.x - side_padding,
                run.y - FAR,
                run.w + 2.0 * side_padding,
                run.h + FAR + NEAR,
            ),
            Some(quorums.version),
        );
        names.push((
            write_name(quorums),
            Ink::Ink,
            vec![at(run.center().x, above)],
        ));
    }
    let common_runs = runs(&common(quorums), layout);
    for run in runs(&quorums.read, layout) {
        outline(
            canvas.below,
            rect(
                run.x - 1.6 * side_padding,
                run.y - NEAR,
                run.w + 3.2 * side_padding,
                run.h + FAR + NEAR,
            ),
            None,
        );
        // Put the name at an end that is not in the write quorum, leaving the room below the common
        // replicas for their own name.
        let is_left_common = common_runs.iter().any(|common| common.x == run.x);
        let x = if is_left_common {
            run.right() - first_replica.w / 2.0
        } else {
            run.x + first_replica.w / 2.0
        };
        names.push((t!("read quorum"), Ink::Ink, vec![at(x, below)]));
    }
    let two_lines = |x| vec![at(x, below), at(x, below + LINE + 2.0)];
    for run in common_runs {
        canvas
            .below
            .rounded_rect(run.inflate(2.0), 9.0, None, Some((Ink::Good, 2.5)));
        names.push((t!("in both"), Ink::Good, two_lines(run.center().x)));
    }
    if are_disjoint(quorums) {
        let [read, written] =
            [quorums.read[0], quorums.written[0]].map(|node| layout.nodes[node.index()].at.x);
        names.push((
            t!("no overlap"),
            Ink::Bad,
            two_lines(read.midpoint(written)),
        ));
    }
    for (name, ink, anchors) in names {
        draw_name(canvas, name, ink, anchors);
    }
}

/// Writes a name at the first of its anchors that is free.
fn draw_name(canvas: &mut Canvas<'_>, name: &str, ink: Ink, anchors: Vec<Point>) {
    let layout = canvas.layout;
    let size = (width(name, 12.0, true) + 8.0, LINE);
    let mut places = anchors
        .into_iter()
        .map(|anchor| Rect::from_center(anchor, size).clamp_to(layout.area().inflate(6.0)));
    if let Some(place) = places.find(|place| is_free(*place, layout, canvas.taken)) {
        canvas.taken.push(place);
        canvas
            .above
            .rounded_rect(place, 4.0, Some(Ink::Paper), None)
            .faded(0.85);
        canvas.above.bold(place.center(), name, 12.0, ink);
    }
}

/// Draws the outline of a write quorum in the colour of its `version`. Without a version, draws the
/// dashed outline of a read quorum.
fn outline(scene: &mut Scene, bounds: Rect, version: Option<Hue>) {
    if let Some(colour) = version.map(ink) {
        scene
            .rounded_rect(bounds, 12.0, Some(colour), None)
            .faded(0.2);
        scene.rounded_rect(bounds, 12.0, None, Some((colour, 2.0)));
    } else {
        scene
            .rounded_rect(bounds, 12.0, None, Some((Ink::Ink, 2.0)))
            .dashed();
    }
}
