//! Text that accompanies the run in every page: announcements and the author's notes.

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
    /// The captions that playback has waited for, by their topics.
    pub(crate) awaited_topics: Vec<quorumscope_explain::narrator::Topic>,
}
