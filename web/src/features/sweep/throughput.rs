//! Plots throughput against the number of servers for the systems that run side by side. Each
//! system gets its own sweep, and all share one chart.

use super::chart::use_size;
use super::job::use_job;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::t;
use quorumscope_engine::text::language::decimal;
use quorumscope_exploration::sweep::Results;
use quorumscope_model::narration::throughput::{Conditions, SIZES, Series, conclusion, plot};
use quorumscope_model::view::View;
use quorumscope_scene::{Ink, chart, svg};
use std::iter::once;
use std::rc::Rc;
use yew::prelude::*;

pub(super) fn view(view: &View) -> Html {
    let scenarios = once(&view.scenario).chain(view.compared_runs().map(|run| &run.scenario));
    html! { <Throughput runs={Vec::from_iter(scenarios.cloned())} /> }
}

#[derive(PartialEq, Properties)]
struct Props {
    /// The scenarios on the stages: two or three.
    runs: Vec<Rc<Scenario>>,
}

/// Runs a sweep, and returns its results so far. The sweep starts only when the one `before` it is
/// complete, so that one pool of workers runs at a time.
#[hook]
fn use_series(empty: Option<&Results>, before: Option<&Series>) -> Option<Series> {
    let is_due = before.is_none_or(Series::is_complete);
    let job = use_job(empty, is_due);
    empty.map(|empty| {
        job.read(Series::of)
            .filter(|_| is_due)
            .unwrap_or_else(|| Series::of(empty))
    })
}

#[component]
fn Throughput(Props { runs }: &Props) -> Html {
    let conditions = Conditions::of(&runs[0]);
    let planned = use_memo(runs.clone(), |runs| {
        runs.iter()
            .map(|run| conditions.sweep(run))
            .collect::<Result<Vec<_>, _>>()
    });
    let sweeps = planned.as_deref().unwrap_or_default();
    // Hooks cannot be called in a loop, so there is one call for each possible run.
    let first = use_series(sweeps.first(), None);
    let second = use_series(sweeps.get(1), first.as_ref());
    let third = use_series(sweeps.get(2), second.as_ref());
    let all_series = Vec::from_iter([first, second, third].into_iter().flatten());
    let node = use_node_ref();
    let size = use_size(node.clone());
    let (state, status) = match &*planned {
        Err(problem) => ("failed", t!("This sweep cannot run: {problem}", problem)),
        Ok(_) if all_series.iter().all(Series::is_complete) => {
            ("done", conclusion(&all_series, &conditions))
        }
        Ok(_) => ("running", t!("Measuring each system under load…").into()),
    };
    html! {
        <section class="throughput" aria-labelledby="throughput" data-state={state}>
            <h2 id="throughput">{ t!("Throughput against n") }</h2>
            <div ref={node} aria-hidden="true">{ picture(&all_series, size) }</div>
            <p role="status">{ status.replace(" = ", "\u{a0}=\u{a0}") }</p>
            <p class="conditions">{ conditions.description() }</p>
            <details><summary>{ t!("Table") }</summary>{ table(&all_series) }</details>
        </section>
    }
}

fn picture(all_series: &[Series], (width, height): (f64, f64)) -> Html {
    let colour = |ink| {
        let name = match ink {
            Ink::Paper => "surface",
            Ink::Accent => "accent",
            Ink::Good => "good",
            Ink::Warn => "warn",
            Ink::Muted => "muted",
            Ink::Line => "line",
            _ => "ink",
        };
        format!("var(--{name})")
    };
    let size = (width as f32, height as f32);
    let style = svg::Style {
        colour: &colour,
        font: "inherit",
        size,
        title: "",
        caption: "",
    };
    Html::from_html_unchecked(svg::svg(&chart::chart(&plot(all_series), size, None), &style).into())
}

fn table(all_series: &[Series]) -> Html {
    let row = |n: u16| {
        let rates = all_series
            .iter()
            .map(|series| series.at(n).map_or("—".into(), |rate| decimal(rate, 1)));
        html! { <tr><th scope="row">{ n }</th>{ for rates.map(|rate| html! { <td>{ rate }</td> }) }</tr> }
    };
    html! {
        <table class="verdicts" aria-label={t!("responses per second")}>
            <thead><tr><th scope="col">{ "n" }</th>{ for all_series.iter().map(|series| html! { <th scope="col">{ series.title() }</th> }) }</tr></thead>
            <tbody>{ for SIZES.map(row) }</tbody>
        </table>
    }
}
