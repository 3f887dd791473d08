//! Holds the main run, together with the data that all of its pictures share.
//!
//! The `Session` moves the run. The `Track` keeps what is derived from the session: the snapshot of
//! the current instant, the marks of the timeline and the diagram, the highlights, and the state of
//! each feature. It compares the session's version with its own to see when the snapshot must be
//! rebuilt.
//!
//! Playback, the selection and the panels are stored elsewhere, because a comparison run shares
//! them.

use super::features::Features;
use crate::edit::variation::Variation;
use quorumscope_session::board::ActiveNodes;
use quorumscope_session::exercise::Concealment;
use quorumscope_session::exercise::unscripted;
use quorumscope_session::focus::Focus;
use quorumscope_session::knowledge::{LastReceived, last_received};
use quorumscope_session::marks::{Marks, reported_violations};
use quorumscope_session::present::Present;
use quorumscope_session::session::Session;

use crate::state::speed::FittedRun;
use quorumscope_engine::base::time::{Span, Time};
use quorumscope_engine::declarations::preset::Preset;
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::scenario::Scenario;
use quorumscope_session::target::Target;
use std::rc::Rc;

/// A run on the page, with everything that is derived from it.
pub struct Track {
    pub session: Session,
    /// The scenario, with all injected actions.
    pub scenario: Rc<Scenario>,
    /// The scenario that may be shown. In an exercise, it lacks the script.
    pub(crate) visible_scenario: Rc<Scenario>,
    /// The scenario for which the notes were written: the scenario as it was opened, or as it was
    /// applied in the editor.
    pub(crate) annotated: Rc<Scenario>,
    /// The preset that the scenario equals, if any.
    pub(crate) preset: Option<&'static Preset>,
    /// The run to which the playback speed and the axis of the diagram were fitted.
    pub(crate) baseline: FittedRun,
    /// Whether a lesson evaluates the run, in which case playback continues through the final
    /// steady state.
    pub(crate) has_goal: bool,
    /// The snapshot of the run that is painted.
    pub present: Rc<Present>,
    /// The nodes whose cards are expanded.
    attention: ActiveNodes,
    present_version: (u64, u64),
    /// The session version that the DOM shows.
    rendered_version: (u64, u64),
    pub(crate) marks: Marks,
    /// The highlights of the hovered target, or otherwise of the selected target.
    pub(crate) focus: Focus,
    /// The last message from each node that the viewpoint node has received.
    pub(crate) last_received: Option<Rc<[Option<LastReceived>]>>,
    pub(super) features: Features,
    /// How the run was shown after each change, indexed by the depth of the undo history.
    pub(super) kept: Vec<Kept>,
}

/// What an undo or a redo restores with a run.
pub(super) struct Kept {
    pub(super) comparison: Option<Variation>,
    pub(super) baseline: FittedRun,
    pub(super) annotated: Rc<Scenario>,
}

impl Track {
    /// Wraps a session at its current time.
    pub(crate) fn of(session: Session) -> Self {
        let scenario = Rc::new(session.scenario());
        Self {
            baseline: FittedRun::of(&scenario),
            visible_scenario: visible_scenario(&session, &scenario),
            annotated: Rc::clone(&scenario),
            scenario,
            preset: None,
            has_goal: false,
            present: Rc::new(session.present(Span::ZERO)),
            attention: ActiveNodes::default(),
            present_version: session.version(),
            rendered_version: session.version(),
            session,
            marks: Marks::default(),
            focus: Default::default(),
            last_received: None,
            features: Features::default(),
            kept: Vec::new(),
        }
    }

    /// Adopts the new scenario after a change of the run, and simulates ahead while `more` allows.
    pub(crate) fn on_run_changed(&mut self, more: &mut dyn FnMut() -> bool) {
        self.features.on_run_changed();
        self.session.precompute(more);
        self.scenario = Rc::new(self.session.scenario());
        self.visible_scenario = visible_scenario(&self.session, &self.scenario);
    }

