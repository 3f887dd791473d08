//! The current values of the system's metrics.

use crate::widgets::PageContext;
use quorumscope_engine::declarations::metric::{Metric, THROUGHPUT, throughput_caveat};
use quorumscope_engine::registry;
use quorumscope_engine::t;
use quorumscope_engine::text::language::numeral;
use quorumscope_session::visibility::Fact;
use yew::prelude::*;

/// Renders a row for each metric, with its name, its meaning and its value at the present instant.
pub(super) fn metrics(context: &PageContext) -> Html {
    let metrics = registry::system(context.view.scenario.spec.name).metrics();
    html! {
        <section class="theory" aria-label={t!("Metrics of this run")} hidden={metrics.is_empty()}>
            <table class="verdicts measures">
                <thead><tr><th scope="col">{ t!("Metrics") }</th><th scope="col">{ t!("So far") }</th></tr></thead>
                <tbody>{ for metrics.iter().map(|metric| row(context, metric)) }</tbody>
            </table>
        </section>
    }
}

fn row(context: &PageContext, metric: &'static Metric) -> Html {
    let caveat =
        throughput_caveat(&context.view.scenario).filter(|_| metric.name == THROUGHPUT.name);
    html! {
        <tr key={metric.name}>
            <th scope="row">{ t(metric.title) }<span class="means">{ t(metric.description) }{ for caveat.map(|caveat| format!(" {caveat}")) }</span></th>
            <td>{ value(context, metric) }</td>
        </tr>
    }
}

/// Renders a metric's value with its unit, or says why there is none.
///
/// Metrics are global knowledge, and some count traitors, so they are hidden in a node's local view
/// and in an exercise.
fn value(context: &PageContext, metric: &Metric) -> Html {
    let view = &context.view;
    let Some(measured) = view.world_for(Fact::GlobalState, metric.measure) else {
        return html! { <span class="none">{ t!("not known") }</span> };
    };
    match measured {
        Some(value) => {
            html! { <><b>{ numeral(&metric.unit.shown(value)) }</b><span class="unit">{ metric.unit.sign() }</span></> }
        }
        None => html! { <span class="none">{ t!("nothing yet") }</span> },
    }
}
