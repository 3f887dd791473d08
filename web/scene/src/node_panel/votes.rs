//! Draws a [`VoteTable`]: the proposals and votes that one node has received, round by round.
//!
//! On a wide stage, the table stands beside the nodes, with a row for each voter and several rounds
//! side by side. On a narrow stage it is a strip below the nodes, which shows one round with a
//! column for each voter. This module also hangs a padlock on each node that is locked on a value.

mod tally;

use super::marks::{PLAIN, Palette, STRONG, TITLE, background, centred, padlock, write};
use super::{MARGIN, PAD, PanelContent, StageDivision};
use crate::geometry::{Rect, at, rect};
use crate::layout::Layout;
use crate::legend::Entry;
use crate::measure::{SMALL, abridged, width};
use crate::pen::Pen;
use crate::stage_view::StageView;
use crate::{Align, Ink, Scene};
use quorumscope_engine::drawing::illustration::{VoteRound, VoteTable, VoteTally};
use quorumscope_engine::drawing::stage::Text;
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_session::present::Present;
use quorumscope_session::target::Target;
use tally::Line;

/// A node with up to this radius gets no padlock, which would cover its neighbour.
const PADLOCK_RADIUS: f32 = 12.5;
/// The width that the table leaves to the nodes if it can, and the table's own minimum and maximum
/// width.
const RING_WIDTH: f32 = 502.0;
const WIDTHS: (f32, f32) = (244.0, 340.0);
/// The smallest stage that has the table beside the nodes.
const MIN_STAGE: (f32, f32) = (600.0, 240.0);
/// The heights above the first voter's row and below the last, and the greatest height of a row.
const HEAD: f32 = 86.0;
const FOOT: f32 = 88.0;
const MAX_ROW: f32 = 32.0;
/// The width of the voters' names, and the least and greatest width of a round.
const NAMES: f32 = 28.0;
const ROUND_WIDTHS: (f32, f32) = (98.0, 290.0);
/// With more voters than this there is no table, because the rows would be too low to read. The
/// rings of the nodes still count the votes.
const MAX_VOTERS: usize = 7;
/// The height of the table below the nodes.
const STRIP: f32 = 100.0;

impl PanelContent for VoteTable {
    fn place(&self, stage_size: (f32, f32), top: f32, servers: usize) -> Option<StageDivision> {
        let (stage_width, stage_height) = stage_size;
        if servers > MAX_VOTERS {
            return None;
        }
        if stage_width < MIN_STAGE.0 || stage_height - top < MIN_STAGE.1 {
            return StageDivision::below((stage_width, stage_height), top, servers, STRIP);
        }
        let spare = (stage_width - RING_WIDTH).max(WIDTHS.0);
        let width = spare.min(WIDTHS.1).floor();
        let left = stage_width - width - MARGIN;
        let room = stage_height - top - 2.0 * MARGIN;
        let height = room.min(HEAD + MAX_ROW * servers as f32 + FOOT);
        Some(StageDivision {
            nodes: (left, stage_height),
            panel: rect(left, top + MARGIN + (room - height) / 2.0, width, height),
        })
    }

    fn draw(&self, scene: &mut Scene, present: &Present, layout: &Layout, view: &StageView<'_>) {
        let mut drawing = VotesDrawing {
            scene,
            table: self,
            present,
            palette: Palette::of(present, view),
        };
        drawing.padlocks(layout, view);
        if let Some(area) = layout.node_panel {
            background(drawing.scene, area);
            let inner = rect(area.x + PAD, area.y, area.w - 2.0 * PAD, area.h);
            if area.h > STRIP {
                drawing.table(inner);
            } else {
                drawing.strip(inner);
            }
        }
    }

    fn legend(&self) -> Vec<Entry> {
        tally::legend()
    }
}

/// The state needed to draw one table of votes.
struct VotesDrawing<'a> {
    scene: &'a mut Scene,
    table: &'a VoteTable,
    present: &'a Present,
    palette: Palette<'a>,
}

/// Returns at most `count` rounds, in their original order. Pinned rounds are preferred, and then
/// the latest.
fn chosen_rounds(rounds: &[VoteRound], count: usize) -> Vec<&VoteRound> {
    let mut shown = Vec::from_iter(rounds);
    while shown.len() > count {
        shown.remove(shown.iter().position(|round| !round.is_pinned).unwrap_or(0));
    }
    shown
}

