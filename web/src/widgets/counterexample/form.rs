//! Renders the form of a search for a counterexample: the property, the fault model and the time
//! limit.
//!
//! The fault model says which classes of faults the search may inject, and how many. It starts as
//! what the system claims to tolerate, and the form warns if the user goes beyond that.

use crate::widgets::Choice;
use quorumscope_engine::registry;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::t;
use quorumscope_engine::text::template::list;
use quorumscope_exploration::search::{FaultClass, FaultModel, Search};
use std::rc::Rc;
use web_sys::HtmlInputElement;
use yew::prelude::*;

/// The time limits that the form offers, in seconds.
const SECONDS: [u32; 6] = [2, 10, 30, 120, 600, 3600];
const DEFAULT_SECONDS: u32 = 10;

/// The form's values.
#[derive(Clone)]
pub(crate) struct SearchForm {
    pub(crate) search: Search,
    pub(crate) seconds: u32,
    tolerated: FaultModel,
}

impl SearchForm {
    /// Returns the default form, which searches for a violation of any property, using only faults
    /// that the system tolerates.
    pub(crate) fn new(scenario: &Scenario) -> Self {
        let search =
            Search::new(scenario).against(registry::system(scenario.spec.name).removable());
        Self {
            tolerated: FaultModel::tolerated(&search.scenario),
            search,
            seconds: DEFAULT_SECONDS,
        }
    }

    /// Returns a callback that applies `edit` to a copy of the form's values, and passes the copy
    /// to `change`.
    fn on<E: 'static>(
        &self,
        change: &Callback<Self>,
        edit: impl Fn(&mut Self, E) + 'static,
    ) -> Callback<E> {
        let inputs = self.clone();
        change.reform(move |event| {
            let mut changed = inputs.clone();
            edit(&mut changed, event);
            changed
        })
    }
}

type SelectOptions = Rc<[(AttrValue, AttrValue)]>;

/// Renders the form, which is disabled while a search runs.
pub(crate) fn form(inputs: &SearchForm, is_busy: bool, change: &Callback<SearchForm>) -> Html {
    let scenario = &inputs.search.scenario;
    let classes = FaultClass::ALL
        .iter()
        .filter(|class| class.max_limit(scenario) > 0);
    html! {
        <fieldset class="finder-form" disabled={is_busy} aria-label={t!("What to search for")}>
            { property(inputs, change) }
            { time_limit(inputs, change) }
            <fieldset>
                <legend>{ t!("Fault model") }</legend>
                { for classes.map(|class| limit(inputs, *class, change)) }
            </fieldset>
            <div role="status">{ remarks(inputs) }</div>
        </fieldset>
    }
}

fn property(inputs: &SearchForm, change: &Callback<SearchForm>) -> Html {
    let spec = inputs.search.scenario.spec;
    let chosen = inputs.search.property;
    let any_option = (
        AttrValue::default(),
        t!("Any that the system claims").into(),
    );
    let properties = inputs.search.scenario.properties();
    let property_options = properties.clone();
    let property_options = property_options
        .map(|status| (status.name.into(), spec.property_title(status.name).into()));
    let options: SelectOptions = std::iter::once(any_option)
        .chain(property_options)
        .collect();
    let change = inputs.on(change, move |inputs, name: String| {
        inputs.search.property = properties.clone().find(|status| status.name == name);
    });
    html! {
        <Choice id="finder-property" label={t!("Property to violate")} {options} value={chosen.map_or("", |property| property.name)}
            hint={chosen.map_or("", |property| t(property.description))} stack=true {change} />
    }
}

fn time_limit(inputs: &SearchForm, change: &Callback<SearchForm>) -> Html {
    let option = |seconds: u32| {
        let title = match seconds / 60 {
            0 => t!("{seconds} s", seconds),
            minutes => t!("{minutes} min", minutes),
        };
        (seconds.to_string().into(), title.into())
    };
    let options: SelectOptions = SECONDS.into_iter().map(option).collect();
    let change = inputs.on(change, |inputs, seconds: String| {
        inputs.seconds = seconds.parse().unwrap_or(DEFAULT_SECONDS);
    });
    html! { <Choice id="finder-seconds" label={t!("Time limit")} {options} value={inputs.seconds.to_string()} {change} /> }
}

/// Renders the field for a class of faults, which is either a number of nodes or a check box.
fn limit(inputs: &SearchForm, class: FaultClass, change: &Callback<SearchForm>) -> Html {
    let id = format!("finder-{}", class.name());
    let limit = inputs.search.faults.limit(class);
    if class.is_counted() {
        let counts = (0..=class.max_limit(&inputs.search.scenario))
            .map(|count| AttrValue::from(count.to_string()));
        let options: SelectOptions = counts.map(|count| (count.clone(), count)).collect();
        let change = inputs.on(change, move |inputs, count: String| {
            inputs.search.faults.set(class, count.parse().unwrap_or(0));
        });
        return html! { <Choice {id} label={class.title()} {options} value={limit.to_string()} {change} /> };
    }
    let onchange = inputs.on(change, move |inputs, event: Event| {
        let is_allowed = event.target_unchecked_into::<HtmlInputElement>().checked();
        inputs.search.faults.set(class, is_allowed.into());
    });
    html! { <label class="box"><input {id} type="checkbox" checked={limit > 0} {onchange} />{ class.title() }</label> }
}

/// Renders remarks on how the fault model relates to what the system tolerates, and to the
/// scenario's own faults.
fn remarks(inputs: &SearchForm) -> Html {
    let SearchForm {
        search, tolerated, ..
    } = inputs;
    let excessive = FaultClass::ALL.iter();
    let excessive =
        excessive.filter(|class| search.faults.limit(**class) > tolerated.limit(**class));
    let excessive: Vec<String> = excessive.map(|class| class.title().into()).collect();
    html! {
        <>
            if excessive.is_empty() {
                <p class="hint">{ t!("These faults are within what the system claims to tolerate.") }</p>
            } else {
                <p class="warning">{ t!("Beyond what the system claims to tolerate: {some}. A violation may be expected.", some = list(&excessive)) }</p>
            }
            if !search.keeps_script() {
                <p class="warning">{ t!("The scenario's own faults exceed this fault model, and are left out.") }</p>
            }
        </>
    }
}
