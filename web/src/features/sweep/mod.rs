//! Parameter sweeps, which plot a metric while one or two settings vary.
//!
//! A `SweepRequest` from the page's state is validated into a `Plan`. `job` then simulates every
//! combination of values with several seeds, and the chart fills in as the results arrive. Every
//! metric is measured in the same runs, so choosing another metric needs no new simulation.
//!
//! The feature provides the sweep's dialog, and insets that show a chart in a lesson or in the
//! comparison panel.

mod chart;
mod dialog;
mod exports;
mod form;
mod inline;
mod job;
mod table;
mod throughput;

use crate::features::{Feature, Inset, Slot, loader};
use crate::widgets::PageContext;
use job::{SweepJob, use_job};
use quorumscope_engine::base::problem::Problem;
use quorumscope_engine::declarations::metric::Metric;
use quorumscope_engine::registry;
use quorumscope_engine::t;
use quorumscope_engine::text::language::numeral;
use quorumscope_exploration::sweep::{Point, Results, Sweep, written};
use quorumscope_export::sweep::{Figure, usual_metric};
use quorumscope_model::action::{Change, UiAction};
use quorumscope_model::ui::{Dialog, PageRegion, SweepRequest};
use quorumscope_systems::{FrontEndFields, known};
use std::rc::Rc;
use yew::prelude::*;

pub(super) struct Entry;

impl Feature for Entry {
    fn view(&self, slot: Slot, context: &PageContext) -> Option<Html> {
        Some(match slot {
            Slot::Dialogs => html! { <dialog::SweepDialog ..context.clone() /> },
            Slot::Prompt => dialog::return_banner(context),
            _ => return None,
        })
    }

    fn inset(&self, inset: Inset<'_>) -> Option<Html> {
        match inset {
            Inset::Plot(request) => Some(inline::view(Rc::clone(request))),
            Inset::Throughput(context) => Some(throughput::view(&context.view)),
            _ => None,
        }
    }
}

/// Renders the contents of the sweep's dialog.
fn contents(context: &PageContext) -> Html {
    match context.view.ui.dialogs.sweep.clone() {
        Some(request) => html! { <SweepView context={context.clone()} {request} /> },
        None => Html::default(),
    }
}

/// A valid request: the sweep, which measures every metric, and the metric to show.
struct Plan {
    empty: Results,
    metric: &'static Metric,
    heat_map: bool,
}

/// Validates a request. The sweep is built without the request's `metrics`, so that it measures all
/// of them.
fn plan(request: &SweepRequest) -> Result<Plan, Problem> {
    let scenario = &request.scenario;
    let mut document = request.document.clone();
    let first_metric = Sweep::new(scenario, &document)?.metrics().first().copied();
    let requested_metrics = document
        .as_object_mut()
        .and_then(|object| object.remove("metrics"));
    let sweep = Sweep::new(scenario, &document)?;
    // Show the first metric of the request if it names any, and otherwise the usual metric.
    Ok(Plan {
        metric: requested_metrics
            .and(first_metric)
            .unwrap_or_else(|| usual_metric(&sweep)),
        empty: Results::new(&sweep, registry::system(scenario.spec.name).closed_forms())?,
        heat_map: document["heat_map"] == true,
    })
}

/// Returns the plan of a request, and whether a system that the request names is still loading.
#[hook]
fn use_plan(request: Rc<SweepRequest>) -> (Rc<Result<Rc<Plan>, Problem>>, bool) {
    let plan = use_memo((request, known().len()), |(request, _)| {
        plan(request).map(Rc::new)
    });
    let is_loading = loader::use_system((*plan).as_ref().err().and_then(|problem| problem.absent));
    (plan, is_loading)
}

/// What the chart, the table and the exports show.
struct ShownSweep {
    plan: Rc<Plan>,
    points: Vec<Point>,
    /// Opens a run on the stage; `None` if the page may not change its run.
    open: Option<Callback<u64>>,
}

impl PartialEq for ShownSweep {
    fn eq(&self, other: &Self) -> bool {
        std::ptr::eq(self, other)
    }
}

impl ShownSweep {
    fn sweep(&self) -> &Sweep {
        self.plan.empty.sweep()
    }

