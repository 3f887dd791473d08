//! The lesson editor's dialog with its tabs and buttons, and the button that reopens the dialog.

use super::files::{self, Intent};
use super::{
    LessonEditor, LessonEditorTab, Message, checking, is_open, preview, reference, source,
};
use crate::browser::theme;
use crate::browser::window::document;
use crate::features::authoring::handout::HandOut;
use crate::widgets::dialog::dismissed;
use crate::widgets::tabs::Tabs;
use crate::widgets::{PageContext, icon_button};
use quorumscope_engine::{t, text};
use quorumscope_model::action::{Change, UiAction};
use quorumscope_model::study::CourseAction;
use quorumscope_model::ui::Dialog;
use wasm_bindgen::JsCast;
use web_sys::{ClipboardEvent, DataTransfer, HtmlDialogElement, HtmlElement};
use yew::html::Scope;
use yew::prelude::*;

const TABS: [(LessonEditorTab, &str); 6] = [
    (LessonEditorTab::Source, text!("Source")),
    (LessonEditorTab::Preview, text!("Preview")),
    (LessonEditorTab::Check, text!("lesson editor" | "Check")),
    (LessonEditorTab::Files, text!("Files")),
    (LessonEditorTab::Format, text!("Format")),
    (LessonEditorTab::HandOut, text!("Hand out")),
];

/// Returns whether the window is too narrow to show the source and the preview side by side.
pub(super) fn is_narrow() -> bool {
    theme::matches_media("(max-width: 52rem)")
}

/// Renders the editor's dialog, and the bar that leads back to the dialog while it is closed.
pub(super) fn frame(editor: &LessonEditor, ctx: &Context<LessonEditor>) -> Html {
    let context = ctx.props();
    let link = ctx.link();
    let open = is_open(context);
    // The page would open what is dropped or pasted as a run, so these events stop here.
    let ondragover = Callback::from(|event: DragEvent| {
        event.stop_propagation();
        if event
            .data_transfer()
            .is_some_and(|data| has(&data, "Files"))
        {
            event.prevent_default();
        }
    });
    let receive = {
        let link = link.clone();
        move |event: &Event, data: Option<DataTransfer>| {
            event.stop_propagation();
            let files = data.and_then(|data| data.files());
            if let Some(files) = files.filter(|files| files.length() > 0) {
                event.prevent_default();
                files::read(&files, Intent::Add, &link);
            }
        }
    };
    let onpaste = {
        let receive = receive.clone();
        Callback::from(move |event: Event| {
            let data = event.dyn_ref().and_then(ClipboardEvent::clipboard_data);
            // A word processor puts a picture on the clipboard along with copied text. Such a paste
            // must be treated as text, not as a file.
            receive(
                &event,
                data.filter(|data| !has(data, "text/html") || !has(data, "text/plain")),
            );
        })
    };
    let ondrop = Callback::from(move |event: DragEvent| receive(&event, event.data_transfer()));
    let shows_return_bar =
        !open && editor.offers_return && context.view.ui.may_open(Dialog::LessonEditor);
    html! {
        <>
            <dialog ref={editor.dialog.clone()} class={classes!("editor", "draft", is_narrow().then_some("narrow"))} aria-labelledby="draft-heading"
                oncancel={dismissed(context)} onclose={dismissed(context)} {ondragover} {ondrop} {onpaste}>
                { contents(editor, context, link) }
                { footer(editor, context, link) }
            </dialog>
            <aside class="draft-return" aria-label={t!("Lesson editor")} hidden={!shows_return_bar}>
                if editor.store.is_saved() {
                    <p>{ editor.store.draft.file.clone() }</p>
                } else {
                    <p class="error">{ t!("Your draft is not saved.") }</p>
                }
                <button type="button" class="button" aria-haspopup="dialog" onclick={context.on(Change::Study(CourseAction::Edit(None)))}>{ t!("Back to the editor") }</button>
                { icon_button("cross", t!("Hide this bar"), false, link.callback(|_| Message::Dismiss)) }
            </aside>
        </>
    }
}

fn has(data: &DataTransfer, kind: &str) -> bool {
    data.types().includes(&kind.into(), 0)
}

