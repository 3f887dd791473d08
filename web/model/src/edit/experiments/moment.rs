//! Finds the instant at which an experiment's action is added to a run.
//!
//! An experiment states when a run is ready for its action. This module simulates a separate copy
//! of the run until that condition holds, and returns the scenario with the action at that instant.
//! If the run would end first, the scenario gets more requests and a later time limit.

use crate::edit::by_hand::{
    Spacing, further_load, further_requests, has_story, missing_requests, needed_limit,
    next_instant, requests, time_limit,
};
use crate::edit::lasting::with_required_effect;
use quorumscope_engine::analysis::requests::is_steady;
use quorumscope_engine::base::time::{Span, Time};
use quorumscope_engine::declarations::experiment::{Experiment, has_leader, has_time_left};
use quorumscope_engine::fault::{FaultInjection, NodeReference, names};
use quorumscope_engine::model::parameter::Value;
use quorumscope_engine::primitives::membership::NodeFilter;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::world::{World, issued_requests};
use quorumscope_session::session::Session;

/// A link holds each added request, so their number is limited.
const MAX_REQUESTS: usize = 64;

/// An experiment's action that is to join a run.
pub(crate) struct Addition<'a> {
    pub(crate) experiment: &'a Experiment,
    /// The action to add. If the action has an end, the end is relative to the instant at which the
    /// action is added.
    pub(crate) action: FaultInjection,
    /// Whether the run may get more requests and more time.
    pub(crate) may_add_work: bool,
    /// Whether the action must still take effect after the settings change.
    pub(crate) must_act: bool,
    /// The earliest instant for the action.
    pub(crate) earliest: Time,
}

