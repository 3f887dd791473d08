//! The settings panel: the scenario's parameters, and its properties in theory and in this run.

pub(crate) mod forecast;

mod latency;

mod lists;

mod metrics;

mod parameters;

mod next_step;

mod overlap;

mod regions;

mod plot;
pub(crate) mod primary;

mod removed_rule;

mod theory;

mod byzantine;

pub use next_step::{has_suggestion, next};

use crate::action::{Action, Change, Edit, UiAction};
use crate::components::PageContext;
use crate::components::widgets::{Choice, NumberField, NumberProps, collapsible};
use crate::edit::setup::{Field, is_loss, loss, reconciled, with_count, with_loss};
use parameters::ParameterGroup;
use quorumscope_core::engine::base::time::Span;
use quorumscope_core::engine::model::removable;
use quorumscope_core::engine::scenario::Scenario;
use quorumscope_core::systems;
use quorumscope_core::t;
use std::rc::Rc;
use yew::prelude::*;

/// The maximum of the slider for servers; the text field accepts more.
const SLIDER_NODES: f64 = 31.0;
/// The maximum of the slider for clients.
const SLIDER_CLIENTS: f64 = 8.0;

/// The Settings tab: the system's main settings first, then all others by section.
pub fn settings(context: &PageContext) -> Html {
    let spec = context.view.scenario.spec;
    let first = Field::first(spec);
    let [mut rule, mut cluster, mut network, mut byzantine, mut more] = [const { Vec::new() }; 5];
    for one in Field::all(spec) {
        let section = match one {
            _ if first.contains(&one) => continue,
            _ if one.sizes_the_cluster(spec) => &mut cluster,
            _ if one.name(spec) == removable::SETTING => &mut rule,
            Field::Latency | Field::Loss | Field::Fifo => &mut network,
            Field::Byzantine => &mut byzantine,
            _ => &mut more,
        };
        section.push(one);
    }
    let fields = |these: &[Field], leading| {
        let each = these.iter().map(|one| {
            html! { <div key={format!("{} {}", spec.name, one.name(spec))}>{ field(context, *one, leading) }</div> }
        });
        html! { <div class="fields">{ for each }</div> }
    };
    let rest = html! { <>{ fields(&more, false) }{ parameters::seed_and_end(context) }</> };
    html! {
        <>
            <section key="first" class="first" aria-label={t!("Main settings")}>{ fields(&first, true) }</section>
            <div key="extent">{ forecast::size_warning(context) }</div>
            <div key="theory">{ theory::theory(context) }</div>
            <div key="rule">{ fields(&rule, false) }</div>
            <h2 key="cluster">{ t!("Cluster") }</h2>
            <div key="system">{ system(context) }</div>
            <div key="counts">{ fields(&cluster, false) }</div>
            <h2 key="network" hidden={network.is_empty()}>{ t!("Network") }</h2>
            <div key="links">{ fields(&network, false) }</div>
            <div key="byzantine" hidden={byzantine.is_empty()}>{ collapsible(context, "byzantine", t!("Byzantine faults"), fields(&byzantine, false)) }</div>
            <div key="more">{ collapsible(context, "more", parameters::names(spec, &more), rest) }</div>
            <div key="metrics">{ metrics::metrics(context) }</div>
        </>
    }
}

/// One field; `leading` marks a main setting.
fn field(context: &PageContext, field: Field, leading: bool) -> Html {
    let spec = context.view.scenario.spec;
    match field {
        Field::Count(index) => html! { <NumberField ..count(context, index) /> },
        Field::Workload(index) => parameters::field(
            context,
            ParameterGroup::Workload,
            &spec.workload[index],
            leading,
        ),
        Field::System(index) if field.name(spec) == removable::SETTING => {
            removed_rule::field(context, &spec.knobs[index])
        }
        Field::System(index) => {
            parameters::field(context, ParameterGroup::System, &spec.knobs[index], leading)
        }
        Field::Latency => latency::latency_fields(context),
        Field::Loss => html! { <NumberField ..loss_field(context) /> },
        Field::Fifo => fifo_field(context),
        Field::Byzantine => byzantine::byzantine_fields(context),
    }
}

