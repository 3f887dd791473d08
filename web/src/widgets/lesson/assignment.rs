//! The form with which an instructor makes an assignment link.

use super::copyable::Copyable;
use crate::browser::{site, window};
use quorumscope_core::course::assignment::{KEYWORD, MAX_KEYWORD};
use quorumscope_core::t;
use quorumscope_model::study::OwnLessons;
use std::rc::Rc;
use web_sys::HtmlInputElement;
use yew::prelude::*;

/// The link parameter for a keyword; `None` if none was typed.
pub(crate) fn parameter(keyword: &str) -> Option<String> {
    let keyword = Some(keyword.trim()).filter(|it| !it.is_empty())?;
    Some(format!(
        "{KEYWORD}={}",
        js_sys::encode_uri_component(keyword)
    ))
}

/// The field for the keyword.
pub(crate) fn keyword_field(keyword: &UseStateHandle<String>) -> Html {
    let setter = keyword.setter();
    let oninput = Callback::from(move |event: InputEvent| {
        setter.set(event.target_unchecked_into::<HtmlInputElement>().value());
    });
    html! {
        <label class="keyword">{ t!("Keyword of the assignment") }
            <input type="text" maxlength={MAX_KEYWORD.to_string()} autocomplete="off" autocapitalize="none" spellcheck="false" value={(**keyword).clone()} {oninput} />
        </label>
    }
}

/// The lessons to assign.
#[derive(Clone, PartialEq, Properties)]
pub(crate) struct Props {
    /// The instructor's own lessons; `None` for the built-in course.
    pub(crate) own: Option<Rc<OwnLessons>>,
    /// The id of the single chapter to assign; `None` assigns all chapters.
    #[prop_or_default]
    pub(crate) chapter: Option<String>,
}

/// The link with this keyword parameter, or why there can be none.
fn link(props: &Props, keyword: String) -> Result<String, &'static str> {
    let home = window::home().ok_or_else(|| {
        t!("This page is a local file, so a link would not work for others. Open it on a Quorumscope website.")
    })?;
    let (mut pairs, mut fragment) = (Vec::new(), String::new());
    match props.own.as_deref() {
        Some(OwnLessons {
            path: Some(path), ..
        }) => pairs.push(format!("lesson={}", site::url(path))),
        Some(own) => {
            fragment = own.bundle.fragment().map_err(|_| {
                t!("The lesson is too large for a link, which holds 64 kB after compression. Use smaller images, or hand it out as a file.")
            })?;
        }
        None => pairs.extend(props.chapter.is_none().then(|| "course".into())),
    }
    pairs.extend(props.chapter.iter().map(|id| format!("chapter={id}")));
    pairs.push(keyword);
    Ok(format!("{home}?{}{fragment}", pairs.join("&")))
}

/// The keyword's field, and the link once it is filled in.
#[component]
pub(crate) fn AssignmentLink(props: &Props) -> Html {
    let keyword = use_state(String::new);
    let link = use_memo((props.clone(), parameter(&keyword)), |(props, keyword)| {
        keyword.clone().map(|keyword| link(props, keyword))
    });
    html! {
        <div class="assigning">
            <h3>{ t!("Make an assignment link") }</h3>
            <p class="hint">{ t!("The link asks students for their name and ID, and gives each their own runs in the goals. Mark the result codes with the same keyword.") }</p>
            { keyword_field(&keyword) }
            { (*link).as_ref().map(|link| match link {
                Ok(link) => html! { <Copyable key={link.clone()} label={t!("Assignment link")} text={link.clone()} button={t!("Copy the link")} is_main=true /> },
                Err(why) => html! { <p class="warning">{ *why }</p> },
            }) }
        </div>
    }
}
