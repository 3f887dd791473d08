//! Calls JavaScript that has no bindings, and describes its exceptions.

use js_sys::{Error, Function, Reflect};
use wasm_bindgen::{JsCast, JsValue};

/// Calls a method by its name.
pub(crate) fn method(object: &JsValue, name: &str, args: &[JsValue]) -> Result<JsValue, JsValue> {
    let function: Function = Reflect::get(object, &name.into())?.dyn_into()?;
    function.apply(object, &args.iter().collect())
}

/// Returns the message of a thrown `Error`, or the thrown value itself if it is a string.
pub(crate) fn message(thrown: JsValue) -> String {
    match thrown.dyn_into::<Error>() {
        Ok(error) => error.message().into(),
        Err(other) => other.as_string().unwrap_or_default(),
    }
}
