//! Renders a lesson's page as read-only HTML, which the side panel shows until the app has loaded.
//!
//! The HTML has the same elements and classes as the feature `lesson`, so that no text moves when
//! the app takes over. Controls above the text are inert, and controls below it are left out.

use html_escape::encode_text;
use quorumscope_course::lesson::{Choice, Figures, Lesson, Node, Prose, Tag, Task, unbroken};
use quorumscope_engine::text::language::t;

const TABS: [&str; 5] = ["Lesson", "Settings", "Faults", "Event log", "Inspect"];

/// Renders the introduction of the lesson with this number.
pub(crate) fn introduction(lesson: &Lesson, number: usize) -> String {
    let summary = encode_text(&lesson.summary);
    let text = prose(&lesson.introduction);
    let head = head(lesson, number, 0);
    panel(
        &format!(r#"{head}<p class="story">{summary}</p>{text}"#),
        false,
    )
}

/// Renders the question and the options of the step with this index.
pub(crate) fn step(lesson: &Lesson, number: usize, index: usize) -> String {
    let step = &lesson.steps[index];
    let title = encode_text(&step.title);
    let question = prose(&step.question);
    let mut page = head(lesson, number, index + 1);
    page += &format!(r#"<h3 tabindex="-1">{title}</h3><div class="asks">{question}</div>"#);
    if let Task::Choice(options) = &step.task {
        let options: String = options.iter().map(option).collect();
        page += &format!(r#"<div class="question"><fieldset>{options}</fieldset></div>"#);
    }
    panel(&page, !step.runs.is_empty())
}

fn option(option: &Choice) -> String {
    let text = match option.text.0.as_slice() {
        [Node::Element(Tag::Paragraph, content)] => nodes(content),
        other => nodes(other),
    };
    format!(r#"<label class="answer"><input type="radio" disabled><span>{text}</span></label>"#)
}

/// Wraps a page in the side panel, below an inert tab bar.
fn panel(page: &str, has_run: bool) -> String {
    let tab = |title| {
        let open = title == TABS[0];
        let title = encode_text(t(title));
        format!(r#"<button role="tab" class="tab" aria-selected="{open}">{title}</button>"#)
    };
    let tabs = TABS.map(tab).concat();
    let class = if has_run { "lesson" } else { "lesson reading" };
    let bar = format!(
        r#"<div class="panel-bar" inert aria-hidden="true"><div class="tabs">{tabs}</div></div>"#
    );
    format!(
        r#"{bar}<div class="pane" tabindex="0"><section class="{class}"><div class="lesson-page translate" translate="yes">{page}</div></section></div>"#
    )
}

/// Renders the lesson's title, and a dot for each page. For `current_page`, the introduction is
/// page 0.
fn head(lesson: &Lesson, number: usize, current_page: usize) -> String {
    let steps = (1..=lesson.steps.len()).map(|step| step.to_string());
    let labels = ["i".into()].into_iter().chain(steps).chain(["✓".into()]);
    let dot = |(page, label): (usize, String)| {
        let current = if page == current_page {
            r#" aria-current="step""#
        } else {
            ""
        };
        format!(r#"<li><button class="dot"{current}>{label}</button></li>"#)
    };
    let title = encode_text(&lesson.title);
    let dots = labels.enumerate().map(dot).collect::<String>();
    let back = r#"<span class="button icon bare" inert></span>"#;
    format!(
        r#"<header class="chapter">{back}<h2 id="chapter">{number} · {title}</h2><ol class="dots" inert aria-hidden="true">{dots}</ol></header>"#
    )
}

pub(crate) fn prose(text: &Prose) -> String {
    format!(
        r#"<div><div class="prose translate" translate="yes">{}</div></div>"#,
        nodes(&text.0)
    )
}

fn nodes(content: &[Node]) -> String {
    let node = |node: &Node| match node {
        Node::Text(text) => encode_text(&unbroken(text)).into(),
        Node::Placeholder(figure) => Figures::default().text(figure),
        Node::Element(tag, content) => element(tag, &nodes(content)),
    };
    content.iter().map(node).collect()
}

fn element(tag: &Tag, content: &str) -> String {
    let name = match tag {
        Tag::Paragraph => "p",
        Tag::List(None) => "ul",
        Tag::List(Some(_)) => "ol",
        Tag::Item => "li",
        Tag::Emphasis => "em",
        Tag::Strong => "strong",
        Tag::Code => "code",
        Tag::CodeBlock => return format!(r#"<pre tabindex="0"><code>{content}</code></pre>"#),
        Tag::Table => return format!(r#"<div class="table"><table>{content}</table></div>"#),
        Tag::HeaderRow => return format!("<tr>{}</tr>", content.replace("td>", "th>")),
        Tag::Row => "tr",
        Tag::Cell => "td",
        _ if tag.is_block() => "div",
        _ => "span",
    };
    format!("<{name}>{content}</{name}>")
}
