//! The static pages that a published site has beside the simulator, apart from the primer.

use quorumscope_engine::text;

/// A part of the site that the search can lead to. A site may lack either part.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Companion {
    /// The gallery, which has a figure of every preset.
    Figures,
    /// The manual.
    Manual,
}

impl Companion {
    pub(super) const ALL: [Self; 2] = [Self::Figures, Self::Manual];

    /// Returns the English title.
    #[must_use]
    pub const fn title(self) -> &'static str {
        match self {
            Self::Figures => text!("Gallery of figures"),
            Self::Manual => text!("Manual"),
        }
    }

    /// Returns the English description.
    #[must_use]
    pub const fn description(self) -> &'static str {
        match self {
            Self::Figures => text!("Every scenario as a figure for your slides and lecture notes."),
            Self::Manual => {
                text!("Guides for students and lecturers, and the rules of each system.")
            }
        }
    }

    /// Returns the other names that people search for, separated by commas.
    pub(super) const fn synonyms(self) -> &'static str {
        match self {
            Self::Figures => text!("gallery, figures, pictures, illustrations"),
            Self::Manual => text!("documentation, docs, handbook, user guide, reference"),
        }
    }
}
