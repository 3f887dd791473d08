//! Provides the sentences of a story that are the same for every system: its faults, its waits and
//! its ending. Sentences that are specific to a protocol come from the system's cues.

use super::StoryEnding;
use super::watch::{Change, Mark};
use crate::outcome::measure::work;
use crate::outcome::word::{fields, in_whole_run, joined};
use quorumscope_engine::analysis::operations::Operations;
use quorumscope_engine::analysis::voters::{Presence, VoterRoll};
use quorumscope_engine::base::time::{Span, Time};
use quorumscope_engine::drawing::stage::duration;
use quorumscope_engine::fault::{FaultInjection, brief, names};
use quorumscope_engine::model::protocol::{Label, NodeId};
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::t;
use quorumscope_engine::text::template::{Fields, say};
use quorumscope_engine::trace::event_log::RequestRecord;
use quorumscope_engine::world::{World, issued_requests};

/// The maximum number of nodes that a sentence names. Longer lists are replaced by a count.
const MAX_NAMED: usize = 2;

fn tell(scenario: &Scenario, template: &str, fields: &Fields<'_>) -> String {
    say(template, fields).counting(&scenario.membership, MAX_NAMED)
}

/// Returns the nodes that `changes` are about, sorted. For a partition, these are the nodes of its
/// smallest group.
pub(super) fn subjects(scenario: &Scenario, changes: &[Change]) -> Vec<NodeId> {
    let mut sorted = Vec::new();
    for change in changes {
        let nodes = match change.action {
            Some(index) => scenario.script[index].subjects(),
            None => vec![change.node],
        };
        for node in nodes {
            if let Err(place) = sorted.binary_search(&node) {
                sorted.insert(place, node);
            }
        }
    }
    sorted
}

/// Describes what fails or returns at one instant. `leader` is the node that led just before.
pub(super) fn onset(scenario: &Scenario, changes: &[Change], leader: Option<NodeId>) -> String {
    let action = |change: &Change| Some(&scenario.script[change.action?]);
    let are_all = |name| {
        let is = |change: &Change| action(change).is_some_and(|action| action.fault.name == name);
        changes.iter().all(is)
    };
    // Several traitors, crashes or restarts share one sentence.
    let nodes = subjects(scenario, changes);
    if are_all("corrupt") {
        return about(scenario, "{Who} {who:is a traitor|are traitors}.", &nodes);
    } else if are_all("crash") && nodes.len() > 1 {
        return about(scenario, "{Who} {who:crashes|crash}.", &nodes);
    } else if are_all("restart") && nodes.len() > 1 {
        return about(scenario, "{Who} {who:restarts|restart}.", &nodes);
    }
    // Otherwise describe up to two changes, and count any larger number.
    let sentence = |change: &Change| match action(change) {
        Some(action) => brief(
            action,
            scenario,
            change.is_lifted,
            leader.filter(|_| !change.is_repair),
        ),
        None if change.is_repair => about(scenario, "{Who} is repaired.", &[change.node]),
        None => about(scenario, "{Who} crashes at random.", &[change.node]),
    };
    let first_sentence = sentence(&changes[0]);
    let count = changes.len();
    match &changes[1..] {
        [] => first_sentence,
        [second] if sentence(second) == first_sentence => first_sentence,
        [second] => joined(&[&first_sentence, &sentence(second)]),
        _ if changes.iter().all(|change| change.is_repair) => {
            t!("{count} faults end at once.", count)
        }
        _ if are_all("slow") => t!("Messages on {count} links are slowed down.", count),
        _ => joined(&[
            &first_sentence,
            &t!("That is one of {count} changes at once.", count),
        ]),
    }
}

/// Fills in a template whose only subject is the nodes `who`.
pub(super) fn about(scenario: &Scenario, template: &str, who: &[NodeId]) -> String {
    tell(scenario, template, &fields(scenario).nodes("who", who))
}

/// Fills in a cue's template for a mark and the nodes `who`.
pub(super) fn cue(world: &dyn World, template: &str, mark: &Mark, who: &[NodeId]) -> String {
    let scenario = world.scenario();
    let mut fields = fields(scenario)
        .nodes("who", who)
        .nodes("node", mark.other.as_slice())
        .number("round", mark.label.view)
        .number("slot", mark.label.sequence);
    if mark.label.sequence > 1 {
        fields = fields.number("height", mark.label.sequence);
    }
    tell(scenario, template, &fields)
}

