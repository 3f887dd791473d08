//! The stage and what surrounds it: caption, legend, context menu and playback controls.

pub(crate) mod caption;
pub(crate) mod legend;
pub(crate) mod note;
pub(crate) mod phase_bar;
pub(crate) mod ring;
pub(crate) mod transport;
