//! Finds the example of a glossary term among the figures of the primer.
//!
//! The primer embeds its figures as links. To show a term's example on the full page, this module
//! takes the first figure of the term's section, and reads the run and the picture from that link.

use super::{read, share};
use crate::ui::BottomPanel;
use quorumscope_course::glossary::Term;
use quorumscope_engine::scenario::Scenario;
use quorumscope_export::link::query_of;
use std::rc::Rc;

/// The link of a primer figure, in the form in which the full page opens it.
#[derive(Clone, Debug)]
pub struct Example {
    query: Vec<(String, String)>,
    link: String,
}

impl Example {
    /// Returns the example of `term`, if the primer has a figure for it.
    ///
    /// A figure may compare two runs. The example is the second run if that run is the term's own
    /// preset, and otherwise the first.
    #[must_use]
    pub fn of(term: &Term) -> Option<Self> {
        let figure = term.section()?.figures().next()?;
        let term_preset = term.preset?;
        let link = match figure.split_once(&format!("&twin={term_preset}&")) {
            Some((_, later_parameters)) => format!("?preset={term_preset}&{later_parameters}"),
            None => figure.into(),
        };
        Some(Self {
            query: query_of(&link),
            link,
        })
    }

    fn parameter(&self, wanted: &str) -> Option<&str> {
        let (_, value) = self.query.iter().find(|(name, _)| name == wanted)?;
        Some(value)
    }

    /// Returns the name of the preset from which the example's run is derived.
    #[must_use]
    pub fn preset(&self) -> Option<&str> {
        self.parameter("preset")
    }

    /// Returns the example's scenario. The system must already be loaded.
    #[must_use]
    pub fn scenario(&self) -> Option<Scenario> {
        Some(read(&self.link).ok()?.scenario)
    }

    /// Returns the panel that shows the example's picture, or `None` if the picture is the stage.
    #[must_use]
    pub fn panel(&self, system: &str) -> Option<BottomPanel> {
        BottomPanel::named(self.parameter("chart").or(self.parameter("view"))?, system)
    }

    /// Returns the query that [hands](share::handover) the figure's settings and picture to
    /// *Share*.
    #[must_use]
    pub fn handover(&self, system: &str) -> Option<Rc<str>> {
        Some(format!("?{}", share::handover(system, &self.query)?).into())
    }
}
