//! What the page plays after a click, written down for an animation and for a strip of stills.
//!
//! A page without a browser plays the run up to its deciding event, or through its last fault. So the
//! pace, the captions and what an exercise hides have no second definition here.

mod inference;
mod lead;
mod pass;
mod stills;
mod strip;
mod subject;
mod telling;
mod twins;
mod written;

pub use crate::view::figure::TellingInstant;
pub use telling::Request;

use self::pass::Pass;
use super::features::captions::Captions;
use super::features::outcome::Explaining;
use super::features::stories::{self, Telling};
use super::follow::{self, Cue};
use super::startup::Startup;
use super::still::Headless;
use super::{State, update};
use crate::action::{External, Navigation};
use crate::address::RequestedRun;
use crate::address::link_view::LinkView;
use crate::address::options::Options;
use crate::narration::account;
use crate::narration::narrator::Line;
use crate::narration::narrator::steps::Topic;
use crate::narration::verdict::reason_title;
use crate::playback::Command;
use crate::run::phases::Progress;
use crate::run::spotlight::Spotlight;
use crate::view::ReasonMode;
use crate::visibility::Fact;
use quorumscope_engine::base::time::Time;
use quorumscope_engine::declarations::account::Account;
use quorumscope_engine::scenario::Scenario;
use quorumscope_explain::outcome::slices::pause;
use std::rc::Rc;

/// The wall time of one frame, in milliseconds.
const FRAME_MS: u32 = 50;
/// A run that plays for longer is cut to its end after this many milliseconds.
const MAX_MS: u32 = 45_000;
/// The wall time that each word of the ending and of an author's note needs, in milliseconds.
const WORD_MS: u32 = 240;
/// The least and the most wall time of such a text, in milliseconds.
const READING_MS: (u32, u32) = (2_000, 9_000);
/// How much of a frame's time each look at the clock uses up, in milliseconds.
const TICK_MS: f64 = 0.1;

/// One instant of the run, for as long as it stays on the stage.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Shot {
    /// The instant.
    pub at: Time,
    /// Its wall time, in milliseconds.
    pub ms: u32,
    /// The caption.
    pub caption: Rc<str>,
    /// What the caption tells, if that is a step of the protocol: no beat, no lull and nothing skipped.
    topic: Option<Topic>,
    /// The title of the current phase.
    pub(super) phase: Option<&'static str>,
    /// The round and the slot that the caption of a phase is about, if it names a round or a value.
    pass: Option<Pass>,
    /// The time of what the caption tells.
    pub(super) told: Time,
    /// When that is over, if it takes time.
    over: Option<Time>,
    /// The caption without the title of a beat.
    sentence: Rc<str>,
    /// What the caption is about.
    spotlight: Spotlight,
}

impl Shot {
    /// An instant with a text, for as long as that takes to read.
    fn of(at: Time, caption: &str) -> Self {
        Self {
            at,
            ms: reading_ms(caption),
            caption: caption.into(),
            topic: None,
            phase: None,
            pass: None,
            told: at,
            over: None,
            sentence: caption.into(),
            spotlight: Spotlight::default(),
        }
    }
}

/// A run as the page plays it.
pub struct Screenplay {
    /// In order. The last has the reason for the outcome, if the page may tell that.
    pub shots: Vec<Shot>,
    /// The scenario's notes, or else the written account that fits the run.
    account: Option<Account>,
    state: State,
    wall: f64,
}

impl Screenplay {
    /// Plays a run with the speed and the viewpoint of `shown`, in
    /// [slices](quorumscope_explain::outcome::slices). `normal_speed` is that of the page's 1×.
    pub async fn of(
        scenario: &Scenario,
        shown: &LinkView,
        normal_speed: Option<f64>,
        hides_faults: bool,
    ) -> Self {
        let options = Options {
            hides_faults,
            ..Options::default()
        };
        let mut play = Self::open(scenario, shown, normal_speed, options);
        play.record().await;
        play.conclude().await;
        play.account = match account::of_notes(scenario) {
            Some(notes) => Some(notes),
            None => play.written().await,
        };
        play
    }

    /// A page with these options, paused at the start of a run.
    fn open(
        scenario: &Scenario,
        shown: &LinkView,
        normal_speed: Option<f64>,
        options: Options,
    ) -> Self {
        let environment = Rc::new(Headless {
            tick: TICK_MS,
            ..Headless::default()
        });
        let options = Options {
            autoplay: Some(false),
            ..options
        };
        let run = RequestedRun {
            scenario: scenario.clone(),
            speed: normal_speed,
            view: LinkView {
                speed: shown.speed,
                ..LinkView::default()
            },
            ..RequestedRun::default()
        };
        let mut state = State::new(Startup::of(options, Ok(run), &*environment), environment);
        let (_, viewpoint) = shown.focus(scenario.membership.services().end);
        state.ui.selection.focus_on((None, viewpoint));
        state.install(0, &Telling);
        state.install(1, &Captions);
        state.install(2, &Explaining);
        Self {
            shots: Vec::new(),
            account: None,
            state,
            wall: 0.0,
        }
    }

    fn frame(&mut self, ms: u32) {
        self.wall += f64::from(ms);
        drop(update(&mut self.state, External::Frame(self.wall).into()));
        self.state.refresh();
    }

