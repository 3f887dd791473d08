//! The grid of cells with the line of the bound, and the movement of the pointer and focus in it.

use super::mark::{Mark, legend};
use super::reading::{label, reading};
use super::survey::Survey;
use crate::browser::window;
use quorumscope_engine::t;
use quorumscope_systems::bound_map::{Cell, MAX_TRAITORS, Measurement};
use wasm_bindgen::JsCast;
use web_sys::HtmlElement;
use yew::prelude::*;

#[derive(PartialEq, Properties)]
pub(super) struct Props {
    pub(super) survey: Survey,
    /// The n and f of the run on the stage.
    pub(super) current: Cell,
    /// Whether n runs downwards and f to the right, which suits a narrow screen.
    pub(super) upright: bool,
    pub(super) play: Callback<Cell>,
}

/// The map, with the reading of one cell and the legend.
#[component]
pub(super) fn Grid(props: &Props) -> Html {
    let Props {
        survey, current, ..
    } = props;
    let pointed = use_state_eq(|| None::<Cell>);
    let corner = Cell {
        n: *survey.map.sizes().start(),
        f: 0,
    };
    let selected = Some(pointed.unwrap_or(*current)).filter(|it| survey.has(*it));
    let selected = selected.unwrap_or(corner);
    let point = Callback::from(move |cell| pointed.set(Some(cell)));
    let servers = format!("{}, n", t(survey.map.scenario().spec.roles[0].title));
    let mut titles = [servers, t!("Traitors, f").into()];
    if props.upright {
        titles.reverse();
    }
    let [across, down] = titles;
    html! {
        <>
            <div class={classes!("map-plot", props.upright.then_some("upright"))}>
                <span class="map-across">{ across }</span>
                <span class="map-down">{ down }</span>
                <table role="grid" aria-label={t!("Outcomes by n and f")}>
                    <tbody>{ rows(props, selected, &point) }</tbody>
                </table>
            </div>
            { reading(survey, selected) }
            { legend(survey, *current) }
        </>
    }
}

/// The rows of cells, and the row of column headers on the side where the axes meet.
fn rows(props: &Props, selected: Cell, point: &Callback<Cell>) -> Html {
    let sizes: Vec<u16> = props.survey.map.sizes().collect();
    let (columns, rows): (Vec<u16>, Vec<u16>) = match props.upright {
        true => ((0..=MAX_TRAITORS).collect(), sizes),
        false => (sizes, (0..=MAX_TRAITORS).rev().collect()),
    };
    let row = |row: &u16| {
        let place = |column: &u16| match props.upright {
            true => Cell {
                n: *row,
                f: *column,
            },
            false => Cell {
                n: *column,
                f: *row,
            },
        };
        let cells = columns.iter().map(place);
        html! { <tr><th scope="row">{ row }</th>{ for cells.map(|it| square(props, it, selected, point)) }</tr> }
    };
    let header = |column: &u16| html! { <th scope="col">{ column }</th> };
    let headers = html! { <tr><td></td>{ for columns.iter().map(header) }</tr> };
    let rows: Html = rows.iter().map(row).collect();
    match props.upright {
        true => html! { <>{ headers }{ rows }</> },
        false => html! { <>{ rows }{ headers }</> },
    }
}

fn id(cell: Cell) -> String {
    format!("map-{}-{}", cell.n, cell.f)
}

/// One cell. Those that are just within the bound carry its line on their outer edges.
fn square(props: &Props, cell: Cell, selected: Cell, point: &Callback<Cell>) -> Html {
    let (survey, Cell { n, f }) = (&props.survey, cell);
    if !survey.has(cell) {
        return html! { <td></td> };
    }
    let borders = |other| survey.is_within_bound(cell) && !survey.is_within_bound(other);
    let edges = classes!(
        borders(Cell { n, f: f + 1 }).then_some("last-f"),
        borders(Cell { n: n - 1, f }).then_some("first-n")
    );
    let worst = survey.worst(cell).map(|(_, measurement)| measurement);
    let is_idle = matches!(worst, None | Some(Measurement::Rejected));
    let mark = worst.map(Mark::of);
    let onkeydown = {
        let (survey, upright) = (survey.clone(), props.upright);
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
                aria-label={label(survey, cell)} aria-describedby={(cell == selected).then_some("map-attacks")}
                aria-current={(cell == props.current).then_some("true")} aria-disabled={is_idle.to_string()}
                onclick={props.play.reform(move |_| cell)} onfocus={point.reform(move |_| cell)}
                onpointermove={point.reform(move |_| cell)} {onkeydown}>
                { mark.map(Mark::sign) }
            </button>
        </td>
    }
}

/// The cell that a key leads to, which at the edge is the same one; `None` for any other key.
fn neighbour(survey: &Survey, from: Cell, key: &str, upright: bool) -> Option<Cell> {
    let (right, down, steps) = match key {
        "ArrowLeft" => (-1, 0, 1),
        "ArrowRight" => (1, 0, 1),
        "ArrowUp" => (0, -1, 1),
        "ArrowDown" => (0, 1, 1),
        "Home" => (-1, 0, usize::MAX),
        "End" => (1, 0, usize::MAX),
        _ => return None,
    };
    let (more_n, more_f) = if upright {
        (down, right)
    } else {
        (right, -down)
    };
    let next = |cell: &Cell| {
        let n = cell.n.checked_add_signed(more_n)?;
        let f = cell.f.checked_add_signed(more_f)?;
        Some(Cell { n, f }).filter(|it| survey.has(*it))
    };
    let way = std::iter::successors(next(&from), next);
    way.take(steps).last().or(Some(from))
}

fn focus(cell: Cell) -> Option<()> {
    let button = window::document()?.get_element_by_id(&id(cell))?;
    button.dyn_into::<HtmlElement>().ok()?.focus().ok()
}
