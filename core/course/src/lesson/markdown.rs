//! Reads a Markdown file into a list of top-level blocks, each with its position in the file.
//!
//! This is the first stage of parsing a lesson or a course file. [`MarkdownReader`] consumes the
//! events of the Markdown library, and builds front matter, headings, fenced blocks, lists of
//! options and prose. Within prose it also parses the `{{ ... }}` placeholders, whose values come
//! from a step's runs. The module `parse` then groups the blocks into steps.
//!
//! A lesson can come from anyone, so the reader limits its size and nesting, shows HTML as plain
//! text, and allows only certain links and images.

pub(super) mod dollars;
mod footnotes;
mod lint;

pub(crate) use footnotes::Footnotes;

use super::prose::{Node, Placeholder, Prose, Tag};
use super::query::Query;
use super::segments::OPTIONS;
use super::{Choice, Figures, MAX_BYTES};
use crate::glossary;
use pulldown_cmark::{self as cmark, Alignment, CodeBlockKind, Event, OffsetIter, Options, Parser};
use quorumscope_engine::base::json::{clipped, quoted, unknown};
use quorumscope_engine::base::problem::Problem;
use quorumscope_engine::{t, text};
use quorumscope_export::source::{Position, SourceError, with_line_feeds};
use std::iter::Peekable;
use std::ops::Range;

/// The maximum nesting of lists, quotes and emphasis.
const MAX_DEPTH: usize = 32;
const MAX_LINES: usize = 20_000;
const MAX_DECIMALS: usize = 9;
const LINK_SCHEMES: [&str; 3] = ["http", "https", "mailto"];
const IMAGE_TYPES: [&str; 5] = ["png", "jpeg", "gif", "webp", "svg+xml"];
/// A stand-in for `\{` while the text is searched for placeholders. Unicode reserves this character
/// for internal use.
const ESCAPED_BRACE: &str = "\u{fdd0}";

/// A top-level block of a file.
#[derive(Debug)]
pub(crate) enum Block {
    FrontMatter(String),
    Heading(Heading),
    /// A fenced block: the words after its fence, and its content.
    Fenced(String, String),
    /// A list with check boxes, which holds the options of a multiple-choice question.
    Options(Vec<Choice>),
    Prose(Node),
}

/// A heading, with the identifier and the classes from its attributes in braces.
#[derive(Debug)]
pub(crate) struct Heading {
    pub(crate) level: usize,
    pub(crate) id: Option<String>,
    pub(crate) classes: Vec<String>,
    pub(crate) text: Prose,
    /// Trailing braces that are text rather than attributes, as in `{1, 2}`. Not used to derive
    /// identifiers.
    suffix: String,
}

/// A parsed Markdown file: its blocks, and what was collected while reading them.
#[derive(Debug)]
pub(crate) struct Document {
    pub(crate) blocks: Vec<(Position, Block)>,
    pub(crate) warnings: Vec<SourceError>,
    pub(crate) footnotes: Footnotes,
    pub(crate) formulas: Vec<(Position, String)>,
}

impl Heading {
    pub(crate) fn title(&self) -> String {
        (self.name() + &self.suffix).trim().into()
    }

    /// Returns the title with its formulas, but without any other formatting.
    pub(super) fn with_formulas(&self) -> Prose {
        let mut flat = Vec::new();
        let mut nodes = self.text.nodes().into_iter();
        while let Some(node) = nodes.next() {
            flat.push(match node {
                // In this flat list, a formula's text is the next node.
                Node::Element(Tag::Formula | Tag::DisplayFormula, _) => {
                    Node::Element(Tag::Formula, nodes.next().into_iter().cloned().collect())
                }
                Node::Element(..) => continue,
                text => text.clone(),
            });
        }
        flat.push(Node::Text(self.suffix.clone()));
        Prose(flat)
    }

    /// Returns the title as plain text, without the braces at its end.
    pub(crate) fn name(&self) -> String {
        self.text.plain(&Figures::default())
    }

