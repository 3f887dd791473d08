//! A text field whose value takes effect when it is left.

use wasm_bindgen::JsCast;
use web_sys::{HtmlInputElement, HtmlTextAreaElement};
use yew::prelude::*;

#[derive(PartialEq, Properties)]
pub(crate) struct Props {
    pub(crate) value: AttrValue,
    /// Renders an `input` or a `textarea` with this `ref`, and without a `value`.
    pub(crate) field: Callback<NodeRef, Html>,
}

/// Renders a field, and sets its text only when the value changes. Yew would set the text in every
/// render, which would undo the user's typing.
#[component]
pub(crate) fn Committed(props: &Props) -> Html {
    let node = use_node_ref();
    use_effect_with((node.clone(), props.value.clone()), |(node, value)| {
        let Some(field) = node.get() else { return };
        if let Some(input) = field.dyn_ref::<HtmlInputElement>() {
            input.set_value(value);
            input.set_custom_validity("");
        } else if let Some(area) = field.dyn_ref::<HtmlTextAreaElement>()
            // Setting the text that the field already has would end a composition, and clear the
            // field's undo history.
            && area.value() != value.as_str()
        {
            area.set_value(value);
        }
    });
    props.field.emit(node)
}
