//! Puts the summary's timeline into words.
//!
//! The timeline merges the notable events that `moments` has collected with the author's notes, the
//! violations and the end of the run. Where possible, the sentences come from the system's own
//! declarations.

use super::moments::{Moment, Moments, Rank};
use super::sheet::{DOT, listed};
use super::warnings::stalled;
use quorumscope_engine::analysis::operations::Operations;
use quorumscope_engine::analysis::verdict::stall;
use quorumscope_engine::base::time::Time;
use quorumscope_engine::drawing::stage::duration;
use quorumscope_engine::fault::{FaultInjection, sentence};
use quorumscope_engine::model::protocol::{About, Claim, NodeId};
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::text::template::{Fields, capital, list, say};
use quorumscope_engine::trace::event_log::RequestRecord;
use quorumscope_engine::world::World;
use std::collections::BTreeMap;

/// An item of the timeline.
pub(super) struct TimelineEntry {
    pub(super) at: Time,
    pub(super) rank: Rank,
    pub(super) text: String,
}

/// Script actions without effect: the index of each, and the reason.
type NoEffect<'a> = &'a [(usize, String)];

/// Returns the timeline of a finished run in time order. Also returns the total number of entries,
/// including the events that were not stored.
pub(super) fn entries(
    moments: &Moments,
    world: &dyn World,
    no_effect: NoEffect<'_>,
) -> (Vec<TimelineEntry>, usize) {
    let scenario = world.scenario();
    let mut entries = Vec::new();
    let mut add = |at, rank, text| entries.push(TimelineEntry { at, rank, text });
    let on_node = |moment: &Moment| match moment {
        Moment::Began(index, None) if reason(no_effect, *index).is_none() => {
            let action = scenario.script.get(*index)?;
            Some((action.args.node("node")?, action))
        }
        _ => None,
    };
    let differ_only_in_node = |(_, earlier): &(Time, Moment), (_, later): &(Time, Moment)| {
        let both = on_node(earlier).zip(on_node(later));
        both.is_some_and(|(earlier, later)| {
            earlier.0 != later.0 && for_any_node(earlier.1) == for_any_node(later.1)
        })
    };
    // Consecutive actions that differ only in their node share one entry.
    for group in moments.stored.chunk_by(differ_only_in_node) {
        let (at, first_moment) = &group[0];
        let others = group[1..]
            .iter()
            .filter_map(|(_, moment)| Some(on_node(moment)?.0));
        let others = Fields::new(&scenario.membership).nodes("others", &others.collect::<Vec<_>>());
        if let Some(text) = words(world, *at, first_moment, no_effect) {
            add(
                *at,
                first_moment.rank(),
                text + &say("[ The same for {others}.]", &others).text,
            );
        }
    }
    for note in scenario.notes() {
        add(note.at, Rank::Note, format!("Note: {}", note.text));
    }
    for (at, titles) in violations(world) {
        add(at, Rank::Violation, format!("Violated: {}.", list(&titles)));
    }
    add(world.now(), Rank::End, end(world));
    entries.sort_by_key(|entry| entry.at);
    let total_entries = entries.len() + moments.omitted();
    (entries, total_entries)
}

/// Returns the action without its node, so that actions on different nodes can be compared.
fn for_any_node(action: &FaultInjection) -> FaultInjection {
    let mut action = action.clone();
    action.args.0.remove("node");
    action
}

/// Returns why the script action at `index` had no effect, or `None` if it had one.
fn reason(no_effect: NoEffect<'_>, index: usize) -> Option<&str> {
    let found = no_effect
        .iter()
        .find(|(action_index, _)| *action_index == index);
    found.map(|(_, reason)| reason.as_str())
}

