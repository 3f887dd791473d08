//! Turns the account of a run into the steps of a figure.
//!
//! An *account* explains a run in a few captioned steps, which end at its *point*. This module
//! prepares an account for display. It replaces node numbers with the stage's names, applies the
//! author's title, moment and sentence, and gives each step the time that it needs to be read.
//! Strips and animations read their accounts through this module too.

mod twins;

use super::figure::{KeyInstant, LeadStep};
use crate::edit::twin::TwinRun;
use quorumscope_engine::base::time::{Span, Time};
use quorumscope_engine::declarations::account::{Account, AccountStep, PointSource};
use quorumscope_engine::fault::names;
use quorumscope_engine::registry::presets;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::t;
use quorumscope_explain::account::{self, Focus};
use quorumscope_session::names::Names;
use quorumscope_session::spotlight::Spotlight;
use quorumscope_session::{notes, session};
use quorumscope_systems::Presentation;
use quorumscope_systems::bound_map::Cost;
use quorumscope_systems::comparison::title_alone;
use std::rc::Rc;

/// The maximum number of characters in a sentence together with its run's title. A longer sentence
/// gets no title.
const MAX_LENGTH: usize = 190;
/// A replay begins before its first step by its own length divided by this number, or by at least
/// one message delay.
const LEAD: u64 = 8;
/// The number of message delays that a step without an end of its own shows: two round trips.
const DELAYS: u64 = 4;
/// The wall time that the eye needs to find a step in the picture, in milliseconds. `WORD_MS` is
/// the reading time of each word.
const GLANCE_MS: u32 = 700;
pub(crate) const WORD_MS: u32 = 240;
/// The minimum wall time of a step, in milliseconds. `PASSAGE_MS` applies to a step that tells a
/// longer passage.
const STEP_MS: u32 = 2_200;
const PASSAGE_MS: u32 = 3_500;

/// Everything that determines the steps of a figure.
#[derive(Clone, Debug)]
#[non_exhaustive]
pub struct Request {
    /// The run on the stage.
    pub run: Rc<Scenario>,
    /// The author's run, if the reader has changed it. In that case, what the author wrote may no
    /// longer be true.
    pub original: Option<Rc<Scenario>>,
    /// The instant that the author has chosen to show.
    pub moment: Option<Time>,
    /// The author's sentence.
    pub caption: Option<String>,
    /// The second run, if the figure has one.
    pub twin: Option<Rc<TwinRun>>,
    /// The cost that a map of n and f shows.
    pub cost: Option<Cost>,
}

impl Request {
    /// Creates the request for an author's run, without a chosen instant or sentence.
    #[must_use]
    pub const fn of(run: Rc<Scenario>) -> Self {
        Self {
            run,
            original: None,
            moment: None,
            caption: None,
            twin: None,
            cost: None,
        }
    }

    /// Returns the index of the last script action that the reader has added, by hand or by a
    /// button.
    pub(crate) fn added(&self) -> Option<usize> {
        let original = self.original.as_ref()?;
        let count = |run: &Scenario, name| {
            let actions = run.script.iter();
            actions.filter(|action| action.fault.name == name).count()
        };
        self.run.script.iter().rposition(|action| {
            let name = action.fault.name;
            // Traitors do not count, because they are a setting.
            name != names::CORRUPT && count(&self.run, name) > count(original, name)
        })
    }

    /// Finds the steps, in [slices](quorumscope_engine::replay::slices).
    pub async fn find_steps(&self) -> KeyInstant {
        let mut instant = match &self.twin {
            Some(twin) => twins::find_steps(self, twin).await,
            None => {
                let mut account = self.account().await;
                if account.source == PointSource::Inferred && self.is_title_true() {
                    add_title(&mut account.point, &self.run);
                }
                KeyInstant::of_account(&account, &self.run)
            }
        };
        if let Some(caption) = self.caption.as_deref()
            && self.original.is_none()
        {
            instant.sentence = caption.into();
        }
        instant
    }

    /// Returns whether the run's title may stand in the figure's sentence.
    ///
    /// The title describes the author's run, and often tells its fault, as in "The primary
    /// crashes". Such a title would read as a false statement at a moment before that fault.
    fn is_title_true(&self) -> bool {
        let script = &self.run.script;
        let is_before_action = |moment: Time| script.iter().any(|action| action.at > moment);
        self.original.is_none() && !self.moment.is_some_and(is_before_action)
    }

    /// Builds the account of the first run. If the reader has changed the run, the author's notes
    /// and moment are ignored.
    async fn account(&self) -> Account {
        match self.original {
            Some(_) => {
                let moment = None;
                let added = self.added();
                on_stage(&self.run.without_commentary(), Focus { moment, added }).await
            }
            None => on_stage(&self.run, at_moment(self.moment)).await,
        }
    }
}

const fn at_moment(moment: Option<Time>) -> Focus {
    Focus {
        moment,
        added: None,
    }
}

