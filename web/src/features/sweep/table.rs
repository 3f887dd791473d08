//! The points of a sweep as a table, with buttons that open their runs.

use super::ShownSweep;
use quorumscope_engine::t;
use quorumscope_engine::text::language::numeral;
use quorumscope_exploration::sweep::{Point, VIOLATIONS, written};
use quorumscope_export::sweep::shown as with_unit;
use std::rc::Rc;
use yew::prelude::*;

#[derive(PartialEq, Properties)]
pub(super) struct Props {
    pub(super) shown: Rc<ShownSweep>,
}

/// Returns sentences that explain missing data at a point: an invalid scenario, runs without a
/// value, or runs that were cut short.
pub(super) fn remarks(point: &Point) -> Vec<String> {
    let runs = point.runs;
    let missing = point.runs - point.measured;
    let cut = point.cut_short;
    let rejected = point.rejected.as_ref();
    let sentences = [
        rejected.map(|problem| t!("Not a valid scenario: {problem}.", problem)),
        (missing > 0).then(|| t!("Runs without a value: {missing} of {runs}.", missing, runs)),
        (cut > 0).then(|| t!("Runs cut short: {cut} of {runs}.", cut, runs)),
    ];
    sentences.into_iter().flatten().collect()
}

/// The table, which is built only while it is unfolded.
#[component]
pub(super) fn Table(props: &Props) -> Html {
    let is_open = use_state_eq(|| false);
    let onclick = Callback::from({
        let is_open = is_open.clone();
        move |event: MouseEvent| {
            event.prevent_default();
            is_open.set(!*is_open);
        }
    });
    html! {
        <details class="sweep-table" open={*is_open}>
            <summary {onclick}>{ t!("Table") }</summary>
            if *is_open { { table(&props.shown) } }
        </details>
    }
}

fn table(shown: &ShownSweep) -> Html {
    let sweep = shown.sweep();
    let metric = shown.plan.metric;
    let has_theory = shown.points.iter().any(|point| point.theory.is_some());
    let second_theory = shown.points.iter().find_map(|point| point.second_theory);
    let has_median = metric.name != VIOLATIONS.name;
    // The optional columns must be chosen alike in the header and in each row.
    let medians = [t!("Median"), t!("10th percentile"), t!("90th percentile")];
    let fields = sweep.varied().iter().map(|varied| varied.field.label());
    let names = medians
        .into_iter()
        .filter(|_| has_median)
        .chain(has_theory.then(|| t!("Closed form")))
        .chain(second_theory.map(|(_, formula)| formula));
    let names = fields.chain(
        names
            .chain([t(VIOLATIONS.title), t!("Runs")])
            .map(String::from),
    );
    let row = |(cell, point): (u64, &Point)| {
        let values = sweep
            .values(cell)
            .into_iter()
            .map(|value| numeral(&written(value)));
        let numbers = [
            point.value,
            point.band.map(|band| band[0]),
            point.band.map(|band| band[1]),
        ];
        let numbers = numbers
            .into_iter()
            .filter(|_| has_median)
            .chain(has_theory.then_some(point.theory))
            .chain(second_theory.map(|_| point.second_theory.map(|(value, _)| value)));
        let numbers = numbers.map(|number| {
            number
                .map(|value| with_unit(metric.unit, value))
                .unwrap_or_default()
        });
        let violating = (point.runs > 0)
            .then(|| t!("{part} of {all}", part = point.violating, all = point.runs));
        html! {
            <tr>
                { for values.map(|value| html! { <th scope="row">{ value }</th> }) }
                { for numbers.chain([violating.unwrap_or_default()]).map(|text| html! { <td>{ text }</td> }) }
                <td>
                    { shown.opener(point.run.filter(|run| has_median || point.violating_run != Some(*run)), t!("Open the run")) }
                    { shown.opener(point.violating_run, t!("Open a violating run")) }
                    { remarks(point).join(" ") }
                </td>
            </tr>
        }
    };
    html! {
        <div role="region" tabindex="0" aria-label={t!("Table")}>
            <table>
                <caption class="visually-hidden">{ shown.figure().title() }</caption>
                <thead><tr>{ for names.map(|name| html! { <th scope="col">{ name }</th> }) }</tr></thead>
                <tbody>{ for (0..).zip(&shown.points).map(row) }</tbody>
            </table>
        </div>
    }
}
