//! What a figure shows below its picture.

use crate::edit::by_hand::{Intervention, Offer};
use crate::edit::setup::Field;
use crate::failure_table::Table;
use crate::run::spotlight::Spotlight;
use crate::study::Shared;
use crate::ui::StepDirection;
use quorumscope_engine::base::time::Time;
use quorumscope_engine::declarations::account::Callouts;
use quorumscope_engine::declarations::experiment::Experiment;
use quorumscope_engine::scenario::Scenario;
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
pub struct TellingInstant {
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
    /// The table whose rows are its steps, if the figure shows [the failure models](super::table_figure).
    pub(crate) table: Option<Shared<Table>>,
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

impl TellingInstant {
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
    /// The index of the step on show.
    pub step: usize,
    /// Whether it is on its way from one step to another.
    pub is_moving: bool,
    /// Whether the reader has played it, or chosen a step.
    pub was_stepped: bool,
    /// The instant at which it rests, once one was found.
    pub instant: Option<TellingInstant>,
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
    pub(crate) fn at_point(instant: TellingInstant) -> Self {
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
    pub fn current(&self) -> Option<&TellingInstant> {
        self.instant.as_ref().filter(|_| self.is_current)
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
