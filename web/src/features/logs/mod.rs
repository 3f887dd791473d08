//! The table of replica logs, which has a row for each server and a column for each slot of the
//! log.
//!
//! A cell shows the value that the server holds in that slot, how far the value has progressed, and
//! the votes for it. Columns in which honest servers disagree are highlighted. `page` gathers the
//! data for the visible part of the table, and this module renders it.

mod page;
mod votes;

use crate::features::{Feature, Slot};
use crate::widgets::{PageContext, ROW_REM, icon_button};
use page::{COLUMNS, Disagreement, SlotColumn, TableCell, TablePage, last_column, newest};
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::model::spec::Stage;
use quorumscope_engine::{t, text};
use quorumscope_model::action::{Action, UiAction};
use quorumscope_model::narration::narrator::cells::CellTerms;
use quorumscope_model::ui::{BottomPanel, Panel};
use quorumscope_scene::text::capital;
use quorumscope_session::present::Actor;
use quorumscope_session::target::Target;
use quorumscope_session::visibility::Fact;
use yew::prelude::*;

pub(super) struct Entry;

impl Feature for Entry {
    fn view(&self, slot: Slot, context: &PageContext) -> Option<Html> {
        Some(match slot {
            Slot::BottomBar if context.view.ui.bottom.panel.has(BottomPanel::Table) => {
                pager(context)
            }
            Slot::Bottom => scroller(context),
            _ => return None,
        })
    }
}

/// Renders the table. Spacer rows stand in for the rows that are scrolled out of view.
fn replica_logs(context: &PageContext) -> Html {
    let page = TablePage::of(&context.view);
    let space = |rows: usize| format!("height:{}rem", rows as f32 * ROW_REM);
    let (before, after) = page.omitted_rows;
    let is_windowed = before + after > 0;
    html! {
        <>
            { violation_banner(&page) }
            <table class={classes!("ledger", is_windowed.then_some("many"))}>
                <thead><tr>
                    <th scope="col"><span class="visually-hidden">{ capital(t(context.view.present.membership.serving().0)) }</span></th>
                    { for page.columns.iter().map(|column| column_header(context, column)) }
                </tr></thead>
                <tbody>
                    <tr key="before" aria-hidden="true" hidden={before == 0} style={space(before)}><td></td></tr>
                    { for page.rows.iter().map(|row| table_row(context, &page, row)) }
                    <tr key="after" aria-hidden="true" hidden={after == 0} style={space(after)}><td></td></tr>
                </tbody>
            </table>
        </>
    }
}

/// Renders the first violation in the visible slots, above the table.
fn violation_banner(page: &TablePage<'_>) -> Html {
    let text = match page.violations.as_slice() {
        [] => String::new(),
        [first] => t!("{First}.", first),
        [first, more @ ..] => t!(
            "{First}, and {more} more like it.",
            first,
            more = more.len()
        ),
    };
    html! { <p class="shout" hidden={text.is_empty()}>{ text }</p> }
}

/// Renders the buttons that page through the slots and sort the rows.
fn pager(context: &PageContext) -> Html {
    let view = &context.view;
    let slot = view.present.spec.words.slot.unwrap_or(text!("slot"));
    let last = last_column(view);
    let newest = newest(view);
    let to = |last: u64| Action::Ui(UiAction::Column(Some(last)));
    // Each press moves by half a window. On reaching the newest slot, the table follows the run
    // again.
    let earlier = to(last.saturating_sub(COLUMNS / 2));
    let later = match last + COLUMNS / 2 {
        later if later >= newest => Action::Ui(UiAction::Column(None)),
        later => to(later),
    };
    let follows_newest = view.ui.bottom.last_column.is_none() && last == newest;
    html! {
        <div class="zoom" role="group" aria-label={t!("Table columns, by {slot}", slot)}>
            { icon_button("left", &t!("Earlier columns ({slot})", slot), last <= COLUMNS, context.on(earlier)) }
            { icon_button("right", &t!("Later columns ({slot})", slot), last >= newest, context.on(later)) }
            <button type="button" class="button bare" aria-pressed={follows_newest.to_string()} onclick={context.on(UiAction::Column(None))}>{ t!("Newest") }</button>
            <button type="button" class="button bare" aria-pressed={view.ui.bottom.sort_by_lag.to_string()} title={t!("Sort by lag, largest first")}
                onclick={context.on(UiAction::SortByLag(!view.ui.bottom.sort_by_lag))}>{ t!("Slowest first") }</button>
        </div>
    }
}

fn column_header(context: &PageContext, column: &SlotColumn) -> Html {
    let highlighted = context.view.focus.sequence == Some(column.slot);
    let (class, text) = match column.disagreement {
        Disagreement::None => ("", ""),
        Disagreement::Proposals => (
            "differs",
            CellTerms::of(context.view.present.spec).difference(),
        ),
        Disagreement::Conflict => ("clash", t!("CONFLICT")),
    };
    let name = column.name.as_deref();
    let name = name.map_or_else(|| format!("#{}", column.slot), |name| t(name).into());
    html! {
        <th key={column.slot.to_string()} scope="col" class={classes!(class, highlighted.then_some("lit"))}>
            { name }<b hidden={text.is_empty()}>{ format!(" {text}") }</b>
        </th>
    }
}

