//! The banner that appears when a rule has been removed from a protocol, and the challenge to
//! exploit the missing rule.
//!
//! In the challenge, the user injects faults until the property that the rule protects is violated.
//! Each attempt is judged in the background, and counts only if the correct protocol survives the
//! same script.

use crate::browser::icons::icon;
use crate::browser::tasks::pause;
use crate::browser::window::deadline;
use crate::features::{Feature, Slot};
use crate::widgets::PageContext;
use crate::widgets::rules::{CHALLENGE, challenge, offers_challenges};
use quorumscope_engine::model::removable::{self, RemovableRule};
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::t;
use quorumscope_explain::narrator::ms;
use quorumscope_model::action::{Action, Edit, UiAction};
use quorumscope_model::edit::rules;
use quorumscope_model::ui::Dialog;
use quorumscope_model::view::View;
use quorumscope_session::challenge::{Ending, Evaluation};
use quorumscope_session::visibility::Fact;
use std::rc::Rc;
use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

pub(super) struct Entry;

impl Feature for Entry {
    fn view(&self, slot: Slot, context: &PageContext) -> Option<Html> {
        (slot == Slot::Banner).then(|| banner(context))
    }
}

/// The time slice for checking an attempt, in milliseconds.
const SLICE: f64 = 8.0;

/// Renders the banner, if a rule of the protocol is removed. The banner does not name the rule
/// while faults are hidden.
fn banner(context: &PageContext) -> Html {
    let ui = &context.view.ui;
    let scenario = &context.view.scenario;
    let Some(name) = removable::removed(&scenario.settings) else {
        return Html::default();
    };
    let title = ui
        .allows(Fact::Faults)
        .then(|| match rules::removed(scenario) {
            Some(rule) => t!(
                "{title} (removed: {rule})",
                title = rule.title,
                rule = rule.term
            ),
            None => name.into(),
        });
    let rule = rules::removed(scenario).filter(|_| offers_challenges(context));
    let is_in_challenge = ui.side.expanded.contains(&CHALLENGE);
    let is_compared = ui.comparison == Some(rules::restored());
    // A run with notes already shows its violation.
    let offers_comparison = rule.is_some() && (is_compared || !context.view.notes.is_empty());
    let compare = context.on(UiAction::Compare((!is_compared).then(rules::restored)));
    let act = context.act.clone();
    let restore = Callback::from(move |_: MouseEvent| {
        act.emit(UiAction::Expand(CHALLENGE, false).into());
        if is_compared {
            act.emit(UiAction::Compare(None).into());
        }
        act.emit(Action::Edit(Edit::standalone(|scenario| {
            rules::without(scenario, None)
        })));
    });
    html! {
        <section class="broken-protocol" aria-label={t!("Broken protocol")}>
            <div class="broken-row">
                <p role="status" title={title.clone()}><b>{ icon("broken") }{ t!("Broken protocol") }</b>{ " " }{ title }</p>
                if offers_comparison {
                    <button type="button" class="button" aria-pressed={is_compared.to_string()} onclick={compare}>{ t!("Compare with the rule") }</button>
                } else if let Some(rule) = rule.filter(|_| !is_in_challenge && ui.mode.abilities().navigates) {
                    <button type="button" class="button" onclick={challenge(context, rule)}>{ t!("Try to break it") }</button>
                }
                if !ui.mode.locked && ui.allows(Fact::Faults) {
                    <button type="button" class="button" onclick={restore}>{ t!("Restore the rule") }</button>
                }
            </div>
            if let Some(rule) = rule.filter(|_| is_in_challenge) {
                <Challenge key={rule.name} context={context.clone()} {rule} />
            }
        </section>
    }
}

#[derive(PartialEq, Properties)]
struct Props {
    context: PageContext,
    rule: &'static RemovableRule,
}

