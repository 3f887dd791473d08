//! Where a scenario comes from: a file, a link, standard input or a preset.

use clap::builder::{PossibleValuesParser, TypedValueParser};
use quorumscope_core::analysis::preset::Preset;
use quorumscope_core::engine::scenario::Scenario;
use quorumscope_core::export::link::{self, is_link};
use quorumscope_core::export::recorded;
use quorumscope_core::systems::presets;
use std::fs;
use std::io::{self, Read};
use std::path::Path;

#[derive(clap::Args)]
#[group(required = true, multiple = false)]
pub(crate) struct Input {
    /// A file, a link, or - for standard input
    scenario: Option<String>,
    /// A preset by its name; `quorumscope presets` lists them
    #[arg(long, value_name = "NAME", value_parser = named(), hide_possible_values = true)]
    preset: Option<&'static Preset>,
}

fn named() -> impl TypedValueParser<Value = &'static Preset> {
    let names = presets::known().into_iter().map(|preset| preset.name);
    PossibleValuesParser::new(names).try_map(|name| presets::find(&name).ok_or("unknown preset"))
}

impl Input {
    /// The scenario that the arguments name.
    pub(super) fn read(&self) -> Result<Scenario, String> {
        match (&self.scenario, self.preset) {
            (Some(input), _) => scenario(input),
            (None, Some(preset)) => Ok(preset.scenario()),
            (None, None) => Ok(Scenario::default()),
        }
    }
}

fn scenario(input: &str) -> Result<Scenario, String> {
    let text = match input {
        "-" => {
            let mut bytes = Vec::new();
            let read = io::stdin().read_to_end(&mut bytes);
            read.map_err(|error| format!("standard input: {error}"))?;
            as_text(&bytes)
        }
        link if is_link(link) && !Path::new(link).exists() => link.to_owned(),
        file => as_text(&fs::read(file).map_err(|error| format!("{file}: {error}"))?),
    };
    let scenario = match is_link(&text) {
        true => link::open(&text).map(|(scenario, _)| scenario),
        false => recorded::scenario(&text),
    };
    scenario.map_err(|problem| problem.to_string())
}

/// Any bytes: what is no text is refused by what it seems to be.
fn as_text(bytes: &[u8]) -> String {
    let text = String::from_utf8_lossy(bytes);
    text.trim_start_matches('\u{feff}').to_owned()
}
