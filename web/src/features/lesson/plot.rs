//! The plot of an answered step: a parameter sweep, whose code loads on demand.

use crate::browser::window;
use crate::features::{Id, Inset, loader};
use quorumscope_core::course::lesson::Step;
use quorumscope_core::t;
use quorumscope_model::action::{Action, UiAction};
use quorumscope_model::ui::{Dialog, SweepRequest};
use std::rc::Rc;
use yew::prelude::*;

#[derive(Properties)]
pub(super) struct Props {
    pub(super) step: Rc<Step>,
    pub(super) act: Callback<Action>,
}

// The page makes a new callback for every view, and all of them do the same.
impl PartialEq for Props {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.step, &other.step)
    }
}

/// The step's plot, and a button that opens it in the sweep's dialog.
#[component]
pub(super) fn StepPlot(Props { step, act }: &Props) -> Html {
    let has_failed = loader::use_feature(Id::Sweep);
    let Some(plot) = &step.plot else {
        return Html::default();
    };
    let contents = match (plot.sweep(), loader::get(Id::Sweep)) {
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
            let (chart, act) = (loader::inset(Inset::Plot(&request)), act.clone());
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
