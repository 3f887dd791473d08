//! Defines the data that a figure shows: its steps, its sentence and its controls.
//!
//! A figure explains a run in a few steps. The last step is the *point*, which is shown at the
//! `KeyInstant`, and the earlier ones are `LeadStep`s. After the point, the author may list further
//! *positions* of the controls, each with its own run. The reader moves through steps and positions
//! with one row of *dots*.

use super::table_figure::TableData;
use crate::edit::by_hand::{Intervention, Offer};
use crate::edit::setup::Field;
use quorumscope_engine::base::time::Time;
use quorumscope_engine::declarations::account::Callouts;
use quorumscope_engine::declarations::experiment::Experiment;
use quorumscope_engine::scenario::Scenario;
use quorumscope_session::spotlight::Spotlight;
use quorumscope_session::step::StepDirection;
use std::rc::Rc;

/// A step that leads to the point of a run.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct LeadStep {
    /// The time at which the step's sentence becomes true.
    pub from: Time,
    /// The instant that shows the step best.
    pub at: Time,
    /// The time at which the step's events are over. The next step may begin later.
    pub end: Time,
    /// The wall time that *Play* gives the step, in milliseconds.
    pub ms: u32,
    /// The sentence that says what happens.
    pub sentence: Rc<str>,
    /// The nodes and messages that the sentence is about.
    pub spotlight: Spotlight,
}

/// The instant that shows the point of a run, and the steps that lead there.
#[derive(Clone, Debug, PartialEq)]
#[non_exhaustive]
pub struct KeyInstant {
    /// The instant just before the cause of the point.
    pub start: Time,
    /// The instant that shows the point.
    pub at: Time,
    /// The sentence that says what has happened by then.
    pub sentence: Rc<str>,
    /// Which violation the stage marks, to match the sentence.
    pub(crate) callouts: Callouts,
    /// Whether the sentence already has the number that matters, so that no comparison follows it.
    pub(crate) stands_alone: bool,
    /// The nodes and messages that the sentence is about.
    pub spotlight: Spotlight,
    /// The earlier steps, in the order of time. The point is the step after the last of them.
    pub lead: Vec<LeadStep>,
    /// What the figure says about each run, if it has two.
    pub sides: Option<Box<[TwinSide; 2]>>,
    /// The data from which the picture is drawn, if the figure shows [a
    /// table](super::table_figure).
    pub(crate) table: Option<TableData>,
}

/// What a figure with two runs says about one of them.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct TwinSide {
    /// The title, which says what sets this run apart.
    pub title: String,
    /// Whether the run passes its own test, and the words for that result. Only a written account
    /// has a test.
    pub verdict: Option<(bool, String)>,
    pub(crate) callouts: Callouts,
    /// The nodes and messages that each step is about in this run.
    pub(crate) spotlights: Vec<Spotlight>,
}

impl KeyInstant {
    /// Returns the instant that shows a step best.
    pub(crate) fn time_of(&self, step: usize) -> Time {
        self.lead
            .get(step)
            .map_or(self.at, |lead_step| lead_step.at)
    }

    /// Returns the step to which the instant `now` belongs. Several steps may share an instant, so
    /// the step `shown` is kept as long as it fits.
    pub(crate) fn step_at(&self, now: Time, shown: usize) -> usize {
        let begins = |step: usize| {
            self.lead
                .get(step)
                .map_or(self.at, |lead_step| lead_step.from)
        };
        if shown < self.lead.len() && (begins(shown)..=begins(shown + 1)).contains(&now) {
            return shown;
        }
        let mut steps = 0..=self.lead.len();
        steps.rfind(|step| begins(*step) <= now).unwrap_or(0)
    }
}

/// A button of a figure.
#[derive(Clone, Copy, Debug)]
pub struct Button {
    /// The experiment that the button runs.
    pub experiment: &'static Experiment,
    /// Whether the experiment has nothing left to act on in the run on the stage.
    pub is_spent: bool,
}

impl PartialEq for Button {
    fn eq(&self, other: &Self) -> bool {
        (self.experiment.title, self.is_spent) == (other.experiment.title, other.is_spent)
    }
}

/// A further position of a figure's controls, described as the change from the previous position.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Position {
    /// A setting gets this value.
    Setting(Field, String),
    /// The button with this title is pressed.
    Button(&'static str),
}

/// A figure's further positions, and where the figure stands among them.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct FurtherPositions {
    /// All positions, in the author's order.
    pub(crate) all: Vec<Position>,
    /// The number of steps of the author's run, including its point.
    pub(crate) authors_steps: usize,
    /// The number of positions that have been applied to get the run on the stage.
    pub(crate) reached: usize,
    /// Whether the reader has changed the run since the last position was reached.
    pub(crate) is_left: bool,
    /// The dot towards which the figure is moving, while it finds the runs and their steps.
    pub(crate) goal: Option<usize>,
}

impl FurtherPositions {
    /// Returns the position of a dot, counted from 1, or 0 for a step of the author's run.
    pub(crate) const fn position_of(&self, dot: usize) -> usize {
        (dot + 1).saturating_sub(self.authors_steps)
    }

    /// Returns the position whose run is on the stage, or `None` if that run is the author's or the
    /// reader's.
    #[must_use]
    pub fn shown(&self) -> Option<&Position> {
        let last = self.all.get(self.reached.checked_sub(1)?);
        last.filter(|_| !self.is_left)
    }
}

