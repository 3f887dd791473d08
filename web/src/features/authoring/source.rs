//! The lesson editor's source pane: a toolbar, the Markdown in a text area, and the errors and
//! warnings that apply at the caret.
//!
//! A text area cannot show line numbers or highlights, so these are drawn on a copy of the text
//! behind it. The editor counts offsets in bytes and the browser in UTF-16 units; the functions
//! here that set the caret convert between the two.

use super::files::{IMAGE_TYPES, Intent, picker};
use super::parsed::Finding;
use super::{LessonEditor, Message};
use crate::browser::icons::icon;
use crate::browser::window::document;
use quorumscope_engine::t;
use quorumscope_model::edit::lesson_text::{LineKind, Outline, StepKind, TextEdit, utf16_len};
use std::ops::Range;
use wasm_bindgen::JsCast;
use web_sys::{FocusOptions, HtmlDocument, HtmlElement, HtmlTextAreaElement};
use yew::html::Scope;
use yew::prelude::*;

pub(super) fn source(editor: &LessonEditor, link: &Scope<LessonEditor>) -> Html {
    let file = &editor.store.draft.file;
    let shown_findings = current_findings(editor);
    // Mark the lines of the findings that lie in the open file.
    let marks = shown_findings
        .iter()
        .filter(|finding| finding.file == *file);
    let marks: Vec<_> = marks
        .filter_map(|mark| Some((mark.position?.0, mark.is_error)))
        .collect();
    let text = AttrValue::from(editor.text().to_owned());
    let oninput = link.callback(|event: InputEvent| {
        Message::Typed(event.target_unchecked_into::<HtmlTextAreaElement>().value())
    });
    let valid_message = match (editor.parsed.step(editor.section), &editor.result) {
        (None, _) => t!("The file is valid."),
        (Some(_), None) => t!("Running this step…"),
        (Some(_), Some(_)) => t!("This step passes the check with its own seed."),
    };
    html! {
        <>
            { toolbar(editor, link) }
            <div class="draft-code">
                <div>
                    <Lines text={text.clone()} {marks} />
                    <textarea ref={editor.area.clone()} value={text} aria-label={t!("Lesson as Markdown")} aria-describedby="draft-findings"
                        aria-invalid={editor.parsed.error.is_some().to_string()} spellcheck="false" autocapitalize="off" autocomplete="off" autocorrect="off"
                        {oninput} onselectionchange={link.callback(|_| Message::CaretMoved)}
                        onkeyup={link.callback(|_| Message::CaretMoved)} onclick={link.callback(|_| Message::CaretMoved)} />
                </div>
            </div>
            <div id="draft-findings" role="status">
                if shown_findings.is_empty() {
                    <p class="hint">{ valid_message }</p>
                } else {
                    { findings(&shown_findings, file, link) }
                }
            </div>
        </>
    }
}

/// Returns the findings to show below the text area.
///
/// If the open file has a parse error, that is the only finding. Otherwise the list holds any error
/// in another file, the findings from running the step at the caret, and the open file's warnings.
fn current_findings(editor: &LessonEditor) -> Vec<Finding> {
    let parsed = &editor.parsed;
    if let Some(error) = &parsed.error {
        return vec![error.clone()];
    }
    let warnings = parsed.warnings.iter();
    let warnings = warnings.filter(|warning| warning.file == editor.store.draft.file);
    let step_findings = editor.result.iter().flat_map(|result| &result.findings);
    let other_file_error = parsed.course.as_ref().err().into_iter();
    other_file_error
        .chain(step_findings)
        .chain(warnings)
        .cloned()
        .collect()
}

fn toolbar(editor: &LessonEditor, link: &Scope<LessonEditor>) -> Html {
    let draft = &editor.store.draft;
    let is_course_file = editor.parsed.is_course && draft.file == draft.bundle.main;
    let kind = |kind: StepKind| {
        html! { <button type="button" class="button" onclick={link.callback(move |_| Message::AddStep(kind))}>{ kind.title() }</button> }
    };
    html! {
        <div class="draft-tools">
            <button type="button" class="button" hidden={is_course_file} onclick={link.callback(|_| Message::UseRun)}
                title={t!("Gives the step at the caret the run on stage, its time or selected event, and its open view")}>{ t!("Use the current run and moment") }</button>
            <button type="button" class="button" hidden={is_course_file} aria-expanded={editor.shows_steps.to_string()} aria-controls="draft-steps"
                onclick={link.callback(|_| Message::ToggleSteps)}>{ icon("plus") }{ t!("Add a step") }</button>
            <div id="draft-steps" role="group" aria-label={t!("Type of step")} hidden={is_course_file || !editor.shows_steps}>{ for StepKind::ALL.map(kind) }</div>
            { picker(t!("Add an image…"), IMAGE_TYPES, Intent::Add, link) }
        </div>
    }
}

