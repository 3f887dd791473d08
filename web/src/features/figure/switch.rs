//! Shows a setting that has only two values as a switch between them.

use crate::widgets::fields::parameters::Control;
use yew::prelude::*;

/// What a switch shows and does.
struct Switch {
    id: AttrValue,
    label: AttrValue,
    values: [AttrValue; 2],
    is_second: bool,
    toggle: Callback<Event>,
}

/// Renders a control as a switch, or returns `None` if the control does not have exactly two
/// values.
pub(super) fn two_way_switch(control: &Control) -> Option<Html> {
    let Switch {
        id,
        label,
        values: [first, second],
        is_second,
        toggle,
    } = read(control)?;
    html! {
        <div class="field switch">
            <label for={id.clone()}>{ &label }</label>
            <label class="ends">
                <span class={classes!((!is_second).then_some("chosen"))}>{ first }</span>
                <input {id} type="checkbox" role="switch" checked={is_second} aria-label={format!("{label}: {second}")} onchange={toggle} />
                <span class={classes!(is_second.then_some("chosen"))}>{ second }</span>
            </label>
        </div>
    }
    .into()
}

/// Describes a control as a switch, if it is a choice of two options or a number with two adjacent
/// values.
fn read(control: &Control) -> Option<Switch> {
    match control {
        Control::Number(props) => {
            let ends = [props.min, props.reach];
            // The two ends must differ by one, which is tested with a tolerance because they are
            // floats.
            let is_pair = props.step >= 1.0 && (props.reach - props.min - 1.0).abs() < 0.5;
            let is_second = props.value > props.min;
            let other_value = ends[usize::from(!is_second)];
            let change = props.change.clone();
            let leave = props.leave.clone();
            let text = |end: f64| format!("{end} {}", props.unit).trim().to_owned().into();
            is_pair.then(|| Switch {
                id: props.id.clone(),
                label: props.label.clone(),
                values: ends.map(text),
                is_second,
                toggle: Callback::from(move |_| {
                    change.emit(other_value);
                    leave.emit(());
                }),
            })
        }
        Control::Choice(props) => {
            let [first, second] = &props.options[..] else {
                return None;
            };
            let is_second = props.value == second.0;
            let other_value = if is_second { first } else { second }.0.to_string();
            Some(Switch {
                id: props.id.clone(),
                label: props.label.clone(),
                values: [first.1.clone(), second.1.clone()],
                is_second,
                toggle: props.change.reform(move |_| other_value.clone()),
            })
        }
    }
}
