//! Two runs side by side: the stage of the other one, what differs, and how the two compare so far.

use super::Room;
use super::widgets::Choice;
use crate::browser::icons::icon;
use crate::edit::variation::{Variation, offered, title};
use crate::page::actions::{Action, Change, Look, Travel};
use crate::page::view::{Neighbour, View};
use crate::run::present::Present;
use crate::text::ms;
use crate::ui::{Panel, Place};
use crate::words::futures::{Difference, Way, difference, result};
use crate::words::stage::describe;
use quorumscope_core::fault::sentence;
use quorumscope_core::language::decimal;
use quorumscope_core::scenario::Scenario;
use quorumscope_core::t;
use std::rc::Rc;
use yew::prelude::*;

/// The button that opens the choice.
pub fn button(room: &Room) -> Html {
    let act = room.act.clone();
    let open = Callback::from(move |_: MouseEvent| {
        act.emit(Action::Look(Look::Open(Panel::Beside)));
        act.emit(Action::Look(Look::Bring(Place::Panel)));
    });
    let pressed = room.view.beside.is_some();
    let says = t!("Compare with a second run under the same faults");
    html! {
        <button type="button" class="button bare" data-does="beside" hidden={room.view.ui.embed || room.view.ui.locked}
            aria-pressed={pressed.to_string()} aria-label={t!("Side by side")} title={says} onclick={open}>
            { icon("beside") }<span>{ t!("Side by side") }</span>
        </button>
    }
}

/// The stage of the other run; the canvas is always there for whoever paints on it.
pub fn stage(room: &Room, canvas: &NodeRef) -> Html {
    let other = room.view.beside.as_ref();
    let label = other.map(|other| format!("{}. {}", other.title, describe(&other.present, None)));
    let head = other.map(|other| head(&room.view, other));
    html! {
        <section class="stage beside" hidden={other.is_none()} aria-label={t!("The second run")}>
            <canvas ref={canvas.clone()} data-picture="beside" role="img" aria-label={label}></canvas>
            <p class="corner tl">{ head }</p>
            { sums(other.map(|other| &other.present)) }
        </section>
    }
}

/// Below the stage on which the first run is: what it has come to, while there is another beside it.
pub fn below(room: &Room) -> Html {
    sums(room.view.beside.as_ref().map(|_| &room.view.present))
}

fn sums(present: Option<&Rc<Present>>) -> Html {
    html! { <p class="sums" hidden={present.is_none()}>{ present.map(|present| summary(present)) }</p> }
}

/// What the other run is, and how much of the script it cannot have.
fn head(view: &View, other: &Neighbour) -> Html {
    let left = other.left.len();
    let left = (left > 0).then(|| t!("{left:one fault|# faults} left out", left));
    html! { <><b>{ &other.title }</b>{ left.map(|left| format!(" · {left}")) }{ apart(view, other) }</> }
}

/// Where the other run is, if that is later: it goes on when this one is over.
fn apart(view: &View, other: &Neighbour) -> Option<String> {
    let at = other.present.now;
    (at > view.present.now).then(|| format!(" · {}", t!("continues until {at}", at = ms(at))))
}

/// What a run has come to, in a few words.
fn summary(present: &Present) -> String {
    let (asked, answered) = present.asked_and_answered();
    let broken = broken(present);
    let messages = present.stats.total_sent();
    let mut all = vec![
        t!("{answered} of {asked} answered", answered, asked),
        t!("{messages:one message|# messages}", messages),
    ];
    if !broken.is_empty() {
        all.push(t!("violated: {promises}", promises = broken.join(", ")));
    }
    all.join(" · ")
}

fn broken(present: &Present) -> Vec<String> {
    let broken = present.promises.iter().filter(|promise| !promise.holds());
    broken
        .map(|promise| present.spec.property_title(promise.promise.name))
        .collect()
}

/// The panel: what is to be different, and what comes of it.
pub fn panel(room: &Room) -> Html {
    let view = &room.view;
    html! {
        <>
            <p class="lead">{ t!("A second run at the same simulated time, with the same random seed, workload and faults. \
                Your actions apply to both.") }</p>
            <Offers scenario={Rc::clone(&view.scenario)} chosen={view.ui.beside.clone()} act={room.act.clone()} />
            { view.beside.as_ref().map(|other| compared(room, other)) }
        </>
    }
}

#[derive(Clone, PartialEq, Properties)]
struct OffersProps {
    scenario: Rc<Scenario>,
    chosen: Option<Variation>,
    act: Callback<Action>,
}

