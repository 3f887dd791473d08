//! Draws a strip of captioned stills.

use super::{Screenplay, Shot};
use crate::action::Navigation;
use crate::geometry::{Rect, at};
use crate::hooks;
use crate::run::conflict::Callouts;
use crate::run::staging::Staging;
use crate::scene::layout::Layout;
use crate::scene::measure::{abridged, wrap};
use crate::scene::stage::draw_stage;
use crate::scene::stage_view::StageView;
use crate::scene::{Align, Ink, Mark, Scene, figure};
use quorumscope_engine::base::time::Span;
use quorumscope_engine::model::stage::{Flow, duration};
use quorumscope_export::Size;
use quorumscope_systems::Presentation;

/// The width of a page of notes in the units of a scene, and in pixels.
const NOTES: (f32, f32) = (680.0, 720.0);
/// The greatest height of a stage on such a page.
const NOTES_STAGE: f32 = 280.0;
/// The room between two stills, and around a caption.
const GAP: f32 = 6.0;
/// The height of the title.
const TITLE: f32 = 24.0;
/// The size of a caption's text, and the height of its lines.
const TEXT: f32 = 12.0;
const LINE: f32 = 15.0;
/// A longer caption is cut short.
const MAX_LINES: usize = 5;
/// The most stills of a job in a given size. More would leave no room for its data flow.
const JOB_STILLS: usize = 4;

/// The stills of a strip, and how they share its room.
struct Sheet {
    stills: Vec<Shot>,
    columns: usize,
    has_headlines: bool,
}

impl Screenplay {
    /// The strip as an SVG image: for a page of notes, unless it has a size.
    pub async fn strip(mut self, title: &str, size: Option<Size>) -> String {
        hooks::install_figures();
        let Sheet {
            stills,
            columns,
            has_headlines,
        } = self.sheet(size);
        let (width, pixels) =
            size.map_or(NOTES, |size| (figure::room(size).0, size.pixels().0 as f32));
        let each = (width - GAP) / columns as f32 - GAP;
        // A demo's conclusion is about the whole run, and has times of its own.
        let is_demo = Presentation::of(&self.state.view.scenario).plays_whole();
        let captions = Vec::from_iter((1..).zip(&stills).map(|(number, still)| {
            let is_dated = !is_demo || number < stills.len();
            lines(&caption(number, still, is_dated), each)
        }));
        let heights = captions
            .chunks(columns)
            .map(|row| LINE * row.iter().map(Vec::len).max().unwrap_or(0) as f32 + 2.0 * GAP);
        let heights = Vec::from_iter(heights);
        let used = TITLE + heights.iter().map(|height| height + GAP).sum::<f32>();
        let most = size.map_or(NOTES_STAGE, |size| {
            (figure::room(size).1 - used) / heights.len() as f32
        });
        let stage = (each, (each * 0.8).min(most).floor());

        if is_cramped(&Layout::of(stage, &self.state.view.present)) {
            self.state.track.session.set_staging(Staging::Small);
            // In so little room, they would cover the messages.
            self.state.track.session.set_callouts(Callouts::Off);
        }
        let mut heading = Scene::default();
        let short = abridged(title, (13.0, true), width - 2.0 * GAP).unwrap_or_default();
        write(&mut heading, (GAP, TITLE / 2.0), short, (13.0, true));
        let (mut scenes, mut y) = (vec![(heading, (0.0, 0.0))], TITLE);
        for (index, (still, caption)) in stills.iter().zip(captions).enumerate() {
            let (column, below) = (index % columns, heights[index / columns]);
            self.state.navigate(&Navigation::PauseAt(still.at));
            self.settle().await;
            let layout = match has_headlines {
                true => Layout::of(stage, &self.state.view.present),
                false => Layout::without_headline(stage, &self.state.view.present),
            };
            scenes.push((
                self.draw((still, &layout), stage, caption, below),
                (GAP + column as f32 * (each + GAP), y),
            ));
            if column + 1 == columns || index + 1 == stills.len() {
                y += stage.1 + below + GAP;
            }
        }
        figure::image_of_width(&scenes, (width, y), pixels, title)
    }