/// The row of dots of a figure: one for each step, and then one for each further position.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Dots {
    /// The index of the dot that is shown.
    pub now: usize,
    /// The number of dots that are steps.
    pub steps: usize,
    /// The total number of dots.
    pub count: usize,
}

/// The sentence and the controls of a figure.
#[derive(Clone, Debug, Default, PartialEq)]
#[non_exhaustive]
pub struct FigureView {
    /// The figure's settings.
    pub fields: Vec<Field>,
    /// The ends of the sliders whose range the author has chosen.
    pub ranges: Vec<(Field, [u32; 2])>,
    /// The figure's buttons.
    pub buttons: Vec<Button>,
    /// The further positions of the settings and buttons.
    pub further: FurtherPositions,
    /// The index of the step that is shown.
    pub step: usize,
    /// Whether the figure is moving from one step to another.
    pub is_moving: bool,
    /// Whether the reader has played the figure, or chosen a step.
    pub was_stepped: bool,
    /// The instant at which the figure rests, once one has been found.
    pub instant: Option<KeyInstant>,
    /// Whether `instant` belongs to the run on the stage, rather than to an earlier run.
    pub is_current: bool,
    /// What a setting has changed, such as "Failed requests: 0, was 34".
    pub change: Option<Rc<str>>,
    /// The author's run, while another run is on the stage.
    pub original: Option<Rc<Scenario>>,
    /// Whether the figure is being presented as slides.
    pub is_presented: bool,
    /// The direction of the last press that led past an end of the figure, and the number of such
    /// presses before it.
    pub exit: Option<(StepDirection, u32)>,
}

impl FigureView {
    /// Creates a figure without controls that rests at its point, as a still does.
    pub(crate) fn at_point(instant: KeyInstant) -> Self {
        Self {
            step: instant.lead.len(),
            instant: Some(instant),
            is_current: true,
            ..Self::default()
        }
    }

    /// Returns the ends of a setting's slider, if the author has chosen them.
    #[must_use]
    pub fn range(&self, field: Field) -> Option<[u32; 2]> {
        let found = self
            .ranges
            .iter()
            .find(|(ranged_field, _)| *ranged_field == field);
        found.map(|(_, range)| *range)
    }

    /// Returns the key instant of the run on the stage, if it is known.
    #[must_use]
    pub fn current(&self) -> Option<&KeyInstant> {
        self.instant.as_ref().filter(|_| self.is_current)
    }

    /// Returns whether a further position is shown, or the figure is moving between positions. The
    /// dots then stand for the author's steps, and not for the steps of the run on the stage.
    pub(crate) fn is_among_positions(&self) -> bool {
        self.further.goal.is_some() || self.further.shown().is_some()
    }

    /// Returns the figure's dots. After the reader has changed the run, the positions that were
    /// still to come follow the steps of the changed run.
    #[must_use]
    pub fn dots(&self) -> Dots {
        let further = &self.further;
        if self.is_among_positions() {
            let steps = further.authors_steps;
            return Dots {
                now: (further.goal).unwrap_or((steps + further.reached).saturating_sub(1)),
                steps,
                count: steps + further.all.len(),
            };
        }
        let steps = self
            .instant
            .as_ref()
            .map_or(0, |instant| instant.lead.len())
            + 1;
        Dots {
            now: self.step,
            steps,
            count: steps + further.all.len().saturating_sub(further.reached),
        }
    }

    /// Returns whether the run on the stage is neither the author's nor that of a further position.
    #[must_use]
    pub fn is_changed_by_reader(&self) -> bool {
        self.original.is_some() && self.further.shown().is_none()
    }

    /// Returns the instant of the shown step, if the reader has gone there.
    #[must_use]
    pub fn chosen_moment(&self) -> Option<Time> {
        let instant = self.current().filter(|_| self.was_stepped)?;
        // The steps of a table do not correspond to instants of its run.
        (instant.table.is_none()).then(|| instant.time_of(self.step))
    }

    /// Returns the step that is shown, unless that step is the point.
    #[must_use]
    pub fn lead_step(&self) -> Option<&LeadStep> {
        self.instant.as_ref()?.lead.get(self.step)
    }

    /// Returns the sentence of the step that is shown.
    #[must_use]
    pub fn sentence(&self) -> &str {
        let of_point = self
            .instant
            .as_ref()
            .map_or("", |instant| &*instant.sentence);
        self.lead_step().map_or(of_point, |step| &step.sentence)
    }

    /// Returns what the shown step is about, if the step belongs to the run on the stage.
    #[must_use]
    pub(crate) fn spotlight(&self) -> Option<&Spotlight> {
        let of_point = &self.current()?.spotlight;
        Some(self.lead_step().map_or(of_point, |step| &step.spotlight))
    }

    /// Returns whether the fault or repair in `offer` would change what one of the figure's
    /// controls shows.
    #[must_use]
    pub fn is_moved_by(&self, offer: &Offer, run: &Scenario) -> bool {
        let moves = |field: &Field| match (&offer.intervention, field) {
            (Intervention::Traitor(..), Field::Byzantine) => true,
            (Intervention::End(ended), Field::Script(script_field)) => script_field
                .action(run)
                .is_some_and(|index| ended.contains(&index)),
            _ => false,
        };
        self.fields.iter().any(moves)
    }
}
