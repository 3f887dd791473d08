//! Provides the controls for removable protocol rules that several features share. They describe a
//! rule, and start a challenge, in which the user injects faults to break the protocol without that
//! rule.

use super::dialog::focus_when_ready;
use crate::widgets::PageContext;
use quorumscope_engine::base::time::Time;
use quorumscope_engine::model::removable::RemovableRule;
use quorumscope_engine::t;
use quorumscope_model::action::{Change, UiAction};
use quorumscope_model::edit::rules;
use quorumscope_model::ui::{Dialog, Notice, PageRegion, Panel};
use std::rc::Rc;
use yew::prelude::*;

/// The key in `ui.side.expanded` that marks a challenge as active, and the element id of its goal.
pub(crate) const CHALLENGE: &str = "challenge";

/// Returns whether to offer challenges (breaking a protocol that lacks a rule). Challenges require
/// the counterexample search, and are hidden in lessons, which have their own goals.
pub(crate) fn offers_challenges(context: &PageContext) -> bool {
    let ui = &context.view.ui;
    ui.place.study.is_none() && ui.may_open(Dialog::Counterexample { searches: false })
}

/// Returns a click handler that opens a scenario with `rule` removed, so that the user can try to
/// cause a violation by injecting faults.
pub(crate) fn challenge(
    context: &PageContext,
    rule: &'static RemovableRule,
) -> Callback<MouseEvent> {
    let act = context.act.clone();
    let spec = context.view.scenario.spec;
    Callback::from(move |_| {
        act.emit(UiAction::ShowDialog(None).into());
        match rules::challenge(spec, rule) {
            Ok(scenario) => {
                act.emit(Change::OpenAt(Rc::new(scenario), Time::ZERO).into());
                act.emit(UiAction::Expand(CHALLENGE, true).into());
                act.emit(UiAction::OpenPanel(Panel::Faults).into());
                act.emit(UiAction::ScrollTo(PageRegion::Stage).into());
                focus_when_ready(CHALLENGE);
            }
            Err(problem) => {
                let notice = Notice::error(t!(
                    "That cannot be run: {problem}. The run below is unchanged.",
                    problem
                ));
                act.emit(UiAction::Notify(Some(notice)).into());
            }
        }
    })
}

/// Renders the rule of the correct protocol, its source, and the public bug report if there is one.
pub(crate) fn description(rule: &RemovableRule) -> Html {
    html! {
        <>
            <p>{ t!("The removed rule: {rule}", rule = rule.rule) }</p>
            { sources(rule) }
        </>
    }
}

/// Cites the rule's source, and links to a related public bug report if there is one.
pub(crate) fn sources(rule: &RemovableRule) -> Html {
    html! {
        <>
            <p class="hint">{ t!("Source: {source}", source = rule.source) }</p>
            if !rule.bug.is_empty() {
                <p class="hint">{ t!("Public bug:") }{ " " }<a href={rule.bug} target="_blank" rel="noopener noreferrer">{ rule.bug.trim_start_matches("https://") }</a></p>
            }
        </>
    }
}
