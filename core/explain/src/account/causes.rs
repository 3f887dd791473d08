//! Finds the steps that an account cannot leave out: the traitors, the faults and the changes of
//! leader.
//!
//! An account has room for only a few steps. If a run has too many faults, the most important ones
//! get a step each, and one further step says how many others there were.

use super::lead::of_beat;
use crate::outcome::explainer::fields;
use crate::outcome::measure::leaders::Failover;
use crate::outcome::measure::{Fault, faults};
use crate::outcome::story::{About, BeatRole, Story};
use quorumscope_engine::base::sorted::sorted_by_key;
use quorumscope_engine::base::time::Time;
use quorumscope_engine::declarations::account::AccountStep;
use quorumscope_engine::fault::{self, FaultInjection, names};
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::t;
use quorumscope_engine::text::template::say;
use quorumscope_engine::trace::EventKind;
use quorumscope_engine::world::World;

/// The maximum number of steps about faults, including the step that counts the omitted faults.
const MAX_CAUSES: usize = 5;

/// The faults or the repairs of one instant.
struct SimultaneousFaults {
    step: AccountStep,
    /// The number of faults or repairs.
    count: usize,
    /// Whether the account would mislead without them.
    is_decisive: bool,
    is_repair: bool,
}

/// Returns the steps for the faults that have begun by the run's present instant.
///
/// `added` is the script index of the reader's own action. `tells_random` says whether to include
/// random crashes, which a demo's passages describe themselves.
pub(super) fn faults_so_far(
    world: &dyn World,
    stories: &[Story],
    added: Option<usize>,
    tells_random: bool,
) -> Vec<AccountStep> {
    let begun = faults(world);
    let now = world.now();
    let mut causes = traitors(world, &begun);
    // Add the cause of each story. The story in which the quorum is lost is decisive.
    let mut had_quorum = true;
    for story in stories.iter().filter(|story| story.start() <= now) {
        let takes_quorum =
            std::mem::replace(&mut had_quorum, !story.lacks_quorum) && story.lacks_quorum;
        let is_included = tells_random || !story.actions.is_empty();
        if let Some(beat) = story.cause.as_ref().filter(|_| is_included) {
            causes.push(SimultaneousFaults {
                step: of_beat(beat, world),
                count: story.actions.len().max(1),
                is_decisive: takes_quorum
                    || added.is_some_and(|index| story.actions.contains(&index)),
                is_repair: story.has(BeatRole::Return),
            });
        }
    }
    // Add the faults that no story covers, if they have had an effect or the reader has added them.
    let is_in_story = |fault: &Fault| {
        let mut story_actions = stories.iter().flat_map(|story| &story.actions);
        story_actions.any(|index| *index == fault.indices[0])
    };
    for fault in &begun {
        let is_added = added == Some(fault.indices[0]);
        let is_failure = fault.action.is_failure() && fault.action.fault.name != names::WEAR;
        let is_lie = fault.action.liar().is_some();
        let has_struck = fault.has_acted && (is_failure || is_lie);
        if (is_added || has_struck) && !fault.is_traitor() && !is_in_story(fault) {
            causes.push(SimultaneousFaults {
                step: of_action(world, &fault.action),
                count: 1,
                is_decisive: is_added || is_lie,
                is_repair: false,
            });
        }
    }
    // A request is no fault, but the reader who has sent one must see it.
    let added_action = added.map(|index| &world.scenario().script[index]);
    if let Some(action) = added_action
        .filter(|added_action| causes.iter().all(|cause| cause.step.at != added_action.at))
    {
        causes.push(SimultaneousFaults {
            step: of_action(world, action),
            count: 1,
            is_decisive: true,
            is_repair: false,
        });
    }
    let mut steps = told_or_counted(sorted_by_key(causes, |cause| cause.step.at.0));
    steps.extend(random_crashes(world).filter(|_| tells_random));
    for step in &mut steps {
        step.is_cause = true;
    }
    steps
}

/// Returns the step for an action that has no story.
pub(super) fn of_action(world: &dyn World, action: &FaultInjection) -> AccountStep {
    let mut step = AccountStep::new(
        action.at,
        fault::brief(action, world.scenario(), false, None),
    );
    (step.nodes, step.is_cause) = (action.subjects(), true);
    step
}

