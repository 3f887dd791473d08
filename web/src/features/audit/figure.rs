//! Shows the audit's proof as the picture of an embedded figure.

use crate::browser::app;
use crate::widgets::audit::use_auditor;
use crate::widgets::{PageContext, table_figure};
use quorumscope_model::action::External;
use quorumscope_model::view::table_figure::AuditProof;
use yew::prelude::*;

#[component]
pub(super) fn AuditFigure(context: &PageContext) -> Html {
    let waiting = use_auditor(context.view.scenario.spec.name, true);
    // The figure needs the auditor, but checks for it again only after an action. Send an action as
    // soon as the auditor has loaded.
    use_effect_with(waiting.is_none(), |has_arrived| {
        if *has_arrived {
            app::send(External::FeaturesChanged);
        }
    });
    waiting.unwrap_or_else(|| table_figure::canvas(&context.view, &AuditProof))
}