impl VotesDrawing<'_> {
    /// Hangs a padlock on each locked node that the viewer knows about. A Byzantine node gets none,
    /// because its lock binds it to nothing.
    fn padlocks(&mut self, layout: &Layout, view: &StageView<'_>) {
        let actors = &self.present.actors;
        let is_shown = |node: NodeId| view.knows(node) && actors[node.index()].status.honest;
        for (node, value) in self.table.locks.iter().filter(|lock| is_shown(lock.0)) {
            let place = layout.nodes[node.index()];
            if place.radius > PADLOCK_RADIUS {
                let corner = place.at.offset(-0.8 * place.radius, 0.8 * place.radius);
                padlock(self.scene, corner, self.palette.hue(value));
            }
        }
    }

    /// Draws the table beside the nodes: the rounds that fit, side by side, above the node's lock
    /// and a note.
    fn table(&mut self, area: Rect) {
        let title = at(area.x, area.y + 14.0);
        write(
            self.scene,
            TITLE,
            &self.table.title,
            title,
            Align::Start,
            area.w,
        );
        let room = area.w - NAMES;
        let rounds = chosen_rounds(&self.table.rounds, (room / ROUND_WIDTHS.0) as usize);
        let round_width = (room / rounds.len().max(1) as f32).min(ROUND_WIDTHS.1);
        let rows = rect(area.x, area.y + HEAD, NAMES, area.h - HEAD - FOOT);
        self.voters(self.line(rows, true));
        for (index, round) in rounds.into_iter().enumerate() {
            let x = rows.right() + round_width * index as f32;
            if index > 0 {
                let top = at(x, area.y + 29.0);
                let bottom = at(x, rows.bottom() + 32.0);
                self.scene.line(top, bottom, Ink::Line, 1.0);
            }
            self.round(round, rect(x + 2.0, rows.y, round_width - 4.0, rows.h));
        }
        // The node's lock and the note stand below a rule.
        let top = rows.bottom() + 37.0;
        (self.scene).line(at(area.x, top), at(area.right(), top), Ink::Line, 1.0);
        let lock = rect(area.x, top + 3.0, area.w, 18.0);
        let lock_height = self.lock(lock).map_or(0.0, |_| lock.h);
        self.paragraph(rect(area.x, lock.y + lock_height + 2.0, area.w, 28.0));
    }

    /// Draws one round. Its votes fill `rows`, with the title and the proposal above, and the bars
    /// and notes below.
    fn round(&mut self, round: &VoteRound, rows: Rect) {
        let pen = if round.is_pinned { STRONG } else { Pen::TAG };
        let heading = at(rows.center().x, rows.y - 51.0);
        centred(self.scene, pen, &round.title, heading, rows.w);
        self.proposal(round, rect(rows.x + 3.0, rows.y - 41.0, rows.w - 6.0, 19.0));
        let column_width = rows.w / round.tallies.len().max(1) as f32;
        for (index, tally) in round.tallies.iter().enumerate() {
            let column = rect(
                rows.x + column_width * index as f32,
                rows.y,
                column_width,
                rows.h,
            );
            let x = column.center().x;
            let cells = column.x + 4.0;
            centred(
                self.scene,
                Pen::NOTE,
                &tally.title,
                at(x, rows.y - 11.0),
                column_width + 4.0,
            );
            let cells = rect(cells, rows.y, column_width - 8.0, rows.h);
            let bar = rect(cells.x, rows.bottom() + 4.0, cells.w, 7.0);
            let frame = rect(
                column.x + 1.0,
                rows.y - 2.0,
                column_width - 2.0,
                rows.h + 19.0,
            );
            self.tally(tally, self.line(cells, true), [bar, frame]);
            let note = at(x, rows.bottom() + 26.0);
            centred(self.scene, note_pen(tally), &tally.note, note, column_width);
        }
    }

    /// Draws the strip below the nodes: one round, with a row for each kind of vote.
    fn strip(&mut self, area: Rect) {
        const LABELS: f32 = 64.0;
        const BARS: f32 = 124.0;
        const ROW: f32 = 21.0;
        let Some(round) = chosen_rounds(&self.table.rounds, 1).pop() else {
            return;
        };
        // The first line has the table's title at the left and the round's title at the right.
        let y = area.y + 12.0;
        let corner = at(area.right(), y);
        let title_room = area.w
            - write(
                self.scene,
                STRONG,
                &round.title,
                corner,
                Align::End,
                area.w / 2.0,
            )
            - PAD;
        write(
            self.scene,
            TITLE,
            &self.table.title,
            at(area.x, y),
            Align::Start,
            title_room,
        );
        // The second line names the voters, and shows the proposal above the bars.
        let names = rect(area.x + LABELS, area.y + 22.0, area.w - LABELS - BARS, 16.0);
        self.voters(self.line(names, false));
        let right = names.right() + PAD;
        self.proposal(round, rect(right, names.y - 1.0, BARS - PAD, 15.0));
        for (index, tally) in round.tallies.iter().enumerate() {
            let top = names.bottom() + 2.0 + ROW * index as f32;
            let cells = rect(names.x, top, names.w, ROW - 6.0);
            let y = cells.center().y;
            let label = at(area.x, y);
            write(
                self.scene,
                Pen::NOTE,
                &tally.title,
                label,
                Align::Start,
                LABELS - 4.0,
            );
            let bar = rect(right, y - 3.5, 48.0, 7.0);
            let frame = rect(cells.x - 2.0, top - 2.5, cells.w + 62.0, ROW - 1.0);
            self.tally(tally, self.line(cells, false), [bar, frame]);
            let note = at(frame.right() + 4.0, y);
            let room = area.right() - frame.right();
            write(
                self.scene,
                note_pen(tally),
                &tally.note,
                note,
                Align::Start,
                room,
            );
        }
        // The last line has the node's lock, followed by the note.
        let last_line = rect(area.x, area.bottom() - 20.0, area.w, 18.0);
        let lock = self
            .lock(Rect {
                w: last_line.w * 0.36,
                ..last_line
            })
            .map_or(0.0, |lock| lock + PAD);
        let start = at(last_line.x + lock, last_line.center().y + 1.0);
        write(
            self.scene,
            PLAIN,
            &self.table.note,
            start,
            Align::Start,
            last_line.w - lock,
        );
    }

    fn line(&self, area: Rect, is_vertical: bool) -> Line {
        Line {
            area,
            is_vertical,
            voters: self.present.servers(),
        }
    }

    /// Draws the votes, their bar, and the frame of a quorum.
    fn tally(&mut self, tally: &VoteTally, line: Line, [bar, frame]: [Rect; 2]) {
        if tally.is_framed {
            tally::frame(self.scene, frame);
        }
        tally::votes(self.scene, self.palette, tally, line, self.table.node);
        tally::bar(
            self.scene,
            self.palette,
            tally,
            bar,
            self.table.quorum,
            line.voters,
        );
    }

    /// Names each voter, or the first and the last of many. A click on a name selects its node.
    fn voters(&mut self, line: Line) {
        let names_all = line.has_cells();
        let last = line.voters - 1;
        for index in (0..=last).filter(|index| names_all || *index == 0 || *index == last) {
            let node = NodeId(index as u16);
            let mut area = line.span(index, 1);
            if !names_all {
                area = Rect::from_center(area.center(), (NAMES, 13.0)).clamp_to(line.area);
            }
            let is_own = node == self.table.node;
            let pen = if is_own { STRONG } else { Pen::NOTE };
            let name = self.present.membership.short(node);
            let name = abridged(&name, SMALL, is_own, area.w).unwrap_or_default();
            let name = Text::from(name).or(node.to_string());
            centred(self.scene, pen, &name, area.center(), area.w);
            self.scene.hit_rect(area, Target::Node(node));
        }
    }

    /// Draws the proposer's name, followed by the proposed values that the node has received, or an
    /// empty box.
    fn proposal(&mut self, round: &VoteRound, area: Rect) {
        let values = Vec::from_iter(round.proposals.iter().take(2).map(Some));
        let name_widths = values
            .iter()
            .flatten()
            .map(|value| width(&value.name, SMALL, true) + 6.0);
        let chip_width = name_widths.sum::<f32>().max(32.0).min(area.w);
        let proposer = Pen::NOTE.fit(&round.proposer, area.w - chip_width - 3.0);
        let proposer_width = proposer.as_ref().map_or(0.0, |word| word.width + 3.0);
        let left = area.center().x - proposer_width.midpoint(chip_width);
        if let Some(proposer) = proposer {
            proposer.draw(self.scene, at(left, area.center().y), Align::Start);
        }
        let chip = rect(left + proposer_width, area.y, chip_width, area.h);
        tally::cell(self.scene, self.palette, &values, chip);
    }

    /// Draws the node's lock in a line, and returns the width that it takes, or `None` if the node
    /// has no lock.
    fn lock(&mut self, line: Rect) -> Option<f32> {
        let (value, words) = self.table.lock.as_ref()?;
        let middle = at(line.x + 6.0, line.center().y);
        padlock(self.scene, middle, self.palette.hue(value));
        let start = middle.offset(11.0, 1.0);
        Some(
            17.0 + write(
                self.scene,
                STRONG,
                words,
                start,
                Align::Start,
                line.w - 17.0,
            ),
        )
    }

    /// Writes the table's note on one or two lines, in its short form if the full one does not fit.
    fn paragraph(&mut self, area: Rect) {
        let note = &self.table.note;
        let fits = |text: &str| width(text, SMALL, false) <= area.w;
        for form in [&note.full, &note.short] {
            // Break after the last word that fits on the first line.
            let word_ends = form
                .match_indices(' ')
                .map(|space| space.0)
                .chain([form.len()]);
            let end = word_ends.take_while(|end| fits(&form[..*end])).last();
            let (first_line, second_line) = form.split_at(end.unwrap_or(0));
            if fits(second_line) {
                for (line, y) in [(first_line, 6.0), (second_line.trim_start(), 20.0)] {
                    let text = Text::from(line).toned(note.tone);
                    let start = at(area.x, area.y + y);
                    write(self.scene, PLAIN, &text, start, Align::Start, area.w);
                }
                return;
            }
        }
    }
}

const fn note_pen(tally: &VoteTally) -> Pen {
    if tally.is_framed { STRONG } else { Pen::NOTE }
}
