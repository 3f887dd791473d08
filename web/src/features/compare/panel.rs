//! The side panel *Side by side*, in which the user chooses what to compare the run with.
//!
//! The choice is a *variation* of the main scenario, such as another system. The panel then lists
//! the faults that had to be adapted or left out for the other runs, the properties that each run
//! violates, and a table of all runs' metrics.

use crate::browser::download::BYTE_ORDER_MARK;
use crate::browser::window;
use crate::features::{Id, Inset, loader};
use crate::widgets::{Choice, PageContext};
use quorumscope_engine::declarations::comparable::family;
use quorumscope_engine::fault::{FaultInjection, sentence};
use quorumscope_engine::registry;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::t;
use quorumscope_engine::text::language::decimal;
use quorumscope_engine::text::template::list;
use quorumscope_export::inert;
use quorumscope_model::action::{Action, Change, Navigation, UiAction};
use quorumscope_model::edit::variation::{Variation, available_variations, title};
use quorumscope_model::narration::comparison::Difference;
use quorumscope_model::view::totals::without_effect;
use quorumscope_model::view::{ComparisonRun, View};
use quorumscope_session::present::Present;
use quorumscope_systems::attack::occasion;
use quorumscope_systems::comparison::short_title;
use std::iter::once;
use std::rc::Rc;
use yew::prelude::*;

/// A metric's name, and its value in each run.
type MetricRow = (String, Vec<String>);

fn violated_titles(present: &Present) -> Vec<String> {
    let broken = present
        .properties
        .iter()
        .filter(|property| !property.holds());
    broken
        .map(|property| present.spec.property_title(property.promise.name))
        .collect()
}

/// Renders the panel: the menu of variations, and the results of the comparison.
pub(super) fn panel(context: &PageContext) -> Html {
    let view = &context.view;
    let lead = match view.third_run {
        Some(_) => t!(
            "Three runs at the same simulated time, with the same random seed, workload and faults. \
            Your actions apply to all."
        ),
        None => t!(
            "A second run at the same simulated time, with the same random seed, workload and faults. \
            Your actions apply to both."
        ),
    };
    html! {
        <>
            <VariationSelect scenario={Rc::clone(&view.scenario)} chosen={view.ui.comparison.clone()} act={context.act.clone()} />
            if is_one_family(view) { <Throughput ..context.clone() /> }
            <p class="lead">{ lead }</p>
            { view.comparison.as_ref().map(|other| results(context, other)) }
        </>
    }
}

/// Returns whether the compared runs use different systems of the same family.
fn is_one_family(view: &View) -> bool {
    let main_system = view.scenario.spec.name;
    let is_relative = |name| name != main_system && family(main_system).contains(&name);
    view.comparison.is_some()
        && view
            .compared_runs()
            .all(|run| is_relative(run.scenario.spec.name))
}

/// Shows throughput against the number of servers. This is a sweep, whose code is loaded on demand.
#[component]
fn Throughput(context: &PageContext) -> Html {
    let has_failed = loader::use_feature(Id::Sweep);
    match loader::get(Id::Sweep) {
        Some(_) => html! { <>{ loader::inset(Inset::Throughput(context)) }</> },
        None if has_failed => {
            html! { <p role="alert">{ window::with_cause(t!("The sweep could not be loaded.")) }</p> }
        }
        None => html! { <p class="lead">{ t!("Loading the sweep…") }</p> },
    }
}

#[derive(Clone, PartialEq, Properties)]
struct VariationSelectProps {
    scenario: Rc<Scenario>,
    chosen: Option<Variation>,
    act: Callback<Action>,
}

/// The menu of variations. This is a separate component so that playback does not validate every
/// variation again.
#[component]
fn VariationSelect(props: &VariationSelectProps) -> Html {
    let scenario = &props.scenario;
    let chosen = props.chosen.as_ref();
    let mut all = vec![(AttrValue::default(), AttrValue::from(t!("Nothing")))];
    let mut groups = vec![AttrValue::default()];
    let mut is_listed = chosen.is_none();
    for (group, variation, title) in available_variations(scenario) {
        is_listed |= chosen == Some(&variation);
        all.push((variation.to_string().into(), title.into()));
        groups.push(group.into());
    }
    // The URL may name a variation that is not in the list.
    if let Some(chosen) = chosen
        && !is_listed
    {
        all.push((chosen.to_string().into(), title(scenario, chosen).into()));
        groups.push(t!("As given in the URL").into());
    }
    let value = chosen.map(ToString::to_string).unwrap_or_default();
    let change = props
        .act
        .reform(|chosen: String| Action::Ui(UiAction::Compare(chosen.parse::<Variation>().ok())));
    html! {
        <Choice id="beside" label={t!("Compare with")} options={Rc::from(all)} groups={Rc::from(groups)} value={value} stack=true {change} />
    }
}

