//! Presets: named scenarios, each with a description and an expected outcome that a test checks.

use crate::scenario::Scenario;
pub use crate::trace::DropReason;

/// Defines a system's `presets` module, which the system's build script generates from the files in
/// `presets/`.
///
/// The module has a constant for each preset, the list `ALL` in the order of the gallery, and the
/// presets' `POINTS`.
#[macro_export]
macro_rules! include_presets {
    () => {
        mod presets {
            use $crate::declarations::{point::*, preset::*};
            include!(concat!(env!("OUT_DIR"), "/presets.rs"));
        }
    };
}

/// A named scenario.
#[derive(Clone, Copy, Debug)]
pub struct Preset {
    /// The name of the preset in links.
    pub name: &'static str,
    /// A title for the gallery.
    pub title: &'static str,
    /// The section of the gallery in which the preset appears.
    pub chapter: Chapter,
    /// A description of one or two sentences.
    pub story: &'static str,
    /// What to watch for, in a line.
    pub watch: &'static str,
    /// The scenario document.
    pub document: &'static str,
    /// The name of a contrasting preset, which is safe where this one violates a property, or the
    /// reverse.
    pub counterpart: Option<&'static str>,
    /// The expected outcome.
    pub expects: Expect,
}

/// The chapters of the gallery.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Chapter {
    /// Fault-free operation.
    Normal,
    /// Nodes crash and restart.
    Crashes,
    /// Messages are lost.
    Omissions,
    /// Delays and timing failures.
    Timing,
    /// Network partitions.
    Partitions,
    /// Byzantine faults that the protocol tolerates.
    Byzantine,
    /// More faults than the protocol tolerates.
    BeyondTheBound,
}

impl Chapter {
    /// Returns the title of the chapter.
    #[must_use]
    pub const fn title(self) -> &'static str {
        match self {
            Self::Normal => "Normal operation",
            Self::Crashes => "Crash failures",
            Self::Omissions => "Omission failures",
            Self::Timing => "Timing and delays",
            Self::Partitions => "Network partitions",
            Self::Byzantine => "Byzantine faults, tolerated",
            Self::BeyondTheBound => "Beyond the guarantees",
        }
    }
}

/// The expected outcome of a preset, which a test checks.
#[derive(Clone, Copy, Debug)]
pub struct Expect {
    /// The properties that are violated; all others hold.
    pub breaks: &'static [&'static str],
    /// The minimum and maximum number of requests answered.
    pub answered: (usize, usize),
    /// The minimum and maximum view that correct replicas reach.
    pub view: (u32, u32),
    /// Drop reasons that must occur in the run; others may occur too.
    pub drops: &'static [DropReason],
}

impl Preset {
    /// Parses the preset's scenario.
    ///
    /// # Panics
    ///
    /// Panics if the document is invalid, or its system is not registered. [`Scenario::parse`]
    /// returns an error instead.
    #[must_use]
    pub fn scenario(&self) -> Scenario {
        Scenario::parse(self.document)
            .unwrap_or_else(|problem| panic!("invalid preset {}: {problem}", self.name))
    }
}
