//! The effect of the last change: the run without it and with it, side by side.

use crate::widgets::PageContext;
use quorumscope_core::engine::text::language::decimal;
use quorumscope_core::t;
use quorumscope_model::action::{Action, Navigation, UiAction};
use quorumscope_model::narration::comparison::{ComparedRun, Difference, difference, names};
use quorumscope_model::ui::Target;
use quorumscope_model::view::View;
use yew::prelude::*;

/// The effect of the last change, as a sentence and a table; hidden if there is no previous run.
pub(crate) fn what_if(context: &PageContext) -> Html {
    let view = &context.view;
    let known = view.previous_run.is_some() && view.ui.selection.viewpoint.is_none();
    let Some((names, difference)) = known.then(|| compare(view)).flatten() else {
        return html! { <section class="futures" hidden=true></section> };
    };
    let row = |(name, values): &(String, [String; 2])| {
        html! { <tr key={name.clone()}><th scope="row">{ name }</th>{ for values.iter().map(|value| html! { <td>{ value }</td> }) }</tr> }
    };
    let harmless = view.harmless.as_ref().filter(|one| one.of_last_change);
    html! {
        <section class="futures theory" tabindex="-1" aria-label={t!("Effect of the last change")}>
            <p hidden={harmless.is_none()}>{ harmless.map(|one| one.explanation.to_string()) }</p>
            <p>{ format!("{}: {}", names[1], difference.description) }</p>
            <table class="verdicts">
                <thead><tr><th scope="col"><span class="visually-hidden">{ t!("Metric") }</span></th>{ for names.iter().map(|name| html! { <th scope="col">{ name }</th> }) }</tr></thead>
                <tbody>{ for difference.rows.iter().map(row) }</tbody>
            </table>
            { divergence_button(context, &difference) }
        </section>
    }
}

/// What the two runs are called and how they differ, the older first.
fn compare(view: &View) -> Option<([String; 2], Difference)> {
    let other = view.previous_run.as_ref()?;
    let theirs = other.with_world(|world| world.scenario().clone());
    view.reader.event_log(|mine| {
        other.event_log(|ghost| {
            let here = ComparedRun {
                scenario: &view.scenario,
                event_log: mine,
            };
            let there = ComparedRun {
                scenario: &theirs,
                event_log: ghost,
            };
            // If redo is possible, the other run is the newer one.
            let [older, newer] = if view.can_redo {
                [here, there]
            } else {
                [there, here]
            };
            let names = names(older.scenario, newer.scenario);
            Some((names, difference(older, newer, view.common_horizon)))
        })
    })
}

/// The button that goes to the first difference, if this run is the newer one.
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
