//! `quorumscope new`: prints a commented starter scenario for a system, or the scenario of a lab.
//!
//! `starter` chooses the contents, and `document` writes them as YAML or as JSON with comments.

mod document;
mod starter;

use super::{Outcome, print, system};
use clap::builder::PossibleValuesParser;
use document::Format;
use quorumscope_course::labs;
use quorumscope_engine::model::spec::Spec;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::text::language::t;
use serde_json::json;
use std::process::ExitCode;

/// The name under which the schema is published, and expected beside a scenario.
const SCHEMA_FILE: &str = "scenario.schema.json";

#[derive(clap::Args)]
pub(crate) struct Args {
    /// The system to simulate
    #[arg(value_parser = system::named(), ignore_case = true)]
    system: &'static Spec,
    /// For the system `own`: print the scenario of this lab, with its starter program
    #[arg(long, value_name = "NAME", value_parser = PossibleValuesParser::new(labs::names()))]
    lab: Option<String>,
    /// The file format
    #[arg(long, value_enum, ignore_case = true, default_value = "yaml")]
    format: Format,
    /// Where editors find the JSON Schema: a URL, or a path relative to the scenario
    #[arg(long, value_name = "URL", default_value = SCHEMA_FILE, value_parser = one_line)]
    schema: String,
}

fn one_line(text: &str) -> Result<String, &'static str> {
    if text.is_empty() || text.contains(char::is_control) {
        Err("must be one line of text")
    } else {
        Ok(text.into())
    }
}

impl Args {
    pub(super) fn perform(self) -> Outcome {
        let text = match self.lab()? {
            Some(scenario) => self
                .format
                .write_scenario(&self.schema, &self.header(), &scenario),
            None => self.format.write(
                &self.schema,
                &self.header(),
                &starter::top_level_fields(self.system),
            ),
        };
        print(|out| out.write_all(text.as_bytes()))?;
        Ok(ExitCode::SUCCESS)
    }

    /// Returns the scenario of the lab, if `--lab` names one.
    fn lab(&self) -> Result<Option<Scenario>, String> {
        // A build without the JavaScript engine refuses `own` here, and says what to install.
        Scenario::from_value(&json!({ "protocol": self.system.name }))
            .map_err(|problem| problem.to_string())?;
        match &self.lab {
            Some(_) if !self.system.is_programmable() => {
                Err("--lab applies only to the system own".into())
            }
            lab => Ok(lab.as_deref().and_then(labs::scenario)),
        }
    }

    /// Returns the lines of the opening comment, which explains how to use the file.
    fn header(&self) -> Vec<String> {
        let name = self.system.name;
        let title = t(self.system.title);
        let file = format!("{name}.{}", self.format.extension());
        let mut lines = vec![
            format!("A Quorumscope scenario: {title}."),
            format!("Save it as {file}. Drop the file on the page, or use the command line:"),
            format!("  run it:                 quorumscope run {file}"),
            format!("  list all options:       quorumscope describe {name}"),
        ];
        if self.schema == SCHEMA_FILE {
            lines.push(format!(
                "  set up editor checks:   quorumscope schema --output {SCHEMA_FILE}"
            ));
        }
        lines
    }
}
