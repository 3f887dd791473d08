//! Compares the run with the run before the last change, and with the runs beside it.

use super::{ComparisonRun, View};
use crate::narration::comparison::{ComparedRun, Difference, difference, names, summarize};
use quorumscope_engine::scenario::Scenario;
use quorumscope_session::present::RunReader;
use quorumscope_session::visibility::Fact;

impl View {
    /// Returns the scenario that the last change, or its undoing, has replaced.
    #[must_use]
    pub fn previous_scenario(&self) -> Option<Scenario> {
        let previous = self.previous_run.as_ref()?;
        Some(previous.with_world(|world| world.scenario().clone()))
    }

    /// Returns the names of the runs without and with the last change, and how the two differ.
    /// Returns `None` if there is no previous run, or the outcome is hidden.
    #[must_use]
    pub fn effect_of_last_change(&self) -> Option<([String; 2], Difference)> {
        if !self.ui.allows(Fact::Outcome) {
            return None;
        }
        let scenario = self.previous_scenario()?;
        let reader = self.previous_run.as_ref()?;
        Some(self.beside(&scenario, reader, |main_run, other_run| {
            // If redo is possible, the other run is the newer one.
            let [older, newer] = if self.can_redo {
                [main_run, other_run]
            } else {
                [other_run, main_run]
            };
            let names = names(older.scenario, newer.scenario);
            (names, difference(older, newer, self.common_horizon))
        }))
    }

    /// Compares another run with the main run up to the current instant. Returns a summary sentence
    /// and the details.
    #[must_use]
    pub fn compare_with(&self, other: &ComparisonRun) -> (String, Difference) {
        let now = self.present.now.max(other.present.now);
        self.beside(&other.scenario, &other.reader, |main_run, other_run| {
            let summary = summarize(&other.title, [main_run, other_run], now);
            (summary, difference(main_run, other_run, now))
        })
    }

    /// Calls `read` with the main run and another run.
    fn beside<R>(
        &self,
        scenario: &Scenario,
        reader: &RunReader,
        read: impl for<'a> FnOnce(ComparedRun<'a>, ComparedRun<'a>) -> R,
    ) -> R {
        self.reader.event_log(|event_log| {
            let main_run = ComparedRun {
                scenario: &self.scenario,
                event_log,
            };
            reader.event_log(|event_log| {
                read(
                    main_run,
                    ComparedRun {
                        scenario,
                        event_log,
                    },
                )
            })
        })
    }
}
