//! The verdict on a run so far: its gravest violation, its outcome, a stall, or that its properties
//! hold.

use crate::browser::icons::icon;
use crate::widgets::PageContext;
use quorumscope_core::analysis::outcome::OutcomeKind;
use quorumscope_core::analysis::overview::Topic;
use quorumscope_core::engine::scenario::Scenario;
use quorumscope_core::engine::text::language::decimal;
use quorumscope_core::{systems, t};
use quorumscope_model::action::{Action, Navigation, UiAction};
use quorumscope_model::run::present::Present;
use quorumscope_model::ui::{PageRegion, Target};
use quorumscope_model::view::View;
use yew::prelude::*;

/// The verdict. A click on a violation goes to its instant, and on another verdict to the end; then
/// the reason is shown.
pub(crate) fn verdict(context: &PageContext, present: &Present) -> Html {
    let (view, overview) = (&context.view, systems::overview(present.spec.name));
    let explains = view.can_explain();
    let with_reason = |mut actions: Vec<Action>| {
        let show = [
            UiAction::ShowReason(true),
            UiAction::ScrollTo(PageRegion::Reason),
        ];
        actions.extend(show.into_iter().filter(|_| explains).map(Action::from));
        context.on_all(actions)
    };
    let why = explains.then(|| t!("Why?"));
    let all = present.properties.iter().enumerate().rev();
    let violated = all.filter_map(|(index, it)| Some((index, it.promise, it.witnesses.first()?)));
    let Some((index, property, witness)) = violated.max_by_key(|(_, it, _)| it.gravity) else {
        let (class, sign, text) = without_violation(view, present);
        // A run in which nothing has gone wrong yet raises no question.
        let is_eventful = view.is_over()
            || view.is_resting
            || !view.scenario.script.is_empty()
            || class == "stalled";
        if explains && is_eventful {
            let to_end = (!view.is_over() && !view.is_resting).then(|| Navigation::End.into());
            let onclick = with_reason(Vec::from_iter(to_end));
            return html! { <button type="button" class={classes!("verdict", class)} data-why={why} {onclick}>{ icon(sign) }<span>{ text }</span></button> };
        }
        // Hidden while a lesson's question is open, because it would suggest the answer.
        return html! { <span class={classes!("verdict", class)} tabindex="-1" hidden={view.ui.hides_future() || view.ui.mode.hides_faults}>{ icon(sign) }<span>{ text }</span></span> };
    };
    let what = overview.violation(property.name, &present.spec.property_title(property.name));
    let when = t!("at {time} ms", time = decimal(witness.at.ms(), 0));
    let is_main_run = std::ptr::eq(present, &raw const *view.present);
    let event = view
        .violations
        .iter()
        .find(|it| is_main_run && usize::from(it.property_index) == index);
    let onclick = with_reason(match event.map(|it| it.line.id) {
        // A liveness violation is known only at the end, where its reason is.
        None if explains => Vec::new(),
        Some(_) if explains => vec![Navigation::PauseAt(witness.at).into()],
        Some(id) => vec![
            Navigation::GoTo(id).into(),
            UiAction::Select(Some(Target::Event(id))).into(),
        ],
        None => vec![Navigation::Seek(witness.at).into()],
    });
    html! {
        <button type="button" class="verdict bad violation" aria-label={t!("{what} {when}: go there", what, when)} title={event.and_then(|it| it.line.why.clone())} data-why={why} {onclick}>
            { icon("broken") }<span>{ format!("{what} {when}") }</span>
        </button>
    }
}

/// The class, the icon and the text of the verdict on a run that has violated nothing.
fn without_violation(view: &View, present: &Present) -> (&'static str, &'static str, &'static str) {
    let overview = systems::overview(present.spec.name);
    let kind = view.explanation.as_ref().map(|it| it.outcome.kind());
    if let Some(kind) = kind.filter(|it| *it < OutcomeKind::Tolerated) {
        return ("stalled", "wait", t(kind.title()));
    }
    let is_told = view.is_global_view() && view.comparison.is_none();
    if kind.is_none() && is_told && view.has_only_idle_traitors() {
        return ("stalled", "wait", t!("No attack took place"));
    }
    // Where agreement is checked only at the end, nodes may disagree until then.
    let is_pending = (present.properties.iter())
        .any(|it| it.promise.name == "agreement" && it.promise.is_state_based() && !it.judged);
    let is_program = present.spec.is_programmable();
    let is_beyond_bound = || {
        // Crashes count towards the bound, but only traitors endanger agreement.
        let mut attack = Scenario::clone(&view.scenario);
        attack.script.retain(|it| it.fault.name != "crash");
        (view.can_explain() && view.has_own_reasons() || is_program)
            && (overview.bound)(&attack).is_some_and(|it| !it.holds)
    };
    let alert = (present.board.headline.alert.as_ref()).filter(|_| kind.is_none());
    match (overview.topic, alert) {
        (Topic::Consensus, Some(_)) => ("stalled", "wait", t!("No progress")),
        (_, Some(_)) => ("stalled", "wait", t!("Disrupted")),
        (_, None) if is_program && is_beyond_bound() => {
            ("stalled", "wait", t!("Holds, but not guaranteed"))
        }
        (_, None) if is_pending => ("good", "check", t!("No violation")),
        (Topic::Consensus, None) if present.properties.iter().any(|it| it.judged) => {
            match is_beyond_bound() {
                true => ("stalled", "wait", t!("Holds, but not guaranteed")),
                false => ("good", "check", t!("Agreement holds")),
            }
        }
        (Topic::Consensus, None) if !present.ended => ("open", "wait", t!("No decision")),
        (Topic::Consensus, None) => ("stalled", "wait", t!("No decision")),
        (_, None) => ("good", "check", t!("No violation")),
    }
}
