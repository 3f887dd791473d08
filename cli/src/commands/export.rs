//! `quorumscope export`: writes a run, or a time range of it, as a diagram, a picture or data.
//!
//! Most formats cover a time range and are implemented by the export crate. Line-based formats
//! among them are streamed, and the others are built in memory. The submodules handle the remaining
//! formats: single pictures (`still`), a figure for a web page (`snippet`), and the map of cluster
//! sizes and traitors (`bound`).
//!
//! If the scenario comes from a link to an exercise, the export must not reveal the faults. The
//! command then uses a variant of the format that hides them, or refuses.

mod bound;
mod snippet;
mod still;

use super::input::{Input, refuse_exercise};
use super::limits::Limits;
use super::run::warnings;
use super::runner::Runner;
use super::{Outcome, print, style};
use bound::MapFormat;
use clap::builder::{PossibleValuesParser, TypedValueParser};
use quorumscope_engine::base::time::{Span, Time};
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::world::World;
use quorumscope_export::{
    self as export, Format, Piece, Refusal, Size, Stretch, Way, Writing, exercise,
};
use quorumscope_model::address::{self, link_view::LinkView};
use quorumscope_model::ui::BottomPanel;
use quorumscope_model::view::ReasonMode;
use std::io;
use std::process::ExitCode;
use still::Still;

#[derive(clap::Args)]
#[command(override_usage = "quorumscope export [OPTIONS] <FORMAT> <SCENARIO|--preset <NAME>>")]
pub(crate) struct Args {
    /// The file format
    #[arg(value_parser = named())]
    format: Target,
    #[command(flatten)]
    input: Input,
    /// Start of the time range, in milliseconds of simulated time
    #[arg(long, value_name = "MS", value_parser = instant, allow_negative_numbers = true)]
    from: Option<Time>,
    /// End of the time range, in milliseconds of simulated time
    #[arg(long, value_name = "MS", value_parser = instant, allow_negative_numbers = true)]
    to: Option<Time>,
    /// The moment that `stage-svg` or `figure-html` shows, in milliseconds of simulated time. The default is the moment in the link. If the link has none, `stage-svg` shows the end of the run, and `figure-html` shows the figure's key moment
    #[arg(long, value_name = "MS", value_parser = instant, allow_negative_numbers = true)]
    at: Option<Time>,
    /// Fit the picture to a slide or to an A4 column. If the picture does not fit, the command says which time range would
    #[arg(long, value_parser = sizes())]
    size: Option<Size>,
    /// For `figure-html`: the address of the Quorumscope page that runs the figure
    #[arg(long, value_name = "ADDRESS", value_parser = snippet::page)]
    page: Option<String>,
    #[command(flatten)]
    limits: Limits,
}

/// The kind of output that the chosen format produces.
#[derive(Clone, Copy)]
enum Target {
    /// A format that covers a time range of the run.
    Range(&'static Format),
    /// A picture without a time range.
    Still(Still),
    /// A figure for a web page.
    Snippet,
    /// The map that shows which cluster sizes (n) tolerate how many traitors (f).
    Map(MapFormat),
}

impl Target {
    /// Warns of the parts of a link's view that this picture cannot show.
    fn warn_of_unshown(self, view: &LinkView) {
        let (name, is_diagram) = match self {
            Self::Still(still) => (still.name(), false),
            Self::Range(format) if format.takes_size() => (format.name, true),
            Self::Range(_) | Self::Map(_) => return,
            Self::Snippet => (snippet::NAME, false),
        };
        let is_stage = matches!(self, Self::Still(Still::Stage));
        let is_story = matches!(self, Self::Still(Still::Story(_)));
        let is_snippet = matches!(self, Self::Snippet);
        let tabs = view.tabs;
        let is_reason = matches!(self, Self::Still(Still::Reason));
        let is_unshown_panel = |panel| {
            panel != BottomPanel::Hidden && !(is_diagram && panel == BottomPanel::SpaceTime)
        };
        let has_reason = view.rest.is_some() || tabs.reason == ReasonMode::Asked;
        // Each pair names a part of the link, and says whether this format omits that part.
        let parts = [
            ("moment", view.moment.is_some() && !is_stage && !is_snippet),
            ("selection", view.selected.is_some() && !is_stage),
            (
                "node's view",
                tabs.viewpoint.is_some() && !is_stage && !is_story,
            ),
            ("reason", has_reason && !is_reason && !is_story),
            ("comparison", view.comparison.is_some()),
            (
                "open panels",
                tabs.side.is_some() || tabs.bottom.is_some_and(is_unshown_panel),
            ),
            ("audit", tabs.witnesses.is_some()),
            ("zoom", tabs.zoom.is_some()),
            ("choice of timestamps", tabs.timestamps.is_some()),
            ("speed", view.speed.is_some() || view.by_events),
            (
                "language",
                view.language.is_some_and(|code| code != "en") && !is_snippet,
            ),
            ("dialog", view.sweep.is_some() || view.case.is_some()),
        ];
        let parts =
            Vec::from_iter(parts.iter().filter(|part| part.1).map(|part| part.0)).join(", ");
        if !parts.is_empty() {
            style::warn(&format!(
                "the format {name} does not show these parts of the link: {parts}"
            ));
        }
    }

