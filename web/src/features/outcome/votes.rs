//! Renders a table of votes, with a frame around the voters that are decisive for the outcome.

use quorumscope_engine::t;
use quorumscope_explain::outcome::figure::{VoteCounts, VoteRow};
use quorumscope_model::narration::vote_columns::{Column, columns};
use quorumscope_model::view::View;
use yew::prelude::*;

/// The most voters that get a column each, on a wide page and on a narrow one.
const MAX_COLUMNS: [usize; 2] = [7, 4];

pub(super) fn table(view: &View, table: &VoteCounts) -> Html {
    let is_narrow = view.ui.is_tight();
    let columns = columns(table, MAX_COLUMNS[usize::from(is_narrow)]);
    let marked_count = columns.iter().filter(|column| column.is_marked).count();
    // The marked columns come first, and share one frame that opens at the first and closes at the
    // last.
    let frame = |index: usize| {
        let sides = [(index == 0, "opens"), (index + 1 == marked_count, "closes")];
        let sides = sides
            .into_iter()
            .filter_map(|(applies, side)| applies.then_some(side));
        (index < marked_count).then(|| classes!("marked", Vec::from_iter(sides)))
    };
    let heading = |(index, column): (usize, &Column)| {
        let note = column.note();
        let title = column.title(&view.scenario.membership);
        html! { <th scope="col" class={frame(index)}><span class={classes!("voter", column.is_traitor.then_some("traitor"))}>{ title }{ " " }<small>{ note }</small></span></th> }
    };
    let row = |(number, row): (usize, &VoteRow)| {
        let cell = |(index, column): (usize, &Column)| {
            html! { <td class={frame(index)}>{ votes(table, &column.cells[number], column.voters.len()) }</td> }
        };
        html! { <tr><th scope="row">{ &row.heading }</th>{ for columns.iter().enumerate().map(cell) }<td class="upshot">{ &row.result }</td></tr> }
    };
    html! {
        <table class="tally">
            <caption>{ &table.heading }</caption>
            <thead><tr><td></td>{ for columns.iter().enumerate().map(heading) }<td></td></tr></thead>
            <tbody>{ for table.rows.iter().enumerate().map(row) }</tbody>
            if marked_count > 0 {
                <tfoot><tr><td></td><td class="marked opens closes" colspan={marked_count.to_string()}>{ &table.mark }</td></tr></tfoot>
            }
        </table>
    }
}

/// Renders the votes of one column in one row. Each value has its own colour and shape.
fn votes(table: &VoteCounts, values: &[usize], voters: usize) -> Html {
    if values.is_empty() {
        return html! { <span class="cast none"><span class="visually-hidden">{ t!("no vote") }</span></span> };
    }
    let vote = |value: &usize| {
        let class = ["value-a", "value-b"].get(*value).copied();
        html! { <span class={classes!("cast", class)}>if voters > 1 { { format!("{voters} × ") } }{ &table.values[*value] }</span> }
    };
    values.iter().map(vote).collect()
}