    /// Returns whether the heading has this class or one of these titles. Titles are compared
    /// without regard to case or a final colon.
    pub(crate) fn is(&self, class: &str, titles: &[&str]) -> bool {
        let title = self.name();
        let matches_title = |known: &&str| known.eq_ignore_ascii_case(title.trim_end_matches(':'));
        self.classes.iter().any(|known| known == class) || titles.iter().any(matches_title)
    }
}

impl Block {
    /// Converts the block to a node of a text. Returns `None` for front matter and options.
    pub(crate) fn into_node(self) -> Option<Node> {
        match self {
            Self::Heading(Heading {
                mut text, suffix, ..
            }) => {
                text.0.push(Node::Text(suffix));
                Some(Node::Element(Tag::Heading, text.0))
            }
            Self::Fenced(_, text) => Some(Node::Element(Tag::CodeBlock, vec![Node::Text(text)])),
            Self::Prose(node) => Some(node),
            Self::FrontMatter(_) | Self::Options(_) => None,
        }
    }
}

/// Reads a file, including its formulas and footnotes.
pub(crate) fn read(text: &str) -> Result<Document, SourceError> {
    read_with(
        text,
        OPTIONS | Options::ENABLE_MATH | Options::ENABLE_FOOTNOTES,
    )
}

/// Reads a file, treating formulas and footnotes as ordinary text.
pub(crate) fn read_basic(text: &str) -> Result<Document, SourceError> {
    read_with(text, OPTIONS)
}

fn read_with(text: &str, options: Options) -> Result<Document, SourceError> {
    if text.len() > MAX_BYTES {
        let message = t!("is longer than {most} bytes", most = MAX_BYTES);
        return Err(Problem::new("", message).into());
    }
    // Word processors and web pages put no-break spaces where Markdown needs plain ones.
    let text = &with_line_feeds(text).replace('\u{a0}', " ");
    if text.lines().count() > MAX_LINES {
        let message = t!("has more than {most} lines", most = MAX_LINES);
        return Err(Problem::new("", message).into());
    }
    let line_starts = text.match_indices('\n').map(|(offset, _)| offset + 1);
    let (masked, in_titles) = dollars::masked(text, options);
    let mut reader = MarkdownReader {
        text,
        masked: &masked,
        lines: std::iter::once(0).chain(line_starts).collect(),
        events: Parser::new_ext(&masked, options)
            .into_offset_iter()
            .peekable(),
        marker: None,
        in_title: false,
        footnotes: Footnotes::default(),
        formulas: Vec::new(),
        warnings: Vec::new(),
    };
    let mut blocks = Vec::new();
    while let Some((event, range)) = reader.events.next() {
        let at = reader.position(range.start);
        blocks.extend(reader.block(event, range)?.map(|block| (at, block)));
    }
    // Add the warnings about formulas in the title, suspicious Markdown and footnotes.
    let title_warning =
        t!("the main title is plain text, so this formula is not typeset: write it in Unicode");
    let in_titles = in_titles.into_iter().map(|offset| (offset, title_warning));
    for (offset, message) in in_titles.chain(lint::warnings(&masked, options)) {
        reader
            .warnings
            .push(reader.position(offset).refuse(message));
    }
    reader.warnings.extend(reader.footnotes.warnings());
    Ok(Document {
        blocks,
        warnings: reader.warnings,
        footnotes: reader.footnotes,
        formulas: reader.formulas,
    })
}

/// Builds blocks and nodes from the Markdown library's events, by recursive descent.
struct MarkdownReader<'a> {
    text: &'a str,
    /// The text that the events come from. See [`dollars::masked`].
    masked: &'a str,
    /// The offset at which each line begins.
    lines: Vec<usize>,
    events: Peekable<OffsetIter<'a>>,
    /// The state of the check box that was read last.
    marker: Option<bool>,
    /// Whether the title of the file or of a step is being read.
    in_title: bool,
    footnotes: Footnotes,
    formulas: Vec<(Position, String)>,
    warnings: Vec<SourceError>,
}

impl<'a> MarkdownReader<'a> {
    /// Converts a byte offset to a line and column. After the first few hundred bytes of a line,
    /// the column counts bytes instead of characters.
    fn position(&self, offset: usize) -> Position {
        const COUNTED: usize = 500;
        let line = self.lines.partition_point(|start| *start <= offset);
        let line_start = &self.text[self.lines[line - 1]..offset];
        let column = match line_start.len() {
            ..COUNTED => line_start.chars().count() + 1,
            length => length + 1,
        };
        Position::new(line, column)
    }

