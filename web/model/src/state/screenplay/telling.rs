//! The instant at which a figure rests: the point of the run's account, reached without playing.
//!
//! A strip tells its story in several captions. A figure has one, so that begins with its subject: the
//! title of the author's run, or else the fault.

use super::inference::Finding;
use super::{Screenplay, Shot, lead, subject, written};
use crate::action::Navigation;
use crate::address::link_view::LinkView;
use crate::address::options::Options;
use crate::edit::twin::TwinRun;
use crate::narration::account;
use crate::state::features::links::preset_of;
use crate::state::features::stories;
use crate::state::follow::{self, Cue};
use crate::ui::Part as Region;
use crate::view::figure::TellingInstant;
use quorumscope_engine::base::time::{Span, Time};
use quorumscope_engine::declarations::account::Account;
use quorumscope_engine::fault::names;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::t;
use quorumscope_engine::text::times::with_rounded_times;
use quorumscope_explain::outcome::story::{Beat, Part, Story};
use quorumscope_systems::Presentation;
use quorumscope_systems::comparison::title_alone;
use std::rc::Rc;

/// The most characters of a sentence with its subject. Beyond that, the result stands alone.
const MAX_LENGTH: usize = 190;
/// The part of a replay that shows the system at work before the cause is one in this many.
const LEAD: u64 = 8;
/// The most simulated time from the first step to the point.
const MAX_REPLAY: Span = Span::from_ms(180_000);

/// All that decides the steps of a figure.
#[derive(Clone, Debug)]
#[non_exhaustive]
pub struct Request {
    /// The run on the stage.
    pub run: Rc<Scenario>,
    /// The author's run, if the reader has changed it. What the author wrote may no longer be true.
    pub original: Option<Rc<Scenario>>,
    /// The author's instant.
    pub moment: Option<Time>,
    /// The author's sentence.
    pub caption: Option<String>,
    /// The second run, if the figure has one.
    pub twin: Option<Rc<TwinRun>>,
}

impl Request {
    /// That of an author's run, without an instant or a sentence of theirs.
    #[must_use]
    pub const fn of(run: Rc<Scenario>) -> Self {
        Self {
            run,
            original: None,
            moment: None,
            caption: None,
            twin: None,
        }
    }

    /// The index of the last action that the reader has added, by hand or by a button.
    pub(crate) fn added(&self) -> Option<usize> {
        let original = self.original.as_ref()?;
        let count = |run: &Scenario, name| {
            let actions = run.script.iter();
            actions.filter(|action| action.fault.name == name).count()
        };
        self.run.script.iter().rposition(|action| {
            let name = action.fault.name;
            // Traitors are a setting.
            name != names::CORRUPT && count(&self.run, name) > count(original, name)
        })
    }

    /// Finds the steps, in [slices](quorumscope_explain::outcome::slices).
    pub async fn tell(&self) -> TellingInstant {
        match &self.twin {
            Some(twin) => super::twins::tell(self, twin).await,
            None => self.tell_alone().await,
        }
    }

    /// The steps of its first run.
    pub(super) async fn tell_alone(&self) -> TellingInstant {
        if self.original.is_some() {
            let mut untitled = self.run.unannotated();
            untitled.membership = self.run.membership;
            return found(&untitled, None, self.added()).await;
        }
        // The author's moment and sentence come first, and then their last note.
        let notes =
            account::of_notes(&self.run).map(|notes| [notes.lead, vec![notes.point]].concat());
        let mut notes = notes.unwrap_or_default();
        let moment = self.moment.or(notes.last().map(|note| note.at));
        notes.retain(|note| Some(note.at) <= moment);
        let last = notes.pop_if(|note| Some(note.at) == moment);
        let mut instant = found(&self.run, moment, None).await;
        if let Some(caption) = self.caption.clone().or(last.map(|note| note.sentence)) {
            instant.sentence = caption.into();
        }
        if !notes.is_empty() {
            instant.lead = lead::of_notes(&notes, instant.at, &self.run);
            instant.start = instant.start.min(notes[0].at);
        }
        instant
    }
}

impl TellingInstant {
    /// That of an author's run.
    pub async fn of(scenario: &Scenario, moment: Option<Time>, caption: Option<&str>) -> Self {
        let request = Request {
            moment,
            caption: caption.map(String::from),
            ..Request::of(Rc::new(scenario.clone()))
        };
        request.tell().await
    }

    /// That of a run whose settings the reader has changed.
    #[cfg(test)]
    pub(crate) async fn of_changed(scenario: &Scenario) -> Self {
        let mut request = Request::of(Rc::new(scenario.clone()));
        request.original = Some(Rc::clone(&request.run));
        request.tell().await
    }
}

