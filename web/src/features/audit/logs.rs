//! The logs as one table: a row for each log and topic, and a column for each sender.

use crate::browser::icons::icon;
use crate::widgets::audit::mark;
use quorumscope_engine::audit::{Servers, Statement};
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::t;
use quorumscope_model::evidence::{Chip, Evidence, Standing, TopicTable, names};
use yew::prelude::*;

/// With more columns, values have their short names.
const MAX_WIDE_COLUMNS: u16 = 4;

/// The state of a hearing, in which messages can be picked.
#[derive(Clone, Copy)]
pub(super) struct Picking<'a> {
    pub(super) picked: &'a [Statement],
    pub(super) pick: &'a Callback<Statement>,
}

impl Picking<'_> {
    /// A message as a button, with the mark of its signature if it has one.
    fn button(self, it: &Chip, is_signed: bool, is_narrow: bool) -> Html {
        let statement = it.statement.clone();
        html! {
            <button type="button" class={classes!("said", (!is_signed).then_some("unsigned"))} aria-pressed={self.picked.contains(&statement).to_string()}
                onclick={self.pick.reform(move |_| statement.clone())}>{ chip(it, is_narrow) }if is_signed { { icon("edit") } }</button>
        }
    }
}

/// The witnesses' timeouts, and the table. If it `is_lit`, the cells that a proof cites stand out.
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
                { for chips.iter().map(|it| picking.map_or_else(|| chip(it, is_narrow), |picking| picking.button(it, evidence.is_signed, is_narrow))) }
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
    let suspicion = |(node, by): &(NodeId, Servers)| {
        let node = membership.name(*node);
        let nodes = names(membership, *by);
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

/// A value, in the colour and shape of its place among those that compete with it.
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

/// What the short names stand for.
fn key(tables: &[TopicTable]) -> Html {
    let rows = tables.iter().flat_map(|table| &table.rows);
    let mut shortened: Vec<&Chip> = Vec::new();
    for chip in rows.flat_map(|(_, cells)| cells).flatten() {
        if chip.short != chip.name && shortened.iter().all(|it| it.name != chip.name) {
            shortened.push(chip);
        }
    }
    let entry = |it: &&Chip| html! { <span>{ chip(it, true) }{ &it.name }</span> };
    html! { if !shortened.is_empty() { <p class="aside key" aria-hidden="true">{ for shortened.iter().map(entry) }</p> } }
}
