//! The interactive chart of a sweep.
//!
//! The chart is an SVG that is drawn again to fit its element. The pointer or the arrow keys select
//! a data point, which is then described in a line below the chart. A click or Enter opens the
//! point's run.

use super::{ShownSweep, cell_name, table};
use quorumscope_engine::t;
use quorumscope_export::sweep::{Drawing, Figure, shown as with_unit};
use std::rc::Rc;
use wasm_bindgen::JsCast;
use wasm_bindgen::closure::Closure;
use web_sys::{Element, ResizeObserver};
use yew::prelude::*;

/// The smallest size at which the chart is drawn, in pixels.
const MIN_SIZE: (f64, f64) = (240.0, 180.0);
/// The weight of horizontal over vertical distance when finding a line chart's point nearest the
/// pointer.
const X_WEIGHT: f64 = 1000.0;
/// The cursor's outline as a relative SVG path: around a point of a line chart, and around a number
/// of a heat map.
const AROUND_POINT: &str = "m-9 0a9 9 0 1 0 18 0a9 9 0 1 0-18 0";
const AROUND_NUMBER: &str = "m-10-10a10 10 0 0 0 0 20h20a10 10 0 0 0 0-20z";

#[derive(PartialEq, Properties)]
pub(super) struct Props {
    pub(super) shown: Rc<ShownSweep>,
    pub(super) selected: UseStateHandle<Option<usize>>,
    /// Whether results are still arriving. Screen readers then do not announce the selected point's
    /// value.
    pub(super) is_busy: bool,
    /// Whether the chart is shown outside the sweep's dialog.
    #[prop_or_default]
    pub(super) is_inline: bool,
}

/// Returns the size of an element, but at least `MIN_SIZE`. The component renders again when the
/// size changes.
#[hook]
pub(super) fn use_size(node: NodeRef) -> (f64, f64) {
    let size = use_state_eq(|| (0, 0));
    use_effect_with((), {
        let size = size.clone();
        move |()| {
            let element = node.cast::<Element>();
            let measure = Closure::<dyn FnMut()>::new(move || {
                if let Some(element) = node.cast::<Element>() {
                    size.set((element.client_width(), element.client_height()));
                }
            });
            let observer = ResizeObserver::new(measure.as_ref().unchecked_ref()).ok();
            if let Some((observer, element)) = observer.as_ref().zip(element) {
                observer.observe(&element);
            }
            move || {
                observer.inspect(ResizeObserver::disconnect);
                drop(measure);
            }
        }
    });
    (
        f64::from(size.0).max(MIN_SIZE.0),
        f64::from(size.1).max(MIN_SIZE.1),
    )
}

#[component]
pub(super) fn Chart(props: &Props) -> Html {
    let shown = &props.shown;
    let node = use_node_ref();
    let mut figure = shown.figure();
    (figure.size, figure.themed) = (use_size(node.clone()), true);
    let (drawing, id) = if props.is_inline {
        (draw_unmarked(figure), "plot-reading")
    } else {
        (figure.draw(), "sweep-reading")
    };
    let selected = props.selected.filter(|cell| *cell < shown.points.len());
    // The cursor is an outline around the selected point.
    let cursor = selected.and_then(|cell| drawing.places.get(cell));
    let outline = if figure.is_heat_map() {
        AROUND_NUMBER
    } else {
        AROUND_POINT
    };
    let cursor = cursor.map(|(x, y)| format!("M{x:.1} {y:.1}{outline}"));
    let places = drawing.places;
    let x_weight = if figure.is_heat_map() { 1.0 } else { X_WEIGHT };
    // Select the point that is nearest to the pointer.
    let select: Callback<(i32, i32), Option<usize>> = Callback::from({
        let node = node.clone();
        let selected = props.selected.clone();
        move |(x, y): (i32, i32)| {
            let frame = node.cast::<Element>()?.get_bounding_client_rect();
            let (x, y) = (f64::from(x) - frame.left(), f64::from(y) - frame.top());
            let distance = |cell: &usize| {
                ((places[*cell].0 - x) * x_weight).abs() + (places[*cell].1 - y).abs()
            };
            let nearest = (0..places.len()).min_by(|a, b| distance(a).total_cmp(&distance(b)));
            selected.set(nearest);
            nearest
        }
    });
    let onpointermove = Callback::from({
        let select = select.clone();
        move |event: PointerEvent| {
            select.emit((event.client_x(), event.client_y()));
        }
    });
    let onclick = Callback::from({
        let shown = Rc::clone(shown);
        move |event: MouseEvent| {
            open(
                &shown,
                select.emit((event.client_x(), event.client_y())),
                false,
            );
        }
    });
    let reading = selected.map_or_else(|| hint(shown).into(), |cell| reading(shown, cell));
    html! {
        <>
            <div ref={node} class="sweep-chart" role="application" tabindex="0" aria-label={figure.title()}
                aria-describedby={id} {onpointermove} {onclick} onkeydown={keys(props)}>
                <div>{ Html::from_html_unchecked(drawing.svg.into()) }</div>
                <svg class="sweep-cursor" aria-hidden="true"><path d={cursor} /></svg>
            </div>
            <p {id} class="sweep-reading" aria-live={if props.is_busy { "off" } else { "polite" }}>{ reading }</p>
        </>
    }
}

