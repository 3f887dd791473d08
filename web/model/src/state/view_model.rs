//! Builds the `View`, which is the only data that components render.
//!
//! `State::refresh` first lets the controllers update their results, and then copies plain values
//! from the state and from each feature. `View::restricted` finally blanks whatever must stay
//! hidden.

use super::features::{accounts, clicker};
use super::follow;
use super::narration::notes;
use super::speed;
use super::track::Track;
use super::{Signal, State};
use crate::view::{Clock, Explanation, Ui, View, shown_timeline};
use quorumscope_engine::base::time::Time;
use quorumscope_engine::world::World;
use quorumscope_session::board::ActiveNodes;
use quorumscope_session::focus::Focus;
use quorumscope_session::marks::{Tick, TickKind};
use quorumscope_session::playback::Playback;
use quorumscope_session::target::Target;
use quorumscope_session::time_scale::TimeScale;
use quorumscope_session::timeline::Timeline;
use std::rc::Rc;

impl State {
    /// Rebuilds the view from the current state.
    pub fn refresh(&mut self) {
        self.track.keep_for_undo(self.ui.comparison.as_ref());
        notes::sync_notes(self);
        self.track.refresh(self.flash_span());
        self.update_focus();
        self.signal(Signal::Refreshing);
        let features = &self.track.features;
        let track = &self.track;
        let timeline = self.timeline();
        let (can_undo, can_redo) = track.session.can_undo_redo();
        let is_edit = self.edits.injected_at.is_some()
            && self.edits.injected_at == features.captions.action_time();
        // The caption of a just-injected fault, with its undo button, takes precedence over a note.
        let note = self.narration.notes.cursor.shown();
        let note = note.filter(|_| !clicker::is_at_step(self));
        let note = note.filter(|at| !is_edit || self.edits.injected_at < Some(*at));
        let view = View {
            version: self.view.version + 1,
            present: Rc::clone(&track.present),
            scenario: Rc::clone(&track.visible_scenario),
            reader: track.session.reader(),
            previous_run: track.session.ghost(),
            comparison: self.compared.view(0),
            third_run: self.compared.view(1),
            shows_previous_run: track.session.shown_ghost().is_some(),
            phases: track.marks.phases.states(track.present.position()).into(),
            common_horizon: track.session.common_horizon(),
            forecast: features.link.forecast(),
            ticks: self.ticks(&timeline, features.outcomes.shown().as_deref()),
            timeline,
            diagram_scale: track.marks.scale.clone(),
            repeats: track.marks.repeats.repeated().into(),
            can_undo,
            can_redo,
            preset: track.preset,
            link: features.link.shared(),
            place_link: Rc::clone(&self.address.place_link),
            figure: features.figure.shown(),
            final_hash: track.session.final_hash(),
            layouts: Rc::clone(&self.view.layouts),
            matches_link: features.link.is_confirmed(),
            clock: self.clock(),
            ui: self.ui.clone(),
            notice: self.notice.clone(),
            action_error: self.edits.action_error.clone(),
            announcement: Rc::clone(self.narration.announcer.text()),
            caption: features
                .captions
                .shown(track.present.names(), track.features.outcomes.of_stage()),
            notes: Rc::clone(&self.narration.notes.all),
            annotated: Rc::clone(&track.annotated),
            note,
            caption_is_edit: is_edit,
            is_resting: follow::is_resting(self),
            shows_written_point: follow::is_resting(self)
                && accounts::shown_account(self).is_some(),
            action_warning: features.captions.warning(track.present.names()),
            violations: features.captions.violations(),
            explanation: features.outcomes.shown(),
            compared_outcomes: features.outcomes.shown_compared(),
            path: features.path.panel(),
            focus: track.focus,
            details: features.inspector.details(),
            last_received: track.last_received.clone(),
            plot: features.chart.plot(),
            choice_outcomes: features.adversary.outcome(),
        };
        self.view = Rc::new(view.restricted());
    }

    /// Recomputes the highlights after the run or the selection has changed.
    pub(crate) fn update_focus(&mut self) {
        let selection = &self.ui.selection;
        let open = |target: Option<Target>| target.filter(|_| target != selection.collapsed);
        let expanded = ActiveNodes::of(open(selection.current), open(selection.hovered));
        let expanded = expanded.seen_through(self.ui.visibility().viewpoint());
        self.track.set_attention(expanded, self.flash_span());
        self.track
            .update_focus(self.ui.selection.hovered.or(self.ui.selection.current));
        self.track
            .update_knowledge(self.ui.visibility().viewpoint());
    }