    /// Lets the replays and any seek finish, while no wall time passes.
    async fn settle(&mut self) {
        loop {
            self.frame(0);
            pause().await;
            let (features, session) = (&self.state.track.features, &self.state.track.session);
            let is_replaying = features.outcomes.is_working()
                || features.stories.is_working()
                || features.account.is_working();
            if !(is_replaying || session.busy() || session.is_precomputing()) {
                return self.frame(0);
            }
        }
    }

    async fn record(&mut self) {
        self.settle().await;
        follow::follow(&mut self.state, Cue::Run);
        self.settle().await;
        let mut played = 0;
        while played < MAX_MS {
            if self.state.playback.is_playing() {
                self.add(FRAME_MS);
                played += FRAME_MS;
            } else if let Some(action) = self
                .next_action()
                .filter(|_| follow::is_resting(&self.state))
            {
                follow::follow(&mut self.state, Cue::Action(action));
                self.settle().await;
                played += FRAME_MS;
            } else {
                // The page waits for a press at an author's note, and where a traitor is to choose.
                let (view, last) = (&self.state.view, self.shots.last());
                let is_stuck =
                    last.is_some_and(|it| it.at == view.present.now && it.ms >= READING_MS.0);
                if follow::is_resting(&self.state)
                    || self.state.has_reached(Time::NEVER)
                    || is_stuck
                {
                    return;
                }
                let notes = view.notes.iter().filter(|note| note.at == view.present.now);
                let ms = notes
                    .map(|note| reading_ms(&note.text))
                    .sum::<u32>()
                    .max(READING_MS.0);
                self.add(ms);
                played += ms;
                self.state.navigate(&Navigation::Toggle);
            }
            self.frame(FRAME_MS);
            pause().await;
        }
        let deciding = self.state.track.features.outcomes.deciding_event();
        self.state
            .navigate(&deciding.map_or(Navigation::End, |it| Navigation::PauseAt(it.at)));
    }

    /// A sentence with the stage's names for nodes and requests.
    fn on_stage(&self, sentence: &str) -> String {
        let view = &self.state.view;
        let sentence = view.with_operations(sentence);
        view.present.names().sentence(&sentence)
    }

    fn has_violation(&self) -> bool {
        !self.state.view.violations.is_empty()
    }

    /// The next fault or repair, unless a violation has decided the run.
    fn next_action(&self) -> Option<usize> {
        let later = stories::told(&self.state)
            .iter()
            .filter(|story| story.start() > self.state.track.session.now());
        later
            .flat_map(|story| &story.actions)
            .next()
            .copied()
            .filter(|_| !self.has_violation())
    }

    /// Shows the present instant, with its caption.
    fn add(&mut self, ms: u32) {
        let shot = self.shot(ms);
        match self.shots.last_mut() {
            Some(last) if last.at == shot.at && last.caption == shot.caption => last.ms += ms,
            _ => self.shots.push(shot),
        }
    }

    fn shot(&self, ms: u32) -> Shot {
        let view = &self.state.view;
        let (at, line) = (view.present.now, view.caption.as_deref());
        let (text, beat) = line.map_or((String::new(), None), |line| (line.titled(), line.beat));
        let caption = view.with_operations(&text);
        let captions = &self.state.track.features.captions;
        let topic = captions
            .topic()
            .filter(|_| beat.is_none() && !captions.is_filler());
        let phase = view
            .phases
            .iter()
            .find(|state| state.progress == Progress::Current);
        Shot {
            ms,
            topic,
            phase: phase.map(|state| state.phase.title),
            pass: topic.and_then(|topic| Pass::of(&self.state, topic)),
            sentence: self.caption().into(),
            spotlight: subject::of_caption(&self.state),
            ..Shot::of(at, &caption)
        }
    }

    async fn ask_for_reason(&mut self) {
        self.state.ui.bottom.reason = ReasonMode::Asked;
        self.settle().await;
    }

    /// Adds the last beat, and then the reason.
    async fn conclude(&mut self) {
        self.state.playback.apply(Command::WaitFor(None));
        self.settle().await;
        let is_to_come =
            !self.has_violation() && !self.state.track.session.final_violations().is_empty();
        if self.next_action().is_some() || is_to_come && self.state.ui.allows(Fact::Outcome) {
            self.state.navigate(&Navigation::End);
        }
        self.ask_for_reason().await;
        let view = Rc::clone(&self.state.view);
        let caption = view.caption.as_deref();
        let text = view.with_operations(&caption.map_or_else(String::new, Line::titled));
        let outcome = view
            .explanation
            .as_ref()
            .map(|explanation| &explanation.outcome);
        let has_beat = caption.is_some_and(|caption| caption.beat.is_some());
        if has_beat || outcome.is_none() {
            self.add(reading_ms(&text));
        }
        let Some(outcome) = outcome else {
            return;
        };
        let title = reason_title(outcome, &view.present);
        let caption = format!("{title}: {}", self.on_stage(&outcome.says()));
        self.shots.push(Shot::of(view.present.now, &caption));
    }
}

fn reading_ms(text: &str) -> u32 {
    let words = text.split_whitespace().count() as u32;
    WORD_MS
        .saturating_mul(words)
        .clamp(READING_MS.0, READING_MS.1)
}
