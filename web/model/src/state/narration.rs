//! Holds the text that accompanies the run on every kind of page: screen-reader announcements and
//! the author's notes.

pub(crate) mod announcer;
pub(crate) mod notes;

use announcer::Announcer;
use notes::Notes;

/// The text that accompanies the run.
#[derive(Default)]
pub(crate) struct NarrationState {
    /// Announcements for screen readers.
    pub(crate) announcer: Announcer,
    /// The author's notes.
    pub(crate) notes: Notes,
    /// The topics of the captions for which playback has already waited.
    pub(crate) awaited_topics: Vec<quorumscope_explain::narrator::Topic>,
}
