//! Tells the story of each failure in a run: what failed, who waits for what, who notices, and what
//! repairs it.
//!
//! A story begins where faults begin or end, and lasts until the next story. It consists of
//! *beats*, each of which is a caption with an interval of time. A beat that the run lacks is never
//! made up: the story says that it is missing.
//!
//! `watch` replays the run, and notes the events for which the system has a [`Cue`] (a declared
//! sentence). It does the same for the run without any fault. A timeout that comes anyway is then
//! not blamed on a fault, and the delay of a response can be measured. `plot` puts the remaining
//! events in order, and `ending` says what became of the work. `whole` keeps that ending consistent
//! with the outcome of the run. If an attack deceives only a few nodes, `dissent` follows those
//! nodes instead.

mod beats;
mod dissent;
mod ending;
mod plot;
mod succession;
mod watch;
mod whole;
mod words;

use super::story_explainer;
use quorumscope_engine::base::time::{Span, Time};
use quorumscope_engine::declarations::cue::Cue;
use quorumscope_engine::fault::FaultInjection;
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::registry;
use quorumscope_engine::replay::slices::pause;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::world::{World, issued_requests, open};
use quorumscope_engine::{t, text};
use std::ops::Range;

/// The maximum number of stories in a run. Each story examines all faults that are in effect, so
/// the time needed grows quadratically.
const MAX_STORIES: usize = 200;

/// What a beat does in its story.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum BeatRole {
    /// Something fails.
    Fault,
    /// A node returns, or a fault ends.
    Return,
    /// Nodes wait for something that the fault withholds.
    Wait,
    /// A node notices.
    Detection,
    /// Something is repaired, or the work that waited is done.
    Recovery,
    /// Nobody has to wait.
    Masked,
    /// The work ends without any timeout or repair.
    Result,
    /// The work fails or stands still.
    NoRecovery,
    /// A property is violated.
    Violation,
}

impl BeatRole {
    /// Returns the role's title, in English.
    #[must_use]
    pub const fn title(self) -> &'static str {
        match self {
            Self::Fault => text!("beat" | "Fault"),
            Self::Return => text!("beat" | "Repair"),
            Self::Wait => text!("beat" | "Wait"),
            Self::Detection => text!("beat" | "Detection"),
            Self::Recovery => text!("beat" | "Recovery"),
            Self::Masked => text!("beat" | "Tolerated"),
            Self::Result => text!("beat" | "Result"),
            Self::Violation => text!("beat" | "Violation"),
            Self::NoRecovery => text!("beat" | "No recovery"),
        }
    }
}

/// A step of a story: a caption, and the time during which it is shown.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Beat {
    /// The beat's role in its story.
    pub part: BeatRole,
    /// The interval during which the stage shows the beat. The beats of a run do not overlap.
    pub during: Range<Time>,
    /// What happens, in one or two sentences.
    pub sentence: String,
    /// The nodes that the beat is about.
    pub nodes: Vec<NodeId>,
    pub(crate) about: About,
}

/// What a beat is about, which decides whether the beat may be told alongside other faults.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum About {
    /// What nodes do or wait for.
    Event,
    /// The new leader of this round.
    Leader(u32),
    /// How the work that the story follows has ended, at no cost.
    Work,
    /// What that work has lost, against the run without any fault.
    Cost,
    /// The whole run, beyond the beat's instant.
    WholeRun,
}

impl Beat {
    /// Creates a beat about an event.
    const fn new(
        part: BeatRole,
        during: Range<Time>,
        sentence: String,
        nodes: Vec<NodeId>,
    ) -> Self {
        Self {
            part,
            during,
            sentence,
            nodes,
            about: About::Event,
        }
    }

    const fn about(mut self, about: About) -> Self {
        self.about = about;
        self
    }

    /// Returns the beat's title and sentences as one caption.
    #[must_use]
    pub fn caption(&self) -> String {
        format!("{}: {}", t(self.part.title()), self.sentence)
    }
}

