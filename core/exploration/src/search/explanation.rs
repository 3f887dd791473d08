//! Explains a counterexample as the few steps that lead to its violation.
//!
//! The steps are picked from the recorded run: the script's actions, the last changes of leader,
//! the requests involved, the last rules applied, and the step at which a removed rule would have
//! acted. They are also added to the scenario as notes, so that the scenario carries its own
//! explanation.

use super::{decisive, execute};
use quorumscope_engine::analysis::operations::Operations;
use quorumscope_engine::base::json::Field;
use quorumscope_engine::base::problem::Problem;
use quorumscope_engine::base::time::Time;
use quorumscope_engine::check::assumptions::FaultAssumptions;
use quorumscope_engine::check::property::{Property, Witness};
use quorumscope_engine::fault::sentence;
use quorumscope_engine::model::protocol::{About, Claim, NodeId, Op, value_name};
use quorumscope_engine::model::removable::{self, RemovableRule};
use quorumscope_engine::outcome::explainer::applied;
use quorumscope_engine::scenario::{Commentary, Note, Scenario};
use quorumscope_engine::t;
use quorumscope_engine::text::template::{Fields, capital, say};
use quorumscope_engine::trace::{Event, EventId, EventKind};
use quorumscope_engine::world::{World, issued_requests};
use std::rc::Rc;

/// The maximum number of leader changes that are listed. `MAX_RULES` limits the rules before the
/// violation.
const MAX_LEADERS: usize = 4;
const MAX_RULES: usize = 2;

/// A failing run with its explanation. Its texts are translated.
#[derive(Clone, Debug)]
#[non_exhaustive]
pub struct Counterexample {
    /// The scenario. It has a title, and a note for each step.
    pub scenario: Scenario,
    /// The violated property.
    pub property: &'static Property,
    /// The time of the violation.
    pub at: Time,
    /// The decisive steps in order; the violation is the last.
    pub steps: Vec<Step>,
    /// Why theory does not guarantee the property in this run; `None` if it does, which is a bug
    /// of the simulator.
    pub reason: Option<String>,
}

/// A step of a counterexample.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Step {
    /// When the step happens.
    pub at: Time,
    /// What happens, in one sentence.
    pub text: String,
    /// The step's event in the run. A violation that is found only at the end has no event.
    pub event: Option<EventId>,
    /// The node that skips the removed rule, if this is the step at which it would have acted.
    pub skipped_by: Option<NodeId>,
}

impl Step {
    fn of(event: &Event, text: String) -> Self {
        Self {
            at: event.at,
            text,
            event: Some(event.id),
            skipped_by: None,
        }
    }
}

impl Counterexample {
    /// Replays and explains the stored counterexample of a rule.
    ///
    /// # Errors
    /// Fails if the rule has no valid counterexample.
    pub fn stored(rule: &RemovableRule) -> Result<Self, Problem> {
        let scenario = Scenario::parse(rule.counterexample)?;
        let name = rule.property.into();
        let property = super::property(&Field::new(&name, "property"), &scenario)?;
        Ok(explain_with(&scenario, property, Some(rule)))
    }

    /// Adds the step at which the removed rule would have acted; `rules` are those of the system.
    #[must_use]
    pub fn explained(self, rules: &[RemovableRule]) -> Self {
        let removed = removable::removed(&self.scenario.settings);
        match rules.iter().find(|rule| Some(rule.name) == removed) {
            None => self,
            rule => explain_with(&self.scenario, self.property, rule),
        }
    }

    /// Returns the step at which the removed rule would have acted.
    #[must_use]
    pub fn omission(&self) -> Option<&Step> {
        self.steps.iter().find(|step| step.skipped_by.is_some())
    }
}

pub(super) fn explain(scenario: &Scenario, property: &'static Property) -> Counterexample {
    explain_with(scenario, property, None)
}

fn explain_with(
    scenario: &Scenario,
    property: &'static Property,
    rule: Option<&RemovableRule>,
) -> Counterexample {
    explain_run(&execute(scenario, true).into(), scenario, property, rule)
}

/// Explains the finished and recorded run of a scenario.
pub(super) fn explain_run(
    world: &Rc<dyn World>,
    scenario: &Scenario,
    property: &'static Property,
    rule: Option<&RemovableRule>,
) -> Counterexample {
    let mut statuses = world.properties().iter().enumerate();
    let status = statuses.find(|(_, status)| status.promise.name == property.name);
    let title = scenario.spec.property_title(property.name);
    let violation = status.and_then(|(index, status)| Some((index, status.witnesses.first()?)));
    let steps = violation.map_or(Vec::new(), |(index, witness)| {
        steps(world, index, witness, rule)
    });
    let guarantee = FaultAssumptions::of(&**world).guarantee(property);
    let title = match removable::removed(&scenario.settings) {
        Some(_) => t!(
            "Counterexample to {some}, with a rule removed",
            some = title
        ),
        None => t!("Counterexample to {some}", some = title),
    };
    Counterexample {
        scenario: annotated(scenario, &title, &steps),
        property,
        at: violation.map_or(Time::ZERO, |(_, witness)| witness.at),
        steps,
        reason: guarantee.why_not().map(String::from),
    }
}

