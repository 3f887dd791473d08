//! Opens a figure of the primer for tests, and moves its controls as a reader does.

use super::super::experiments::finished;
use super::super::{CONTROLLERS, Page};
use super::section;
use crate::action::{Action, Change, StepChoice, UiAction};
use crate::address::figure::choices;
use crate::edit::setup::Field;
use crate::failure_table::FailureTable;
use crate::state::features::diagram;
use crate::state::features::figure::{Illustrating, positions};
use crate::state::features::twin::Twinning;
use crate::view::View;
use crate::view::figure::{FigureView, Position};
use crate::view::table_figure::TableData;
use quorumscope_engine::base::time::Time;
use quorumscope_engine::model::parameter::ParameterType;
use quorumscope_engine::registry;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::world::World;
use quorumscope_scene::Scene;
use quorumscope_scene::stage_view::StageView;
use quorumscope_session::step::StepDirection;
use std::fmt::Display;

/// A figure that has come to rest.
pub(super) struct RestingFigure {
    anchor: &'static str,
    page: Page,
}

impl RestingFigure {
    /// Opens the figure of a section, untouched.
    pub(super) fn of(anchor: &'static str) -> Self {
        Self::at_link(anchor, section(anchor).figures().next().unwrap())
    }

    /// Opens the figure at any link. Failures are reported under `anchor`.
    pub(super) fn at_link(anchor: &'static str, link: &str) -> Self {
        let mut page = Page::open(link.trim_start_matches("../"));
        page.state.install(CONTROLLERS.len(), &Twinning);
        page.state.install(CONTROLLERS.len() + 1, &Illustrating);
        page.settle();
        assert_eq!(page.notice(), "", "{anchor}");
        Self { anchor, page }
    }

    /// Opens the figure at its last further position before a position moves this control.
    pub(super) fn before_moving(anchor: &'static str, name: &str) -> Self {
        let mut figure = Self::of(anchor);
        let field = figure.field(name);
        let moves =
            |position: &Position| matches!(position, Position::Setting(own, _) if *own == field);
        if let Some(index @ 1..) = figure.shown().further.all.iter().position(moves) {
            figure.show_step(figure.lead().len() + index);
        }
        figure
    }

    /// Opens the figure of a section as a presentation, and presses Page Down for as long as that
    /// key stays in the figure.
    pub(super) fn presented_to_its_end(anchor: &'static str) -> Self {
        let link = section(anchor).figures().next().unwrap();
        let mut figure = Self::at_link(anchor, &format!("{link}&present"));
        for dot in 0..figure.shown().dots().count {
            assert_eq!(figure.shown().dots().now, dot, "{anchor}");
            assert_eq!(figure.shown().exit, None, "{anchor}");
            let page_down = StepChoice::Beside(StepDirection::Forward);
            figure.page.finish(UiAction::ShowStep(page_down));
            figure.page.follow_steps();
            assert_eq!(figure.page.notice(), "", "{anchor}");
        }
        assert!(figure.shown().exit.is_some(), "{anchor}");
        assert_eq!(figure.shown().sentence(), figure.sentence(), "{anchor}");
        figure
    }

    /// Returns the data of the figure's table or map, if it shows one instead of its run.
    pub(super) fn table_data(&self) -> Option<&TableData> {
        self.shown().current().unwrap().table.as_ref()
    }

    /// Opens the figure twice, with its first control at the lower end and at the upper end.
    pub(super) fn at_ends(anchor: &'static str) -> [Self; 2] {
        let untouched = Self::of(anchor);
        let ends = untouched.ends(&untouched.controls()[0]);
        ends.map(|value| Self::at(anchor, value))
    }

    /// Opens the figure with its first control at `value`.
    pub(super) fn at(anchor: &'static str, value: impl Display) -> Self {
        let untouched = Self::of(anchor);
        let name = untouched.controls().remove(0);
        untouched.with(&name, value)
    }

    /// Moves one of the figure's controls. The name and the value are written as in a link.
    pub(super) fn with(mut self, name: &str, value: impl Display) -> Self {
        let field = self.field(name);
        let run = self.scenario();
        let authors = self.shown().original.as_deref().unwrap_or(run);
        let edit = positions::edit(field, &value.to_string(), run, authors).unwrap();
        self.page.act(Action::Edit(edit));
        self.page.finish(UiAction::LeaveField);
        let refusal = &self.view().action_error;
        assert!(refusal.is_none(), "{}: {refusal:?}", self.anchor);
        assert_eq!(self.page.notice(), "", "{}", self.anchor);
        self
    }

