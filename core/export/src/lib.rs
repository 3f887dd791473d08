//! Export and import of runs: file formats, reports, links and recorded traces.
//!
//! Each format is a file in `formats/` and an entry in [`ALL`]. Every export is a pure
//! function of the event log and a time range, so the page and the command line write the same
//! bytes. All diagrams are written from one description, in `diagram.rs`.
//!
//! This crate is internal: programs use `quorumscope_core`.

use quorumscope_engine::base::problem::Problem;
use quorumscope_engine::base::time::Time;
use quorumscope_engine::fault::names;
use quorumscope_engine::model::spec::Spec;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::trace::Event;
use quorumscope_engine::world::World;

pub mod critical_path;
mod diagram;
pub mod exercise;
mod fitting;

mod formats;
pub mod link;
pub mod recorded;
mod size;
pub mod source;
pub mod sweep;
pub mod trace_json;
mod values;
mod writing;
pub mod yaml;

pub use fitting::{Exported, Refusal, export_at};
pub use formats::FONT;
pub use formats::csv::{inert, text_cell};
pub use formats::space_time::escape;
pub use quorumscope_explain::report;
pub use size::Size;
pub use writing::{Piece, Writing};

/// Every format: those of [`NAMES`], [`LOGICAL_NAMES`] and [`CLIENT_NAMES`], in that order.
pub const ALL: &[&Format] = &[
    &formats::space_time::SVG,
    &formats::space_time::STAMPS,
    &formats::mermaid::MERMAID,
    &formats::space_time::TIKZ,
    &formats::events_csv::EVENTS_CSV,
    &formats::events_jsonl::EVENTS_JSONL,
    &formats::metrics_csv::METRICS_CSV,
    &formats::metrics_json::METRICS_JSON,
    &formats::charts_csv::CHARTS_CSV,
    &formats::shiviz::SHIVIZ,
    &formats::trace::TRACE,
    &formats::scenario::SCENARIO,
    &formats::exam::EXAM_SVG,
    &formats::exam::SOLUTION_SVG,
    &formats::exam::EXAM_TIKZ,
    &formats::exam::SOLUTION_TIKZ,
    &formats::stamps_csv::STAMPS_CSV,
    &formats::critical_path_csv::CRITICAL_PATH_CSV,
];

/// The names of the formats that every system supports, for callers that do not need the writers.
pub const NAMES: &[&str] = &[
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

/// The names of the formats that need a system with logical clocks.
pub const LOGICAL_NAMES: &[&str] = &[
    "exam-svg",
    "solution-svg",
    "exam-tikz",
    "solution-tikz",
    "stamps-csv",
];

/// The names of the formats that need a system with clients.
pub const CLIENT_NAMES: &[&str] = &["critical-path-csv"];

/// Whether runs of a system can be exported in the format of this name.
#[must_use]
pub fn supports(spec: &Spec, format: &str) -> bool {
    if CLIENT_NAMES.contains(&format) {
        return spec.roles.iter().any(|role| role.issues_requests);
    }
    spec.uses.events || !LOGICAL_NAMES.contains(&format)
}

/// Returns a warning if exporting this scenario in this format is probably a mistake.
#[must_use]
pub fn warning(format: &Format, scenario: &Scenario) -> Option<String> {
    let has_scripted_events =
        (scenario.script.iter()).any(|action| action.fault.name == names::EVENT);
    let count = scenario
        .settings
        .number("events")
        .filter(|count| *count > 0)?;
    (has_scripted_events && LOGICAL_NAMES.contains(&format.name)).then(|| {
        format!(
            "besides the events of the script, each node generates {count} at random: \
             set settings.events to 0 to export only the scripted ones"
        )
    })
}

/// Returns the format with this name, including the variants for exercises.
#[must_use]
pub fn find(name: &str) -> Option<&'static Format> {
    let mut formats = ALL.iter().copied().chain(exercise::FORMATS);
    formats.find(|format| format.name == name)
}

/// A file format for a run, or for a time range of it.
#[derive(Clone, Copy, Debug)]
pub struct Format {
    /// The format's name on the command line.
    pub name: &'static str,
    /// A title for menus.
    pub title: &'static str,
    /// A one-sentence description of what the format is for.
    pub description: &'static str,
    /// The MIME type of the file.
    pub mime: &'static str,
    /// The file name extension, without the dot.
    pub extension: &'static str,
    /// The functions that write the format.
    pub write: Way,
}

/// How a format is written.
#[derive(Clone, Copy, Debug)]
pub enum Way {
    /// The file is written all at once. The writer rejects a time range that is too long.
    Whole(fn(&dyn World, Stretch) -> Result<String, Problem>),
    /// The file is streamed, without a size limit. The first function writes the header, and the
    /// second writes each event's line.
    Lines(fn(&dyn World) -> String, fn(&Event, &Spec) -> String),
}

/// A time range of a run, inclusive at both ends.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Stretch {
    /// The start of the time range.
    pub from: Time,
    /// The last instant of the time range.
    pub to: Time,
}

impl Stretch {
    /// The whole run.
    pub const ALL: Self = Self {
        from: Time::ZERO,
        to: Time::NEVER,
    };

    /// Whether the range contains `at`.
    #[must_use]
    pub fn holds(self, at: Time) -> bool {
        self.from <= at && at <= self.to
    }

    /// Rejects a range that ends before it begins.
    fn check(self) -> Result<(), Problem> {
        if self.from <= self.to {
            return Ok(());
        }
        let from = self.from;
        let to = self.to;
        let message = format!("must not end ({to}) before it begins ({from})");
        Err(Problem::new("span", message))
    }

    /// Clamps the range to the part that has been simulated, which ends at the last event or the
    /// current time.
    fn known(self, world: &dyn World) -> Self {
        let last_event = world.event_log().events.last();
        let simulated_until = last_event
            .map_or(Time::ZERO, |event| event.at)
            .max(world.now());
        Self {
            from: self.from.min(simulated_until),
            to: self
                .to
                .min(simulated_until)
                .max(self.from.min(simulated_until)),
        }
    }
}

/// Exports a time range of a run that was recorded from its start.
///
/// # Errors
/// Fails if the range is reversed, is too long for the format, or needs events that were evicted,
/// and if the system does not support the format.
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

/// Fails if there are more than `most` items, and says where the range would have to end.
/// `instants` holds the time of each item, and `what` names the items.
fn at_most(most: usize, what: &str, instants: &[Time], stretch: Stretch) -> Result<(), Problem> {
    if instants.len() <= most {
        return Ok(());
    }
    let mut instants = instants.to_vec();
    // Find the time of the first item beyond the limit, without sorting the whole list.
    let (_, &mut first_too_many, _) = instants.select_nth_unstable(most);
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