/// Returns the scenario with a title, and with the steps as its notes. If there are too many notes,
/// the earliest are dropped.
fn annotated(scenario: &Scenario, title: &str, steps: &[Step]) -> Scenario {
    let clipped =
        |text: &str, max_characters| text.chars().take(max_characters).collect::<String>();
    let mut notes: Vec<(Time, String, bool)> = Vec::new();
    // Only one note is shown at a time.
    for simultaneous in steps.chunk_by(|one, next| one.at == next.at) {
        let texts: Vec<&str> = simultaneous.iter().map(|step| step.text.as_str()).collect();
        notes.push((
            simultaneous[0].at,
            clipped(&texts.join(" "), Note::MAX_CHARACTERS),
            simultaneous.iter().any(|step| step.skipped_by.is_some()),
        ));
    }
    let mut commentary = Commentary {
        title: clipped(title, Commentary::MAX_TITLE_CHARACTERS),
        ..Commentary::default()
    };
    let skipped = notes.len().saturating_sub(Commentary::MAX_NOTES);
    for (index, (at, text, is_omission)) in notes.iter().enumerate().skip(skipped) {
        commentary.add_note(Note::new(
            *at,
            text,
            *is_omission || index + 1 == notes.len(),
        ));
    }
    let mut annotated = scenario.clone();
    annotated.commentary = commentary;
    annotated
}

/// Returns the steps that lead to a violation of the property at `index`.
fn steps(
    world: &Rc<dyn World>,
    index: usize,
    witness: &Witness,
    rule: Option<&RemovableRule>,
) -> Vec<Step> {
    let property = world.properties()[index].promise;
    let is_violation = |event: &&Event| matches!(event.kind, EventKind::Violated { property: promise, .. } if usize::from(promise) == index);
    let violation = world.event_log().events.iter().find(is_violation);
    let mut steps = background(&**world, witness, violation);
    steps.extend(state_changes(&**world, witness));
    // Add the step at which the removed rule would have acted.
    let template = rule
        .map(|rule| rule.omission)
        .filter(|template| !template.is_empty());
    let omission = template
        .and_then(|template| decisive::omission(world, template, property, witness, violation));
    if let Some(decisive_step) = omission {
        // The rules that nodes cite at this instant describe the correct protocol.
        let misleads = |event: &Event| {
            matches!(event.kind, EventKind::RuleApplied(..)) && event.at == decisive_step.event.at
        };
        let event = |step: &Step| world.event_log().event(step.event?);
        steps.retain(|step| !event(step).is_some_and(misleads));
        let text = t!(
            "The removed rule would act here. {some}",
            some = decisive_step.text
        );
        steps.push(Step {
            skipped_by: Some(decisive_step.node),
            ..Step::of(&decisive_step.event, text)
        });
    }
    // Put the steps in order, and end with the violation.
    steps.sort_by_key(|step| step.event);
    let some = world.scenario().spec.property_title(property.name);
    let by = Operations::of(&**world).witness(witness);
    steps.push(Step {
        at: witness.at,
        text: t!("Violation of {some}: {by}.", some, by),
        event: violation.map(|event| event.id),
        skipped_by: None,
    });
    steps
}

/// Returns steps for what the servers of a user's program showed before a violation.
fn state_changes(world: &dyn World, witness: &Witness) -> Vec<Step> {
    let system = world.scenario().spec.programmable;
    let changes = system.map_or(Vec::new(), |system| (system.story)(world, witness.at));
    let events = &world.event_log().events;
    let step = |(at, node, text)| {
        let later = &events[events.partition_point(|event| event.at < at)..];
        let same_instant = later.iter().take_while(|event| event.at == at);
        Some(Step::of(
            same_instant.filter(|event| event.node == node).last()?,
            text,
        ))
    };
    changes.into_iter().filter_map(step).collect()
}

