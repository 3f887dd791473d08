//! `quorumscope presets`: lists the presets, one per line, as text or as JSON.

use super::{Outcome, print};
use quorumscope_engine::declarations::preset::Preset;
use quorumscope_systems::presets;
use serde_json::{Value, json};
use std::process::ExitCode;

#[derive(clap::Args)]
pub(crate) struct Args {
    /// Print each preset's details as one line of JSON
    #[arg(long)]
    json: bool,
}

impl Args {
    pub(super) fn perform(self) -> Outcome {
        let name_lengths = presets::known().into_iter().map(|preset| preset.name.len());
        let width = name_lengths.max().unwrap_or(0);
        print(|out| {
            let mut known = presets::known().into_iter();
            known.try_for_each(|preset| {
                if self.json {
                    writeln!(out, "{}", entry(preset))
                } else {
                    writeln!(out, "{:width$}  {}", preset.name, preset.title)
                }
            })
        })?;
        Ok(ExitCode::SUCCESS)
    }
}

fn entry(preset: &Preset) -> Value {
    json!({
        "name": preset.name, "title": preset.title, "chapter": preset.chapter.title(),
        "story": preset.story, "watch": preset.watch,
        "document": preset.scenario().canonical(),
    })
}