/// What can stand beside a run: each is tried, so this is not done anew while time goes on.
#[component]
fn Offers(props: &OffersProps) -> Html {
    let (scenario, chosen) = (&props.scenario, props.chosen.as_ref());
    let mut all = vec![(AttrValue::default(), AttrValue::from(t!("Nothing")))];
    let mut groups = vec![AttrValue::default()];
    let mut known = chosen.is_none();
    for (group, variation, title) in offered(scenario) {
        known |= chosen == Some(&variation);
        all.push((variation.to_string().into(), title.into()));
        groups.push(group.into());
    }
    // An address may ask for what is not in the list.
    if let Some(chosen) = chosen.filter(|_| !known) {
        all.push((chosen.to_string().into(), title(scenario, chosen).into()));
        groups.push(t!("As given in the URL").into());
    }
    let value = chosen.map(ToString::to_string).unwrap_or_default();
    let change = props
        .act
        .reform(|chosen: String| Action::Look(Look::Beside(chosen.parse::<Variation>().ok())));
    html! {
        <Choice id="beside" label={t!("Compare with")} options={Rc::from(all)} groups={Rc::from(groups)} value={value} stack=true {change} />
    }
}

/// What the other run cannot have, how the two differ, and the way to where they part.
fn compared(room: &Room, other: &Neighbour) -> Html {
    let view = &room.view;
    let left = other.left.iter().filter_map(|(place, why)| {
        let order = view.scenario.script.get(*place)?;
        let says = sentence(order, &view.scenario, None, false).text;
        Some(html! { <li key={place.to_string()}>{ says }{ " " }<span class="why">{ t!("Left out: {why}.", why) }</span></li> })
    });
    let (result, difference) = differ(view, other);
    let here = t!("This run");
    let row = |(name, values): &(String, [String; 2])| {
        html! { <tr key={name.clone()}><th scope="row">{ name }</th>{ for values.iter().map(|value| html! { <td>{ value }</td> }) }</tr> }
    };
    let alone = room.on(Change::Watch(Rc::clone(&other.scenario)));
    html! {
        <section class="futures theory" aria-label={t!("How the two runs compare so far")}>
            <ul class="left" hidden={other.left.is_empty()}>{ for left }</ul>
            <p role="status">{ result }</p>
            <p class="lead">{ format!("{}: {}", other.title, difference.says) }</p>
            <table class="verdicts">
                <thead><tr><th scope="col"><span class="visually-hidden">{ t!("Metric") }</span></th><th scope="col">{ here }</th><th scope="col">{ &other.title }</th></tr></thead>
                <tbody>{ for difference.rows.iter().map(row) }</tbody>
            </table>
            <div class="menu">
                { parting(room, &difference) }
                <a class="button" download="side-by-side.csv" href={table(&[here, &other.title], &difference)}>{ t!("Save the table") }</a>
                <button type="button" class="button" hidden={view.ui.locked} onclick={alone}>{ t!("Open the other run alone") }</button>
            </div>
        </section>
    }
}

fn differ(view: &View, other: &Neighbour) -> (String, Difference) {
    let now = view.present.now.max(other.present.now);
    let (result, mut difference) = view.reader.chronicle(|mine| {
        other.reader.chronicle(|theirs| {
            let here = Way {
                scenario: &view.scenario,
                run: mine,
            };
            let there = Way {
                scenario: &other.scenario,
                run: theirs,
            };
            let result = result(&other.title, [here, there], now);
            (result, difference(here, there, now))
        })
    });
    let both = [&view.present, &other.present].map(|present| match broken(present).join(", ") {
        none if none.is_empty() => t!("none violated").into(),
        names => names,
    });
    difference
        .rows
        .push((t!("Violated properties").into(), both));
    (result, difference)
}

/// The way to where the two part.
fn parting(room: &Room, difference: &Difference) -> Html {
    let Some((_, at)) = difference.first else {
        return html! {};
    };
    let onclick = room.on(Travel::Seek(at));
    let at = decimal(at.ms(), 1);
    html! { <button type="button" class="button" {onclick}>{ t!("Go to the first difference, at {at} ms", at) }</button> }
}

/// The table as a file, in an address of its own.
fn table(titles: &[&str; 2], difference: &Difference) -> String {
    let cell = |text: &str| format!("\"{}\"", text.replace('"', "\"\""));
    let mut lines = vec![format!(",{},{}", cell(titles[0]), cell(titles[1]))];
    let row = |(name, [here, there]): &(String, [String; 2])| {
        format!("{},{},{}", cell(name), cell(here), cell(there))
    };
    lines.extend(difference.rows.iter().map(row));
    let text = js_sys::encode_uri_component(&lines.join("\r\n"));
    format!("data:text/csv;charset=utf-8,{}", String::from(text))
}
