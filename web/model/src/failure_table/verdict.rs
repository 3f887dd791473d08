//! Sums up a run of the failure table as a cell: a grade, and the result and its cost in a few
//! words.
//!
//! The grade comes from comparing the run with a baseline without faults. The words come from the
//! run's outcome and from its stories, each of which follows one failure from the fault to the
//! recovery.

use super::Class;
use super::hearing::until;
use quorumscope_engine::analysis::requests::Requests;
use quorumscope_engine::analysis::situation::{FirstViolation, obstacle};
use quorumscope_engine::analysis::staleness;
use quorumscope_engine::base::time::Time;
use quorumscope_engine::drawing::stage::duration;
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::t;
use quorumscope_engine::text::template::capital;
use quorumscope_engine::world::{World, issued_requests};
use quorumscope_explain::outcome::story::{self, Beat, BeatRole, Story, StoryEnding};
use quorumscope_explain::outcome::{Baseline, Grade, Judgement, OutcomeKind};
use quorumscope_scene::look::Look;

/// The result of one run.
#[derive(Clone, Debug, PartialEq)]
pub struct Cell {
    /// How well the run went.
    pub grade: Grade,
    /// The result and its cost, in a few words.
    pub words: String,
    /// The story in full, or why there is no run.
    pub story: String,
    /// The run's outcome, or `None` if there is no run.
    pub kind: Option<OutcomeKind>,
}

impl Cell {
    /// Returns the cell's sign and colour.
    #[must_use]
    pub const fn look(&self) -> Look {
        Look::in_table(self.grade)
    }

    /// Returns the cell's sign followed by its words.
    #[must_use]
    pub fn text(&self) -> String {
        format!("{} {}", self.look().icon, self.words)
    }

    /// Returns the meaning of the cell's sign.
    #[must_use]
    pub fn meaning(&self) -> &'static str {
        match self.grade {
            Grade::Good => t!("survived"),
            Grade::Doubtful | Grade::Unchecked => t!("survived at a price"),
            Grade::Failed | Grade::Violated => t!("failed"),
            Grade::Untested => t!("not tested"),
        }
    }

    pub(super) fn absent(words: &str) -> Self {
        Self {
            grade: Grade::Untested,
            words: capital(words),
            story: String::new(),
            kind: None,
        }
    }

    /// Returns the cell for a failure that the system cannot have. `story` is a sentence with the
    /// reason.
    pub(super) fn impossible(story: String) -> Self {
        Self {
            story,
            ..Self::absent(t!("not modelled"))
        }
    }

    pub(super) fn too_long() -> Self {
        Self {
            story: super::words::too_long(),
            ..Self::absent(t!("not run"))
        }
    }
}

/// Judges the finished run `world` against the `baseline` without faults, and describes the result.
pub(super) async fn judge_cell(class: Class, world: &dyn World, baseline: &Baseline) -> Cell {
    let scenario = world.scenario();
    let has_acted = class.acts(world);
    let judgement = baseline.judge(world, has_acted).await;
    // A user's program supplies no words for a story, and its replays are slow.
    let stories = if scenario.spec.is_programmable() {
        Vec::new()
    } else {
        story::stories_of(scenario).await
    };
    let has_failed = judgement.grade <= Grade::Failed;
    let had_no_effect = !has_acted || judgement.kind == OutcomeKind::NotAttacked;
    let words = match judgement.added_failures {
        Some(_) if class == Class::None => failure(world, &judgement),
        _ if had_no_effect && !has_failed => idle(class).into(),
        Some(0) => t!("no further request fails").into(),
        Some(count) => t!("{count:# more request fails|# more requests fail}", count),
        None if has_failed => failure(world, &judgement),
        None if class == Class::None => joined(&[Some(&usual(world)), reservation(&judgement)]),
        None => describe_recovery(world, baseline.world(), judgement.clone(), &stories).await,
    };
    Cell {
        grade: judgement.grade,
        words: capital(&words),
        story: full_story(world, &judgement, &stories),
        kind: Some(judgement.kind),
    }
}

