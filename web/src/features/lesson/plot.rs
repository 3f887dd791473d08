//! The plot that a step shows once it is answered. The plot is a parameter sweep, whose code is
//! loaded on demand.

use crate::browser::window;
use crate::features::{Id, Inset, loader};
use crate::widgets::PageContext;
use quorumscope_course::lesson::Step;
use quorumscope_engine::t;
use quorumscope_model::action::{Action, UiAction};
use quorumscope_model::study::Phase;
use quorumscope_model::ui::{Dialog, Part, SweepRequest};
use quorumscope_model::view::Ui;
use std::rc::Rc;
use yew::prelude::*;

/// The place in the layout where a plot or the logs of an accusation are shown.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Place {
    /// In the main area, with the stage.
    MainArea,
    /// Within the lesson's text, as in a frame or in the one-column layout.
    Reply,
}

impl Place {
    /// Returns the place for which the layout has room.
    pub(super) fn of(ui: &Ui) -> Self {
        if ui.is_tight() || ui.mode.hidden.contains(&Part::Stage) {
            Self::Reply
        } else {
            Self::MainArea
        }
    }
}

/// Renders the plot of the open step, if the step is answered and the layout puts the plot in
/// `place`.
pub(super) fn placed(context: &PageContext, place: Place) -> Option<Html> {
    let ui = &context.view.ui;
    let study = ui.place.study.as_ref()?;
    let step = study.step().filter(|step| step.plot.is_some())?;
    let is_answered = matches!(study.phase, Phase::Explained(_) | Phase::Reached(_));
    (is_answered && place == Place::of(ui))
        .then(|| html! { <StepPlot step={Rc::clone(step)} act={context.act.clone()} /> })
}

#[derive(Properties)]
struct Props {
    step: Rc<Step>,
    act: Callback<Action>,
}

// The callback is not compared, because the page makes a new but equivalent callback for every
// view.
impl PartialEq for Props {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.step, &other.step)
    }
}

/// The step's plot, and a button that opens it in the sweep's dialog.
#[component]
fn StepPlot(Props { step, act }: &Props) -> Html {
    let has_failed = loader::use_feature(Id::Sweep);
    let planned = step.plot.as_ref().map(|plot| (plot, plot.sweep()));
    let absent = planned
        .as_ref()
        .and_then(|plan| plan.1.as_ref().err()?.problem.absent);
    let is_loading = loader::use_system(absent);
    let Some((plot, sweep)) = planned else {
        return Html::default();
    };
    let contents = match (sweep, loader::get(Id::Sweep)) {
        _ if is_loading => html! { <p>{ t!("Loading the sweep…") }</p> },
        (Err(problem), _) => {
            html! { <p class="sweep-problem">{ t!("This sweep cannot run: {problem}", problem = problem.to_string()) }</p> }
        }
        (_, None) if !has_failed => html! { <p>{ t!("Loading the sweep…") }</p> },
        (_, None) => {
            html! { <p role="alert">{ window::with_cause(t!("The sweep could not be loaded.")) }</p> }
        }
        (Ok(sweep), Some(_)) => {
            let scenario = Rc::new(sweep.scenario().clone());
            let request = SweepRequest::new(scenario, plot.document().clone());
            let chart = loader::inset(Inset::Plot(&request));
            let act = act.clone();
            let onclick = Callback::from(move |_| {
                act.emit(UiAction::Sweep(Some(Rc::clone(&request))).into());
                act.emit(UiAction::ShowDialog(Some(Dialog::Sweep)).into());
            });
            html! { <>{ chart }<button type="button" class="button" {onclick}>{ t!("Enlarge the plot") }</button></> }
        }
    };
    // The reply is a live region, which must not announce every redraw.
    html! { <div class="lesson-plot" aria-live="off">{ contents }</div> }
}
