//! The lesson editor's Files tab: buttons that start a new draft, the draft's files, and earlier
//! drafts.

use super::controller::{copy_of, random};
use super::store::Record;
use super::{LessonEditor, Message, package};
use crate::browser::{site, tasks};
use crate::widgets::encoding::Decoder;
use js_sys::Uint8Array;
use quorumscope_course::curriculum::{Bundle, Entry};
use quorumscope_course::lesson::MAX_BYTES;
use quorumscope_course::library;
use quorumscope_engine::base::json::clipped;
use quorumscope_engine::t;
use quorumscope_model::edit::lesson_draft::{LessonDraft, MAX_IMAGE, is_image};
use wasm_bindgen_futures::JsFuture;
use web_sys::{File, FileList, HtmlInputElement, HtmlSelectElement};
use yew::html::Scope;
use yew::prelude::*;

pub(super) const IMAGE_TYPES: &str = ".png,.jpg,.jpeg,.gif,.webp,.svg";
const ALL_TYPES: &str = ".md,.markdown,.txt,.png,.jpg,.jpeg,.gif,.webp,.svg";
/// The most files that are read at once.
const MAX_FILES: u32 = 200;

/// What the editor does with the files that the author chose.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Intent {
    /// Open the files as a new draft.
    Open,
    /// Add the files to the current draft. Lesson files can be added only if the draft is a course.
    Add,
}

/// Reads files, and hands them to the editor if all are valid.
pub(super) fn read(list: &FileList, intent: Intent, link: &Scope<LessonEditor>) {
    if list.length() > MAX_FILES {
        let refusal = t!("Choose at most {most} files.", most = MAX_FILES);
        return link.send_message(Message::ShowError(refusal));
    }
    let files: Vec<File> = (0..list.length())
        .filter_map(|index| list.get(index))
        .collect();
    read_as(files, intent, None, link);
}

/// Reads files in the given text encoding. If a file cannot be decoded, the error lets the author
/// retry with another encoding.
fn read_as(
    files: Vec<File>,
    intent: Intent,
    encoding: Option<&'static str>,
    link: &Scope<LessonEditor>,
) {
    let decoder = Decoder::new(encoding);
    let editor = link.clone();
    link.send_future(tasks::tracked(async move {
        let mut contents = Vec::new();
        for file in &files {
            match content(file, &decoder).await {
                Ok(content) => contents.push((file.name(), content)),
                Err(why) => {
                    let name = clipped(&file.name());
                    let text = t!(
                        "{name} cannot be opened: {why}. The draft is unchanged.",
                        name,
                        why
                    );
                    let retry = move |chosen| read_as(files.clone(), intent, Some(chosen), &editor);
                    return Message::Refuse(text, decoder.choice(retry.into()));
                }
            }
        }
        Message::Read(intent, contents)
    }));
}

/// Reads a file, and returns its text or, for an image, a `data:` URL.
async fn content(file: &File, decoder: &Decoder) -> Result<String, String> {
    let image = Bundle::image_type(&file.name());
    let limit = image.map_or(MAX_BYTES, |_| MAX_IMAGE);
    if file.size() > limit as f64 {
        return Err(site::too_large(limit));
    }
    let unreadable = || t!("the browser cannot read it").to_owned();
    let buffer = JsFuture::from(file.array_buffer()).await;
    let bytes = Uint8Array::new(&buffer.map_err(|_| unreadable())?).to_vec();
    match image {
        Some(media_type) => site::data_url(media_type, &bytes).ok_or_else(unreadable),
        None => decoder
            .apply(|| Bundle::decode_file(&bytes))
            .map_err(|problem| problem.to_string()),
    }
}

/// Renders a button that lets the author choose files.
pub(super) fn picker(
    label: &'static str,
    accept: &'static str,
    intent: Intent,
    link: &Scope<LessonEditor>,
) -> Html {
    let link = link.clone();
    let onchange = Callback::from(move |event: Event| {
        let input: HtmlInputElement = event.target_unchecked_into();
        if let Some(files) = input.files().filter(|files| files.length() > 0) {
            read(&files, intent, &link);
        }
        // Clear the input, so that the same file can be chosen again.
        input.set_value("");
    });
    html! { <label class="button">{ label }<input class="visually-hidden" type="file" multiple=true {accept} {onchange} /></label> }
}

