//! What a figure shows below its picture.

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

/// A step on the way to the point of a run.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct LeadStep {
    /// When its sentence becomes true.
    pub from: Time,
    /// The instant that shows it best.
    pub at: Time,
    /// When what it tells is over. The next step may begin later.
    pub end: Time,
    /// The wall time that *Play* gives it, in milliseconds.
    pub ms: u32,
    /// What happens.
    pub sentence: Rc<str>,
    /// What that is about.
    pub spotlight: Spotlight,
}

/// The instant that shows the point of a run, and the steps that lead there.
#[derive(Clone, Debug, PartialEq)]
#[non_exhaustive]
pub struct KeyInstant {
    /// Just before its cause.
    pub start: Time,
    /// The instant.
    pub at: Time,
    /// What has happened by then.
    pub sentence: Rc<str>,
    /// The violation that the sentence tells.
    pub(crate) callouts: Callouts,
    /// Whether the sentence holds the number that matters, so that no comparison follows it.
    pub(crate) stands_alone: bool,
    /// What the sentence is about.
    pub spotlight: Spotlight,
    /// The earlier steps, in the order of time. The point is the step after the last of them.
    pub lead: Vec<LeadStep>,
    /// What it says of each run, if the figure has two.
    pub sides: Option<Box<[TwinSide; 2]>>,
    /// What its picture is drawn from, if the figure shows [a table](super::table_figure).
    pub(crate) table: Option<TableData>,
}

/// One run of a figure with twins.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct TwinSide {
    /// What sets it apart.
    pub title: String,
    /// Whether it passes its own test, and in what words. Only a written account has a test.
    pub verdict: Option<(bool, String)>,
    pub(crate) callouts: Callouts,
    /// What each step is about in this run.
    pub(crate) spotlights: Vec<Spotlight>,
}

impl KeyInstant {
    /// The instant that shows a step best.
    pub(crate) fn time_of(&self, step: usize) -> Time {
        self.lead.get(step).map_or(self.at, |own| own.at)
    }

    /// The step of an instant. Several steps may share one, so `shown` stays while it fits.
    pub(crate) fn step_at(&self, now: Time, shown: usize) -> usize {
        let begins = |step: usize| self.lead.get(step).map_or(self.at, |own| own.from);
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
    /// What it does.
    pub experiment: &'static Experiment,
    /// Whether the run on the stage leaves it nothing to do.
    pub is_spent: bool,
}

impl PartialEq for Button {
    fn eq(&self, other: &Self) -> bool {
        (self.experiment.title, self.is_spent) == (other.experiment.title, other.is_spent)
    }
}

/// A further position of a figure's controls: what changes from the position before.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Position {
    /// A setting gets this value.
    Setting(Field, String),
    /// The button with this title is pressed.
    Button(&'static str),
}

/// A figure's further positions, and where it stands among them.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct FurtherPositions {
    /// All of them, in the author's order.
    pub(crate) all: Vec<Position>,
    /// The number of steps of the author's run, with its point.
    pub(crate) authors_steps: usize,
    /// How many of them have led to the run on the stage.
    pub(crate) reached: usize,
    /// Whether the reader has changed the run since the last of those.
    pub(crate) is_left: bool,
    /// The dot to which the figure is on its way, while it finds the runs and their steps.
    pub(crate) goal: Option<usize>,
}

impl FurtherPositions {
    /// The position of a dot, from 1; 0 for a step of the author's run.
    pub(crate) const fn position_of(&self, dot: usize) -> usize {
        (dot + 1).saturating_sub(self.authors_steps)
    }

    /// The position whose run is on the stage, unless that is the author's or the reader's run.
    #[must_use]
    pub fn shown(&self) -> Option<&Position> {
        let last = self.all.get(self.reached.checked_sub(1)?);
        last.filter(|_| !self.is_left)
    }
}

/// The row of dots of a figure: one for each step, and then one for each further position.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Dots {
    /// The index of the dot on show.
    pub now: usize,
    /// How many of the dots are steps.
    pub steps: usize,
    /// How many dots there are.
    pub count: usize,
}

