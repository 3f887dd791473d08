//! The charts below the stage, with their captions, controls and tables.
//!
//! A chart is painted on a canvas by `painter`. This module renders the HTML around the canvas,
//! which includes a table of the same data and the keyboard handling for the chart's cursor.

mod painter;

use crate::browser::theme::Theme;
use crate::features::{Feature, Slot};
use crate::widgets::{NumberField, PageContext, second_run};
use quorumscope_engine::base::time::Span;
use quorumscope_engine::declarations::chart::{Chart, ChartSource, ChartTable, Plot};
use quorumscope_engine::model::parameter::Value;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::t;
use quorumscope_engine::text::language::numeral;
use quorumscope_model::action::{Action, Edit, UiAction};
use quorumscope_model::edit::number;
use quorumscope_model::state::features::charts::Charts;
use quorumscope_model::state::{Controller, State};
use quorumscope_model::ui::BottomPanel;
use quorumscope_scene::chart::is_world_map;
use quorumscope_session::visibility::Fact;
use std::rc::Rc;
use yew::prelude::*;

pub(super) struct Entry;

impl Feature for Entry {
    fn controller(&self) -> Option<&'static dyn Controller> {
        Some(&Charts)
    }

    fn view(&self, slot: Slot, context: &PageContext) -> Option<Html> {
        (slot == Slot::Bottom).then(|| charts(context))
    }

    fn paint(&self, state: &mut State, theme: &Rc<Theme>) {
        painter::paint(state, theme);
    }
}

/// The table's row limit; exports have all rows.
const MAX_ROWS: usize = 300;

/// Renders the caption, controls and data table of the open chart, or says why the chart is hidden.
fn chart_text(context: &PageContext) -> Html {
    let Some((chart, plot)) = context.view.chart().zip(context.view.plot.as_ref()) else {
        if context.view.ui.visibility().chart_awaits_answer() {
            return html! { <p class="asks">{ t!("This chart is shown after you answer.") }</p> };
        }
        if context.view.ui.allows(Fact::GlobalState) {
            // The system's charts are still being fetched.
            return Html::default();
        }
        return html! { <p class="asks">{ t!("Charts show global state, which no node knows. They are hidden while you see one node's \
        local knowledge.") }</p> };
    };
    let reading = context
        .view
        .ui
        .bottom
        .cursor
        .and_then(|cursor| plot.read(cursor));
    // When a lesson compares two runs, the caption names this chart's run.
    let study = context.view.ui.place.study.as_ref();
    let study = study.filter(|_| context.view.comparison.is_some());
    let caption = study.map_or(t(chart.question), |study| &study.runs.labels[0]);
    html! {
        <>
            <p class="asks">
                <b>{ caption.to_owned() }</b>{ " " }
                <span hidden={reading.is_some()}>{ plot.caption.as_str() }</span>
                <output aria-live="polite">{ reading }</output>
            </p>
            { reveal_toggle(context, chart) }
            { parameter_field(context, chart) }
            <AsTable plot={Rc::clone(plot)} />
        </>
    }
}

/// Renders the toggle that reveals Byzantine nodes in a chart of one node's knowledge.
fn reveal_toggle(context: &PageContext, chart: &Chart) -> Html {
    let is_revealed = context.view.ui.bottom.revealed;
    let is_of_one_node = matches!(chart.plot, ChartSource::Picked(_));
    let toggle = context.on(UiAction::Reveal(!is_revealed));
    html! {
        <button type="button" class="button bare" aria-pressed={is_revealed.to_string()} hidden={!is_of_one_node} onclick={toggle}>{ t!("Show Byzantine nodes") }</button>
    }
}

/// Renders a field for the setting that a sweep chart lets the user adjust, if there is one.
fn parameter_field(context: &PageContext, chart: &Chart) -> Html {
    let scenario = &context.view.scenario;
    let control = match chart.plot {
        ChartSource::Sweep(sweep) if !context.view.ui.mode.locked => sweep.adjustable,
        _ => None,
    };
    let Some(control) = control else {
        return Html::default();
    };
    let mut parameters = scenario.spec.parameters.iter();
    let label = parameters.find(|parameter| parameter.name == control.parameter);
    let label = t(label.map_or(control.parameter, |parameter| parameter.title));
    let [min, reach] = (control.range)(scenario).map(|span| span.ms().floor());
    let change = context.act.reform(move |ms: f64| {
        let change = move |scenario: &Scenario| {
            let span = Value::Span(Span((ms * 1000.0).round() as u64));
            let settings = (scenario.spec).with(&scenario.settings, control.parameter, Some(span));
            Scenario {
                settings,
                ..scenario.clone()
            }
        };
        Action::Edit(Edit::standalone(change).grouped("chart-turn"))
    });
    let value = scenario
        .settings
        .span(control.parameter)
        .unwrap_or_default()
        .ms();
    html! {
        <div class="turn">
            <NumberField id="chart-turn" {label} unit="ms" {value} {min} max=1e6 {reach} {change} leave={context.on(UiAction::LeaveField)} />
        </div>
    }
}

