//! The checker of `eventual-delivery`: at the end of the run, all live nodes must have seen the
//! same updates.
//!
//! Gossip needs time, so a missing update counts as a violation only after enough rounds have
//! passed since the last update or fault, or after the rumour has died out.
//!
//! The checker also records when and from whom each node received the newest update. The metrics
//! and the stage read these records.

use crate::node::{Cause, Change};
use crate::spec::settings::{Settings, Spread};
use crate::state::{State, UpdateId};
use quorumscope_engine::base::time::{Span, Time};
use quorumscope_engine::check::property::{
    Checker, EnvironmentChange, Evaluation, EvaluationContext, RunStatus, Witness,
};
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::shared::liveness::Deadline;
use quorumscope_engine::shared::stages::witness;
use quorumscope_engine::t;
use quorumscope_engine::text::template::{Fields, say};
use std::any::Any;
use std::rc::Rc;

/// When a node received the newest update, and from whom. The node that made the update counts as
/// its own source.
#[derive(Clone, Copy)]
pub(crate) struct Infection {
    pub(crate) at: Time,
    pub(crate) by: NodeId,
}

/// Tracks which updates each node has seen.
#[derive(Clone)]
pub(crate) struct Delivery {
    pub(crate) settings: Settings,
    states: Vec<Rc<State>>,
    /// How many updates have been made.
    pub(crate) updates: usize,
    pub(crate) newest: Option<(UpdateId, Time)>,
    /// How the newest update reached each node, indexed by node. `None` means that the node lacks
    /// the update.
    pub(crate) infections: Vec<Option<Infection>>,
    /// The last time at which any node learnt of a new update.
    last_news: Time,
    /// The time allowed for delivery, which is extended if a call can take longer than a round.
    deadline: Deadline,
    has_active_fault: bool,
    is_drained: bool,
    /// Whether the run ended with an update that no live node has. The agreement of the live nodes
    /// then proves nothing.
    has_lost_update: bool,
    /// The updates that nodes made while they were silenced. A crashed node would not have made
    /// these updates at all.
    unheard: Vec<UpdateId>,
}

impl Delivery {
    pub(super) fn new(scenario: &Scenario) -> Self {
        let settings = Settings::read(&scenario.settings, &scenario.membership);
        let period = settings.period.unwrap_or(Span::ZERO);
        let rounds = settings.rounds_to_deliver();
        let is_slow = scenario
            .max_delay()
            .is_none_or(|delay| delay.times(2) > period);
        let initial = Rc::new(State::initial(settings.data_type));
        Self {
            settings,
            states: vec![initial; settings.nodes.into()],
            updates: 0,
            newest: None,
            infections: vec![None; settings.nodes.into()],
            last_news: Time::ZERO,
            deadline: Deadline::new(
                scenario,
                period.times(rounds),
                if is_slow { 2 * rounds } else { 0 },
            ),
            has_active_fault: false,
            is_drained: false,
            has_lost_update: false,
            unheard: Vec::new(),
        }
    }

    /// Returns the round in progress at `time`, or `None` if periodic gossip is off.
    pub(crate) fn round_at(&self, time: Time) -> Option<u64> {
        Some(time.0 / self.settings.period?.0)
    }

    /// Counts the nodes, live or not, that lack at least one update.
    pub(crate) fn lacking(&self) -> usize {
        self.states
            .iter()
            .filter(|state| state.seen.len() < self.updates)
            .count()
    }

    /// Returns the round in which the last node caught up with every update. Returns `None` if some
    /// node is still behind, or if there are no updates or no rounds.
    pub(crate) fn rounds(&self) -> Option<u64> {
        self.round_at(self.last_news)
            .filter(|_| self.updates > 0 && self.lacking() == 0)
    }

    /// Returns the states of the nodes that are up.
    pub(crate) fn live_states(&self) -> impl Iterator<Item = &State> {
        let nodes = (0..self.settings.nodes).map(NodeId);
        let live = nodes.filter(|node| !self.deadline.down.contains(node));
        live.map(|node| &*self.states[node.index()])
    }

    /// Returns whether a crashed or silent node holds an update that no live node has.
    pub(crate) fn has_stranded_update(&self) -> bool {
        // Without this shortcut, a large cluster would compare all pairs in every frame.
        if self
            .live_states()
            .any(|state| state.seen.len() == self.updates)
        {
            return false;
        }
        let down = self.deadline.down.iter();
        let mut held = down.flat_map(|node| &self.states[node.index()].seen);
        held.any(|id| {
            !self.unheard.contains(id) && !self.live_states().any(|state| state.has_seen(*id))
        })
    }

