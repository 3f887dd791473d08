//! A sweep's chart within other content. It runs while it is mounted, and opens no runs.

use super::{ShownSweep, chart, plan, table, use_job};
use quorumscope_model::ui::SweepRequest;
use std::rc::Rc;
use yew::prelude::*;

/// The chart of a valid sweep, with its progress and then its table.
pub(super) fn view(request: Rc<SweepRequest>) -> Html {
    html! { <InlineSweep {request} /> }
}

#[derive(PartialEq, Properties)]
struct Props {
    request: Rc<SweepRequest>,
}

#[component]
fn InlineSweep(Props { request }: &Props) -> Html {
    let plan = use_memo(request.clone(), |it| plan(it).ok().map(Rc::new));
    let job = use_job((*plan).as_ref().map(|it| &it.empty), true);
    let selected = use_state_eq(|| None::<usize>);
    let Some(plan) = &*plan else {
        return Html::default();
    };
    let shown = Rc::new(ShownSweep {
        points: job.read(|it| it.points(plan.metric)).unwrap_or_default(),
        open: None,
        plan: Rc::clone(plan),
    });
    let is_complete = job.read(|it| it.done() == it.sweep().runs()) == Some(true);
    html! {
        <>
            <chart::Chart shown={shown.clone()} {selected} is_busy={job.is_running()} is_inline=true />
            if is_complete { <table::Table {shown} /> } else { { job.progress() } }
        </>
    }
}
