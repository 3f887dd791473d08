//! The rows of the table of failure models.
//!
//! Each row has a picture of what the witness, an observing node, hears under that failure: a time
//! axis with a tick for each message.

use quorumscope_engine::t;
use quorumscope_model::action::{Action, Change, Navigation, UiAction};
use quorumscope_model::failure_table::{Cell, FailureTable, Row, TableLine};
use quorumscope_model::ui::PageRegion;
use std::fmt::Write;
use std::rc::Rc;
use yew::prelude::*;

/// The width of a picture, in its own units.
const WIDTH: f32 = 1000.0;

#[derive(Properties)]
pub(super) struct GridProps {
    pub(super) table: Rc<FailureTable>,
    /// The row whose run is on the stage.
    pub(super) playing: Option<usize>,
    pub(super) can_play: bool,
    pub(super) act: Callback<Action>,
}

// Playback renders the page ten times a second without changing the table, so these props are
// compared cheaply.
impl PartialEq for GridProps {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.table, &other.table)
            && (self.playing, self.can_play) == (other.playing, other.can_play)
    }
}

/// The table. ARIA roles are given explicitly, because a narrow panel lays the rows out as CSS
/// grids, which would drop the implicit roles.
#[component]
pub(super) fn Grid(props: &GridProps) -> Html {
    let table = &props.table;
    let [from, to] = table.axis();
    let lines = table.lines();
    // Each heading begins a new group.
    let groups = lines.chunk_by(|_, next| matches!(next, TableLine::Row(_)));
    let line = |line: &TableLine<'_>| match line {
        TableLine::Row(shown) => row(props, shown),
        TableLine::Heading(group) => html! {
            <tr role="row" class="failure-group"><th role="rowheader" scope="rowgroup" colspan={(table.columns.len() + 2).to_string()}>{ group.title() }</th></tr>
        },
    };
    html! {
        <table role="table" aria-label={t!("Failure models")} style={format!("--columns:{}", table.columns.len())}>
            <thead role="rowgroup"><tr role="row">
                <th role="columnheader" scope="col" class="model">{ table.subject() }</th>
                <th role="columnheader" scope="col" class="heard">{ table.hearing() }{ " " }<small>{ format!("{from} – {to}") }</small></th>
                { for table.columns.iter().map(|column| html! { <th role="columnheader" scope="col">{ column }</th> }) }
            </tr></thead>
            { for groups.map(|lines| html! { <tbody role="rowgroup">{ for lines.iter().map(line) }</tbody> }) }
        </table>
    }
}

/// Renders the row of a failure model. A click anywhere on the row plays its run.
fn row(props: &GridProps, row: &Row) -> Html {
    let table = &props.table;
    let is_playing = props
        .playing
        .is_some_and(|index| table.rows[index].class == row.class);
    let act = props.act.clone();
    // A click on the row's button bubbles up to this handler too.
    let onclick = row
        .scenario
        .clone()
        .filter(|_| props.can_play)
        .map(|scenario| {
            Callback::from(move |_: MouseEvent| {
                if is_playing {
                    act.emit(Navigation::Restart.into());
                }
                act.emit(Change::Watch(Rc::clone(&scenario)).into());
                act.emit(UiAction::ScrollTo(PageRegion::Stage).into());
            })
        });
    let is_inert = onclick.is_none();
    html! {
        <tr role="row" data-failure={row.class.name()} class={classes!(is_playing.then_some("playing"), (!is_inert).then_some("playable"))} {onclick}>
            <th role="rowheader" scope="row" class="model">
                <button type="button" aria-disabled={is_inert.to_string()} aria-current={is_playing.then_some("true")} title={row.class.definition()}>
                    <b>{ row.class.title() }</b>{ " " }<small>{ &row.fault }</small>
                </button>
            </th>
            <td role="cell" class="heard">{ picture(table, row) }<span class="visually-hidden">{ table.heard_in(row) }</span></td>
            { for row.cells.iter().map(result) }
        </tr>
    }
}

fn result(cell: &Cell) -> Html {
    let look = cell.look();
    html! {
        <td role="cell" class="result" data-tone={look.class} title={cell.story.clone()}>
            <i role="img" aria-label={cell.meaning()}>{ look.icon }</i>
            { for cell.words.split_inclusive("; ").map(|clause| html! { <>{ " " }<span>{ clause.trim_end() }</span></> }) }
        </td>
    }
}

/// Draws what the witness hears in a row's run. Messages from a traitor get longer ticks, and a
/// band marks the stretch in which the failure looks like a crash.
fn picture(table: &FailureTable, row: &Row) -> Html {
    let x = |at| (table.place(at) * WIDTH) as u32;
    // The picture is 24 units high. `stroke` gives a tick's top and its length, as SVG path data.
    let ticks = |is_from_traitor: bool, stroke: &str| {
        let mut path = String::new();
        for heard in row
            .heard
            .iter()
            .filter(|heard| heard.is_from_traitor == is_from_traitor)
        {
            let _ = write!(path, "M{} {stroke}", x(heard.at));
        }
        path
    };
    let crash_like_stretch = table.same.as_ref().filter(|_| row.is_like_crash);
    let band = crash_like_stretch.map(|stretch| {
        format!(
            "M{} 0H{}V24H{}z",
            x(stretch.start),
            x(stretch.end),
            x(stretch.start)
        )
    });
    let line = row
        .scenario
        .as_ref()
        .map(|_| format!("M0 12H{}", WIDTH as u32));
    html! {
        <svg viewBox={format!("0 0 {} 24", WIDTH as u32)} preserveAspectRatio="none" aria-hidden="true">
            <path class="same" d={band} />
            <path class="line" d={line} />
            <path class="onset" d={format!("M{} 0V24", x(table.at))} />
            <path class="message" d={ticks(false, "7v10")} />
            <path class="treason" d={ticks(true, "2v20")} />
        </svg>
    }
}
