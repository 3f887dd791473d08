//! Decides what a screen reader hears about the run.
//!
//! The page has one live region, and a screen reader speaks whenever its text changes. Captions can
//! change much faster than speech, so they are rate-limited. User actions, violations and an
//! author's notes are announced at once.
//!
//! After a change of the run, the captions are silent, and only the result is announced.

use crate::state::State;
use crate::state::features::outcome;
use crate::state::follow;
use crate::view::shown_bound;
use quorumscope_engine::t;
use quorumscope_explain::narrator::{Line, Tone};
use quorumscope_session::visibility::Fact;
use std::rc::Rc;

/// The minimum interval between announcements during playback, in milliseconds.
const PLAYING_INTERVAL_MS: f64 = 4_000.0;
/// The minimum interval between announcements while paused, in milliseconds.
const PAUSED_INTERVAL_MS: f64 = 100.0;

/// The state of the screen-reader live region.
#[derive(Default)]
pub(crate) struct Announcer {
    text: Rc<str>,
    /// The wall time of the last announcement, in milliseconds. `None` before the first
    /// announcement.
    at: Option<f64>,
    is_pending: bool,
    /// The description of a user action that has not been announced yet.
    user_action: Option<String>,
    /// Whether the last announcement was of a user action, and the run has not moved since.
    is_pinned: bool,
    /// Whether captions and violations are spoken. This is true after Play or a step, until the
    /// next change or result.
    narrates: bool,
    /// The result that was announced, for as long as the page shows it.
    result: String,
    /// The author's note that is shown. Empty if there is none.
    authors_note: String,
}

impl Announcer {
    /// Returns the live region's text.
    pub(crate) fn text(&self) -> &Rc<str> {
        &self.text
    }

    /// Returns whether an announcement is waiting until enough time has passed.
    pub(crate) fn is_pending(&self) -> bool {
        self.is_pending || self.user_action.is_some()
    }

    /// Queues a user action as the next announcement.
    pub(crate) fn queue_user_action(&mut self, action: String) {
        self.user_action = Some(action);
    }

    /// Lets captions replace the announcement again, after the run has moved.
    pub(crate) fn unpin(&mut self) {
        (self.is_pinned, self.narrates) = (false, true);
    }

    /// Silences the announcements until the run has a result.
    pub(crate) fn await_result(&mut self) {
        (self.narrates, self.is_pending, self.user_action) = (false, false, None);
        // Clear the text, because a live region speaks only if its text changes, and the result may
        // be the same again.
        self.text = "".into();
        self.forget_result();
    }

    /// Lets the same result be announced again.
    pub(crate) fn forget_result(&mut self) {
        self.result.clear();
    }

    /// Queues a result, unless it has already been announced. No caption is announced after it.
    pub(crate) fn queue_result(&mut self, result: String) {
        if result != self.result {
            let action = self.user_action.take().unwrap_or_default();
            self.user_action = Some(format!("{action} {result}"));
            (self.result, self.narrates) = (result, false);
        }
    }

    /// Announces a queued user action and new violations at once. Returns whether there were any.
    pub(crate) fn announce_urgent(&mut self, wall: f64, violations: &str) -> bool {
        let action = self.user_action.take();
        let violations = if self.narrates { violations } else { "" };
        let text = [action.as_deref().unwrap_or_default(), violations].join(" ");
        if text.trim().is_empty() {
            return false;
        }
        self.interrupt(wall, text.trim().into());
        self.is_pinned = action.is_some();
        true
    }

    /// Announces an author's note once, when it appears. Returns whether a note is shown.
    pub(crate) fn announce_note(&mut self, wall: f64, text: String) -> bool {
        let is_shown = !text.is_empty();
        if is_shown && text != self.authors_note {
            self.interrupt(wall, text.clone());
        }
        self.authors_note = text;
        self.is_pending &= !is_shown;
        is_shown
    }

    /// Announces `text` at once.
    pub(crate) fn interrupt(&mut self, wall: f64, text: String) {
        (self.is_pending, self.is_pinned) = (false, false);
        self.text = text.into();
        self.at = Some(wall);
    }

    /// Announces a caption once enough time has passed, unless the last announcement contained it.
    pub(crate) fn announce_caption(&mut self, wall: f64, playing: bool, text: String) {
        // Every text contains the empty string, so a change to an empty caption needs its own test.
        self.is_pending = !self.text.contains(&text) || text.is_empty() != self.text.is_empty();
        let interval = if playing || self.is_pinned {
            PLAYING_INTERVAL_MS
        } else {
            PAUSED_INTERVAL_MS
        };
        let is_due = self.at.is_none_or(|at| wall - at >= interval || wall < at);
        if self.is_pending && is_due {
            self.interrupt(wall, text);
        }
    }
}

