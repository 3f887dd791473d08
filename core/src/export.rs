//! What leaves a recorded run as a file: one file for each format, and its line here.
//!
//! Every export is a pure function of what the chronicle holds and of a stretch
//! of time, so the page and the command line write the same bytes.

use crate::engine::base::problem::Problem;
use crate::engine::base::time::Time;
use crate::engine::model::spec::Spec;
use crate::engine::trace::Event;
use crate::engine::world::World;

pub mod foreign;
mod formats;
pub mod link;
pub mod recorded;
pub mod report;
pub mod trace_json;
mod writing;

pub use formats::space_time::escape;
pub use writing::{Piece, Writing};

/// Every format, in the order of menus.
pub const ALL: &[&Format] = &[
    &formats::space_time::SVG,
    &formats::space_time::STAMPS,
    &formats::mermaid::MERMAID,
    &formats::tikz::TIKZ,
    &formats::events_csv::EVENTS_CSV,
    &formats::events_jsonl::EVENTS_JSONL,
    &formats::metrics_csv::METRICS_CSV,
    &formats::metrics_json::METRICS_JSON,
    &formats::charts_csv::CHARTS_CSV,
    &formats::shiviz::SHIVIZ,
    &formats::trace::TRACE,
    &formats::scenario::SCENARIO,
];

/// The names of all formats, for those who do not write them.
pub const NAMES: [&str; 12] = [
    "svg",
    "svg-stamps",
    "mermaid",
    "tikz",
    "events-csv",
    "events-jsonl",
    "metrics-csv",
    "metrics-json",
    "charts-csv",
    "shiviz",
    "trace",
    "scenario",
];

/// The format of this name.
#[must_use]
pub fn find(name: &str) -> Option<&'static Format> {
    ALL.iter().copied().find(|format| format.name == name)
}

/// A form in which a run, or a stretch of it, can be handed on.
#[derive(Clone, Copy, Debug)]
pub struct Format {
    /// Its name on the command line.
    pub name: &'static str,
    /// A title for menus.
    pub title: &'static str,
    /// What it is good for, in a sentence.
    pub says: &'static str,
    /// Its MIME type.
    pub mime: &'static str,
    /// How the names of such files end.
    pub extension: &'static str,
    /// Writes it.
    pub write: Way,
}

/// How a format is written.
#[derive(Clone, Copy, Debug)]
pub enum Way {
    /// As a whole, which refuses a stretch that is too long.
    Whole(fn(&dyn World, Stretch) -> Result<String, Problem>),
    /// As many events as there are: what stands before them, and each of them.
    Lines(fn(&dyn World) -> String, fn(&Event, &Spec) -> String),
}

/// A stretch of a run, both ends included.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Stretch {
    /// Its first instant.
    pub from: Time,
    /// Its last.
    pub to: Time,
}

impl Stretch {
    /// From the beginning on, for ever.
    pub const ALL: Self = Self {
        from: Time::ZERO,
        to: Time::NEVER,
    };

    /// Whether an instant lies in it.
    #[must_use]
    pub fn holds(self, at: Time) -> bool {
        self.from <= at && at <= self.to
    }

    /// Refuses one that ends before it begins.
    fn check(self) -> Result<(), Problem> {
        if self.from <= self.to {
            return Ok(());
        }
        let (from, to) = (self.from, self.to);
        let message = format!("must not end ({to}) before it begins ({from})");
        Err(Problem::new("span", message))
    }

    /// The part of it of which something is known: up to the last event, or the present.
    fn known(self, world: &dyn World) -> Self {
        let last = world.event_log().events.last();
        let known = last.map_or(Time::ZERO, |event| event.at).max(world.now());
        Self {
            from: self.from.min(known),
            to: self.to.min(known).max(self.from.min(known)),
        }
    }
}

/// Writes a stretch of a run that was recorded from its beginning.
///
/// # Errors
/// Says in words if nothing was recorded, or if the stretch is too long for this format.
pub fn export(format: &Format, world: &dyn World, stretch: Stretch) -> Result<String, Problem> {
    stretch.check()?;
    match format.write {
        Way::Whole(write) => write(world, stretch.known(world)),
        Way::Lines(head, _) => {
            let mut lines = writing::lines::Lines::new(format, world.scenario());
            Ok(head(world) + &lines.more(world, stretch.known(world)))
        }
    }
}

/// Refuses more than a format can carry, and says how far it would reach.
fn at_most(most: usize, what: &str, instants: &[Time], stretch: Stretch) -> Result<(), Problem> {
    let Some(first_too_many) = instants.get(most) else {
        return Ok(());
    };
    let message = format!(
        "from {} to {} contains {} {what}, and at most {most} can be exported: end it before {}",
        stretch.from,
        stretch.to,
        instants.len(),
        first_too_many
    );
    Err(Problem::new("span", message))
}

#[cfg(test)]
mod tests;
