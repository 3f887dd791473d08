//! Renders a lesson's text, which has been parsed from Markdown into a tree.
//!
//! Only known elements are created, so a lesson from someone else cannot inject markup. An image
//! may come only from the lesson's own data or from below the page's folder.

use super::formula::Formula;
use super::translatable::paragraphs;
use crate::features::{Inset, loader};
use crate::widgets::mention;
use quorumscope_course::curriculum::Bundle;
use quorumscope_course::glossary;
use quorumscope_course::lesson::{Figures, Node, Prose, Step, Tag, unbroken};
use quorumscope_engine::t;
use quorumscope_model::study::OwnLessons;
use std::rc::Rc;
use yew::prelude::*;

/// The source of the images in one lesson file.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct Images {
    own: Option<Rc<OwnLessons>>,
    file: String,
}

impl Images {
    /// Returns the images of `file` among an instructor's lessons, or those of the main file if
    /// `file` is `None`.
    pub(crate) fn of(own: Option<&Rc<OwnLessons>>, file: Option<&str>) -> Self {
        let main = own.map(|own| own.bundle.main.as_str());
        Self {
            own: own.cloned(),
            file: file.or(main).unwrap_or_default().into(),
        }
    }

    /// Returns the URL of an image, which is either image data or a path below the page's folder.
    /// Any other source yields `None`.
    fn url(&self, source: &str) -> Option<String> {
        let data = |url: &str| url.starts_with("data:image/").then(|| url.to_owned());
        let Some(path) = Bundle::image_path(&self.file, source) else {
            return data(source);
        };
        // An image that the bundle contains is used directly.
        let own = self.own.as_ref()?;
        if let Some(url) = own.bundle.files.get(&path) {
            return data(url);
        }
        // Otherwise the path must name an image, which is looked for beside the hosted main file.
        Bundle::image_type(&path)?;
        let main = own.path.as_ref()?;
        let folder = &main[..main.rfind('/').map_or(0, |slash| slash + 1)];
        let encoded = |part: &str| {
            let stays_below = !["", ".", ".."].contains(&part);
            stays_below.then(|| String::from(js_sys::encode_uri_component(part)))
        };
        let path = format!("{folder}{path}");
        let parts = path.trim_start_matches("./").split('/').map(encoded);
        Some(parts.collect::<Option<Vec<_>>>()?.join("/"))
    }
}

/// Renders lesson text, replacing its placeholders with the computed values in `figures`.
pub(crate) fn prose(text: &Prose, figures: &Figures, images: &Images) -> Html {
    let content = Renderer {
        figures,
        images,
        term,
    }
    .all(&text.0, false);
    paragraphs(content)
}

/// Renders lesson text like [`prose`], but leaves the terms to the feature `lesson`, so that the
/// glossary is not linked into the caller's part.
pub(crate) fn prose_without_glossary(text: &Prose, figures: &Figures, images: &Images) -> Html {
    let term = |id: &str, text: &str| loader::inset(Inset::Term(id, text));
    let content = Renderer {
        figures,
        images,
        term,
    }
    .all(&text.0, false);
    paragraphs(content)
}

/// Renders `text` as a link to the glossary term with this identifier, if the term exists.
pub(crate) fn term(id: &str, text: &str) -> Option<Html> {
    Some(mention(glossary::find(id)?, text.into()))
}

/// Renders lesson text like [`prose`], but without the enclosing block. This suits a single
/// paragraph, such as an answer option.
pub(crate) fn phrase(text: &Prose, figures: &Figures, images: &Images) -> Html {
    let nodes = match text.0.as_slice() {
        [Node::Element(Tag::Paragraph, content)] => content,
        nodes => nodes,
    };
    Renderer {
        figures,
        images,
        term,
    }
    .all(nodes, false)
}

