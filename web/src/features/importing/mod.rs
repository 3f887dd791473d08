//! Opens an instructor's own lessons: from a link, from files beside the page, or from dropped
//! files.
//!
//! Each source is turned into a `Bundle`, which holds a lesson or a course file together with the
//! lessons and images that it refers to. The bundle is parsed and passed to the course, and the
//! service worker is asked to keep everything that the lessons need for offline use.

use crate::browser::{app, chapters, language, offline, parts, site, tasks};
use crate::features::{Feature, Id, loader};
use crate::widgets::encoding::{self, Decoder};
use crate::widgets::lesson::formula;
use quorumscope_course::curriculum::{Bundle, Curriculum, MARK, MAX_BUNDLE};
use quorumscope_course::lesson::MAX_BYTES;
use quorumscope_course::{code, prebuilt};
use quorumscope_engine::base::json::clipped;
use quorumscope_engine::t;
use quorumscope_export::link::query_of;
use quorumscope_model::action::{Action, Change, UiAction};
use quorumscope_model::address::{self, options::options};
use quorumscope_model::state::{Controller, State};
use quorumscope_model::study::{
    CourseAction, CoursePage, DroppedFile, OwnLessons, ParsedLessons, Shared,
};
use quorumscope_model::ui::Notice;
use std::rc::Rc;
use wasm_bindgen_futures::spawn_local;

/// The catalogue of the built-in chapters, which a course file may list.
const CHAPTERS: &str = "-chapters";

pub(super) struct Entry;

impl Feature for Entry {
    fn controller(&self) -> Option<&'static dyn Controller> {
        Some(&Self)
    }
}

impl Controller for Entry {
    fn apply(&self, _: &mut State, action: &Action) -> bool {
        let Action::Change(Change::Study(action)) = action else {
            return false;
        };
        match action {
            CourseAction::OpenLink(address) => tasks::spawn(open_link(Rc::clone(address))),
            CourseAction::OpenFiles(files) => tasks::spawn(open_files(Rc::clone(files))),
            _ => return false,
        }
        true
    }
}

fn send(action: CourseAction) {
    app::send(Change::Study(action));
}

/// Opens the lessons that a URL embeds or names, at the step that it names, and imports any result
/// code in it. A URL with only a result code opens the built-in course.
async fn open_link(address: Rc<str>) {
    let (lesson, step) = options(&query_of(&address)).lesson.unwrap_or_default();
    let Some((link, _)) = address.split_once(code::MARK) else {
        open_own(&address, lesson, step).await;
        return;
    };
    // The result code is restored on the list of lessons or on a lesson's last page, because those
    // open without waiting for a system. The page that the URL names is opened afterwards.
    let names_page = !lesson.is_empty() || step > 0;
    let open_named_page = if link.contains(MARK) || address::lesson_path(link).is_some() {
        let Some(course) = open_own(link, String::new(), usize::MAX).await else {
            return;
        };
        let index = course.find(&lesson).unwrap_or_default();
        CourseAction::Open(CoursePage::numbered(&course, index, step))
    } else {
        let outline_id = prebuilt::outline_for(&lesson);
        if !chapters::fetch_outline(outline_id).await {
            return chapters::report_failure();
        }
        send(CourseAction::Find(outline_id.into(), usize::MAX));
        CourseAction::Find(lesson.into(), step)
    };
    send(CourseAction::Restore(address, names_page));
    if names_page {
        send(open_named_page);
    }
}

/// Opens the lessons that a URL embeds or names, and returns them. On failure, shows a notice and
/// returns `None`.
async fn open_own(link: &str, lesson: String, step: usize) -> Option<Curriculum> {
    open_own_as(link, lesson, step, None).await
}

