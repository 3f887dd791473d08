//! What the run is made of, and what theory promises for it next to what it has shown.

mod extent;

mod latency;

mod metrics;

mod more;

mod next;

mod overlap;

mod places;

mod theory;

mod traitors;

pub use next::{leads, next, yours};

use super::Room;
use super::widgets::{Choice, NumberField, folded};
use crate::edit::setup::{loss, with_count, with_loss};
use crate::page::actions::{Action, Change, Edit, Look};
use quorumscope_core::cast::Role;
use quorumscope_core::scenario::Scenario;
use quorumscope_core::systems;
use quorumscope_core::t;
use quorumscope_core::time::Span;
use std::rc::Rc;
use yew::prelude::*;

/// The most nodes that the slider reaches; the field takes more.
const SLIDER_NODES: f64 = 31.0;

/// The setup panel.
pub fn setup(room: &Room) -> Html {
    let more = html! { <div style="margin-top: var(--s3)">{ more::more(room) }</div> };
    html! {
        <>
            <h2 key="cluster">{ t!("Cluster") }</h2>
            <div key="fields">{ cluster(room) }</div>
            <div key="extent">{ extent::extent(room) }</div>
            <div key="theory">{ theory::theory(room) }</div>
            <h2 key="network">{ t!("Network") }</h2>
            <div key="latency">{ latency::latency_fields(room) }</div>
            <div key="loss">{ loss_field(room) }</div>
            <div key="more">{ folded(room, "more", more::names(room.view.scenario.spec), more) }</div>
            <div key="metrics">{ metrics::metrics(room) }</div>
        </>
    }
}

/// A callback that changes one thing of the scenario: in the field of this id.
fn edit<T: 'static>(
    room: &Room,
    id: &str,
    change: impl Fn(&Scenario, &T) -> Scenario + 'static,
) -> Callback<T> {
    let (field, change): (Rc<str>, _) = (id.into(), Rc::new(change));
    room.act.reform(move |value: T| {
        let change = Rc::clone(&change);
        Action::Change(Change::Edit(Edit {
            field: Some(Rc::clone(&field)),
            change: Rc::new(move |scenario| change(scenario, &value)),
        }))
    })
}

fn cluster(room: &Room) -> Html {
    let cast = &room.view.scenario.cast;
    let roles = cast.roles().iter().enumerate();
    let sized = |role: &Role| role.serves && role.bounds.0 < role.bounds.1;
    let counts = roles.filter(|(_, role)| sized(role));
    html! {
        <>
            { system(room) }
            { for counts.map(|(index, role)| count(room, index, role)) }
            { traitors::faulty(room) }
        </>
    }
}

/// Which system runs, where there is a choice.
fn system(room: &Room) -> Html {
    let listed = systems::titles();
    if listed.len() < 2 {
        return Html::default();
    }
    let titles = listed
        .into_iter()
        .map(|(name, title)| (name.into(), t(title).into()));
    let options: Rc<[(AttrValue, AttrValue)]> = titles.collect();
    let spec = room.view.scenario.spec;
    let act = room.act.clone();
    let change = Callback::from(move |name: String| {
        act.emit(Action::Change(Change::System(name.into())));
    });
    html! {
        <Choice id="system" label={t!("System")} {options} value={spec.name} hint={t(spec.says)} {change} leave={room.on(Look::Leave)} />
    }
}

/// How many nodes play a role.
fn count(room: &Room, index: usize, role: &'static Role) -> Html {
    let scenario = &room.view.scenario;
    let alone = scenario.cast.serving().0 == role.noun();
    // The one that votes are counted among has the letter of the theory.
    let voters = alone && scenario.spec.quorums.is_some();
    let label = if voters {
        format!("{}, n", t(role.title))
    } else {
        t(role.title).into()
    };
    let id = if alone { "nodes" } else { role.plural };
    let value = f64::from(scenario.cast.count(index));
    let (min, max) = (f64::from(role.bounds.0), f64::from(role.bounds.1));
    let change = edit(room, id, move |s, n: &f64| with_count(s, index, *n as u16));
    html! {
        <NumberField key={id} {id} {label} {value} {min} {max} reach={SLIDER_NODES.min(max).max(value)} {change} leave={room.on(Look::Leave)} />
    }
}

/// How much is lost on any link.
fn loss_field(room: &Room) -> Html {
    let change = edit(room, "loss", |s, per_cent: &f64| {
        with_loss(s, (per_cent * 10.0).round() as u16)
    });
    html! {
        <NumberField id="loss" label={t!("Message loss")} unit="%" value={f64::from(loss(&room.view.scenario)) / 10.0} min=0.0 max=100.0 reach=30.0 step=0.1
            hint={t!("Probability that a message is lost, on every link.")} {change} leave={room.on(Look::Leave)} />
    }
}

/// Milliseconds as a field has them.
fn ms(value: f64) -> Span {
    Span((value * 1000.0).round() as u64)
}