/// Returns one cause for each group of traitors that adopt the same behaviour at the same instant.
fn traitors(world: &dyn World, begun: &[Fault]) -> Vec<SimultaneousFaults> {
    // Each group holds the fault of its first traitor, and the nodes of the other traitors.
    let mut groups: Vec<(&Fault, Vec<NodeId>)> = Vec::new();
    for fault in begun.iter().filter(|fault| fault.is_traitor()) {
        let behaviour =
            |traitor: &Fault| (traitor.action.at, traitor.action.args.name("behaviour"));
        match groups
            .iter_mut()
            .find(|(first, _)| behaviour(first) == behaviour(fault))
        {
            Some((_, others)) => others.extend(fault.action.args.fixed_node("node")),
            None => groups.push((fault, Vec::new())),
        }
    }
    let cause_of_group = |(first, others): (&Fault, Vec<NodeId>)| {
        let mut step = of_action(world, &first.action);
        step.sentence = fault::sentence(&first.action, world.scenario(), None, false).text;
        step.title = Some(t(BeatRole::Fault.title()).into());
        if !others.is_empty() {
            let fields = fields(world).nodes("who", &others);
            let template = "{Who} {who:is|are} Byzantine in the same way.";
            step.sentence = format!("{} {}", step.sentence, say(template, &fields).text);
        }
        step.nodes.extend(&others);
        SimultaneousFaults {
            step,
            count: 1 + others.len(),
            is_decisive: true,
            is_repair: false,
        }
    };
    groups.into_iter().map(cause_of_group).collect()
}

/// Turns the causes into at most `MAX_CAUSES` steps. If there are too many, the decisive causes,
/// the first and the latest are kept, and one step counts the others at the time of the last of
/// them.
fn told_or_counted(causes: Vec<SimultaneousFaults>) -> Vec<AccountStep> {
    if causes.len() <= MAX_CAUSES {
        return causes.into_iter().map(|cause| cause.step).collect();
    }
    let decisive = (0..causes.len()).filter(|index| causes[*index].is_decisive);
    let mut kept = Vec::new();
    // Repairs are kept last, because the end of a fault makes no sense without its beginning.
    let latest_first = sorted_by_key((0..causes.len()).rev().collect(), |index| {
        causes[*index].is_repair.into()
    });
    // Choose the causes in order of priority, and leave room for the step that counts the others.
    for index in decisive.rev().chain([0]).chain(latest_first) {
        if kept.len() < MAX_CAUSES - 1 && !kept.contains(&index) {
            kept.push(index);
        }
    }
    let mut steps = Vec::new();
    let mut omitted_count = 0;
    let mut last_omitted_at = Time::ZERO;
    for (index, cause) in causes.into_iter().enumerate() {
        if kept.contains(&index) {
            steps.push(cause.step);
        } else {
            (omitted_count, last_omitted_at) = (omitted_count + cause.count, cause.step.at);
        }
    }
    let sentence = t!(
        "By now, {count} more faults have begun or ended.",
        count = omitted_count
    );
    steps.push(AccountStep::new(last_omitted_at, sentence));
    steps
}

/// Returns a step that counts the random crashes, if there were several. Only the first of them has
/// a story.
fn random_crashes(world: &dyn World) -> Option<AccountStep> {
    let events = world.event_log().events.iter();
    let mut crashes = events.filter(|event| event.kind == EventKind::RandomCrash);
    let count = crashes.clone().count();
    let last = crashes.next_back().filter(|_| count > 1)?;
    let sentence = t!("By now, there have been {count} random crashes.", count);
    Some(AccountStep::new(last.at, sentence))
}

/// Returns steps for the first and the last change of leader. If there are more than two changes,
/// the last step counts them.
pub(super) fn successions(
    world: &dyn World,
    stories: &[Story],
    changes: &[Failover],
) -> Vec<AccountStep> {
    let step = |change: &Failover, count: usize| {
        // Reuse a story's beat about this change, unless the step must count the changes or the new
        // leader is out of service.
        let mut beats = stories.iter().flat_map(|story| &story.beats);
        let beat = beats.find(|beat| {
            beat.about == About::Leader(change.round)
                && beat.nodes == [change.new]
                && (change.at..=world.now()).contains(&beat.during.start)
        });
        if let Some(beat) = beat.filter(|_| count <= 2 && !change.is_idle) {
            let mut step = of_beat(beat, world);
            // The first of many changes has not brought the recovery.
            step.title.take_if(|_| changes.len() > 2);
            return step;
        }
        let fields = change.named_in(fields(world).number("count", count as u64));
        let template = match count {
            ..=2 if change.is_idle => {
                "In {term} {round}[ of height {height}], it is the turn of {new}, which is out of service."
            }
            ..=2 => {
                "{New} takes over from {old} as the {leader}, in {term} {round}[ of height {height}]."
            }
            _ => {
                "By now the {leader} has changed {count} times, last to {new} in {term} {round}[ of height {height}]."
            }
        };
        AccountStep::naming(change.at, say(template, &fields))
    };
    match changes {
        [] => Vec::new(),
        [only] => vec![step(only, 1)],
        [first, .., last] => vec![step(first, 1), step(last, changes.len())],
    }
}
