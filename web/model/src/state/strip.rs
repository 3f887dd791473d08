//! Draws the account of a run as a strip of captioned stills, like a comic strip.
//!
//! An *account* explains a run in a few steps that lead to its point. Each step becomes one
//! *still*: a picture of the stage at that instant, with the step's sentence below it. A page
//! without a browser seeks to each instant and draws the stage.
//!
//! The layout depends on the room available, and on whether the run is a *job*, whose stage is a
//! wide diagram of its data flow.

use super::features::captions::Captions;
use super::{State, still};
use crate::address::link_view::LinkView;
use crate::view::telling::{as_played, paced};
use quorumscope_engine::base::sorted::insertion_sort_by_key;
use quorumscope_engine::base::time::{Span, Time};
use quorumscope_engine::declarations::account::Callouts;
use quorumscope_engine::declarations::account::{Account, AccountStep, PointSource};
use quorumscope_engine::drawing::schematic::Schematic;
use quorumscope_engine::drawing::stage::{Flow, duration};
use quorumscope_engine::scenario::Scenario;
use quorumscope_export::Size;
use quorumscope_scene::geometry::{Rect, at};
use quorumscope_scene::hooks;
use quorumscope_scene::layout::Layout;
use quorumscope_scene::measure::{abridged, wrap};
use quorumscope_scene::stage::draw_stage;
use quorumscope_scene::stage_view::StageView;
use quorumscope_scene::{Align, Ink, Mark, Scene, figure};
use quorumscope_session::spotlight::Spotlight;
use quorumscope_session::staging::Staging;
use quorumscope_session::visibility::Fact;
use quorumscope_systems::Presentation;

/// The width of a page of lecture notes, in scene units and in pixels.
const NOTES: (f32, f32) = (680.0, 720.0);
/// The maximum height of a stage on a page of notes.
const NOTES_STAGE: f32 = 280.0;
/// The room between two stills, and around a caption.
const GAP: f32 = 6.0;
/// The height of the title.
const TITLE: f32 = 24.0;
/// The size of a caption's text. `LINE` is the height of its lines.
const TEXT: f32 = 12.0;
const LINE: f32 = 15.0;
/// The maximum number of lines in a caption. A longer caption is cut short.
const MAX_LINES: usize = 5;
/// The maximum number of stills of a job in an image of a given size. More would leave no room for
/// the data flow.
const JOB_STILLS: usize = 4;
/// The maximum number of stills of a job on a page of notes. The last still shows the end of the
/// last phase.
const JOB_STILLS_IN_NOTES: usize = 5;
/// The number of stills of a run whose account is hidden.
const PLAIN_STILLS: u64 = 4;

/// The content of one still of a strip.
#[derive(Clone, Debug)]
pub(crate) struct StripPanel {
    /// The instant that the still shows.
    pub(crate) at: Time,
    /// The time of the event that the caption tells.
    pub(crate) moment: Time,
    pub(crate) caption: String,
    spotlight: Spotlight,
}

/// The stills of a strip, and how they share its room.
struct StripSheet {
    stills: Vec<StripPanel>,
    columns: usize,
    has_headlines: bool,
}

/// A run, and what its stills may tell.
pub struct Strip {
    account: Account,
    state: State,
}

/// Returns a step's sentence, preceded by its title if it has one.
pub(super) fn titled(step: &AccountStep) -> String {
    match &step.title {
        Some(title) => format!("{title}: {}", step.sentence),
        None => step.sentence.clone(),
    }
}

impl Strip {
    /// Prepares the strip of a run with the viewpoint of `shown`, in
    /// [slices](quorumscope_engine::replay::slices).
    pub async fn of(scenario: &Scenario, shown: &LinkView, hides_faults: bool) -> Self {
        let mut strip = Self {
            account: as_played(scenario).await,
            state: still::page(scenario, shown, None, hides_faults),
        };
        if !strip.state.ui.allows(Fact::Outcome) {
            strip.conceal(scenario).await;
        }
        strip
    }

    /// Replaces the account with the captions that the page may show at even intervals. Even the
    /// instants of the account's steps would give the faults away. An author's notes stay.
    async fn conceal(&mut self, scenario: &Scenario) {
        self.state.install(0, &Captions);
        let end = self.account.point.at;
        let mut steps = Vec::new();
        for part in 1..=PLAIN_STILLS {
            let at = Time(end.0 * part / PLAIN_STILLS);
            still::seek(&mut self.state, at).await;
            let view = &self.state.view;
            let caption = view.caption.as_deref().map_or("", |line| &line.text);
            let sentence = view.with_operations(caption);
            // Leave out a caption that has not changed, because it says nothing about the later
            // picture.
            let mut earlier_sentences = steps.iter().rev().map(|step: &AccountStep| &step.sentence);
            let is_new = earlier_sentences.find(|earlier| !earlier.is_empty()) != Some(&sentence);
            steps.push(AccountStep::new(
                at,
                if is_new { sentence } else { String::new() },
            ));
        }
        let notes = scenario.reached_notes();
        steps.retain(|step| notes.iter().all(|note| note.at != step.at));
        steps.extend(
            notes
                .iter()
                .map(|note| AccountStep::new(note.at, &*note.text)),
        );
        insertion_sort_by_key(&mut steps, |step| step.at);
        let point = steps.remove(steps.len() - 1);
        self.account = Account::new(steps, point, self.account.source);
    }

