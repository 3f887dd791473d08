//! The grading dialog's inputs: files, pasted text, what to mark, and the assignment's keyword.

use super::sources::Source;
use super::{Checker, Message};
use crate::browser::folders::FileSource;
use crate::widgets::icon_button;
use quorumscope_course::intake::Content;
use quorumscope_engine::t;
use web_sys::HtmlInputElement;
use yew::html::Scope;
use yew::prelude::*;

/// The most sources that are listed by name.
const MAX_LISTED: usize = 50;

pub(super) fn form(checker: &Checker, link: &Scope<Checker>) -> Html {
    let onsubmit = link.callback(|event: SubmitEvent| {
        event.prevent_default();
        Message::Check
    });
    let picked = link.batch_callback(|event: Event| {
        let input: HtmlInputElement = event.target_unchecked_into();
        let chosen = FileSource::picked(&input.files()?);
        // Clear the input, so that choosing the same file again fires `change`.
        input.set_value("");
        Some(Message::Add(chosen))
    });
    html! {
        <form class="checker-form" {onsubmit}>
            <div class="checker-drop">
                <p><b>{ t!("Drop files or folders here") }</b></p>
                <p class="hint">{ t!("CSV, xlsx, zip, HTML, mail or text, as your learning management system exports it. Add the files of your own lessons too.") }</p>
                <div class="checker-row">
                    <label class="button">{ t!("Choose files…") }<input class="visually-hidden" type="file" multiple=true onchange={picked.clone()} /></label>
                    <label class="button">{ t!("Choose a folder…") }<input class="visually-hidden" type="file" webkitdirectory=true onchange={picked} /></label>
                </div>
            </div>
            <div class="checker-sources" hidden={checker.sources.is_empty() && checker.listed.is_empty()}>{ sources(checker, link) }</div>
            <label>{ t!("Or paste result codes") }<textarea ref={checker.pasted.clone()} rows="3" spellcheck="false" /></label>
            <div>
                <label>{ t!("Course keyword, if you gave one") }
                    <input ref={checker.keyword.clone()} type="text" autocomplete="off" autocapitalize="off" spellcheck="false"
                        aria-describedby="checker-keyword" onchange={link.callback(|_| Message::Check)} />
                </label>
                <p id="checker-keyword" class="hint">{ t!("A run that was made with another keyword earns no point.") }</p>
            </div>
            <div>
                <label>{ t!("Chapters or labs to mark") }
                    <input ref={checker.only.clone()} type="text" autocomplete="off" autocapitalize="off" spellcheck="false"
                        aria-describedby="checker-only" onchange={link.callback(|_| Message::Check)} />
                </label>
                <p id="checker-only" class="hint">{ t!("Use the names in the chapters' addresses, such as raft or lab-echo. If this is empty, your own lessons are marked.") }</p>
            </div>
            <button type="submit" class="button strong">{ t!("Check codes") }</button>
        </form>
    }
}

fn sources(checker: &Checker, link: &Scope<Checker>) -> Html {
    let item = |(index, source): (usize, &Source)| {
        let remove = link.callback(move |_| Message::Remove(index));
        html! {
            <li>
                <p>{ source.name.clone() }{ " " }<span class="hint">{ summary(source) }</span></p>
                { icon_button("cross", &t!("Remove {from}", from = source.name.clone()), false, remove) }
            </li>
        }
    };
    let listed = checker
        .sources
        .iter()
        .take(MAX_LISTED)
        .map(|source| &**source);
    let unlisted = checker.sources.len().saturating_sub(MAX_LISTED);
    html! {
        <>
            <ul aria-label={t!("Files")}>
                { for checker.listed.iter().map(|(title, place)| html! { <li><p>{ title }{ " " }<span class="hint">{ *place }</span></p></li> }) }
                { for listed.enumerate().map(item) }
                if unlisted > 0 { <li class="hint">{ t!("and {count:one more file|# more files}", count = unlisted) }</li> }
            </ul>
            if checker.sources.len() > 1 {
                <button type="button" class="button" onclick={link.callback(|_| Message::RemoveAll)}>{ t!("Remove all files") }</button>
            }
        </>
    }
}

/// Summarises an input file or folder once it has been read, as "lesson file" or by its number of
/// result codes.
fn summary(source: &Source) -> Option<String> {
    let found = source.found.get()?;
    let contents = found
        .submissions
        .iter()
        .map(|submission| &submission.content);
    let count = contents
        .filter(|content| matches!(content, Content::Code(..)))
        .count();
    Some(match found.lesson {
        Some(_) => t!("lesson file").into(),
        None => t!("{count:one code|# codes}", count),
    })
}