/// Returns the context of a violation: the script's actions, the last leader changes, the requests
/// involved, the contradicted decision, and the last protocol rules applied.
fn background(world: &dyn World, witness: &Witness, violation: Option<&Event>) -> Vec<Step> {
    let log = world.event_log();
    let scenario = world.scenario();
    let last_event = violation.map_or(u64::MAX, |event| event.id);
    let earlier_events = log.events.iter();
    let earlier_events =
        earlier_events.take_while(|event| event.at <= witness.at && event.id <= last_event);
    // In a system without requests, rounds follow each other by the clock.
    let has_elections = scenario.spec.roles.iter().any(|role| role.issues_requests);
    let mut entries = Vec::new();
    let mut leaders = Vec::new();
    for event in earlier_events {
        let action = |index: u32, has_ended| {
            let action = scenario.script.get(index as usize)?;
            Some(sentence(action, scenario, None, has_ended).text)
        };
        let text = match event.kind {
            EventKind::ActionStarted(index) => action(index, false),
            EventKind::ActionEnded(index) => action(index, true),
            EventKind::Claimed(Claim::Entered { round, leader })
                if has_elections && leader == Some(event.node) =>
            {
                let fields = Fields::new(&scenario.membership).node("who", event.node);
                let fields = fields.node("leader", event.node).number("round", round);
                let elected = scenario.spec.sentences.elected;
                let template = elected.unwrap_or(scenario.spec.sentences.entered);
                leaders.push((event, say(template, &fields).text));
                None
            }
            EventKind::Claimed(Claim::Answered { op, result, .. }) if names(witness, op) => {
                response(world, op, result)
            }
            _ => None,
        };
        entries.extend(text.map(|text| (event, text)));
    }
    // Add the latest changes of leader, and the latest rules in the violation's causal chain.
    entries.extend(leaders.into_iter().rev().take(MAX_LEADERS));
    let causes = violation
        .into_iter()
        .flat_map(|event| log.causal_chain(event.id));
    let rules = causes.filter_map(|event| match event.kind {
        EventKind::RuleApplied(rule, label) if rule.narrated => {
            Some((event, applied(world, event.node, rule, label)))
        }
        _ => None,
    });
    entries.extend(rules.take(MAX_RULES));
    entries.extend(violation.and_then(|violation| contradicted(world, witness, violation)));
    entries.retain(|(_, text)| !text.is_empty());
    entries
        .into_iter()
        .map(|(event, text)| Step::of(event, text))
        .collect()
}

/// Finds and describes the earlier decision that a violation contradicts: the first execution of
/// the same log slot, or else a final state, such as committed, that another involved node has
/// reached.
fn contradicted<'a>(
    world: &'a dyn World,
    witness: &Witness,
    violation: &Event,
) -> Option<(&'a Event, String)> {
    let Scenario {
        spec, membership, ..
    } = world.scenario();
    let earlier = world
        .event_log()
        .events
        .iter()
        .take_while(|event| event.at < violation.at);
    let mut earlier = earlier.filter(|event| world.node_status(event.node).honest);
    earlier.find_map(|event| {
        let fields = |label| {
            spec.labelled(
                Fields::new(membership).node("who", event.node),
                About::Number,
                label,
            )
        };
        let sentence = match &event.kind {
            EventKind::Claimed(Claim::Applied { label, ops, .. })
                if label.sequence == witness.sequence =>
            {
                let value = if ops.is_empty() {
                    t(spec.sentences.null).into()
                } else {
                    Operations::of(world).resolve(&value_name(ops))
                };
                let no_op = spec.sentences.applied_no_op.filter(|_| ops.is_empty());
                say(
                    no_op.unwrap_or(spec.sentences.applied),
                    &fields(*label).text("value", value),
                )
            }
            EventKind::Claimed(Claim::Reached {
                stage,
                label,
                votes,
            }) if spec.words.slot.is_none()
                && event.node != violation.node
                && witness.nodes.contains(&event.node) =>
            {
                let stage = spec
                    .stages
                    .get(usize::from(*stage))
                    .filter(|stage| stage.is_final)?;
                say(stage.description, &fields(*label).number("votes", *votes))
            }
            _ => return None,
        };
        Some((event, sentence.text))
    })
}

/// Returns whether a witness mentions the operation `op`.
fn names(witness: &Witness, op: Op) -> bool {
    let op = op.to_string();
    witness.values.contains(&op) || witness.says.split([' ', ',']).any(|word| word == op)
}

fn response(world: &dyn World, op: Op, result: u64) -> Option<String> {
    let operations = Operations::of(world);
    let sent = issued_requests(world).find(|request| request.op == op)?.at;
    let client = world.scenario().membership.name(op.client);
    let some = operations.name(op);
    let text = match operations.result(op, result) {
        Some(by) => t!(
            "{client} gets {by} in response to {some}, which it sent at {sent}.",
            client,
            by,
            some,
            sent
        ),
        None => t!(
            "{client} gets the response to {some}, which it sent at {sent}.",
            client,
            some,
            sent
        ),
    };
    Some(capital(&text))
}