/// Builds the account of a run, with the stage's names in its sentences. An author's notes stay as
/// they are.
pub(crate) async fn on_stage(run: &Scenario, focus: Focus) -> Account {
    let mut account = account::build(run, focus).await;
    let arrangement = session::arrangement(run);
    let names = Names::of(run, &arrangement);
    let notes = run.notes();
    for step in account.lead.iter_mut().chain([&mut account.point]) {
        if notes.iter().all(|note| *note.text != step.sentence) {
            step.sentence = names.sentence(&step.sentence);
        }
    }
    account
}

/// Builds the account that a strip or a film plays to its end.
///
/// As on the page, a single note that does not pause becomes one step among the run's own steps. A
/// figure uses such a note as its sentence instead.
pub(crate) async fn as_played(run: &Scenario) -> Account {
    let mut reached = run.reached_notes();
    let is_narrated = notes::narrate(&reached);
    let Some(note) = reached.pop().filter(|_| !is_narrated) else {
        return on_stage(run, Focus::default()).await;
    };
    let mut account = on_stage(&run.without_commentary(), Focus::default()).await;
    let mut note_step = AccountStep::new(note.at, &*note.text);
    if note.at > account.point.at {
        let point = std::mem::replace(&mut account.point, note_step);
        account.lead.push(point);
    } else {
        // Mark the note as a cause, so that like a fault it keeps its still when other steps are
        // dropped.
        note_step.is_cause = true;
        let index = account.lead.partition_point(|step| step.at <= note.at);
        account.lead.insert(index, note_step);
    }
    account
}

/// Puts the run's title before an inferred sentence. That sentence may be all that a reader sees,
/// so it needs a subject.
fn add_title(point: &mut AccountStep, run: &Scenario) {
    let given_title = Some(run.title()).filter(|title| !title.is_empty());
    let Some(title) = given_title.or_else(|| Some(t(title_alone(presets::matching(run)?)?).into()))
    else {
        return;
    };
    let full_stop = if title.ends_with(['.', '?', '!']) {
        ""
    } else {
        "."
    };
    let titled_sentence = format!("{title}{full_stop} {}", point.sentence);
    if titled_sentence.chars().count() <= MAX_LENGTH {
        point.sentence = titled_sentence;
    }
}

impl KeyInstant {
    /// Finds the key instant and the steps of an author's run.
    pub async fn of(scenario: &Scenario, moment: Option<Time>, caption: Option<&str>) -> Self {
        let request = Request {
            moment,
            caption: caption.map(String::from),
            ..Request::of(Rc::new(scenario.clone()))
        };
        request.find_steps().await
    }

    /// Finds the key instant and the steps of a run whose settings the reader has changed.
    #[cfg(test)]
    pub(crate) async fn of_changed(scenario: &Scenario) -> Self {
        let mut request = Request::of(Rc::new(scenario.clone()));
        request.original = Some(Rc::clone(&request.run));
        request.find_steps().await
    }

    /// Converts an account into a key instant with paced steps.
    fn of_account(account: &Account, run: &Scenario) -> Self {
        let at = account.point.at;
        let delay = run.latency.sampled_mean();
        let first_step_at = account.lead.first().map_or(Time::ZERO, |step| step.at);
        Self {
            start: Time(
                first_step_at
                    .0
                    .saturating_sub((at.since(first_step_at).0 / LEAD).max(delay.0)),
            ),
            at,
            sentence: account.point.sentence.as_str().into(),
            callouts: account.callouts,
            // A comparison may follow a demo's sentence, because its sliders declare what to
            // compare.
            stands_alone: account.source != PointSource::Inferred
                && Presentation::of(run).sliders.is_empty(),
            spotlight: Spotlight::of(&account.point),
            lead: paced(&account.lead, at, delay),
            sides: None,
            table: None,
        }
    }
}

/// Returns the wall time needed to read a step's sentence and find it in the picture, in
/// milliseconds.
pub(super) fn reading_ms(sentence: &str) -> u32 {
    GLANCE_MS + WORD_MS * sentence.split_whitespace().count() as u32
}

/// Gives each of an account's steps its stretch of the run and its wall time. No step reaches into
/// the next, or beyond `end`.
pub(crate) fn paced(steps: &[AccountStep], end: Time, delay: Span) -> Vec<LeadStep> {
    let step = |(index, step): (usize, &AccountStep)| {
        let next = steps.get(index + 1).map_or(end, |next| next.at).min(end);
        let from = step.at.min(next);
        // End just before the next step, because at that step's own instant its events have already
        // happened.
        let latest = Time(next.0.saturating_sub(1)).max(from);
        let at = step.clearest.unwrap_or(from).clamp(from, latest);
        // A lone step lasts as long as it may.
        let natural_end = match steps {
            [_] => latest,
            _ => step.end.unwrap_or(from + delay.times(DELAYS)),
        };
        LeadStep {
            from,
            at,
            end: natural_end.clamp(at, latest),
            ms: reading_ms(&step.sentence).max(step.speed.map_or(STEP_MS, |_| PASSAGE_MS)),
            sentence: step.sentence.as_str().into(),
            spotlight: Spotlight::of(step),
        }
    };
    Vec::from_iter(steps.iter().enumerate().map(step))
}