    /// Presses the figure's button. Returns `None` if the figure has none.
    pub(super) fn pressed(mut self) -> Option<Self> {
        let button = *self.shown().buttons.first()?;
        self.page.act(Change::Experiment(button.experiment));
        self.page.follow_steps();
        Some(self)
    }

    /// Returns the sentences before the last one.
    pub(super) fn lead(&self) -> Vec<&str> {
        let steps = self.shown().current().unwrap().lead.iter();
        steps.map(|step| &*step.sentence).collect()
    }

    /// Goes to one of the figure's steps, as a reader does by choosing its dot.
    pub(super) fn show_step(&mut self, step: usize) {
        self.page.finish(UiAction::ShowStep(StepChoice::At(step)));
        self.page.follow_steps();
    }

    /// Returns whether each of the two runs passes its test, and in what words. A single run has no
    /// verdict.
    pub(super) fn verdicts(&self) -> Vec<(bool, String)> {
        let sides = self.shown().current().unwrap().sides.iter();
        let both = sides.flat_map(|both| both.iter());
        both.filter_map(|side| side.verdict.clone()).collect()
    }

    /// Returns the table of failure models, if the figure shows it.
    pub(super) fn table(&self) -> Option<&FailureTable> {
        match &self.shown().current().unwrap().table {
            Some(TableData::Failures(table)) => Some(table),
            _ => None,
        }
    }

    /// Returns the names of the figure's controls, as written in a link.
    pub(super) fn controls(&self) -> Vec<String> {
        let all = choices(self.scenario());
        let name = |field: &Field| all.iter().find(|(_, own)| own == field).unwrap().0.clone();
        self.shown().fields.iter().map(name).collect()
    }

    /// Returns the first and the last value of a control. A number needs a range, from the author
    /// or from a demo.
    pub(super) fn ends(&self, name: &str) -> [String; 2] {
        let field = self.field(name);
        let spec = self.scenario().spec;
        if let Some(range) = self.shown().range(field) {
            return range.map(|end| end.to_string());
        }
        let slider = field.slider(self.scenario());
        let slider = slider.filter(|_| field != Field::Latency);
        if let Some(&[first, .., last]) = slider.map(|slider| slider.values) {
            return [first, last].map(|end| end.to_string());
        }
        let takes = match field {
            Field::Workload(index) => Some(spec.workload[index].value_type),
            Field::System(index) => Some(spec.parameters[index].value_type),
            _ => None,
        };
        match takes {
            Some(ParameterType::Flag) => ["false", "true"].map(String::from),
            Some(ParameterType::Choice(&[first, .., last])) => [first, last].map(String::from),
            _ => panic!("{}: give {name} a range, as in {name}:1..8", self.anchor),
        }
    }

    /// Returns the figure's sentence.
    pub(super) fn sentence(&self) -> &str {
        &self.shown().current().unwrap().sentence
    }

    /// Returns the comparison with the author's value that follows the sentence, if any.
    pub(super) fn change(&self) -> &str {
        self.shown().change.as_deref().unwrap_or_default()
    }

    /// Returns the instant of the figure's picture.
    pub(super) fn now(&self) -> Time {
        self.page.now()
    }

    /// Returns everything that the page shows.
    pub(super) fn view(&self) -> &View {
        &self.page.state.view
    }

    /// Returns the options with which the page draws its stage.
    pub(super) fn stage_view(&self) -> StageView<'_> {
        self.page.state.stage_view()
    }

    /// Draws the figure's space-time diagram.
    pub(super) fn diagram(&self, size: (f32, f32)) -> Scene {
        diagram::scene(&self.page.state, size)
    }

    pub(super) fn scenario(&self) -> &Scenario {
        &self.view().scenario
    }

    /// Reads the run at the instant of the picture.
    pub(super) fn world<R>(&self, read: impl FnOnce(&dyn World) -> R) -> R {
        self.view().world(read).unwrap()
    }

    /// Executes the figure's run to its end.
    pub(super) fn finished(&self) -> Box<dyn World> {
        finished(self.scenario())
    }

    /// Measures one of the system's metrics over the whole run.
    pub(super) fn metric(&self, name: &str) -> f64 {
        let all = registry::system(self.scenario().spec.name).metrics();
        let metric = all.iter().find(|metric| metric.name == name);
        let metric = metric.unwrap_or_else(|| panic!("{}: no metric {name}", self.anchor));
        (metric.measure)(&*self.finished()).unwrap()
    }

    fn shown(&self) -> &FigureView {
        self.view().figure.as_ref().unwrap()
    }

    fn field(&self, name: &str) -> Field {
        let controls = self.controls();
        let index = controls.iter().position(|own| own == name);
        let index = index.unwrap_or_else(|| panic!("{}: it has {controls:?}", self.anchor));
        self.shown().fields[index]
    }
}