/// Renders the results of the comparison: adapted and omitted faults, violations, metrics, and a
/// button that goes to the first difference.
fn results(context: &PageContext, second: &ComparisonRun) -> Html {
    let view = &context.view;
    let (result, difference) = view.compare_with(second);
    let has_three = view.third_run.is_some();
    let is_same_system = view.present.spec == second.present.spec;
    let main_title = if is_same_system {
        t!("This run")
    } else {
        short_title(view.present.spec)
    };
    let others = view.compared_runs().map(|run| (&*run.title, &*run.present));
    let runs: Vec<(&str, &Present)> = once((main_title, &*view.present)).chain(others).collect();
    let titles: Vec<&str> = runs.iter().map(|(title, _)| *title).collect();
    let status = if runs
        .iter()
        .any(|(_, present)| !violated_titles(present).is_empty())
    {
        Vec::from_iter(runs.iter().map(|(run, present)| violations(run, present))).join(" ")
    } else if has_three {
        t!("No run violates a property.").into()
    } else {
        result
    };
    let rows = rows(view, &difference, &runs);
    let row = |(name, values): &MetricRow| {
        html! { <tr key={name.clone()}><th scope="row">{ name }</th>{ for values.iter().map(|value| html! { <td>{ value }</td> }) }</tr> }
    };
    let label = if has_three {
        t!("How the three runs compare so far")
    } else {
        t!("How the two runs compare so far")
    };
    html! {
        <section class={classes!("futures", "theory", has_three.then_some("three"))} aria-label={label}>
            { faults(view) }
            <p role="status">{ status }</p>
            <p class="lead" hidden={!is_same_system}>{ format!("{}: {}", second.title, difference.description) }</p>
            <table class="verdicts">
                <thead><tr><th scope="col"><span class="visually-hidden">{ t!("Metric") }</span></th>{ for titles.iter().map(|title| html! { <th scope="col">{ *title }</th> }) }</tr></thead>
                <tbody>{ for rows.iter().map(row) }</tbody>
            </table>
            { message_breakdown(&runs) }
            <div class="menu">
                { divergence_button(context, &difference) }
                <a class="button" download="side-by-side.csv" href={csv_url(&titles, &rows)}>{ t!("Save the table") }</a>
                { for view.compared_runs().map(|other| alone_button(context, other)) }
            </div>
        </section>
    }
}

/// Renders the button that ends the comparison and keeps only the run `other`.
fn alone_button(context: &PageContext, other: &ComparisonRun) -> Html {
    let act = context.act.clone();
    let scenario = Rc::clone(&other.scenario);
    let onclick = Callback::from(move |_: MouseEvent| {
        act.emit(UiAction::Compare(None).into());
        act.emit(Change::Watch(Rc::clone(&scenario)).into());
    });
    let text = match context.view.third_run {
        Some(_) => t!("Open {system} alone", system = other.title),
        None => t!("Open the other run alone").into(),
    };
    html! { <button type="button" class="button" hidden={context.view.ui.mode.locked} {onclick}>{ text }</button> }
}

/// Lists the script's faults that a comparison run has adapted or omitted, or that do nothing there.
fn faults(view: &View) -> Html {
    let mut items = Vec::new();
    for (index, action) in view.scenario.script.iter().enumerate() {
        let other_runs = view.compared_runs();
        let remarks: Vec<String> = other_runs
            .filter_map(|run| remark(view, run, index))
            .collect();
        if !remarks.is_empty() {
            let text = sentence(&action.unbound(), &view.scenario, None, false).text;
            items.push(html! { <li key={index.to_string()}>{ text }{ for remarks.iter().map(|remark| html! { <>{ " " }<span class="why">{ remark }</span></> }) }</li> });
        }
    }
    html! { <ul class="counterparts" hidden={items.is_empty()}>{ for items }</ul> }
}

/// Describes how the main script's action at `index` was left out, adapted or ineffective in the
/// run `other`. Returns `None` if there is nothing to say.
fn remark(view: &View, other: &ComparisonRun, index: usize) -> Option<String> {
    if let Some((_, why)) = other
        .omitted
        .iter()
        .find(|(action_index, _)| *action_index == index)
    {
        return Some(match view.third_run {
            Some(_) => t!("Left out in {system}: {why}.", system = other.title, why),
            None => t!("Left out: {why}.", why),
        });
    }
    let adapted = other
        .adapted
        .iter()
        .find(|(action_index, _)| *action_index == index);
    let describe = |action: &FaultInjection| sentence(action, &other.scenario, None, false).text;
    // An attack with a comparable behaviour comes with its own occasion.
    let occasion = adapted
        .filter(|_| index == 0)
        .and_then(|_| occasion(&other.scenario));
    let sentences = adapted.map(|(_, action)| describe(action)).into_iter();
    let sentences = sentences.chain(occasion.map(String::from));
    let fault = Vec::from_iter(sentences.chain(without_effect(view, other, index))).join(" ");
    (!fault.is_empty()).then(|| t!("In {system}: {fault}", system = other.title, fault))
}

