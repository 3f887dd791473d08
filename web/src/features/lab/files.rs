//! The lab's list of files, with the commands for each file of the program, and the other drafts
//! that this browser has saved.

use super::{Lab, Message, reading};
use crate::browser::folders::FileSource;
use crate::browser::{download, language};
use quorumscope_engine::t;
use quorumscope_model::edit::program_drafts::{Drafts, ProgramDraft};
use wasm_bindgen::JsValue;
use web_sys::HtmlInputElement;
use yew::html::Scope;
use yew::prelude::*;

pub(super) fn list(lab: &Lab, drafts: &Drafts, link: &Scope<Lab>) -> Html {
    let files = lab.draft.files.iter().enumerate();
    let others = drafts
        .0
        .iter()
        .filter(|other| other.files != lab.draft.files);
    let others: Vec<Html> = others.map(|other| draft(other, link)).collect();
    let scope = link.clone();
    let onchange = Callback::from(move |event: Event| {
        let field = event.target_unchecked_into::<HtmlInputElement>();
        if let Some(files) = field.files() {
            reading::read(FileSource::picked(&files), None, scope.clone());
        }
        field.set_value("");
    });
    let name = lab.new_name.clone();
    let onsubmit = link.batch_callback(move |event: SubmitEvent| {
        event.prevent_default();
        Some(Message::Create(name.cast::<HtmlInputElement>()?.value()))
    });
    html! {
        <div class="lab-files">
            <ul>{ for files.map(|(index, entry)| file(lab, index, entry, link)) }</ul>
            <form {onsubmit}>
                <input ref={&lab.new_name} type="text" required=true pattern={r"([\w\-][\w.\-]*\/)*[\w\-][\w.\-]*\.([cm]?js|json)"} maxlength="60" placeholder="name.js" title="name.js, lib/name.mjs" aria-label={t!("Name of a new file")} />
                <button type="submit" class="button">{ t!("New file") }</button>
                <label class="button">{ t!("Add files") }<input class="visually-hidden" type="file" accept=".js,.mjs,.cjs,.json" multiple=true onchange={onchange.clone()} /></label>
                <label class="button">{ t!("Choose a folder…") }<input class="visually-hidden" type="file" webkitdirectory=true {onchange} /></label>
            </form>
            if !others.is_empty() {
                <h2>{ t!("Other drafts in this browser") }</h2>
                <ul class="lab-drafts">{ for others.into_iter() }</ul>
            }
        </div>
    }
}

fn button(title: &str, subject: &str, onclick: Callback<MouseEvent>) -> Html {
    html! { <button type="button" class="button bare" aria-label={format!("{title}: {subject}")} {onclick}>{ title }</button> }
}

/// Renders a file with the commands that apply to it. The file at index 0 is the program's main
/// file.
fn file(lab: &Lab, index: usize, file: &(String, String), link: &Scope<Lab>) -> Html {
    let name = &file.0;
    let saved = file.clone();
    let download = Callback::from(move |_| {
        let (name, text) = &saved;
        let base_name = name.rsplit('/').next().unwrap_or(name);
        download::save_or_explain(base_name, text);
    });
    html! {
        <li key={name.as_str()}>
            <span class="mono">{ name }</span>
            if lab.is_given(name) {
                <small>{ t!("Read-only") }</small>
            } else if index > 0 {
                if !lab.is_given(&lab.draft.files[0].0) {
                    { button(t!("Make it the main file"), name, link.callback(move |_| Message::MakeMain(index))) }
                }
                if !lab.is_required(name) {
                    { button(t!("Remove"), name, link.callback(move |_| Message::Remove(index))) }
                }
            }
            { button(t!("Download"), name, download) }
        </li>
    }
}

fn draft(draft: &ProgramDraft, link: &Scope<Lab>) -> Html {
    let date = js_sys::Date::new(&(draft.edited_ms as f64).into());
    let date = String::from(date.to_locale_string(&language::current(), &JsValue::UNDEFINED));
    let name = draft
        .lesson
        .as_ref()
        .or(draft.files.first().map(|file| &file.0));
    let title = format!("{}, {date}", name.map_or("", String::as_str));
    let opened = draft.clone();
    let deleted = draft.clone();
    let delete = link.batch_callback(move |click: MouseEvent| {
        // The second click of a double click must not count as the confirmation.
        (click.detail() < 2).then(|| Message::Delete(deleted.clone()))
    });
    html! {
        <li>
            <span>{ &title }</span>
            { button(t!("Open"), &title, link.callback(move |_| Message::Resume(opened.clone()))) }
            <Delete key={draft.edited_ms} title={title.clone()} {delete} />
        </li>
    }
}

#[derive(PartialEq, Properties)]
struct DeleteProps {
    title: String,
    delete: Callback<MouseEvent>,
}

/// A delete button that asks for confirmation in place, since a sandboxed frame may not show the
/// browser's own dialog.
#[component]
fn Delete(DeleteProps { title, delete }: &DeleteProps) -> Html {
    let is_asking = use_state(|| false);
    if *is_asking {
        button(t!("Yes, delete it permanently"), title, delete.clone())
    } else {
        button(
            t!("Delete"),
            title,
            Callback::from(move |_| is_asking.set(true)),
        )
    }
}