/// Describes a notable event in a sentence; `None` if the system defines no text for it.
fn words(world: &dyn World, at: Time, moment: &Moment, no_effect: NoEffect<'_>) -> Option<String> {
    let scenario = world.scenario();
    let name = |node: NodeId| capital(&scenario.membership.name(node));
    let action = |index: usize, has_ended| {
        let described = sentence(scenario.script.get(index)?, scenario, None, has_ended);
        Some(described.text).filter(|text| !text.is_empty())
    };
    Some(match *moment {
        Moment::Began(_, Some(request)) => outcome(world, asked(world, request)?),
        Moment::Began(index, None) => match reason(no_effect, index) {
            Some(reason) => format!("{} {reason}", action(index, false)?),
            None => action(index, false)?,
        },
        Moment::Ended(index) => {
            action(index, true).filter(|_| reason(no_effect, index).is_none())?
        }
        Moment::Lied(index, sending) => {
            sentence(scenario.script.get(index)?, scenario, Some(sending), false).text
        }
        Moment::Leads(node, None) => {
            format!("{} is the {}.", name(node), scenario.spec.words.leads?)
        }
        Moment::Leads(node, Some(round)) => takes_over(scenario, node, round)?,
        Moment::Claimed(ref who, ref claim, last_report_at) if last_report_at == at => {
            claimed(scenario, who, claim)?
        }
        Moment::Claimed(ref who, ref claim, last_report_at) => {
            let all = claimed(scenario, who, claim)?;
            let later = duration(last_report_at.since(at));
            format!("{all} The last does so {later} later.")
        }
        Moment::Scripted(node, ref claim) => claimed(scenario, &[node], claim)?,
        Moment::Applied(node, rule, label) => {
            let who = Fields::new(&scenario.membership).nodes("who", &[node]);
            say(
                rule.description,
                &scenario.spec.labelled(who, rule.about, label),
            )
            .text
        }
        Moment::Machine(node, true) => format!("{} is repaired.", name(node)),
        Moment::Machine(node, false) => format!("{} crashes at random.", name(node)),
        Moment::Response(request, first) => {
            let asked = asked(world, request)?;
            let op = Operations::of(world).name(asked.op);
            let latency = duration(asked.response?.0.since(asked.at));
            let ordinal = if first { "First" } else { "Next" };
            format!("{ordinal} response ({op}) after {latency}.")
        }
    })
}

/// Returns the sentence for a node that becomes the leader in `round`.
fn takes_over(scenario: &Scenario, node: NodeId, round: u32) -> Option<String> {
    let spec = scenario.spec;
    let membership = &scenario.membership;
    // Most systems have a sentence only for the nodes that follow a new leader.
    if !spec.sentences.entered.contains("{leader}") {
        let fields = Fields::new(membership)
            .node("who", node)
            .number("round", round);
        return Some(say(spec.sentences.entered, &fields).text);
    }
    let who = capital(&membership.name(node));
    let role = spec.words.leads?;
    let round = spec.words.round.map(|word| format!(" in {word} {round}"));
    Some(format!(
        "{who} becomes the {role}{}.",
        round.unwrap_or_default()
    ))
}

/// Returns the sentence for a claim that the nodes `who` made, if it is a suspicion or a stage.
fn claimed(scenario: &Scenario, who: &[NodeId], claim: &Claim) -> Option<String> {
    let spec = scenario.spec;
    let who = Fields::new(&scenario.membership).nodes("who", who);
    let sentence = match *claim {
        Claim::Suspects { node, on: true } => say(spec.sentences.suspects, &who.node("node", node)),
        Claim::Suspects { node, on: false } => say(spec.sentences.trusts, &who.node("node", node)),
        Claim::Reached {
            stage,
            label,
            votes,
        } => {
            let fields = spec
                .labelled(who, About::Number, label)
                .number("votes", votes);
            say(spec.stages.get(usize::from(stage))?.description, &fields)
        }
        _ => return None,
    };
    Some(sentence.text)
}

/// Looks up a request by its client and its number, which counts from 1.
fn asked(world: &dyn World, request: (NodeId, u32)) -> Option<&RequestRecord> {
    let (client, number) = request;
    world.event_log().requests[client.index()].get(number.checked_sub(1)? as usize)
}

/// Describes a scripted request and what became of it.
fn outcome(world: &dyn World, request: &RequestRecord) -> String {
    let names = Operations::of(world);
    let after = |at: Time| duration(at.since(request.at));
    let outcome = match (request.response, request.failed) {
        (Some((at, result)), _) => match names.result(request.op, result) {
            Some(value) => format!("returns {value} after {}", after(at)),
            None => format!("succeeds after {}", after(at)),
        },
        (_, Some((at, true))) => format!("gets a fallback response after {}", after(at)),
        (_, Some((at, false))) => format!("fails after {}", after(at)),
        (None, None) => "gets no response".into(),
    };
    let who = capital(&world.scenario().membership.name(request.op.client));
    format!("{who} sends {}; it {outcome}.", names.name(request.op))
}

/// Returns the titles of the violated properties, grouped by the time of their first violation.
fn violations(world: &dyn World) -> BTreeMap<Time, Vec<String>> {
    let mut by_time = BTreeMap::<Time, Vec<String>>::new();
    for status in world.properties() {
        if let Some(witness) = status.witnesses.first() {
            let title = world.scenario().spec.property_title(status.promise.name);
            by_time.entry(witness.at).or_default().push(title);
        }
    }
    by_time
}

/// Returns the last entry of the timeline, which describes the stall if there was one, and
/// otherwise gives the first three headline figures.
fn end(world: &dyn World) -> String {
    if let Some(stall) = stall(world) {
        return format!("The run ends. {}.", stalled(&stall).trim_end_matches('.'));
    }
    let figures = world.visuals().headline().figures.into_iter().take(3);
    let figures =
        figures.map(|figure| format!("{}: {}", capital(&figure.label), figure.value.full));
    format!("The run ends. {}", listed(figures, DOT))
}