    /// Returns the variant of this target that hides the faults if the link is an exercise, and
    /// otherwise the target itself. Fails for an exercise if there is no such variant.
    fn for_link(self, link: Option<&str>) -> Result<Self, String> {
        let (name, variant) = match self {
            _ if !link.is_some_and(exercise::is_requested) => return Ok(self),
            Self::Still(Still::Stage) => return Ok(Self::Still(Still::Exercise)),
            // The flag makes the story hide the faults.
            Self::Still(Still::Story(_)) => return Ok(Self::Still(Still::Story(true))),
            Self::Still(still) => (still.name(), None),
            Self::Snippet => (snippet::NAME, None),
            Self::Map(format) => (format.name(), None),
            Self::Range(format) => (format.name, exercise::variant_of(format.name)),
        };
        match variant.and_then(export::find) {
            Some(format) => Ok(Self::Range(format)),
            None => refuse_exercise(link, &format!("the format {name}")).map(|()| self),
        }
    }
}

/// Returns the argument parser for the name of a format.
fn named() -> impl TypedValueParser<Value = Target> {
    let names = export::ALL.iter().map(|format| format.name);
    let names = names.chain(Still::ALL.map(Still::name));
    let names = names.chain(MapFormat::ALL.map(MapFormat::name));
    PossibleValuesParser::new(names.chain([snippet::NAME])).try_map(|name| {
        if let Some(format) = MapFormat::ALL.into_iter().find(|map| map.name() == name) {
            return Ok(Target::Map(format));
        }
        if name == snippet::NAME {
            return Ok(Target::Snippet);
        }
        let still = Still::ALL.into_iter().find(|still| still.name() == name);
        let format = export::find(&name).map(Target::Range);
        format.or(still.map(Target::Still)).ok_or("unknown format")
    })
}

/// Returns the argument parser for `--size`.
pub(super) fn sizes() -> impl TypedValueParser<Value = Size> {
    let names = Size::ALL.iter().map(|size| size.name());
    PossibleValuesParser::new(names).try_map(|name| Size::find(&name).ok_or("unknown size"))
}

/// Formats a refusal, and suggests the options for a time range that fits, if there is one.
fn advice(refusal: &Refusal) -> String {
    match refusal.fitting {
        Some(Stretch { from, to }) => {
            let problem = &refusal.problem;
            let from = from.ms();
            let to = to.ms();
            format!("{problem} Use --from {from} --to {to}")
        }
        None => refusal.problem.to_string(),
    }
}

fn instant(text: &str) -> Result<Time, String> {
    let ms = text
        .parse()
        .map_err(|_| "must be a number of milliseconds")?;
    Ok(Time::ZERO + Span::try_from_ms(ms)?)
}

/// Warns about script actions that had no effect up to the end of the range, and about a range that
/// starts after the run has ended.
fn warn(world: &dyn World, format: &Format, Stretch { from, to }: Stretch) {
    if !format.is_exercise() {
        warnings::warn(world, to);
    }
    let end = world.now();
    if from > end {
        style::warn(&format!(
            "the time range is empty: --from is {from}, but the run ends at {end}"
        ));
    }
}

impl Args {
    pub(super) fn perform(self, allocated: fn() -> usize) -> Outcome {
        let stretch = Stretch {
            from: self.from.unwrap_or(Stretch::ALL.from),
            to: self.to.unwrap_or(Stretch::ALL.to),
        };
        let (scenario, link) = self.input.read_with_link()?;
        let runner = Runner::new(self.limits, allocated);
        self.warn_of_idle_flags();
        let target = self.format.for_link(link.as_deref())?;
        let requested = link.as_deref().and_then(|link| address::read(link).ok());
        let mut view = requested
            .map(|requested| requested.view)
            .unwrap_or_default();
        self.format.warn_of_unshown(&view);
        if self.at.is_some() {
            (view.moment, view.event) = (self.at, None);
        }
        match target {
            Target::Snippet => {
                let link = link.unwrap_or_default();
                snippet::write(&scenario, &link, self.at, self.page.as_deref(), runner)
            }
            Target::Map(format) => {
                let link = link.unwrap_or_default();
                format.write(&scenario, &link, &view, self.size, runner)
            }
            Target::Still(still) => still.write(&scenario, view, self.size, runner),
            Target::Range(format) => match format.write {
                Way::Lines(head, _) => stream(format, &scenario, stretch, runner, head),
                Way::Whole(_) => self.whole(format, &scenario, stretch, runner),
            },
        }
    }

