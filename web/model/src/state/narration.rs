//! Text that accompanies the run: captions, announcements and the author's notes.

pub(crate) mod announcer;
pub(crate) mod captions;
pub(crate) mod notes;

pub use captions::Captions;
