//! Chooses the words with which a run ends, and infers the point (the last step of the account) of
//! a run that nobody has written about.
//!
//! The closing caption, figures and stills all choose their last words with `Ending::choose`. An
//! inferred point is normally the run's outcome. If the caller asks for a particular moment, the
//! point describes what happens then.

use super::recording::Recording;
use crate::narrator::caption::{fallback, most_severe, violations};
use crate::narrator::story::NarratedLog;
use crate::narrator::{Level, Line};
use crate::outcome::measure::work;
use crate::outcome::story::{self, About, BeatRole, Story};
use crate::outcome::{self, Outcome, OutcomeKind};
use quorumscope_engine::analysis::requests::Requests;
use quorumscope_engine::analysis::situation::{FirstViolation, trade_off};
use quorumscope_engine::base::sorted::sorted_by_key;
use quorumscope_engine::base::time::{Span, Time};
use quorumscope_engine::declarations::account::{Account, AccountStep, Callouts, PointSource};
use quorumscope_engine::drawing::schematic::Schematic;
use quorumscope_engine::replay::trials::Trials;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::t;
use quorumscope_engine::text::times::rounded;
use quorumscope_engine::world::{World, issued_requests};

/// A run with more events than this is explained only as far as it has come.
const MAX_EVENTS: u64 = 50_000_000;
/// The number of requests from which a run counts as being under load.
const MANY_REQUESTS: usize = 20;

/// The words with which the closing caption, a figure or a still ends.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Ending {
    /// The sentences.
    pub text: String,
    /// The witness of a violation, if the text leaves it out because it may no longer be true.
    pub witness: Option<String>,
}

impl Ending {
    /// Chooses the ending at an instant: the point of a `written` account, or else the sentences of
    /// the `outcome`, or else, where no replays are loaded, the [bare result](result).
    pub fn choose(
        written: Option<&Account>,
        outcome: Option<&Outcome>,
        bare_result: impl FnOnce() -> String,
        now: Time,
    ) -> Self {
        let mut witness = None;
        let text = match (written, outcome) {
            (Some(account), _) if account.concludes || account.point.at >= now => {
                account.point.sentence.clone()
            }
            // A point about one instant may no longer be true, so it is given with its time.
            (Some(Account { point, .. }), _) => t!(
                "At {time}: {some}",
                time = rounded(Span(point.at.0)),
                some = point.sentence
            ),
            (None, Some(outcome)) => {
                let text = outcome.ending(now);
                let main = outcome.main_sentence();
                witness = (!text.starts_with(main)).then(|| main.into());
                text
            }
            (None, None) => bare_result(),
        };
        Self { text, witness }
    }
}

/// Gives a written account the ending that a figure would show.
pub(super) fn of_written(mut account: Account) -> Account {
    let ending = Ending::choose(Some(&account), None, String::new, account.point.at);
    account.point.sentence = ending.text;
    account
}

/// Returns an account whose point is the outcome's ending, at an instant when everything that the
/// ending says has happened. That instant is never before the story of an action that the reader
/// has `added`.
pub(super) async fn ending_account(
    scenario: &Scenario,
    stories: &[Story],
    added: Option<usize>,
) -> Account {
    let added_at = added.map(|index| scenario.script[index].at);
    let trials = Trials::with_budget(u64::MAX);
    let is_long = |world: &dyn World| world.events() > MAX_EVENTS;
    let world = trials.run_until(scenario, Time::NEVER, &is_long).await;
    let world = &*world.expect("the budget has no limit");
    let Some((mut at, mut outcome)) = outcome::conclusion(world, stories).await else {
        return inferred(so_far(world), Callouts::Any);
    };
    // The outcome was decided before the reader's action, so move on to the end of that action's
    // story.
    if added_at > Some(at) {
        let story = stories
            .iter()
            .rfind(|story| Some(story.start()) >= added_at);
        at = story.map_or(world.now(), Story::end);
        // An earlier violation says nothing about what the reader has done.
        if outcome.kind() == OutcomeKind::Violated
            && let Some((later, later_outcome)) =
                outcome::deciding_event(scenario, added, stories).await
        {
            at = at.max(later);
            outcome = later_outcome;
        }
    }
    let mut account = of_outcome(&outcome, world, at.min(scenario.until));
    // The reader's own action must stay in the picture.
    if added_at.is_some() {
        account.point.nodes.clear();
    }
    if let Some(middle) = under_load(world).filter(|_| outcome.kind() == OutcomeKind::Normal) {
        let note = t!("The picture shows the middle of the run.");
        account.point.sentence = format!("{} {note}", account.point.sentence);
        account.point.at = middle;
    }
    account
}