    fn is_job(&self) -> bool {
        let schematic = self.state.view.scenario.spec.schematic;
        matches!(schematic, Some(Schematic::Job(_)))
    }

    /// Returns one still for each step. If there are more than `max_stills`, the further steps of a
    /// phase are dropped first, and then the last phases.
    pub(crate) fn stills(&self, max_stills: usize) -> Vec<StripPanel> {
        let Account {
            lead,
            point,
            source,
            ..
        } = &self.account;
        let delay = self.state.view.scenario.latency.sampled_mean();
        let is_phase = |step: &AccountStep| {
            step.title.is_none() && !step.is_cause && *source != PointSource::Notes
        };
        let mut stills = Vec::new();
        for (index, (step, shown)) in lead.iter().zip(paced(lead, point.at, delay)).enumerate() {
            // A job's data flow shows what a phase has produced, so its still is taken at the end
            // of the phase. Other stages show the phase's messages.
            let next = lead.get(index + 1).unwrap_or(point);
            let shows_phase_result = self.is_job() && is_phase(step) && !next.is_cause;
            let (at, moment) = if shows_phase_result {
                (next.at, next.at)
            } else {
                (shown.at, step.at)
            };
            let caption = titled(step);
            let spotlight = shown.spotlight;
            stills.push((
                is_phase(step),
                StripPanel {
                    at,
                    moment,
                    caption,
                    spotlight,
                },
            ));
        }
        // Drop stills until there is room for the point. A phase's name is the part of its caption
        // before the colon.
        while stills.len() >= max_stills {
            let mut phases = (0..stills.len()).filter(|index| stills[*index].0);
            let phase = |index: usize| stills[index].1.caption.split(':').next();
            let repeats = |index: &usize| *index > 0 && phase(*index) == phase(index - 1);
            let dispensable = phases.clone().find(repeats).or_else(|| phases.next_back());
            let Some(dispensable) = dispensable else {
                break;
            };
            stills.remove(dispensable);
        }
        let point_still = StripPanel {
            at: point.at,
            moment: point.at,
            caption: titled(point),
            spotlight: Spotlight::of(point),
        };
        Vec::from_iter(
            stills
                .into_iter()
                .map(|(_, still)| still)
                .chain([point_still]),
        )
    }

    /// Draws the strip as an SVG image. Without a `size`, the image fits a page of notes.
    pub async fn svg(mut self, title: &str, size: Option<Size>) -> String {
        hooks::install_figures();
        let StripSheet {
            stills,
            columns,
            has_headlines,
        } = self.sheet(size);
        let (width, pixels) =
            size.map_or(NOTES, |size| (figure::room(size).0, size.pixels().0 as f32));
        let still_width = (width - GAP) / columns as f32 - GAP;
        // A demo's conclusion gets no time, because it is about the whole run and states times of
        // its own.
        let is_demo = Presentation::of(&self.state.view.scenario).plays_whole();
        let captions = Vec::from_iter((1..).zip(&stills).map(|(number, still)| {
            let is_dated = !is_demo || number < stills.len();
            lines(&caption(number, still, is_dated), still_width)
        }));
        // Each row is as tall as its longest caption needs. The stages share the height that is
        // left, and have an aspect ratio of at least 5:4.
        let caption_heights = captions
            .chunks(columns)
            .map(|row| LINE * row.iter().map(Vec::len).max().unwrap_or(0) as f32 + 2.0 * GAP);
        let caption_heights = Vec::from_iter(caption_heights);
        let used_height = TITLE
            + caption_heights
                .iter()
                .map(|height| height + GAP)
                .sum::<f32>();
        let max_stage_height = size.map_or(NOTES_STAGE, |size| {
            (figure::room(size).1 - used_height) / caption_heights.len() as f32
        });
        let stage_size = (
            still_width,
            (still_width * 0.8).min(max_stage_height).floor(),
        );

        let is_cramped = is_cramped(&Layout::of(stage_size, &self.state.view.present));
        if is_cramped {
            self.state.track.session.set_staging(Staging::Small);
            // In so little room, the callouts would cover the messages.
            self.state.track.session.set_callouts(Callouts::Off);
        }
        // Draw the title, and then the stills row by row.
        let mut heading = Scene::default();
        let short_title = abridged(title, 13.0, true, width - 2.0 * GAP).unwrap_or_default();
        write(&mut heading, (GAP, TITLE / 2.0), short_title, 13.0, true);
        let mut scenes = vec![(heading, (0.0, 0.0))];
        let mut y = TITLE;
        for (index, (still, caption)) in stills.iter().zip(captions).enumerate() {
            let column = index % columns;
            let caption_height = caption_heights[index / columns];
            if index + 1 == stills.len() && !is_cramped {
                self.state.track.session.set_callouts(self.account.callouts);
            }
            still::seek(&mut self.state, still.at).await;
            let layout = if has_headlines {
                Layout::of(stage_size, &self.state.view.present)
            } else {
                Layout::without_headline(stage_size, &self.state.view.present)
            };
            scenes.push((
                self.draw(still, &layout, stage_size, caption, caption_height),
                (GAP + column as f32 * (still_width + GAP), y),
            ));
            if column + 1 == columns || index + 1 == stills.len() {
                y += stage_size.1 + caption_height + GAP;
            }
        }
        figure::image_of_width(&scenes, (width, y), pixels, title)
    }