    /// Warns about each given option that has no effect on the chosen format.
    fn warn_of_idle_flags(&self) {
        let (name, has_range, has_size) = match self.format {
            Target::Range(format) => (format.name, true, format.takes_size()),
            Target::Still(still) => (still.name(), false, true),
            Target::Snippet => (snippet::NAME, false, false),
            Target::Map(format) => (format.name(), false, format == MapFormat::Svg),
        };
        let is_snippet = matches!(self.format, Target::Snippet);
        let has_instant = is_snippet || matches!(self.format, Target::Still(Still::Stage));
        for (flag, is_idle) in [
            ("--from", self.from.is_some() && !has_range),
            ("--to", self.to.is_some() && !has_range),
            ("--at", self.at.is_some() && !has_instant),
            ("--size", self.size.is_some() && !has_size),
            ("--page", self.page.is_some() && !is_snippet),
        ] {
            if is_idle {
                style::warn(&format!("{flag} has no effect on the format {name}"));
            }
        }
    }

    /// Exports a format that is built in memory from the recorded run.
    fn whole(
        &self,
        format: &Format,
        scenario: &Scenario,
        stretch: Stretch,
        runner: Runner,
    ) -> Outcome {
        let world = match runner.record(scenario, stretch.to) {
            Ok(world) => world,
            Err(exceeded) => return Ok(exceeded.exit()),
        };
        let exported = export::export_at(format, world.as_ref(), stretch, self.size)
            .map_err(|refusal| advice(&refusal))?;
        warn(world.as_ref(), format, stretch);
        for warning in &exported.warnings {
            style::warn(warning);
        }
        print(|out| out.write_all(exported.text.as_bytes()))?;
        Ok(ExitCode::SUCCESS)
    }
}

/// Exports a line-based format without holding the file in memory.
///
/// The scenario runs twice. The first run provides the header, which may depend on the end of the
/// run. The second run produces the lines.
fn stream(
    format: &'static Format,
    scenario: &Scenario,
    stretch: Stretch,
    runner: Runner,
    head: fn(&dyn World) -> String,
) -> Outcome {
    /// The number of steps whose lines are written at a time.
    const STEPS: u64 = 1 << 10;
    let mut writing =
        Writing::new(scenario, format, stretch).map_err(|problem| problem.to_string())?;
    let (header, total_events) = match runner.run(scenario) {
        Ok(world) => {
            warn(world.as_ref(), format, stretch);
            (head(world.as_ref()), world.events())
        }
        Err(exceeded) => return Ok(exceeded.exit()),
    };
    let mut progress = runner.printing().progress();
    let end = stretch.to.min(scenario.until);
    let mut limit_check = Ok(());
    print(|out| {
        out.write_all(header.as_bytes())?;
        while limit_check.is_ok() {
            let piece = writing.go_on(STEPS);
            match piece.map_err(|problem| io::Error::other(problem.to_string()))? {
                Piece::More(lines) => out.write_all(lines.as_bytes())?,
                Piece::Last(lines, _) => return out.write_all(lines.as_bytes()),
            }
            let fraction_done = writing.events() as f64 / total_events as f64;
            progress.show(|| (fraction_done, "writing".into()));
            // The first run has passed the limit on events, but recording takes more memory.
            let now = Time((writing.part() * end.0 as f64) as u64);
            limit_check = runner.check(scenario, now, 0, || fraction_done);
        }
        Ok(())
    })?;
    drop(progress);
    Ok(limit_check.map_or_else(|exceeded| exceeded.exit(), |()| ExitCode::SUCCESS))
}
