//! Renders the form with which an instructor makes an assignment link.
//!
//! The instructor types a keyword, which goes into the link and is later used to mark the students'
//! result codes. The instructor's own lessons are packed into the link's fragment, unless they are
//! hosted as a file. A keyword normally also withholds the key, that is, the answers and
//! explanations, from the packed lessons.

use super::copyable::Copyable;
use crate::browser::{site, window};
use quorumscope_course::assignment::{KEYWORD, MAX_KEYWORD};
use quorumscope_course::curriculum::Entry;
use quorumscope_engine::t;
use quorumscope_model::edit::lesson_draft::HandoutOptions;
use quorumscope_model::study::OwnLessons;
use std::rc::Rc;
use web_sys::HtmlInputElement;
use yew::prelude::*;

/// Returns the link parameter for a keyword, or `None` if no keyword was typed.
pub(crate) fn parameter(keyword: &str) -> Option<String> {
    let keyword = Some(keyword.trim()).filter(|trimmed| !trimmed.is_empty())?;
    Some(format!(
        "{KEYWORD}={}",
        js_sys::encode_uri_component(keyword)
    ))
}

/// Renders the field for the keyword.
pub(crate) fn keyword_field(terms: &HandoutOptions, on_change: &Callback<HandoutOptions>) -> Html {
    let before = terms.clone();
    let oninput = on_change.reform(move |event: InputEvent| HandoutOptions {
        keyword: event.target_unchecked_into::<HtmlInputElement>().value(),
        ..before
    });
    html! {
        <label class="keyword">{ t!("Keyword of the assignment") }
            <input type="text" maxlength={MAX_KEYWORD.to_string()} autocomplete="off" autocapitalize="none" spellcheck="false" value={terms.keyword.clone()} {oninput} />
        </label>
    }
}

/// Renders the check box that overrides whether the answers are withheld. By default they are
/// withheld exactly if there is a keyword.
pub(crate) fn key_choice(terms: &HandoutOptions, on_change: &Callback<HandoutOptions>) -> Html {
    let mut toggled = terms.clone();
    let (label, choice) = if terms.has_keyword() {
        (
            t!("Practice with feedback: include answers and explanations"),
            &mut toggled.is_practice,
        )
    } else {
        (
            t!("Withhold answers and explanations"),
            &mut toggled.omits_key,
        )
    };
    // The box shows the present value, while `toggled` keeps the opposite for the next change.
    let checked = std::mem::replace(choice, !*choice);
    let onchange = on_change.reform(move |_: Event| toggled.clone());
    html! { <label class="withhold"><input type="checkbox" {checked} {onchange} />{ label }</label> }
}

/// Returns the warning that a hosted lesson cannot keep its answers secret.
pub(crate) fn public_file() -> &'static str {
    t!("A hosted file is public, and so are any answers in it.")
}

fn public_chapters() -> &'static str {
    t!("Built-in chapters are public, and so are their answers.")
}

/// Returns warnings about what the students' copy of these original lessons still gives away, and
/// about the sections that the copy omits.
pub(crate) fn giveaways<'a>(lessons: impl Iterator<Item = &'a Entry>) -> Vec<String> {
    let (own, built_in): (Vec<_>, Vec<_>) = lessons.partition(|entry| entry.file.is_some());
    let warnings = own
        .iter()
        .flat_map(|entry| entry.lesson.withholding_warnings());
    warnings
        .chain(built_in.first().map(|_| public_chapters().into()))
        .collect()
}

/// The lessons to assign.
#[derive(Clone, PartialEq, Properties)]
pub(crate) struct Props {
    /// The instructor's own lessons; `None` for the built-in course.
    pub(crate) own: Option<Rc<OwnLessons>>,
    /// The id of the single chapter to assign, or `None` to assign all chapters.
    #[prop_or_default]
    pub(crate) chapter: Option<String>,
}

/// Packs an instructor's lessons into a link's fragment. Returns the fragment, and warnings about
/// what it gives away although the answers are withheld.
fn packed(own: &OwnLessons, is_withheld: bool) -> Result<(String, Vec<String>), String> {
    let mut bundle = own.bundle.clone();
    let mut warnings = Vec::new();
    if is_withheld {
        let original = bundle.open().map_err(|error| error.to_string())?;
        warnings = giveaways(original.lessons.iter());
        bundle = bundle.without_key().map_err(|error| error.to_string())?;
    }
    let fragment = bundle.fragment().map_err(|_| {
        t!("The lesson is too large for a link, which holds 64 kB after compression. Use smaller images, or hand it out as a file.")
    })?;
    Ok((fragment, warnings))
}

/// Returns the link with this keyword parameter, together with its warnings. The error says why
/// there can be no link.
fn link(
    props: &Props,
    keyword: String,
    is_withheld: bool,
) -> Result<(String, Vec<String>), String> {
    let home = window::home().ok_or_else(|| {
        t!("This page is a local file, so a link would not work for others. Open it on a Quorumscope website.")
    })?;
    let mut parameters = Vec::new();
    let (fragment, warnings) = match props.own.as_deref() {
        Some(OwnLessons {
            path: Some(path), ..
        }) => {
            parameters.push(format!("lesson={}", site::url(path)));
            (String::new(), vec![public_file().into()])
        }
        Some(own) => packed(own, is_withheld)?,
        None => {
            parameters.extend(props.chapter.is_none().then(|| "course".into()));
            (String::new(), vec![public_chapters().into()])
        }
    };
    parameters.extend(props.chapter.iter().map(|id| format!("chapter={id}")));
    parameters.push(keyword);
    Ok((
        format!("{home}?{}{fragment}", parameters.join("&")),
        warnings,
    ))
}

/// Renders the keyword's field, and the link once a keyword has been typed.
#[component]
pub(crate) fn AssignmentLink(props: &Props) -> Html {
    let terms = use_state(HandoutOptions::default);
    let link = use_memo((props.clone(), (*terms).clone()), |(props, terms)| {
        parameter(&terms.keyword).map(|keyword| link(props, keyword, terms.is_withheld()))
    });
    let on_change = Callback::from(terms.setter());
    let is_packed = props.own.as_ref().is_some_and(|own| own.path.is_none());
    html! {
        <div class="assigning">
            <h3>{ t!("Make an assignment link") }</h3>
            <p class="hint">{ t!("The link asks students for their name and ID, and gives each their own runs in the goals. Mark the result codes with the same keyword.") }</p>
            { keyword_field(&terms, &on_change) }
            if is_packed && terms.has_keyword() { { key_choice(&terms, &on_change) } }
            { (*link).as_ref().map(|link| match link {
                Ok((link, warnings)) => html! {
                    <>
                        <Copyable key={link.clone()} label={t!("Assignment link")} text={link.clone()} button={t!("Copy the link")} is_main=true />
                        { for warnings.iter().map(|text| html! { <p class="hint">{ text }</p> }) }
                    </>
                },
                Err(why) => html! { <p class="warning">{ why }</p> },
            }) }
        </div>
    }
}
