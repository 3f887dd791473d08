//! Reads the scenario that a command works on, from a file, a link, standard input or a preset.
//!
//! Commands include [`Input`] in their arguments, and call the `read` method that returns what they
//! need. A link can be an exercise, which hides its faults. Most methods refuse such a link,
//! because the command's output would reveal the answer. Errors in a scenario file are formatted
//! like a compiler's, with an excerpt of the source.

mod main_file;
pub(super) mod program;

pub(super) use main_file::MainFile;

use super::output::open_input;
use super::{style, wildcards};
use clap::builder::{PossibleValuesParser, TypedValueParser};
use quorumscope_engine::base::json::MAX_TEXT;
use quorumscope_engine::declarations::preset::Preset;
use quorumscope_engine::scenario::Scenario;
use quorumscope_export::exercise;
use quorumscope_export::link::{self, is_link};
use quorumscope_export::recorded::MAX_BYTES;
use quorumscope_export::source::{self, SourceError};
use quorumscope_model::address::{self, link_view::LinkView};
use quorumscope_systems::presets;
use std::io::{self, Read};
use std::path::{Path, PathBuf};

/// The prefix of each line of the source excerpt below an error.
pub(super) const EXCERPT: &str = "\n  | ";

#[derive(clap::Args)]
pub(crate) struct Input {
    #[command(flatten)]
    source: Source,
    /// For the system `own`: the program's main JavaScript file, or a folder with the program. Imported files are included. Repeat the option to add more files
    #[arg(long, value_name = "FILE")]
    code: Vec<PathBuf>,
}

#[derive(clap::Args)]
#[group(required = true, multiple = false)]
struct Source {
    /// A file, a link, or - for standard input
    #[arg(value_parser = wildcards::one)]
    scenario: Option<String>,
    /// The name of a preset. `quorumscope presets` lists the names
    #[arg(long, value_name = "NAME", value_parser = named(), hide_possible_values = true)]
    preset: Option<&'static Preset>,
}

fn named() -> impl TypedValueParser<Value = &'static Preset> {
    let names = presets::known().into_iter().map(|preset| preset.name);
    PossibleValuesParser::new(names).try_map(|name| presets::find(&name).ok_or("unknown preset"))
}

impl Input {
    /// Returns the names of the display parameters in the scenario argument, if the argument is a
    /// link.
    pub(super) fn page_parameters(&self) -> Vec<String> {
        let argument = self.source.scenario.as_deref();
        argument.map(link::page_parameters).unwrap_or_default()
    }

    /// Reads the scenario that the arguments name.
    pub(super) fn read(&self) -> Result<Scenario, String> {
        Ok(self.read_with_main()?.0)
    }

    /// Reads the scenario, and also returns the link that it came from, if any. The link may be an
    /// exercise, whose faults the caller must hide.
    pub(super) fn read_with_link(&self) -> Result<(Scenario, Option<String>), String> {
        self.read_all().map(|(scenario, link, _)| (scenario, link))
    }

    /// Reads the scenario, and also returns the location of its program's main file.
    pub(super) fn read_with_main(&self) -> Result<(Scenario, MainFile), String> {
        let (scenario, link, main) = self.read_all()?;
        refuse_exercise(link.as_deref(), "this command")?;
        Ok((scenario, main))
    }

    /// Reads the scenario together with the view settings of its link. As on the page, a link to
    /// the table of failure models need not name a run.
    pub(super) fn read_with_view(&self) -> Result<(Scenario, LinkView), String> {
        let opens_table = |link: &&str| {
            is_link(link)
                && link::query_of(link).iter().any(|(name, value)| {
                    name == "view" && value.split(',').any(|part| part == "failures")
                })
        };
        let opened = |link: &str| {
            refuse_exercise(Some(link), "this command")?;
            let run = address::read(link).map_err(|problem| problem.to_string())?;
            if run.view.comparison.is_none() && has_comparison(link) {
                style::warn(
                    "the link's comparison has no effect: it names no system and no change",
                );
            }
            Ok::<_, String>(run)
        };
        let has_run = |link: &str| {
            link.contains('#')
                || link::query_of(link)
                    .iter()
                    .any(|(name, _)| link::is_parameter(name))
        };
        // A link to the table that names no run is read as the page would read it, with the default
        // scenario.
        if let Some(link) = self
            .source
            .scenario
            .as_deref()
            .filter(opens_table)
            .filter(|link| !has_run(link) && self.code.is_empty())
        {
            let run = opened(link)?;
            link::warnings(link, run.scenario.spec)
                .iter()
                .for_each(|warning| style::warn(warning));
            return Ok((run.scenario, run.view));
        }
        let (scenario, link, _) = self.read_source()?;
        Ok((
            scenario,
            link.as_deref()
                .map(opened)
                .transpose()?
                .unwrap_or_default()
                .view,
        ))
    }

    /// Reads the source, and warns if its link compares several runs.
    fn read_all(&self) -> Result<(Scenario, Option<String>, MainFile), String> {
        let (scenario, link, main) = self.read_source()?;
        if link.as_deref().is_some_and(has_comparison) {
            style::warn("the link compares runs side by side, and only the first is used");
        }
        Ok((scenario, link, main))
    }

