//! Finds the figures in a Markdown note, and computes the edits that update them.
//!
//! A figure is written either as a bare image, `![](LINK)`, or as a picture inside a link,
//! `[![SENTENCE](PICTURE)](LINK)`. The parser runs on a CommonMark copy of the note that has the
//! same offsets (see `dialects`). Edits replace small byte ranges of the original, which preserves
//! the author's formatting.

use super::dialects::{as_commonmark, is_verbatim};
use super::links::{is_figure, names_run};
use pulldown_cmark::{Event, LinkType, Options, Parser, Tag, TagEnd};
use quorumscope_model::address::share::markdown_text;
use std::ops::Range;

/// A byte range of a note, and the text that replaces it.
pub(super) type Edit = (Range<usize>, String);

/// A Markdown image that refers to a run.
pub(super) struct RunPicture {
    /// The address of the run.
    pub(super) link: String,
    pub(super) form: Form,
    /// The byte range of the image, starting at its `![`.
    pub(super) image: Range<usize>,
    /// The image's alternative text, without a size suffix.
    pub(super) text: String,
    text_range: Range<usize>,
    /// The offset of the `]` that ends the alternative text.
    text_end: usize,
    /// The range of the attributes that follow the image, such as `{ width="300" }`.
    attributes: Range<usize>,
    /// The offsets of the spaces in the link, which only some site generators accept.
    spaces: Vec<usize>,
}

/// How a figure is written in the note.
pub(super) enum Form {
    /// `![](LINK)`, which has no picture yet.
    Bare,
    /// `[![](PICTURE)](LINK)`, with the address of the picture.
    Linked(String),
    /// A figure that cannot be updated, with the reason.
    Unusable(&'static str),
}

/// Returns the figures of a note in order, skipping code, comments and front matter.
pub(super) fn figures(note: &str, is_mdx: bool) -> Vec<RunPicture> {
    let mut source = as_commonmark(note, is_mdx);
    let spaces = join_links(&mut source);
    let options = Options::ENABLE_TABLES | Options::ENABLE_FOOTNOTES;
    let mut events = Parser::new_ext(&source, options).into_offset_iter();
    let mut found = Vec::new();
    // While the parser is inside a link, this holds the link's address and the offset of its end.
    let mut enclosing_link = None;
    // Images, code and comments are recorded, so that `unparsed` can skip them.
    let mut recognised = Vec::new();
    while let Some((event, range)) = events.next() {
        match event {
            Event::Start(Tag::Link { dest_url, .. }) => {
                enclosing_link = Some((dest_url, range.end));
            }
            Event::End(TagEnd::Link) => enclosing_link = None,
            Event::Start(Tag::CodeBlock(_)) | Event::Code(_) => recognised.push(range),
            Event::Html(_) if !source[range.clone()].contains("<!--") => {}
            Event::Html(_) => recognised.push(range),
            Event::Start(Tag::HtmlBlock) | Event::InlineHtml(_)
                if is_verbatim(&source[range.clone()]) =>
            {
                recognised.push(range);
            }
            Event::Start(Tag::Image {
                link_type,
                dest_url,
                ..
            }) => {
                let (text, text_end) = image_text(&mut events);
                recognised.push(range.clone());
                let enclosing_address = enclosing_link.as_ref().map(|(link, _)| &**link);
                let Some((link, form)) = form(&dest_url, link_type, enclosing_address) else {
                    continue;
                };
                let figure_range =
                    range.start..enclosing_link.as_ref().map_or(range.end, |(_, end)| *end);
                let mut figure = RunPicture::new(link, form, range);
                figure.read_text(&source, text, text_end);
                figure.attributes.end += attributes(&source[figure.image.end..])
                    .filter(|_| !is_mdx)
                    .unwrap_or(0);
                figure
                    .spaces
                    .extend(spaces.iter().filter(|at| figure_range.contains(at)));
                found.push(figure);
            }
            _ => {}
        }
    }
    found.extend(unparsed(&source, &recognised));
    found.sort_by_key(|figure| figure.image.start);
    found
}

/// Returns the link at the start of `text`. The link ends at an unmatched `)`, a title or the end
/// of the line.
fn destination(text: &str) -> &str {
    let mut depth = 0;
    let end = text.find(|letter| {
        depth += i32::from(letter == '(') - i32::from(letter == ')');
        depth < 0 || "\r\n".contains(letter)
    });
    let link = &text[..end.unwrap_or(text.len())];
    // A title follows a space, and is enclosed in quotes or parentheses.
    let title = [" \"", " '", " ("]
        .iter()
        .filter_map(|start| link.find(start))
        .min();
    link[..title.unwrap_or(link.len())].trim_end()
}

/// Replaces each space in a figure's link by the equivalent `+`, so that the parser accepts the
/// link. Returns the offsets of the spaces.
fn join_links(source: &mut String) -> Vec<usize> {
    let mut spaces = Vec::new();
    for (offset, mark) in source.match_indices("](") {
        let link = destination(&source[offset + mark.len()..]);
        if link.contains(' ') && !link.starts_with([' ', '<']) && is_figure(link) {
            spaces.extend(
                link.match_indices(' ')
                    .map(|(space, _)| offset + mark.len() + space),
            );
        }
    }
    for offset in &spaces {
        source.replace_range(*offset..=*offset, "+");
    }
    spaces
}

/// Finds text that is written as a figure, but that the parser read neither as an image nor as
/// code.
///
/// `settled` holds the ranges that the parser did recognise, sorted by their starts.
fn unparsed(source: &str, settled: &[Range<usize>]) -> impl Iterator<Item = RunPicture> {
    source.match_indices("![").filter_map(|(offset, _)| {
        let earlier_ranges = &settled[..settled.partition_point(|range| range.start <= offset)];
        if source[..offset].ends_with('\\') || earlier_ranges.iter().rev().any(|range| range.contains(&offset)) {
            return None;
        }
        // The first destination is that of the image, and the second is that of a link around it.
        let mut links = source[offset..].lines().next()?.split("](").skip(1).take(2).map(destination);
        let link = links.find(|link| is_figure(link))?;
        let cause = "this is no image in Markdown: close its brackets, and inside HTML put blank lines around it";
        Some(RunPicture::new(link.into(), Form::Unusable(cause), offset..offset))
    })
}

/// Returns the length of the attribute list at the start of `text`, if there is one.
fn attributes(text: &str) -> Option<usize> {
    let line = text
        .lines()
        .next()
        .filter(|line| line.starts_with('{') && !line.starts_with("{{"))?;
    Some(line.find('}')? + 1)
}

/// Consumes the events up to the end of an image. Returns the alternative text, and the offset at
/// which its last piece ends.
fn image_text<'a>(events: &mut impl Iterator<Item = (Event<'a>, Range<usize>)>) -> (String, usize) {
    let mut text = String::new();
    let mut end = 0;
    // The alternative text can itself contain images.
    let mut depth = 0;
    for (event, range) in events {
        match event {
            Event::Start(Tag::Image { .. }) => depth += 1,
            Event::End(TagEnd::Image) if depth == 0 => break,
            Event::End(TagEnd::Image) => depth -= 1,
            Event::Text(piece) | Event::Code(piece) | Event::InlineHtml(piece) => text += &piece,
            Event::SoftBreak | Event::HardBreak => text.push(' '),
            _ => {}
        }
        end = end.max(range.end);
    }
    (text, end)
}

