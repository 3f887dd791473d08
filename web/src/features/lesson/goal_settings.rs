//! Shows the settings that a goal step lets the learner change, directly below the goal. The
//! controls come from the Settings panel, whose code is loaded on demand.

use crate::features::{Id, Inset, loader};
use crate::widgets::PageContext;
use quorumscope_engine::t;
use quorumscope_model::edit::goal_fields::goal_fields;
use yew::prelude::*;

/// The controls, with a note on where to find the goal's other settings.
#[component]
pub(super) fn GoalSettings(context: &PageContext) -> Html {
    let has_failed = loader::use_feature(Id::Settings);
    let study = context.view.ui.place.study.as_ref();
    let step = study.and_then(|study| study.step());
    let given = study.and_then(|study| study.runs.given.clone());
    let fields = use_memo(given.clone(), |given| {
        let fields = step.zip(given.as_deref());
        fields.map_or_else(Vec::new, |(step, given)| goal_fields(step, given))
    });
    // A field is an index into its system's parameters, so the fields are not valid while another
    // system is on the stage.
    if given.is_none_or(|scenario| scenario.spec != context.view.scenario.spec) {
        return Html::default();
    }
    let allowed = step.and_then(|step| step.goal()?.allowed_fields());
    let has_more = allowed.is_none_or(|allowed_fields| allowed_fields.len() > fields.len());
    html! {
        <div class="goal-settings" role="group" aria-label={t!("Parameters of this goal")}>
            if fields.is_empty() || has_failed {
                <p class="hint">{ t!("Change the parameters in \"Settings\".") }</p>
            } else {
                { loader::inset(Inset::Fields(&fields, context)) }
                <p class="hint" hidden={!has_more}>{ t!("The other parameters are in \"Settings\".") }</p>
            }
        </div>
    }
}
