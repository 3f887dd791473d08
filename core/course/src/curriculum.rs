//! A curriculum: the lessons of a course file in order, or one lesson alone.

mod bundle;
mod route;

pub use bundle::{Bundle, FileError, MARK, MAX_BUNDLE};
pub use route::Route;

use super::lesson::markdown::{self, Block, is_local};
use super::lesson::parse::Section;
use super::lesson::parse::front_matter::FrontMatter;
use super::lesson::{Lesson, Node, Prose, Step, Tag};
use quorumscope_engine::t;
use quorumscope_export::source::{Position, SourceError};
use serde::{Deserialize, Serialize};
use std::rc::Rc;

/// The most lessons of a course.
const MAX_LESSONS: usize = 100;
/// The front matter field that marks a course file, and holds its format version.
const COURSE: &str = "course";

/// Lessons in order.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Curriculum {
    /// Its identifier, under which progress is saved.
    pub id: String,
    /// Its title, as plain text.
    pub title: String,
    /// The text before its list of lessons.
    pub introduction: Prose,
    /// Notes for instructors.
    pub instructor_notes: Prose,
    /// Its lessons, by number; at least one. See also [`Self::reading_order`].
    pub lessons: Vec<Entry>,
    /// Whether it is the built-in course or the built-in labs, which share their progress.
    pub is_built_in: bool,
    /// The short route through it; only the built-in course has one.
    #[serde(default)]
    pub route: Option<Route>,
    /// In an outline, the steps outside its lessons that have personal seeds, by their names in
    /// progress.
    pub(crate) other_steps: Vec<(String, Rc<Step>)>,
}

/// A lesson of a curriculum.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Entry {
    /// The lesson.
    pub lesson: Rc<Lesson>,
    /// The title of the part that begins with it, if one does.
    pub part: Option<String>,
    /// Its file in the bundle; `None` for a built-in chapter.
    pub file: Option<String>,
    /// The name under which the course file lists it, without a folder and an extension.
    stem: String,
    /// Its index in the course file.
    position: usize,
    /// Whether `lesson` is only an outline.
    pub(crate) is_outline: bool,
}

impl Curriculum {
    /// The indices of its lessons in the order of the course file, which the parts divide.
    ///
    /// They ascend, except in the built-in course, whose chapters keep their index when they move.
    #[must_use]
    pub fn reading_order(&self) -> Vec<usize> {
        let mut order: Vec<usize> = Vec::new();
        for (index, entry) in self.lessons.iter().enumerate() {
            let place = order.partition_point(|it| self.lessons[*it].position <= entry.position);
            order.insert(place, index);
        }
        order
    }

    /// The number that readers see before the title of the lesson with this index: its place in
    /// the [reading order](Self::reading_order), from 1. Links use the index instead.
    #[must_use]
    pub fn reading_number(&self, index: usize) -> usize {
        let earlier = self.reading_order().into_iter();
        1 + earlier.take_while(|it| *it != index).count()
    }

    /// The index of the lesson to read after the one with this index.
    #[must_use]
    pub fn after(&self, index: usize) -> Option<usize> {
        let order = self.reading_order().into_iter();
        order.skip_while(|it| *it != index).nth(1)
    }

    /// The index of the lesson with this identifier, 1-based number or file name.
    #[must_use]
    pub fn find(&self, name: &str) -> Option<usize> {
        let by_id = self
            .lessons
            .iter()
            .position(|entry| entry.lesson.id == name);
        let by_number = || name.parse::<usize>().ok()?.checked_sub(1);
        let is_file = |entry: &Entry| entry.stem.eq_ignore_ascii_case(stem(name));
        by_id
            .or_else(by_number)
            .filter(|index| *index < self.lessons.len())
            .or_else(|| self.lessons.iter().position(is_file))
    }

    /// The step that progress and result codes call `name`.
    #[must_use]
    pub fn step(&self, name: &str) -> Option<&Rc<Step>> {
        self.lessons
            .iter()
            .find_map(|entry| entry.lesson.step(name))
    }
}

/// The name of a lesson's file, without the folder and the extension.
pub(crate) fn stem(path: &str) -> &str {
    let name = path.rsplit('/').next().unwrap_or(path);
    name.strip_suffix(".md").unwrap_or(name)
}

/// A course file before its lessons are read.
struct Outline {
    /// The course, without its lessons.
    course: Curriculum,
    listed: Vec<LessonLink>,
}

/// A link to a lesson in a course file.
struct LessonLink {
    at: Position,
    part: Option<String>,
    target: Target,
}

enum Target {
    /// A built-in chapter, by its identifier.
    Chapter(String),
    /// A file, by its path from the course file.
    File(String),
}

impl Outline {
    /// Parses a course file; `None` if the text is not marked as one.
    fn parse(text: &str) -> Result<Option<Self>, SourceError> {
        let document =
            markdown::read(text).or_else(|error| markdown::read_basic(text).map_err(|_| error))?;
        let mut blocks = document.blocks;
        if FrontMatter::fields(&blocks)?.take(COURSE).is_none() {
            return Ok(None);
        }
        let front = FrontMatter::take(&mut blocks, COURSE)?;
        let mut outline = Self {
            course: Curriculum {
                id: front.id,
                title: front.title,
                introduction: Prose::default(),
                instructor_notes: Prose::default(),
                lessons: Vec::new(),
                is_built_in: false,
                route: None,
                other_steps: Vec::new(),
            },
            listed: Vec::new(),
        };
        for section in Section::split(blocks) {
            outline.add(section)?;
        }
        for text in [
            &mut outline.course.introduction,
            &mut outline.course.instructor_notes,
        ] {
            document.footnotes.append(text, []);
        }
        match outline.listed.len() {
            1..=MAX_LESSONS => Ok(Some(outline)),
            _ => Err(Position::START.refuse(t!(
                "a course lists from 1 to {most} lessons, each as a link in a list item",
                most = MAX_LESSONS
            ))),
        }
    }

    fn add(&mut self, mut section: Section) -> Result<(), SourceError> {
        if section.is_for_instructors() {
            self.course
                .instructor_notes
                .0
                .extend(section.into_prose()?.0);
            return Ok(());
        }
        let mut part = section.heading.as_ref().map(markdown::Heading::title);
        for (at, block) in std::mem::take(&mut section.blocks) {
            let items = match &block {
                Block::Prose(Node::Element(Tag::List(_), items)) => items.as_slice(),
                _ => &[],
            };
            let targets: Vec<_> = items.iter().map(target).collect();
            if targets.iter().all(Option::is_none) {
                section.blocks.push((at, block));
                continue;
            }
            for target in targets {
                let refusal = t!(
                    "each item of this list must link to a .md file in the course's folder, or to a chapter"
                );
                let part = part.take();
                let target = target.ok_or_else(|| at.refuse(refusal))?;
                self.listed.push(LessonLink { at, part, target });
            }
        }
        self.course.introduction.0.extend(section.into_prose()?.0);
        Ok(())
    }
}

/// The lesson that the first link of a list item leads to.
fn target(item: &Node) -> Option<Target> {
    let item = Prose(vec![item.clone()]);
    let address = item.nodes().into_iter().find_map(|node| match node {
        Node::Element(Tag::Link(address), _) => Some(address),
        _ => None,
    })?;
    if let Some(chapter) = address.strip_prefix("?chapter=") {
        return Some(Target::Chapter(chapter.into()));
    }
    let path = address.trim_start_matches("./").replace("%20", " ");
    (is_local(&path) && path.to_ascii_lowercase().ends_with(".md")).then_some(Target::File(path))
}