    /// Chooses the stills and the number of columns for an image of this size.
    fn sheet(&self, size: Option<Size>) -> StripSheet {
        let is_slide = size == Some(Size::Slide);
        if !self.is_job() {
            let stills = self.stills(usize::MAX);
            return StripSheet {
                columns: match stills.len() {
                    7.. if is_slide => 4,
                    4 => 2,
                    _ if is_slide => 3,
                    _ => 2,
                },
                stills,
                has_headlines: true,
            };
        }
        // The words of a job need the width of a page. If the height is fixed, the headline with
        // its counters is left out, to make room for each word's row.
        StripSheet {
            stills: match size {
                None => self.stills(JOB_STILLS_IN_NOTES),
                Some(size) if is_slide || self.has_lanes_in(size) => self.stills(JOB_STILLS),
                Some(_) => self.stills(JOB_STILLS - 1),
            },
            columns: if is_slide { 2 } else { 1 },
            has_headlines: size.is_none(),
        }
    }

    /// Returns whether each DataNode has room for its lane, if all the stills of a job stand in a
    /// single column.
    fn has_lanes_in(&self, size: Size) -> bool {
        let (w, h) = figure::room(size);
        let stage_height = (h - TITLE) / JOB_STILLS as f32 - LINE - 3.0 * GAP;
        let layout =
            Layout::without_headline((w - 2.0 * GAP, stage_height), &self.state.view.present);
        layout.schematic.is_some()
    }

    /// Draws the current instant in a frame, above a caption of the height `below`.
    fn draw(
        &self,
        still: &StripPanel,
        layout: &Layout,
        (width, height): (f32, f32),
        caption: Vec<String>,
        below: f32,
    ) -> Scene {
        let view = &self.state.view;
        let stage_view = StageView {
            is_resting: true,
            spotlight: Some(&still.spotlight),
            viewpoint: view
                .ui
                .visibility()
                .viewpoint()
                .zip(view.last_received.as_deref()),
            ..StageView::still(view.present.now)
        };
        let mut scene = draw_stage(&view.present, layout, &stage_view);
        let frame = Rect {
            x: 0.0,
            y: 0.0,
            w: width,
            h: height + below,
        };
        scene.rounded_rect(frame, 6.0, None, Some((Ink::Edge, 1.0)));
        scene.line(at(0.0, height), at(width, height), Ink::Line, 1.0);
        for (row, line) in caption.into_iter().enumerate() {
            write(
                &mut scene,
                (GAP, height + GAP + LINE * (row as f32 + 0.5)),
                line,
                TEXT,
                false,
            );
        }
        scene
    }
}

/// Returns whether a ring of cards leaves no room for the messages between two of the cards.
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

/// Returns a still's number and caption, followed by its time if `is_dated` is true.
fn caption(number: usize, still: &StripPanel, is_dated: bool) -> String {
    // A no-break space keeps the time and its unit on one line.
    let time = duration(Span(still.moment.0)).replace(' ', "\u{a0}");
    if is_dated {
        format!("{number}. {} ({time})", still.caption)
    } else {
        format!("{number}. {}", still.caption)
    }
}

/// Wraps a caption to `width`, and cuts it short after `MAX_LINES` lines.
fn lines(caption: &str, width: f32) -> Vec<String> {
    let mut lines = wrap(caption, TEXT, false, width - 2.0 * GAP);
    if lines.len() > MAX_LINES {
        lines.truncate(MAX_LINES);
        lines[MAX_LINES - 1].push('…');
    }
    lines
}

fn write(scene: &mut Scene, (x, y): (f32, f32), text: String, size: f32, bold: bool) {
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