/// Makes this frame's announcement. User actions and violations come first, then an author's notes,
/// and then a Byzantine node's question or the caption.
pub(crate) fn announce(state: &mut State, wall: f64) {
    let violations = new_violations(state);
    if state.narration.announcer.announce_urgent(wall, &violations) {
        return;
    }
    let question =
        crate::narration::puppet::question(state.view.pending_choices(), &state.view.scenario);
    let notes = state.view.shown_notes().iter();
    let notes: Vec<String> = notes
        .map(|note| format!("{}: {}", t!("Author's note"), note.text))
        .collect();
    if state
        .narration
        .announcer
        .announce_note(wall, notes.join(" "))
        && question.is_none()
    {
        return;
    }
    if question.is_none() && !state.narration.announcer.narrates && !is_caption_result(state) {
        state.narration.announcer.is_pending = false;
        return;
    }
    let caption = || state.view.caption.as_ref().map(|line| spoken_text(line));
    let text = question.or_else(caption).unwrap_or_default();
    state
        .narration
        .announcer
        .announce_caption(wall, state.playback.is_playing(), text);
}

/// Returns whether the caption must serve as the result, because the run has stopped at an end that
/// no reason or lesson will explain.
fn is_caption_result(state: &State) -> bool {
    let view = &state.view;
    let is_explanation_coming = follow::may_jump(state)
        || state.track.features.outcomes.is_working()
        || view.can_explain()
            && outcome::needs_outcome(state)
            && !outcome::is_outcome_costly(state);
    let is_explained =
        is_explanation_coming || view.explanation.is_some() || view.ui.place.study.is_some();
    view.is_over() && !view.clock.playing && !is_explained
}

/// Returns a sentence that says whether the bound on the main settings holds. The sentence is empty
/// if there is no bound to tell.
pub(crate) fn spoken_bound(state: &State) -> String {
    if !state.ui.allows(Fact::Faults) || !state.ui.allows(Fact::Future) {
        return String::new();
    }
    let bound = shown_bound(&state.track.session.reader(), &state.ui);
    bound.map_or_else(String::new, |bound| {
        format!("{}.", bound.description.trim_end_matches('.'))
    })
}

/// Describes the violations since the last announcement.
fn new_violations(state: &mut State) -> String {
    let violations = state.track.features.captions.take_new_violations();
    let texts: Vec<String> = violations
        .iter()
        .map(|violation| spoken_text(&violation.line))
        .collect();
    state.track.present.names().sentence(&texts.join(" "))
}

/// Returns the screen-reader text of a narration line. For a violation, the text includes the
/// reason.
fn spoken_text(line: &Line) -> String {
    match (&line.why, line.tone) {
        (Some(why), Tone::Violation) => format!("{} {why}", line.titled()),
        _ => line.titled(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_step_right_after_an_announcement_is_announced_too() {
        let mut announcer = Announcer::default();
        announcer.announce_caption(1_000.0, false, "First.".into());
        announcer.announce_caption(1_030.0, false, "Second.".into());
        assert_eq!(&**announcer.text(), "First.");
        assert!(announcer.is_pending(), "frames go on until it is said");
        announcer.announce_caption(1_120.0, false, "Second.".into());
        assert_eq!(
            (&**announcer.text(), announcer.is_pending()),
            ("Second.", false)
        );
    }

    #[test]
    fn playback_is_throttled_but_a_violation_is_not() {
        let mut announcer = Announcer::default();
        announcer.announce_caption(0.0, true, "First.".into());
        announcer.announce_caption(3_000.0, true, "Second.".into());
        assert_eq!(&**announcer.text(), "First.");
        announcer.interrupt(3_100.0, "A promise is broken.".into());
        announcer.announce_caption(3_200.0, false, "A promise is broken.".into());
        assert_eq!(&**announcer.text(), "A promise is broken.");
        assert!(!announcer.is_pending(), "it was said");
    }

    #[test]
    fn a_user_action_is_announced_at_once_and_not_interrupted() {
        let mut announcer = Announcer::default();
        announcer.queue_user_action("Undone: replica 2 crashes.".into());
        assert!(announcer.is_pending(), "a frame comes for it");
        assert!(announcer.announce_urgent(1_000.0, ""));
        announcer.announce_caption(1_500.0, false, "Replica 1 receives.".into());
        assert_eq!(&**announcer.text(), "Undone: replica 2 crashes.");
        announcer.unpin();
        announcer.announce_caption(1_600.0, false, "Replica 1 receives.".into());
        assert_eq!(&**announcer.text(), "Replica 1 receives.");
        assert!(!announcer.announce_urgent(1_700.0, ""));
    }

    #[test]
    fn an_empty_caption_clears_the_announcement() {
        let mut announcer = Announcer::default();
        announcer.announce_caption(0.0, false, "First.".into());
        announcer.announce_caption(200.0, false, String::new());
        assert_eq!((&**announcer.text(), announcer.is_pending()), ("", false));
    }
}
