//! Renders the witnesses' logs as one table.
//!
//! The rows are grouped by topic, with a row for each log. Each sender has a column, so a sender
//! that told different nodes different things shows conflicting values within its column.

use crate::browser::icons::icon;
use crate::widgets::audit::mark;
use quorumscope_engine::audit::{Servers, Statement};
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::t;
use quorumscope_model::evidence::{Chip, Evidence, Standing, TopicTable, names};
use yew::prelude::*;

/// The most columns for which values are written in full. A wider table uses their short names.
const MAX_WIDE_COLUMNS: u16 = 4;

/// The state of a hearing, in which messages can be picked.
#[derive(Clone, Copy)]
pub(super) struct Picking<'a> {
    pub(super) picked: &'a [Statement],
    pub(super) pick: &'a Callback<Statement>,
}

impl Picking<'_> {
    /// Renders a message as a button that picks it. A signed message also gets a signature icon.
    fn button(self, message: &Chip, is_signed: bool, is_narrow: bool) -> Html {
        let statement = message.statement.clone();
        html! {
            <button type="button" class={classes!("said", (!is_signed).then_some("unsigned"))} aria-pressed={self.picked.contains(&statement).to_string()}
                onclick={self.pick.reform(move |_| statement.clone())}>{ chip(message, is_narrow) }if is_signed { { icon("edit") } }</button>
        }
    }
}

/// Renders the witnesses' timeouts, followed by the table of logs.
///
/// If `is_lit` is set, the cells that a proof cites are highlighted. With `picking`, every message
/// is a button.
pub(super) fn logs(evidence: &Evidence, is_lit: bool, picking: Option<Picking<'_>>) -> Html {
    let membership = &evidence.cast;
    let tables = &evidence.tables;
    let columns = membership.servers();
    let is_narrow = membership.servers() > MAX_WIDE_COLUMNS;
    let cell = |chips: &Vec<Chip>| {
        let class = (is_lit && chips.iter().any(|chip| chip.is_cited)).then_some("lit");
        html! {
            <td {class}>
                if chips.is_empty() { <span class="nothing" aria-hidden="true">{ "·" }</span><span class="visually-hidden">{ t!("nothing received") }</span> }
                { for chips.iter().map(|message| picking.map_or_else(|| chip(message, is_narrow), |picking| picking.button(message, evidence.is_signed, is_narrow))) }
                if class.is_some() { <span class="visually-hidden">{ t!("part of a proof") }</span> }
            </td>
        }
    };
    let row = |(holder, cells): &(NodeId, Vec<Vec<Chip>>)| {
        html! { <tr><th scope="row">{ t!("at {node}", node = membership.short(*holder)) }</th>{ for cells.iter().map(cell) }</tr> }
    };
    let topic = |table: &TopicTable| {
        html! { <tbody><tr class="topic"><th scope="rowgroup" colspan={(columns + 1).to_string()}><span>{ &table.heading }</span></th></tr>{ for table.rows.iter().map(row) }</tbody> }
    };
    let suspicion = |(node, suspecters): &(NodeId, Servers)| {
        let node = membership.name(*node);
        let nodes = names(membership, *suspecters);
        html! { <p class="suspicion">{ mark(Standing::Suspected) }<span>{ t!("At {nodes}, a timer expired while waiting for {node}.", nodes, node) }</span></p> }
    };
    let sender = |node| html! { <th scope="col">{ membership.short(NodeId(node)) }</th> };
    let corner = if evidence.is_signed {
        t!("signed by")
    } else {
        t!("sent by")
    };
    html! {
        <>
            { for evidence.suspicions.iter().map(suspicion) }
            if tables.shown.is_empty() {
                <p class="aside">{ t!("These logs are empty.") }</p>
            } else {
                <div class={classes!("log-sheet", (columns > 7).then_some("scrolls"))} role="group" tabindex={(columns > 7).then_some("0")} aria-label={t!("Logs")}>
                    <table class="logs" style={format!("--columns:{columns}")}>
                        <thead><tr><td>{ corner }</td>{ for (0..columns).map(sender) }</tr></thead>
                        { for tables.shown.iter().map(topic) }
                    </table>
                </div>
                if is_narrow { { key(&tables.shown) } }
            }
            if tables.is_excerpt { <p class="aside">{ t!("This is an excerpt. The audit reads the whole logs.") }</p> }
        </>
    }
}

/// Renders a message's value. Its colour and shape depend on its position among the competing
/// values.
pub(super) fn chip(chip: &Chip, is_narrow: bool) -> Html {
    let class = classes!(
        "said-value",
        ["value-a", "value-b"].get(chip.place).copied()
    );
    if is_narrow && chip.short != chip.name {
        html! { <span {class} role="img" aria-label={chip.name.clone()}>{ &chip.short }</span> }
    } else {
        html! { <span {class}>{ &chip.name }</span> }
    }
}

/// Renders a legend that gives the full name for each short name in the tables.
fn key(tables: &[TopicTable]) -> Html {
    let rows = tables.iter().flat_map(|table| &table.rows);
    let mut shortened: Vec<&Chip> = Vec::new();
    for chip in rows.flat_map(|(_, cells)| cells).flatten() {
        if chip.short != chip.name && shortened.iter().all(|listed| listed.name != chip.name) {
            shortened.push(chip);
        }
    }
    let entry = |value: &&Chip| html! { <span>{ chip(value, true) }{ &value.name }</span> };
    html! { if !shortened.is_empty() { <p class="aside key" aria-hidden="true">{ for shortened.iter().map(entry) }</p> } }
}
