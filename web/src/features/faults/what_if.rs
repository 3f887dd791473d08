//! Shows the effect of the last change, by comparing the run without the change to the run with it.

use crate::widgets::PageContext;
use quorumscope_engine::t;
use quorumscope_engine::text::language::decimal;
use quorumscope_model::action::{Action, Navigation, UiAction};
use quorumscope_model::narration::comparison::Difference;
use quorumscope_session::target::Target;
use yew::prelude::*;

/// Renders the effect of the last change as a sentence and a table. The section is hidden if there
/// is no previous run.
pub(crate) fn what_if(context: &PageContext) -> Html {
    let view = &context.view;
    let Some((names, difference)) = view.effect_of_last_change() else {
        return html! { <section class="futures" hidden=true></section> };
    };
    let row = |(name, values): &(String, [String; 2])| {
        html! { <tr key={name.clone()}><th scope="row">{ name }</th>{ for values.iter().map(|value| html! { <td>{ value }</td> }) }</tr> }
    };
    html! {
        <section class="futures theory" tabindex="-1" aria-label={t!("Effect of the last change")}>
            <p>{ format!("{}: {}", names[1], difference.description) }</p>
            <table class="verdicts">
                <thead><tr><th scope="col"><span class="visually-hidden">{ t!("Metric") }</span></th>{ for names.iter().map(|name| html! { <th scope="col">{ name }</th> }) }</tr></thead>
                <tbody>{ for difference.rows.iter().map(row) }</tbody>
            </table>
            { divergence_button(context, &difference) }
        </section>
    }
}

/// Renders the button that goes to the first difference, if the run on the stage is the newer one.
fn divergence_button(context: &PageContext, difference: &Difference) -> Html {
    let Some((event, at)) = difference.first.filter(|_| !context.view.can_redo) else {
        return html! {};
    };
    let act = context.act.clone();
    let onclick = Callback::from(move |_: MouseEvent| {
        act.emit(Action::Navigation(Navigation::GoTo(event)));
        act.emit(Action::Ui(UiAction::Select(Some(Target::Event(event)))));
    });
    let label = t!(
        "Go to the first difference, at {at} ms",
        at = decimal(at.ms(), 1)
    );
    html! { <button type="button" class="button" {onclick}>{ label }</button> }
}