/// Draws the figure without the marks for violations, which would look like another series in a
/// small chart.
fn draw_unmarked(figure: Figure<'_>) -> Drawing {
    let mut points = figure.points.to_vec();
    points.iter_mut().for_each(|point| point.violating = 0);
    let mut unmarked = figure;
    unmarked.points = &points;
    unmarked.draw()
}

fn hint(shown: &ShownSweep) -> &'static str {
    match shown.open {
        Some(_) => t!(
            "Point at the chart or use the arrow keys to read it. A click or Enter opens the run of a point."
        ),
        None => t!("Point at the chart or use the arrow keys to read it."),
    }
}

/// Opens the representative run of a data point or, with `violating`, its first run that violates a
/// property, if any.
fn open(shown: &ShownSweep, cell: Option<usize>, violating: bool) {
    let point = cell.and_then(|cell| shown.points.get(cell));
    let run = point.and_then(|point| point.violating_run.filter(|_| violating).or(point.run));
    if let Some((run, open)) = run.zip(shown.open.as_ref()) {
        open.emit(run);
    }
}

/// Returns the chart's key handler. Left and right move along the first varied field, and up and
/// down along the second.
fn keys(props: &Props) -> Callback<KeyboardEvent> {
    let shown = Rc::clone(&props.shown);
    let selected = props.selected.clone();
    Callback::from(move |event: KeyboardEvent| {
        let rows = shown
            .sweep()
            .varied()
            .get(1)
            .map_or(1, |varied| varied.values.len());
        let last = (shown.points.len() / rows).saturating_sub(1);
        // The points are stored column by column.
        let (column, row) = selected.map_or((0, 0), |cell| (cell / rows, cell % rows));
        // With nothing selected, the first key press selects the first point instead of moving past
        // it.
        let step = usize::from(selected.is_some());
        let (column, row) = match &*event.key() {
            "ArrowRight" => (column + step, row),
            "ArrowLeft" => (column.saturating_sub(1), row),
            "ArrowUp" => (column, row + step),
            "ArrowDown" => (column, row.saturating_sub(1)),
            "Home" => (0, row),
            "End" => (last, row),
            "Enter" => {
                open(&shown, *selected, event.shift_key());
                (column, row)
            }
            _ => return,
        };
        event.prevent_default();
        selected.set(Some(column.min(last) * rows + row.min(rows - 1)));
    })
}

/// Describes a data point.
fn reading(shown: &ShownSweep, cell: usize) -> String {
    let point = &shown.points[cell];
    let unit = shown.plan.metric.unit;
    let text = |value| with_unit(unit, value);
    let mut parts = vec![format!("{}.", cell_name(shown.sweep(), cell as u64))];
    if let Some((value, [low, high])) = point.value.zip(point.band) {
        let value = text(value);
        let low = text(low);
        let high = text(high);
        parts.push(t!(
            "Median {value}, band from {low} to {high}.",
            value,
            low,
            high
        ));
    }
    parts.extend(
        point
            .theory
            .map(|predicted| t!("Closed form: {value}.", value = text(predicted))),
    );
    if let Some((value, formula)) = point.second_theory {
        parts.push(format!("{formula}: {}.", text(value)));
    }
    parts.extend(table::remarks(point));
    if point.runs > 0 {
        let violating = point.violating;
        let runs = point.runs;
        parts.push(t!(
            "Runs with a violation: {violating} of {runs}.",
            violating,
            runs
        ));
    }
    if shown.open.is_some() && point.violating > 0 && point.violating_run != point.run {
        parts.push(t!("Shift+Enter opens one of them.").into());
    }
    parts.join(" ")
}
