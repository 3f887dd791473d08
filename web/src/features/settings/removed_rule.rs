//! The field that removes a rule from the protocol, with that rule's description.

use crate::widgets::fields::edit;
use crate::widgets::rules::{challenge, description, offers_challenges};
use crate::widgets::{PageContext, wrapping};
use quorumscope_engine::model::parameter::Parameter;
use quorumscope_engine::model::removable::{self, NONE, SETTING};
use quorumscope_engine::registry;
use quorumscope_engine::t;
use quorumscope_model::action::UiAction;
use quorumscope_model::edit::rules;
use quorumscope_session::visibility::Fact;
use web_sys::HtmlSelectElement;
use yew::prelude::*;

/// Renders the dropdown of removable rules. Renders nothing if the system has none, or in an
/// exercise that conceals the faults.
pub(super) fn field(context: &PageContext, parameter: &'static Parameter) -> Html {
    let scenario = &context.view.scenario;
    let spec = scenario.spec;
    let removable_rules = registry::system(scenario.spec.name).removable();
    if removable_rules.is_empty() || !context.view.ui.allows(Fact::Faults) {
        return Html::default();
    }
    let names = std::iter::once(NONE).chain(removable_rules.iter().map(|rule| rule.name));
    let chosen = removable::removed(&scenario.settings).unwrap_or(NONE);
    let option = |name: &'static str| {
        html! { <option key={name} value={name} selected={name == chosen}>{ rules::title(spec, name) }</option> }
    };
    let change = edit(context, SETTING, |scenario, name: &String| {
        rules::without(
            scenario,
            rules::find(scenario.spec, name).map(|rule| rule.name),
        )
    });
    let rule = rules::removed(scenario);
    let onchange =
        change.reform(|event: Event| event.target_unchecked_into::<HtmlSelectElement>().value());
    let select = html! {
        <select id={SETTING} aria-describedby="broken-hint" {onchange} onblur={context.on(UiAction::LeaveField)}>{ for names.map(option) }</select>
    };
    html! {
        <div class="removed-rule">
            <div class="field stack">
                <label for={SETTING}>{ t(parameter.title) }</label>
                { wrapping(&rules::title(spec, chosen), select) }
                <span class="hint" id="broken-hint" hidden={rule.is_some()}>{ t(parameter.description) }</span>
            </div>
            if let Some(rule) = rule {
                <div class="warning bad">
                    { description(rule) }
                    if offers_challenges(context) {
                        <button type="button" class="button" onclick={challenge(context, rule)}>{ t!("Start the challenge") }</button>
                    }
                </div>
            }
        </div>
    }
}
