//! Builds the control of a main setting, which is a setting that stays in view on the first screen,
//! in a frame, or in a figure.
//!
//! A main setting is the same field as in the Settings panel, with some additions. Its slider spans
//! the range that its figure or its curve gives it, and has a mark where the system's bound starts
//! or stops holding.

use super::parameters::{Control, ParameterGroup, control};
use super::{byzantine, count, links, loss_field, moving, ms};
use crate::widgets::stepper::{Stepper, Threshold, list};
use crate::widgets::{NumberProps, PageContext};
use quorumscope_engine::base::json;
use quorumscope_engine::base::time::Span;
use quorumscope_engine::declarations::overview::Bound;
use quorumscope_engine::drawing::stage::duration;
use quorumscope_engine::network::latency::Latency;
use quorumscope_engine::registry;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::t;
use quorumscope_engine::text::language::numeral;
use quorumscope_explain::outcome::timeouts::headroom;
use quorumscope_model::action::{Action, Edit, UiAction};
use quorumscope_model::edit::setup::limits::MAX_LATENCY_MS;
use quorumscope_model::edit::setup::{Field, ScriptField, byzantine_nodes, latency};
use quorumscope_model::edit::sliders::Move;
use quorumscope_systems as systems;
use yew::prelude::*;

/// The maximum of the slider for a number in the script, if the figure gives the number no range.
const SLIDER_SCRIPT: f64 = 10_000.0;

/// Renders a main setting, with `bound` marked on its slider. Returns `None` if the field does not
/// apply to the scenario.
pub(crate) fn input(context: &PageContext, field: Field, bound: Option<&Bound>) -> Option<Html> {
    fitted(context, field, bound).map(widget)
}

/// Renders a control with its usual widget, which is a stepper or a list.
pub(crate) fn widget(control: Control) -> Html {
    match control {
        Control::Number(props) => html! { <Stepper ..props /> },
        Control::Choice(props) => list(&props),
    }
}

/// Returns the control of a field, with the range that its curve or its figure gives it.
pub(crate) fn fitted(
    context: &PageContext,
    field: Field,
    bound: Option<&Bound>,
) -> Option<Control> {
    Some(match control_of(context, field)? {
        Control::Number(mut props) => {
            // The slider spans the values of its curve, but the number field beside it accepts
            // other values too.
            let slider = field.slider(&context.view.scenario);
            let curve_range = slider.and_then(|slider| match *slider.values {
                [first, .., last] => Some([first, last].map(u32::from)),
                _ => None,
            });
            let figure = context.view.figure.as_deref();
            if let Some([first, last]) = figure
                .and_then(|figure_view| figure_view.range(field))
                .or(curve_range)
            {
                props.typed_min = Some(props.min);
                props.min = props.min.max(first.into()).min(props.value);
                props.reach = props.max.min(last.into()).max(props.value);
            }
            if let Some(bound) = bound {
                props.threshold = threshold(&context.view.scenario, field, bound, props.value);
            }
            props.note = note(context, field).or(props.note);
            Control::Number(props)
        }
        choice @ Control::Choice(_) => choice,
    })
}

/// Returns the mark of a bound on the slider of a field, whose present value is `current`.
fn threshold(scenario: &Scenario, field: Field, bound: &Bound, current: f64) -> Option<Threshold> {
    let value = bound.threshold?;
    let is_below = current <= f64::from(value);
    let consequence = if field == Field::Byzantine {
        t!("too many")
    } else if systems::Presentation::of(scenario).plays_whole() {
        t!("overloaded")
    } else {
        t!("no guarantee")
    };
    Some(Threshold {
        value,
        // Other settings can break the bound on traitors too, but more traitors never restore it.
        fails_above: field == Field::Byzantine || bound.holds == is_below,
        consequence,
    })
}