pub(super) fn took(span: Span) -> String {
    t!("That took {time}.", time = duration(span))
}

/// Says what was really wrong with a node that others could not tell from a crashed one.
pub(super) fn was_alive(
    scenario: &Scenario,
    action: &FaultInjection,
    node: NodeId,
) -> Option<String> {
    let template = match action.fault.name {
        names::SLOW | names::WEAKEN => "{Who} was only slow.",
        names::ISOLATE | names::PARTITION => "{Who} was only cut off.",
        names::SILENCE => "{Who} was only silent.",
        names::PAUSE => "{Who} was only paused.",
        _ => return None,
    };
    Some(about(scenario, template, &[node]))
}

fn request_fields<'a>(world: &'a dyn World, request: &RequestRecord) -> Fields<'a> {
    fields(world.scenario())
        .node("client", request.op.client)
        .text("op", Operations::of(world).name(request.op))
}

/// Describes the result of a fault that begins `at` an instant, and keeps no correct client
/// waiting.
pub(super) fn idle(world: &dyn World, at: Time, lacks_quorum: bool) -> String {
    let ends_later = issued_requests(world).any(|request| request.end() > Some(at));
    if world.scenario().spec.is_programmable() {
        t!("What follows is up to the program.").into()
    } else if ends_later || work::requests(world).open() > 0 {
        whole_run(world)
    } else if lacks_quorum {
        t!("The work is done. Further requests would lack a quorum.").into()
    } else {
        t!("No request is open, so nobody waits.").into()
    }
}

/// Says how many requests are answered in the end. A run without requests gets here only if it has
/// work left.
pub(super) fn whole_run(world: &dyn World) -> String {
    let requests = work::requests(world);
    if requests.asked == 0 {
        return stalled(world, None, None);
    }
    in_whole_run(world.scenario().spec, &requests)
}

/// Like [`whole_run`], but compares the failures with the `calm` run if requests fail there too.
pub(super) fn losses(world: &dyn World, calm: &dyn World) -> String {
    match [world, calm].map(|run| work::requests(run).failed) {
        [_, 0] => whole_run(world),
        [count, usual] => t!(
            "In the whole run, {count:# request fails|# requests fail}, against {usual} without faults.",
            count,
            usual
        ),
    }
}

pub(super) fn out_of_time(world: &dyn World) -> String {
    let limit = duration(Span(world.scenario().until.0));
    t!(
        "The time limit of {limit} comes before the work is done.",
        limit
    )
}

/// Explains why nobody waits for `subjects`, if the other voters form a quorum without them.
pub(super) fn masked(world: &dyn World, subjects: &[NodeId], roll: &VoterRoll) -> Option<String> {
    let others = Vec::from_iter(
        roll.members
            .iter()
            .filter(|(node, _)| !subjects.contains(node)),
    );
    let count = others
        .iter()
        .filter(|(_, presence)| *presence == Presence::Correct)
        .count();
    // A traitor or an unreachable node still runs, so a reader would count it among "the other".
    let has_uncounted = others
        .iter()
        .any(|(_, presence)| matches!(presence, Presence::Traitor | Presence::Unreachable));
    let template = if has_uncounted {
        "Nobody waits for {who}: {count} of the other {n} {count:is|are} correct and reachable, \
         which is a quorum."
    } else {
        "Nobody waits for {who}: the other {count:one is|# are} a quorum."
    };
    let fields = fields(world.scenario())
        .nodes("who", subjects)
        .number("n", others.len() as u64)
        .number("count", count as u64);
    (others.len() < roll.members.len() && count >= roll.needed)
        .then(|| tell(world.scenario(), template, &fields))
}

/// Describes how a request, or else the run's work, has ended. Work `is_extra` if only the faults
/// have made it necessary.
pub(super) fn done(
    world: &dyn World,
    request: Option<&RequestRecord>,
    ending: StoryEnding,
    conclusion: &str,
    is_extra: bool,
) -> String {
    let lateness = match ending {
        StoryEnding::Late(lateness) => Some(duration(lateness)),
        _ => None,
    };
    let Some(request) = request else {
        return match ending {
            StoryEnding::Late(span) if is_extra => joined(&[conclusion, &took(span)]),
            _ => conclusion.into(),
        };
    };
    let (template, time) = match request.failed {
        Some((at, is_fallback)) => (
            if is_fallback {
                "{Client} gets only a fallback response for {op}."
            } else {
                "{Client} gives up on {op}, after {time}."
            },
            Some(duration(at.since(request.at))),
        ),
        None if lateness.is_none() && world.scenario().stores_keys() => {
            ("{Client} completes {op} on time.", None)
        }
        None if lateness.is_none() => ("{Op} is answered on time.", None),
        None if world.scenario().spec.words.jobs => ("The job is done, {time} late.", lateness),
        None if world.scenario().stores_keys() => {
            ("{Client} completes {op}, {time} late.", lateness)
        }
        None => ("{Op} is answered, {time} late.", lateness),
    };
    say(
        template,
        &request_fields(world, request).maybe("time", time),
    )
    .text
}

