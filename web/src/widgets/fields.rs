//! Builds the fields that edit a scenario, in the main settings and in the Settings panel.
//!
//! Most functions here return the properties of a field, and not its HTML, so that the same field
//! can be rendered by different widgets. A field never changes the scenario itself. It emits an
//! `Edit`, which the model applies.

pub(crate) mod byzantine;
pub(crate) mod distance;
pub(crate) mod forecast;
pub(crate) mod links;
pub(crate) mod lists;
pub(crate) mod main_setting;
pub(crate) mod parameters;
pub(crate) mod plot;

use crate::widgets::{NumberProps, PageContext};
use quorumscope_engine::base::time::Span;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::t;
use quorumscope_model::action::{Action, Edit, UiAction};
use quorumscope_model::edit::setup::{Field, is_loss, loss, with_count, with_loss};
use quorumscope_model::edit::sliders::Move;
use std::rc::Rc;
use yew::prelude::*;

/// The maximum of the slider for servers. The text field accepts more.
const SLIDER_NODES: f64 = 31.0;

/// The maximum of the slider for clients.
const SLIDER_CLIENTS: f64 = 8.0;

/// Returns a callback that edits the scenario on behalf of the field with this id. `change` makes
/// the new scenario from the old one and the field's value.
pub(crate) fn edit<T: 'static>(
    context: &PageContext,
    id: &str,
    change: impl Fn(&Scenario, &T) -> Scenario + 'static,
) -> Callback<T> {
    let field: Rc<str> = id.into();
    let change = Rc::new(change);
    context.act.reform(move |value: T| {
        let change = Rc::clone(&change);
        Action::Edit(Edit::of_field(
            Rc::clone(&field),
            Box::new(move |scenario| change(scenario, &value)),
        ))
    })
}

/// Returns a callback that turns a field's value into a `Move`, which changes n, f, the behaviour,
/// the latency or the loss.
pub(crate) fn moving<T: 'static>(
    context: &PageContext,
    id: &'static str,
    change: fn(T) -> Move,
) -> Callback<T> {
    context
        .act
        .reform(move |value| Action::Edit(Edit::moving(id, change(value))))
}

/// Returns the field for the number of nodes in the role with this index.
pub(crate) fn count(context: &PageContext, index: usize) -> NumberProps {
    let scenario = &context.view.scenario;
    let role = &scenario.spec.roles[index];
    let names_the_servers = role.serves && scenario.membership.serving().0 == role.noun();
    // The role that forms quorums is labelled n, as in the formulas.
    let forms_quorums = names_the_servers
        && (scenario.spec.quorums.is_some()
            || Field::first(scenario.spec).contains(&Field::Byzantine));
    let label = if forms_quorums {
        format!("{}, n", t(role.title))
    } else {
        t(role.title).into()
    };
    let id = if names_the_servers {
        "nodes"
    } else {
        role.plural
    };
    let value = f64::from(scenario.membership.count(index));
    let min = f64::from(role.bounds.0);
    let max = f64::from(role.bounds.1);
    // A role whose default is already large gets its whole range.
    let logarithmic = f64::from(role.default_count) > SLIDER_NODES / 2.0;
    let reach = if logarithmic {
        max
    } else if role.serves {
        SLIDER_NODES
    } else {
        SLIDER_CLIENTS
    };
    let change = if index == scenario.spec.main_role() {
        moving(context, id, |n: f64| Move::Size(n as u16))
    } else {
        edit(context, id, move |old, n: &f64| {
            with_count(old, index, *n as u16)
        })
    };
    // Choose the path by which a sweep names this count.
    let has_one_serving_role = scenario
        .spec
        .roles
        .iter()
        .filter(|role| role.serves)
        .count()
        == 1;
    let path = if role.serves && has_one_serving_role {
        "nodes".into()
    } else if !role.serves && role.plural == "clients" {
        "clients".into()
    } else {
        format!("cast.{}", role.plural)
    };
    let plot = plot::against(context, path).filter(|_| min < max);
    yew::props!(NumberProps {
        id,
        plot,
        label,
        value,
        min,
        max,
        reach: reach.min(max).max(value),
        logarithmic,
        change,
        leave: context.on(UiAction::LeaveField)
    })
}

/// Returns the field for the message loss rate of all links.
pub(crate) fn loss_field(context: &PageContext) -> NumberProps {
    // The field shows per cent, while the scenario stores per mille.
    let change = moving(context, "loss", |per_cent: f64| {
        Move::Loss((per_cent * 10.0).round() as u16)
    });
    // A sweep needs a loss action to vary, so the scenario gets at least the smallest loss.
    let plot = plot::prepared(context, |scenario| {
        let lossy = with_loss(scenario, loss(scenario).max(1));
        let index = lossy.script.iter().position(is_loss).unwrap_or_default();
        (lossy, format!("script[{index}].per_mille"))
    });
    yew::props!(NumberProps {
        id: "loss",
        plot,
        label: t!("Message loss"),
        unit: "%",
        value: f64::from(loss(&context.view.scenario)) / 10.0,
        min: 0.0,
        max: 100.0,
        reach: 30.0,
        step: 0.1,
        hint: t!("Probability that a message is lost, on every link."),
        change,
        leave: context.on(UiAction::LeaveField)
    })
}

/// Converts a field's milliseconds to a `Span`.
pub(crate) fn ms(value: f64) -> Span {
    Span((value * 1000.0).round() as u64)
}
