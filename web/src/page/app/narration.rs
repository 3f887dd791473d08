//! Text that accompanies the run: captions, announcements and the tour.

pub(super) mod announcer;
pub(super) mod captions;
pub(super) mod notes;
pub(super) mod tour;
