//! The built-in course: the Markdown files of `course/`, which `build.rs` compiles into the
//! program.
//!
//! The files are embedded as English text, and are translated and parsed on each request. Besides
//! the chapters, they include the course's index, the labs, the tour, the short route, and the
//! retired goals.
//!
//! Links and result codes outlive the version that made them. A chapter therefore keeps its number
//! for ever, and [`step`] still finds a step by the names that earlier versions used.

use super::curriculum::{Bundle, Curriculum, Route, stem};
use super::lesson::{Lesson, Step, translated};
use super::{chapters, labs};
use std::collections::BTreeMap;
use std::rc::Rc;

/// Each file's identifier, name and text.
const FILES: &[(&str, &str, &str)] = include!(concat!(env!("OUT_DIR"), "/course.rs"));
/// The identifier of the course file. `RETIRED` identifies the lesson that keeps the goals of
/// earlier versions.
pub(crate) const INDEX: &str = "course";
const RETIRED: &str = "retired";
/// The identifier of the short route's course file.
const ROUTE: &str = "route";
/// The identifier of the lesson for a first visit. That lesson belongs to no course, and keeps no
/// progress.
pub const TOUR: &str = "tour";

/// The chapters of version 0.3.0, each with its number of steps. The result codes of that version
/// name steps by number, so a number must never be given to another question.
const NUMBERED: [(&str, usize); 15] = [
    ("one-service", 5),
    ("nothing-shared", 5),
    ("out-or-up", 5),
    ("always-breaking", 5),
    ("near-the-user", 6),
    ("someone-elses", 5),
    ("many-or-one", 6),
    ("it-stops", 5),
    ("lost-late-cut", 6),
    ("we-guess", 6),
    ("generals", 6),
    ("pbft", 6),
    ("available-or-reliable", 5),
    ("a-team", 6),
    ("challenges", 14),
];

/// The chapters that were added after version 0.3.0, by number. Links name chapters by number, so a
/// new chapter goes at the end.
const LATER: &[&str] = &[
    "logical-clocks",
    "raft",
    "replication",
    "broadcast",
    "snapshots",
    "atomic-commit",
    "paxos",
    "rpc",
    "mutex",
    "election",
    "chord",
    "gossip",
    "crdts",
    "nakamoto",
    "accountability",
    "tendermint",
    "hotstuff",
    "consensus-costs",
    "questions",
];

/// Returns the identifiers of all chapters, by number. Calling this does not link the chapters'
/// text into the program.
pub(crate) fn by_number() -> impl Iterator<Item = &'static str> {
    NUMBERED.iter().map(|(id, _)| id).chain(LATER).copied()
}

fn file(id: &str) -> Option<&'static str> {
    let file = FILES.iter().find(|(known, ..)| *known == id);
    file.map(|(.., text)| *text)
}

/// Returns the chapter in the file with this name.
fn chapter_in(name: &str) -> Option<Lesson> {
    let (id, ..) = FILES.iter().find(|(_, known, _)| *known == name)?;
    chapter(id)
}

/// Returns the identifiers of all chapters, in alphabetical order.
pub fn identifiers() -> impl Iterator<Item = &'static str> {
    let names = FILES.iter().map(|(id, ..)| *id);
    names.filter(|name| ![INDEX, RETIRED, ROUTE, TOUR].contains(name) && !labs::contains(name))
}

/// Returns the English Markdown of the chapter or lab with this identifier.
#[must_use]
pub fn source(id: &str) -> Option<&'static str> {
    file(id).filter(|_| ![INDEX, RETIRED, ROUTE, labs::ID].contains(&id))
}

/// Returns a chapter's Markdown in the current language and under a new identifier, for an author
/// to adapt.
#[must_use]
pub fn copy(id: &str) -> Option<String> {
    let text = translated(source(id)?);
    Some(text.replacen(&format!("\nid: {id}\n"), &format!("\nid: my-{id}\n"), 1))
}

