//! Draws a [`ChainDiagram`]: the blocks that one node knows, in a panel below or beside the nodes.
//!
//! Each view has a column, and an arrow leads from each block to its parent. The main chain runs
//! along the upper row, and forks take the lower row. An *annotation* above the blocks, either a
//! bracket or an arrow, points out two blocks that matter at present. The `columns` module chooses
//! which views fit, and `block` draws each block.

mod block;
mod columns;

use super::marks::{Palette, STRONG, TITLE, background, centred, write};
use super::{PAD, PanelContent, ROOMY_WIDTH, StageDivision};
use crate::geometry::{Point, Rect, at, rect};
use crate::layout::Layout;
use crate::legend::Entry;
use crate::pen::{Pen, ink_of};
use crate::stage_view::StageView;
use crate::{Align, Ink, Scene, Seg};
use columns::{Column, Sizes};
use quorumscope_engine::drawing::illustration::{BlockRemark, BlockState, ChainDiagram};
use quorumscope_engine::drawing::stage::Text;
use quorumscope_engine::t;
use quorumscope_session::present::Present;

/// The height of the panel.
const HEIGHT: f32 = 108.0;
/// The distances from the panel's top to the title, the annotation, the two rows of blocks and the
/// labels of the views.
const TITLE_Y: f32 = 12.0;
const ANNOTATION_Y: f32 = 28.0;
const ROWS_Y: [f32; 2] = [39.0, 59.0];
const VIEWS_Y: f32 = 98.0;

impl PanelContent for ChainDiagram {
    fn place(&self, size: (f32, f32), top: f32, servers: usize) -> Option<StageDivision> {
        let beside = StageDivision::beside(size, top, servers, HEIGHT);
        // Prefer a strip below the nodes. On a narrow stage, only a pipelined chain may go beside
        // them.
        StageDivision::below(size, top, servers, HEIGHT)
            .or(beside.filter(|_| self.is_pipelined || size.0 >= ROOMY_WIDTH))
    }

    fn draw(&self, scene: &mut Scene, present: &Present, layout: &Layout, view: &StageView<'_>) {
        let Some(outer) = layout.node_panel else {
            return;
        };
        background(scene, outer);
        let area = rect(outer.x + PAD, outer.y, outer.w - 2.0 * PAD, outer.h);
        let observes = view.viewpoint.is_none() && !present.board.is_concealed;
        // The observer sees the diagram with the fork, if there is one.
        let chain = self.fork.as_deref().filter(|_| observes).unwrap_or(self);
        let (sizes, columns) = columns::fit(chain, area);
        let mut drawing = ChainDrawing {
            scene,
            chain,
            area,
            sizes,
            boxes: vec![None; chain.blocks.len()],
        };
        drawing.header(observes);
        for column in &columns {
            drawing.column(column);
        }
        drawing.links();
        drawing.annotation();
        let style = block::BlockStyle {
            palette: Palette::of(present, view),
            sizes,
            viewer: (!observes).then_some(self.node),
        };
        for (block, place) in chain.blocks.iter().zip(&drawing.boxes) {
            if let Some(place) = place {
                block::draw(drawing.scene, block, *place, style);
            }
        }
    }

    fn legend(&self) -> Vec<Entry> {
        block::legend()
    }
}

/// The state needed to draw one chain.
struct ChainDrawing<'a> {
    scene: &'a mut Scene,
    chain: &'a ChainDiagram,
    area: Rect,
    sizes: Sizes,
    /// The box of each block, or `None` for a block that is not shown.
    boxes: Vec<Option<Rect>>,
}

