//! The scenario editor's reference, which lists a system's script actions and settings under the
//! names that they have in the source.

use quorumscope_engine::fault::{Fault, actions};
use quorumscope_engine::model::parameter::Parameter;
use quorumscope_engine::model::spec::Spec;
use quorumscope_engine::t;
use yew::prelude::*;

pub(super) fn reference(spec: &Spec) -> Html {
    let offered = actions::accepted_by(spec);
    html! {
        <details class="editor-reference">
            <summary>{ t!("Actions and settings of this system") }</summary>
            <div tabindex="0" role="group" aria-label={t!("Actions and settings of this system")}>
                <h3><code>{ "script" }</code></h3>
                <dl>{ for offered.map(action) }</dl>
                { parameters("settings", spec.parameters) }
                { parameters("workload", spec.workload) }
            </div>
        </details>
    }
}

fn action(fault: &Fault) -> Html {
    let mut fields = vec!["at_ms"];
    fields.extend(fault.parameters.iter().map(|parameter| parameter.name));
    fields.extend(fault.has_duration.then_some("until_ms"));
    html! {
        <>
            <dt><code>{ format!("do: {}", fault.name) }</code></dt>
            <dd>{ t(fault.description) }{ " " }<code>{ fields.join(", ") }</code></dd>
        </>
    }
}

fn parameters(group: &'static str, parameters: &[Parameter]) -> Option<Html> {
    let entry = |parameter: &Parameter| {
        html! { <><dt><code>{ parameter.name }</code></dt><dd>{ t(parameter.description) }</dd></> }
    };
    (!parameters.is_empty()).then(
        || html! { <><h3><code>{ group }</code></h3><dl>{ for parameters.iter().map(entry) }</dl></> },
    )
}