    /// Returns the evidence of a violation, if some live nodes have seen an update and others have
    /// not.
    fn undelivered(&self, context: &EvaluationContext<'_>) -> Option<Witness> {
        let all = (0..self.settings.nodes).map(NodeId);
        let live: Vec<NodeId> = all
            .filter(|node| !self.deadline.down.contains(node))
            .collect();
        let state = |node: &NodeId| &*self.states[node.index()];
        let best_informed = live
            .iter()
            .map(state)
            .max_by_key(|state| state.seen.len())?;
        let id = live
            .iter()
            .find_map(|node| state(node).missing_from(best_informed))?;
        let lacking = live
            .iter()
            .copied()
            .filter(|node| !state(node).has_seen(id));
        let first_lacking: Vec<NodeId> = lacking.clone().take(1).collect();
        let fields = Fields::new(&context.membership)
            .nodes("who", &first_lacking)
            .text("id", id.to_string())
            .number("count", (live.len() - lacking.count()) as u64)
            .number("all", live.len() as u64);
        let sentence = say(
            "{who} never saw update {id}, which reached only {count} of {all} live nodes",
            &fields,
        );
        Some(witness(context.now, &first_lacking, &[], sentence.text))
    }
}

impl Checker for Delivery {
    fn excuses_silence(&self) -> bool {
        true
    }

    fn boxed(&self) -> Box<dyn Checker> {
        Box::new(self.clone())
    }

    fn as_any(&self) -> Option<&dyn Any> {
        Some(self)
    }

    fn informed(&mut self, now: Time, node: NodeId, fact: &dyn Any) {
        let Some(Change { state, cause }) = fact.downcast_ref() else {
            return;
        };
        let old = std::mem::replace(&mut self.states[node.index()], Rc::clone(state));
        if state.seen.len() > old.seen.len() {
            self.last_news = now;
        }
        // A new update becomes the newest, so the record of infections starts again.
        if let Cause::Update(id, _) = *cause {
            self.updates += 1;
            self.unheard
                .extend(self.deadline.down.contains(&node).then_some(id));
            self.newest = Some((id, now));
            self.infections.fill(None);
        }
        let by = match *cause {
            Cause::Merge(peer) => peer,
            _ => node,
        };
        let has_newest = self.newest.is_some_and(|(id, _)| state.has_seen(id));
        // Keep the first time of infection, but forget it if a restart has lost the update.
        let infection = &mut self.infections[node.index()];
        *infection = has_newest.then_some(infection.unwrap_or(Infection { at: now, by }));
    }

    fn changed(&mut self, change: &EnvironmentChange<'_>) {
        self.deadline.changed(change);
        self.has_active_fault = !change.fault_free;
    }

    fn observe(&mut self, status: &RunStatus) {
        self.deadline.observe(status);
        self.is_drained = status.is_drained;
    }

    fn evaluate(&mut self, context: &EvaluationContext<'_>) -> Option<Evaluation> {
        self.has_lost_update = false;
        let Some(period) = self.settings.period.filter(|_| self.deadline.is_over) else {
            return Some(Evaluation::default());
        };
        // Only infective nodes have a timer, so an empty event queue means that the rumour has died
        // out.
        let has_died_out = self.settings.spread == Spread::Rumour && self.is_drained;
        let is_due = context.now.since(context.last_change)
            >= period.times(self.settings.rounds_to_deliver());
        let undelivered = self.undelivered(context);
        let is_conclusive =
            undelivered.is_none() || self.has_active_fault || self.deadline.has_passed(context.now);
        let is_delivered = self.updates > 0 && undelivered.is_none();
        self.has_lost_update = is_delivered
            && self
                .live_states()
                .all(|state| state.seen.len() < self.updates);
        // A verdict is possible if the update was delivered, if the rumour has died out, or if
        // gossip has had enough time.
        let checked = self.updates > 0
            && !self.has_lost_update
            && (is_delivered || has_died_out || is_due && is_conclusive);
        Some(Evaluation {
            checked,
            violations: Vec::from_iter(undelivered.filter(|_| checked)),
        })
    }

    fn why_unchecked(&self) -> Option<String> {
        Some(match self.settings.period {
            None => t!("Periodic gossip is off.").into(),
            Some(_) if self.updates == 0 => t!("No update was made.").into(),
            Some(_) if self.has_lost_update => t!("An update is lost: no live node has it.").into(),
            Some(_) => t!(
                "It is checked at the end of the run. Gossip gets {count} rounds after the last update or fault, or more if messages are slow.",
                count = self.settings.rounds_to_deliver()
            ),
        })
    }
}