impl Addition<'_> {
    /// Returns the session's scenario with the action appended to its script, or `None` if the
    /// action would hit no node.
    ///
    /// The action is placed at the next instant at which the run is ready for it, if necessary
    /// after added requests. It is placed before the present only in a run that cannot get more
    /// requests.
    pub(crate) fn to(&self, session: &Session) -> Option<Scenario> {
        let scenario = session.scenario();
        let now = session.destination();
        // A pending fault of the leader comes first, or both would hit the same node.
        let pending = scenario.script.iter().filter(|existing| {
            hits_leader(&self.action) && hits_leader(&existing.unbound()) && existing.at >= now
        });
        let pending = pending.map(|existing| existing.at + Span(1)).max();
        let earliest_instant = pending.unwrap_or(now).max(self.earliest);
        // Most runs are ready at once, and need no replay.
        let at_once = || session.reader().with_world(|world| self.if_ready(world));
        // Try the present instant, then a later ready instant, and finally the fallbacks of
        // `too_late`.
        let changed = ((earliest_instant == session.now()).then(at_once).flatten())
            .or_else(|| self.search(&scenario, earliest_instant))
            .or_else(|| self.too_late(&scenario, earliest_instant))?;
        let until = if self.may_add_work {
            needed_limit(&changed)
        } else {
            changed.until
        };
        Some(Scenario { until, ..changed })
    }

    /// Returns the scenario with the action at the first ready instant at or after `from`.
    fn search(&self, scenario: &Scenario, from: Time) -> Option<Scenario> {
        trial(scenario, from).advance_until(|world| self.if_ready(world))
    }

    /// Places the action in a run that has no ready instant left. If added requests bring no such
    /// instant, and the run must not go back, the action comes as soon as it hits a node.
    fn too_late(&self, scenario: &Scenario, from: Time) -> Option<Scenario> {
        let mut run = trial(scenario, from);
        // As a last resort, find the first instant at which the action hits a node, whether or not
        // the run is ready.
        let without_waiting = run.advance_until(|world| self.if_it_hits(world));
        // An idle cluster may replace its leader only when it gets requests.
        if without_waiting.is_none() {
            run = trial(scenario, from);
        }
        // The first choice is a ready instant in a run with more requests.
        let with_work = run.reader().with_world(|world| self.with_more_work(world));
        if let Some(later) = with_work
            .as_ref()
            .and_then(|with_work| self.search(with_work, run.now()))
        {
            return Some(later);
        }
        // If the action hits no node in the original run, only the run with more requests is left
        // to try.
        let Some(without_waiting) = without_waiting else {
            return trial(&with_work?, from).advance_until(|world| self.if_it_hits(world));
        };
        // A run that cannot use more requests may take a ready instant in the past.
        let has_clients = scenario
            .membership
            .matching(NodeFilter::Requesting)
            .next()
            .is_some();
        let may_go_back = !(has_clients && self.gains_from_work());
        let earlier = may_go_back.then(|| self.search(scenario, Time::ZERO));
        earlier.flatten().or(Some(without_waiting))
    }

    /// Returns the scenario with more time and further requests, or `None` if those would not help.
    /// An experiment may wait until a fifth of all requests are left, which equals a quarter of the
    /// requests so far.
    fn with_more_work(&self, world: &dyn World) -> Option<Scenario> {
        let at = next_instant(world.now());
        let quarter_of_issued = issued_requests(world).count().div_ceil(4);
        let count = quarter_of_issued
            .max(missing_requests(world, at))
            .min(MAX_REQUESTS);
        let mut extended = world.scenario().clone();
        let load = further_load(world, at, count);
        extended
            .script
            .extend(load.unwrap_or_else(|| requests(world, at, count, Spacing::Even)));
        extended.until = time_limit(&extended, at);
        (self.gains_from_work() && extended != *world.scenario()).then_some(extended)
    }

    /// Returns whether added requests may help the action. They do not help a load spike, which
    /// multiplies only the workload's own requests.
    fn gains_from_work(&self) -> bool {
        self.may_add_work && self.action.fault.name != names::SURGE
    }

    fn if_ready(&self, world: &dyn World) -> Option<Scenario> {
        let is_ready = (self.experiment.ready)(world);
        is_ready.then(|| self.if_it_hits(world))?
    }

    /// Returns the scenario with the action at the present instant, unless the action's node is
    /// down or unknown.
    fn if_it_hits(&self, world: &dyn World) -> Option<Scenario> {
        let at = next_instant(world.now());
        let mut action = self.action.clone();
        action.at = at;
        // Turn the action's relative end into an absolute one.
        action.until = action.until.map(|end| at + end.since(Time::ZERO));
        if let Some(node) = self.experiment.target(world) {
            action.args.0.insert("node", Value::Node(node));
        }
        let hits_a_node = match action.args.fixed_node("node") {
            Some(node) => world.node_status(node).up || action.fault.name == names::RESTART,
            None => !hits_leader(&action) || has_leader(world),
        };
        let mut scenario = hits_a_node.then(|| world.scenario().clone())?;
        if self.may_add_work {
            // A steady load goes on by itself.
            let needs_requests = has_story(&action) && !is_steady(world);
            let added_requests = needs_requests.then(|| further_requests(world, at));
            scenario.script.extend(added_requests.unwrap_or_default());
            if !has_time_left(world) || scenario != *world.scenario() {
                scenario.until = time_limit(&scenario, at);
            }
        }
        if self.must_act {
            action = with_required_effect(action, world);
        }
        scenario.script.push(action);
        Some(scenario)
    }
}

fn hits_leader(action: &FaultInjection) -> bool {
    action.args.node_reference("node") == Some(NodeReference::Leader)
}

/// Opens a separate run of `scenario`, which is not on the screen, and advances it to `at`.
pub(crate) fn trial(scenario: &Scenario, at: Time) -> Session {
    let mut run = Session::open(scenario);
    // A seek would start the nodes, and the action may have to come before that.
    if at > Time::ZERO {
        run.seek(at);
        run.continue_move(&mut || true);
    }
    run
}