/// Returns a handler that moves the chart's cursor with the arrow keys, and removes it with Escape.
fn on_key(context: &PageContext) -> Callback<KeyboardEvent> {
    let act = context.act.clone();
    let old_cursor = context.view.ui.bottom.cursor;
    let (columns, rows) = context
        .view
        .plot
        .as_ref()
        .map_or((1, 1), |plot| plot.places());
    Callback::from(move |event: KeyboardEvent| {
        let (step_x, step_y) = match event.key().as_str() {
            "ArrowLeft" => (-1.0, 0.0),
            "ArrowRight" => (1.0, 0.0),
            "ArrowUp" => (0.0, -1.0),
            "ArrowDown" => (0.0, 1.0),
            "Escape" if old_cursor.is_some() => {
                event.prevent_default();
                return act.emit(Action::Ui(UiAction::ChartCursor(None)));
            }
            _ => return,
        };
        event.prevent_default();
        event.stop_propagation();
        // The cursor's coordinates are fractions of the plot. Move to the centre of the
        // neighbouring column or row.
        let next = |current: f64, step: f64, count: usize| {
            let count = count as f64;
            (((current * count).floor() + step).clamp(0.0, count - 1.0) + 0.5) / count
        };
        let cursor = match old_cursor {
            Some((old_x, old_y)) => (next(old_x, step_x, columns), next(old_y, step_y, rows)),
            None => (0.5 / columns as f64, 0.5 / rows as f64),
        };
        act.emit(Action::Ui(UiAction::ChartCursor(Some(cursor))));
    })
}

#[derive(Clone, PartialEq, Properties)]
struct AsTableProps {
    plot: Rc<Plot>,
}

/// The chart's data as a table, built only while expanded.
#[component]
fn AsTable(props: &AsTableProps) -> Html {
    let open = use_state(|| false);
    let toggle = {
        let open = open.clone();
        Callback::from(move |event: MouseEvent| {
            event.prevent_default();
            open.set(!*open);
        })
    };
    let table = open.then(|| table(&props.plot.table()));
    html! {
        <details class="as-table" open={*open}>
            <summary onclick={toggle}>{ t!("As a table") }</summary>
            <div class="rows" tabindex="0" role="region" aria-label={t!("The chart as a table")}>{ table }</div>
        </details>
    }
}

fn table(table: &ChartTable) -> Html {
    // Localise the numbers, which the table holds in the export format.
    let cell = |cell: &String| match number::parse_decimal(cell) {
        Some(_) => numeral(cell),
        None => cell.clone(),
    };
    let row = |row: &Vec<String>| {
        let row: Vec<String> = row.iter().map(cell).collect();
        let (first, rest) = row
            .split_first()
            .map_or(("", &[][..]), |(first, rest)| (first.as_str(), rest));
        html! { <tr><th scope="row">{ first }</th>{ for rest.iter().map(|cell| html! { <td>{ cell }</td> }) }</tr> }
    };
    let omitted_rows = table.rows.len().saturating_sub(MAX_ROWS);
    html! {
        <>
            <table>
                <thead><tr>{ for table.head.iter().map(|name| html! { <th scope="col">{ name }</th> }) }</tr></thead>
                <tbody>{ for table.rows.iter().take(MAX_ROWS).map(row) }</tbody>
            </table>
            <p hidden={omitted_rows == 0}>{ t!("And {left} more rows: export them all under Files.", left = omitted_rows) }</p>
        </>
    }
}

/// Renders the open chart with its caption, and the same chart for a lesson's second run.
fn charts(context: &PageContext) -> Html {
    let view = &context.view;
    let [first, second] = painter::canvases();
    let is_open = matches!(view.ui.bottom.panel, BottomPanel::Chart(_));
    let description = view.plot.as_ref().map(|plot| plot.caption.clone());
    let second = view.comparison.as_ref().and_then(|run| {
        Some(second_run::picture(
            run,
            second,
            run.plot.as_ref()?.caption.clone(),
        ))
    });
    let first = html! {
        <div class={classes!("chart", context.view.plot.as_deref().is_some_and(is_world_map).then_some("world"))} hidden={!is_open}>
            <div class="words">if is_open { { chart_text(context) } }</div>
            <canvas ref={first} data-picture="chart" tabindex="0" onkeydown={on_key(context)} role="img" aria-label={description}></canvas>
        </div>
    };
    second_run::after(first, second)
}