/// What became of the work that a fault concerned.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum StoryEnding {
    /// No work was left, or it has no time to compare.
    Idle,
    /// The work was done in its usual time.
    OnTime,
    /// The work was done this much later than without faults.
    Late(Span),
    /// A client gave up, or used a fallback.
    Failed,
    /// Too few voters are left.
    NoQuorum,
    /// The work stands still for another reason.
    Blocked,
    /// The time limit cuts the work short.
    OutOfTime,
    /// A property is violated.
    Violated,
}

/// The beats that follow the faults, or the repairs, of one instant.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Story {
    /// The indices of the script actions that begin or end at the start of the story.
    pub actions: Vec<usize>,
    /// Whether those actions only make nodes Byzantine.
    pub is_attack: bool,
    /// Whether the story follows the few nodes that the attack has deceived, until they catch up.
    pub has_dissent: bool,
    /// The beats, in order. The first is a fault or a repair.
    pub beats: Vec<Beat>,
    /// How the story ends, or `None` if the next story begins first.
    pub ending: Option<StoryEnding>,
    /// Whether no other node noticed, no decision changed, and the work was done on time.
    pub is_masked: bool,
    /// The new leader that the recovery brings, in the system's words and in English.
    pub means: Option<&'static str>,
    /// When another node first noticed the fault.
    pub noticed: Option<Time>,
    /// The first beat, without the nodes that only become Byzantine.
    pub(crate) cause: Option<Beat>,
    /// Whether too few voters are left at the end of the story.
    pub(crate) lacks_quorum: bool,
}

impl Story {
    /// Returns when the first beat begins.
    #[must_use]
    pub fn start(&self) -> Time {
        self.beats
            .first()
            .map_or(Time::NEVER, |beat| beat.during.start)
    }

    /// Returns when the last beat begins, which is where playback pauses by itself.
    #[must_use]
    pub fn end(&self) -> Time {
        self.beats
            .last()
            .map_or(Time::ZERO, |beat| beat.during.start)
    }

    /// Returns whether the story has a beat with this role.
    #[must_use]
    pub fn has(&self, part: BeatRole) -> bool {
        self.beats.iter().any(|beat| beat.part == part)
    }
}

/// Returns whether a scenario's run can have a story, which needs a failure in the script.
#[must_use]
pub fn is_possible(scenario: &Scenario) -> bool {
    scenario.script.iter().any(FaultInjection::is_failure)
}

/// Returns the stories of a scenario's run. The work is done in
/// [`slices`](quorumscope_engine::replay::slices). For a very long run or script, only the
/// beginning gets stories.
pub async fn stories_of(scenario: &Scenario) -> Vec<Story> {
    if !is_possible(scenario) {
        return Vec::new();
    }
    let explainer = &story_explainer(scenario);
    let cues = cues(scenario);
    let run = watch::run(scenario, explainer, cues).await;
    let fault_free = watch::run(&scenario.baseline(), explainer, cues).await;
    let whole = whole::Whole::of(&*run.world, &*fault_free.world).await;
    let plots = (0..run.onsets.len())
        .filter_map(|onset| plot::Plot::new([&run, &fault_free], &whole, onset, cues));
    // The words need the nodes' state at each story. The plots are in order, so one more replay
    // serves them all.
    let mut world = open(scenario);
    let mut stories = Vec::new();
    for plot in plots.take(MAX_STORIES) {
        let state = plot.state(&mut *world, explainer).await;
        stories.push(plot.tell(&state));
        // Lets the page paint a frame.
        pause().await;
    }
    stories
}

/// Returns the delay of each late response in an ended run, compared with the run without faults. A
/// story follows only one of these responses.
#[must_use]
pub fn delays(run: &dyn World, fault_free: &dyn World) -> Vec<Span> {
    let answered = issued_requests(run).filter(|request| request.response.is_some());
    // The requests of a program include probes, which differ from run to run.
    let counted = answered.filter(|_| !run.scenario().spec.is_programmable());
    let delay = watch::delay(run.scenario());
    Vec::from_iter(
        counted.filter_map(|request| ending::lateness(request, Time::NEVER, fault_free, delay)),
    )
}

/// Returns the cues of a scenario's system: its sentences for the events of a story.
#[must_use]
pub fn cues(scenario: &Scenario) -> &'static [Cue] {
    registry::system(scenario.spec.name).cues()
}