/// The sentence and the controls of a figure.
#[derive(Clone, Debug, Default, PartialEq)]
#[non_exhaustive]
pub struct FigureView {
    /// Its settings.
    pub fields: Vec<Field>,
    /// The ends of those sliders whose range the author has chosen.
    pub ranges: Vec<(Field, [u32; 2])>,
    /// Its buttons.
    pub buttons: Vec<Button>,
    /// The further positions of its settings and buttons.
    pub further: FurtherPositions,
    /// The index of the step on show.
    pub step: usize,
    /// Whether it is on its way from one step to another.
    pub is_moving: bool,
    /// Whether the reader has played it, or chosen a step.
    pub was_stepped: bool,
    /// The instant at which it rests, once one was found.
    pub instant: Option<KeyInstant>,
    /// Whether that is the instant of the run on the stage, and not of an earlier one.
    pub is_current: bool,
    /// What a setting has changed: "Failed requests: 0, was 34".
    pub change: Option<Rc<str>>,
    /// The author's run, while another is on the stage.
    pub original: Option<Rc<Scenario>>,
    /// Whether it is presented.
    pub is_presented: bool,
    /// The last press that led past one of its ends, and how many did before.
    pub exit: Option<(StepDirection, u32)>,
}

impl FigureView {
    /// A figure without controls that rests at its point, as a still does.
    pub(crate) fn at_point(instant: KeyInstant) -> Self {
        Self {
            step: instant.lead.len(),
            instant: Some(instant),
            is_current: true,
            ..Self::default()
        }
    }

    /// The ends of a setting's slider, if the author has chosen them.
    #[must_use]
    pub fn range(&self, field: Field) -> Option<[u32; 2]> {
        let found = self.ranges.iter().find(|(own, _)| *own == field);
        found.map(|(_, range)| *range)
    }

    /// The telling instant of the run on the stage, if that is known.
    #[must_use]
    pub fn current(&self) -> Option<&KeyInstant> {
        self.instant.as_ref().filter(|_| self.is_current)
    }

    /// Whether a further position is on show, or the figure is on its way between positions. The dots
    /// then stand for the author's steps, and not for those of the run on the stage.
    pub(crate) fn is_among_positions(&self) -> bool {
        self.further.goal.is_some() || self.further.shown().is_some()
    }

    /// The figure's dots. After a change of the reader's, the positions that were still to come follow the
    /// steps of the changed run.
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
        let steps = self.instant.as_ref().map_or(0, |own| own.lead.len()) + 1;
        Dots {
            now: self.step,
            steps,
            count: steps + further.all.len().saturating_sub(further.reached),
        }
    }

    /// Whether the run on the stage is neither the author's nor that of a further position.
    #[must_use]
    pub fn is_changed_by_reader(&self) -> bool {
        self.original.is_some() && self.further.shown().is_none()
    }

    /// The instant of the step on show, if the reader has gone there.
    #[must_use]
    pub fn chosen_moment(&self) -> Option<Time> {
        let instant = self.current().filter(|_| self.was_stepped)?;
        // The steps of a table are no instants of its run.
        (instant.table.is_none()).then(|| instant.time_of(self.step))
    }

    /// The step on show, unless that is the point.
    #[must_use]
    pub fn lead_step(&self) -> Option<&LeadStep> {
        self.instant.as_ref()?.lead.get(self.step)
    }

    /// The sentence of the step on show.
    #[must_use]
    pub fn sentence(&self) -> &str {
        let of_point = self.instant.as_ref().map_or("", |own| &*own.sentence);
        self.lead_step().map_or(of_point, |step| &step.sentence)
    }

    /// What that is about, if it belongs to the run on the stage.
    #[must_use]
    pub(crate) fn spotlight(&self) -> Option<&Spotlight> {
        let of_point = &self.current()?.spotlight;
        Some(self.lead_step().map_or(of_point, |step| &step.spotlight))
    }

    /// Whether a fault or a repair by hand would change what one of its controls shows.
    #[must_use]
    pub fn is_moved_by(&self, offer: &Offer, run: &Scenario) -> bool {
        let moves = |field: &Field| match (&offer.intervention, field) {
            (Intervention::Traitor(..), Field::Byzantine) => true,
            (Intervention::End(ended), Field::Script(own)) => {
                own.action(run).is_some_and(|index| ended.contains(&index))
            }
            _ => false,
        };
        self.fields.iter().any(moves)
    }
}
