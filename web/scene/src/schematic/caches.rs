//! Draws the schematic of caching: a row for each reader, with its cache nearby and the origin far
//! away.
//!
//! A *reader* is a box for one or more clients, and shows the latency and the results of their last
//! reads. A server shows the versions that it stores. Each version has its own colour and shape, so
//! a stale copy is easy to spot. The `plan` module turns latencies into distances.

mod plan;

use super::canvas::{Canvas, LINE, Node, glyph, kind_keys};
use super::chip::{self, Chip};
use super::{Picture, arrange, at_most, column, sample};
use crate::geometry::{Rect, rect};
use crate::layout::Layout;
use crate::legend::{Entry, Key};
use crate::measure::SMALL;
use crate::pen::Pen;
use crate::{Align, Ink, Scene};
use plan::{CachePlan, MIN_ROW, ORIGIN, home_rows, readers};
use quorumscope_engine::base::sorted::insertion_sort_by_key;
use quorumscope_engine::drawing::schematic::{Caches, Read};
use quorumscope_engine::drawing::shape::{CROSS, DIAMOND, DOT};
use quorumscope_engine::drawing::stage::{
    Arrangement, Cell, Fill, Flow, Hue, Row, Text, Tone, duration,
};
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::t;
use quorumscope_session::present::Present;
use quorumscope_session::regions;
use quorumscope_session::schematic::Sizes;

/// The height of the line that shows a reader's last reads, and the width of each read.
const HISTORY: f32 = 14.0;
const READ: f32 = 12.0;
const SOURCE: Pen = Pen::new(SMALL, false, Ink::Muted);

impl Picture for Caches {
    fn sizes(&self) -> Sizes {
        [self.keys, 0, 0]
    }

    fn fits(&self, arrangement: &Arrangement, area: Rect) -> bool {
        area.w >= 280.0
            && arrangement
                .tiers
                .iter()
                .flatten()
                .all(|group| area.h >= MIN_ROW * group.slots.len() as f32)
    }

    fn place(&self, present: &Present, layout: &mut Layout) -> Option<()> {
        let plan = CachePlan::of(self, present, layout.area());
        arrange(present, layout, Flow::Across, &mut |_, slot| {
            let node = slot.nodes[0];
            // Readers form the first tier, caches the second and the origin the last. The caches
            // have the IDs from 1 onwards.
            match plan.readers.iter().find(|(first, _)| *first == node) {
                Some((_, bounds)) => (*bounds, 0),
                None if node == ORIGIN => (plan.origin, 1 + plan.caches.len().min(1)),
                None => (plan.caches[node.index() - 1], 1),
            }
        });
        Some(())
    }

    fn draw(&self, canvas: &mut Canvas<'_>) {
        for node in canvas.nodes() {
            if canvas.present.membership.is_client(node.ids[0]) {
                draw_reader(canvas, &node, self);
            } else {
                draw_server(canvas, &node, self.has_many_keys);
            }
        }
        canvas.versioned_messages();
    }

    fn keys(&self, present: &Present) -> Vec<Key> {
        let grey = Ink::Kind(Hue::SLATE.0);
        let mut keys = vec![
            Key::new(t!("request"), &|scene, middle| {
                glyph(scene, DOT, grey, middle, 6.0);
            }),
            Key::new(t!("response"), &|scene, middle| {
                let bounds = Rect::from_center(middle, (16.0, 11.0));
                Chip::version(Hue::BLUE).draw(scene, bounds, &[]);
            }),
        ];
        let form = |kind: u8| crate::shapes::style(present.spec, kind).1;
        keys.extend(kind_keys(present, &|kind| {
            !matches!(form(kind), DOT | DIAMOND)
        }));
        keys
    }

    fn describe(&self, present: &Present) -> Vec<String> {
        let spoken = |read: &Read| match read.version {
            None => t!("failed").into(),
            Some(_) => {
                let marks = [read.is_stale.then(stale), source(present, read)];
                let marks = marks.into_iter().flatten();
                marks.fold(duration(read.latency), |text, mark| {
                    format!("{text} ({})", mark.full)
                })
            }
        };
        let slots = present.board.arrangement.slots().zip(&present.board.cards);
        Vec::from_iter(slots.filter_map(|(slot, card)| {
            let reads = Vec::from_iter(latest(self, &slot.nodes, 3).iter().map(spoken)).join(", ");
            let name = region(present, slot.nodes[0]).unwrap_or_else(|| card.title.full.clone());
            (!reads.is_empty()).then(|| t!("{name}, last reads: {reads}.", name, reads))
        }))
    }

    fn legend(&self, _: &Present) -> Vec<Entry> {
        vec![
            sample(
                t!(
                    "a client's last reads: colour and shape are the version, a line marks a stale one, and a cross a failure"
                ),
                &|scene, middle| {
                    let versions = [Some(Hue::BLUE), Some(Hue::BLUE), Some(Hue::ORANGE), None];
                    let room = Rect::from_center(middle, (4.0 * READ, HISTORY));
                    for (index, version) in versions.into_iter().enumerate() {
                        let mut read = Read::default();
                        (read.version, read.is_stale) = (version, index == 1);
                        draw_read(scene, &read, column(room, index, versions.len()));
                    }
                },
            ),
            sample(
                t!("a cached version with the time that it has left, and one that has expired"),
                &|scene, middle| {
                    let mut cells = [Fill::Solid, Fill::Tentative]
                        .map(|fill| Cell::new("x", Hue::BLUE, fill, String::new()));
                    cells[0].level = Some(0.6);
                    chip::entries(scene, &cells, 0, Rect::from_center(middle, (76.0, 26.0)));
                },
            ),
        ]
    }
}

