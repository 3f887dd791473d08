//! Lists the tables that a figure can show instead of its run.

use super::BottomPanel;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::{audit, t};
use quorumscope_systems::bound_map::traitor_bound;

/// A kind of table. Each table is drawn from runs of its own, rather than from the run on the
/// stage.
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

    /// Returns the kind with this name.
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

    /// Returns the panel that shows this table.
    #[must_use]
    pub const fn panel(self) -> BottomPanel {
        match self {
            Self::Failures => BottomPanel::Failures,
            Self::Bound => BottomPanel::Bound,
            Self::Audit => BottomPanel::Audit,
        }
    }

    /// Returns the kind of table that a panel shows, if any.
    #[must_use]
    pub fn of(panel: BottomPanel) -> Option<Self> {
        Self::ALL.into_iter().find(|kind| kind.panel() == panel)
    }

    /// Returns why the scenario's system cannot have this table, or `None` if it can.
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