fn table_row(context: &PageContext, page: &TablePage, row: &page::NodeRow<'_>) -> Html {
    let focus = context.view.focus;
    let id = row.actor.id;
    let highlighted = focus.node == Some(id);
    let cells = page.columns.iter().map(|column| {
        let cell = row.get(column.slot);
        html! { <td key={column.slot.to_string()} class={(focus.sequence == Some(column.slot)).then_some("lit")}>{ cell.map(|place| cell_button(context, row.actor, column, place)).unwrap_or_else(empty_cell) }</td> }
    });
    let select = Action::Ui(UiAction::Select(Some(Target::Node(id))));
    html! {
        <tr key={id.0.to_string()} class={highlighted.then_some("lit")}>
            <th scope="row">
                <button type="button" class="cell" data-node={id.to_string()} onclick={context.on(select)}>{ context.view.short_name(id) }<small>{ &row.state }</small></button>
            </th>
            { for cells }
        </tr>
    }
}

fn empty_cell() -> Html {
    html! { <span class="visually-hidden">{ t!("nothing") }</span> }
}

/// Renders the cell of one node and slot, as a button that opens it in the inspector.
fn cell_button(
    context: &PageContext,
    actor: &Actor,
    column: &SlotColumn,
    cell: &TableCell,
) -> Html {
    let view = &context.view;
    let target = Target::Cell(actor.id, column.slot);
    let act = context.act.clone();
    let onclick = Callback::from(move |_: MouseEvent| {
        act.emit(Action::Ui(UiAction::Select(Some(target))));
        act.emit(Action::Ui(UiAction::OpenPanel(Panel::Inspect)));
    });
    let is_shown_honest = actor.status.honest || !view.ui.allows(Fact::OtherNodes);
    let is_shown_honest = is_shown_honest && view.ui.allows(Fact::Faults);
    let conflict_class = match column.disagreement {
        Disagreement::Conflict if is_shown_honest && cell.is_decided() => Some("clash"),
        Disagreement::Proposals if is_shown_honest => Some("differs"),
        _ => None,
    };
    let terms = CellTerms::of(view.present.spec);
    let stage = terms.stage(cell.stage, &cell.value).unwrap_or_default();
    let stage_style = stage_class(cell, view.present.spec.stages);
    let is_selected = view.ui.selection.current == Some(target);
    let highlighted = is_focused(context, actor.id, column.slot).then_some("lit");
    html! {
        <button type="button" class={classes!("cell", stage_style, conflict_class, highlighted)} aria-pressed={is_selected.to_string()} title={describe_votes(cell, terms)} {onclick}>
            <span class="value">{ votes::digest_mark(column, cell.digest) }{ &cell.value }<small>{ stage }</small></span>
            { for cell.votes.iter().map(|(name, votes)| votes::row(terms, name, votes, column)) }
            <span class="visually-hidden">{ format!(" {}", describe_votes(cell, terms)) }</span>
        </button>
    }
}

/// Returns the CSS class for how far a cell's log entry has progressed (its `Stage`, such as
/// prepared or committed).
fn stage_class(cell: &TableCell, stages: &[Stage]) -> &'static str {
    let Some(stage) = cell.stage else {
        return "";
    };
    match stages.iter().position(|known| known == stage) {
        Some(at) if at + 1 == stages.len() => "finished",
        _ if stage.is_final => "firm",
        Some(0) => "",
        _ => "open",
    }
}

/// Returns whether the selection concerns this node and slot.
fn is_focused(context: &PageContext, node: NodeId, slot: u64) -> bool {
    let focus = context.view.focus;
    focus.node == Some(node) && focus.sequence == Some(slot)
}

/// Describes a cell's votes: the count of each kind, and how many are for another value.
fn describe_votes(cell: &TableCell, terms: CellTerms) -> String {
    let row = |(name, votes): &(&'static str, page::Votes)| {
        let against = votes
            .iter()
            .filter(|(_, digest)| Some(*digest) != cell.digest);
        let count = votes.len();
        let name = terms.kind(name);
        match against.count() {
            _ if !terms.has_votes() => format!("{}: {count}", t(name)),
            against if against == 0 || cell.digest.is_none() => {
                t!("{count} {kind} {count:vote|votes}", count, kind = name)
            }
            against if against == count => t!(
                "{count} {kind} {count:vote|votes} for a different value",
                count,
                kind = name
            ),
            against => t!(
                "{count} {kind} {count:vote|votes}, {against} of them for a different value",
                count,
                kind = name,
                against
            ),
        }
    };
    let rows: Vec<String> = cell.votes.iter().map(row).collect();
    rows.join("; ")
}

/// Renders the region in which the table scrolls.
fn scroller(context: &PageContext) -> Html {
    let is_open = context.view.ui.bottom.panel.has(BottomPanel::Table);
    let mut panels = context.view.bottom_panels().into_iter();
    let title = panels.find_map(|(panel, title)| (panel == BottomPanel::Table).then(|| t(title)));
    html! {
        <div class="scroll" tabindex="0" role="region" aria-label={title} onscroll={on_logs_scroll(context)} hidden={!is_open}>
            if is_open { { replica_logs(context) } }
        </div>
    }
}

/// Returns a handler that updates the first visible row when the table scrolls.
fn on_logs_scroll(context: &PageContext) -> Callback<Event> {
    let act = context.act.clone();
    let first_row = context.view.ui.bottom.first_row;
    // A rem is 16 pixels at the default text size.
    let row_height = ROW_REM * 16.0 * context.view.ui.viewport.text_scale;
    Callback::from(move |event: Event| {
        let top = event
            .target_unchecked_into::<web_sys::Element>()
            .scroll_top();
        let row = (top as f32 / row_height) as usize;
        if row != first_row {
            act.emit(UiAction::Row(row).into());
        }
    })
}