    fn figure(&self) -> Figure<'_> {
        let mut figure = Figure::new(self.sweep(), self.plan.metric, &self.points);
        figure.heat_map = self.plan.heat_map;
        figure
    }

    /// Renders a button that opens `run`, if there is a run and the page may open it.
    fn opener(&self, run: Option<u64>, label: &str) -> Html {
        let Some((run, open)) = run.zip(self.open.as_ref()) else {
            return Html::default();
        };
        html! { <button type="button" class="button" onclick={open.reform(move |_| run)}>{ label.to_owned() }</button> }
    }
}

/// Labels a cell of the sweep's parameter grid, as `field = value` for each varied field.
fn cell_name(sweep: &Sweep, cell: u64) -> String {
    let pairs = sweep.varied().iter().zip(sweep.values(cell));
    let pairs = pairs.map(|(varied, value)| {
        let field = &varied.field;
        let value = numeral(&written(value));
        format!("{} = {value} {}", field.title, field.unit())
            .trim_end()
            .to_owned()
    });
    pairs.collect::<Vec<_>>().join(", ")
}

/// Returns a callback that closes the dialog and plays a run of the sweep, as one change that can
/// be undone.
fn open_run(props: &Props, plan: &Rc<Plan>) -> Callback<u64> {
    let act = props.context.act.clone();
    let request = props.request.clone();
    let plan = plan.clone();
    Callback::from(move |run| {
        let sweep = plan.empty.sweep();
        let Ok(scenario) = sweep.scenario_of(run).map(Rc::new) else {
            return;
        };
        // Each cell has one run for each seed, and these runs have consecutive numbers.
        let cell_label = cell_name(sweep, run / sweep.seeds());
        let seed = scenario.seed;
        let opened = Some((
            Rc::clone(&scenario),
            t!("{some}, seed {seed}", some = cell_label, seed),
        ));
        act.emit(
            UiAction::Sweep(Some(Rc::new(SweepRequest {
                opened,
                ..(*request).clone()
            })))
            .into(),
        );
        act.emit(UiAction::ShowDialog(None).into());
        act.emit(Change::Watch(scenario).into());
        act.emit(UiAction::ScrollTo(PageRegion::Stage).into());
    })
}

#[derive(PartialEq, Properties)]
struct Props {
    context: PageContext,
    request: Rc<SweepRequest>,
}

/// The sweep view. It stays mounted while the dialog is closed, to keep its results and selected
/// point.
#[component]
fn SweepView(props: &Props) -> Html {
    let Props { context, request } = props;
    let is_open = context.view.ui.place.dialog == Some(Dialog::Sweep);
    let (plan, is_loading) = use_plan(request.clone());
    let valid = plan.as_ref().as_ref().ok();
    let job = use_job(valid.map(|plan| &plan.empty), is_open);
    let selected = use_state_eq(|| None::<usize>);
    use_effect_with(job.key(), {
        let selected = selected.clone();
        move |_| selected.set(None)
    });
    if !is_open {
        return Html::default();
    }
    let is_locked = context.view.ui.mode.locked;
    let shown = valid.map(|plan| {
        Rc::new(ShownSweep {
            points: job
                .read(|results| results.points(plan.metric))
                .unwrap_or_default(),
            open: (!is_locked).then(|| open_run(props, plan)),
            plan: Rc::clone(plan),
        })
    });
    html! {
        <div class="sweep-body">
            <div class="sweep-results">
                if let Some(shown) = &shown {
                    <chart::Chart shown={shown.clone()} {selected} is_busy={job.is_running()} />
                    <div class="sweep-bar">{ job.progress() }{ exports::downloads(shown, &job) }</div>
                    <table::Table shown={shown.clone()} />
                    <exports::Links shown={shown.clone()} />
                } else if is_loading {
                    <p class="placeholder" role="status">{ t!("Loading…") }</p>
                } else if let Err(problem) = &*plan {
                    <p id="sweep-problem" class="sweep-problem" role="alert">{ t!("This sweep cannot run: {problem}", problem) }</p>
                }
            </div>
            if !is_locked { { form::form(props, &plan) } }
        </div>
    }
}
