//! Text that accompanies the run: captions, announcements and the tour.

pub(crate) mod announcer;
pub(crate) mod captions;
pub(crate) mod notes;
pub(crate) mod tour;

pub use captions::Captions;
pub use tour::TourGuide;
