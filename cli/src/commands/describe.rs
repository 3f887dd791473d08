//! `quorumscope describe`: prints a system's specification as text or JSON.
//!
//! `sections` builds the text from the system's declarations, and `outline` lays it out. A topic
//! argument narrows the output to one section or entry.

mod json;
mod outline;
mod sections;

use super::{Outcome, print, system};
use anstream::{AutoStream, ColorChoice};
use outline::{Outline, Section};
use quorumscope_engine::base::json::clipped;
use quorumscope_engine::model::spec::Spec;
use quorumscope_engine::text::language::t;
use quorumscope_systems as systems;
use std::io;
use std::process::ExitCode;

#[derive(clap::Args)]
pub(crate) struct Args {
    /// The system to describe; omit it to list all systems
    #[arg(value_parser = system::named(), ignore_case = true)]
    system: Option<&'static Spec>,
    /// Print only one section, such as "actions" or "settings", or one entry, such as "crash"
    #[arg(conflicts_with = "json")]
    topic: Option<String>,
    /// Print JSON: one object for each system
    #[arg(long)]
    json: bool,
}

impl Args {
    pub(super) fn perform(self) -> Outcome {
        let has_styles = AutoStream::choice(&io::stdout()) != ColorChoice::Never;
        let bold = has_styles && !super::output::is_redirected();
        let text = match (self.system, &self.topic) {
            (None, _) => list(self.json),
            (Some(spec), _) if self.json => format!("{:#}\n", json::system_json(spec)),
            (Some(spec), None) => whole(spec, Outline::new(bold)),
            (Some(spec), Some(name)) => Outline::new(bold).with(&topic(spec, name)?),
        };
        print(|out| out.write_all(text.as_bytes()))?;
        Ok(ExitCode::SUCCESS)
    }
}

/// Lists all systems, one per line.
fn list(as_json: bool) -> String {
    let known = systems::known();
    let width = known.iter().map(|spec| spec.name.len()).max().unwrap_or(0);
    let line = |spec: &'static Spec| {
        if as_json {
            format!("{}\n", json::system_json(spec))
        } else {
            format!("{:width$}  {}\n", spec.name, t(spec.title))
        }
    };
    known.into_iter().map(line).collect()
}

/// Returns the full description of a system: an introduction, followed by all sections.
fn whole(spec: &'static Spec, mut page: Outline) -> String {
    let name = spec.name;
    let sections = sections::system_sections(spec);
    page.heading(t(spec.title));
    page.paragraph(t(spec.description), 0);
    page.paragraph(&format!("Source: {}.", spec.source), 0);
    let topics = topics(&sections);
    let usage = [
        format!("`quorumscope new {name}` prints a starter scenario."),
        format!("`quorumscope describe {name} TOPIC` prints one entry or one section: {topics}."),
    ];
    page.blank_line();
    usage.iter().for_each(|text| page.paragraph(text, 0));
    page.with(&sections)
}

fn topics(sections: &[Section]) -> String {
    let topics: Vec<&str> = sections.iter().map(|section| section.topics[0]).collect();
    topics.join(", ")
}

/// Returns the section called `name`. If there is none, returns the sections that have an entry of
/// that name, reduced to those entries.
fn topic(spec: &'static Spec, name: &str) -> Result<Vec<Section>, String> {
    let mut sections = sections::system_sections(spec);
    let topics = topics(&sections);
    let is_named = |other: &&str| other.eq_ignore_ascii_case(name);
    let is_chosen = |section: &Section| section.topics.iter().any(is_named);
    if let Some(index) = sections.iter().position(is_chosen) {
        return Ok(vec![sections.swap_remove(index)]);
    }
    for section in &mut sections {
        section.entries.retain(|entry| is_named(&entry.name));
    }
    sections.retain(|section| !section.entries.is_empty());
    if sections.is_empty() {
        let system = spec.name;
        let name = clipped(name);
        return Err(format!(
            "{system} has no topic \"{name}\"; choose from {topics}, or name an entry such as crash"
        ));
    }
    Ok(sections)
}
