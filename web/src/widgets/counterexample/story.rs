//! Lists a counterexample's steps, and opens it in the simulator.

use crate::browser::window;
use crate::widgets::PageContext;
use crate::widgets::dialog::{copy_callback, use_cleared_by};
use crate::widgets::rules::{CHALLENGE, sources};
use quorumscope_engine::base::time::Time;
use quorumscope_engine::model::removable::RemovableRule;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::{t, text};
use quorumscope_explain::narrator::ms;
use quorumscope_exploration::search::{Counterexample, Step};
use quorumscope_model::action::{Change, UiAction};
use quorumscope_model::address::link_view::LinkView;
use quorumscope_model::address::{self, share};
use quorumscope_model::edit::rules;
use quorumscope_model::ui::PageRegion;
use quorumscope_session::target::Target;
use std::rc::Rc;
use yew::prelude::*;

/// Scenario descriptions that tell the user where a counterexample comes from.
const STORED: &str = text!("This is a stored run.");
pub(crate) const FOUND: &str = text!("A search found this run.");

/// Returns the counterexample with a description that says where it comes from.
pub(crate) fn described(mut example: Counterexample, origin: &'static str) -> Rc<Counterexample> {
    example.scenario.commentary.description = t(origin).into();
    Rc::new(example)
}

/// Returns whether a scenario is the result of a search.
pub(crate) fn is_found(scenario: &Scenario) -> bool {
    scenario.description() == t(FOUND)
}

#[derive(PartialEq, Properties)]
pub(crate) struct StoredProps {
    pub(crate) context: PageContext,
    pub(crate) rule: &'static RemovableRule,
}

/// Renders the stored counterexample of a removable rule, with buttons to watch and to compare it.
#[component]
pub(crate) fn Stored(StoredProps { context, rule }: &StoredProps) -> Html {
    let stored = use_memo(*rule, |rule| {
        Counterexample::stored(rule).map(|example| described(example, STORED))
    });
    let example = match &*stored {
        Ok(example) => example,
        Err(problem) => {
            return html! { <p class="editor-blocked" role="alert">{ problem.to_string() }</p> };
        }
    };
    let property = example.scenario.spec.property_title(rule.property);
    html! {
        <>
            <div class="finder-report">
                <p class="finder-status">{ t!("A stored counterexample to {some}", some = property) }</p>
                { steps(context, example, None) }
            </div>
            <div class="finder-actions">
                { compare_button(context, example) }
                <button type="button" class="button strong" onclick={open(context, example, Opening::Play)}>{ t!("Watch this run") }</button>
            </div>
        </>
    }
}

/// Renders a counterexample's steps, explanation and link. `allowance` is the note for a violation
/// that theory permits.
pub(crate) fn steps(
    context: &PageContext,
    example: &Rc<Counterexample>,
    allowance: Option<&str>,
) -> Html {
    let step = |step: &Step| {
        html! {
            <li class={step.skipped_by.map(|_| "omission")}>
                <button type="button" onclick={open(context, example, Opening::At(step.at))}>
                    <span class="when">{ ms(step.at) }</span>{ " " }<span>{ &step.text }</span>
                </button>
            </li>
        }
    };
    let bug = if example.scenario.spec.is_programmable() {
        t!("The workload requires this property, so this is a bug in the program.")
    } else {
        t!(
            "Theory guarantees this property here, so this is a bug of Quorumscope. Please report it."
        )
    };
    html! {
        <>
            <ol class="finder-list steps">{ for example.steps.iter().map(step) }</ol>
            <p class="hint">{ t!("Choose a step to open the run at that moment.") }</p>
            if let Some(rule) = rules::removed(&example.scenario) {
                <div>{ sources(rule) }</div>
            } else {
                <div class="warning">
                    if let Some(allowance) = allowance { <p>{ allowance }</p> }
                    <p>{ example.reason.as_deref().unwrap_or(bug) }</p>
                </div>
            }
            <Link example={ShownCounterexample(Rc::clone(example))} />
        </>
    }
}

/// Renders the button that opens the run beside the correct protocol, if the run has a removed
/// rule.
pub(crate) fn compare_button(context: &PageContext, example: &Rc<Counterexample>) -> Html {
    html! {
        if rules::removed(&example.scenario).is_some() {
            <button type="button" class="button" onclick={open(context, example, Opening::Compare)}>{ t!("Compare with the rule") }</button>
        }
    }
}

/// How a counterexample opens.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Opening {
    /// Paused at a moment.
    At(Time),
    /// Playing; with reduced motion, paused at the step at which the rule would act.
    Play,
    /// At the violation, beside the same script with the rule restored.
    Compare,
}

/// Returns a callback that opens the counterexample, and selects the step at which the removed rule
/// would have acted.
///
/// The callback also ends any "Try it yourself" exercise, so that the run does not count as the
/// user's solution.
pub(crate) fn open(
    context: &PageContext,
    example: &Rc<Counterexample>,
    opening: Opening,
) -> Callback<MouseEvent> {
    let act = context.act.clone();
    let example = Rc::clone(example);
    Callback::from(move |_| {
        let omission = example.omission();
        let at = match opening {
            Opening::At(at) => at,
            Opening::Play => omission.map_or(example.at, |omission| omission.at),
            Opening::Compare => example.at,
        };
        act.emit(UiAction::ShowDialog(None).into());
        act.emit(UiAction::Expand(CHALLENGE, false).into());
        act.emit(Change::OpenAt(Rc::new(example.scenario.clone()), at).into());
        act.emit(UiAction::Compare((opening == Opening::Compare).then(rules::restored)).into());
        act.emit(
            UiAction::Select(
                omission
                    .and_then(|omission| omission.event)
                    .map(Target::Event),
            )
            .into(),
        );
        act.emit(UiAction::ScrollTo(PageRegion::Stage).into());
        if opening == Opening::Play {
            act.emit(Change::Watch(Rc::new(example.scenario.clone())).into());
        }
    })
}

/// A counterexample that is compared by pointer identity.
struct ShownCounterexample(Rc<Counterexample>);

impl PartialEq for ShownCounterexample {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.0, &other.0)
    }
}

#[derive(PartialEq, Properties)]
struct LinkProps {
    example: ShownCounterexample,
}

/// Renders a link that opens the run at the violation. A page that is a local file has no such
/// link.
#[component]
fn Link(props: &LinkProps) -> Html {
    let field = use_node_ref();
    let status = use_state(String::new);
    let example = &props.example.0;
    let link_view = LinkView::at(example.at);
    let home_and_run = window::home().zip(address::link(&example.scenario, None).ok());
    let value =
        home_and_run.and_then(|(home, run)| share::link(&home, &run, &link_view, None).ok());
    use_cleared_by(value.clone().unwrap_or_default(), &status);
    let Some(value) = value else {
        return html! { <p class="hint">{ t!("This run has no link here. Open it, and save it as a file.") }</p> };
    };
    html! {
        <div class="finder-link">
            <textarea ref={field.clone()} readonly=true rows="1" aria-label={t!("Link")} {value} />
            <button type="button" class="button" onclick={copy_callback(t!("Link"), &field, &status)}>{ t!("Copy the link") }</button>
            <p class="hint" role="status">{ status.as_str() }</p>
        </div>
    }
}
