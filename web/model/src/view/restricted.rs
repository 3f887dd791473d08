//! Blanks the fields of a view that may not be shown, as in an exercise that hides its faults.
//!
//! The patterns in this file name every field and never use `..`. A new field therefore does not
//! compile until someone has decided here what hides it.

use super::{Clock, ComparisonRun, View};
use quorumscope_engine::base::time::Time;
use quorumscope_explain::phases::{PhaseProgress, PhaseState};
use quorumscope_session::timeline::Timeline;
use quorumscope_session::visibility::{Fact, Visibility};

impl View {
    /// Returns this view without what its visibility hides. Components only ever get a restricted
    /// view.
    pub(crate) fn restricted(mut self) -> Self {
        #[rustfmt::skip]
        let Self {
            ui, present, link, preset, previous_run, shows_previous_run, common_horizon, comparison,
            third_run, choice_outcomes, phases, ticks, violations, timeline, clock, plot, path,
            explanation, compared_outcomes, action_warning,
            // This field is private, and is read through the accessors of `reading`.
            reader: _,
            // This field is private, and is only compared with a run that is exported.
            annotated: _,
            // The following fields cannot be blank, so like `present` they are built from what may
            // be shown.
            scenario: _, notes: _, note: _, place_link: _, caption: _, announcement: _,
            last_received: _,
            // A page that hides something is never a figure.
            figure: _,
            // The selection is the user's own. The inspector checks the visibility before it tells
            // a message's fate.
            focus: _, details: _,
            // The following fields only arrange events that are shown.
            diagram_scale: _, repeats: _, layouts: _,
            // The following fields reveal nothing about what happens in the run.
            version: _, forecast: _, final_hash: _, matches_link: _, can_undo: _, can_redo: _,
            notice: _, action_error: _, caption_is_edit: _, is_resting: _, shows_written_point: _,
        } = &mut self;
        let visibility = ui.visibility();
        let now = present.now;
        if !visibility.allows(Fact::Script) {
            (*link, *preset) = ("".into(), None);
        }
        if !visibility.allows(Fact::Faults) {
            // The difference from another run would point at the faults.
            (*previous_run, *comparison, *third_run) = (None, None, None);
            *choice_outcomes = None;
        }
        if !visibility.allows(Fact::GlobalState) {
            (*phases, *ticks, *violations) = ([].into(), [].into(), [].into());
        }
        if !visibility.allows(Fact::Future) {
            // The preset is hidden too, because its title and description tell how the run ends.
            (*previous_run, *preset) = (None, None);
            *common_horizon = now.min(*common_horizon);
            *phases = phases.iter().copied().map(without_future_start).collect();
            *ticks = ticks.iter().copied().filter(|(at, _)| *at <= now).collect();
            *clock = Clock {
                horizon: now,
                complete: false,
                repeats_from: None,
                ..*clock
            };
        }
        if !visibility.allows(Fact::Chart) {
            (*plot, *path) = (None, None);
        }
        if !visibility.allows(Fact::Outcome) {
            (*explanation, *action_warning) = (None, None);
            *compared_outcomes = Default::default();
        }
        *shows_previous_run &= previous_run.is_some();
        *timeline = shown_timeline(timeline, visibility, now);
        for run in comparison.iter_mut().chain(third_run) {
            run.restrict(visibility);
        }
        self
    }
}

impl ComparisonRun {
    /// Blanks the fields of a comparison run that may not be shown.
    fn restrict(&mut self, visibility: Visibility) {
        let Self {
            plot,
            title: _,
            present: _,
            scenario: _,
            omitted: _,
            adapted: _,
            message_delays: _,
            reader: _,
            final_hash: _,
        } = self;
        if !visibility.allows(Fact::Chart) {
            *plot = None;
        }
    }
}

/// Returns the timeline that may be shown. The full timeline's end reveals the length of the run,
/// and its compressed stretches reveal when faults act.
pub(crate) fn shown_timeline(timeline: &Timeline, visibility: Visibility, now: Time) -> Timeline {
    if !visibility.allows(Fact::Future) {
        Timeline::linear(now)
    } else if visibility.allows(Fact::Faults) {
        timeline.clone()
    } else {
        Timeline::linear(timeline.end())
    }
}

/// Hides the start time of a phase that has not begun yet.
fn without_future_start(mut state: PhaseState) -> PhaseState {
    if state.progress == PhaseProgress::Ahead {
        state.start = None;
    }
    state
}
