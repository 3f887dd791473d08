//! Typesets the LaTeX formulas of lessons as MathML. A formula that cannot be typeset is shown as
//! its source, with the error as a tooltip.

use crate::features::{Feature, Inset};
use quorumscope_course::lesson::formula::{Element, typeset};
use yew::prelude::*;
use yew::virtual_dom::VTag;

pub(super) struct Entry;

impl Feature for Entry {
    fn inset(&self, inset: Inset<'_>) -> Option<Html> {
        let Inset::Formula(latex, display) = inset else {
            return None;
        };
        Some(match typeset(latex, display) {
            Ok(mut math) => {
                // The accessible name of an option or a button omits MathML content, so supply the
                // LaTeX as a label.
                math.attributes.push(("aria-label", latex.into()));
                element(math)
            }
            Err(title) => html! { <code {title}>{ latex }</code> },
        })
    }
}

fn element(source: Element) -> Html {
    let mut tag = VTag::new(source.name);
    for (name, value) in source.attributes {
        tag.add_attribute(name, value);
    }
    if !source.text.is_empty() {
        tag.add_child(source.text.into());
    }
    tag.add_children(source.children.into_iter().map(element));
    tag.into()
}