/// Lists a run's violated properties in a sentence.
fn violations(run: &str, present: &Present) -> String {
    match violated_titles(present).as_slice() {
        [] => t!("{run} violates no property.", run),
        titles => t!(
            "{run} violates {properties}.",
            run,
            properties = list(titles)
        ),
    }
}

/// Lists the messages that each run has sent, by kind. Renders no lines if all runs use the same
/// system.
fn message_breakdown(runs: &[(&str, &Present)]) -> Html {
    let part = |&(run, present): &(&str, &Present)| {
        let kinds = present.kinds.iter().zip(&present.stats.sent);
        let kinds = kinds.filter(|(_, sent)| **sent > 0);
        let kinds: Vec<String> = kinds
            .map(|(kind, sent)| format!("{sent}\u{a0}×\u{a0}{}", t(kind.title)))
            .collect();
        let messages = list(&kinds);
        let sent = (!kinds.is_empty()).then(|| t!("{run} has sent {messages}.", run, messages));
        let overhead = registry::system(present.spec.name).comparable().overhead;
        let overhead = (!overhead.is_empty()).then(|| t(overhead));
        html! { <p>{ sent }{ " " }{ overhead }</p> }
    };
    let systems_differ = runs
        .iter()
        .any(|(_, present)| present.spec != runs[0].1.spec);
    html! { <div class="counted">{ for runs.iter().filter(|_| systems_differ).map(part) }</div> }
}

/// Returns a table row for each metric that all runs have. `difference` compares the first two
/// runs.
fn rows(view: &View, difference: &Difference, runs: &[(&str, &Present)]) -> Vec<MetricRow> {
    let third_difference = view.third_run.as_ref().map(|run| view.compare_with(run).1);
    // Add the third run's value to a row, or drop the row if that run lacks the metric.
    let extended = |(name, values): &(String, [String; 2])| {
        let mut values = values.to_vec();
        if let Some(third_difference) = &third_difference {
            let (_, [_, value]) = third_difference
                .rows
                .iter()
                .find(|(other, _)| other == name)?;
            values.push(value.clone());
        }
        Some((name.clone(), values))
    };
    let violated = runs
        .iter()
        .map(|(_, present)| match violated_titles(present).join(", ") {
            none if none.is_empty() => t!("none violated").into(),
            names => names,
        });
    let violations_row = (t!("Violated properties").into(), violated.collect());
    difference
        .rows
        .iter()
        .filter_map(extended)
        .chain(message_delays(view))
        .chain([violations_row])
        .collect()
}

/// Returns the row that counts message delays without faults, or `None` if a run has no such
/// number.
fn message_delays(view: &View) -> Option<MetricRow> {
    // Each comparison run holds a pair: the main run's number, and then its own.
    let others = view.compared_runs().map(|run| run.message_delays[1]);
    let per_run = once(view.comparison.as_ref()?.message_delays[0]).chain(others);
    let values = per_run
        .map(|delays| Some(delays?.to_string()))
        .collect::<Option<_>>()?;
    Some((t!("Message delays without faults").into(), values))
}

/// Renders the button that seeks to the first difference between the runs, if there is one.
fn divergence_button(context: &PageContext, difference: &Difference) -> Html {
    let Some((_, at)) = difference.first else {
        return html! {};
    };
    let onclick = context.on(Navigation::Seek(at));
    let at = decimal(at.ms(), 1);
    html! { <button type="button" class="button" {onclick}>{ t!("Go to the first difference, at {at} ms", at) }</button> }
}

/// Encodes the table as a CSV file in a `data:` URL.
fn csv_url(titles: &[&str], rows: &[MetricRow]) -> String {
    let cell = |text: &str| format!("\"{}\"", inert(text).replace('"', "\"\""));
    // The header begins with an empty cell, above the names of the metrics.
    let head = titles.iter().map(|title| cell(title));
    let mut lines = vec![Vec::from_iter(once(String::new()).chain(head)).join(",")];
    for (name, values) in rows {
        lines.push(Vec::from_iter(once(name).chain(values).map(|text| cell(text))).join(","));
    }
    let text = js_sys::encode_uri_component(&[BYTE_ORDER_MARK, &lines.join("\r\n")].concat());
    format!("data:text/csv;charset=utf-8,{}", String::from(text))
}
