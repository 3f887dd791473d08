//! The example of a glossary term that a figure of the primer shows.

use super::{read, share};
use crate::ui::BottomPanel;
use quorumscope_course::glossary::Term;
use quorumscope_engine::scenario::Scenario;
use quorumscope_export::link::query_of;
use std::rc::Rc;

/// The link of a figure, as the full page opens it.
#[derive(Clone, Debug)]
pub struct Example {
    query: Vec<(String, String)>,
    link: String,
}

impl Example {
    /// That of a term, if the primer has one. Of two runs, it is the second if that is the term's
    /// own preset, and else the first.
    #[must_use]
    pub fn of(term: &Term) -> Option<Self> {
        let figure = term.section()?.figures().next()?;
        let own = term.preset?;
        let link = match figure.split_once(&format!("&twin={own}&")) {
            Some((_, rest)) => format!("?preset={own}&{rest}"),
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

    /// The name of the preset from which its run is derived.
    #[must_use]
    pub fn preset(&self) -> Option<&str> {
        self.parameter("preset")
    }

    /// Its run. The system must be loaded.
    #[must_use]
    pub fn scenario(&self) -> Option<Scenario> {
        Some(read(&self.link).ok()?.scenario)
    }

    /// The panel that has its picture, if that is not on the stage.
    #[must_use]
    pub fn panel(&self, system: &str) -> Option<BottomPanel> {
        BottomPanel::named(self.parameter("chart").or(self.parameter("view"))?, system)
    }

    /// The query that [hands](share::handover) its settings and its picture to *Share*.
    #[must_use]
    pub fn handover(&self, system: &str) -> Option<Rc<str>> {
        Some(format!("?{}", share::handover(system, &self.query)?).into())
    }
}
