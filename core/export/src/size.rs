//! The target sizes of exported figures, each with its dimensions and its smallest readable font.

use quorumscope_engine::t;

/// The space that a figure must fit into.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Size {
    /// A slide of 1280 by 720 pixels, with type of at least 16 pixels.
    Slide,
    /// The text of an A4 page: 115 mm wide and up to 190 mm high, with type of at least 7 points.
    Column,
}

impl Size {
    /// All sizes.
    pub const ALL: &[Self] = &[Self::Slide, Self::Column];

    /// Returns the name of this size on the command line.
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Self::Slide => "slide",
            Self::Column => "column",
        }
    }

    /// Returns the size with this name.
    #[must_use]
    pub fn find(name: &str) -> Option<Self> {
        Self::ALL.iter().copied().find(|size| size.name() == name)
    }

    /// Returns the width and the maximum height in CSS pixels, of which 96 make an inch.
    #[must_use]
    pub const fn pixels(self) -> (f64, f64) {
        match self {
            Self::Slide => (1280.0, 720.0),
            Self::Column => (435.0, 718.0),
        }
    }

    /// Returns the minimum font size, in CSS pixels.
    #[must_use]
    pub const fn least_type(self) -> f64 {
        match self {
            Self::Slide => 16.0,
            Self::Column => 7.0 / 0.75,
        }
    }

    /// Returns the length of one pixel in LaTeX, in PostScript points. A slide fills the text width
    /// of a 16:9 Beamer frame, which is 140 mm.
    pub(crate) const fn points_per_pixel(self) -> f64 {
        match self {
            Self::Slide => 0.3095,
            Self::Column => 0.75,
        }
    }

    /// Returns the message that a figure is not readable at this size.
    pub(crate) fn too_small(self) -> &'static str {
        match self {
            Self::Slide => t!("The figure is not readable on a slide."),
            Self::Column => t!("The figure is not readable in an A4 column."),
        }
    }
}