    /// Reads the top-level block that begins with `event`. Returns `None` if the block has nothing
    /// to show, as for a comment.
    fn block(&mut self, event: Event<'a>, at: Range<usize>) -> Result<Option<Block>, SourceError> {
        Ok(Some(match event {
            Event::Start(cmark::Tag::MetadataBlock(_)) => Block::FrontMatter(self.verbatim()),
            Event::Start(cmark::Tag::CodeBlock(CodeBlockKind::Fenced(info)))
                if &*info != "math" =>
            {
                Block::Fenced(info.into_string(), self.verbatim())
            }
            Event::Start(cmark::Tag::Heading {
                level,
                id,
                classes,
                attrs,
            }) => {
                self.in_title = level <= cmark::HeadingLevel::H2;
                let text = Prose(self.content(1)?);
                self.in_title = false;
                // The library reads any final braces as attributes. Braces that hold bare words,
                // and no identifier or class, are restored as text.
                let has_words = attrs
                    .iter()
                    .any(|(key, value)| value.is_none() && &**key != "-");
                let suffix = last_braces(&self.text[at])
                    .filter(|_| has_words && id.is_none() && classes.is_empty());
                Block::Heading(Heading {
                    level: level as usize,
                    id: id.map(cmark::CowStr::into_string),
                    classes: classes.iter().map(ToString::to_string).collect(),
                    text,
                    suffix: suffix.unwrap_or_default().into(),
                })
            }
            Event::Start(cmark::Tag::List(first)) => self.list(first)?,
            event => return Ok(self.node(event, at, 0)?.map(Block::Prose)),
        }))
    }

    /// Reads a top-level list, whose items are options if they have check boxes.
    fn list(&mut self, first_number: Option<u64>) -> Result<Block, SourceError> {
        let mut items = Vec::new();
        while let Some((Event::Start(_), range)) = self.events.next() {
            self.marker = None;
            let content = self.content(1)?;
            items.push((self.position(range.start), self.marker, content));
        }
        if items.iter().all(|(_, marker, _)| marker.is_none()) {
            let item = |(_, _, content)| Node::Element(Tag::Item, content);
            let items = items.into_iter().map(item).collect();
            return Ok(Block::Prose(Node::Element(Tag::List(first_number), items)));
        }
        let options = items.into_iter().map(|(at, marker, content)| {
            let unmarked =
                t!("each option begins with \"- [ ] \", the correct one with \"- [x] \"");
            let correct = marker.ok_or_else(|| at.refuse(unmarked))?;
            Ok(option(at, correct, content))
        });
        Ok(Block::Options(options.collect::<Result<_, SourceError>>()?))
    }

    /// Reads the raw text up to the end of the open element.
    fn verbatim(&mut self) -> String {
        let mut text = String::new();
        while let Some((Event::Text(part) | Event::Html(part), _)) = self.events.next() {
            text += &part;
        }
        text
    }

    /// Returns the text of an event with its masked dollar signs restored, and with an escaped
    /// brace replaced by [`ESCAPED_BRACE`].
    fn piece(&self, text: &str, range: Range<usize>) -> String {
        let before = &self.text[..range.start];
        // If the event's text is a plain copy of the masked source, the original source has the
        // same text with its dollar signs.
        let text = if *text == self.masked[range.clone()] {
            &self.text[range]
        } else {
            text
        };
        match text.strip_prefix('{') {
            Some(rest) if lint::escapes(before) => format!("{ESCAPED_BRACE}{rest}"),
            _ => text.into(),
        }
    }

    fn formula(&mut self, tag: Tag, latex: &str, at: Position) -> Node {
        // GitHub allows backticks within the dollar signs.
        let latex = latex.trim_matches(['`', '\n']);
        self.formulas.push((at, latex.into()));
        Node::Element(tag, vec![Node::Text(latex.into())])
    }

