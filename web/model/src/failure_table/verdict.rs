//! The result of a run and its cost in a few words, from its outcome and its story.

use super::Class;
use super::hearing::until;
use crate::scene::look::Look;
use quorumscope_core::analysis::outcome::story::{self, Beat, Ending, Part, Story};
use quorumscope_core::analysis::outcome::trials::Trials;
use quorumscope_core::analysis::outcome::{self, Grade, Judgement, OutcomeKind};
use quorumscope_core::analysis::requests::Requests;
use quorumscope_core::analysis::situation::obstacle;
use quorumscope_core::analysis::staleness;
use quorumscope_core::engine::base::time::{Span, Time};
use quorumscope_core::engine::check::property::PropertyStatus;
use quorumscope_core::engine::model::protocol::NodeId;
use quorumscope_core::engine::model::stage::duration;
use quorumscope_core::engine::text::template::capital;
use quorumscope_core::engine::world::{World, issued_requests};
use quorumscope_core::t;

/// The result of one run.
#[derive(Clone, Debug, PartialEq)]
pub struct Cell {
    /// How it went.
    pub grade: Grade,
    /// The result and its cost, in a few words.
    pub words: String,
    /// The story in full, or why there is no run.
    pub story: String,
    /// Its outcome; `None` without a run.
    pub kind: Option<OutcomeKind>,
}

impl Cell {
    /// Its sign and its colour.
    #[must_use]
    pub const fn look(&self) -> Look {
        Look::in_table(self.grade)
    }

    /// Its sign and its words.
    #[must_use]
    pub fn text(&self) -> String {
        format!("{} {}", self.look().icon, self.words)
    }

    /// The meaning of its sign.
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

    /// A class that the system cannot have, with the reason as a sentence.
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

pub(super) async fn of(class: Class, world: &dyn World) -> Cell {
    let scenario = world.scenario();
    let judgement = outcome::judge(world, &Trials::of(world)).await;
    // A program has no words for a story, and its replays are slow.
    let stories = if scenario.spec.is_programmable() {
        Vec::new()
    } else {
        story::of(scenario).await
    };
    let added = match (class, judgement.kind) {
        (Class::None, _) => None,
        (_, OutcomeKind::RequestsFailed) => added_failures(world).await,
        _ => None,
    };
    let (grade, words) = match judgement.grade {
        _ if added == Some(0) && !class.acts(world) => (Grade::Untested, idle(class).into()),
        _ if added == Some(0) => (Grade::Doubtful, t!("no further request fails").into()),
        grade if added.is_some() => (
            grade,
            t!(
                "{count:# more request fails|# more requests fail}",
                count = added.unwrap_or(0)
            ),
        ),
        grade @ (Grade::Violated | Grade::Failed) => (grade, failure(world, &judgement)),
        grade if class == Class::None => (grade, joined(&[Some(&usual(world)), doubt(&judgement)])),
        // A queue that is never full delays messages, but omits none.
        grade if grade == Grade::Untested || !class.acts(world) => {
            (Grade::Untested, idle(class).into())
        }
        grade => (grade, survival(world, judgement.clone(), &stories).await),
    };
    let beats = stories.iter().flat_map(|it| &it.beats).map(Beat::caption);
    let untold = judgement
        .property
        .filter(|_| !stories.iter().any(|it| it.has(Part::Violation)));
    let witness =
        untold.map(|index| format!("{}.", capital(&world.properties()[index].witnesses[0].says)));
    Cell {
        grade,
        words: capital(&words),
        story: Vec::from_iter(beats.chain(witness)).join(" "),
        kind: Some(judgement.kind),
    }
}

/// How many more requests fail than without the fault, if some fail even then.
async fn added_failures(world: &dyn World) -> Option<usize> {
    let calm = Trials::of(world).run(&world.scenario().baseline()).await?;
    let usual = Requests::of(&*calm).failed;
    (usual > 0).then(|| Requests::of(world).failed.saturating_sub(usual))
}

/// What went wrong.
fn failure(world: &dyn World, judgement: &Judgement) -> String {
    let requests = Requests::of(world);
    let (failed, asked) = (requests.failed, requests.sent());
    let lost = t!(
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
            let violates = t!("violates “{property}”", property);
            match failed {
                0 => violates,
                _ => format!("{lost}; {violates}"),
            }
        }
        (OutcomeKind::NoQuorum, _) => t!("blocked: no quorum").into(),
        (OutcomeKind::RequestsFailed, _) => lost,
        (kind, _) => t(kind.title()).into(),
    }
}