/// Like `open_own`, but decodes the files with `encoding`. After a decoding error, the notice lets
/// the user retry with another encoding.
async fn open_own_as(
    link: &str,
    lesson: String,
    step: usize,
    encoding: Option<&'static str>,
) -> Option<Curriculum> {
    let decoder = Decoder::new(encoding);
    let (own, curriculum) = match load_from_url(link, &decoder).await {
        Ok(loaded) => loaded,
        Err(text) => {
            let link: Rc<str> = link.into();
            let retry = move |chosen| reopen(Rc::clone(&link), lesson.clone(), step, chosen);
            encoding::OF_NOTICE.set(decoder.choice(retry.into()));
            let notice = Notice {
                offers_encodings: decoder.has_refused(),
                ..Notice::error(text)
            };
            app::send(UiAction::Notify(Some(notice)));
            return None;
        }
    };
    open(ParsedLessons {
        own,
        curriculum: curriculum.clone(),
        lesson,
        step,
        link: Some(link.into()),
    });
    Some(curriculum)
}

fn reopen(link: Rc<str>, lesson: String, step: usize, encoding: &'static str) {
    tasks::spawn(async move { _ = open_own_as(&link, lesson, step, Some(encoding)).await });
}

/// Opens the lesson or course among these files, with the lessons and images that it refers to.
async fn open_files(files: Rc<[DroppedFile]>) {
    language::load(CHAPTERS).await;
    let (bundle, curriculum) = match assemble(&files) {
        Ok(found) => found,
        Err(text) => return app::send(notice(true, text)),
    };
    // Load everything that the lesson needs first, because a deferred open would clear the notice
    // below.
    loader::load(Id::Lesson).await;
    if let Some(step) = curriculum
        .lessons
        .first()
        .and_then(|lesson| lesson.lesson.steps.first())
    {
        parts::fetch_for(step).await;
    }
    let missing = bundle.missing_images();
    open(ParsedLessons {
        own: Rc::new(OwnLessons { bundle, path: None }),
        curriculum,
        lesson: String::new(),
        step: 0,
        link: None,
    });
    if !missing.is_empty() {
        let text = t!(
            "These images are missing: {names}. Select them together with the lesson.",
            names = clipped(&missing.join(", "))
        );
        app::send(notice(false, text));
    }
}

fn open(lessons: ParsedLessons) {
    spawn_local(save_for_offline(
        Rc::clone(&lessons.own),
        lessons.curriculum.clone(),
    ));
    send(CourseAction::Load(Shared::new(lessons)));
}

fn notice(is_error: bool, text: String) -> Action {
    let notice = Notice {
        is_error,
        ..Notice::info(text)
    };
    UiAction::Notify(Some(notice)).into()
}

fn open_error(file: &str, why: &impl ToString) -> String {
    let file = clipped(file);
    let why = why.to_string();
    t!("The lesson {file} cannot be opened: {why}.", file, why)
}

fn parse(bundle: &Bundle) -> Result<Curriculum, String> {
    let course = bundle.open();
    course.map_err(|error| open_error(&error.file, &error.error))
}

/// Loads the lessons embedded in a URL, or else downloads the file that it names.
async fn load_from_url(
    address: &str,
    decoder: &Decoder,
) -> Result<(Rc<OwnLessons>, Curriculum), String> {
    let path = address::lesson_path(address).filter(|_| !address.contains(MARK));
    let bundle = match &path {
        Some(path) => download(path, decoder).await?,
        None => Bundle::decode(address).map_err(|problem| {
            t!(
                "The lesson in this link cannot be opened: {problem}. Check that the whole link was copied.",
                problem
            )
        })?,
    };
    if bundle.is_course() {
        language::load(CHAPTERS).await;
    }
    let course = parse(&bundle)?;
    Ok((Rc::new(OwnLessons { bundle, path }), course))
}

/// Downloads a lesson, or a course file with its lessons.
async fn download(path: &str, decoder: &Decoder) -> Result<Bundle, String> {
    if !site::is_lesson_name(path) {
        let why = t!("give the path of a .md file, as in ?lesson=week3.md");
        return Err(open_error(&format!("\"{path}\""), &why));
    }
    let mut bundle = Bundle::new(base_name(path), &download_text(path, decoder).await?);
    for file in bundle.missing_lessons() {
        let text = download_text(&site::sibling_path(path, &file), decoder).await?;
        bundle.files.insert(file, text);
        // Stop at the size limit. The parser then reports that the bundle is too large.
        if bundle.files.values().map(String::len).sum::<usize>() > MAX_BUNDLE {
            break;
        }
    }
    Ok(bundle)
}

