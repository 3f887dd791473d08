//! The tab "Search for a failure", with the search's form, its report and its buttons.
//!
//! A `Searcher` runs the search and sends a `SearchReport` as it progresses. The component stays
//! mounted while its tab is hidden: the search then stops, but its result is kept for as long as
//! the scenario and the rule stay the same.

use super::report;
use crate::widgets::PageContext;
use crate::widgets::counterexample::form::{self, SearchForm};
use crate::widgets::counterexample::searching::{SearchPhase, SearchReport, Searcher};
use crate::widgets::counterexample::story::{self, Opening};
use quorumscope_engine::model::removable::RemovableRule;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::t;
use quorumscope_model::edit::rules;
use web_sys::Element;
use yew::prelude::*;

#[derive(PartialEq, Properties)]
pub(super) struct Props {
    pub(super) context: PageContext,
    pub(super) rule: Option<&'static RemovableRule>,
    pub(super) is_shown: bool,
}

#[component]
pub(super) fn Finder(
    Props {
        context,
        rule,
        is_shown,
    }: &Props,
) -> Html {
    let scenario = &context.view.scenario;
    let inputs = use_state(|| SearchForm::new(scenario));
    let report = use_state(|| None::<SearchReport>);
    let pane = use_node_ref();
    let searcher = use_memo((), |()| Searcher::new(report.setter()));
    // Stop the search when the tab is hidden, and prepare the form when the tab or another rule is
    // shown.
    use_effect_with(is_shown.then_some(*rule), {
        let inputs = inputs.clone();
        let searcher = searcher.clone();
        let scenario = scenario.clone();
        let example = report.as_ref().and_then(SearchReport::example).cloned();
        move |shown| {
            let Some(rule) = *shown else {
                return searcher.stop();
            };
            let fresh = SearchForm::new(&search_scenario(&scenario, rule));
            // Keep the report if it is for this search, or if the run on the stage is the
            // counterexample that it found.
            let is_on_stage = example.is_some_and(|example| example.scenario == *scenario);
            let keeps_report = inputs.search.scenario == fresh.search.scenario
                || is_on_stage && rule == rules::removed(&scenario);
            if !keeps_report {
                searcher.clear();
                inputs.set(fresh);
            }
        }
    });
    // On a phone the report is below the form, so scroll to it whenever the search enters a new
    // phase.
    let stage = report
        .as_ref()
        .map(|report| std::mem::discriminant(&report.stage));
    use_effect_with(stage, {
        let pane = pane.clone();
        move |stage| {
            if let Some(pane) = pane.cast::<Element>()
                && stage.is_some()
            {
                pane.scroll_into_view();
            }
        }
    });
    if !is_shown {
        return Html::default();
    }
    let change = {
        let inputs = inputs.setter();
        let searcher = searcher.clone();
        Callback::from(move |changed: SearchForm| {
            searcher.clear();
            inputs.set(changed);
        })
    };
    let is_busy = report.as_ref().is_some_and(SearchReport::is_busy);
    html! {
        <>
            <div class="finder-body">
                { form::form(&inputs, is_busy, &change) }
                <section ref={pane} class="finder-report" aria-label={t!("Result")} tabindex="0">
                    <p class="finder-status" role="status">{ report.as_ref().map(report::status) }</p>
                    if let Some(setup) = inputs.search.describe_setup() { <p class="setup">{ setup }</p> }
                    { report.as_ref().map_or_else(introduction, |report| report::details(context, report)) }
                </section>
            </div>
            { actions(context, &inputs, report.as_ref(), &searcher) }
        </>
    }
}

/// Returns the scenario from which the search starts, which is the current one with `rule` removed.
///
/// If the current scenario is a stored counterexample, which would fail at once, the system's
/// default scenario is used instead.
fn search_scenario(scenario: &Scenario, rule: Option<&RemovableRule>) -> Scenario {
    let stored =
        rules::removed(scenario).and_then(|removed| Scenario::parse(removed.counterexample).ok());
    let name = rule.map(|rule| rule.name);
    if stored.is_some_and(|counterexample| counterexample.unannotated() == scenario.unannotated()) {
        rules::without(&Scenario::of(scenario.spec), name)
    } else {
        rules::without(scenario, name)
    }
}

/// Renders the buttons below the report.
///
/// A single button starts, stops and continues the search, and opens what it found, so that the
/// keyboard focus stays in place throughout.
fn actions(
    context: &PageContext,
    inputs: &SearchForm,
    report: Option<&SearchReport>,
    searcher: &Searcher,
) -> Html {
    let searcher = searcher.clone();
    let inputs = inputs.clone();
    let (label, onclick) = match report.map(|report| &report.stage) {
        Some(SearchPhase::Searching(_)) => (t!("Cancel"), Callback::from(move |_| searcher.stop())),
        Some(SearchPhase::Shrinking(_)) => (
            t!("Stop shrinking"),
            Callback::from(move |_| searcher.stop()),
        ),
        Some(SearchPhase::Found(example)) => (
            t!("Open this run"),
            story::open(context, example, Opening::At(example.at)),
        ),
        stage => {
            let label = match stage {
                Some(SearchPhase::NotFound { .. }) => t!("Keep searching"),
                _ => t!("Start the search"),
            };
            let previous_report = report.cloned();
            (
                label,
                Callback::from(move |_| searcher.start(&inputs, previous_report.clone())),
            )
        }
    };
    let strong = (!report.is_some_and(SearchReport::is_busy)).then_some("strong");
    html! {
        <div class="finder-actions">
            { report.and_then(SearchReport::example).map(|example| story::compare_button(context, example)) }
            <button type="button" class={classes!("button", strong)} {onclick}>{ label }</button>
        </div>
    }
}

fn introduction() -> Html {
    html! {
        <p>{ t!("The search keeps your system and settings, and varies the seed, the workload, message delays and faults. It shrinks the first run that violates a property to a few steps.") }</p>
    }
}
