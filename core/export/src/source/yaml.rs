//! Parses one YAML document into a tree with positions.
//!
//! The tree is built from the parser's events, which allows a limit on what aliases may expand to.
//! Without that limit, a small file could expand exponentially. `mistakes` explains common errors.

use super::tree::{Content, Entry, Node, Quoting, check_depth, check_unique};
use super::{Position, SourceError};
use quorumscope_engine::base::json::{clipped, quoted};
use quorumscope_engine::t;
use saphyr_parser::{Event, Marker, Parser, ScalarStyle, StrInput, Tag};
use std::collections::{BTreeMap, BTreeSet};

mod mistakes;

/// The maximum number of bytes that anchors and aliases may copy. Each value counts as its text
/// plus `VALUE_SIZE`.
const MAX_COPIED: usize = 1_000_000;
const VALUE_SIZE: usize = 10;

/// Parses a text that must hold exactly one non-empty YAML document.
pub(super) fn parse(text: &str) -> Result<Node, SourceError> {
    let text = &mistakes::with_plain_spaces(text);
    let mut reader = Reader {
        text,
        parser: Parser::new_from_str(text),
        anchors: BTreeMap::new(),
        copied: 0,
    };
    let mut root: Option<Node> = None;
    loop {
        let (event, at) = reader.next()?;
        match event {
            Event::StreamEnd => break,
            Event::DocumentStart(_) => {
                let first_event = reader.next()?;
                let node = reader.node(first_event, 0)?;
                match root {
                    _ if node.is_null() => {}
                    None => root = Some(node),
                    Some(_) => {
                        return Err(at.refuse(t!(
                            "a second YAML document begins here: keep one scenario in each file"
                        )));
                    }
                }
            }
            _ => {}
        }
    }
    let root = root.ok_or_else(|| Position::START.refuse(t!("it is empty")))?;
    mistakes::check_root(&root)?;
    Ok(root)
}

fn position(marker: &Marker) -> Position {
    Position {
        line: marker.line(),
        column: marker.col() + 1,
    }
}

/// Builds a tree from the YAML parser's events.
struct Reader<'a> {
    text: &'a str,
    parser: Parser<'a, StrInput<'a>>,
    anchors: BTreeMap<usize, Node>,
    /// The bytes that anchors and aliases have copied so far; limited by `MAX_COPIED`.
    copied: usize,
}

impl<'a> Reader<'a> {
    fn next(&mut self) -> Result<(Event<'a>, Position), SourceError> {
        match self.parser.next() {
            Some(Ok((event, span))) => Ok((event, position(&span.start))),
            Some(Err(error)) => {
                let at = position(error.marker());
                Err(mistakes::explained(self.text, at, error.info()))
            }
            None => Ok((Event::StreamEnd, Position::START)),
        }
    }

    /// Reads the value that begins with this event.
    fn node(&mut self, first: (Event<'a>, Position), depth: usize) -> Result<Node, SourceError> {
        let (event, at) = first;
        check_depth(depth, at)?;
        let (content, anchor) = match event {
            Event::Scalar(text, style, anchor, tag) => {
                let is_plain = !is_string_tag(tag.as_deref(), at)? && style == ScalarStyle::Plain;
                let style = if is_plain {
                    Quoting::Plain
                } else {
                    Quoting::Quoted
                };
                (Content::Scalar(text.into(), style), anchor)
            }
            Event::SequenceStart(anchor, _) => (Content::List(self.items(depth + 1)?), anchor),
            Event::MappingStart(anchor, _) => (Content::Object(self.entries(depth + 1)?), anchor),
            Event::Alias(anchor) => {
                let original = self.anchors.get(&anchor);
                let circular = || at.refuse(t!("an alias cannot be used inside its own anchor"));
                let original = original.ok_or_else(circular)?;
                charge(&mut self.copied, original, depth, at)?;
                (original.content.clone(), 0)
            }
            _ => return Err(at.refuse(t!("a value is missing"))),
        };
        let node = Node { at, content };
        // The parser uses 0 for a value without an anchor.
        if anchor != 0 {
            charge(&mut self.copied, &node, depth, at)?;
            self.anchors.insert(anchor, node.clone());
        }
        Ok(node)
    }

    fn items(&mut self, depth: usize) -> Result<Vec<Node>, SourceError> {
        let mut items = Vec::new();
        loop {
            match self.next()? {
                (Event::SequenceEnd, _) => return Ok(items),
                first => items.push(self.node(first, depth)?),
            }
        }
    }

    fn entries(&mut self, depth: usize) -> Result<Vec<Entry>, SourceError> {
        let mut entries: Vec<Entry> = Vec::new();
        loop {
            let key = match self.next()? {
                (Event::MappingEnd, _) => break,
                first => self.node(first, depth)?,
            };
            let Content::Scalar(name, style) = key.content else {
                let message = t!("a field's name cannot be a list or an object");
                return Err(key.at.refuse(message));
            };
            let first = self.next()?;
            let entry = Entry::new(name, key.at, self.node(first, depth)?);
            if style == Quoting::Plain {
                mistakes::check_key(&entry, entries.last())?;
            }
            entries.push(entry);
        }
        check_unique(&entries)?;
        merged(entries)
    }
}

/// Whether a scalar is tagged `!!str`. Rejects a custom tag, which would swallow a text's first word.
fn is_string_tag(tag: Option<&Tag>, at: Position) -> Result<bool, SourceError> {
    match tag {
        None => Ok(false),
        Some(tag) if tag.is_yaml_core_schema() => Ok(tag.suffix == "str"),
        Some(tag) => Err(at.refuse(t!(
            "{tag} is a YAML tag: put a text that begins with an exclamation mark in quotes",
            tag = quoted(&clipped(&tag.to_string()))
        ))),
    }
}

/// Counts a copy of `node`, to be placed at `depth`, against the limits.
fn charge(copied: &mut usize, node: &Node, depth: usize, at: Position) -> Result<(), SourceError> {
    check_depth(depth, at)?;
    *copied += VALUE_SIZE + node.text().map_or(0, str::len);
    if *copied > MAX_COPIED {
        return Err(at.refuse(t!(
            "anchors and aliases expand to more than {most} bytes",
            most = MAX_COPIED
        )));
    }
    if let Content::List(items) = &node.content {
        for item in items {
            charge(copied, item, depth + 1, at)?;
        }
    }
    for entry in node.entries() {
        *copied += entry.key.len();
        charge(copied, &entry.value, depth + 1, at)?;
    }
    Ok(())
}

/// Resolves the merge key `<<`: adds the fields of its objects, unless they are given already.
fn merged(mut entries: Vec<Entry>) -> Result<Vec<Entry>, SourceError> {
    let Some(index) = entries.iter().position(|entry| entry.key == "<<") else {
        return Ok(entries);
    };
    let merge = entries.remove(index).value;
    let sources = match merge.content {
        Content::List(sources) => sources,
        _ => vec![merge],
    };
    let mut keys: BTreeSet<String> = entries.iter().map(|entry| entry.key.clone()).collect();
    for source in sources {
        let Content::Object(fields) = source.content else {
            let message = t!("the merge key << needs an object, or an alias of one");
            return Err(source.at.refuse(message));
        };
        let fields = fields.into_iter();
        entries.extend(fields.filter(|entry| keys.insert(entry.key.clone())));
    }
    Ok(entries)
}
