//! Finds views by their names and codes, and answers the questions that combine several columns of
//! the table of views.

use super::{BottomPanel, Content, Panel};
use crate::ui::Part;
use quorumscope_engine::declarations::opening::OpeningPanel;
use quorumscope_engine::registry;
use quorumscope_engine::scenario::Scenario;
use quorumscope_systems::opening;

impl Panel {
    /// Returns the side panels that are regular tabs.
    pub fn tabs() -> impl Iterator<Item = Self> {
        Self::ALL.iter().copied().filter(|panel| panel.is_tab())
    }

    /// Returns the code under which the panel is stored, if it is ever stored.
    pub(crate) fn code(self) -> Option<&'static str> {
        self.codes().first().copied()
    }

    /// Returns the panel that is stored under `code`.
    pub(crate) fn from_code(code: &str) -> Option<Self> {
        let mut panels = Self::ALL.iter().copied();
        panels.find(|panel| panel.code() == Some(code))
    }
}

impl BottomPanel {
    /// Returns the views below the stage that are regular tabs. One tab stands for all charts.
    pub fn tabs() -> impl Iterator<Item = Self> {
        Self::ALL.iter().copied().filter(|panel| panel.is_tab())
    }

    /// Returns the code under which the view is stored, if it is ever stored.
    pub(crate) fn code(self) -> Option<&'static str> {
        let index = match self {
            Self::Chart(index) => usize::from(index),
            _ => 0,
        };
        self.codes().get(index).copied()
    }

    /// Returns the view that is stored under `code`.
    pub(crate) fn from_code(code: &str) -> Option<Self> {
        Self::ALL.iter().find_map(|panel| {
            let index = panel.codes().iter().position(|known| *known == code)?;
            Some(match panel {
                Self::Chart(_) => Self::Chart(index as u8),
                _ => *panel,
            })
        })
    }

    /// Returns the part of the page that an address hides in order to hide this view.
    pub(crate) const fn part(self) -> Option<Part> {
        match self {
            Self::Chart(_) => Some(Part::CHARTS),
            Self::Both => Some(Part::BottomTab(Self::SpaceTime)),
            _ if self.is_tab() => Some(Part::BottomTab(self)),
            _ => None,
        }
    }

    /// Returns whether the view is hidden by an address that hides these parts.
    pub(crate) fn is_hidden_by(self, hidden: &[Part]) -> bool {
        self.part().is_some_and(|part| hidden.contains(&part))
    }

    /// Returns the view with which a scenario opens.
    #[must_use]
    pub fn default_for(scenario: &Scenario) -> Self {
        match opening(scenario).panel {
            OpeningPanel::SpaceTime | OpeningPanel::LargeSpaceTime => Self::SpaceTime,
            OpeningPanel::Chart(index) => Self::Chart(index),
        }
    }

    /// Returns the view that a lesson, a glossary term or an example calls `name`. Such texts call a
    /// chart by its own name, which depends on the system.
    #[must_use]
    pub fn named(name: &str, system: &str) -> Option<Self> {
        let is_named = |tab: &Self| tab.name() == Some(name) && !matches!(tab, Self::Chart(_));
        match name {
            "stage" => Some(Self::Hidden),
            // Existing lessons use the table's former name.
            "ledger" => Some(Self::Table),
            _ if let Some(tab) = Self::tabs().find(is_named) => Some(tab),
            _ => (0..)
                .zip(registry::system(system).charts())
                .find_map(|(index, chart)| (chart.name == name).then_some(Self::Chart(index))),
        }
    }

    /// Returns the scenario's default view, or otherwise the first view that is not `hidden`.
    /// Exercises have no charts.
    #[must_use]
    pub(crate) fn default_visible(scenario: &Scenario, hidden: &[Part], is_exercise: bool) -> Self {
        let has_charts = !hidden.contains(&Part::CHARTS) && !is_exercise;
        match Self::default_for(scenario) {
            chart @ Self::Chart(_) if has_charts => chart,
            _ if !Self::SpaceTime.is_hidden_by(hidden) => Self::SpaceTime,
            _ if has_charts => Self::Chart(0),
            _ if !Self::Table.is_hidden_by(hidden) => Self::Table,
            _ => Self::Hidden,
        }
    }

    /// Returns whether the view shows runs of its own, and not the run on the stage.
    #[must_use]
    pub const fn has_own_runs(self) -> bool {
        matches!(self.content(), Content::OwnRuns)
    }

    /// Returns whether this view shows `other`, alone or beside a second view.
    #[must_use]
    pub fn has(self, other: Self) -> bool {
        match (self, other) {
            (Self::Both, Self::SpaceTime | Self::Table) | (Self::Path, Self::SpaceTime) => true,
            _ => self == other,
        }
    }

    /// Returns the features that draw the view, including those of the views that it shows beside it.
    pub(crate) fn features(self) -> impl Iterator<Item = &'static str> {
        let others = Self::ALL
            .iter()
            .copied()
            .filter(move |other| *other != self && self.has(*other));
        others.chain([self]).filter_map(Self::feature)
    }
}
