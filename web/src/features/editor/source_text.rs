//! The scenario editor's second tab, which shows the source in a text area with line numbers, and
//! the result of checking it.

use super::{EditorDialog, Message, reference};
use crate::browser::icons::icon;
use quorumscope_engine::t;
use quorumscope_model::edit::draft::{EditorDraft, SourceProblem, caret};
use web_sys::{Element, HtmlTextAreaElement};
use yew::html::Scope;
use yew::prelude::*;

pub(super) fn source_text(draft: &EditorDraft, link: &Scope<EditorDialog>) -> Html {
    let lines = draft.source.split('\n').count();
    let position = draft.problem.as_ref().and_then(|problem| problem.position);
    let error_line = position.map(|(line, _)| line.clamp(1, lines));
    let oninput = link.callback(|event: InputEvent| {
        Message::Typed(event.target_unchecked_into::<HtmlTextAreaElement>().value())
    });
    // Keep the column of line numbers level with the text.
    let onscroll = Callback::from(|event: Event| {
        let area: Element = event.target_unchecked_into();
        if let Some(numbers) = area.previous_element_sibling() {
            numbers.set_scroll_top(area.scroll_top());
        }
    });
    html! {
        <div class="editor-source">
            <div class="editor-code" style={error_line.map(|line| format!("--error-line: {line}"))}>
                { numbers(lines, error_line) }
                <textarea id="editor-source" value={draft.source.clone()} aria-label={t!("Scenario as YAML or JSON")} aria-describedby="editor-check"
                    aria-invalid={draft.problem.is_some().to_string()} wrap="off" spellcheck="false" autocapitalize="off" autocomplete="off" autocorrect="off"
                    {oninput} {onscroll} />
            </div>
            <div id="editor-check" role="status">
                if let Some(problem) = &draft.problem {
                    { error(problem, link) }
                } else {
                    <p class="valid">{ icon("check") }{ t!("Valid scenario: {system}", system = draft.form.base.spec.title) }</p>
                }
            </div>
            { reference::reference(draft.form.base.spec) }
        </div>
    }
}

/// Renders the column of line numbers, with the line `marked` highlighted.
fn numbers(lines: usize, marked: Option<usize>) -> Html {
    let list = |from: usize, to: usize| -> String {
        (from..=to).map(|line| line.to_string() + "\n").collect()
    };
    // Without a marked line, all numbers fall into the first list.
    let split = marked.unwrap_or(lines + 1);
    html! {
        <pre aria-hidden="true">
            { list(1, split - 1) }
            <mark hidden={marked.is_none()}>{ marked.map(|line| list(line, line)).unwrap_or_default() }</mark>
            { list(split + 1, lines) }
        </pre>
    }
}

/// Renders a problem in the source as a button that moves the caret to it.
fn error(problem: &SourceProblem, link: &Scope<EditorDialog>) -> Html {
    let location = problem
        .position
        .map(|(line, column)| t!("Line {line}, column {column}", line, column));
    html! {
        <button type="button" class="invalid" onclick={link.callback(|_| Message::ShowError)}>
            { icon("broken") }
            <span><b hidden={location.is_none()}>{ location.unwrap_or_default() }</b>{ " " }{ problem.message.clone() }
                { for problem.further.iter().map(|detail| html! { <><br />{ detail }</> }) }</span>
        </button>
    }
}

/// Puts the caret at a line and column, and scrolls that place to the middle of the text area.
pub(super) fn go_to(area: &HtmlTextAreaElement, text: &str, position: (usize, usize)) {
    let offset = caret(text, position) as u32;
    let _ = area.set_selection_range(offset, offset);
    // This scroll offset centres item `index`, counted from 1, among `count` items of equal size.
    let centred = |index: usize, count: usize, total: i32, visible: i32| {
        (f64::from(total) * (index as f64 - 0.5) / count.max(1) as f64) as i32 - visible / 2
    };
    let (line, column) = position;
    let lines = text.split('\n').count();
    let columns = text.lines().map(|line| line.chars().count()).max();
    let top = centred(line, lines, area.scroll_height(), area.client_height());
    let left = centred(
        column,
        columns.unwrap_or(0),
        area.scroll_width(),
        area.client_width(),
    );
    area.set_scroll_top(top);
    area.set_scroll_left(left);
}