/// The cost without a failure, which the others are late against: the median latency.
fn usual(world: &dyn World) -> String {
    let latencies = issued_requests(world).filter_map(|it| Some(it.answered?.0.since(it.at)));
    let mut latencies = Vec::from_iter(latencies);
    latencies.sort_unstable();
    match latencies.get(latencies.len() / 2) {
        Some(median) => t!("answers in {time}", time = duration(*median)),
        None => plain(world).into(),
    }
}

fn idle(class: Class) -> &'static str {
    match class {
        Class::RouterQueue | Class::ReceiveBuffer => t!("never full: needs more load"),
        Class::Byzantine => t!("had nothing to lie about"),
        _ => t!("affects no message"),
    }
}

/// What keeps a run that has done its work from being good, if anything does.
fn doubt(judgement: &Judgement) -> Option<&'static str> {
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

/// How a run has done its work, and at what cost.
async fn survival(world: &dyn World, mut judgement: Judgement, stories: &[Story]) -> String {
    let is_unchecked = world.properties().iter().all(|it| !it.judged);
    if let Some(result) = world.visuals().conclusion().filter(|_| is_unchecked) {
        return result;
    }
    let is_failing = |&(node, at): &(NodeId, Time)| {
        stories
            .first()
            .is_some_and(|it| it.beats[0].nodes == [node] && at >= it.start())
            && world.node_status(node).crashes == 0
    };
    let means = if judgement.deposed.iter().any(is_failing) {
        judgement.deposed.clear();
        Some(t!("replaced, though alive"))
    } else {
        means(judgement.kind, stories)
    };
    let after_restart = match stories {
        [_, restart] => after_restart(world, restart).await,
        _ => None,
    };
    let told = joined(&[means, cost(world, stories).as_deref(), after_restart]);
    // Nodes that are on time, although the fault is not masked, have decided otherwise.
    let is_on_time = stories
        .first()
        .is_some_and(|it| it.ending == Some(Ending::OnTime));
    let decided = world
        .visuals()
        .conclusion()
        .filter(|_| is_on_time && world.scenario().clients() == 0);
    let told = match &*told {
        "" if stories.first().is_some_and(|it| it.is_masked)
            && stories.iter().all(|it| lateness(it).is_none()) =>
        {
            t!("masked")
        }
        "" => decided.as_deref().unwrap_or(plain(world)),
        told => told,
    };
    joined(&[Some(told), doubt(&judgement)])
}

/// The words for a run of which there is nothing else to tell.
fn plain(world: &dyn World) -> &'static str {
    match world.properties().iter().all(PropertyStatus::holds) {
        true => t!("properties hold"),
        false => t!("works as designed"),
    }
}

/// How the system dealt with the fault.
fn means(kind: OutcomeKind, stories: &[Story]) -> Option<&'static str> {
    let first = stories.first()?;
    let is_stalled = matches!(first.ending, Some(Ending::Blocked | Ending::NoQuorum));
    let waits = first.ending.is_none()
        && !first.has(Part::Recovery)
        && stories.iter().any(|it| lateness(it).is_some());
    if stories.len() > 1 && (is_stalled || waits || kind == OutcomeKind::Recovered) {
        return Some(t!("waits for its restart"));
    }
    first.means.map(t)
}

const fn lateness(story: &Story) -> Option<Span> {
    match story.ending {
        Some(Ending::Late(late)) => Some(late),
        _ => None,
    }
}

fn cost(world: &dyn World, stories: &[Story]) -> Option<String> {
    let Requests { asked, failed, .. } = Requests::of(world);
    match stories.iter().filter_map(lateness).max() {
        Some(late) if asked > 0 => Some(t!("{long} late", long = duration(late))),
        _ if failed > 0 => Some(t!("{failed:# request|# requests} timed out", failed)),
        // Of decisions that come on time, the result says more.
        _ if asked == 0 && stories.iter().any(|it| it.ending == Some(Ending::OnTime)) => None,
        _ => {
            let first = stories.first().filter(|it| !it.is_masked)?;
            let detection = first
                .beats
                .iter()
                .find(|it| it.part == Part::Detection && it.nodes != first.beats[0].nodes)?;
            let time = duration(detection.during.start.since(first.start()));
            Some(t!("noticed after {time}", time))
        }
    }
}

/// What becomes of a node that restarts.
async fn after_restart(world: &dyn World, restart: &Story) -> Option<&'static str> {
    let (at, node) = (restart.start(), *restart.beats[0].nodes.first()?);
    if staleness::lags(world, node, at)? {
        return Some(t!("still stale at the end"));
    }
    let then = until(world.scenario(), at).await?;
    staleness::lags(&*then, node, at)?.then(|| t!("stale, catches up"))
}