fn region(present: &Present, node: NodeId) -> Option<String> {
    regions::title_of(present.board.regions.as_ref()?, node)
}

/// Returns the last `count` reads of these clients, oldest first.
fn latest(caches: &Caches, clients: &[NodeId], count: usize) -> Vec<Read> {
    let mut reads = Vec::from_iter(
        caches
            .reads
            .iter()
            .copied()
            .filter(|read| clients.contains(&read.client)),
    );
    insertion_sort_by_key(&mut reads, |read| read.at);
    reads.split_off(reads.len().saturating_sub(count))
}

fn stale() -> Text {
    Text::from(t!("stale")).toned(Tone::Bad)
}

/// Returns a text that names the server that answered a read, if no link shows it.
fn source(present: &Present, read: &Read) -> Option<Text> {
    let server = read.detour?;
    let title = present.names().title(&[server]);
    let place = region(present, server).filter(|_| server != ORIGIN);
    let from = |sender: String| t!("from {sender}", sender);
    Some(Text::from(from(title.full)).or(from(place.unwrap_or(title.short))))
}

/// Draws a reader with the latency of its last read.
///
/// A footer names the source of that read if no link shows it. Otherwise the footer shows the last
/// few reads, unless all of them returned the first version and were fresh.
fn draw_reader(canvas: &mut Canvas<'_>, node: &Node<'_>, caches: &Caches) {
    let reads = latest(caches, node.ids, ((node.bounds.w - 8.0) / READ) as usize);
    let is_usual = |read: &Read| read.version == Some(Hue::BLUE) && !read.is_stale;
    let has_room = node.bounds.h >= 2.0 * LINE + HISTORY + 6.0;
    let last_read = reads.last().filter(|_| has_room);
    let source = last_read.and_then(|read| source(canvas.present, read));
    let source = source.and_then(|text| SOURCE.fit(&text, node.bounds.w - 4.0));
    let has_history = has_room && source.is_none() && !reads.iter().all(is_usual);
    let footer_height = HISTORY * f32::from(has_history || source.is_some());
    let height = 2.0 * LINE + 10.0 + footer_height;
    let bounds = at_most(node.bounds, node.bounds.w, height);
    canvas.frame(node, bounds);
    let mut header = bounds.inflate(-3.0);
    header.h -= footer_height;
    let note = reads.last().map_or_else(Text::default, |read| {
        let latency = duration(read.latency);
        match read.version {
            None => Text::from(t!("failed")).toned(Tone::Bad),
            Some(_) if read.is_stale => Text {
                full: format!("{latency}, {}", t!("stale")),
                ..stale().or(t!("stale"))
            },
            Some(_) => Text::from(latency).toned(Tone::Active),
        }
    });
    let title = canvas.present.names().title(node.ids);
    canvas.name(node, &title, &note, header);
    let footer_area = rect(header.x, header.bottom(), header.w, HISTORY);
    if let Some(source) = source {
        source.draw(
            canvas.above,
            footer_area.center().offset(0.0, -2.0),
            Align::Middle,
        );
    }
    let footer_area = at_most(footer_area, READ * reads.len() as f32, HISTORY);
    for (index, read) in reads.iter().enumerate().filter(|_| has_history) {
        draw_read(canvas.above, read, column(footer_area, index, reads.len()));
    }
}

/// Draws one read as a chip of its version, underlined if it was stale, or as a cross if it failed.
fn draw_read(scene: &mut Scene, read: &Read, room: Rect) {
    let bounds = Rect::from_center(room.center().offset(0.0, -2.0), (9.0, 9.0));
    match read.version {
        Some(version) => Chip::version(version).draw(scene, bounds, &[]),
        None => {
            glyph(scene, CROSS, Ink::Bad, bounds.center(), 4.5);
        }
    }
    if read.is_stale {
        let line = rect(room.x, bounds.bottom() + 2.0, room.w, 2.0);
        scene.rounded_rect(line, 0.0, Some(Ink::Bad), None);
    }
}

/// Draws the origin or a cache: its name, a note such as "stale" or its region, and the versions
/// that it stores.
fn draw_server(canvas: &mut Canvas<'_>, node: &Node<'_>, has_many_keys: bool) {
    let id = node.ids[0];
    let mut cells = &[][..];
    let mut note = Text::default();
    let mut omitted_cells = 0;
    // Take the stored versions and the note from the rows of the node's card.
    for row in &node.card.rows {
        match row {
            Row::Cells(entries) => (cells, omitted_cells) = (&entries.cells, entries.more),
            Row::Line(_, status) if status.tone != Tone::Plain || has_many_keys => {
                note = status.clone();
            }
            _ => {}
        }
    }
    if cells.iter().any(|cell| cell.flag.is_some()) {
        note = stale();
    } else if note.is_empty()
        && (id == ORIGIN || home_rows(canvas.present, &readers(canvas.present)).is_none())
    {
        // Leave out the region if the cache's name already contains it.
        let region = region(canvas.present, id).unwrap_or_default();
        if !node.card.title.full.contains(&region) {
            note = region.into();
        }
    }
    // Links end at the edge of the node's bounds, so its frame fills them.
    let bounds = node.bounds;
    canvas.frame(node, bounds);
    let inner = bounds.inflate(-3.0);
    let header = Rect {
        h: if inner.h > 39.0 {
            (inner.h - 26.0).min(32.0)
        } else {
            13.0
        },
        ..inner
    };
    canvas.name(node, &node.card.title, &note, header);
    chip::entries(
        canvas.above,
        cells,
        omitted_cells,
        rect(inner.x, header.bottom(), inner.w, inner.h - header.h + 1.0),
    );
}