    /// Reads the nodes up to the end of the open element.
    fn content(&mut self, depth: usize) -> Result<Vec<Node>, SourceError> {
        let mut nodes = Vec::new();
        loop {
            match self.events.next() {
                None | Some((Event::End(_), _)) => return Ok(nodes),
                Some((Event::Text(text), range)) => {
                    let mut text = self.piece(&text, range.clone());
                    // Join adjacent pieces of text, because a placeholder may span several.
                    let continues =
                        |(event, _): &_| matches!(event, Event::Text(_) | Event::SoftBreak);
                    while let Some((event, range)) = self.events.next_if(continues) {
                        match event {
                            Event::Text(more) => text += &self.piece(&more, range),
                            _ => text.push('\n'),
                        }
                    }
                    let at = self.position(range.start);
                    if let Some(mistake) = text
                        .lines()
                        .find_map(misspelled)
                        .filter(|_| nodes.is_empty())
                    {
                        return Err(at.refuse(mistake));
                    }
                    with_placeholders(&text, at, &mut nodes)?;
                }
                Some((event, range)) => nodes.extend(self.node(event, range, depth)?),
            }
        }
    }

    /// Reads the node that begins with `event`, at this nesting depth. Returns `None` for events
    /// that show nothing in place, such as a footnote's definition.
    fn node(
        &mut self,
        event: Event<'a>,
        range: Range<usize>,
        depth: usize,
    ) -> Result<Option<Node>, SourceError> {
        let at = self.position(range.start);
        if depth > MAX_DEPTH {
            let most = MAX_DEPTH;
            return Err(at.refuse(t!("the text is nested more than {most} levels deep", most)));
        }
        let literal = |tag, text| Node::Element(tag, vec![Node::Text(text)]);
        Ok(match event {
            Event::Start(cmark::Tag::CodeBlock(CodeBlockKind::Fenced(info)))
                if &*info == "math" =>
            {
                let latex = self.verbatim();
                let formula = self.formula(Tag::DisplayFormula, &latex, at);
                Some(Node::Element(Tag::Paragraph, vec![formula]))
            }
            Event::Start(cmark::Tag::CodeBlock(kind)) => {
                if matches!(kind, CodeBlockKind::Fenced(info) if super::parse::kind_of(&info).is_some())
                {
                    let message = t!(
                        "a run or task block cannot be inside a list or quote: remove its indentation"
                    );
                    return Err(at.refuse(message));
                }
                Some(literal(Tag::CodeBlock, self.verbatim()))
            }
            Event::Start(cmark::Tag::HtmlBlock) => {
                let html = self.verbatim();
                self.html(&html, at)
                    .map(|text| literal(Tag::Paragraph, text))
            }
            Event::Start(cmark::Tag::FootnoteDefinition(label)) => {
                let text = Prose(self.content(depth + 1)?);
                self.footnotes.define(&label, at, range.len(), text)?;
                None
            }
            Event::Start(cmark::Tag::Table(columns)) => {
                Some(table(self.content(depth + 1)?, &columns))
            }
            Event::Start(tag) => {
                let tag = self.tag(tag, at)?;
                Some(Node::Element(tag, self.content(depth + 1)?))
            }
            Event::FootnoteReference(_) if self.in_title => {
                Some(Node::Text(self.text[range].into()))
            }
            Event::FootnoteReference(label) => Some(self.footnotes.cite(&label)),
            Event::InlineMath(latex) => Some(self.formula(Tag::Formula, &latex, at)),
            Event::DisplayMath(latex) => Some(self.formula(Tag::DisplayFormula, &latex, at)),
            Event::InlineHtml(html) => self.html(&html, at).map(Node::Text),
            Event::Code(code) => Some(literal(Tag::Code, code.into_string())),
            Event::SoftBreak => Some(Node::Text(" ".into())),
            Event::HardBreak => Some(Node::Element(Tag::Break, Vec::new())),
            Event::Rule => Some(Node::Element(Tag::Rule, Vec::new())),
            Event::TaskListMarker(checked) => {
                self.marker.get_or_insert(checked);
                None
            }
            _ => None,
        })
    }

