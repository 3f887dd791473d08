//! Two runs side by side: the second run's stage, what differs, and their metrics.

use crate::browser::ring_painter::RingPainter;
use crate::browser::theme::Theme;
use crate::features::{Feature, Slot};
use crate::widgets::verdict::verdict;
use crate::widgets::{Choice, PageContext};
use quorumscope_core::analysis::comparable::Comparable;
use quorumscope_core::engine::fault::sentence;
use quorumscope_core::engine::model::removable;
use quorumscope_core::engine::scenario::Scenario;
use quorumscope_core::engine::text::language::decimal;
use quorumscope_core::engine::text::template::list;
use quorumscope_core::export::inert;
use quorumscope_core::systems::comparison::short_title;
use quorumscope_core::t;
use quorumscope_model::action::{Action, Change, Navigation, UiAction};
use quorumscope_model::edit::variation::{Variation, available_variations, title};
use quorumscope_model::narration::comparison::{ComparedRun, Difference, difference, summarize};
use quorumscope_model::narration::stage::describe;
use quorumscope_model::run::present::Present;
use quorumscope_model::scene::stage_view::StageView;
use quorumscope_model::state::comparison::Comparing;
use quorumscope_model::state::{Controller, State};
use quorumscope_model::text::ms;
use quorumscope_model::ui::Panel;
use quorumscope_model::view::{ComparisonRun, View};
use std::cell::RefCell;
use std::rc::Rc;
use yew::prelude::*;

thread_local! {
    static STAGE: RefCell<(NodeRef, RingPainter)> = RefCell::default();
}

pub(super) struct Entry;

impl Feature for Entry {
    fn style(&self) -> &'static str {
        include_str!("style.css")
    }

    fn controller(&self) -> Option<&'static dyn Controller> {
        Some(&Comparing)
    }

    fn view(&self, slot: Slot, context: &PageContext) -> Option<Html> {
        Some(match slot {
            Slot::SecondStage => STAGE.with_borrow(|(canvas, _)| stage(context, canvas)),
            Slot::Overlay => main_footer(context),
            Slot::Panel(Panel::Comparison) => panel(context),
            _ => return None,
        })
    }

    fn paint(&self, state: &mut State, theme: &Rc<Theme>) {
        let Some(run) = &state.comparison else {
            return;
        };
        let view = StageView {
            now: run.session.now(),
            focus: run.focus,
            stroke: None,
            viewpoint: None,
            ..state.stage_view()
        };
        STAGE.with_borrow_mut(|(canvas, painter)| {
            painter.attach_canvas(canvas.cast());
            painter.paint(&run.present, &view, theme);
        });
    }
}

/// The comparison run's stage. The canvas stays mounted for the renderer.
fn stage(context: &PageContext, canvas: &NodeRef) -> Html {
    let other = context.view.comparison.as_ref();
    let label = other.map(|other| {
        let (title, stage) = (&other.title, describe(&other.present, None));
        match removable::removed(&other.scenario.settings) {
            Some(_) => format!("{}. {title}. {stage}", t!("Broken protocol")),
            None => format!("{title}. {stage}"),
        }
    });
    let before = context
        .view
        .ui
        .study
        .as_ref()
        .filter(|it| it.is_second_before());
    html! {
        <section class={classes!("stage", "beside", before.map(|_| "before"))} hidden={other.is_none()} aria-label={t!("The second run")}>
            <canvas ref={canvas.clone()} data-picture="beside" role="img" aria-label={label}></canvas>
            { footer(context, other.map(|other| (&*other.present, Some(other)))) }
        </section>
    }
}

/// The main run's footer, shown during a comparison.
fn main_footer(context: &PageContext) -> Html {
    let view = &context.view;
    footer(
        context,
        view.comparison.as_ref().map(|_| (&*view.present, None)),
    )
}

