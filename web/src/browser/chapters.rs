//! Loads the prebuilt files of the built-in course.
//!
//! A curriculum has one file for its outline, and one for each lesson's text and runs. A file is
//! named by the identifier of its outline or lesson, and is cached here once it has arrived. The
//! split page, whose code arrives in parts, downloads the files. Any other build contains the
//! course's library, and makes the files on demand.

use super::{app, language, loader, parts, tasks, window};
use js_sys::{Array, Reflect, Uint8Array};
use quorumscope_course::curriculum::{Curriculum, Entry};
use quorumscope_course::lesson::Lesson;
use quorumscope_course::prebuilt;
use quorumscope_engine::t;
use quorumscope_model::action::{Change, UiAction};
use quorumscope_model::study::CourseAction;
use quorumscope_model::ui::Notice;
use quorumscope_systems::{Absent, LISTED};
use std::cell::RefCell;
use std::rc::Rc;
use wasm_bindgen::JsValue;
use wasm_bindgen_futures::JsFuture;

thread_local! {
    static FILES: RefCell<Vec<(String, Rc<[u8]>)>> = const { RefCell::new(Vec::new()) };
}

/// Returns the file with this identifier, or `None` if it must be [fetched](fetch) first.
fn file(id: &str) -> Option<Rc<[u8]>> {
    let cached =
        FILES.with_borrow(|files| Some(Rc::clone(&files.iter().find(|file| file.0 == id)?.1)));
    #[cfg(not(feature = "split"))]
    let cached = cached.or_else(|| Some(keep(id, prebuilt::write(id)?)));
    cached
}

/// Adds a file to the cache, and returns its contents.
fn keep(id: &str, bytes: Vec<u8>) -> Rc<[u8]> {
    let bytes = Rc::from(bytes);
    FILES.with_borrow_mut(|files| files.push((id.into(), Rc::clone(&bytes))));
    bytes
}

/// Decodes a file. A damaged file is dropped from the cache, so that it is downloaded again.
fn read<T>(id: &str, decode: impl FnOnce(&[u8]) -> Option<T>) -> Option<T> {
    let value = decode(&file(id)?);
    if value.is_none() {
        FILES.with_borrow_mut(|files| files.retain(|file| file.0 != id));
    }
    value
}

/// Returns the outline of a curriculum, if its file has arrived.
pub(crate) fn outline(id: &str) -> Option<Curriculum> {
    read(id, prebuilt::read_outline)
}

/// Returns an outline like [`outline`]. If the file is missing, this also starts its download,
/// after which the wanted page is opened again.
pub(crate) fn outline_or_retry(id: &'static str) -> Option<Curriculum> {
    let found = outline(id);
    if found.is_none() {
        retry_after(fetch_outline(id));
    }
    found
}

/// Opens the wanted page once its download has succeeded, or else reports the failure.
pub(crate) fn retry_after(download: impl Future<Output = bool> + 'static) {
    tasks::spawn(async move {
        if download.await {
            app::send(Change::Study(CourseAction::Retry));
        } else {
            report_failure();
        }
    });
}

/// Downloads an outline, and returns whether that succeeded.
pub(crate) async fn fetch_outline(id: &str) -> bool {
    // Making the tour's file plays the tour's runs, so their system must be loaded first.
    #[cfg(not(feature = "split"))]
    parts::fetch(Absent::Whole(quorumscope_systems::first().name)).await;
    fetch(&[id.into()]).await;
    outline(id).is_some()
}

/// A filter that selects lessons by their outlines.
pub(crate) type Wanted<'a> = &'a dyn Fn(&Lesson) -> bool;

fn is_missing(entry: &Entry, wanted: Wanted<'_>) -> bool {
    prebuilt::is_outline(entry) && wanted(&entry.lesson)
}

/// Returns the curriculum with the text and runs of the wanted lessons filled in, or `None` if one
/// of their files has not arrived.
pub(crate) fn complete(curriculum: &Curriculum, wanted: Wanted<'_>) -> Option<Curriculum> {
    let mut completed = curriculum.clone();
    for entry in completed
        .lessons
        .iter_mut()
        .filter(|lesson| is_missing(lesson, wanted))
    {
        *entry = read(&entry.lesson.id, |file| prebuilt::complete(entry, file))?;
    }
    Some(completed)
}

