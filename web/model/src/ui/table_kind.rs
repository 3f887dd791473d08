//! The tables that a figure can show in place of its run.

use super::BottomPanel;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::{audit, t};
use quorumscope_systems::bound_map::traitor_bound;

/// A picture that is drawn from runs of its own.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum TableKind {
    /// The table of failure models.
    Failures,
    /// The map of n and f.
    Bound,
    /// The audit's proof of who lied.
    Audit,
}

impl TableKind {
    /// All kinds.
    pub const ALL: [Self; 3] = [Self::Failures, Self::Bound, Self::Audit];

    /// Returns the table's name in the parameter `view`.
    #[must_use]
    pub fn name(self) -> &'static str {
        self.panel().name().unwrap_or_default()
    }

    /// The kind with this name.
    #[must_use]
    pub fn named(name: &str) -> Option<Self> {
        Self::ALL.into_iter().find(|kind| kind.name() == name)
    }

    /// Returns the table's title.
    #[must_use]
    pub fn title(self) -> &'static str {
        // The titles are picked at compile time, so that a figure does not download those of all views.
        t(match self {
            Self::Failures => const { BottomPanel::Failures.title() },
            Self::Bound => const { BottomPanel::Bound.title() },
            Self::Audit => const { BottomPanel::Audit.title() },
        })
    }

    /// The panel that shows it.
    #[must_use]
    pub const fn panel(self) -> BottomPanel {
        match self {
            Self::Failures => BottomPanel::Failures,
            Self::Bound => BottomPanel::Bound,
            Self::Audit => BottomPanel::Audit,
        }
    }

    /// The kind that a panel shows, if it shows one.
    #[must_use]
    pub fn of(panel: BottomPanel) -> Option<Self> {
        Self::ALL.into_iter().find(|kind| kind.panel() == panel)
    }

    /// Says why a run's system does not have it, if it does not.
    #[must_use]
    pub fn refusal(self, scenario: &Scenario) -> Option<&'static str> {
        match self {
            Self::Bound if traitor_bound(scenario).is_none() => Some(t!(
                "view=bound needs a system that tolerates a limited number of traitors."
            )),
            Self::Audit if !audit::is_offered(scenario.spec) => {
                Some(t!("view=audit needs a system that has the audit."))
            }
            _ => None,
        }
    }
}
