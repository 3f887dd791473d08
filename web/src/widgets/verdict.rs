//! The verdict on a run so far: its gravest violation, a stall, or that its properties hold.

use crate::browser::icons::icon;
use crate::widgets::PageContext;
use quorumscope_core::analysis::overview::Topic;
use quorumscope_core::engine::text::language::decimal;
use quorumscope_core::{systems, t};
use quorumscope_model::action::{Navigation, UiAction};
use quorumscope_model::run::present::Present;
use quorumscope_model::ui::Target;
use yew::prelude::*;

/// The verdict; a click on a violation goes to its instant.
pub(crate) fn verdict(context: &PageContext, present: &Present) -> Html {
    let (view, overview) = (&context.view, systems::overview(present.spec.name));
    let all = present.properties.iter().enumerate().rev();
    let violated = all.filter_map(|(index, it)| Some((index, it.promise, it.witnesses.first()?)));
    let Some((index, property, witness)) = violated.max_by_key(|(_, it, _)| it.gravity) else {
        // Where agreement is checked only at the end, nodes may disagree until then.
        let is_pending = (present.properties.iter())
            .any(|it| it.promise.name == "agreement" && it.promise.is_state_based() && !it.judged);
        let (class, sign, text) = match (overview.topic, &present.board.headline.alert) {
            (Topic::Consensus, Some(_)) => ("stalled", "wait", t!("No progress")),
            (_, Some(_)) => ("stalled", "wait", t!("Disrupted")),
            (_, None) if is_pending => ("good", "check", t!("No violation")),
            (Topic::Consensus, None) if present.properties.iter().any(|it| it.judged) => {
                ("good", "check", t!("Agreement holds"))
            }
            (Topic::Consensus, None) if !present.ended => ("open", "wait", t!("No decision")),
            (Topic::Consensus, None) => ("stalled", "wait", t!("No decision")),
            (_, None) => ("good", "check", t!("No violation")),
        };
        // Hidden while a lesson's question is open, because it would suggest the answer.
        return html! { <span class={classes!("verdict", class)} hidden={view.ui.hides_future() || view.ui.mode.hides_faults}>{ icon(sign) }<span>{ text }</span></span> };
    };
    let what = overview.violation(property.name, &present.spec.property_title(property.name));
    let when = t!("at {time} ms", time = decimal(witness.at.ms(), 0));
    let is_main_run = std::ptr::eq(present, &raw const *view.present);
    let event = view
        .violations
        .iter()
        .find(|it| is_main_run && usize::from(it.property_index) == index);
    let onclick = context.on_all(match event.map(|it| it.line.id) {
        Some(id) => vec![
            Navigation::GoTo(id).into(),
            UiAction::Select(Some(Target::Event(id))).into(),
        ],
        None => vec![Navigation::Seek(witness.at).into()],
    });
    html! {
        <button type="button" class="verdict bad violation" aria-label={t!("{what} {when}: go there", what, when)} title={event.and_then(|it| it.line.why.clone())} {onclick}>
            { icon("broken") }<span>{ format!("{what} {when}") }</span>
        </button>
    }
}
