//! Exports a figure at a target size, such as a slide or a column.
//!
//! If the figure would be unreadable at that size, the export is refused. The refusal suggests the
//! longest time range with the same start that does fit, found by binary search.

use crate::formats::{exam, latex, space_time};
use crate::{Format, Size, Stretch, Way, warning};
use quorumscope_engine::base::problem::Problem;
use quorumscope_engine::base::time::Time;
use quorumscope_engine::t;
use quorumscope_engine::world::World;

/// An exported file.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Exported {
    /// The contents of the file.
    pub text: String,
    /// Warnings for the author, for example about a symbol that pdflatex lacks.
    pub warnings: Vec<String>,
}

/// Why nothing was exported.
#[derive(Clone, Debug)]
#[non_exhaustive]
pub struct Refusal {
    /// The reason.
    pub problem: Problem,
    /// If the figure is unreadable at its size, a time range with the same start that would be
    /// readable.
    pub fitting: Option<Stretch>,
}

impl From<Problem> for Refusal {
    fn from(problem: Problem) -> Self {
        Self {
            problem,
            fitting: None,
        }
    }
}

impl From<String> for Exported {
    fn from(text: String) -> Self {
        Self {
            text,
            warnings: Vec::new(),
        }
    }
}

/// A function that writes a figure at a given size, or at its natural size for `None`.
type Writer = fn(&dyn World, Stretch, Option<Size>) -> Result<Exported, Refusal>;

fn writer(format: &Format) -> Option<Writer> {
    let mut writers = space_time::WRITERS.iter().chain(exam::WRITERS);
    writers
        .find(|writer| writer.0 == format.name)
        .map(|writer| writer.1)
}

/// The writers of the formats that take a size, each with the format's name.
pub(crate) type Writers = &'static [(&'static str, Writer)];

impl Format {
    /// Returns whether this format is a figure that takes a [`Size`].
    #[must_use]
    pub fn takes_size(&self) -> bool {
        writer(self).is_some()
    }
}

/// Like [`export`](crate::export), but fits a figure to a size, and returns the warnings too. Other
/// formats ignore the size.
///
/// # Errors
/// Also fails if the figure is not readable at that size.
pub fn export_at(
    format: &Format,
    world: &dyn World,
    stretch: Stretch,
    size: Option<Size>,
) -> Result<Exported, Refusal> {
    stretch.check()?;
    let mut file = match (writer(format), format.write) {
        (Some(write), Way::Whole(_)) => write(world, stretch.known(world), size)?,
        _ => crate::export(format, world, stretch)?.into(),
    };
    file.warnings.extend(warning(format, world.scenario()));
    if format.extension == "tex" {
        file.warnings.extend(latex::warning(&file.text));
    }
    Ok(file)
}

/// Reduces the result of a [`Writer`] to its text or its problem, for a figure at its natural size.
pub(crate) fn text_of(written: Result<Exported, Refusal>) -> Result<String, Problem> {
    written
        .map(|file| file.text)
        .map_err(|refusal| refusal.problem)
}

/// Refuses a time range that is not readable at a size, and searches for a shorter one that `fits`.
///
/// `instants` are the ascending times in the range at which the figure grows.
pub(crate) fn refuse(
    size: Size,
    stretch: Stretch,
    instants: &[Time],
    fits: &mut dyn FnMut(Stretch) -> bool,
) -> Refusal {
    // Whole milliseconds are easier to type.
    let rounded = |at: &Time| Time(at.0.div_ceil(1000) * 1000);
    let mut ends = Vec::from_iter(instants.iter().map(rounded));
    ends.dedup();
    ends.retain(|to| stretch.from < *to && *to < stretch.to);
    // Find the latest end that fits, by binary search.
    let mut candidates = &ends[..];
    let mut fitting = None;
    while let Some(&to) = candidates.get(candidates.len() / 2) {
        let shorter = Stretch { to, ..stretch };
        if fits(shorter) {
            (candidates, fitting) = (&candidates[candidates.len() / 2 + 1..], Some(shorter));
        } else {
            candidates = &candidates[..candidates.len() / 2];
        }
    }
    let advice = match fitting {
        Some(Stretch { from, to }) => t!("The time range from {from} to {to} fits.", from, to),
        None => {
            t!("No time range with this start fits: choose another start, fewer nodes or no size.")
                .into()
        }
    };
    Refusal {
        problem: Problem::new("size", format!("{} {advice}", size.too_small())),
        fitting,
    }
}