/// Returns the note beside a field's label, for what the number alone does not say. That is the
/// range of a latency, or in a frame the behaviour of the traitors.
fn note(context: &PageContext, field: Field) -> Option<AttrValue> {
    let scenario = &context.view.scenario;
    match (field, &scenario.latency) {
        (Field::Latency, Latency::Constant(_)) => None,
        (Field::Latency, Latency::Uniform { min, max }) => Some(
            [*min, *max]
                .map(|limit| numeral(&json::ms(limit).to_string()))
                .join("–")
                .into(),
        ),
        (Field::Latency, _) => Some(t!("mean").into()),
        (Field::Byzantine, _) if context.view.ui.mode.has_sliders => {
            let (_, name) = *byzantine_nodes(scenario).first()?;
            Some(t(scenario.spec.behaviour(name)?.title).into())
        }
        _ => None,
    }
}

/// Returns the plain control of a field, or `None` if the field does not apply.
fn control_of(context: &PageContext, field: Field) -> Option<Control> {
    let spec = context.view.scenario.spec;
    Some(Control::Number(match field {
        Field::Count(index) => count(context, index),
        Field::Byzantine => byzantine::count(context),
        Field::Latency => mean_latency(context),
        Field::Loss => loss_field(context),
        Field::Workload(index) => {
            return control(
                context,
                ParameterGroup::Workload,
                &spec.workload[index],
                true,
            );
        }
        Field::System(index) => {
            return control(
                context,
                ParameterGroup::System,
                &spec.parameters[index],
                true,
            );
        }
        Field::Processing => links::processing(context),
        // A stepper always has a slider.
        Field::Bandwidth => NumberProps {
            reach: 100.0,
            ..links::bandwidth(context)
        },
        Field::Fifo => return Some(Control::Choice(links::fifo(context))),
        Field::Script(script_field) => of_script(context, script_field)?,
    }))
}

/// Returns the control of a number in the script, or `None` if its action has been removed.
fn of_script(context: &PageContext, field: ScriptField) -> Option<NumberProps> {
    let value = field.value(&context.view.scenario)?;
    let [min, max] = field.bounds();
    let change = move |value| Action::Edit(Edit::of_script(field, value));
    Some(yew::props!(NumberProps {
        id: field.name().replace('.', "-"),
        label: field.label(),
        unit: field.unit(),
        hint: field.fault_title(),
        value,
        min,
        max,
        reach: max.min(SLIDER_SCRIPT).max(value),
        logarithmic: true,
        change: context.act.reform(change),
        leave: context.on(UiAction::LeaveField)
    }))
}

/// Returns the field for the mean latency, with a mark where timeouts begin to expire.
fn mean_latency(context: &PageContext) -> NumberProps {
    let id = "mean-latency";
    let change = moving(context, id, |mean| Move::Latency(ms(mean)));
    let mark = timeout_mark(&context.view.scenario);
    let hint = t!("The mean one-way delay of a message.");
    yew::props!(NumberProps {
        id,
        label: t!("Latency"),
        unit: "ms",
        hint: mark.map_or(hint.into(), |mark| format!(
            "{hint} {}",
            timeout_warning(mark)
        )),
        threshold: mark.map(|mark| Threshold {
            value: (mark.0 / 1000) as u32,
            fails_above: true,
            consequence: t!("timeouts"),
        }),
        value: latency::mean(&context.view.scenario.latency).ms(),
        min: 0.001,
        max: MAX_LATENCY_MS,
        reach: 2000.0,
        step: 0.001,
        logarithmic: true,
        change,
        leave: context.on(UiAction::LeaveField)
    })
}

/// Returns the mean latency above which a timeout can expire in a run without faults.
pub(crate) fn timeout_mark(scenario: &Scenario) -> Option<Span> {
    let headroom = headroom(scenario, registry::system(scenario.spec.name).timeouts())?;
    // The headroom is a factor in thousandths.
    Some(Span(
        latency::mean(&scenario.latency).times(headroom).0 / 1000,
    ))
}

pub(crate) fn timeout_warning(mark: Span) -> String {
    t!("Timeouts can expire above {time}.", time = duration(mark))
}