    /// Records how this run is shown, for an undo or a redo that returns to it.
    pub(crate) fn keep_for_undo(&mut self, comparison: Option<&Variation>) {
        let depth = self.session.last_change().depth;
        let baseline = self.baseline;
        let kept = |comparison| Kept {
            comparison,
            baseline,
            annotated: Rc::clone(&self.annotated),
        };
        // Pad the list up to this depth.
        while self.kept.len() <= depth {
            self.kept.push(kept(None));
        }
        self.kept[depth] = kept(comparison.cloned());
    }

    /// Returns whether the DOM shows an older version of the run.
    pub(crate) fn is_stale(&self) -> bool {
        self.rendered_version != self.session.version()
    }

    /// Updates the snapshot for the next render. Events within the last `recent` are highlighted.
    pub(crate) fn refresh(&mut self, recent: Span) {
        self.rendered_version = self.session.version();
        self.update_present(recent);
    }

    /// Updates the snapshot if the run has changed, and returns whether it has.
    pub(crate) fn update_if_changed(&mut self, recent: Span) -> bool {
        let changed = self.present_version != self.session.version();
        if changed || self.present.is_outdated(self.session.now()) {
            self.update_present(recent);
        }
        self.marks.update(&self.session.reader());
        changed
    }

    /// Expands the cards of the selected and hovered nodes.
    pub(crate) fn set_attention(&mut self, attention: ActiveNodes, recent: Span) {
        if std::mem::replace(&mut self.attention, attention) != attention {
            self.present = Rc::new(self.session.present_after(&self.present, recent, attention));
        }
    }

    /// Refreshes the scenario once the run has resolved references such as `"leader"` to nodes,
    /// or has met a new message kind or a service.
    fn sync_bindings(&mut self) {
        let is_behind = self.session.reader().with_world(|world| {
            let mut action_pairs = world.scenario().script.iter().zip(&self.scenario.script);
            action_pairs
                .any(|(in_world, in_scenario)| in_world.is_bound() != in_scenario.is_bound())
                || world.kinds().len() != self.scenario.spec.kinds.len()
                || world.nodes() != usize::from(self.scenario.membership.services().end)
        });
        if is_behind && self.session.scenario() == *self.scenario {
            self.scenario = Rc::new(self.session.scenario());
            self.visible_scenario = visible_scenario(&self.session, &self.scenario);
        }
    }

    /// Rebuilds the snapshot and the marks from the session.
    fn update_present(&mut self, recent: Span) {
        self.sync_bindings();
        self.present_version = self.session.version();
        self.present = Rc::new((self.session).present_after(&self.present, recent, self.attention));
        self.marks.update(&self.session.reader());
        self.marks.witnessed = reported_violations(&self.present.properties);
        self.marks.witnessed.extend(self.session.final_violations());
    }

    /// Returns when the run's final steady state of repeated messages begins, once that is known.
    pub(crate) fn steady_since(&self) -> Option<Time> {
        self.session
            .steady_since(&self.marks)
            .filter(|_| !self.has_goal)
    }

    /// Recomputes the highlights for a target.
    pub(crate) fn update_focus(&mut self, target: Option<Target>) {
        self.focus = self.selection(target);
    }

    /// Returns the highlights of the target `selected`, ignoring the hover.
    pub(crate) fn selection(&self, selected: Option<Target>) -> Focus {
        let flights = &self.present.flights;
        let reader = self.session.reader();
        reader.event_log(|event_log| Focus::of(selected, event_log, flights))
    }

    /// Updates the viewpoint node's local knowledge.
    pub(crate) fn update_knowledge(&mut self, viewpoint: Option<NodeId>) {
        let reader = self.session.reader();
        self.last_received = viewpoint.map(|node| {
            let present = &self.present;
            reader
                .with_world(|world| last_received(world, present, node))
                .into()
        });
    }
}

/// Returns the scenario that may be shown, which lacks its script if the faults are secret.
fn visible_scenario(session: &Session, scenario: &Rc<Scenario>) -> Rc<Scenario> {
    if session.concealment() == Concealment::Secret {
        Rc::new(unscripted(scenario.as_ref().clone()))
    } else {
        Rc::clone(scenario)
    }
}