/// Returns an instant in the middle of the load, for a service with queues and without faults. The
/// end of such a run shows little, because every queue is empty.
fn under_load(world: &dyn World) -> Option<Time> {
    let scenario = world.scenario();
    let has_queues = matches!(scenario.spec.schematic, Some(Schematic::Queues(_)));
    (has_queues && !story::is_possible(scenario)).then_some(())?;
    // Halfway to its response, a request is at a server.
    let halfway = issued_requests(world)
        .filter_map(|request| Some(request.at.0.midpoint(request.response?.0.0)));
    let times = sorted_by_key(halfway.collect(), |micros| *micros);
    (times.len() >= MANY_REQUESTS).then(|| Time(times[times.len() / 2]))
}

/// Returns an account whose point states `outcome` at time `at`.
fn of_outcome(outcome: &Outcome, world: &dyn World, at: Time) -> Account {
    let violated = (outcome.property()).filter(|_| outcome.kind() == OutcomeKind::Violated);
    let witness = violated.and_then(|index| world.properties()[index].witnesses.first());
    // A single witness is only where the violation was noticed.
    let nodes = witness
        .map(|witness| &witness.nodes)
        .filter(|nodes| nodes.len() > 1);
    let ending = Ending::choose(None, Some(outcome), || result(world), at);
    let mut point = AccountStep::new(at, ending.text);
    point.title = Some(outcome.heading(world.scenario().spec));
    point.nodes = nodes.cloned().unwrap_or_default();
    let mut account = inferred(point, violated.map_or(Callouts::Off, Callouts::First));
    account.concludes = true;
    account
}

/// Returns an account whose point describes `moment`: a violation, or else a beat of a story, or
/// else the latest event.
pub(super) async fn at(scenario: &Scenario, stories: &[Story], moment: Time) -> Account {
    let run = Recording::until(scenario, moment).await;
    let world = &*run.world;
    if world.ended()
        && let Some(outcome) = outcome::explain(world).await
    {
        return of_outcome(&outcome, world, moment);
    }
    let narrator = run.narrator();
    let violated = violations(&narrator);
    let violation = most_severe(&violated).filter(|violation| violation.line.at == moment);
    let beat = stories.iter().find_map(|story| {
        let beat = story
            .beats
            .iter()
            .find(|beat| beat.during.contains(&moment))?;
        // The phases of an attack go on while nodes wait.
        let is_aside = story.is_attack && matches!(beat.part, BeatRole::Fault | BeatRole::Wait);
        (!is_aside && beat.about != About::WholeRun).then(|| beat.sentence.clone())
    });
    let latest = || {
        let events = world.events() as usize;
        let newest = NarratedLog::new(narrator, Level::Summary, &|_| true).newest(events, 8);
        let newest = newest.last();
        let fallback_line = fallback(narrator, Level::Summary, &|_| true, events, newest);
        fallback_line
            .or(newest.cloned())
            .map(|line: Line| line.text)
    };
    // Take the first source that has a sentence. The latest event needs a complete recording.
    let sentence = violation
        .map(|violation| violation.line.text.clone())
        .or(beat);
    let sentence = sentence.or_else(|| latest().filter(|_| run.is_whole));
    let point = AccountStep::new(moment, sentence.unwrap_or_else(|| so_far(world).sentence));
    inferred(point, Callouts::Any)
}

const fn inferred(point: AccountStep, callouts: Callouts) -> Account {
    let mut account = Account::new(Vec::new(), point, PointSource::Inferred);
    account.callouts = callouts;
    account
}

/// Returns a point that gives the result so far of a run that has not ended.
fn so_far(world: &dyn World) -> AccountStep {
    let ending = Ending::choose(None, None, || result(world), world.now());
    let note = t!("The run is not over yet.");
    AccountStep::new(world.now(), format!("{} {note}", ending.text))
}

/// Describes a run without any replay: returns its most severe violation, or else its result. This
/// text stands in for the outcome's reason if the run has not ended, or may not be replayed.
#[must_use]
pub fn result(world: &dyn World) -> String {
    // What a service gives up by design must not hide its failed requests.
    let is_incidental = |violation: &FirstViolation<'_>| {
        trade_off(world.scenario()) == Some(violation.property.name)
            && Requests::of(world).failed > 0
    };
    match FirstViolation::leading(world).filter(|violation| !is_incidental(violation)) {
        Some(violation) => outcome::witness(world, violation.witness),
        None => work::conclusion(world),
    }
}
