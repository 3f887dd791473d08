//! The result code: what was done, to be handed in, or taken to another machine.

use super::learn;
use crate::action::Change;
use crate::browser::window;
use crate::components::PageContext;
use crate::components::widgets::dialog::copying;
use crate::study::Learn;
use quorumscope_core::course::code::{MARK, encode};
use quorumscope_core::course::progress::Progress;
use quorumscope_core::course::xapi::statements;
use quorumscope_core::t;
use serde_json::Value;
use std::rc::Rc;
use web_sys::{HtmlInputElement, HtmlTextAreaElement};
use yew::prelude::*;

/// What it is handed.
#[derive(Clone, PartialEq, Properties)]
pub(super) struct CodeProps {
    /// The page.
    pub(super) context: PageContext,
}

/// All that was done as a file of xAPI statements, in an address of its own.
fn xapi(progress: &Progress) -> String {
    let said = Value::from(statements(progress, &window::place())).to_string();
    let said = js_sys::encode_uri_component(&said);
    format!("data:application/json,{said}")
}

/// The code, the name that it bears, and a field for one from elsewhere.
#[component]
pub(super) fn Code(props: &CodeProps) -> Html {
    let (own, other) = (use_node_ref(), use_node_ref());
    let said = use_state(String::new);
    let sure = use_state(|| false);
    let context = &props.context;
    let progress = context
        .view
        .ui
        .study
        .as_ref()
        .map(|study| Rc::clone(&study.progress));
    // Both are made when something was done, and not whenever the page is drawn.
    let written = use_memo(progress.unwrap_or_default(), |progress| {
        (format!("{MARK}{}", encode(progress)), xapi(progress))
    });
    let Some(study) = &context.view.ui.study else {
        return Html::default();
    };
    let name = {
        let act = context.act.clone();
        Callback::from(move |event: Event| {
            let field = event.target_unchecked_into::<HtmlInputElement>();
            act.emit(Change::Study(Learn::Name(field.value().into())).into());
        })
    };
    let word = {
        let act = context.act.clone();
        Callback::from(move |event: Event| {
            let field = event.target_unchecked_into::<HtmlInputElement>();
            act.emit(Change::Study(Learn::Word(field.value().into())).into());
        })
    };
    let bring = {
        let (act, other) = (context.act.clone(), other.clone());
        Callback::from(move |_: MouseEvent| {
            if let Some(field) = other.cast::<HtmlTextAreaElement>() {
                act.emit(Change::Study(Learn::Bring(field.value().into())).into());
            }
        })
    };
    let ask = {
        let sure = sure.clone();
        Callback::from(move |_: MouseEvent| sure.set(true))
    };
    let (code, file) = &*written;
    let nothing = study.progress.steps.is_empty();
    html! {
        <details class="code">
            <summary>{ t!("Hand in, or continue on another device") }</summary>
            <label>{ t!("Your name") }<input type="text" maxlength="80" autocomplete="name" value={study.progress.who.clone()} onchange={name} /></label>
            <label>{ t!("Course keyword, if your teacher gave you one") }<input type="text" maxlength="80" autocomplete="off" value={study.progress.course.clone()} onchange={word} /></label>
            <label hidden={nothing}>{ t!("Your result code") }<textarea ref={own.clone()} readonly=true rows="3" value={code.clone()} /></label>
            <p class="hint">{ t!("It contains your answers and the runs that reached their goals, so a teacher can replay \
                them. It proves that these runs reach the goals, but not who made them.") }</p>
            <button type="button" class="button" hidden={nothing} onclick={copying(t!("Result code"), &own, &said)}>{ t!("Copy it") }</button>{ " " }
            <a class="button" hidden={nothing} download="xapi.json" href={file.clone()}>{ t!("Save as xAPI statements") }</a>
            <p role="status">{ (*said).clone() }</p>
            <label>{ t!("Your result code from another device") }<textarea ref={other} rows="2" /></label>
            <button type="button" class="button" onclick={bring}>{ t!("Restore progress") }</button>
            <button type="button" class="button" hidden={nothing || *sure} onclick={ask}>{ t!("Delete my progress…") }</button>
            <button type="button" class="button" hidden={nothing || !*sure} onclick={learn(context, Learn::Forget)}>{ t!("Yes, delete it permanently") }</button>
        </details>
    }
}
