//! The scenario editor's first tab, with fields for the title, description, notes and node names.
//! These texts annotate a run without affecting it.

use super::{EditorDialog, Message};
use crate::browser::icons::icon;
use crate::widgets::{Choice, icon_button};
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::scenario::Commentary;
use quorumscope_engine::t;
use quorumscope_model::edit::annotations::{AnnotationField, NoteRow};
use quorumscope_scene::text::capital;
use std::rc::Rc;
use web_sys::{HtmlInputElement, HtmlTextAreaElement};
use yew::html::Scope;
use yew::prelude::*;

/// The number of node names on a page. The names of a larger cluster are split into several pages.
pub(super) const NAMES_PER_PAGE: usize = 12;

/// Returns the id of a field's element.
pub(super) fn id(field: AnnotationField) -> String {
    match field {
        AnnotationField::Title => "editor-title".into(),
        AnnotationField::Description => "editor-description".into(),
        AnnotationField::Time(row) => format!("editor-time-{row}"),
        AnnotationField::Text(row) => format!("editor-text-{row}"),
        AnnotationField::Name(node) => format!("editor-name-{node}"),
    }
}

/// Renders the fields of a draft.
struct Fields<'a> {
    editor: &'a EditorDialog,
    link: &'a Scope<EditorDialog>,
}

/// Renders the form. `now` is the time that a new note gets, in milliseconds.
pub(super) fn form(editor: &EditorDialog, now: u64, link: &Scope<EditorDialog>) -> Html {
    let fields = Fields { editor, link };
    let form = &editor.draft.form;
    let has_max_notes = form.notes.len() >= Commentary::MAX_NOTES;
    html! {
        <div class="editor-form">
            <p class="hint">{ t!("These texts are part of the link and of exports. They do not affect the run.") }</p>
            { fields.error(None) }
            <div>
                <label for={id(AnnotationField::Title)}>{ t!("Title") }</label>
                { fields.line(AnnotationField::Title, &form.title, None, None) }
                { fields.error(Some(AnnotationField::Title)) }
            </div>
            <div>
                <label for={id(AnnotationField::Description)}>{ t!("Description") }</label>
                { fields.area(AnnotationField::Description, &form.description, None) }
                { fields.error(Some(AnnotationField::Description)) }
            </div>
            <section aria-labelledby="editor-notes">
                <h3 id="editor-notes">{ t!("Notes") }</h3>
                <p class="hint">{ t!("A note is a caption that appears at a given time, and can pause playback there.") }</p>
                <ol>{ for form.notes.iter().enumerate().map(|(row, note)| fields.note(row, note)) }</ol>
                <button type="button" class="button" id="editor-add-note" disabled={has_max_notes} onclick={link.callback(|_| Message::AddNote)}>
                    { icon("plus") }{ t!("Add a note at {now} ms", now) }
                </button>
                <p class="hint" hidden={!has_max_notes}>{ t!("A scenario has at most {most} notes.", most = Commentary::MAX_NOTES) }</p>
            </section>
            { fields.names() }
        </div>
    }
}

impl Fields<'_> {
    fn message(&self, field: Option<AnnotationField>) -> Option<&str> {
        let mut errors = self.editor.draft.errors().iter();
        let found = errors.find(|error| error.field == field);
        found.map(|error| error.message.as_str())
    }

    /// Renders the error of a field, or of the whole form if `field` is `None`.
    fn error(&self, field: Option<AnnotationField>) -> Html {
        let id = field.map(|field| id(field) + "-error");
        let message = self.message(field).map(capital);
        html! { <p class="error" {id} aria-live="polite">{ message.unwrap_or_default() }</p> }
    }

    /// Renders a single-line text field. `empty` is its placeholder.
    fn line(
        &self,
        field: AnnotationField,
        value: &str,
        label: Option<String>,
        empty: Option<String>,
    ) -> Html {
        let oninput = self.link.callback(move |event: InputEvent| {
            let input: HtmlInputElement = event.target_unchecked_into();
            Message::Set(field, input.value())
        });
        let inputmode = matches!(field, AnnotationField::Time(_)).then_some("decimal");
        html! {
            <input type="text" id={id(field)} value={value.to_owned()} aria-label={label} placeholder={empty} {inputmode} autocomplete="off" dir="auto"
                aria-invalid={self.message(Some(field)).is_some().to_string()} aria-describedby={id(field) + "-error"} {oninput} />
        }
    }

    fn area(&self, field: AnnotationField, value: &str, label: Option<String>) -> Html {
        let oninput = self.link.callback(move |event: InputEvent| {
            let area: HtmlTextAreaElement = event.target_unchecked_into();
            Message::Set(field, area.value())
        });
        html! {
            <textarea id={id(field)} value={value.to_owned()} aria-label={label} rows="2" dir="auto"
                aria-invalid={self.message(Some(field)).is_some().to_string()} aria-describedby={id(field) + "-error"} {oninput} />
        }
    }

    fn note(&self, row: usize, note: &NoteRow) -> Html {
        let number = row + 1;
        let time = t!("Time of note {number}, in milliseconds", number);
        let remove = self.link.callback(move |_| Message::RemoveNote(row));
        let onchange = self.link.callback(move |_| Message::TogglePause(row));
        html! {
            <li>
                <span class="number">{ self.line(AnnotationField::Time(row), &note.time, Some(time), None) }{ "ms" }</span>
                { self.area(AnnotationField::Text(row), &note.text, Some(t!("Text of note {number}", number))) }
                <label class="box">
                    <input type="checkbox" checked={note.pause} aria-label={t!("Pause at note {number}", number)} {onchange} />{ t!("Pause") }
                </label>
                { icon_button("cross", &t!("Remove note {number}", number), false, remove) }
                { self.error(Some(AnnotationField::Time(row))) }
                { self.error(Some(AnnotationField::Text(row))) }
            </li>
        }
    }

    /// Renders the fields for the current page of node names, with a menu of pages if there are
    /// several.
    fn names(&self) -> Html {
        let form = &self.editor.draft.form;
        let membership = &form.base.membership;
        let total = form.names.len();
        let pages = total.div_ceil(NAMES_PER_PAGE);
        let page = self.editor.names_page.min(pages.saturating_sub(1));
        let nodes = |page: usize| page * NAMES_PER_PAGE..total.min((page + 1) * NAMES_PER_PAGE);
        let short = |node: usize| membership.short(NodeId(node as u16));
        let option = |page: usize| {
            let title = match (nodes(page).start, nodes(page).end - 1) {
                (first, last) if first == last => short(first),
                (first, last) => format!("{} – {}", short(first), short(last)),
            };
            (AttrValue::from(page.to_string()), AttrValue::from(title))
        };
        let options: Rc<[_]> = (0..pages).map(option).collect();
        let change = |page: String| Message::NamesPage(page.parse().unwrap_or(0));
        let name = |node: usize| {
            let field = AnnotationField::Name(node);
            html! {
                <div>
                    <label for={id(field)}>{ capital(&membership.name(NodeId(node as u16))) }</label>
                    { self.line(field, &form.names[node], None, Some(short(node))) }
                    { self.error(Some(field)) }
                </div>
            }
        };
        html! {
            <section aria-labelledby="editor-names">
                <h3 id="editor-names">{ t!("Node names") }</h3>
                if pages > 1 {
                    <Choice id="editor-names-page" label={t!("Nodes to name")} {options} value={page.to_string()} change={self.link.callback(change)} />
                }
                <div class="editor-names">{ for nodes(page).map(name) }</div>
            </section>
        }
    }
}