/// Renders a list of errors and warnings, each a button that goes to its line. A finding outside
/// the `open` file names its own file.
pub(super) fn findings(all: &[Finding], open: &str, link: &Scope<LessonEditor>) -> Html {
    let item = |finding: &Finding| {
        let file = finding.file.clone();
        let position = finding.position;
        let place = match (finding.is_error, position) {
            (true, Some((line, _))) => t!("Error on line {line}", line),
            (false, Some((line, _))) => t!("Warning on line {line}", line),
            (true, None) => t!("Error").into(),
            (false, None) => t!("Warning").into(),
        };
        let elsewhere = (file != open).then(|| format!(" ({file})"));
        html! {
            <li>
                <button type="button" class={classes!(finding.is_error.then_some("error"))} onclick={link.callback(move |_| Message::GoTo(file.clone(), position))}>
                    { icon("broken") }
                    <span><b>{ place }{ elsewhere }</b>{ " " }{ finding.message.clone() }</span>
                </button>
            </li>
        }
    };
    html! { <ul class="draft-findings" hidden={all.is_empty()}>{ for all.iter().map(item) }</ul> }
}

#[derive(PartialEq, Properties)]
struct LinesProps {
    text: AttrValue,
    /// The number of each line that has a finding, and whether that finding is an error.
    marks: Vec<(usize, bool)>,
}

/// Draws line numbers and highlights, using an invisible, identically wrapped copy of the text
/// behind the text area.
#[component]
fn Lines(props: &LinesProps) -> Html {
    let line = |(index, (text, kind)): (usize, (&str, LineKind))| {
        let class = match kind {
            _ if props.marks.contains(&(index + 1, true)) => Some("invalid"),
            _ if props.marks.contains(&(index + 1, false)) => Some("doubtful"),
            LineKind::Heading => Some("heading"),
            LineKind::Data => Some("data"),
            LineKind::Text => None,
        };
        html! { <div class={classes!(class)}><span>{ text.to_owned() }</span></div> }
    };
    html! { <div class="draft-lines" aria-hidden="true">{ for Outline::of(&props.text).lines().enumerate().map(line) }</div> }
}

/// Returns the position of the caret, in UTF-16 units.
pub(super) fn caret(area: &HtmlTextAreaElement) -> Option<u32> {
    area.selection_start().ok()?
}

/// Makes an edit as if it were typed, so that the browser can undo it.
pub(super) fn apply(area: &HtmlTextAreaElement, text: &str, edit: &TextEdit) {
    set_selection(area, text, &edit.range, true);
    // The command acts on the focused element, so it is used only if the text area has the focus.
    let document =
        document().filter(|document| document.active_element().as_ref() == Some(area.as_ref()));
    if let Some(document) = document.map(JsCast::unchecked_into::<HtmlDocument>) {
        let _ = document.exec_command_with_show_ui_and_value("insertText", false, &edit.text);
    }
    // If the command was skipped or had another result, set the text directly.
    let edited = edit.applied(text);
    if area.value() != edited {
        area.set_value(&edited);
    }
    set_selection(area, &edited, &edit.selection, true);
}

/// Selects a byte range of `text`. If `focus` is set, also focuses the text area without scrolling.
fn set_selection(area: &HtmlTextAreaElement, text: &str, range: &Range<usize>, focus: bool) {
    let units = |end: usize| utf16_len(text.get(..end).unwrap_or(text));
    let _ = area.set_selection_range(units(range.start), units(range.end));
    if focus {
        let options = FocusOptions::new();
        options.set_prevent_scroll(true);
        let _ = area.focus_with_options(&options);
    }
}

/// Puts the caret at a byte offset, and scrolls to it.
pub(super) fn place_caret(area: &HtmlTextAreaElement, text: &str, at: usize, focus: bool) {
    set_selection(area, text, &(at..at), focus);
    reveal(area, text, at);
}

/// Scrolls so that the line containing the byte offset `at` is near the top of the pane.
pub(super) fn reveal(area: &HtmlTextAreaElement, text: &str, at: usize) -> Option<()> {
    let index = text.get(..at)?.matches('\n').count();
    // The text area has no element for a line, so the line is measured in the copy behind it.
    let line = area
        .previous_element_sibling()?
        .children()
        .item(index as u32)?;
    let pane = area.parent_element()?.parent_element()?;
    pane.set_scroll_top(line.dyn_ref::<HtmlElement>()?.offset_top() - pane.client_height() / 4);
    Some(())
}
