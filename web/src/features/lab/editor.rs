//! Drives the CodeMirror editor of `web/editor/editor.js`.

use super::{Lab, Message};
use crate::browser::js::method;
use quorumscope_engine::t;
use wasm_bindgen::prelude::*;
use yew::NodeRef;
use yew::html::Scope;

/// A mounted editor, which is removed from the page when it is dropped.
pub(super) struct Editor {
    handle: JsValue,
    _on_edit: Closure<dyn Fn(String)>,
    _on_failure: Closure<dyn Fn()>,
}

impl Editor {
    /// Creates an editor inside `parent`, from the loaded JavaScript `module`.
    pub(super) fn mount(module: &JsValue, parent: &NodeRef, link: &Scope<Lab>) -> Option<Self> {
        let send_edit = link.callback(Message::Edit);
        let link = link.clone();
        let on_edit = Closure::<dyn Fn(String)>::new(move |text| send_edit.emit(text));
        let on_failure = Closure::<dyn Fn()>::new(move || link.send_message(Message::GoToError));
        let arguments = [
            parent.get()?.into(),
            t!("Program").into(),
            on_edit.as_ref().clone(),
            on_failure.as_ref().clone(),
        ];
        Some(Self {
            handle: method(module, "mount", &arguments).ok()?,
            _on_edit: on_edit,
            _on_failure: on_failure,
        })
    }

    pub(super) fn show(&self, name: &str, text: &str, is_read_only: bool) {
        self.call("show", &[name.into(), text.into(), is_read_only.into()]);
    }

    /// Marks a line with an error's message, or removes the mark.
    pub(super) fn mark(&self, error: Option<(u32, &str)>) {
        let (line, message) = error.unwrap_or_default();
        self.call("mark", &[line.into(), message.into()]);
    }

    /// Moves the cursor to the marked line.
    pub(super) fn reveal(&self) {
        self.call("reveal", &[]);
    }

    fn call(&self, name: &str, arguments: &[JsValue]) {
        let _: Result<JsValue, JsValue> = method(&self.handle, name, arguments);
    }
}

impl Drop for Editor {
    fn drop(&mut self) {
        self.call("destroy", &[]);
    }
}
