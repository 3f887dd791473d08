//! Renders the primer's page as HTML, in one language.
//!
//! Each block of the Markdown is translated and then rendered on its own. The gallery of figures
//! shares the document frame, the header and the box from which a reader copies a figure.

use super::blocks::PrimerLine;
use super::{Edition, FOLDER, field, in_language, path};
use pulldown_cmark::{Event, Parser, Tag, TagEnd};
use serde_json::Value;
use std::fmt::Write;

/// How the Markdown refers to the site's root.
const SOURCE_ROOT: &str = "../";

/// Renders the whole page. `languages` are the codes of all editions.
pub(super) fn page(
    blocks: &[PrimerLine<'_>],
    edition: &Edition,
    languages: &[String],
    style: &str,
) -> String {
    let title = blocks.iter().find_map(|block| match block {
        PrimerLine::Title(title) => Some(edition.say(title)),
        _ => None,
    });
    let title = title.unwrap_or_default();
    let opening = blocks.iter().find_map(|block| match block {
        PrimerLine::Paragraph(text) => edition.translate(text).split_inclusive(['?', '.']).next(),
        _ => None,
    });
    let description = escape(&opening.unwrap_or_default().replace("**", ""));
    let root = edition.root();
    // Deferred scripts wait for the text, and a figure loads only once it is near the viewport.
    let head = format!("<style>{style}</style>\n<script src=\"{root}embed.js\" defer></script>");
    let header = header(edition, languages, FOLDER, "");
    let main = main(blocks, edition);
    let offer = offer(edition, "Use this figure");
    let body = format!("{header}<main>\n{main}</main>\n{offer}");
    document(edition, &title, &description, &head, &body)
}

/// Wraps a body in a complete HTML document. The title and the description must already be escaped.
pub(super) fn document(
    edition: &Edition,
    title: &str,
    description: &str,
    head: &str,
    body: &str,
) -> String {
    let code = &edition.code;
    let root = edition.root();
    format!(
        "<!doctype html>\n<html lang=\"{code}\">\n<head>\n<meta charset=\"utf-8\">\n\
         <meta name=\"viewport\" content=\"width=device-width, initial-scale=1\">\n\
         <title>{title} · Quorumscope</title>\n<meta name=\"description\" content=\"{description}\">\n\
         <meta property=\"og:type\" content=\"article\"><meta property=\"og:site_name\" content=\"Quorumscope\">\n\
         <meta property=\"og:title\" content=\"{title}\"><meta property=\"og:description\" content=\"{description}\">\n\
         <meta name=\"color-scheme\" content=\"light dark\"><link rel=\"icon\" href=\"{root}icon.svg\">\n\
         <script src=\"{root}{FOLDER}/primer.js\" defer></script>\n{head}\n\
         </head>\n<body>\n{body}</body>\n</html>\n"
    )
}

/// Renders the header for a file in a folder of the site, with links to the site's sections and to
/// the file's translations.
pub(super) fn header(edition: &Edition, languages: &[String], folder: &str, file: &str) -> String {
    let root = edition.root();
    let label_text = edition.say("Primer");
    let mut places = match folder {
        FOLDER => format!("<a href=\"./\" aria-current=\"page\">{label_text}</a>"),
        _ => format!("<a href=\"{root}{}\">{label_text}</a>", path(&edition.code)),
    };
    for (label, link) in [
        ("Explore", "../"),
        ("Course", "../?course"),
        ("Labs", "../?chapter=labs"),
    ] {
        places += &edition.link(label, link);
    }
    if folder != FOLDER {
        let label_text = edition.say("Figures");
        let _ = write!(
            places,
            "<a href=\"./\" aria-current=\"true\">{label_text}</a>"
        );
    }
    let mut editions = String::new();
    for code in languages {
        let current = if *code == edition.code {
            " aria-current=\"true\""
        } else {
            ""
        };
        let folder = in_language(folder, code);
        let _ = write!(
            editions,
            "<a href=\"{root}{folder}{file}\" hreflang=\"{code}\"{current}>{code}</a>"
        );
    }
    // The link is hidden until `primer.js` shows it, since presenting needs scripts.
    let present = match folder {
        FOLDER => format!(
            "<a class=\"present\" href=\"?quorumscope-present\" hidden>{}</a>\n",
            edition.say("Present")
        ),
        _ => String::new(),
    };
    let home = edition.address(SOURCE_ROOT);
    let language = edition.say("Language");
    format!(
        "<header><a class=\"brand\" href=\"{home}\"><img src=\"{root}icon.svg\" alt=\"\" width=\"28\" height=\"28\">Quorumscope</a>\n\
         <nav class=\"places\" aria-label=\"Quorumscope\">{places}</nav>\n\
         {present}<nav class=\"languages\" aria-label=\"{language}\">{editions}</nav></header>\n"
    )
}

/// Renders the primer's text, with a `section` for each idea and the table of contents after the
/// opening.
fn main(blocks: &[PrimerLine<'_>], edition: &Edition) -> String {
    let is_idea = |block: &PrimerLine<'_>| matches!(block, PrimerLine::Idea { .. });
    let is_heading =
        |block: &PrimerLine<'_>| is_idea(block) || matches!(block, PrimerLine::Part(_));
    let mut html = String::new();
    // Each group is a heading with the blocks below it. Within a group, consecutive rows form one
    // table.
    for group in blocks.chunk_by(|_, next| !is_heading(next)) {
        let own_anchor = match group[0] {
            PrimerLine::Idea { anchor, .. } => anchor,
            _ => "",
        };
        let mut content = String::new();
        for run in group.chunk_by(|block, next| block.is_in_table() && next.is_in_table()) {
            content += &if run[0].is_in_table() {
                table(run, edition)
            } else {
                element(run[0], own_anchor, edition)
            };
        }
        let _ = match group[0] {
            PrimerLine::Idea { anchor, .. } => {
                writeln!(
                    html,
                    "<section id=\"{}\">\n{content}</section>",
                    escape(anchor)
                )
            }
            PrimerLine::Title(_) => write!(html, "{content}{}", contents(group, edition)),
            _ => write!(html, "{content}"),
        };
    }
    html
}

/// Renders a table. The first row is its head, and the first cell of every other row names that
/// row.
fn table(lines: &[PrimerLine<'_>], edition: &Edition) -> String {
    let mut html = String::new();
    for (row, line) in lines.iter().filter_map(|line| line.text()).enumerate() {
        html += "<tr>";
        let cells = edition.translate(line).trim_matches('|').split('|');
        for (column, cell) in cells.enumerate() {
            let cell = edition.markup(cell.trim());
            let _ = match (row, column) {
                (0, _) => write!(html, "<th scope=\"col\">{cell}</th>"),
                (_, 0) => write!(html, "<th scope=\"row\">{cell}</th>"),
                _ => write!(html, "<td>{cell}</td>"),
            };
        }
        html += "</tr>\n";
    }
    format!("<table>\n{html}</table>\n")
}

/// Renders a block of the text. `section` is the anchor of the section that contains the block.
fn element(block: PrimerLine<'_>, section: &str, edition: &Edition) -> String {
    match block {
        PrimerLine::Title(title) => format!("<h1>{}</h1>\n", edition.say(title)),
        PrimerLine::Part(part) => format!("<h2>{}</h2>\n", edition.say(part)),
        PrimerLine::Idea { heading, anchor } => {
            format!(
                "<h3>{}</h3>\n",
                edition.link(heading, &format!("#{anchor}"))
            )
        }
        PrimerLine::Paragraph(text) => {
            format!("<p>{}</p>\n", edition.markup(edition.translate(text)))
        }
        PrimerLine::Step { label, link } => {
            // This parameter lets the lesson's step link back to this section.
            let link = format!("{link}&primer={section}");
            format!("<p class=\"step\">{}</p>\n", edition.link(label, &link))
        }
        PrimerLine::Figure { link } => figure(link, edition),
        PrimerLine::ListedPart(_) | PrimerLine::ListedIdea { .. } => String::new(),
    }
}

fn contents(blocks: &[PrimerLine<'_>], edition: &Edition) -> String {
    let mut parts = String::new();
    for group in blocks.chunk_by(|_, next| !matches!(next, PrimerLine::ListedPart(_))) {
        let PrimerLine::ListedPart(part) = group[0] else {
            continue;
        };
        let _ = write!(parts, "<li><b>{}</b><ul>", edition.say(part));
        for block in group {
            if let PrimerLine::ListedIdea { name, anchor } = block {
                let _ = write!(
                    parts,
                    "<li>{}</li>",
                    edition.link(name, &format!("#{anchor}"))
                );
            }
        }
        parts += "</ul></li>\n";
    }
    let label = edition.say("Contents");
    format!("<nav class=\"contents\" aria-label=\"{label}\"><ul>\n{parts}</ul></nav>\n")
}

/// Renders a figure with its still. Without a still, the element holds only a link until the figure
/// has loaded.
fn figure(link: &str, edition: &Edition) -> String {
    if let Some(still) = edition.stills.get(link) {
        let tag = format!("<figure{}", forms(still));
        return field(still, "html").replacen("<figure", &tag, 1);
    }
    let query = link.split_once('?').map_or("", |(_, query)| query);
    let settings = query
        .split('&')
        .find_map(|pair| pair.strip_prefix("figure="));
    let settings = escape(settings.unwrap_or_default());
    // A figure with two runs sets its own height.
    let height = if query.contains("&twin=") {
        " height=\"480\""
    } else {
        ""
    };
    let query = escape(query);
    let code = &edition.code;
    let fallback = edition.link("Explore", link);
    format!(
        "<figure><quorumscope-run scenario=\"{query}\" figure=\"{settings}\" lang=\"{code}\"{height}>\
         {fallback}</quorumscope-run></figure>\n"
    )
}

/// Returns the attributes from which `primer.js` reads the forms in which a figure can be copied.
pub(super) fn forms(figure: &Value) -> String {
    let [line, iframe] = ["line", "iframe"].map(|name| escape(field(figure, name)));
    format!(" data-markdown=\"{line}\" data-obsidian=\"{iframe}\"")
}

/// Renders the template that `primer.js` adds below each figure, from which a reader copies the
/// figure.
pub(super) fn offer(edition: &Edition, summary: &str) -> String {
    let summary = edition.say(summary);
    let mut forms = String::new();
    for form in ["Markdown", "Obsidian", "HTML"] {
        let value = form.to_lowercase();
        let label = edition.say(form);
        let _ = write!(
            forms,
            "<label><input type=\"radio\" value=\"{value}\">{label}</label>"
        );
    }
    let label = edition.say("Text for your own notes");
    let copy = edition.say("Copy");
    let copied = edition.say("Copied");
    format!(
        "<template id=\"offer\"><details class=\"offer\"><summary>{summary}</summary>\
         <div role=\"radiogroup\" aria-label=\"{label}\">{forms}</div>\
         <textarea readonly rows=\"4\" spellcheck=\"false\" aria-label=\"{label}\"></textarea>\
         <button type=\"button\">{copy}</button> <span role=\"status\" data-done=\"{copied}\"></span></details></template>\n"
    )
}

impl Edition {
    /// Returns the relative path from this page to the site's root.
    pub(super) fn root(&self) -> String {
        "../".repeat(path(&self.code).matches('/').count())
    }

    /// Translates a plain text, and escapes it for HTML.
    pub(super) fn say(&self, english: &str) -> String {
        escape(self.translate(english))
    }

    /// Returns a link's target as an attribute value. A link into the simulator opens it in this
    /// edition's language.
    fn address(&self, link: &str) -> String {
        let Some(query) = link.strip_prefix(SOURCE_ROOT) else {
            return escape(link);
        };
        let language = match (self.code.as_str(), query) {
            ("en", _) => String::new(),
            (code, "") => format!("?lang={code}"),
            (code, _) => format!("&lang={code}"),
        };
        escape(&format!("{}{query}{language}", self.root()))
    }

    fn link(&self, label: &str, link: &str) -> String {
        format!("<a href=\"{}\">{}</a>", self.address(link), self.say(label))
    }

    /// Renders inline Markdown: terms in bold, emphasis, links, and the figures' marks, which are
    /// written as code. Any HTML is escaped.
    fn markup(&self, text: &str) -> String {
        let mut html = String::new();
        for event in Parser::new(text) {
            match event {
                Event::Start(Tag::Strong) => html += "<b>",
                Event::End(TagEnd::Strong) => html += "</b>",
                Event::Start(Tag::Emphasis) => html += "<i>",
                Event::End(TagEnd::Emphasis) => html += "</i>",
                Event::Start(Tag::Link { dest_url, .. }) => {
                    let _ = write!(html, "<a href=\"{}\">", self.address(&dest_url));
                }
                Event::End(TagEnd::Link) => html += "</a>",
                // The word before a mark already names it, so the mark is hidden from screen
                // readers.
                Event::Code(mark) => {
                    html.truncate(html.trim_end().len());
                    let mark = escape(&mark);
                    let _ = write!(
                        html,
                        "<span data-mark=\"{mark}\" aria-hidden=\"true\">\u{a0}{mark}</span>"
                    );
                }
                Event::Text(text) | Event::Html(text) | Event::InlineHtml(text) => {
                    html += &escape(&text);
                }
                _ => {}
            }
        }
        html
    }
}

pub(super) fn escape(text: &str) -> String {
    html_escape::encode_double_quoted_attribute(text).into_owned()
}