/// A callback that edits the scenario from the field with this id.
fn edit<T: 'static>(
    context: &PageContext,
    id: &str,
    change: impl Fn(&Scenario, &T) -> Scenario + 'static,
) -> Callback<T> {
    let (field, change): (Rc<str>, _) = (id.into(), Rc::new(change));
    context.act.reform(move |value: T| {
        let (change, edited) = (Rc::clone(&change), Rc::clone(&field));
        Action::Edit(Edit {
            field: Some(Rc::clone(&field)),
            change: Rc::new(move |scenario| reconciled(change(scenario, &value), &edited)),
        })
    })
}

/// The system selector, if there are several systems.
fn system(context: &PageContext) -> Html {
    let listed = systems::titles();
    if listed.len() < 2 {
        return Html::default();
    }
    let titles = listed
        .into_iter()
        .map(|(name, title)| (name.into(), t(title).into()));
    let options: Rc<[(AttrValue, AttrValue)]> = titles.collect();
    let spec = context.view.scenario.spec;
    let act = context.act.clone();
    let change = Callback::from(move |name: String| {
        act.emit(Action::Change(Change::System(name.into())));
    });
    html! {
        <Choice id="system" stack=true wraps=true label={t!("System")} {options} value={spec.name} hint={t(spec.says)} {change} leave={context.on(UiAction::LeaveField)} />
    }
}

/// The field for a role's node count.
fn count(context: &PageContext, index: usize) -> NumberProps {
    let scenario = &context.view.scenario;
    let role = &scenario.spec.roles[index];
    let alone = role.serves && scenario.cast.serving().0 == role.noun();
    // The role that forms quorums is labelled n, as in the formulas.
    let voters = alone
        && (scenario.spec.quorums.is_some()
            || Field::first(scenario.spec).contains(&Field::Byzantine));
    let label = if voters {
        format!("{}, n", t(role.title))
    } else {
        t(role.title).into()
    };
    let id = if alone { "nodes" } else { role.plural };
    let value = f64::from(scenario.cast.count(index));
    let (min, max) = (f64::from(role.bounds.0), f64::from(role.bounds.1));
    // A role whose default is already large gets its whole range.
    let logarithmic = f64::from(role.usual) > SLIDER_NODES / 2.0;
    let reach = if logarithmic {
        max
    } else if role.serves {
        SLIDER_NODES
    } else {
        SLIDER_CLIENTS
    };
    let change = edit(context, id, move |s, n: &f64| {
        with_count(s, index, *n as u16)
    });
    let alone_serves = scenario.spec.roles.iter().filter(|it| it.serves).count() == 1;
    let path = match role.serves {
        true if alone_serves => "nodes".into(),
        false if role.plural == "clients" => "clients".into(),
        _ => format!("cast.{}", role.plural),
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

/// The field for FIFO channels.
fn fifo_field(context: &PageContext) -> Html {
    let change = edit(context, "fifo", |scenario, on: &String| {
        let mut changed = scenario.clone();
        changed.set_fifo(on == "true");
        changed
    });
    let options = [("false", t!("No")), ("true", t!("Yes"))];
    let options: Rc<[_]> = options
        .map(|(value, title)| (value.into(), title.into()))
        .into();
    let value = if context.view.scenario.is_fifo() {
        "true"
    } else {
        "false"
    };
    html! {
        <Choice id="fifo" label={t!("FIFO channels")} {options} {value} {change} leave={context.on(UiAction::LeaveField)}
            hint={t!("Messages from one node to another arrive in the order of sending.")} />
    }
}

/// The field for the message loss rate of all links.
fn loss_field(context: &PageContext) -> NumberProps {
    let change = edit(context, "loss", |s, per_cent: &f64| {
        with_loss(s, (per_cent * 10.0).round() as u16)
    });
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
fn ms(value: f64) -> Span {
    Span((value * 1000.0).round() as u64)
}
