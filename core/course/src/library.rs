//! The built-in course: the files of `course/`, which `build.rs` compiles in.

use super::curriculum::{Bundle, Curriculum, Route, stem};
use super::lesson::{Lesson, Step, translated};
use super::{chapters, labs};
use std::collections::BTreeMap;
use std::rc::Rc;

/// Each file's identifier, name and text.
const FILES: &[(&str, &str, &str)] = include!(concat!(env!("OUT_DIR"), "/course.rs"));
/// The course file, and the lesson that keeps the goals of earlier versions.
pub(crate) const INDEX: &str = "course";
const RETIRED: &str = "retired";
/// The course file of the short route.
const ROUTE: &str = "route";
/// The lesson for a first visit. It belongs to no course, and keeps no progress.
pub const TOUR: &str = "tour";

/// The chapters of version 0.3.0, with how many steps each had. Their result codes name the steps
/// by number, so a number must never be given to another question.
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

/// The later chapters, by number. Links name chapters by number, so a new one goes at the end.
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

/// The identifiers of all chapters, by number. It links none of their text.
pub(crate) fn by_number() -> impl Iterator<Item = &'static str> {
    NUMBERED.iter().map(|(id, _)| id).chain(LATER).copied()
}

fn file(id: &str) -> Option<&'static str> {
    let file = FILES.iter().find(|(known, ..)| *known == id);
    file.map(|(.., text)| *text)
}

/// The chapter in the file with this name.
fn chapter_in(name: &str) -> Option<Lesson> {
    let (id, ..) = FILES.iter().find(|(_, known, _)| *known == name)?;
    chapter(id)
}

/// The identifiers of all chapters, in alphabetical order.
pub fn identifiers() -> impl Iterator<Item = &'static str> {
    let names = FILES.iter().map(|(id, ..)| *id);
    names.filter(|name| ![INDEX, RETIRED, ROUTE, TOUR].contains(name) && !labs::contains(name))
}

/// The English Markdown of the chapter or lab with this identifier.
#[must_use]
pub fn source(id: &str) -> Option<&'static str> {
    file(id).filter(|_| ![INDEX, RETIRED, ROUTE, labs::ID].contains(&id))
}

/// A chapter's Markdown in the current language, under another identifier, for an author to adapt.
#[must_use]
pub fn copy(id: &str) -> Option<String> {
    let text = translated(source(id)?);
    Some(text.replacen(&format!("\nid: {id}\n"), &format!("\nid: my-{id}\n"), 1))
}

/// The chapter with this identifier or file name, in the current language.
#[must_use]
pub fn chapter(id: &str) -> Option<Lesson> {
    let by_file = || source(FILES.iter().find(|it| stem(it.1) == stem(id))?.0);
    let english = source(id).or_else(by_file)?;
    let lesson = Lesson::parse(&translated(english)).or_else(|_| Lesson::parse(english));
    lesson.ok()
}

/// The whole course, in the current language.
///
/// # Panics
/// If a built-in file is invalid, which the tests rule out.
#[must_use]
pub fn course() -> Curriculum {
    curriculum(INDEX)
}

/// The labs or the tour if `name` is one of their identifiers, and otherwise the course.
#[must_use]
pub fn course_with(name: &str) -> Curriculum {
    curriculum(match name {
        TOUR => TOUR,
        _ if labs::contains(name) => labs::ID,
        _ => INDEX,
    })
}

/// All chapters and then all labs, in the current language.
pub fn lessons() -> impl Iterator<Item = Rc<Lesson>> {
    let entries = [INDEX, labs::ID]
        .into_iter()
        .flat_map(|it| curriculum(it).lessons);
    entries.map(|entry| entry.lesson)
}

/// The built-in course file with this identifier, and its lessons.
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

/// Looks up a step by its name in saved progress: among current steps, then retired goals, then by
/// its number.
#[must_use]
pub fn step(name: &str) -> Option<Rc<Step>> {
    let find = |id: &str, name: &str| Lesson::parse(file(id)?).ok()?.step(name).cloned();
    let (chapter, _) = name.split_once('.')?;
    source(chapter)?;
    let retired = || find(RETIRED, &format!("{RETIRED}.{name}"));
    let by_place = || {
        let (_, named) = chapters::numbered_steps().find(|(numbered, _)| numbered == name)?;
        find(chapter, &named)
    };
    find(chapter, name).or_else(retired).or_else(by_place)
}

/// Every name that [`step`] knows, with its step; `lessons` are all chapters and labs.
pub(crate) fn named_steps(lessons: &[Rc<Lesson>]) -> BTreeMap<String, Rc<Step>> {
    let retired = file(RETIRED).and_then(|text| Lesson::parse(text).ok());
    let prefix = format!("{RETIRED}.");
    let all = retired.iter().chain(lessons.iter().map(Rc::as_ref));
    let mut steps: BTreeMap<String, _> = all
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

/// Whether version 0.3.0 had a step of this name.
#[must_use]
pub fn was_numbered(name: &str) -> bool {
    let (id, number) = name.split_once('.').unwrap_or_default();
    let had = |(chapter, steps): &(&str, usize)| {
        *chapter == id && (1..=*steps).any(|it| number == it.to_string())
    };
    NUMBERED.iter().any(had)
}