/// The point of a run, or else what happens at a `moment`. It follows the action that was `added`.
async fn found(scenario: &Scenario, moment: Option<Time>, added: Option<usize>) -> TellingInstant {
    let options = Options {
        // Reduced motion jumps to each rest, and a read-only page looks for no next step.
        reduced_motion: true,
        locked: true,
        hidden: vec![Region::Caption],
        ..Options::default()
    };
    let mut play = Screenplay::open(scenario, &LinkView::default(), None, options);
    play.settle().await;
    // A demo's account is proved at its rest, and any other by a replay.
    if moment.is_none() || Presentation::of(scenario).plays_whole() {
        follow::follow(&mut play.state, Cue::Run);
        play.settle().await;
    }
    if moment.is_none() || account::of_notes(scenario).is_none() {
        let whole = play.written_for_figure().await;
        play.account = match moment {
            Some(moment) => whole.and_then(|whole| written::until(whole, moment)),
            None => whole,
        };
    }
    let added_at = added.map(|index| scenario.script[index].at);
    play.account.take_if(|own| Some(own.point.at) < added_at);
    // An author's sentence has its own subject.
    let is_authored = play.account.is_some();
    let mut finding = match (play.account.clone(), moment) {
        (Some(Account { point, .. }), _) => {
            play.go_to(point.at).await;
            let says = play.on_stage(&point.sentence);
            let stated = written::preset_point(scenario).and_then(|own| own.statement);
            let mut finding = match stated.is_none_or(|own| own.tells_violation) {
                true => Finding::given(says),
                false => Finding::plain(says),
            };
            finding.spotlight = subject::of_step(&play.state, &point);
            finding
        }
        (None, Some(moment)) => Finding::given(play.go_to(moment).await),
        (None, None) => play.infer().await,
    };
    if let Some(index) = added {
        play.include(index, &mut finding).await;
    }
    let at = play.state.view.present.now;
    let sentence = match is_authored {
        true => finding.says.clone(),
        false => play.with_subject(&mut finding),
    };
    let start = play.start(at);
    let lead = play.lead(start, &Shot::of(at, &finding.says), added).await;
    TellingInstant {
        start: lead.first().map_or(start, |step| step.from.min(start)),
        at,
        sentence: with_rounded_times(&sentence).into(),
        callouts: finding.callouts,
        // A demo's sliders declare what to compare.
        stands_alone: is_authored && Presentation::of(scenario).sliders.is_empty(),
        spotlight: finding.spotlight,
        lead,
        sides: None,
    }
}

impl Screenplay {
    /// When the first failure up to an instant begins.
    pub(super) fn cause(&self, at: Time) -> Time {
        let mut failures = stories::told(&self.state).iter();
        let first = failures.find(|story| !story.is_attack && story.start() <= at);
        first.map_or(Time::ZERO, Story::start)
    }

    /// The instant just before that.
    fn start(&self, at: Time) -> Time {
        let cause = self.cause(at);
        let delay = self.state.view.scenario.latency.sampled_mean().0;
        let lead = (at.since(cause).0 / LEAD).max(delay);
        let earliest = at.0.saturating_sub(MAX_REPLAY.0);
        Time(cause.0.saturating_sub(lead).max(earliest))
    }

    /// Makes the picture show the action with this index. A finding from before it gives way to what
    /// came of the action.
    async fn include(&mut self, index: usize, finding: &mut Finding) {
        let action = self.state.view.scenario.script[index].clone();
        if self.state.view.present.now < action.at {
            let mut all = stories::told(&self.state).iter();
            let story = all.find(|story| story.actions.contains(&index));
            *finding = Finding::plain(match story.and_then(|story| story.beats.last()).cloned() {
                Some(beat) => {
                    self.go_to(beat.during.start).await;
                    self.on_stage(&beat.after_title())
                }
                None => {
                    self.go_to_end().await;
                    self.conclusion()
                }
            });
        }
        subject::widen(&mut finding.spotlight, &action.subjects());
    }

    /// Goes to a moment, and says what happens there.
    pub(super) async fn go_to(&mut self, moment: Time) -> String {
        let moment = moment.min(self.state.track.scenario.until);
        self.state.navigate(&Navigation::PauseAt(moment));
        self.settle().await;
        self.caption()
    }

    /// The page's caption, without the title of a beat.
    pub(super) fn caption(&self) -> String {
        let view = &self.state.view;
        let Some(line) = view.caption.as_deref() else {
            return String::new();
        };
        view.with_operations(&line.text)
    }

    /// The beats up to the present instant, the latest first.
    pub(super) fn past_beats(&self) -> impl Iterator<Item = (&Story, &Beat)> {
        let now = self.state.view.present.now;
        let stories = stories::told(&self.state).iter();
        let all = stories.flat_map(|story| story.beats.iter().map(move |beat| (story, beat)));
        all.filter(move |(_, beat)| beat.during.start <= now).rev()
    }

    pub(super) fn title(&self) -> Option<String> {
        let view = &self.state.view;
        let of_preset = preset_of(&view.scenario).and_then(title_alone);
        view.given_title()
            .or(of_preset.map(|title| t(title).into()))
    }

    fn with_subject(&self, finding: &mut Finding) -> String {
        let (view, result) = (&self.state.view, &*finding.says);
        // A demo's conclusion names its cause, and its title names the problem that a setting cures.
        if Presentation::of(&view.scenario).plays_whole() && !result.is_empty() {
            return result.into();
        }
        for (_, beat) in self
            .past_beats()
            .filter(|(_, beat)| beat.part == Part::Fault)
        {
            subject::widen(&mut finding.spotlight, &beat.nodes);
        }
        let subject = match self.title() {
            Some(title) if title.ends_with(['.', '?', '!']) => title,
            Some(title) => title + ".",
            None => self.faults(result),
        };
        let whole = format!("{subject} {result}");
        match whole.trim() {
            "" => view.title_alone(),
            _ if subject == result || whole.chars().count() > MAX_LENGTH => result.into(),
            whole => whole.into(),
        }
    }

    /// The faults that matter. Several may cause a failure only together, so it has them all. Any
    /// other `result` tells what came of the last one, or of the repair that has followed it.
    fn faults(&self, result: &str) -> String {
        let mut named = Vec::new();
        for (_, beat) in self.past_beats() {
            let is_last_repair =
                beat.part == Part::Return && named.is_empty() && !self.has_failed();
            if beat.part != Part::Fault && !is_last_repair {
                continue;
            }
            let says = self.on_stage(&beat.says);
            if !(named.contains(&says) || is_last_repair && says == result) {
                named.insert(0, says);
            }
            if beat.part == Part::Fault && !self.has_failed() {
                break;
            }
        }
        named.join(" ")
    }
}
