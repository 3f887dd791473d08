//! Chooses the caption and the announcements for screen readers.

use crate::narration::conclusion::conclusion;
use crate::narration::narrator::caption::Violation;
use crate::narration::narrator::{Line, Tone};
use crate::state::track::CaptionOptions;
use crate::state::{Controller, Signal, State};
use quorumscope_core::t;
use std::rc::Rc;

/// Chooses the caption.
pub struct Captions;

impl Controller for Captions {
    fn on(&self, state: &mut State, signal: Signal<'_>) {
        if let Signal::Refreshing = signal {
            state.derived.violations = state.update_caption();
            state.derived.harmless = state.no_effect_caption();
            state.derived.conclusion = state.conclusion();
        }
    }
}

impl State {
    /// Chooses the caption, and returns the violations so far.
    pub(crate) fn update_caption(&mut self) -> Rc<[Violation]> {
        self.track.update_caption(&CaptionOptions {
            level: self.ui.preferences.level,
            viewpoint: self.ui.selection.viewpoint,
            playing: self.playback.playing,
            stepped: self.player.stepped,
            injected_at: self
                .edits
                .injected_at
                .filter(|at| self.track.session.now() <= *at),
            wall: self.rendered_at,
        })
    }

    /// The outcome, once the run has ended or only repeats itself. A step or an action that the user
    /// has just made keeps its own caption.
    fn conclusion(&self) -> Option<Line> {
        let (track, ui) = (&self.track, &self.ui);
        let (present, now) = (&track.present, track.session.now());
        let is_over = present.ended || track.steady_since().is_some_and(|since| now >= since);
        let is_hidden =
            ui.selection.viewpoint.is_some() || track.session.hides_faults() || ui.hides_future();
        let is_asking = present.awaited.iter().any(|it| it.transit.sent == now);
        let is_users = self.player.stepped || self.edits.injected_at == Some(now);
        (is_over && present.events > 0 && !(is_hidden || is_asking || is_users))
            .then(|| track.session.reader().with_world(conclusion))
    }

    /// Announces the caption to screen readers, throttled; user actions and violations at once.
    pub(crate) fn announce(&mut self, wall: f64) {
        let violations = self.new_violations();
        if self.narration.announcer.announce_urgent(wall, &violations) {
            return;
        }
        let question =
            crate::narration::puppet::question(self.view.pending_choices(), &self.view.scenario);
        let notes = self.view.shown_notes().iter();
        let notes: Vec<String> = notes
            .map(|note| format!("{}: {}", t!("Author's note"), note.text))
            .collect();
        if self
            .narration
            .announcer
            .announce_note(wall, notes.join(" "))
            && question.is_none()
        {
            return;
        }
        let caption = || self.view.caption.as_ref().map(|line| spoken_text(line));
        let text = question.or_else(caption).unwrap_or_default();
        self.narration
            .announcer
            .announce_caption(wall, self.playback.playing, text);
    }

    /// Describes the violations since the last announcement.
    fn new_violations(&mut self) -> String {
        let violations = &self.view.violations;
        let unannounced = violations.get(self.track.announced_violations..);
        let texts = unannounced.unwrap_or_default().iter();
        let texts: Vec<String> = texts
            .map(|violation| spoken_text(&violation.line))
            .collect();
        self.track.announced_violations = violations.len();
        texts.join(" ")
    }
}

/// The screen-reader text of a narration line. For a violation, it includes the reason.
fn spoken_text(line: &Line) -> String {
    match (&line.why, line.tone) {
        (Some(why), Tone::Violation) => format!("{} {why}", line.text),
        _ => line.text.clone(),
    }
}
