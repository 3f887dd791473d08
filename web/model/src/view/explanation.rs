//! Decides when and where the page explains a run's outcome.
//!
//! The *verdict* says whether the properties held, and the *reason* says why. The reason can appear
//! in a panel that replaces the view below the stage, or in the caption if that panel is not
//! visible. It appears by itself only when it is worth the room, and otherwise when the user asks
//! for it.

use super::totals::verdict_of;
use super::{ComparisonRun, Ui, View};
use crate::edit::next_step::NextStep;
use crate::ui::BottomPanel;
use quorumscope_engine::analysis::situation::FirstViolation;
use quorumscope_engine::analysis::verdict::stall_so_far;
use quorumscope_engine::check::condition::FailedNodes;
use quorumscope_engine::declarations::overview::Bound;
use quorumscope_engine::registry;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::world::World;
use quorumscope_explain::outcome::{self, Outcome, OutcomeKind};
use quorumscope_scene::phase_bar::PhaseBar;
use quorumscope_session::present::RunReader;
use quorumscope_session::verdict::{SeenRun, Verdict};
use quorumscope_session::visibility::Fact;
use quorumscope_systems as systems;
use quorumscope_systems::Presentation;
use std::rc::Rc;

/// A run's outcome, and what to try after it.
#[derive(Clone, Debug)]
pub struct Explanation {
    /// The outcome, with its reason.
    pub outcome: Outcome,
    /// The suggested next step, if one fits.
    pub next: Option<NextStep>,
}

/// Whether the reason for the outcome replaces the panel below the stage.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum ReasonMode {
    /// The reason appears at a violation and at the end, unless the link or a lesson has chosen the
    /// panel.
    #[default]
    Automatic,
    /// The user has asked for the reason.
    Asked,
    /// The user has chosen another panel for this run.
    Dismissed,
}

/// See [`View::bound`].
pub(crate) fn shown_bound(reader: &RunReader, ui: &Ui) -> Option<Bound> {
    reader.with_world(|world| {
        if ui.allows(Fact::Outcome) {
            live_bound(world).or_else(|| outcome::bound(world))
        } else {
            systems::bound(world.scenario())
        }
    })
}

/// Returns a demo's bound on the number of nodes of a role, counting only the healthy nodes.
/// Returns `None` unless some nodes of that role have failed.
fn live_bound(world: &dyn World) -> Option<Bound> {
    let scenario = world.scenario();
    let bound_of = systems::bound;
    let full_bound = bound_of(scenario).filter(|_| Presentation::of(scenario).plays_whole())?;
    let roles = scenario.spec.roles;
    let role = roles
        .iter()
        .position(|role| role.plural == full_bound.setting)?;
    let healthy = FailedNodes::of(world).healthy(role);
    let failed_count =
        Some(scenario.membership.count(role) - healthy).filter(|failed_count| *failed_count > 0)?;
    let healthy_bound = bound_of(&Scenario {
        membership: scenario.membership.with(role, healthy),
        ..scenario.clone()
    })?;
    Some(Bound {
        // The slider counts the failed nodes too, so add them to the threshold.
        threshold: healthy_bound
            .threshold
            .map(|count| count + u32::from(failed_count)),
        ..healthy_bound
    })
}

impl View {
    /// Returns whether the system has its own reasons, with their own pictures.
    #[must_use]
    pub(crate) fn has_own_reasons(&self) -> bool {
        registry::system(self.scenario.spec.name).explains_outcomes()
    }

    /// Returns whether this run's outcome can be told, which requires that the page hides nothing
    /// and shows no second run.
    #[must_use]
    pub fn can_explain(&self) -> bool {
        self.ui.allows(Fact::Outcome) && self.comparison.is_none()
    }

    /// Returns the verdict on the run, for when it is shown alone.
    #[must_use]
    pub fn verdict(&self) -> Verdict {
        let outcome = self
            .explanation
            .as_ref()
            .map(|explanation| &explanation.outcome);
        self.seen_run(None).verdict(outcome, self.is_over())
    }

    /// Returns the main run, or the run `other`, as the visitor sees it.
    pub(super) fn seen_run<'a>(&'a self, other: Option<&'a ComparisonRun>) -> SeenRun<'a> {
        SeenRun {
            reader: other.map_or(&self.reader, |run| &run.reader),
            present: other.map_or(&self.present, |run| &run.present),
            scenario: &self.scenario,
            visibility: self.ui.visibility(),
            is_in_lesson: self.ui.place.study.is_some(),
        }
    }

    /// Returns the system's bound. The nodes that are absent now are taken into account if they may
    /// be shown.
    #[must_use]
    pub fn bound(&self) -> Option<Bound> {
        shown_bound(&self.reader, &self.ui)
    }

