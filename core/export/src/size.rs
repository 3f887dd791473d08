//! The target sizes of figures.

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

    /// Its name on the command line.
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Self::Slide => "slide",
            Self::Column => "column",
        }
    }

    /// The size of this name.
    #[must_use]
    pub fn find(name: &str) -> Option<Self> {
        Self::ALL.iter().copied().find(|size| size.name() == name)
    }

    /// The width and the greatest height, in CSS pixels, of which 96 make an inch.
    #[must_use]
    pub const fn pixels(self) -> (f64, f64) {
        match self {
            Self::Slide => (1280.0, 720.0),
            Self::Column => (435.0, 718.0),
        }
    }

    /// The least font size, in CSS pixels.
    #[must_use]
    pub const fn least_type(self) -> f64 {
        match self {
            Self::Slide => 16.0,
            Self::Column => 7.0 / 0.75,
        }
    }

    /// The length of one of those pixels in LaTeX, in PostScript points. A slide fills the width of
    /// the text in a Beamer frame of 16 by 9, which is 140 mm.
    pub(crate) const fn points_per_pixel(self) -> f64 {
        match self {
            Self::Slide => 0.3095,
            Self::Column => 0.75,
        }
    }

    /// Says that a figure is not readable at this size.
    pub(crate) fn too_small(self) -> &'static str {
        match self {
            Self::Slide => t!("The figure is not readable on a slide."),
            Self::Column => t!("The figure is not readable in an A4 column."),
        }
    }
}
