//! Renders the stage and what surrounds it: the caption, the legend, the phase bar and the playback
//! controls.

pub(crate) mod caption;
pub(crate) mod legend;
pub(crate) mod note;
pub(crate) mod phase_bar;
pub(crate) mod ring;
pub(crate) mod transport;