/// Tells the stories of a run in full. The text ends with the run's violation, if any, and always
/// mentions that a working leader was replaced.
fn full_story(world: &dyn World, judgement: &Judgement, stories: &[Story]) -> String {
    let mut beats = Vec::from_iter(stories.iter().flat_map(|story| &story.beats));
    let violation = beats
        .iter()
        .position(|beat| beat.part == BeatRole::Violation);
    if let Some(index) = violation {
        beats.truncate(index + 1);
    }
    let mut sentences = Vec::from_iter(beats.into_iter().map(Beat::caption));
    if let Some(index) = judgement.property
        && violation.is_none()
    {
        let witness = &world.properties()[index].witnesses[0];
        sentences.push(format!("{}.", capital(&witness.says)));
    } else if let Some((deposed_leader, at)) = judgement.deposed.first()
        && !stories.is_empty()
        && stories.iter().all(|story| story.means.is_none())
    {
        sentences.push(t!(
            "At {time}, {node} is replaced while it is running.",
            time = duration(at.since(Time::ZERO)),
            node = world.scenario().membership.name(*deposed_leader)
        ));
    }
    sentences.join(" ")
}

/// Names the property that a run violates by design, for a run that has done its work.
fn given_up(world: &dyn World) -> Option<String> {
    let violation = FirstViolation::gravest(world.properties(), &|_| true)?;
    let property = world
        .scenario()
        .spec
        .property_title(violation.property.name);
    Some(t!("violates “{property}” by design", property))
}

/// Returns the words for a run about which there is nothing else to say.
fn plain(world: &dyn World) -> String {
    given_up(world).unwrap_or_else(|| t!("properties hold").into())
}

/// Describes what went wrong in a failed run.
fn failure(world: &dyn World, judgement: &Judgement) -> String {
    let requests = Requests::of(world);
    let failed = requests.failed;
    let asked = requests.sent();
    let failed_requests_text = t!(
        "{failed} of {asked:# request|# requests} failed",
        failed,
        asked
    );
    let violated = judgement
        .property
        .map(|index| world.properties()[index].promise.name);
    match (judgement.kind, violated) {
        (_, Some("termination")) | (OutcomeKind::Stuck, _) => {
            obstacle(world).map_or_else(|| t!("blocked").into(), |why| why.full)
        }
        (_, Some(name)) => {
            let property = world.scenario().spec.property_title(name);
            let violation_text = t!("violates “{property}”", property);
            match failed {
                0 => violation_text,
                _ => format!("{failed_requests_text}; {violation_text}"),
            }
        }
        (OutcomeKind::NoQuorum, _) => t!("blocked: no quorum").into(),
        (OutcomeKind::RequestsFailed, _) => failed_requests_text,
        (kind, _) => t(kind.title()).into(),
    }
}

/// Describes the run without a failure by its median latency, against which the delays of the other
/// rows are measured.
fn usual(world: &dyn World) -> String {
    let latencies =
        issued_requests(world).filter_map(|request| Some(request.response?.0.since(request.at)));
    let mut latencies = Vec::from_iter(latencies);
    latencies.sort_unstable();
    match latencies.get(latencies.len() / 2) {
        Some(median) => {
            let answers = t!("answers in {time}", time = duration(*median));
            joined(&[Some(&answers), given_up(world).as_deref()])
        }
        None => plain(world),
    }
}

/// Returns the words for a run whose fault had no effect.
fn idle(class: Class) -> &'static str {
    match class {
        Class::RouterQueue | Class::ReceiveBuffer => t!("never full"),
        Class::Byzantine => t!("had nothing to lie about"),
        _ => t!("affects no message"),
    }
}

/// Returns what keeps a run that has done its work from being graded as good, if anything does.
fn reservation(judgement: &Judgement) -> Option<&'static str> {
    match judgement.kind {
        _ if judgement.grade == Grade::Unchecked => Some(t!("not checked")),
        OutcomeKind::Unguaranteed => Some(t!("no guarantee")),
        _ => judgement
            .deposed
            .first()
            .map(|_| t!("running leader replaced")),
    }
}

fn joined(phrases: &[Option<&str>]) -> String {
    Vec::from_iter(phrases.iter().flatten().copied()).join("; ")
}