    /// Returns HTML as plain text without its comments, or `None` if nothing remains. Warns that
    /// the HTML is not rendered.
    fn html(&mut self, html: &str, at: Position) -> Option<String> {
        let mut parts = html.split("<!--");
        let before_comments = parts.next().unwrap_or_default();
        let after_comments = parts.filter_map(|part| Some(part.split_once("-->")?.1));
        let text: String = std::iter::once(before_comments)
            .chain(after_comments)
            .collect();
        let text = text.trim();
        if !text.is_empty() && !before_comments.trim().is_empty() {
            let warning = t!("HTML is shown as plain text: use Markdown");
            self.warnings.push(at.refuse(warning));
        }
        (!text.is_empty()).then(|| text.into())
    }

    /// Converts the library's tag to a [`Tag`]. Rejects links that are not allowed, and turns an
    /// image from outside the lesson's folder into a link.
    fn tag(&mut self, tag: cmark::Tag<'a>, at: Position) -> Result<Tag, SourceError> {
        Ok(match tag {
            cmark::Tag::Heading { .. } => Tag::Heading,
            cmark::Tag::BlockQuote(_) => Tag::Quote,
            cmark::Tag::List(first) => Tag::List(first),
            cmark::Tag::Item => Tag::Item,
            cmark::Tag::TableHead => Tag::HeaderRow,
            cmark::Tag::TableRow => Tag::Row,
            cmark::Tag::TableCell => Tag::Cell,
            cmark::Tag::Emphasis => Tag::Emphasis,
            cmark::Tag::Strong => Tag::Strong,
            cmark::Tag::Strikethrough => Tag::Strikethrough,
            cmark::Tag::Link {
                link_type: cmark::LinkType::Email,
                dest_url,
                ..
            } => Tag::Link(format!("mailto:{dest_url}")),
            cmark::Tag::Link { dest_url, .. } => {
                link(&dest_url).map_err(|message| at.refuse(message))?
            }
            cmark::Tag::Image { dest_url, .. } if is_local_image(&dest_url) => {
                Tag::Image(dest_url.into_string())
            }
            cmark::Tag::Image { dest_url, .. } => {
                self.warnings.push(at.refuse(t!(
                    "this image is shown as a link, because the page loads only from its own folder: put the file beside the lesson"
                )));
                link(&dest_url).map_err(|message| at.refuse(message))?
            }
            _ => Tag::Paragraph,
        })
    }
}

/// Returns the last pair of braces in a text, with its content and the space before it.
fn last_braces(text: &str) -> Option<&str> {
    let start = text[..text.rfind('{')?].trim_end().len();
    text.get(start..=text.rfind('}')?)
}

/// Builds a table, and wraps the content of each cell in the alignment of its column.
fn table(mut rows: Vec<Node>, columns: &[Alignment]) -> Node {
    for row in &mut rows {
        let Node::Element(_, cells) = row else {
            continue;
        };
        for (cell, column) in cells.iter_mut().zip(columns) {
            let tag = match column {
                Alignment::Center => Tag::AlignCenter,
                Alignment::Right => Tag::AlignRight,
                Alignment::Left | Alignment::None => continue,
            };
            if let Node::Element(_, content) = cell {
                *content = vec![Node::Element(tag, std::mem::take(content))];
            }
        }
    }
    Node::Element(Tag::Table, rows)
}

/// Returns an error message if a line of plain text was probably meant as an option or a heading.
fn misspelled(line: &str) -> Option<&'static str> {
    let first_characters = line
        .chars()
        .filter(|character| !character.is_whitespace())
        .take(4);
    let start = first_characters.collect::<String>().to_lowercase();
    let start = start.trim_start_matches(['-', '*', '•', '–']);
    if start.starts_with("[]") || start.starts_with("[x]") {
        return Some(t!(
            "each option begins with \"- [ ] \", the correct one with \"- [x] \""
        ));
    }
    line.starts_with("##")
        .then(|| t!("put a space between the number signs and the heading"))
}

