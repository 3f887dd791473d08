//! The grid of the bound map, with a cell for each number of servers (n) and of traitors (f).
//!
//! The grid is an HTML table of buttons. The theoretical bound is drawn as a line along the borders
//! of the cells. Pointing at a cell, or moving to it with the arrow keys, shows its details below
//! the grid, and a click plays its run.

use super::mark::{legend, sign};
use super::reading::reading;
use crate::browser::window;
use quorumscope_engine::t;
use quorumscope_model::bound_map::{Mark, Survey, short_number};
use quorumscope_systems::bound_map::{Cell, Cost, Measurement};
use wasm_bindgen::JsCast;
use web_sys::HtmlElement;
use yew::prelude::*;

#[derive(PartialEq, Properties)]
pub(super) struct Props {
    pub(super) survey: Survey,
    /// The n and f of the run on the stage.
    pub(super) current: Cell,
    /// The cost that the tolerated cells show in place of their sign.
    pub(super) cost: Option<Cost>,
    /// Whether n runs downwards and f to the right, which suits a narrow screen.
    pub(super) upright: bool,
    pub(super) play: Callback<Cell>,
}

/// The grid, followed by the details of the selected cell and the legend.
#[component]
pub(super) fn Grid(props: &Props) -> Html {
    let Props {
        survey, current, ..
    } = props;
    let pointed = use_state_eq(|| None::<Cell>);
    // The details show the cell of the run on the stage, until the pointer or the focus chooses
    // another cell.
    use_effect_with(*current, {
        let pointed = pointed.setter();
        move |_| pointed.set(None)
    });
    let corner = Cell {
        n: *survey.map.sizes().start(),
        f: 0,
    };
    let selected = Some(pointed.unwrap_or(*current)).filter(|cell| survey.has(*cell));
    let selected = selected.unwrap_or(corner);
    let on_point = Callback::from(move |cell| pointed.set(Some(cell)));
    let mut titles = survey.axis_titles();
    if props.upright {
        titles.reverse();
    }
    let [across, down] = titles;
    html! {
        <>
            <p class="map-subject">{ survey.subject(props.cost) }</p>
            <div class={classes!("map-plot", props.upright.then_some("upright"))}>
                <span class="map-across">{ across }</span>
                <span class="map-down">{ down }</span>
                <table role="grid" aria-label={t!("Outcomes by n and f")}>
                    <tbody>{ rows(props, selected, &on_point) }</tbody>
                </table>
            </div>
            { reading(survey, selected, props.cost) }
            { legend(survey, *current) }
        </>
    }
}

/// Renders the rows of cells, and the row of column headers on the side where the axes meet.
fn rows(props: &Props, selected: Cell, point: &Callback<Cell>) -> Html {
    let sizes: Vec<u16> = props.survey.map.sizes().collect();
    let traitors = props.survey.map.traitors();
    // Unless the grid is upright, f grows upwards, so the rows are reversed.
    let (columns, rows): (Vec<u16>, Vec<u16>) = if props.upright {
        (traitors.collect(), sizes)
    } else {
        (sizes, traitors.rev().collect())
    };
    let row = |row: &u16| {
        let place = |column: &u16| {
            if props.upright {
                Cell {
                    n: *row,
                    f: *column,
                }
            } else {
                Cell {
                    n: *column,
                    f: *row,
                }
            }
        };
        let cells = columns.iter().map(place);
        html! { <tr><th scope="row">{ row }</th>{ for cells.map(|cell| square(props, cell, selected, point)) }</tr> }
    };
    let header = |column: &u16| html! { <th scope="col">{ column }</th> };
    let headers = html! { <tr><td></td>{ for columns.iter().map(header) }</tr> };
    let rows: Html = rows.iter().map(row).collect();
    if props.upright {
        html! { <>{ headers }{ rows }</> }
    } else {
        html! { <>{ rows }{ headers }</> }
    }
}

fn id(cell: Cell) -> String {
    format!("map-{}-{}", cell.n, cell.f)
}

/// Renders a cell. Cells that are just within the bound draw the bound's line on their outer edges.
fn square(props: &Props, cell: Cell, selected: Cell, point: &Callback<Cell>) -> Html {
    let survey = &props.survey;
    let Cell { n, f } = cell;
    if !survey.has(cell) {
        return html! { <td></td> };
    }
    let borders = |other| survey.is_at_bound(cell, other);
    let edges = classes!(
        borders(Cell { n, f: f + 1 }).then_some("last-f"),
        borders(Cell { n: n - 1, f }).then_some("first-n")
    );
    let worst = survey.worst(cell);
    let is_unplayable = worst.is_none_or(|run| matches!(run.measurement, Measurement::Rejected));
    let mark = worst.map(|run| run.mark());
    let contents = match worst.and_then(|run| run.cost(props.cost?)) {
        Some(value) => html! { <b>{ short_number(value) }</b> },
        None => mark.map_or_default(sign),
    };
    let onkeydown = {
        let survey = survey.clone();
        let upright = props.upright;
        move |event: KeyboardEvent| {
            if let Some(next) = neighbour(&survey, cell, &event.key(), upright) {
                event.prevent_default();
                focus(next);
            }
        }
    };
    html! {
        <td class={edges}>
            <button type="button" id={id(cell)} data-mark={mark.map(Mark::name)} tabindex={if cell == selected { "0" } else { "-1" }}
                aria-label={survey.label(cell, props.cost)} aria-describedby={(cell == selected).then_some("map-attacks")}
                aria-current={(cell == props.current).then_some("true")} aria-disabled={is_unplayable.to_string()}
                onclick={props.play.reform(move |_| cell)} onfocus={point.reform(move |_| cell)}
                onpointermove={point.reform(move |_| cell)} {onkeydown}>
                { contents }
            </button>
        </td>
    }
}

/// Returns the cell to which `key` moves the focus, or `None` if `key` is not a navigation key. At
/// the edge of the map, the focus stays on `from`.
fn neighbour(survey: &Survey, from: Cell, key: &str, upright: bool) -> Option<Cell> {
    // Home and End keep stepping until the edge of the map.
    let (right, down, steps) = match key {
        "ArrowLeft" => (-1, 0, 1),
        "ArrowRight" => (1, 0, 1),
        "ArrowUp" => (0, -1, 1),
        "ArrowDown" => (0, 1, 1),
        "Home" => (-1, 0, usize::MAX),
        "End" => (1, 0, usize::MAX),
        _ => return None,
    };
    // Convert the direction on the screen to steps in n and f.
    let (n_step, f_step) = if upright {
        (down, right)
    } else {
        (right, -down)
    };
    let next = |cell: &Cell| {
        let n = cell.n.checked_add_signed(n_step)?;
        let f = cell.f.checked_add_signed(f_step)?;
        Some(Cell { n, f }).filter(|cell| survey.has(*cell))
    };
    let cells_ahead = std::iter::successors(next(&from), next);
    cells_ahead.take(steps).last().or(Some(from))
}

fn focus(cell: Cell) -> Option<()> {
    let button = window::document()?.get_element_by_id(&id(cell))?;
    button.dyn_into::<HtmlElement>().ok()?.focus().ok()
}
