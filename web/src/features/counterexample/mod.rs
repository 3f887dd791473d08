//! The dialog "Break a rule", which shows why each rule of a protocol is needed.
//!
//! The user chooses a rule to remove, and then has three tabs: watch a stored counterexample,
//! search for a new one, or try to break the protocol by hand. If no rule is chosen, only the
//! search is offered.

mod dialog;
mod finder;
mod report;

use crate::features::{Feature, Slot};
use crate::widgets::counterexample::story;
use crate::widgets::rules::{challenge, offers_challenges, sources};
use crate::widgets::tabs::Tabs;
use crate::widgets::{Choice, PageContext};
use finder::Finder;
use quorumscope_engine::model::removable::{NONE, RemovableRule};
use quorumscope_engine::model::spec::Spec;
use quorumscope_engine::registry;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::{t, text};
use quorumscope_model::edit::rules;
use quorumscope_model::ui::Dialog;
use std::rc::Rc;
use story::Stored;
use yew::prelude::*;

pub(super) struct Entry;

impl Feature for Entry {
    fn view(&self, slot: Slot, context: &PageContext) -> Option<Html> {
        (slot == Slot::Dialogs)
            .then(|| html! { <dialog::CounterexampleDialog ..context.clone() /> })
    }
}

/// The id of the tab panel.
const PANEL: &str = "finder-panel";

#[derive(Clone, Copy, PartialEq, Eq)]
enum RuleTab {
    Watch,
    Search,
    Try,
}

impl RuleTab {
    const fn title(self) -> &'static str {
        match self {
            Self::Watch => text!("Watch it fail"),
            Self::Search => text!("Search for a failure"),
            Self::Try => text!("Try it yourself"),
        }
    }
}

/// The selected rule and tab.
#[derive(Clone, Copy, PartialEq)]
struct ChosenRule {
    rule: Option<&'static RemovableRule>,
    tab: RuleTab,
}

impl ChosenRule {
    /// Returns the initial choice, which is the rule that the scenario already removes. Without
    /// such a rule, the choice is the system's first rule, or no rule if the dialog was opened to
    /// search.
    fn initial(scenario: &Scenario, searches: bool) -> Self {
        let first_rule = registry::system(scenario.spec.name).removable().first();
        Self {
            rule: rules::removed(scenario).or(first_rule.filter(|_| !searches)),
            tab: if searches {
                RuleTab::Search
            } else {
                RuleTab::Watch
            },
        }
    }
}

/// Renders the dialog's contents.
fn counterexample(context: &PageContext) -> Html {
    html! { <Contents ..context.clone() /> }
}

#[component]
fn Contents(context: &PageContext) -> Html {
    let scenario = &context.view.scenario;
    let choice = use_state_eq(|| None::<ChosenRule>);
    let opened_to_search = match context.view.ui.place.dialog {
        Some(Dialog::Counterexample { searches }) => Some(searches),
        _ => None,
    };
    let choose = choice.setter();
    // Forget the user's choice when the dialog opens or closes, or the system changes.
    use_effect_with((opened_to_search, scenario.spec.name), {
        let choose = choose.clone();
        move |_| choose.set(None)
    });
    let first = |searches| ChosenRule::initial(scenario, searches || story::is_found(scenario));
    let chosen = opened_to_search.map(|searches| choice.unwrap_or_else(|| first(searches)));
    let rule = chosen.and_then(|chosen| chosen.rule);
    // Without a rule, only the search is offered.
    let tab = chosen.map(|chosen| rule.map_or(RuleTab::Search, |_| chosen.tab));
    // The search stays mounted while it is not shown, to keep its result.
    html! {
        <div class="finder-contents">
            if let Some(chosen) = chosen {
                { rule_field(scenario.spec, chosen, choose.clone()) }
                if rule.is_some() { { tabs(context, chosen, choose) } }
            }
            <div id={PANEL} class="finder-panel" role={rule.map(|_| "tabpanel")} aria-label={rule.and(tab).map(|tab| t(tab.title()))}>
                <Finder context={context.clone()} {rule} is_shown={tab == Some(RuleTab::Search)} />
                { match rule.zip(tab) {
                    Some((rule, RuleTab::Watch)) => html! { <Stored context={context.clone()} {rule} /> },
                    Some((rule, RuleTab::Try)) => challenge_intro(context, rule),
                    _ => Html::default(),
                } }
            </div>
        </div>
    }
}

/// Renders the menu of removable rules, and the text of the chosen rule.
fn rule_field(
    spec: &'static Spec,
    chosen: ChosenRule,
    choose: UseStateSetter<Option<ChosenRule>>,
) -> Html {
    let rule_entries = registry::system(spec.name).removable().iter();
    let rule_entries = rule_entries.map(|rule| (rule.name, rules::title(spec, rule.name)));
    let entries = rule_entries.chain([(NONE, t!("None: search with all rules in place").into())]);
    let options: Rc<[(AttrValue, AttrValue)]> = entries
        .map(|(name, title)| (name.into(), title.into()))
        .collect();
    let change = Callback::from(move |name: String| {
        let rule = rules::find(spec, &name);
        choose.set(Some(ChosenRule { rule, ..chosen }));
    });
    html! {
        <div class="finder-rule">
            <Choice id="finder-rule" label={t!("Rule to remove")} {options} value={chosen.rule.map_or(NONE, |rule| rule.name)} {change} />
            <div aria-live="polite">
                if let Some(rule) = chosen.rule { <p>{ t(rule.rule) }</p> }
            </div>
        </div>
    }
}

fn tabs(
    context: &PageContext,
    chosen: ChosenRule,
    choose: UseStateSetter<Option<ChosenRule>>,
) -> Html {
    let mut offered = vec![RuleTab::Watch, RuleTab::Search];
    offered.extend(offers_challenges(context).then_some(RuleTab::Try));
    let tabs: Vec<_> = offered
        .iter()
        .map(|tab| (tab.title(), *tab == chosen.tab))
        .collect();
    let choose = Callback::from(move |index: usize| {
        choose.set(offered.get(index).map(|&tab| ChosenRule { tab, ..chosen }));
    });
    html! { <Tabs label={t!("Without this rule")} controls={PANEL} {tabs} {choose} /> }
}

/// Introduces the exercise in which the user injects faults to break the protocol without `rule`:
/// shows the property to violate, and a start button.
fn challenge_intro(context: &PageContext, rule: &'static RemovableRule) -> Html {
    let spec = context.view.scenario.spec;
    let property = spec
        .properties
        .iter()
        .find(|property| property.name == rule.property);
    html! {
        <>
            <div class="finder-report" tabindex="0">
                <p class="finder-status">{ t!("Goal: violate {some}", some = spec.property_title(rule.property)) }</p>
                <p>{ property.map(|property| t(property.description)) }</p>
                <p>{ t!("Inject faults, and play the run. It counts only if the correct protocol survives the same faults.") }</p>
                <div>{ sources(rule) }</div>
            </div>
            <div class="finder-actions">
                <button type="button" class="button strong" onclick={challenge(context, rule)}>{ t!("Start the challenge") }</button>
            </div>
        </>
    }
}
