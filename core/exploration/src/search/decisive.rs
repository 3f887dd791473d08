//! Finds the step at which a removed protocol rule makes the difference to a counterexample.
//!
//! A run with a removed rule may skip that rule many times, and most of these *omissions* do no
//! harm. To find the decisive one, the run is replayed with the rule restored after a given number
//! of omissions. A binary search gives the least number with which the violation still occurs.

use super::MAX_STEPS;
use quorumscope_engine::analysis::causality::cone;
use quorumscope_engine::analysis::operations::fact_value;
use quorumscope_engine::base::time::Time;
use quorumscope_engine::check::property::{Property, Witness};
use quorumscope_engine::model::omission::{OmissionDetail, Probe};
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::text::template::{Fields, say};
use quorumscope_engine::trace::{Event, EventId, event_index};
use quorumscope_engine::world::World;
use std::cell::{Cell, RefCell};
use std::fmt;
use std::rc::Rc;

/// A step at which the removed rule would have acted.
#[derive(Clone)]
pub(super) struct Omission {
    /// The event that begins the step, such as the delivery of a message.
    pub(super) event: Event,
    pub(super) node: NodeId,
    pub(super) text: String,
}

/// Returns the omission in a finished, recorded run after which restoring the rule no longer
/// prevents the violation.
///
/// `template` describes an omission. `violation` is the event of the violation, or `None` for a
/// liveness property.
pub(super) fn omission(
    run: &Rc<dyn World>,
    template: &'static str,
    property: &Property,
    witness: &Witness,
    violation: Option<&Event>,
) -> Option<Omission> {
    let last_event = violation.map_or(EventId::MAX, |event| event.id);
    let candidates = omissions(run, template, witness.at, last_event);
    // Search for the fewest omissions with which the violation occurs. The last of those is the
    // decisive one.
    let counts: Vec<usize> = (0..candidates.len()).collect();
    let needed_count = counts.partition_point(|count| !violates(run, *count, property, witness));
    let decisive = match needed_count.checked_sub(1) {
        Some(index) => &candidates[index],
        None => latest_cause(&**run, &candidates, violation).or(candidates.last())?,
    };
    // A node that blocks progress repeats its omission; the first is the most informative.
    let first_alike = candidates
        .iter()
        .find(|omission| omission.text == decisive.text);
    let first_alike = first_alike.filter(|_| violation.is_none());
    Some(first_alike.unwrap_or(decisive).clone())
}

/// Returns the last omission in the causal past of the violation. This is the fallback for a rule
/// that cannot be restored during a run.
fn latest_cause<'a>(
    run: &dyn World,
    omissions: &'a [Omission],
    violation: Option<&Event>,
) -> Option<&'a Omission> {
    let past = cone(&run.event_log().events, violation?.cause, run.nodes())?.past;
    omissions.iter().rfind(|omission| {
        past[omission.node.index()]
            .is_some_and(|(last_in_past, _)| omission.event.id <= last_in_past)
    })
}

/// Returns the steps at which correct nodes skip the removed rule, up to the time `until` and the
/// event `last`.
fn omissions(
    run: &Rc<dyn World>,
    template: &'static str,
    until: Time,
    last: EventId,
) -> Vec<Omission> {
    let (probe, mut replay) = Replay::open(run, usize::MAX, Some(template));
    let events = &run.event_log().events;
    let mut found = Vec::new();
    for _ in 0..MAX_STEPS {
        let first_event = replay.events();
        if first_event > last || !replay.step() || replay.now() > until {
            break;
        }
        let step = &events[event_index(events, first_event)..event_index(events, replay.events())];
        for (node, text) in probe.sentences.take() {
            let event = step
                .iter()
                .find(|event| event.node == node)
                .or(step.first());
            found.extend(event.cloned().map(|event| Omission { event, node, text }));
        }
    }
    found
}

/// Returns whether the violation remains if the rule is restored after `count` omissions.
fn violates(run: &Rc<dyn World>, count: usize, property: &Property, witness: &Witness) -> bool {
    let (_, mut replay) = Replay::open(run, count, None);
    replay.run_until(Time::NEVER, MAX_STEPS);
    let statuses = replay.properties().iter();
    let of_property = statuses.filter(|status| status.promise.name == property.name);
    of_property
        .flat_map(|status| status.witnesses.iter())
        .any(|replayed| replayed.sequence == witness.sequence)
}

/// Observes a replay, and restores the removed rule after it has been skipped a given number of
/// times.
struct Replay {
    original: Rc<dyn World>,
    /// How many more times the removed rule may be skipped.
    left: Cell<usize>,
    /// The template that describes an omission, if descriptions are wanted.
    template: Option<&'static str>,
    sentences: RefCell<Vec<(NodeId, String)>>,
}

impl Replay {
    fn open(
        original: &Rc<dyn World>,
        allowed: usize,
        template: Option<&'static str>,
    ) -> (Rc<Self>, Box<dyn World>) {
        let probe = Rc::new(Self {
            original: Rc::clone(original),
            left: Cell::new(allowed),
            template,
            sentences: RefCell::default(),
        });
        let scenario = original.scenario();
        let shared: Rc<dyn Probe> = probe.clone();
        let mut world = scenario.spec.start.probed(scenario, &shared);
        world.record(false);
        (probe, world)
    }
}

impl Probe for Replay {
    fn skips(&self, node: NodeId, names: &'static str, facts: &[OmissionDetail<'_>]) -> bool {
        // A Byzantine node may always skip the rule.
        if !self.original.node_status(node).honest {
            return true;
        }
        if let Some(template) = self.template {
            let mut fields = Fields::new(&self.original.scenario().membership).node("who", node);
            for (name, fact) in names.split(' ').zip(facts) {
                fields = fields.with(name, fact_value(&*self.original, *fact));
            }
            let text = say(template, &fields).text;
            self.sentences.borrow_mut().push((node, text));
        }
        // Use up one omission, and skip the rule if one was left.
        self.left.replace(self.left.get().saturating_sub(1)) > 0
    }
}

impl fmt::Debug for Replay {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Replay").finish_non_exhaustive()
    }
}
