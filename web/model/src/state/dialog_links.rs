//! Connects dialogs to the address, so that a link can open a tool, a parameter sweep or a glossary
//! term.

use super::State;
use crate::address::{self, RequestedRun, link_view::LinkView};
use crate::place::TOOLS;
use crate::ui::{Dialog, MAX_CASE, SweepRequest};
use crate::view::Ui;
use quorumscope_export::link::query_of;
use serde_json::{Value, json};
use std::rc::Rc;

/// Opens the tool that the address names, if the current place offers that tool.
pub(super) fn restore_tool(state: &mut State) {
    for (name, value) in query_of(&state.address.url) {
        match TOOLS
            .iter()
            .find(|tool| tool.1.eq_ignore_ascii_case(&name))
            .map(|tool| tool.0)
        {
            // The runs of these dialogs depend on the lesson that is about to open, and the lesson
            // may not allow the dialogs.
            Some(Dialog::Game | Dialog::Editor(_)) if state.address.followed.is_some() => {}
            Some(Dialog::Game) => {
                // An empty value opens case 1. An invalid value becomes 0, which opens nothing.
                open_case(
                    state,
                    value.trim().parse().unwrap_or(u64::from(value.is_empty())),
                );
            }
            Some(tool) if state.ui.may_open(tool) => {
                // The lesson editor continues its draft.
                state.ui.dialogs.lesson_to_edit = None;
                state.show_dialog(Some(tool));
            }
            _ => {}
        }
    }
}

/// Opens the dialog that the address asks for.
pub(super) fn restore_dialog(state: &mut State, requested: &RequestedRun) {
    state
        .ui
        .place
        .dialog
        .take_if(|dialog| matches!(dialog, Dialog::Sweep | Dialog::Game));
    if let Some(number) = requested.view.case {
        open_case(state, number);
    }
    restore_tool(state);
    for (name, value) in query_of(&state.address.url) {
        if name.eq_ignore_ascii_case("term") {
            state.define(value);
        }
    }
    if let Some(document) = (requested.view.sweep.clone()).or_else(|| sweep_parameters(state))
        && state.ui.may_open(Dialog::Sweep)
    {
        state.ui.dialogs.sweep = Some(SweepRequest::new(
            Rc::new(requested.scenario.clone()),
            document,
        ));
        state.show_dialog(Some(Dialog::Sweep));
    }
}

/// Opens the game at the case with this number, if there is such a case.
fn open_case(state: &mut State, number: u64) {
    if (1..=MAX_CASE.into()).contains(&number) {
        state.ui.place.case = number as u32;
        state.show_dialog(Some(Dialog::Game));
    }
}

/// Builds a sweep's document from the URL parameters `vary`, `seeds` and `metric`. From then on,
/// the fragment holds the sweep.
fn sweep_parameters(state: &State) -> Option<Value> {
    let mut document = json!({});
    let mut vary = Vec::new();
    for (name, text) in query_of(&state.environment.address()) {
        match &*name.to_ascii_lowercase() {
            "vary" => vary.push(match text.split_once('=') {
                Some((field, values)) => json!({ "field": field, "values": values }),
                None => json!({ "field": text }),
            }),
            "seeds" => document["seeds"] = text.parse::<u64>().map_or(text.into(), Value::from),
            "metric" => document["metrics"] = json!([text]),
            _ => {}
        }
    }
    (!vary.is_empty()).then(|| {
        document["vary"] = vary.into();
        document
    })
}

/// Returns the link of the open sweep's scenario, and the view that reopens the sweep. Returns
/// `None` if no sweep is open.
pub(super) fn sweep_link(ui: &Ui) -> Option<(Rc<str>, LinkView)> {
    if ui.place.dialog != Some(Dialog::Sweep) {
        return None;
    }
    let request = ui.dialogs.sweep.as_ref()?;
    let view = LinkView {
        sweep: Some(request.document.clone()),
        ..LinkView::default()
    };
    Some((address::link(&request.scenario, None).ok()?.into(), view))
}