/// Describes how a run completed its work despite the fault, and at what cost.
async fn describe_recovery(
    world: &dyn World,
    fault_free: &dyn World,
    mut judgement: Judgement,
    stories: &[Story],
) -> String {
    // If no property was checked, the system's own conclusion is used.
    let is_unchecked = world.properties().iter().all(|status| !status.checked);
    if let Some(result) = world.visuals().conclusion()
        && is_unchecked
    {
        return result;
    }
    // Matches the replacement of the faulty node, if that node has never crashed.
    let is_failing = |&(node, at): &(NodeId, Time)| {
        stories
            .first()
            .is_some_and(|story| story.beats[0].nodes == [node] && at >= story.start())
            && world.node_status(node).crashes == 0
    };
    let method = if judgement.deposed.iter().any(is_failing) {
        // Clearing the list keeps `reservation` from mentioning the replacement again.
        judgement.deposed.clear();
        Some(t!("replaced, though alive"))
    } else {
        recovery_method(world, judgement.kind, stories)
    };
    let after_restart = match stories {
        [_, restart] => after_restart(world, restart).await,
        _ => None,
    };
    let description = joined(&[
        method,
        cost(world, fault_free, stories).as_deref(),
        after_restart,
    ]);
    // If the nodes are on time although the fault is not masked, they have reached a different
    // decision, so name it.
    let is_on_time = stories
        .first()
        .is_some_and(|story| story.ending == Some(StoryEnding::OnTime));
    let decision = world
        .visuals()
        .conclusion()
        .filter(|_| is_on_time && world.scenario().clients() == 0);
    let description = match &*description {
        "" if stories.first().is_some_and(|story| story.is_masked)
            && !stories.iter().any(is_late) =>
        {
            t!("tolerated")
        }
        "" => &decision.unwrap_or_else(|| plain(world)),
        description => description,
    };
    joined(&[Some(description), reservation(&judgement)])
}

/// Says how the system dealt with the fault.
fn recovery_method(
    world: &dyn World,
    kind: OutcomeKind,
    stories: &[Story],
) -> Option<&'static str> {
    let first_story = stories.first()?;
    // With clients, the delay says more than the stall, since a client may retry long after the
    // restart.
    let is_stalled = matches!(
        first_story.ending,
        Some(StoryEnding::Blocked | StoryEnding::NoQuorum)
    ) && world.scenario().clients() == 0;
    if stories.len() > 1 && (is_stalled || kind == OutcomeKind::Recovered) {
        return Some(t!("waits for its restart"));
    }
    first_story.means.map(t)
}

const fn is_late(story: &Story) -> bool {
    matches!(story.ending, Some(StoryEnding::Late(_)))
}

/// Describes what the fault cost: the delay against the `fault_free` run, else the failed requests,
/// else the time until the fault was noticed.
fn cost(world: &dyn World, fault_free: &dyn World, stories: &[Story]) -> Option<String> {
    let Requests { asked, failed, .. } = Requests::of(world);
    let delays = story::delays(world, fault_free);
    match delays.iter().max().copied().map(duration) {
        Some(longest_delay) if delays.len() > 1 => {
            Some(t!("up to {long} late", long = longest_delay))
        }
        Some(longest_delay) => Some(t!("{long} late", long = longest_delay)),
        _ if failed > 0 => Some(t!("{failed:# request|# requests} timed out", failed)),
        // For decisions that come on time, the result says more than the cost.
        _ if asked == 0
            && stories
                .iter()
                .any(|story| story.ending == Some(StoryEnding::OnTime)) =>
        {
            None
        }
        _ => {
            let first_story = stories.first().filter(|story| !story.is_masked)?;
            let time = duration(first_story.noticed?.since(first_story.start()));
            Some(t!("noticed after {time}", time))
        }
    }
}

/// Says whether a restarted node has stale state, and whether it catches up. Returns `None` if the
/// node is not stale.
async fn after_restart(world: &dyn World, restart: &Story) -> Option<&'static str> {
    let at = restart.start();
    let node = *restart.beats[0].nodes.first()?;
    if staleness::lags(world, node, at)? {
        return Some(t!("still stale at the end"));
    }
    let at_restart = until(world.scenario(), at).await?;
    staleness::lags(&*at_restart, node, at)?.then(|| t!("stale, catches up"))
}