/// Downloads and decodes a text file. An HTML page, which some sites send in place of a missing
/// file, is an error.
async fn download_text(path: &str, decoder: &Decoder) -> Result<String, String> {
    // The parser's limit is on UTF-8, and UTF-16 may take twice as many bytes.
    let bytes = site::download(path, 2 * MAX_BYTES).await;
    let bytes = bytes.map_err(|why| open_error(path, &why))?;
    let text = decoder
        .apply(|| Bundle::decode_file(&bytes))
        .map_err(|problem| open_error(path, &problem))?;
    let start = text.trim_start_matches('\u{feff}').trim_start().chars();
    // The longer of the two prefixes below has 14 characters.
    let start = start.take(14).collect::<String>().to_ascii_lowercase();
    if start.starts_with("<!doctype html") || start.starts_with("<html") {
        let why = t!("the site sent a web page instead, so the file is missing or needs a login");
        return Err(open_error(path, &why));
    }
    Ok(text)
}

/// Has the service worker cache these lessons' files and the systems that they use.
///
/// This future never resolves if service workers are blocked, so it must not count as a pending
/// task.
async fn save_for_offline(own: Rc<OwnLessons>, course: Curriculum) {
    if !offline::is_available().await {
        return;
    }
    for step in course.lessons.iter().flat_map(|entry| &entry.lesson.steps) {
        parts::fetch_for(step).await;
    }
    for entry in &course.lessons {
        formula::load_for(&entry.lesson).await;
    }
    loader::load(Id::Handouts).await;
    let mut urls = Vec::new();
    if let Some(path) = &own.path {
        let files = own.bundle.files.keys().cloned();
        let files = files.chain(own.bundle.missing_images());
        urls.extend(files.map(|file| site::url(&site::sibling_path(path, &file))));
    }
    offline::save_lesson(&urls);
}

fn base_name(path: &str) -> &str {
    path.rsplit('/').next().unwrap_or(path)
}

/// Assembles dropped files into a bundle, and parses it. The files come without their folders, so
/// references to them are matched by file name.
fn assemble(files: &[DroppedFile]) -> Result<(Bundle, Curriculum), String> {
    let mut texts = Vec::new();
    for file in files {
        if Bundle::image_type(&file.name).is_none() {
            let text = Bundle::decode_file(&file.bytes);
            let text = text.map_err(|problem| open_error(&file.name, &problem))?;
            texts.push(Bundle::new(&file.name, &text));
        }
    }
    let courses: Vec<&Bundle> = texts.iter().filter(|text| text.is_course()).collect();
    // The main file is the only course file, or else the only text file.
    let mut bundle = match (courses.as_slice(), texts.as_slice()) {
        (&[main], _) | ([], [main]) => main.clone(),
        _ => {
            // A course file with an error is not recognised as a course, so report any parse error
            // first.
            let lessons = texts.iter().filter(|text| !text.is_course());
            lessons.map(parse).try_for_each(|parsed| parsed.map(drop))?;
            return Err(t!(
                "These files cannot be opened together. Choose one lesson, or one course file with its lessons."
            )
            .into());
        }
    };
    // Add the lessons and images that the main file refers to.
    for path in bundle.missing_lessons() {
        if let Some(found) = texts.iter().find(|text| text.main == base_name(&path)) {
            bundle.files.insert(path, found.text().into());
        }
    }
    for path in bundle.missing_images() {
        let found = files.iter().find(|file| file.name == base_name(&path));
        if let Some((found, media_type)) = found.zip(Bundle::image_type(&path))
            && let Some(url) = site::data_url(media_type, &found.bytes)
        {
            bundle.files.insert(path, url);
        }
    }
    let course = parse(&bundle)?;
    Ok((bundle, course))
}