/// The exercise of breaking the protocol without `rule`: its goal or verdict, and buttons for a
/// hint and the solution.
#[component]
fn Challenge(Props { context, rule }: &Props) -> Html {
    let view = &context.view;
    let shows_hint = use_state(|| false);
    let verdict = use_verdict(&view.scenario, rule.property);
    let (class, text) = challenge_status(view, rule, verdict);
    let is_hinted = *shows_hint;
    let toggle_hint = Callback::from(move |_| shows_hint.set(!*shows_hint));
    let show = UiAction::ShowDialog(Some(Dialog::Counterexample { searches: false }));
    html! {
        <div class={classes!("challenge", class)}>
            <div class="broken-row">
                <p id={CHALLENGE} role="status" tabindex="-1">{ text }</p>
                <button type="button" class="button" aria-expanded={is_hinted.to_string()} onclick={toggle_hint}>{ t!("Hint") }</button>
                <button type="button" class="button" aria-haspopup="dialog" onclick={context.on(show)}>{ t!("Show me") }</button>
                <button type="button" class="button" onclick={context.on(UiAction::Expand(CHALLENGE, false))}>{ t!("End the challenge") }</button>
            </div>
            <p class="clue" role="status">if is_hinted { { t(rule.hint) } }</p>
        </div>
    }
}

/// Judges the scenario in the background, as an attempt to violate `property`. Returns `None` until
/// the verdict is ready.
#[hook]
fn use_verdict(scenario: &Rc<Scenario>, property: &'static str) -> Option<Ending> {
    let judged = use_state(|| None::<(Rc<Scenario>, Ending)>);
    let set_verdict = judged.setter();
    use_effect_with(Rc::clone(scenario), move |attempt| {
        let attempt = Rc::clone(attempt);
        // The effect's clean-up drops this token, which ends the loop below.
        let wanted = Rc::new(());
        let alive = Rc::downgrade(&wanted);
        spawn_local(async move {
            let mut evaluation =
                Evaluation::new(&attempt, rules::without(&attempt, None), property);
            while alive.strong_count() > 0 {
                let slice_end = deadline(SLICE);
                if let Some(verdict) = evaluation.advance(&mut || !slice_end.passed()) {
                    return set_verdict.set(Some((attempt, verdict)));
                }
                pause().await;
            }
        });
        move || drop(wanted)
    });
    // A verdict on an earlier scenario is ignored.
    let current = judged.as_ref().filter(|(attempt, _)| attempt == scenario);
    current.map(|(_, verdict)| *verdict)
}

/// Returns the CSS class and the text of the challenge's status. The verdict is shown only once
/// playback has reached it.
fn challenge_status(
    view: &View,
    rule: &RemovableRule,
    verdict: Option<Ending>,
) -> (&'static str, String) {
    let property = view.scenario.spec.property_title(rule.property);
    let reached = |at| view.present.now >= at || view.is_over();
    match verdict {
        Some(Ending::Won(at)) if reached(at) && view.scenario.script.is_empty() => (
            "won",
            t!(
                "No fault is needed: this run violates {some} at {at}. The correct protocol does not.",
                some = property,
                at = ms(at)
            ),
        ),
        Some(Ending::Won(at)) if reached(at) => (
            "won",
            t!(
                "You broke it: this run violates {some} at {at}. The correct protocol survives the same script.",
                some = property,
                at = ms(at)
            ),
        ),
        Some(Ending::BothFail(at)) if reached(at) => (
            "void",
            t!(
                "This does not count: the correct protocol also violates {some} under this script. Use fewer or milder faults.",
                some = property
            ),
        ),
        Some(Ending::TooLarge) => ("void", t!("This run is too large to be judged.").into()),
        Some(Ending::Holds) if view.is_over() => (
            "",
            t!(
                "This run did not violate {some}. Go back in time, and try other faults.",
                some = property
            ),
        ),
        _ => (
            "",
            t!(
                "Challenge: violate {some}. Inject faults, and play the run.",
                some = property
            ),
        ),
    }
}