/// Returns the chapter with this identifier or file name, in the current language. Falls back to
/// English if the translation does not parse.
#[must_use]
pub fn chapter(id: &str) -> Option<Lesson> {
    let by_file = || source(FILES.iter().find(|file| stem(file.1) == stem(id))?.0);
    let english = source(id).or_else(by_file)?;
    let lesson = Lesson::parse(&translated(english)).or_else(|_| Lesson::parse(english));
    lesson.ok()
}

/// Returns the whole course, in the current language.
///
/// # Panics
/// If a built-in file is invalid, which the tests rule out.
#[must_use]
pub fn course() -> Curriculum {
    curriculum(INDEX)
}

/// Returns the curriculum that contains `name`: the tour, the labs, or otherwise the course.
#[must_use]
pub fn course_with(name: &str) -> Curriculum {
    curriculum(match name {
        TOUR => TOUR,
        _ if labs::contains(name) => labs::ID,
        _ => INDEX,
    })
}

/// Returns all chapters and then all labs, in the current language.
pub fn lessons() -> impl Iterator<Item = Rc<Lesson>> {
    let entries = [INDEX, labs::ID]
        .into_iter()
        .flat_map(|name| curriculum(name).lessons);
    entries.map(|entry| entry.lesson)
}

/// Opens the built-in course file with this identifier, together with its lessons.
pub(crate) fn curriculum(name: &str) -> Curriculum {
    let index = translated(file(name).unwrap_or_default());
    let mut course = Bundle::new("index.md", &index).open_with(&chapter_in);
    if let Ok(course) = &mut course {
        course.is_built_in = name != TOUR;
        // Moving each chapter to the end in turn sorts them by number.
        for id in by_number() {
            if let Some(index) = course.find(id) {
                let entry = course.lessons.remove(index);
                course.lessons.push(entry);
            }
        }
        let route = file(ROUTE).filter(|_| name == INDEX);
        course.route = route.and_then(|text| Route::parse(text, course));
    }
    course.unwrap_or_else(|error| panic!("{error}"))
}

/// Looks up a step by its name in saved progress. Tries the current steps first, then the retired
/// goals, and then the former numbering.
#[must_use]
pub fn step(name: &str) -> Option<Rc<Step>> {
    let find = |id: &str, name: &str| Lesson::parse(file(id)?).ok()?.step(name).cloned();
    let (chapter, _) = name.split_once('.')?;
    source(chapter)?;
    let retired = || find(RETIRED, &format!("{RETIRED}.{name}"));
    let by_place = || {
        let (_, current_name) =
            chapters::numbered_steps().find(|(numbered, _)| numbered == name)?;
        find(chapter, &current_name)
    };
    find(chapter, name).or_else(retired).or_else(by_place)
}

/// Returns every name that [`step`] knows, with its step. `lessons` must hold all chapters and
/// labs.
pub(crate) fn named_steps(lessons: &[Rc<Lesson>]) -> BTreeMap<String, Rc<Step>> {
    let retired = file(RETIRED).and_then(|text| Lesson::parse(text).ok());
    let prefix = format!("{RETIRED}.");
    let all_lessons = retired.iter().chain(lessons.iter().map(Rc::as_ref));
    let mut steps: BTreeMap<String, _> = all_lessons
        .flat_map(|lesson| &lesson.steps)
        .map(|step| {
            (
                step.name.trim_start_matches(&prefix).into(),
                Rc::clone(step),
            )
        })
        .collect();
    for (numbered, name) in chapters::numbered_steps() {
        if let Some(step) = steps.get(&name).cloned() {
            steps.entry(numbered).or_insert(step);
        }
    }
    steps
}

/// Returns whether version 0.3.0 had a step with this name.
#[must_use]
pub fn was_numbered(name: &str) -> bool {
    let (id, number) = name.split_once('.').unwrap_or_default();
    let had_step = |(chapter, steps): &(&str, usize)| {
        *chapter == id && (1..=*steps).any(|step| number == step.to_string())
    };
    NUMBERED.iter().any(had_step)
}