    /// Returns the timeline of the run, which ends where only repeats are left.
    pub(crate) fn timeline(&self) -> Timeline {
        let track = &self.track;
        let end = track.steady_since().unwrap_or(track.session.horizon().0);
        let notes = self.narration.notes.all.iter().map(|note| note.at);
        track.marks.timeline(end, notes.collect())
    }

    /// Returns the markers on the timeline, including those of the notes and of the outcome's
    /// causes.
    fn ticks(&self, timeline: &Timeline, explanation: Option<&Explanation>) -> Rc<[Tick]> {
        let notes = self
            .narration
            .notes
            .all
            .iter()
            .map(|note| (note.at, TickKind::Note));
        // Whether two markers touch depends on the axis on which they are drawn.
        let axis = shown_timeline(timeline, self.ui.visibility(), self.track.present.now);
        let ticks = self.track.marks.ticks(&axis).into_iter().chain(notes);
        let causes = explanation
            .map_or(&[][..], |explanation| explanation.outcome.causes())
            .iter();
        let mut causes =
            Vec::from_iter(causes.filter_map(|cause| {
                Some((cause.action(&self.track.scenario)?.at, TickKind::Cause))
            }));
        causes.dedup();
        ticks.chain(causes).collect()
    }

    /// Returns the playback state for the view.
    pub(super) fn clock(&self) -> Clock {
        Clock {
            is_adjusted: speed::is_speed_adjusted(self),
            is_chosen: self.playback.is_speed_chosen(),
            rest: follow::rest_point(self),
            before_failure: follow::before_failure(self),
            is_moment_chosen: follow::is_moment_chosen(self),
            ..clock(&self.track, &self.playback)
        }
    }
}

/// Returns the part of the playback state that needs only the run and its clock.
fn clock(track: &Track, playback: &Playback) -> Clock {
    let session = &track.session;
    let steady_since = track.steady_since();
    let (horizon, complete) = session.horizon();
    // After a step within the first instant, record the event. Without it, a link to that instant
    // would play from there.
    let is_at_start = playback.has_stepped() && session.now() == Time::ZERO;
    let events_at_start = is_at_start.then(|| session.reader().with_world(World::events));
    let within = session
        .position_within()
        .or(events_at_start.filter(|events| *events > 0));
    Clock {
        playing: playback.is_playing(),
        pace: playback.pace(),
        speed: playback.speed(),
        normal_speed: track.baseline.speed,
        is_adjusted: false,
        is_chosen: false,
        rest: None,
        before_failure: None,
        is_moment_chosen: false,
        within: within.filter(|_| !playback.is_playing()),
        rate: playback.rate(),
        horizon: steady_since.map_or(horizon, |steady_since| steady_since.max(session.now())),
        complete,
        repeats_from: steady_since,
        busy: session.busy(),
        fast_forwarding: playback.is_fast_forwarding() && !track.features.captions.is_in_passage(),
        out_of_memory: session.is_out_of_memory(),
        low_memory: session.is_low_memory(),
    }
}

/// Returns the view that is shown before the first refresh.
pub(crate) fn initial(track: &Track, playback: &Playback, ui: &Ui) -> View {
    View {
        version: 0,
        present: Rc::clone(&track.present),
        scenario: Rc::clone(&track.visible_scenario),
        reader: track.session.reader(),
        previous_run: None,
        shows_previous_run: false,
        phases: [].into(),
        comparison: None,
        third_run: None,
        common_horizon: Time::ZERO,
        forecast: None,
        ticks: [].into(),
        timeline: Timeline::default(),
        diagram_scale: TimeScale::default(),
        repeats: [].into(),
        can_undo: false,
        can_redo: false,
        preset: None,
        link: "".into(),
        place_link: "".into(),
        figure: None,
        final_hash: None,
        layouts: Rc::default(),
        matches_link: false,
        clock: clock(track, playback),
        ui: ui.clone(),
        notice: None,
        action_error: None,
        announcement: "".into(),
        caption: None,
        notes: [].into(),
        annotated: Rc::clone(&track.annotated),
        note: None,
        caption_is_edit: false,
        is_resting: false,
        shows_written_point: false,
        action_warning: None,
        violations: [].into(),
        explanation: None,
        compared_outcomes: Default::default(),
        path: None,
        focus: Focus::default(),
        details: None,
        last_received: None,
        plot: None,
        choice_outcomes: None,
    }
    .restricted()
}
