//! Typesets LaTeX formulas as trees of known `MathML` elements.
//!
//! A library converts the LaTeX to `MathML` text. Formulas come from any lesson's author, so this
//! module guards the library on both sides. Beforehand it limits the formula's size, and rejects
//! input on which the library would panic. Afterwards it parses the output, and accepts only
//! elements and attributes from fixed lists.
//!
//! The parser of lessons does not call this module, so that the page can load it on demand.

mod rewrite;

use super::Lesson;
use super::keywords::{ATTRIBUTES, ELEMENTS, REFUSED};
use pulldown_latex::config::DisplayMode;
use pulldown_latex::event::{Content, Visual};
use pulldown_latex::{Event, Parser, RenderConfig, Storage, push_mathml};
use quorumscope_engine::t;
use quorumscope_export::source::SourceError;

const MAX_BYTES: usize = 2000;
/// The maximum number of commands with arguments. The library recurses into each such command, with
/// a large stack frame.
const MAX_COMMANDS: usize = 24;
const MAX_DEPTH: usize = 32;

/// A `MathML` element. Its name and those of its attributes come from fixed lists.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Element {
    /// The element's name, such as `mfrac`.
    pub name: &'static str,
    /// The names and values of the attributes.
    pub attributes: Vec<(&'static str, String)>,
    /// The element's plain text, which is empty if the element has children.
    pub text: String,
    /// The nested elements.
    pub children: Vec<Self>,
}

/// Typesets a formula within a line, or with `display` on a line of its own.
///
/// # Errors
/// Says why the formula cannot be typeset.
pub fn typeset(latex: &str, display: bool) -> Result<Element, String> {
    let tree = markup(latex, display).and_then(|markup| {
        let document = roxmltree::Document::parse(&markup).ok();
        let root = document.and_then(|document| element(document.root_element()));
        root.ok_or_else(unsupported)
    });
    tree.map_err(|reason| t!("this formula is shown as typed: {reason}", reason))
}

/// Returns a warning for each formula of a lesson that cannot be typeset.
#[must_use]
pub fn warnings(lesson: &Lesson) -> Vec<SourceError> {
    let formulas = lesson.formulas.iter();
    formulas
        .filter_map(|(at, latex)| Some(at.refuse(typeset(latex, true).err()?)))
        .collect()
}

fn unsupported() -> String {
    t!("it is too complex, or uses LaTeX that is not supported").into()
}