/// Builds an option from a list item. The item's first paragraph is the option's text, and the rest
/// is the reply.
fn option(at: Position, correct: bool, mut content: Vec<Node>) -> Choice {
    let is_block =
        |node: &Node| matches!(node, Node::Element(tag, _) if tag.is_block() && *tag != Tag::Break);
    let text_end = content.iter().position(is_block).unwrap_or(content.len());
    // If the item begins with a block, that block is the option's text.
    let reply = content.split_off(text_end.max(1).min(content.len()));
    let unwrapped = |nodes: Vec<Node>, wrapper: Tag| {
        let inner = nodes.into_iter().flat_map(|node| match node {
            Node::Element(tag, content) if tag == wrapper => content,
            node => vec![node],
        });
        Prose(inner.collect())
    };
    Choice {
        text: unwrapped(content, Tag::Paragraph),
        reply: unwrapped(reply, Tag::Quote),
        correct,
        at,
    }
}

/// Splits a text that begins at `at` into plain text and placeholders, and appends them to `nodes`.
fn with_placeholders(
    text: &str,
    mut at: Position,
    nodes: &mut Vec<Node>,
) -> Result<(), SourceError> {
    let plain = |text: &str| Node::Text(text.replace('\n', " ").replace(ESCAPED_BRACE, "{"));
    let mut rest = text;
    while let Some((before, after)) = rest.split_once("{{") {
        at = at.after(before);
        let unclosed = t!(
            "this placeholder is not closed: end it with two closing braces, and put spaces around *"
        );
        let (body, after) = after.split_once("}}").ok_or_else(|| at.refuse(unclosed))?;
        // A placeholder may end with a colon and a number of decimals.
        let with_decimals = body.rsplit_once(':');
        let with_decimals =
            with_decimals.and_then(|(query, digits)| Some((query, digits.trim().parse().ok()?)));
        let query = Query::parse(with_decimals.map_or(body, |(query, _)| query), at)?;
        let decimals = with_decimals.map(|(_, decimals)| MAX_DECIMALS.min(decimals));
        nodes.push(plain(before));
        nodes.push(Node::Placeholder(Placeholder { query, decimals }));
        at = at.after("{{").after(body).after("}}");
        rest = after;
    }
    nodes.push(plain(rest));
    Ok(())
}

/// Returns the scheme of an address, if it has one.
fn scheme(address: &str) -> Option<&str> {
    let (scheme, _) = address.split_once(':')?;
    (!scheme.contains(['/', '?', '#'])).then_some(scheme)
}

/// Converts a link's address to a tag. Resolves `term:` and `chapter:` links, and rejects any
/// scheme that is not allowed.
fn link(address: &str) -> Result<Tag, String> {
    if let Some(id) = address.strip_prefix("term:") {
        let ids = || glossary::terms().map(|term| term.id).collect::<Vec<_>>();
        let term = glossary::find(id).ok_or_else(|| unknown(text!("term"), id, &ids()))?;
        return Ok(Tag::Term(term.id));
    }
    if let Some(chapter) = address.strip_prefix("chapter:") {
        return Ok(Tag::Link(format!("?chapter={chapter}")));
    }
    match scheme(address) {
        Some(scheme)
            if !LINK_SCHEMES
                .iter()
                .any(|allowed| allowed.eq_ignore_ascii_case(scheme)) =>
        {
            Err(t!(
                "{address} is not allowed as a link: use http, https, mailto, term, chapter or a relative address",
                address = quoted(&clipped(address))
            ))
        }
        _ => Ok(Tag::Link(address.into())),
    }
}

/// Returns whether an address names a file in the lesson's folder or below it.
pub(crate) fn is_local(path: &str) -> bool {
    let is_forbidden =
        |character: char| character.is_control() || matches!(character, ':' | '\\' | '?' | '#');
    // `%2e` is an encoded dot, and `%2f` an encoded slash.
    let path = path.to_ascii_lowercase().replace("%2e", ".");
    let leaves_folder = |part: &str| matches!(part.trim(), "" | "..") || part.contains("%2f");
    !path.contains(is_forbidden) && !path.split('/').any(leaves_folder)
}

/// Returns whether an image is a local file, or a `data:` URL of an allowed type.
fn is_local_image(address: &str) -> bool {
    let embedded = address.strip_prefix("data:image/");
    let embedded = embedded.and_then(|rest| rest.split_once(";base64,"));
    embedded.map_or_else(
        || is_local(address),
        |(kind, _)| IMAGE_TYPES.contains(&kind),
    )
}