/// The footer under a run's canvas: its verdict and totals.
fn footer(context: &PageContext, run: Option<(&Present, Option<&ComparisonRun>)>) -> Html {
    let Some((present, other)) = run else {
        return html! { <div class="sums" hidden=true></div> };
    };
    let first = &context.view.present;
    // The canvas shows only the system's name, so any other variation needs a title.
    let study = context.view.ui.study.as_ref();
    let title = other.filter(|_| present.spec == first.spec && study.is_none());
    let label = study.map(|study| study.runs.labels[usize::from(other.is_some())].to_string());
    let (asked, answered) = present.request_and_response_counts();
    let mut all = Vec::new();
    if let Some(left @ 1..) = other.map(|other| other.omitted.len()) {
        all.push(t!("{left:one fault|# faults} left out", left));
    }
    if present.membership.clients() > 0 {
        all.push(t!("{answered} of {asked} answered", answered, asked));
    }
    let messages = present.stats.total_sent();
    all.push(t!("{messages:one message|# messages}", messages));
    if present.now > first.now {
        all.push(t!("continues until {at}", at = ms(present.now)));
    }
    let observed = context.view.ui.selection.viewpoint.is_none();
    html! {
        <>
            <div class="sums">
                <p>{ title.map(|other| html! { <b>{ &other.title }</b> }) }{ observed.then(|| verdict(context, present)) }</p>
                <p><span>{ all.join(" · ") }</span></p>
            </div>
            if let Some(label) = label { <p class="run-label" title={label.clone()}>{ label }</p> }
        </>
    }
}

fn violated_titles(present: &Present) -> Vec<String> {
    let broken = present
        .properties
        .iter()
        .filter(|property| !property.holds());
    broken
        .map(|property| present.spec.property_title(property.promise.name))
        .collect()
}

/// The comparison panel: the choice of a variation, and the results.
fn panel(context: &PageContext) -> Html {
    let view = &context.view;
    html! {
        <>
            <p class="lead">{ t!("A second run at the same simulated time, with the same random seed, workload and faults. \
                Your actions apply to both.") }</p>
            <VariationSelect scenario={Rc::clone(&view.scenario)} chosen={view.ui.comparison.clone()} act={context.act.clone()} />
            { view.comparison.as_ref().map(|other| results(context, other)) }
        </>
    }
}

#[derive(Clone, PartialEq, Properties)]
struct VariationSelectProps {
    scenario: Rc<Scenario>,
    chosen: Option<Variation>,
    act: Callback<Action>,
}

