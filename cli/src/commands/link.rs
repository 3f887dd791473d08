//! `quorumscope link`: prints a link that opens a scenario on the page.
//!
//! The command runs the scenario in order to add the first digits of its trace hash to the link.
//! This module also defines the option `--page`, which other commands share.

use super::input::Input;
use super::limits::Limits;
use super::run::warnings;
use super::runner::Runner;
use super::{Outcome, print, style};
use clap::builder::{StringValueParser, TypedValueParser};
use quorumscope_course::variants::with_parameter;
use quorumscope_engine::base::time::Time;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::world::World;
use quorumscope_export::exercise;
use quorumscope_export::link::{ENGINE, LinkExtras, fragment, page_parameters};
use std::process::ExitCode;

#[derive(clap::Args)]
pub(crate) struct Args {
    #[command(flatten)]
    input: Input,
    #[command(flatten)]
    page: Page,
    #[command(flatten)]
    limits: Limits,
}

/// The page that links lead to.
#[derive(clap::Args)]
pub(crate) struct Page {
    /// The URL of a Quorumscope page, used as the link's prefix
    #[arg(
        long = "page",
        value_parser = StringValueParser::new().map(without_fragment),
        value_name = "ADDRESS",
        default_value = "",
        hide_default_value = true
    )]
    pub(super) address: String,
}

/// Removes the `#` part of an address. An address copied from the browser ends with the run that
/// was open there.
fn without_fragment(mut address: String) -> String {
    address.truncate(address.find('#').unwrap_or(address.len()));
    address
}

impl Page {
    /// Returns the link to a preset.
    pub(super) fn preset(&self, name: &str) -> String {
        let separator = if self.address.contains('?') { '&' } else { '?' };
        format!("{}{separator}preset={name}", self.address)
    }

    /// Returns the link to a scenario. If its run is given, the link includes the first digits of
    /// the trace hash.
    pub(super) fn link(
        &self,
        scenario: &Scenario,
        run: Option<&dyn World>,
    ) -> Result<String, String> {
        let extras = LinkExtras {
            engine: Some(ENGINE.into()),
            trace: run.map(|world| (world.trace_hash() >> 32) as u32),
            ..LinkExtras::default()
        };
        let fragment = fragment(scenario, &extras).map_err(|problem| problem.to_string())?;
        Ok(format!("{}{fragment}", self.address))
    }
}

impl Args {
    pub(super) fn perform(mut self, allocated: fn() -> usize) -> Outcome {
        let (scenario, given_link) = self.input.read_with_link()?;
        let is_exercise = given_link.as_deref().is_some_and(exercise::is_requested);
        // The new link must remain an exercise.
        if is_exercise && !exercise::is_requested(&self.page.address) {
            self.page.address = with_parameter(&self.page.address, "reveal", "0");
        }
        let mut dropped = self.input.page_parameters();
        let kept = page_parameters(&self.page.address);
        dropped.retain(|name| !kept.contains(name));
        if !dropped.is_empty() {
            style::warn(&format!(
                "the new link leaves out {}: add parameters of the page to the address of --page",
                dropped.join(", ")
            ));
        }
        let run = Runner::new(self.limits, allocated).run(&scenario);
        let link = self.page.link(&scenario, run.as_deref().ok())?;
        match run {
            // The warnings would reveal the faults that an exercise hides.
            Ok(_) if is_exercise => {}
            Ok(world) => warnings::warn(world.as_ref(), Time::NEVER),
            // Only the hash needs the run: the link works without it.
            Err(exceeded) => {
                style::warn(&format!("the link has no trace hash, because {exceeded}"));
            }
        }
        print(|out| writeln!(out, "{link}"))?;
        Ok(ExitCode::SUCCESS)
    }
}