    fn sheet(&self, size: Option<Size>) -> Sheet {
        let is_slide = size == Some(Size::Slide);
        if !self.is_job() {
            let stills = self.stills();
            return Sheet {
                columns: if is_slide && stills.len() != 4 { 3 } else { 2 },
                stills,
                has_headlines: true,
            };
        }
        // The words of a job need the width of a page. Where the height is given, each needs the
        // room for its row more than the counters of the headline do.
        Sheet {
            stills: match size {
                None => self.stills(),
                Some(size) if is_slide || self.has_lanes_in(size) => self.stills_up_to(JOB_STILLS),
                Some(_) => self.stills_up_to(JOB_STILLS - 1),
            },
            columns: if is_slide { 2 } else { 1 },
            has_headlines: size.is_none(),
        }
    }

    /// Whether each DataNode has room for its lane, in a single column of all the stills of a job.
    fn has_lanes_in(&self, size: Size) -> bool {
        let (w, h) = figure::room(size);
        let each = (h - TITLE) / JOB_STILLS as f32 - LINE - 3.0 * GAP;
        let layout = Layout::without_headline((w - 2.0 * GAP, each), &self.state.view.present);
        layout.schematic.is_some()
    }

    /// The present instant in a frame, above a caption of this height.
    fn draw(
        &self,
        (still, layout): (&Shot, &Layout),
        (w, h): (f32, f32),
        caption: Vec<String>,
        below: f32,
    ) -> Scene {
        let view = &self.state.view;
        let shown = StageView {
            is_resting: true,
            spotlight: Some(&still.spotlight),
            viewpoint: view
                .ui
                .visibility()
                .viewpoint()
                .zip(view.last_received.as_deref()),
            ..StageView::still(view.present.now)
        };
        let mut scene = draw_stage(&view.present, layout, &shown);
        let frame = Rect {
            x: 0.0,
            y: 0.0,
            w,
            h: h + below,
        };
        scene.rounded_rect(frame, 6.0, None, Some((Ink::Edge, 1.0)));
        scene.line(at(0.0, h), at(w, h), Ink::Line, 1.0);
        for (row, line) in caption.into_iter().enumerate() {
            write(
                &mut scene,
                (GAP, h + GAP + LINE * (row as f32 + 0.5)),
                line,
                (TEXT, false),
            );
        }
        scene
    }
}

/// Whether a ring of cards leaves no room for the messages between two of them.
fn is_cramped(layout: &Layout) -> bool {
    const MIN_LANE: f32 = 20.0;
    let cards = &layout.cards;
    let is_tight = |(index, card): (usize, &Rect)| {
        (cards[..index].iter()).any(|other| other.gap(*card) < MIN_LANE)
    };
    let is_ring = layout.flow == Flow::Ring && layout.schematic.is_none();
    let is_mesh = (layout.nodes.iter()).all(|node| node.card.is_some_and(|card| card.single_tier));
    is_ring && is_mesh && cards.iter().enumerate().any(is_tight)
}

/// A still's number and caption, and perhaps its time.
fn caption(number: usize, still: &Shot, is_dated: bool) -> String {
    let time = duration(Span(still.told.0)).replace(' ', "\u{a0}");
    match is_dated {
        true => format!("{number}. {} ({time})", still.caption),
        false => format!("{number}. {}", still.caption),
    }
}

fn lines(caption: &str, width: f32) -> Vec<String> {
    let mut lines = wrap(caption, (TEXT, false), width - 2.0 * GAP);
    if lines.len() > MAX_LINES {
        lines.truncate(MAX_LINES);
        lines[MAX_LINES - 1].push('…');
    }
    lines
}

fn write(scene: &mut Scene, (x, y): (f32, f32), text: String, (size, bold): (f32, bool)) {
    scene.marks.push(Mark::Text {
        at: at(x, y),
        text,
        size,
        ink: Ink::Ink,
        bold,
        align: Align::Start,
        halo: false,
    });
}