/// Looks up `name` in a list of names that are separated by spaces.
fn known(names: &'static str, name: &str) -> Option<&'static str> {
    names.split(' ').find(|known| *known == name)
}

/// Returns whether the library might panic by splitting a multi-byte character where it expects a
/// colour or a number of columns.
fn may_panic(latex: &str) -> bool {
    let mut after_number_signs = latex.split('#').skip(1);
    after_number_signs.any(|rest| !rest.bytes().take(6).all(|byte| byte.is_ascii()))
        || !latex.is_ascii() && (latex.contains("alignat") || latex.contains("alignedat"))
}

/// Returns whether a command needs an argument, by testing whether the library rejects the command
/// on its own.
fn takes_argument(command: &str) -> bool {
    let alone = format!("\\{command}");
    let storage = Storage::new();
    !["", "left", "right", "begin", "end", "text"].contains(&command)
        && Parser::new(&alone, &storage).any(|event| event.is_err())
}

fn unknown(command: &str) -> String {
    t!("{command} is not supported here", command)
}

/// Explains why the library rejected a formula. Names the unknown command or environment if there
/// is one, and otherwise uses the first line of the library's `error`.
fn reason(latex: &str, error: &str) -> String {
    // The culprit is a command or environment that gives the same kind of error when it is parsed
    // on its own.
    let fails_with = |snippet: &String, phrase: &str| {
        let storage = Storage::new();
        let first_error = Parser::new(snippet, &storage).find_map(Result::err);
        error.contains(phrase)
            && first_error.is_some_and(|failure| failure.to_string().contains(phrase))
    };
    let mut commands = rewrite::commands(latex).map(|name| format!("\\{name}"));
    let environments = latex.split("\\begin").skip(1);
    let mut environments = environments
        .filter_map(rewrite::split_group)
        .map(|(name, _)| format!("\\begin{{{name}}}"));
    let culprit = commands
        .find(|command| fails_with(command, "unknown primitive"))
        .or_else(|| {
            environments.find(|environment| fails_with(environment, "mathematical environment"))
        });
    let first_error = error.lines().next().unwrap_or_default();
    culprit.map_or_else(
        || first_error.replace("parsing error: ", ""),
        |command| unknown(&command),
    )
}

/// Checks that a formula is within the limits, and parses it into the library's events.
fn events<'a>(latex: &'a str, storage: &'a Storage) -> Result<Vec<Event<'a>>, String> {
    let names = rewrite::commands(latex);
    if let Some(name) = names.clone().find(|name| known(REFUSED, name).is_some()) {
        return Err(unknown(&format!("\\{name}")));
    }
    if may_panic(latex) || names.filter(|name| takes_argument(name)).count() > MAX_COMMANDS {
        return Err(unsupported());
    }
    let events: Result<Vec<_>, _> = Parser::new(latex, storage).collect();
    events.map_err(|error| reason(latex, &error.to_string()))
}

/// Returns the text or the operator's name in an event, if it has one.
const fn text_in<'a, 'b>(event: &'b mut Event<'a>) -> Option<&'b mut &'a str> {
    match event {
        Event::Content(Content::Text(text) | Content::Function(text)) => Some(text),
        _ => None,
    }
}

/// Converts a formula to `MathML` that is well-formed XML of limited depth.
fn markup(latex: &str, display: bool) -> Result<String, String> {
    if latex.len() > MAX_BYTES {
        return Err(unsupported());
    }
    let latex = rewrite::formula(latex);
    let storage = Storage::new();
    let mut events = events(&latex, &storage)?;
    // The events only borrow their texts, so the rewritten texts are collected first and then
    // substituted.
    let mut texts = Vec::new();
    for text in events.iter_mut().filter_map(text_in) {
        texts.push(rewrite::text(text).map_err(|command| unknown(&command))?);
    }
    for (text, mended) in events.iter_mut().filter_map(text_in).zip(&texts) {
        *text = mended;
    }
    let is_negation = |event: &&Event<'_>| matches!(event, Event::Visual(Visual::Negation));
    let negations = events.iter().filter(is_negation).count();
    // The library escapes neither the names of functions nor single characters.
    let is_markup = |event: &Event<'_>| matches!(event, Event::Content(Content::Function(name)) if name.contains(['<', '&']));
    if events.iter().any(is_markup) {
        return Err(unsupported());
    }
    let config = RenderConfig {
        display_mode: if display {
            DisplayMode::Block
        } else {
            DisplayMode::Inline
        },
        ..RenderConfig::default()
    };
    let mut markup = String::new();
    let events = events.into_iter().map(Ok::<_, std::fmt::Error>);
    push_mathml(&mut markup, events, config).map_err(|_| unsupported())?;
    // The library can strike out a sign, but not a letter or a group.
    if markup.matches('\u{338}').count() < negations {
        return Err(unknown("\\not"));
    }
    // The library writes HTML, which is more lenient than XML, so repair what an XML parser would
    // reject.
    let markup = markup
        .replace("\"minsize=", "\" minsize=")
        .replace("&<", "&amp;<")
        .replace("<<", "&lt;<")
        .replace("<\u{338}", "≮")
        .replace(rewrite::SPACE, "\u{a0}")
        .replace("&nbsp;", "\u{a0}");
    // Limit the nesting before the markup is parsed.
    let mut depth = 0_usize;
    for tag in markup.split('<').filter(|tag| !tag.ends_with(" />")) {
        depth = if tag.starts_with('/') {
            depth.saturating_sub(1)
        } else {
            depth + 1
        };
        if depth > MAX_DEPTH {
            return Err(unsupported());
        }
    }
    Ok(markup)
}

/// Converts an XML element and its children. Drops unknown attributes, and returns `None` if any
/// element is unknown.
fn element(node: roxmltree::Node<'_, '_>) -> Option<Element> {
    let attributes = node.attributes();
    let children = node.children().filter(roxmltree::Node::is_element);
    Some(Element {
        name: known(ELEMENTS, node.tag_name().name())?,
        attributes: attributes
            .filter_map(|attribute| {
                Some((
                    known(ATTRIBUTES, attribute.name())?,
                    attribute.value().into(),
                ))
            })
            .collect(),
        text: node.text().unwrap_or_default().into(),
        children: children.map(element).collect::<Option<_>>()?,
    })
}