impl ChainDrawing<'_> {
    /// Writes the title at the left and the note at the right. The note may take all the room that
    /// the title's short form leaves.
    fn header(&mut self, observes: bool) {
        let ChainDiagram { title, note, .. } = self.chain;
        let area = self.area;
        let y = area.y + TITLE_Y;
        let mut room = area.w;
        if observes || !note.observed {
            let note_room = room - TITLE.measure(title, &title.short).width - PAD;
            room -= write(
                self.scene,
                Pen::NOTE,
                note,
                at(area.right(), y),
                Align::End,
                note_room,
            ) + PAD;
        }
        write(self.scene, TITLE, title, at(area.x, y), Align::Start, room);
    }

    /// Labels a column, and places its blocks or marks it as empty.
    fn column(&mut self, column: &Column) {
        let chain = self.chain;
        let [first, last] = column.views;
        let upper = rect(
            column.x,
            self.area.y + ROWS_Y[0],
            self.sizes.block,
            block::HEIGHT,
        );
        let label = if first == last {
            Text::from(t!("view {view}", view = first)).or(first.to_string())
        } else {
            Text::from(t!("views {first}–{last}", first, last)).or(format!("{first}–{last}"))
        };
        let band = rect(
            column.x - 2.0,
            upper.y - 3.0,
            column.w + 4.0,
            HEIGHT - ROWS_Y[0],
        );
        let fill = if last == chain.view {
            Ink::Wash
        } else {
            Ink::Paper
        };
        self.scene.rounded_rect(band, 5.0, Some(fill), None);
        let pen = if last == chain.view {
            Pen {
                ink: Ink::Accent,
                ..STRONG
            }
        } else {
            Pen::NOTE
        };
        let x = upper.center().x;
        let room = upper.w + self.sizes.link - 2.0;
        centred(self.scene, pen, &label, at(x, self.area.y + VIEWS_Y), room);
        let lower = Rect {
            y: self.area.y + ROWS_Y[1],
            ..upper
        };
        let mut blocks = column.blocks.clone();
        match blocks.len() {
            0 if last < chain.view => centred(
                self.scene,
                Pen::NOTE,
                &chain.gap,
                lower.center().offset(0.0, -6.0),
                room,
            ),
            0 => {}
            1 if chain.blocks[blocks.start].is_aside => self.boxes[blocks.start] = Some(lower),
            1 => self.boxes[blocks.start] = Some(upper),
            // Two blocks of one view share the column's height, and further ones are left out.
            _ => {
                const LOW: f32 = 23.0;
                let main = blocks.clone().find(|block| !chain.blocks[*block].is_aside);
                let main = main.unwrap_or(blocks.start);
                self.boxes[main] = Some(Rect { h: LOW, ..upper });
                if let Some(other) = blocks.rfind(|block| *block != main) {
                    self.boxes[other] = Some(rect(lower.x, lower.bottom() - LOW, lower.w, LOW));
                }
            }
        }
    }

    /// Draws an arrow from each block to its parent, or to the left edge if the parent is not
    /// shown.
    fn links(&mut self) {
        for (block, place) in self.chain.blocks.iter().zip(&self.boxes) {
            let Some(child_box) = place.filter(|_| block.parent_view.is_some()) else {
                continue;
            };
            let parent = block
                .parent
                .and_then(|parent| Some((&self.chain.blocks[parent], self.boxes[parent]?)));
            let mut from = at(child_box.x, child_box.center().y);
            let (bend, to) = match parent {
                // A fork leaves its parent downwards, and passes below the blocks in between.
                Some((_, place)) if child_box.y > place.y + 10.0 => {
                    from.y = child_box.bottom() - 9.0;
                    let to = at(place.center().x, place.bottom() + 1.0);
                    (at(to.x, from.y), to)
                }
                Some((parent, place)) => {
                    let to = at(place.x + self.sizes.width(parent) + 1.0, place.center().y);
                    (from.lerp(to, 0.5), to)
                }
                None => {
                    from.y += f32::from(block.is_aside) * 6.0;
                    (from, at(self.area.x - PAD + 2.0, from.y))
                }
            };
            let stroke = match block.state {
                BlockState::Orphaned => (Ink::Faint, 1.25),
                _ => (Ink::Muted, 1.5),
            };
            arrow(self.scene, &[from, bend, to], stroke);
        }
    }

    /// Draws the bracket or the arrow above the blocks, with its text. Returns `None` if it leaves
    /// either out.
    fn annotation(&mut self) -> Option<()> {
        let ([older, newer], text, is_arrow) = match self.chain.annotation.as_ref()? {
            BlockRemark::Bracket(ends, text) => (*ends, text, false),
            BlockRemark::Arrow(ends, text) => (*ends, text, true),
            _ => return None,
        };
        let older = self.boxes[older];
        let newer = self.boxes[newer]?;
        let y = self.area.y + ANNOTATION_Y;
        let stroke = (ink_of(text.tone).unwrap_or(Ink::Muted), 1.5);
        // An arrow ends at the padlock, which hangs on the corner of its block.
        let (left, right) = if is_arrow {
            (
                older.map(|block| at(block.x + 11.0, block.y - 2.0)),
                at(newer.center().x, newer.y),
            )
        } else {
            (
                older.map(|block| at(block.x + 10.0, y + 6.0)),
                at(newer.right() - 4.0, y + 6.0),
            )
        };
        let slant = f32::from(is_arrow) * 12.0;
        let start = at(left.map_or(self.area.x, |end| end.x + slant), y);
        let mut points = vec![right, at(right.x, y), start];
        let room_on_line = right.x - start.x - 20.0;
        points.extend(left);
        if is_arrow {
            arrow(self.scene, &points, stroke);
        } else {
            polyline(self.scene, &points, stroke);
        }
        // The text interrupts the line if it fits there, and otherwise stands to the right or the
        // left.
        let room_left = start.x - self.area.x - 6.0;
        let room_right = self.area.right() - right.x - 6.0;
        let label = STRONG.fit(text, room_on_line.max(room_left).max(room_right))?;
        if label.width <= room_on_line {
            let middle = at(start.x.midpoint(right.x), y);
            let gap = Rect::from_center(middle, (label.width + 8.0, 6.0));
            self.scene.rounded_rect(gap, 0.0, Some(Ink::Raised), None);
            label.draw(self.scene, middle, Align::Middle);
        } else if label.width <= room_right {
            label.draw(self.scene, at(right.x + 6.0, y), Align::Start);
        } else {
            label.draw(self.scene, start.offset(-6.0, 0.0), Align::End);
        }
        Some(())
    }
}

fn polyline(scene: &mut Scene, points: &[Point], stroke: (Ink, f32)) {
    let rest = points[1..].iter().map(|point| Seg::Line(*point));
    let segs = [Seg::Move(points[0])].into_iter().chain(rest);
    scene.path(segs.collect(), None, Some(stroke));
}

/// Draws a line through two points or more, with a head at the last.
fn arrow(scene: &mut Scene, points: &[Point], stroke: (Ink, f32)) {
    polyline(scene, points, stroke);
    if let [.., before, tip] = *points {
        // The head is 4.5 px long, and one and a half times as wide.
        let back = tip.lerp(before, 4.5 / tip.distance(before).max(0.1));
        let (x, y) = ((tip.x - back.x) * 0.75, (tip.y - back.y) * 0.75);
        polyline(
            scene,
            &[back.offset(-y, x), tip, back.offset(y, -x)],
            stroke,
        );
    }
}