    /// Reads the scenario and its link, and adds the program of `--code`.
    fn read_source(&self) -> Result<(Scenario, Option<String>, MainFile), String> {
        let (mut scenario, link) = match (&self.source.scenario, self.source.preset) {
            (Some(input), _) => scenario(input)?,
            (None, Some(preset)) => {
                let scenario = Scenario::parse(preset.document);
                (scenario.map_err(|problem| problem.to_string())?, None)
            }
            (None, None) => (Scenario::default(), None),
        };
        let (code, main) = program::read(&wildcards::all(&self.code))?.unzip();
        if let Some(code) = code {
            scenario = scenario
                .with_code(&code)
                .map_err(|problem| problem.to_string())?;
        }
        Ok((scenario, link, main.unwrap_or_default()))
    }
}

/// Fails for the link of an exercise, whose answer the output of `what` would give away.
pub(super) fn refuse_exercise(link: Option<&str>, what: &str) -> Result<(), String> {
    if link.is_some_and(exercise::is_requested) {
        Err(format!(
            "the link is an exercise, and {what} would show what it hides: for that, remove its parameter reveal"
        ))
    } else {
        Ok(())
    }
}

/// Returns whether a link compares runs side by side.
fn has_comparison(text: &str) -> bool {
    let packed = link::open(text).ok().and_then(|(_, extras)| extras.view);
    packed.is_some_and(|view| view.get("beside").is_some())
        || link::page_parameters(text)
            .iter()
            .any(|name| name == "beside")
}

/// Returns the repaired link that a text is or contains, or `None` if the text is a scenario or has
/// no link.
pub(super) fn link_in(text: &str) -> Result<Option<String>, String> {
    let found = if is_link(text) {
        link::repaired(text).map(Some)
    } else {
        source::link_in(text)
    };
    found.map_err(|problem| problem.to_string())
}

/// Reads a scenario from a file, a link, or standard input for `-`. Also returns the link, if the
/// scenario came from one.
fn scenario(input: &str) -> Result<(Scenario, Option<String>), String> {
    let (name, text) = match input {
        "-" => ("<stdin>", text_of("standard input", io::stdin())?),
        link if !Path::new(link).exists() && link_in(link)?.is_some() => (link, link.to_owned()),
        file => {
            let opened = open_input(file).map_err(|error| match presets::find(file) {
                Some(_) => format!("{file}: {error}; for the preset, write --preset {file}"),
                None => format!("{file}: {error}"),
            })?;
            (file, text_of(file, opened)?)
        }
    };
    // A file or standard input may also contain a link.
    if let Some(text) = link_in(&text)? {
        let (scenario, _) = link::open(&text).map_err(|problem| problem.to_string())?;
        for warning in link::warnings(&text, scenario.spec) {
            style::warn(&warning);
        }
        return Ok((scenario, Some(text)));
    }
    let scenario = source::scenario(&text).map_err(|error| match error.position {
        None if text.len() > MAX_TEXT => format!("{name}: {error}"),
        _ => {
            let errors = source::errors(&text);
            Vec::from_iter(errors.iter().map(|error| diagnostic(name, &text, error))).join("\n")
        }
    })?;
    for warning in source::warnings(&text) {
        style::warn(&format!("{name}: {warning}"));
    }
    Ok((scenario, None))
}

/// Reads and decodes a file. Only a trace can exceed the limit, and only its first line is used.
fn text_of(name: &str, file: impl Read) -> Result<String, String> {
    let mut bytes = Vec::new();
    let read = file.take(MAX_BYTES as u64).read_to_end(&mut bytes);
    // If the limit was reached, drop the incomplete last line.
    if read.map_err(|error| format!("{name}: {error}"))? == MAX_BYTES {
        let last_line = bytes.iter().rposition(|byte| *byte == b'\n');
        bytes.truncate(last_line.unwrap_or(MAX_BYTES));
    }
    source::decode(&bytes).map_err(|problem| {
        if source::is_binary(&bytes) {
            problem.to_string()
        } else {
            format!("{name}: {problem}")
        }
    })
}

/// Formats an error as compilers do: `FILE:LINE:COLUMN: reason`, followed by the line with a caret.
pub(super) fn diagnostic(name: &str, text: &str, error: &SourceError) -> String {
    /// A longer line is cut to this many characters on either side of the column.
    const CONTEXT: usize = 60;
    let reason = style::plain(&error.problem.to_string());
    let Some(position) = error.position else {
        return reason;
    };
    let heading = format!("{name}:{}:{}: {reason}", position.line, position.column);
    let Some(line) = position.line_in(text) else {
        return heading;
    };
    let skipped = position.column.saturating_sub(1 + CONTEXT);
    let mut rest = line.chars().skip(skipped);
    let excerpt: String = rest.by_ref().take(2 * CONTEXT).collect();
    let left_ellipsis = if skipped > 0 { "…" } else { "" };
    let right_ellipsis = if rest.next().is_some() { "…" } else { "" };
    let width = position.column - skipped + left_ellipsis.chars().count();
    let excerpt = style::plain(&excerpt);
    format!(
        "{heading}{EXCERPT}{left_ellipsis}{excerpt}{right_ellipsis}{EXCERPT}{:>width$}",
        "^"
    )
}
