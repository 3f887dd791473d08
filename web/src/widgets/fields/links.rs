//! Builds the fields for what a message costs a server, and for the order of messages on a link.

use super::{edit, ms, plot};
use crate::widgets::{ChoiceProps, NumberProps, PageContext};
use quorumscope_engine::scenario::costs::{BANDWIDTH, MAX, PROCESSING};
use quorumscope_engine::t;
use quorumscope_model::action::UiAction;
use std::rc::Rc;

/// Returns the field for the time that a server needs to handle a message.
pub(crate) fn processing(context: &PageContext) -> NumberProps {
    let change = edit(context, PROCESSING, |scenario, time: &f64| {
        let mut changed = scenario.clone();
        changed.set_processing(ms(*time));
        changed
    });
    yew::props!(NumberProps {
        id: PROCESSING,
        label: t!("Processing time"),
        unit: "ms",
        value: context.view.scenario.processing().ms(),
        min: 0.0,
        max: f64::from(MAX),
        reach: 10.0,
        step: 0.001,
        hint: t!(
            "A server handles one received message at a time, for this long. The others wait in its inbox."
        ),
        plot: plot::against(context, PROCESSING.into()),
        change,
        leave: context.on(UiAction::LeaveField)
    })
}

/// Returns the field for the bandwidth of a server's uplink.
pub(crate) fn bandwidth(context: &PageContext) -> NumberProps {
    let change = edit(context, BANDWIDTH, |scenario, mbit: &f64| {
        let mut changed = scenario.clone();
        changed.set_bandwidth_kbit(Some((mbit * 1000.0).round() as u32));
        changed
    });
    let kbit = context.view.scenario.bandwidth_kbit().unwrap_or(0);
    yew::props!(NumberProps {
        id: BANDWIDTH,
        label: t!("Uplink bandwidth"),
        unit: t!("Mbit/s"),
        value: f64::from(kbit) / 1000.0,
        min: 0.0,
        max: f64::from(MAX),
        step: 0.001,
        hint: t!(
            "A server sends one copy of a message at a time, at this rate. 0 means unlimited."
        ),
        plot: plot::against(context, BANDWIDTH.into()),
        change,
        leave: context.on(UiAction::LeaveField)
    })
}

/// Returns the choice of whether messages arrive in the order of sending.
pub(crate) fn fifo(context: &PageContext) -> ChoiceProps {
    let change = edit(context, "fifo", |scenario, on: &String| {
        let mut changed = scenario.clone();
        changed.set_fifo(on == "true");
        changed
    });
    let options = [("false", t!("No")), ("true", t!("Yes"))];
    let options: Rc<[_]> = options
        .map(|(value, title)| (value.into(), title.into()))
        .into();
    yew::props!(ChoiceProps {
        id: "fifo",
        label: t!("FIFO channels"),
        options,
        value: context.view.scenario.is_fifo().to_string(),
        hint: t!("Messages from one node to another arrive in the order of sending."),
        change,
        leave: context.on(UiAction::LeaveField)
    })
}
