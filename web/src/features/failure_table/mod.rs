//! The table of failure models, which appears below the stage.
//!
//! The table lets one node fail in each way in turn, and compares the results. Clicking a row plays
//! its run, while the table stays open. In an embedded figure, the table is a picture instead, and
//! its rows are the figure's steps.

mod grid;
mod measuring;

use crate::browser::download::save_or_explain;
use crate::browser::theme::Theme;
use crate::features::{Feature, Slot};
use crate::widgets::{PageContext, table_figure};
use measuring::use_table;
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::t;
use quorumscope_engine::text::template::capital;
use quorumscope_model::action::UiAction;
use quorumscope_model::failure_table::{Class, FailureTable};
use quorumscope_model::state::features::Tabulating;
use quorumscope_model::state::{Controller, State};
use quorumscope_model::ui::{BottomPanel, PageRegion};
use quorumscope_model::view::table_figure::FailureModels;
use std::rc::Rc;
use web_sys::HtmlSelectElement;
use yew::prelude::*;

pub(super) struct Entry;

impl Feature for Entry {
    fn controller(&self) -> Option<&'static dyn Controller> {
        Some(&Tabulating(&FailureModels))
    }

    fn paint(&self, state: &mut State, theme: &Rc<Theme>) {
        table_figure::paint(state, theme, &FailureModels);
    }

    fn view(&self, slot: Slot, context: &PageContext) -> Option<Html> {
        let ui = &context.view.ui;
        (slot == Slot::Bottom && ui.bottom.panel == BottomPanel::Failures).then(|| {
            if table_figure::is_shown(&context.view, &FailureModels) {
                table_figure::canvas(&context.view, &FailureModels)
            } else if ui.allows_failure_table() {
                html! { <Panel ..context.clone() /> }
            } else {
                html! { <div class="failure-table concealed"><p>{ t!("The table is not shown while a part of the run is hidden.") }</p></div> }
            }
        })
    }
}

#[component]
fn Panel(context: &PageContext) -> Html {
    let (answer, is_current) = use_table(&context.view);
    // On a phone, the table lies below the first screen, so scroll to it once it is ready.
    let ui = &context.view.ui;
    let scroll = context.on(UiAction::ScrollTo(PageRegion::Bottom));
    let is_below = ui.is_column();
    use_effect_with(is_below && answer.is_some(), move |scrolls| {
        if *scrolls {
            scroll.emit(());
        }
    });
    let contents = match answer {
        Some(Ok(table)) => html! {
            <>
                { tools(context, &table) }
                <p class="left-out">{ table.left_out(&context.view.scenario).filter(|_| is_current) }</p>
                <grid::Grid table={Rc::clone(&table)} playing={table.row_of(&context.view.scenario)}
                    act={context.act.clone()} can_play={is_current && !context.view.ui.mode.locked} />
                { notes(context, &table) }
            </>
        },
        Some(Err(why)) => html! { <p class="refusal">{ why }</p> },
        None => html! { <p>{ t!("Running every failure model…") }</p> },
    };
    html! { <div class="failure-table" aria-busy={(!is_current).to_string()}>{ contents }</div> }
}

/// Renders the menu that chooses the failing node, and the export buttons.
fn tools(context: &PageContext, table: &Rc<FailureTable>) -> Html {
    let chosen = context
        .view
        .ui
        .bottom
        .failing
        .filter(|node| node.0 < table.base.servers());
    let chosen = chosen.unwrap_or(table.node);
    let option = |node: NodeId| {
        html! { <option key={format!("{}{}", node.0, node == chosen)} selected={node == chosen}>{ capital(&table.name(node)) }</option> }
    };
    let onchange = context.act.reform(|event: Event| {
        let index = event
            .target_unchecked_into::<HtmlSelectElement>()
            .selected_index();
        UiAction::FailNode(NodeId(index as u16)).into()
    });
    let export = |format: &'static str, write: fn(&FailureTable) -> String| {
        let table = Rc::clone(table);
        let onclick = move |_| {
            let name = format!(
                "{}-failure-models.{}",
                table.base.spec.name,
                format.to_lowercase()
            );
            save_or_explain(&name, &write(&table));
        };
        html! { <button type="button" class="button bare" aria-label={t!("Save the table as {format}", format)} {onclick}>{ format }</button> }
    };
    html! {
        <div class="failure-tools">
            <label for="failing-node">{ t!("Who fails") }</label>
            <select id="failing-node" {onchange}>{ for (0..table.base.servers()).map(NodeId).map(option) }</select>
            { export("SVG", FailureTable::svg) }{ export("CSV", FailureTable::csv) }
        </div>
    }
}

/// Renders the explanations below the table, including the definition of the failure model that is
/// playing.
fn notes(context: &PageContext, table: &FailureTable) -> Html {
    let scenario = &context.view.scenario;
    let playing = table.row_of(scenario).map(|row| table.rows[row].class);
    let definition = playing
        .map(Class::definition)
        .filter(|text| !text.is_empty());
    html! {
        <div class="failure-notes">
            <p class="same">{ table.marked_stretch_note() }</p>
            <p class="definition">{ playing.zip(definition).map(|(class, text)| format!("{}: {text}", class.title())) }</p>
            <p>{ table.reasons().join(" ") }</p>
            <p>{ table.caveat() }{ " " }{ table.traitor_note() }</p>
        </div>
    }
}
