//! Renders the scenario editor's dialog, with its heading, tabs and buttons, and moves the focus
//! within it.

use super::{EditorDialog, EditorTab, Focus, Message, form, source_text, start};
use crate::widgets::PageContext;
use crate::widgets::dialog::dismissed;
use crate::widgets::tabs::{Tabs, titles};
use quorumscope_engine::{t, text};
use quorumscope_model::action::UiAction;
use quorumscope_model::edit::draft::SourceState;
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement};
use yew::html::Scope;
use yew::prelude::*;

const TABS: [&str; 2] = [text!("Title and notes"), text!("Source")];

/// Returns the current time of the run, in whole milliseconds.
pub(super) fn now(context: &PageContext) -> u64 {
    context.view.present.now.0 / 1000
}

pub(super) fn frame(editor: &EditorDialog, ctx: &Context<EditorDialog>) -> Html {
    let context = ctx.props();
    let link = ctx.link();
    let open = start(context).is_some();
    let onkeydown = link.batch_callback(|event: KeyboardEvent| {
        let is_apply_shortcut = event.key() == "Enter" && (event.ctrl_key() || event.meta_key());
        is_apply_shortcut.then(|| {
            event.prevent_default();
            Message::Apply
        })
    });
    html! {
        <dialog ref={editor.dialog.clone()} class="editor" aria-labelledby="editor-heading" oncancel={dismissed(context)} onclose={dismissed(context)} {onkeydown}>
            if open { { contents(editor, context, link) } }
        </dialog>
    }
}

fn contents(editor: &EditorDialog, context: &PageContext, link: &Scope<EditorDialog>) -> Html {
    let index = usize::from(editor.tab == EditorTab::Source);
    let choose =
        link.callback(|index: usize| Message::Show([EditorTab::Form, EditorTab::Source][index]));
    let has_source = editor.tab == EditorTab::Source && editor.draft.state != SourceState::Outdated;
    html! {
        <>
            <div class="editor-top">
                <h2 id="editor-heading" tabindex="-1">{ t!("Edit scenario") }</h2>
                <Tabs label={t!("Edit scenario")} controls="editor-panel" tabs={titles(&TABS, index)} {choose} />
            </div>
            <p class="editor-previous" hidden={editor.previous.is_none()}>
                <span>{ t!("An earlier draft is kept.") }</span>
                <button type="button" class="button" onclick={link.callback(|_| Message::Restore)}>{ t!("Restore draft") }</button>
            </p>
            <div id="editor-panel" role="tabpanel" aria-labelledby={format!("editor-panel-tab-{index}")}>
                { panel(editor, context, link) }
            </div>
            <p class="editor-report" role="status">{ editor.report.clone() }</p>
            <div class="editor-buttons">
                <button type="button" class="button" hidden={!has_source} onclick={link.callback(|_| Message::Download)}>{ t!("Download") }</button>
                <button type="button" class="button" hidden={!editor.draft.modified} onclick={link.callback(|_| Message::Discard)}>{ t!("Discard") }</button>
                <span class="spring"></span>
                <button type="button" class="button" onclick={context.on(UiAction::ShowDialog(None))}>{ t!("Close") }</button>
                <button type="button" class="button strong" aria-keyshortcuts="Control+Enter" title={t!("Apply (Ctrl+Enter)")}
                    onclick={link.callback(|_| Message::Apply)}>{ t!("Apply") }</button>
            </div>
        </>
    }
}

/// Renders the open tab. While the other tab has an error, renders a button that goes to the error
/// instead.
fn panel(editor: &EditorDialog, context: &PageContext, link: &Scope<EditorDialog>) -> Html {
    let blocked = |why: &str| {
        html! {
            <div class="editor-blocked">
                <p>{ why.to_owned() }</p>
                <button type="button" class="button" onclick={link.callback(|_| Message::ShowError)}>{ t!("Go to the error") }</button>
            </div>
        }
    };
    match (editor.tab, editor.draft.state) {
        (EditorTab::Form, SourceState::Outdated | SourceState::Current) => {
            form::form(editor, now(context), link)
        }
        (EditorTab::Form, SourceState::Invalid) => {
            blocked(t!("The source has an error. Correct it to use this form."))
        }
        (EditorTab::Source, SourceState::Outdated) if !editor.draft.errors().is_empty() => {
            blocked(t!("The form has an error. Correct it to see the source."))
        }
        (EditorTab::Form, SourceState::Unchecked) | (EditorTab::Source, SourceState::Outdated) => {
            html! { <p class="editor-blocked" hidden={!editor.report.is_empty()}>{ t!("Loading…") }</p> }
        }
        (EditorTab::Source, _) => source_text::source_text(&editor.draft, link),
    }
}

/// Moves the keyboard focus to `focus`. In the source text, also moves the caret to the error, if
/// there is one.
pub(super) fn focus(editor: &EditorDialog, focus: Focus) -> Option<()> {
    let id = match focus {
        Focus::Field(field) => form::id(field),
        Focus::AddNote => "editor-add-note".into(),
        Focus::Source => "editor-source".into(),
        Focus::Heading => "editor-heading".into(),
    };
    let dialog = editor.dialog.cast::<Element>()?;
    let element = dialog.query_selector(&format!("#{id}")).ok()??;
    element.dyn_ref::<HtmlElement>()?.focus().ok()?;
    if let Focus::Source = focus {
        let position = editor.draft.problem.as_ref()?.position?;
        source_text::go_to(element.dyn_ref()?, &editor.draft.source, position);
    }
    Some(())
}
