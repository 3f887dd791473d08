//! Implements the action "Plot against this" of a numeric field. The action opens a sweep, which
//! repeats the run over a range of the field's values.

use crate::widgets::PageContext;
use quorumscope_engine::scenario::Scenario;
use quorumscope_model::action::UiAction;
use quorumscope_model::ui::{Dialog, SweepRequest};
use quorumscope_session::visibility::Fact;
use serde_json::json;
use std::rc::Rc;
use yew::prelude::*;

/// Returns a callback that opens a sweep of the field at `path`, or `None` where the page must not
/// reveal other runs.
pub(crate) fn against(context: &PageContext, path: String) -> Option<Callback<MouseEvent>> {
    prepared(context, move |scenario| (scenario.clone(), path.clone()))
}

/// Works like [`against`], for a field that the scenario may lack. `prepare` adds the field, and
/// returns the new scenario and the field's path.
pub(crate) fn prepared(
    context: &PageContext,
    prepare: impl Fn(&Scenario) -> (Scenario, String) + 'static,
) -> Option<Callback<MouseEvent>> {
    let act = context.act.clone();
    let view = Rc::clone(&context.view);
    let is_offered = view.ui.may_open(Dialog::Sweep) && view.ui.allows(Fact::Future);
    is_offered.then(|| {
        Callback::from(move |_| {
            let (scenario, path) = prepare(&view.scenario);
            // Keep the previous sweep if it is for the same field and scenario.
            let is_same = |request: &Rc<SweepRequest>| {
                *request.scenario == scenario && request.document["vary"][0]["field"] == path
            };
            if !view.ui.dialogs.sweep.as_ref().is_some_and(is_same) {
                let document = json!({ "vary": [{ "field": path }] });
                act.emit(
                    UiAction::Sweep(Some(SweepRequest::new(Rc::new(scenario), document))).into(),
                );
            }
            act.emit(UiAction::ShowDialog(Some(Dialog::Sweep)).into());
        })
    })
}
