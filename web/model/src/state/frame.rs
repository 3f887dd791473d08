//! Does the work of one animation frame.
//!
//! A frame first advances the run by the wall time since the previous frame. It then gives
//! background work its time, such as simulating ahead and the controllers' replays, and has the
//! canvases painted. Updating the DOM costs more than painting, so that happens only when the view
//! is stale, and at a limited rate.
//!
//! The page asks `State::needs_frame` whether to request another frame.

use super::features::{comparison, stories};
use super::follow;
use super::history;
use super::narration::announcer;
use super::narration::notes;
use super::{Effect, LOOK_AHEAD_MS, RENDER_INTERVAL_MS, SLICE_MS, Signal, State, settings};
use crate::view::figure::FigureView;
use crate::view::mode::Appearance;
use quorumscope_engine::base::time::Span;
use quorumscope_scene::stage_view::StageView;
use quorumscope_session::playback::{FLASH_MS, Limits, Pause, PlaybackCommand};
use std::rc::Rc;

/// How long the facts of a violation stay on the stage, in milliseconds of playback.
const FACT_MS: f64 = 5_000.0;

impl State {
    /// Advances and paints the run at the wall time `wall`. Returns whether the DOM needs an
    /// update.
    pub(crate) fn frame(&mut self, wall: f64) -> bool {
        let is_moving = self.playback.is_advancing() || comparison::comparison_lags(self);
        let version_before = self.track.session.version();
        let window_before = self.ui.bottom.window;

        self.play(wall);
        self.look_ahead();
        let has_ended_search = settings::continue_search(self);
        self.signal(Signal::Advanced);
        self.sync_with_run();

        self.signal(Signal::Painting);
        self.emit(Effect::Paint);
        announcer::announce(self, wall);

        // The canvases are painted in every frame. The DOM costs more, and is updated less often.
        let may_render = wall - self.rendered_at >= RENDER_INTERVAL_MS || wall < self.rendered_at;
        let needs_render = has_ended_search || (may_render && self.is_stale());
        if needs_render {
            self.rendered_at = wall;
        }
        let has_changed = version_before != self.track.session.version()
            || window_before != self.ui.bottom.window;
        let is_outdated = std::mem::take(&mut self.pictures.is_outdated);
        if is_moving || has_changed || is_outdated || needs_render {
            self.pictures.version += 1;
        }
        self.paints_first = false;
        needs_render
    }

    /// Advances the run by the wall time since the last frame, and pauses where it must.
    fn play(&mut self, wall: f64) {
        // A long seek or a skip need not be smooth, so it gets a longer slice.
        let slice_ms = if self.track.session.busy() || self.playback.is_skipping() {
            LOOK_AHEAD_MS
        } else {
            SLICE_MS
        };
        let elapsed = self.playback.begin_frame(wall);
        self.track.features.figure.frame_ms = elapsed;
        let deadline = self.deadline(slice_ms);
        // Sync the notes before and after playing: the shown note limits this frame, and the frame
        // may reach the next note.
        notes::sync_notes(self);
        self.narration.notes.cursor.read_for(elapsed);
        let mut limits = self.limits();
        limits.is_held |= stories::is_awaited(self, elapsed);
        let session = &mut self.track.session;
        let pause = self
            .playback
            .play_frame(session, &limits, elapsed, &mut || !deadline.passed());
        notes::sync_notes(self);
        // The end of the run is provisional while its time limit is being searched for.
        let awaits_limit = pause == Some(Pause::Automatic) && settings::is_searching(self);
        if let Some(reason) = pause
            && !awaits_limit
        {
            self.playback.apply(PlaybackCommand::Pause(reason));
        }
    }

    /// Collects the limits that the rest of the page puts on playback in this frame.
    fn limits(&self) -> Limits {
        let lesson = self.lesson_limits().unwrap_or_default();
        Limits {
            range: self.ui.timeline.loop_range,
            // A figure has no room to ask for a Byzantine node's messages.
            read_only: self.ui.mode.locked || self.ui.mode.appearance == Appearance::Figure,
            is_held: self.track.features.figure.is_steering,
            steady_from: self.track.steady_since(),
            halt: lesson.halt.or(self.track.features.figure.halt()),
            rest: follow::rest_ahead(self),
            note: notes::next_note(self),
            reading_ms: self.narration.notes.cursor.reading_ms(),
            beat: Some(stories::last_beat(self)),
            others_due: self.compared.clock().due,
            others_have_traffic: self.compared.clock().has_traffic || lesson.has_unseen_traffic,
        }
    }