pub(super) fn panel(editor: &LessonEditor, link: &Scope<LessonEditor>) -> Html {
    let draft = &editor.store.draft;
    let earlier = &editor.store.earlier;
    let accept = if editor.parsed.is_course {
        ALL_TYPES
    } else {
        IMAGE_TYPES
    };
    html! {
        <div class="draft-files">
            <h3>{ t!("Start a new draft") }</h3>
            <div class="draft-tools">
                <button type="button" class="button" onclick={link.callback(|_| Message::Start(LessonDraft::lesson(random())))}>{ t!("New lesson") }</button>
                <button type="button" class="button" onclick={link.callback(|_| Message::Start(LessonDraft::course(random())))}>{ t!("New course") }</button>
                { picker(t!("Open files…"), ALL_TYPES, Intent::Open, link) }
            </div>
            <Chapters start={link.callback(Message::Start)} />
            <h3>{ t!("Files of this draft") }</h3>
            <ul>{ for draft.bundle.files.keys().map(|path| file(draft, path, link)) }</ul>
            <div class="draft-tools">{ picker(t!("Add files…"), accept, Intent::Add, link) }</div>
            <p class="hint">{ t!("You can also drop files here. An image may have 1 MB, and all images 2 MB together.") }</p>
            if !earlier.is_empty() {
                <h3>{ t!("Earlier drafts") }</h3>
                <ul>{ for earlier.iter().map(|record| earlier_draft(record, link)) }</ul>
                <p class="hint">{ t!("This browser keeps them until you delete them or clear its data.") }</p>
            }
        </div>
    }
}

/// Renders a button for a list item. The button's accessible name includes the name of the `item`.
fn command(label: &'static str, item: &str, message: Message, link: &Scope<LessonEditor>) -> Html {
    html! { <button type="button" class="button" aria-label={format!("{label}: {item}")} onclick={link.callback(move |_| message.clone())}>{ label }</button> }
}

fn file(draft: &LessonDraft, path: &str, link: &Scope<LessonEditor>) -> Html {
    html! {
        <li key={path} class="draft-row">
            <p>{ path.to_owned() }</p>
            if !is_image(path) {
                if path != draft.file { { command(t!("Edit"), path, Message::GoTo(path.into(), None), link) } }
                { command(t!("Download"), path, Message::Download(path.into()), link) }
            }
            if path != draft.bundle.main { { command(t!("Remove"), path, Message::Remove(path.into()), link) } }
        </li>
    }
}

fn earlier_draft(record: &Record, link: &Scope<LessonEditor>) -> Html {
    let name = &package::download_name(&record.draft.bundle, false);
    let title = package::title(&record.draft.bundle);
    html! {
        <li class="draft-row">
            <p>{ name.clone() }<br /><span class="hint">{ title.map(clipped) }</span></p>
            { command(t!("Restore"), name, Message::Restore(record.clone()), link) }
            { command(t!("Delete"), name, Message::Delete(record.clone()), link) }
        </li>
    }
}

#[derive(PartialEq, Properties)]
struct ChaptersProps {
    start: Callback<LessonDraft>,
}

/// A menu of the built-in chapters, with a button that starts a draft from a copy of the chosen
/// one.
#[component]
fn Chapters(props: &ChaptersProps) -> Html {
    let course = use_memo((), |()| library::course());
    let select = use_node_ref();
    let onclick = {
        let select = select.clone();
        let start = props.start.clone();
        Callback::from(move |_| {
            let chosen = select.cast::<HtmlSelectElement>();
            if let Some(copy) = chosen.and_then(|chosen| copy_of(&chosen.value())) {
                start.emit(LessonDraft::of(copy));
            }
        })
    };
    let option = |(place, index): (usize, usize)| {
        let Entry { lesson, .. } = &course.lessons[index];
        html! { <option value={lesson.id.clone()} selected={place == 0}>{ format!("{} · {}", place + 1, lesson.title) }</option> }
    };
    html! {
        <div class="draft-row">
            <select ref={select} aria-label={t!("Chapter to copy")}>{ for course.reading_order().into_iter().enumerate().map(option) }</select>
            <button type="button" class="button" {onclick}>{ t!("Edit a copy") }</button>
        </div>
    }
}