pub(super) fn no_quorum(scenario: &Scenario, roll: &VoterRoll) -> String {
    let first_voter = roll.members.first().map_or(NodeId(0), |member| member.0);
    let fields = Fields::new(&scenario.membership)
        .text("many", scenario.membership.role(first_voter).nouns())
        .number("count", roll.answering() as u64)
        .number("n", roll.members.len() as u64)
        .number("quorum", roll.needed as u64);
    let template = "Only {count} of {n} {many} {count:is|are} correct and reachable, but a quorum needs {quorum}.";
    say(template, &fields).text
}

pub(super) fn stalled(
    world: &dyn World,
    request: Option<&RequestRecord>,
    alert: Option<&str>,
) -> String {
    match (request, alert) {
        (Some(request), _) => {
            let template = "{Op} stays unanswered for the rest of the run.";
            say(template, &request_fields(world, request)).text
        }
        (None, Some(alert)) => alert.into(),
        (None, None) => t!("The work stays unfinished for the rest of the run.").into(),
    }
}

pub(super) fn held_up(scenario: &Scenario, node: NodeId) -> String {
    // A slowdown delays messages on their links, and leaves their sender as fast as it was.
    let slows_node =
        |action: &FaultInjection| action.fault.name == names::WEAKEN && action.subjects() == [node];
    let template = if scenario.script.iter().any(slows_node) {
        "The work waits for {who}, which is slow."
    } else {
        "The work waits for a delayed message from {who}."
    };
    about(scenario, template, &[node])
}

pub(super) fn behind(scenario: &Scenario, node: NodeId) -> String {
    let template = "{Who} is stale: another node has executed more.";
    about(scenario, template, &[node])
}

pub(super) fn caught_up(scenario: &Scenario, node: NodeId) -> String {
    about(scenario, "{Who} has caught up with the others.", &[node])
}

pub(super) fn stays_behind(scenario: &Scenario, node: NodeId) -> String {
    let template = "{Who} stays stale for the rest of the run.";
    about(scenario, template, &[node])
}

/// Returns the stage's name for the value of a vote. An empty value is named by the system's own
/// term.
fn value(world: &dyn World, vote: Label) -> Option<String> {
    let spec = world.scenario().spec;
    let name = (spec.values?.name)(world, vote.digest).1.full;
    Some(match &*name {
        "no-op" => spec.sentences.null.into(),
        _ => name,
    })
}

/// Says that deceived nodes have no quorum for the value that they hold.
pub(super) fn holds(world: &dyn World, who: &[NodeId], held: Label) -> String {
    let template =
        "{Who} {who:has|have} no quorum for {held}, so {who:it executes|they execute} nothing.";
    let fields = fields(world.scenario())
        .nodes("who", who)
        .maybe("held", value(world, held));
    tell(world.scenario(), template, &fields)
}

/// Fills in a cue's template which says that `count` complaints are too few.
pub(super) fn outvoted(scenario: &Scenario, template: &str, count: usize) -> String {
    let fields = fields(scenario)
        .number("count", count as u64)
        .number("quorum", scenario.votes().quorum);
    say(template, &fields).text
}

/// Says that deceived nodes execute the right value after all. If the request that they held
/// `is_answered` later, a second sentence says so.
pub(super) fn corrected(
    world: &dyn World,
    who: &[NodeId],
    [executed, held]: [Label; 2],
    is_answered: bool,
) -> String {
    let scenario = world.scenario();
    let fields = fields(scenario)
        .nodes("who", who)
        .maybe("executed", value(world, executed))
        .maybe("held", value(world, held));
    let template = "{Who} {who:catches up: it executes|catch up: they execute} {executed} like the others, not {held}.";
    let sentence = tell(scenario, template, &fields);
    if is_answered {
        joined(&[
            &sentence,
            &say("Request {held} gets its turn later.", &fields).text,
        ])
    } else {
        sentence
    }
}
