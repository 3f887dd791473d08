//! Rate-limited announcements for screen readers.

use std::rc::Rc;

/// The least milliseconds between two announcements while time runs.
const PAUSE_PLAYING: f64 = 4_000.0;
/// The least milliseconds between two announcements while it stands still.
const PAUSE_STILL: f64 = 100.0;

/// What was announced last, and what waits for its turn.
#[derive(Default)]
pub(crate) struct Announcer {
    text: Rc<str>,
    /// Wall time of the last announcement, in milliseconds; none so far if absent.
    at: Option<f64>,
    waits: bool,
    /// What somebody did to the run, until it is announced.
    deed: Option<String>,
    /// The last announcement told of a deed, and time was not moved since.
    firm: bool,
    /// The author's note that is shown; empty if there is none.
    authors_note: String,
}

impl Announcer {
    /// What is announced.
    pub(crate) fn text(&self) -> &Rc<str> {
        &self.text
    }

    /// Whether something is still to be announced, when enough time has passed.
    pub(crate) fn waits(&self) -> bool {
        self.waits || self.deed.is_some()
    }

    /// What somebody did to the run is the next to be announced, and stays until it was heard.
    pub(crate) fn note(&mut self, annotation: String) {
        self.deed = Some(annotation);
    }

    /// Time was moved: whatever was announced was heard.
    pub(crate) fn heard(&mut self) {
        self.firm = false;
    }

    /// Announces what was done, and what broke: at once; true if there was anything.
    pub(crate) fn tell_news(&mut self, wall: f64, breaks: &str) -> bool {
        let annotation = self.deed.take();
        let says = [annotation.as_deref().unwrap_or_default(), breaks].join(" ");
        if says.trim().is_empty() {
            return false;
        }
        self.interrupt(wall, says.trim().into());
        self.firm = annotation.is_some();
        true
    }

    /// Announces an author's note once, as it appears; true while one is shown.
    pub(crate) fn tell_note(&mut self, wall: f64, text: String) -> bool {
        let shown = !text.is_empty();
        if shown && text != self.authors_note {
            self.interrupt(wall, text.clone());
        }
        self.authors_note = text;
        self.waits &= !shown;
        shown
    }

    /// Announces something at once.
    pub(crate) fn interrupt(&mut self, wall: f64, text: String) {
        (self.waits, self.firm) = (false, false);
        self.text = text.into();
        self.at = Some(wall);
    }

    /// Announces what the caption says, or lets it wait; what was said in the last announcement is not said again.
    pub(crate) fn tell(&mut self, wall: f64, playing: bool, text: String) {
        self.waits = !self.text.contains(&text) || text.is_empty() != self.text.is_empty();
        let pause = match playing || self.firm {
            true => PAUSE_PLAYING,
            false => PAUSE_STILL,
        };
        let may = self.at.is_none_or(|at| wall - at >= pause || wall < at);
        if self.waits && may {
            self.interrupt(wall, text);
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_step_right_after_an_announcement_is_announced_too() {
        let mut announcer = Announcer::default();
        announcer.tell(1_000.0, false, "First.".into());
        announcer.tell(1_030.0, false, "Second.".into());
        assert_eq!(&**announcer.text(), "First.");
        assert!(announcer.waits(), "frames go on until it is said");
        announcer.tell(1_120.0, false, "Second.".into());
        assert_eq!((&**announcer.text(), announcer.waits()), ("Second.", false));
    }

    #[test]
    fn what_runs_is_told_at_a_slower_pace_and_a_break_at_once() {
        let mut announcer = Announcer::default();
        announcer.tell(0.0, true, "First.".into());
        announcer.tell(3_000.0, true, "Second.".into());
        assert_eq!(&**announcer.text(), "First.");
        announcer.interrupt(3_100.0, "A promise is broken.".into());
        announcer.tell(3_200.0, false, "A promise is broken.".into());
        assert_eq!(&**announcer.text(), "A promise is broken.");
        assert!(!announcer.waits(), "it was said");
    }

    #[test]
    fn what_somebody_did_is_announced_at_once_and_heard_to_its_end() {
        let mut announcer = Announcer::default();
        announcer.note("Undone: replica 2 crashes.".into());
        assert!(announcer.waits(), "a frame comes for it");
        assert!(announcer.tell_news(1_000.0, ""));
        announcer.tell(1_500.0, false, "Replica 1 receives.".into());
        assert_eq!(&**announcer.text(), "Undone: replica 2 crashes.");
        announcer.heard();
        announcer.tell(1_600.0, false, "Replica 1 receives.".into());
        assert_eq!(&**announcer.text(), "Replica 1 receives.");
        assert!(!announcer.tell_news(1_700.0, ""));
    }

    #[test]
    fn nothing_to_say_empties_it() {
        let mut announcer = Announcer::default();
        announcer.tell(0.0, false, "First.".into());
        announcer.tell(200.0, false, String::new());
        assert_eq!((&**announcer.text(), announcer.waits()), ("", false));
    }
}