/// Renders the title of a step, with its formulas typeset.
pub(crate) fn step_title(step: &Step) -> Html {
    if step
        .heading
        .0
        .iter()
        .any(|node| matches!(node, Node::Element(..)))
    {
        let title = phrase(&step.heading, &Figures::default(), &Images::default());
        html! { <span>{ title }</span> }
    } else {
        step.title.clone().into()
    }
}

/// Turns the nodes of a lesson's text into HTML.
struct Renderer<'a> {
    figures: &'a Figures,
    images: &'a Images,
    term: fn(&str, &str) -> Option<Html>,
}

impl Renderer<'_> {
    fn all(&self, nodes: &[Node], in_header: bool) -> Html {
        let node = |node: &Node| match node {
            Node::Text(text) => unbroken(text).into(),
            Node::Placeholder(placeholder) => self.figures.text(placeholder).into(),
            Node::Element(tag, content) => self.element(tag, content, in_header),
        };
        nodes.iter().map(node).collect()
    }

    fn plain(&self, nodes: &[Node]) -> String {
        Prose(nodes.to_vec()).plain(self.figures)
    }

    /// Renders one element with its children. `in_header` says whether the element is in a table's
    /// header row.
    fn element(&self, tag: &Tag, nodes: &[Node], in_header: bool) -> Html {
        let content = || self.all(nodes, *tag == Tag::HeaderRow);
        let name = match tag {
            Tag::Paragraph => "p",
            Tag::Heading => "h4",
            Tag::Quote => "blockquote",
            Tag::List(None) => "ul",
            Tag::Item => "li",
            Tag::HeaderRow | Tag::Row => "tr",
            Tag::Cell if in_header => "th",
            Tag::Cell => "td",
            Tag::Emphasis => "em",
            Tag::Strong => "strong",
            Tag::Strikethrough => "s",
            Tag::Code => "code",
            Tag::FootnoteMark(_) => "sup",
            Tag::Footnote(number) => {
                return html! { <div class="footnote" role="note"><span>{ format!("[{number}]") }</span><div>{ content() }</div></div> };
            }
            Tag::Formula | Tag::DisplayFormula => {
                let [Node::Text(latex)] = nodes else {
                    return content();
                };
                return html! { <Formula latex={latex.clone()} display={*tag == Tag::DisplayFormula} /> };
            }
            Tag::AlignCenter => return html! { <div class="align-center">{ content() }</div> },
            Tag::AlignRight => return html! { <div class="align-right">{ content() }</div> },
            Tag::Rule => return html! { <hr /> },
            Tag::Break => return html! { <br /> },
            Tag::List(Some(first)) => {
                return html! { <ol start={first.to_string()}>{ content() }</ol> };
            }
            // An element that may scroll horizontally must be focusable.
            Tag::CodeBlock => return html! { <pre tabindex="0"><code>{ content() }</code></pre> },
            Tag::Table => {
                return html! { <div class="table" tabindex="0"><table><tbody>{ content() }</tbody></table></div> };
            }
            Tag::Link(address) => return link(address, content()),
            Tag::Term(id) => return (self.term)(id, &self.plain(nodes)).unwrap_or_else(content),
            Tag::Image(source) => return self.image(source, self.plain(nodes)),
            _ => "span",
        };
        html! { <@{name}>{ content() }</@> }
    }

    fn image(&self, source: &str, alt: String) -> Html {
        match self.images.url(source) {
            Some(src) => html! { <img {src} {alt} /> },
            None => html! { <span class="no-image">{ t!("Missing image:") }{ " " }{ alt }</span> },
        }
    }
}

/// Renders a link that opens in a new tab. A link to a chapter gets `data-chapter`, so that the
/// course panel can open the chapter in place.
fn link(address: &str, content: Html) -> Html {
    let chapter = address.strip_prefix("?chapter=").map(str::to_owned);
    html! { <a href={address.to_owned()} data-chapter={chapter} target="_blank" rel="noopener noreferrer">{ content }</a> }
}
