//! Shows a sweep's chart within other content, such as a lesson. The sweep runs while the chart is
//! mounted, and its points do not open runs.

use super::{ShownSweep, chart, plan, table, use_job};
use quorumscope_model::ui::SweepRequest;
use std::rc::Rc;
use yew::prelude::*;

/// Renders the chart of a valid sweep, with a progress bar that gives way to the table once the
/// sweep is complete.
pub(super) fn view(request: Rc<SweepRequest>) -> Html {
    html! { <InlineSweep {request} /> }
}

#[derive(PartialEq, Properties)]
struct Props {
    request: Rc<SweepRequest>,
}

#[component]
fn InlineSweep(Props { request }: &Props) -> Html {
    let plan = use_memo(request.clone(), |request| plan(request).ok().map(Rc::new));
    let job = use_job((*plan).as_ref().map(|plan| &plan.empty), true);
    let selected = use_state_eq(|| None::<usize>);
    let Some(plan) = &*plan else {
        return Html::default();
    };
    let shown = Rc::new(ShownSweep {
        points: job
            .read(|results| results.points(plan.metric))
            .unwrap_or_default(),
        open: None,
        plan: Rc::clone(plan),
    });
    let is_complete = job.read(|results| results.done() == results.sweep().runs()) == Some(true);
    html! {
        <>
            <chart::Chart shown={shown.clone()} {selected} is_busy={job.is_running()} is_inline=true />
            if is_complete { <table::Table {shown} /> } else { { job.progress() } }
        </>
    }
}