/// Downloads the wanted lessons, and then [completes](complete) the curriculum. Returns `None` if a
/// download fails.
pub(crate) async fn fetch_lessons(
    curriculum: &Curriculum,
    wanted: Wanted<'_>,
) -> Option<Curriculum> {
    let missing = curriculum
        .lessons
        .iter()
        .filter(|lesson| is_missing(lesson, wanted));
    fetch(
        &missing
            .map(|entry| entry.lesson.id.clone())
            .collect::<Vec<_>>(),
    )
    .await;
    complete(curriculum, wanted)
}

/// Shows the notice of a failed download.
pub(crate) fn report_failure() {
    app::send(UiAction::Notify(Some(Notice {
        is_lesson_failure: true,
        ..Notice::error(failure())
    })));
}

/// Closes the notice if it reports a failed download.
pub(crate) fn dismiss_failure(notice: &mut Option<Notice>) {
    notice.take_if(|shown| shown.is_lesson_failure);
}

/// Returns the message that reports a failed download.
pub(crate) fn failure() -> String {
    window::with_cause(t!(
        "The lesson could not be loaded. Check the connection, and try again."
    ))
}

/// Downloads the missing files among `ids`, all at once. A file whose download fails stays missing.
pub(crate) async fn fetch(ids: &[String]) {
    let language = language::current();
    let request = |id| JsFuture::from(loader::load_file(&format!("{language}-{id}.lesson.bin")));
    let missing = ids.iter().filter(|id| file(id).is_none());
    // Collecting starts every download before the first is awaited.
    let requests: Vec<_> = missing.map(|id| (id, request(id))).collect();
    for (id, response) in requests {
        if let Ok(bytes) = response.await {
            keep(id, Uint8Array::new(&bytes).to_vec());
        }
    }
}

/// Returns a field of `chapter`, the object in `web/boot/chapter.js` that describes the page in the
/// address.
fn addressed(field: &str) -> JsValue {
    Reflect::get(&loader::property("chapter"), &field.into()).unwrap_or_default()
}

fn addressed_list(field: &str) -> Vec<String> {
    let items = Array::from(&addressed(field));
    items.iter().filter_map(|item| item.as_string()).collect()
}

/// Returns the link to the run of the lesson step in the address, if that run may be shown before
/// the app has loaded.
pub(crate) fn early_run() -> Option<String> {
    addressed("run").as_string()
}

/// Returns whether the address names a step whose run only the fully loaded app may show.
pub(crate) fn is_run_withheld() -> bool {
    early_run().is_none() && (!addressed_list("systems").is_empty() || awaits_feature("screen"))
}

/// Returns what the visitor chose on the tour's first screen before the app had loaded. Only the
/// first call returns the choice.
pub(crate) fn take_early_press() -> Option<CourseAction> {
    let choice = addressed("choice").as_f64()? as usize;
    Reflect::set(
        &loader::property("chapter"),
        &"choice".into(),
        &JsValue::UNDEFINED,
    )
    .ok()?;
    Some(if addressed("plays").is_truthy() {
        CourseAction::Try(choice)
    } else {
        CourseAction::Prepare(choice)
    })
}

/// Returns whether the static page reserves room for the feature with this name.
pub(crate) fn awaits_feature(name: &str) -> bool {
    addressed_list("features")
        .iter()
        .any(|feature| feature == name)
}

/// Loads the files and systems of the page in the address, so that the app opens with it.
pub(crate) async fn fetch_addressed() {
    fetch(&addressed_list("files")).await;
    for name in addressed_list("systems") {
        if let Some(system) = LISTED.iter().find(|listed| listed.name == name) {
            // A failure can be ignored here, because the lesson reports any system that is still
            // missing.
            parts::fetch(Absent::Whole(system.name)).await;
        }
    }
}
