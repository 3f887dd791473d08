//! Computes everything that a single picture shows of a run, straight from its scenario.
//!
//! The page keeps a session open and updates what it shows in each frame. An exported picture needs
//! one instant only, so [`Instant::of`] opens a session, moves it there and reads it once. Both use
//! the same functions for the highlights, the phases and the verdict, so the picture matches the
//! page.

use crate::board::ActiveNodes;
use crate::focus::Focus;
use crate::knowledge::{LastReceived, last_received};
use crate::marks::Marks;
use crate::memory;
use crate::playback::{Pacing, Playback, PlaybackCommand, default_speed};
use crate::present::Present;
use crate::session::Session;
use crate::target::Target;
use crate::verdict::{SeenRun, Verdict, is_outcome_costly, outcome_instant};
use crate::visibility::{Fact, Visibility};
use quorumscope_engine::base::time::{Span, Time};
use quorumscope_engine::registry;
use quorumscope_engine::replay::slices::pause;
use quorumscope_engine::scenario::Scenario;
use quorumscope_explain::outcome::{self, Outcome};
use quorumscope_explain::phases::PhaseState;
use std::rc::Rc;

/// How many batches of steps a session makes in one slice.
const ROUNDS_PER_SLICE: u32 = 8;

/// A position in a run.
#[derive(Clone, Copy, Debug, Default)]
pub struct Moment {
    /// The simulated time.
    pub at: Time,
    /// The number of events that have happened, if the position lies between two events of that time.
    pub events: Option<u64>,
    /// The playback speed in simulated milliseconds per second, if one was chosen. It decides how long
    /// ago an event may be and still count as recent.
    pub speed: Option<f64>,
}

/// A run at one instant, without what its visibility hides.
pub struct Instant {
    /// The state of the run.
    pub present: Rc<Present>,
    /// What may be shown.
    pub visibility: Visibility,
    /// The highlights of the selection.
    pub focus: Focus,
    /// The last message that the viewpoint node has received from each node, if there is a viewpoint.
    pub last_received: Option<Vec<Option<LastReceived>>>,
    /// The protocol's phases; empty if the state of the whole cluster is hidden.
    pub phases: Rc<[PhaseState]>,
    /// The verdict so far; `None` if the state of the whole cluster is hidden.
    pub verdict: Option<Verdict>,
}

impl Instant {
    /// Runs a scenario up to a moment. A selection or a viewpoint whose node the run lacks is ignored.
    /// The work is done in [slices](quorumscope_engine::replay::slices).
    pub async fn of(
        scenario: &Scenario,
        moment: Moment,
        selected: Option<Target>,
        visibility: Visibility,
    ) -> Self {
        let session = open_at(scenario, moment, visibility).await;
        let recent = recent_span(scenario, moment.speed);
        // The run may have added nodes, and has resolved references such as "leader".
        let scenario = session.scenario();
        let nodes = scenario.membership.services().end;
        let selected = selected.filter(|target| target.exists_among(nodes));
        let visibility = visibility.among(nodes);
        let viewpoint = visibility.viewpoint();
        let active = ActiveNodes::of(selected, None).seen_through(viewpoint);
        let present = Rc::new(session.build_present(recent, active));
        let reader = session.reader();
        let mut instant = Self {
            present: Rc::clone(&present),
            visibility,
            focus: reader.event_log(|log| Focus::of(selected, log, &present.flights)),
            last_received: viewpoint
                .map(|node| reader.with_world(|world| last_received(world, &present, node))),
            phases: Rc::default(),
            verdict: None,
        };
        if visibility.allows(Fact::GlobalState) {
            let mut marks = Marks::default();
            marks.update(&reader);
            let steady_since = session.steady_since(&marks);
            let is_over = present.ended || steady_since.is_some_and(|since| present.now >= since);
            let run = SeenRun {
                reader: &reader,
                present: &present,
                scenario: &scenario,
                visibility,
                is_in_lesson: false,
            };
            let outcome = unasked_outcome(run, is_over).await;
            instant.phases = marks.phases.states(present.position()).into();
            instant.verdict = Some(run.verdict(outcome.as_ref(), is_over));
        }
        instant
    }
}

/// Opens a session and moves it to `moment`. The session also simulates the rest of the run, since
/// the phases and the verdict depend on where the run ends.
async fn open_at(scenario: &Scenario, moment: Moment, visibility: Visibility) -> Session {
    let mut session = Session::with_budget(memory::budget().on_device(None), scenario);
    session.conceal(visibility.concealment());
    session.seek_to(moment.at, moment.events);
    // A slice is limited by a count of batches instead of by a clock.
    let slice = || {
        let mut rounds = 0..ROUNDS_PER_SLICE;
        move || rounds.next().is_some()
    };
    while session.busy() {
        session.continue_move(&mut slice());
        pause().await;
    }
    session.precompute(&mut slice());
    while session.is_precomputing() {
        pause().await;
        session.precompute(&mut slice());
    }
    // A run lasts until its author's last note, unless the notes are hidden with the script.
    if visibility.allows(Fact::Script)
        && let Some(note) = scenario.reached_notes().last()
    {
        session.set_min_end(note.at);
    }
    session
}

/// Returns how long an event counts as recent on a page that plays at `chosen_speed`, or at the
/// scenario's default speed if none was chosen.
fn recent_span(scenario: &Scenario, chosen_speed: Option<f64>) -> Span {
    let mut playback = Playback::default();
    playback.apply(PlaybackCommand::FitSpeed(default_speed(scenario)));
    if let Some(speed) = chosen_speed {
        playback.apply(PlaybackCommand::Choose(Pacing::Speed(speed)));
    }
    playback.flash_span()
}

/// Returns the outcome that the page would work out without being asked. The page does so for a run
/// that is over, and for a violation in a system that explains its own outcomes.
async fn unasked_outcome(run: SeenRun<'_>, is_over: bool) -> Option<Outcome> {
    let present = run.present;
    let is_wanted = is_over || registry::system(present.spec.name).explains_outcomes();
    if !is_wanted || !run.visibility.allows(Fact::Outcome) || is_outcome_costly(present, false) {
        return None;
    }
    let has_violation = run.reader.with_world(outcome::violation).is_some();
    let at = outcome_instant(present, has_violation, is_over)?;
    outcome::explain_at(run.scenario, at).await
}