/// The list of variations. A component of its own, so that playback does not revalidate each one.
#[component]
fn VariationSelect(props: &VariationSelectProps) -> Html {
    let (scenario, chosen) = (&props.scenario, props.chosen.as_ref());
    let mut all = vec![(AttrValue::default(), AttrValue::from(t!("Nothing")))];
    let mut groups = vec![AttrValue::default()];
    let mut known = chosen.is_none();
    for (group, variation, title) in available_variations(scenario) {
        known |= chosen == Some(&variation);
        all.push((variation.to_string().into(), title.into()));
        groups.push(group.into());
    }
    // The URL may name a variation that is not in the list.
    if let Some(chosen) = chosen.filter(|_| !known) {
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

/// The comparison: omitted faults, metrics, and a button to the first difference.
fn results(context: &PageContext, other: &ComparisonRun) -> Html {
    let view = &context.view;
    let (result, difference) = compare_runs(view, other);
    let here = match view.present.spec == other.present.spec {
        true => t!("This run"),
        false => short_title(view.present.spec),
    };
    let runs = [(here, &*view.present), (&*other.title, &*other.present)];
    let violations: Vec<String> = runs.map(violations).into();
    let violated = runs
        .iter()
        .any(|(_, present)| !violated_titles(present).is_empty());
    let row = |(name, values): &(String, [String; 2])| {
        html! { <tr key={name.clone()}><th scope="row">{ name }</th>{ for values.iter().map(|value| html! { <td>{ value }</td> }) }</tr> }
    };
    let (act, scenario) = (context.act.clone(), Rc::clone(&other.scenario));
    let alone = Callback::from(move |_: MouseEvent| {
        act.emit(UiAction::Compare(None).into());
        act.emit(Change::Watch(Rc::clone(&scenario)).into());
    });
    html! {
        <section class="futures theory" aria-label={t!("How the two runs compare so far")}>
            { faults(view, other) }
            <p role="status">{ if violated { violations.join(" ") } else { result } }</p>
            <p class="lead" hidden={view.present.spec != other.present.spec}>{ format!("{}: {}", other.title, difference.description) }</p>
            <table class="verdicts">
                <thead><tr><th scope="col"><span class="visually-hidden">{ t!("Metric") }</span></th><th scope="col">{ here }</th><th scope="col">{ &other.title }</th></tr></thead>
                <tbody>{ for difference.rows.iter().map(row) }</tbody>
            </table>
            { message_breakdown(runs) }
            <div class="menu">
                { divergence_button(context, &difference) }
                <a class="button" download="side-by-side.csv" href={csv_url(&[here, &other.title], &difference)}>{ t!("Save the table") }</a>
                <button type="button" class="button" hidden={view.ui.mode.locked} onclick={alone}>{ t!("Open the other run alone") }</button>
            </div>
        </section>
    }
}

/// Lists the script's faults that had to be adapted or omitted for the comparison run.
fn faults(view: &View, other: &ComparisonRun) -> Html {
    let mut items = Vec::new();
    for (index, action) in view.scenario.script.iter().enumerate() {
        let left = other.omitted.iter().find(|(of, _)| *of == index);
        let changed = other.adapted.iter().find(|(of, _)| *of == index);
        let there = match (left, changed) {
            (Some((_, why)), _) => t!("Left out: {why}.", why),
            (_, Some((_, action))) => t!(
                "In {system}: {fault}",
                system = other.title,
                fault = sentence(action, &other.scenario, None, false).text
            ),
            _ => continue,
        };
        let text = sentence(&action.unbound(), &view.scenario, None, false).text;
        items.push(html! { <li key={index.to_string()}>{ text }{ " " }<span class="why">{ there }</span></li> });
    }
    html! { <ul class="counterparts" hidden={items.is_empty()}>{ for items }</ul> }
}

/// Lists a run's violated properties in a sentence.
fn violations((run, present): (&str, &Present)) -> String {
    match violated_titles(present).as_slice() {
        [] => t!("{run} violates no property.", run),
        some => t!("{run} violates {properties}.", run, properties = list(some)),
    }
}

/// Message counts by kind, if the two systems differ.
fn message_breakdown(runs: [(&str, &Present); 2]) -> Html {
    let part = |(run, present): (&str, &Present)| {
        let kinds = present.kinds.iter().zip(&present.stats.sent);
        let kinds = kinds.filter(|(_, sent)| **sent > 0);
        let kinds: Vec<String> = kinds
            .map(|(kind, sent)| format!("{sent}\u{a0}×\u{a0}{}", t(kind.title)))
            .collect();
        let messages = list(&kinds);
        let sent = (!kinds.is_empty()).then(|| t!("{run} has sent {messages}.", run, messages));
        let overhead = Comparable::of(present.spec).overhead;
        let overhead = (!overhead.is_empty()).then(|| t(overhead));
        html! { <p>{ sent }{ " " }{ overhead }</p> }
    };
    let differ = runs[0].1.spec != runs[1].1.spec;
    html! { <div class="counted">{ for runs.into_iter().filter(|_| differ).map(part) }</div> }
}

fn compare_runs(view: &View, other: &ComparisonRun) -> (String, Difference) {
    let now = view.present.now.max(other.present.now);
    let (result, mut difference) = view.reader.event_log(|mine| {
        other.reader.event_log(|theirs| {
            let here = ComparedRun {
                scenario: &view.scenario,
                event_log: mine,
            };
            let there = ComparedRun {
                scenario: &other.scenario,
                event_log: theirs,
            };
            let result = summarize(&other.title, [here, there], now);
            (result, difference(here, there, now))
        })
    });
    let both =
        [&view.present, &other.present].map(|present| match violated_titles(present).join(", ") {
            none if none.is_empty() => t!("none violated").into(),
            names => names,
        });
    difference
        .rows
        .push((t!("Violated properties").into(), both));
    (result, difference)
}

/// The button that seeks to the first difference.
fn divergence_button(context: &PageContext, difference: &Difference) -> Html {
    let Some((_, at)) = difference.first else {
        return html! {};
    };
    let onclick = context.on(Navigation::Seek(at));
    let at = decimal(at.ms(), 1);
    html! { <button type="button" class="button" {onclick}>{ t!("Go to the first difference, at {at} ms", at) }</button> }
}

/// The table as a CSV data URL.
fn csv_url(titles: &[&str; 2], difference: &Difference) -> String {
    let cell = |text: &str| format!("\"{}\"", inert(text).replace('"', "\"\""));
    let mut lines = vec![format!(",{},{}", cell(titles[0]), cell(titles[1]))];
    let row = |(name, [here, there]): &(String, [String; 2])| {
        format!("{},{},{}", cell(name), cell(here), cell(there))
    };
    lines.extend(difference.rows.iter().map(row));
    let text = js_sys::encode_uri_component(&lines.join("\r\n"));
    format!("data:text/csv;charset=utf-8,{}", String::from(text))
}