    /// Returns whether the time limit has ended a run that more time would help.
    #[must_use]
    pub fn is_out_of_time(&self) -> bool {
        self.explanation
            .as_ref()
            .is_some_and(|explanation| explanation.outcome.kind() == OutcomeKind::OutOfTime)
    }

    /// Returns a sentence about the stall that has ended the run. Only the global view has this
    /// sentence.
    #[must_use]
    pub fn stall(&self) -> Option<String> {
        if !self.is_over() || self.is_out_of_time() {
            return None;
        }
        let stall = self.world(stall_so_far)??;
        Some(self.present.names().sentence(&stall.description()))
    }

    /// Returns whether a verdict that names no violation is hidden, because it would suggest an
    /// answer.
    #[must_use]
    pub fn withholds_verdict(&self) -> bool {
        self.ui.visibility().withholds_verdict()
    }

    /// Returns the phases and the verdict of each run on the stage, for exports. The main run comes
    /// first. An exercise and a node's viewpoint have none.
    #[must_use]
    pub fn phase_bars(&self) -> Vec<PhaseBar> {
        if !self.ui.allows(Fact::GlobalState) {
            return Vec::new();
        }
        let bar = |other: Option<&ComparisonRun>| {
            let verdict = match self.comparison {
                None => self.verdict(),
                Some(_) => verdict_of(self, other),
            };
            let present = Rc::clone(other.map_or(&self.present, |run| &run.present));
            let phases = other.map_or_else(|| Rc::clone(&self.phases), |_| [].into());
            PhaseBar::new(present, phases, verdict, self.ui.visibility())
        };
        let runs = std::iter::once(None).chain(self.compared_runs().map(Some));
        runs.map(bar).collect()
    }

    /// Returns whether the run has reached an outcome that can be told.
    #[must_use]
    pub fn has_outcome(&self) -> bool {
        let is_unsafe = FirstViolation::gravest(&self.present.properties, &|violation| {
            violation.may_lead(&self.scenario)
        })
        .is_some();
        self.can_explain() && (is_unsafe || self.is_over() && self.pending_choices().is_empty())
    }

    /// Returns whether the reason's panel appears without being asked for. In a frame with sliders,
    /// the caption has the reason instead.
    #[must_use]
    pub(crate) fn shows_reason_unasked(&self) -> bool {
        let ui = &self.ui;
        ui.bottom.reason == ReasonMode::Automatic
            && ui.place.study.is_none()
            && !ui.mode.has_sliders
            && ui.bottom.panel == BottomPanel::default_for(&self.scenario)
    }

    /// Returns whether the user has asked for the reason, and the paused run does not have it yet.
    #[must_use]
    pub fn awaits_reason(&self) -> bool {
        let is_asked = self.ui.bottom.reason == ReasonMode::Asked;
        is_asked && self.explanation.is_none() && !self.clock.playing
    }

    /// Returns the outcome, if the caption should tell it.
    ///
    /// The caption tells the outcome above sliders while the run is paused, and at a rest if no
    /// visible panel does. A run that plays whole has its conclusion there instead.
    #[must_use]
    pub fn outcome_in_caption(&self) -> Option<&Outcome> {
        let is_panel_missing = self.shown_explanation().is_none()
            || self.ui.mode.hides_bottom
            || self.ui.viewport.narrow;
        let is_due =
            self.ui.mode.has_sliders && !self.clock.playing || self.is_resting && is_panel_missing;
        let is_told = is_due && !Presentation::of(&self.scenario).plays_whole();
        Some(&self.explanation.as_ref().filter(|_| is_told)?.outcome)
    }

    /// Returns the explanation, if it is shown below the stage.
    #[must_use]
    pub fn shown_explanation(&self) -> Option<&Explanation> {
        let explanation = self.explanation.as_deref()?;
        // A reason without a picture replaces a diagram only after a failure or at a rest, and
        // never replaces a chart.
        let has_failed = self.is_over() && explanation.outcome.kind() < OutcomeKind::NotAttacked;
        // In a run without a fault, the diagram shows what a setting has changed, and the reason
        // does not.
        let has_news = explanation.outcome.kind() != OutcomeKind::Normal || !self.is_resting;
        let is_worth_room = self.has_own_reasons() && has_news
            || (has_failed || self.is_resting && has_news)
                && !matches!(self.ui.bottom.panel, BottomPanel::Chart(_));
        let is_shown = self.ui.bottom.reason == ReasonMode::Asked
            || self.shows_reason_unasked() && is_worth_room;
        is_shown.then_some(explanation)
    }
}