/// Classifies an image, and returns its run's link and its form, or `None` if it is not a figure.
/// `around` is the enclosing link, if any.
fn form(image: &str, kind: LinkType, around: Option<&str>) -> Option<(String, Form)> {
    if let Some(link) = around.filter(|link| is_figure(link)) {
        return Some((link.into(), Form::Linked(image.into())));
    }
    let form = match kind {
        _ if !is_figure(image) && !names_run(image) => return None,
        _ if !is_figure(image) => Form::Unusable("the link has no parameter figure: add &figure"),
        _ if around.is_some() => Form::Unusable("a figure cannot stand inside another link"),
        LinkType::Inline | LinkType::Reference => Form::Bare,
        _ => Form::Unusable("write the figure as ![](LINK)"),
    };
    Some((image.into(), form))
}

/// Strips Obsidian's size suffix, such as `|400` or `|400x300`. Resizing a picture can add the
/// suffix several times.
fn without_size(mut text: &str) -> &str {
    let is_size = |size: &str| size.split('x').all(|number| number.parse::<u16>().is_ok());
    while let Some((rest, size)) = text.rsplit_once('|')
        && is_size(size)
    {
        text = rest.strip_suffix('\\').unwrap_or(rest);
    }
    text
}

impl RunPicture {
    const fn new(link: String, form: Form, image: Range<usize>) -> Self {
        Self {
            link,
            form,
            text: String::new(),
            text_range: image.start..image.start,
            text_end: image.start,
            attributes: image.end..image.end,
            spaces: Vec::new(),
            image,
        }
    }

    /// Records the image's alternative text and its position. `last` is the offset at which the
    /// last piece of the text ends.
    fn read_text(&mut self, source: &str, text: String, last: usize) {
        let start = self.image.start + "![".len();
        let last = last.max(start);
        self.text_end = last + source[last..self.image.end].find(']').unwrap_or(0);
        self.text_range = start..start + without_size(&source[start..self.text_end]).len();
        self.text = if self.text_range.end == self.text_end {
            text
        } else {
            without_size(&text).into()
        };
    }

    /// Returns the edits, sorted by position, that give the figure a new sentence and a new
    /// picture. `None` leaves that part unchanged.
    pub(super) fn edits(
        &self,
        note: &str,
        sentence: Option<&str>,
        picture: Option<&str>,
    ) -> Vec<Edit> {
        let insert = |at: usize, text: &str| (at..at, text.to_owned());
        let start = self.image.start;
        let path = picture.unwrap_or_default();
        let mut edits =
            Vec::from_iter(sentence.map(|text| (self.text_range.clone(), markdown_text(text))));
        if matches!(self.form, Form::Bare) {
            // After an exclamation mark, the link would be an image.
            if note[..start].ends_with('!') && !note[..start].ends_with("\\!") {
                edits.push(insert(start - 1, "\\"));
            }
            // The original destination becomes that of the enclosing link, so the link keeps every
            // byte.
            let image = format!("]({path}){}", &note[self.attributes.clone()]);
            edits.extend([insert(start, "["), insert(self.text_end, &image)]);
            edits.push((self.attributes.clone(), String::new()));
        } else if let Form::Linked(old_picture) = &self.form
            && picture.is_some()
        {
            let destination = self.text_end + 1..self.image.end;
            // Replace only the old address if it is written inline. Otherwise replace the whole
            // destination, including any title or reference.
            edits.push(
                match note[destination.clone()].find(old_picture).filter(|_| {
                    !old_picture.is_empty() && note[destination.clone()].starts_with('(')
                }) {
                    Some(at) => (
                        destination.start + at..destination.start + at + old_picture.len(),
                        path.into(),
                    ),
                    None => (destination, format!("({path})")),
                },
            );
        }
        edits.extend(self.spaces.iter().map(|at| (*at..at + 1, "%20".into())));
        edits.sort_by_key(|(range, _)| range.start);
        edits
    }
}