    /// Continues simulating ahead. This is the first background work of a frame, because the
    /// timeline needs it.
    fn look_ahead(&mut self) {
        if self.track.session.is_precomputing() && !self.track.session.busy() && !self.paints_first
        {
            // Always simulate at least one batch per frame, so that the look-ahead finishes
            // eventually.
            let mut is_first = true;
            let deadline = self.background_deadline();
            let mut has_time = || std::mem::take(&mut is_first) || !deadline.passed();
            self.track.session.precompute(&mut has_time);
        }
    }

    /// Returns the options with which the stage draws the main run now.
    #[must_use]
    pub fn stage_view(&self) -> StageView<'_> {
        let Self { track, ui, .. } = self;
        // A violation stays on the stage wherever the text is about it: in a lesson, in a figure,
        // and at the end of the run.
        let keeps_violation = !self.playback.is_playing()
            && (ui.place.study.is_some()
                || ui.mode.appearance == Appearance::Figure
                || self.view.is_over());
        let figure = self.view.figure.as_deref();
        StageView {
            fact_micros: if keeps_violation {
                f64::INFINITY
            } else {
                FACT_MS * self.playback.speed()
            },
            now: track.session.now(),
            reduced_motion: ui.preferences.reduced_motion,
            is_figure: ui.mode.appearance == Appearance::Figure,
            is_resting: figure.is_some_and(|figure| !figure.is_moving),
            spotlight: figure.and_then(FigureView::spotlight),
            flash_micros: FLASH_MS * self.playback.micros_per_ms(),
            focus: track.focus,
            stroke: ui.tools.stroke,
            overlay: track.features.path.overlay(),
            viewpoint: ui
                .visibility()
                .viewpoint()
                .zip(track.last_received.as_deref()),
        }
    }

    /// Returns whether a comparison run is shown or requested.
    pub fn has_comparison(&self) -> bool {
        self.ui.shown_comparison().is_some()
            || self.compared.second().is_some() && !self.has_twin()
            || self.ui.second_run().is_some()
    }

    /// Returns whether the page is a figure of two runs.
    pub(crate) const fn has_twin(&self) -> bool {
        self.track.features.twin.is_shown()
    }

    /// Returns whether the DOM is out of date.
    pub(crate) fn is_stale(&self) -> bool {
        self.track.is_stale()
            || self.track.features.has_news()
            || self.view.present.now != self.track.session.now()
            || self.view.clock.playing != self.playback.is_playing()
            || self.view.clock.busy != self.track.session.busy()
            || self.view.announcement != *self.narration.announcer.text()
            || self.view.ui != self.ui
            || history::has_unsaved_bookmarks(self)
            || self.view.diagram_scale != self.track.marks.scale
            || self.is_comparison_stale()
    }

    /// Returns whether the DOM shows an earlier state of a comparison run.
    pub(super) fn is_comparison_stale(&self) -> bool {
        let shown = self
            .view
            .compared_runs()
            .map(|run| Rc::as_ptr(&run.present));
        !shown.eq(self.compared.iter().map(|run| Rc::as_ptr(&run.present)))
    }

    /// Updates the derived state if the run has changed.
    fn sync_with_run(&mut self) {
        let changed = self.track.update_if_changed(self.flash_span());
        let focus = self.track.focus;
        // The selected message may have arrived; other selections can wait for the next render.
        if changed && focus.transit.is_some() && focus.arrival.is_none() {
            self.update_focus();
        }
    }

    pub(crate) fn flash_span(&self) -> Span {
        self.playback.flash_span()
    }

    /// Returns whether the DOM lags behind the state, or a run is being computed.
    pub fn is_updating(&self) -> bool {
        // During playback, the time in the DOM always lags, and so does the fitted range of the
        // diagram. Neither counts.
        let lags = if self.playback.is_playing() && self.view.clock.playing {
            let mut shown = self.view.ui.clone();
            let current = self.ui.bottom.window;
            if current.follow && current.default_span.is_some() {
                shown.bottom.window.from = current.from;
                shown.bottom.window.span = current.span;
            }
            shown != self.ui
        } else {
            self.is_stale() || comparison::comparison_lags(self)
        };
        lags || self.has_background_work()
    }

    /// Returns whether a seek, a search or a replay is unfinished.
    fn has_background_work(&self) -> bool {
        let session = &self.track.session;
        session.busy()
            || session.is_precomputing()
            || follow::may_jump(self)
            || self.track.features.outcomes.is_working()
            || self.track.features.stories.is_working()
            || self.track.features.account.is_working()
            || self.track.features.clicker.is_working()
            || settings::is_searching(self)
            || self.lesson.is_evaluating()
    }

    /// Returns whether the page should request another animation frame.
    pub fn needs_frame(&self) -> bool {
        self.playback.is_advancing()
            || self.has_background_work()
            || comparison::comparison_lags(self)
            || self.narration.announcer.is_pending()
            || self.is_stale()
    }
}