/// Renders the heading, the tabs, the source and the selected tab's panel.
fn contents(editor: &LessonEditor, context: &PageContext, link: &Scope<LessonEditor>) -> Html {
    // A wide window always shows the source, so the first tab is left out.
    let offered = &TABS[usize::from(!is_narrow())..];
    let selected = offered
        .iter()
        .position(|(tab, _)| *tab == editor.tab)
        .unwrap_or(0);
    let tabs = offered.iter().enumerate();
    let tabs: Vec<_> = tabs
        .map(|(index, (_, title))| (*title, index == selected))
        .collect();
    let choose = link.callback(move |selected: usize| Message::Show(offered[selected].0));
    let tab = offered[selected].0;
    let panel = match tab {
        _ if !is_open(context) => Html::default(),
        LessonEditorTab::Source => Html::default(),
        LessonEditorTab::Preview => preview::panel(editor, link),
        LessonEditorTab::Check => checking::panel(editor, link),
        LessonEditorTab::Files => files::panel(editor, link),
        LessonEditorTab::Format => reference::panel(),
        LessonEditorTab::HandOut => hand_out(editor, context, link),
    };
    let label = format!("draft-panel-tab-{selected}");
    // In a narrow window, the source is the first tab's panel.
    let as_panel = |value: &str| (tab == LessonEditorTab::Source).then(|| value.to_owned());
    html! {
        <>
            <div class="editor-top">
                <div class="draft-title">
                    <h2 id="draft-heading" tabindex="-1">{ t!("Lesson editor") }</h2>
                    <span class="hint">{ editor.store.draft.file.clone() }</span>
                </div>
                <Tabs label={t!("Lesson editor")} controls="draft-panel" {tabs} {choose} />
            </div>
            <div class="draft-panes">
                <div class="draft-source" hidden={is_narrow() && tab != LessonEditorTab::Source} id={as_panel("draft-panel")} role={as_panel("tabpanel")} aria-labelledby={as_panel(&label)}>
                    { source::source(editor, link) }
                </div>
                if tab != LessonEditorTab::Source {
                    <div id="draft-panel" class="draft-side" role="tabpanel" tabindex="0" aria-labelledby={label}>{ panel }</div>
                }
            </div>
        </>
    }
}

/// Renders the "Hand out" tab, or the draft's error if the draft does not parse.
fn hand_out(editor: &LessonEditor, context: &PageContext, link: &Scope<LessonEditor>) -> Html {
    if let Err(error) = &editor.parsed.course {
        return html! {
            <>
                <p class="draft-note">{ t!("Correct the error first.") }</p>
                { source::findings(std::slice::from_ref(error), &editor.store.draft.file, link) }
            </>
        };
    }
    html! {
        <>
            <p class="draft-note" hidden={editor.check.has_passed()}>{ t!("This version has not passed the check yet.") }</p>
            <HandOut context={context.clone()} own={editor.parsed.own.clone()} terms={editor.store.draft.terms.clone()} on_change={link.callback(Message::SetTerms)} />
        </>
    }
}

/// Renders the status messages and the buttons at the bottom of the dialog.
fn footer(editor: &LessonEditor, context: &PageContext, link: &Scope<LessonEditor>) -> Html {
    let report = &editor.report;
    let store = &editor.store;
    let file = store.draft.file.clone();
    html! {
        <>
            <div role="alert">
                if !store.is_saved() {
                    <p class="draft-report error">{ t!("This browser could not save your work: its storage is full or blocked. Download your drafts before you leave.") }</p>
                }
            </div>
            <div role="status">
                if !report.text.is_empty() {
                    <p class={classes!("draft-report", report.is_error.then_some("error"))}>
                        <span>{ report.text.clone() }</span>
                        { report.encodings.clone() }
                        if let Some(undo) = report.undo.clone() {
                            <button type="button" class="button" onclick={link.callback(move |_| undo.clone())}>{ t!("Undo") }</button>
                        }
                    </p>
                }
            </div>
            <div class="editor-buttons">
                <button type="button" class="button" onclick={link.callback(move |_| Message::Download(file.clone()))}>{ t!("Download") }</button>
                <span class="hint" hidden={!store.is_saved() || is_narrow()}>{ t!("Changes are saved in this browser. Close the editor to set up a run.") }</span>
                <span class="spring"></span>
                <button type="button" class="button" onclick={context.on(UiAction::ShowDialog(None))}>{ t!("Close") }</button>
                <button type="button" class="button strong" onclick={link.callback(|_| Message::Try)}>{ t!("Try it as a student") }</button>
            </div>
        </>
    }
}

/// Moves the focus to the heading if the button that had it is gone.
pub(super) fn keep_focus(dialog: &NodeRef) -> Option<()> {
    let dialog = dialog.cast().filter(HtmlDialogElement::open)?;
    if document()?
        .active_element()?
        .matches("body, [data-parked]")
        .ok()?
    {
        let heading = dialog.query_selector("h2").ok()??;
        heading.dyn_ref::<HtmlElement>()?.focus().ok()?;
    }
    Some(())
}
