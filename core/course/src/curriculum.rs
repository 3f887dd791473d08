//! A curriculum: the ordered lessons of a course, or a single lesson on its own.
//!
//! A course file is a Markdown file whose front matter has the field `course`. Each item of its
//! lists links to a lesson file or to a built-in chapter, and its headings divide the lessons into
//! parts. This module parses the course file itself. A [`Bundle`] holds that file together with the
//! lessons and images, and opens them as a [`Curriculum`].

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

/// The maximum number of lessons in a course.
const MAX_LESSONS: usize = 100;
/// The front matter field that marks a course file, and holds its format version.
const COURSE: &str = "course";

/// An ordered collection of lessons, with the texts of its course file.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Curriculum {
    /// The identifier under which the learner's progress is saved.
    pub id: String,
    /// The title, as plain text.
    pub title: String,
    /// The text before the list of lessons.
    pub introduction: Prose,
    /// Notes for instructors.
    pub instructor_notes: Prose,
    /// The lessons, by number. There is at least one. See also [`Self::reading_order`].
    pub lessons: Vec<Entry>,
    /// Whether this is the built-in course or the built-in labs. Those two share their progress.
    pub is_built_in: bool,
    /// The short route through the lessons. Only the built-in course has one.
    #[serde(default)]
    pub route: Option<Route>,
    /// If the curriculum is only an outline, the steps that have personal seeds but are not in
    /// `lessons`, each with its name in the learner's progress.
    pub(crate) other_steps: Vec<(String, Rc<Step>)>,
}

/// A lesson of a curriculum.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Entry {
    /// The parsed lesson.
    pub lesson: Rc<Lesson>,
    /// The title of the part of the course that begins with this lesson, if any.
    pub part: Option<String>,
    /// The path of the lesson's file in the bundle, or `None` for a built-in chapter.
    pub file: Option<String>,
    /// The name under which the course file lists the lesson, without a folder or an extension.
    stem: String,
    /// The lesson's index in the course file.
    position: usize,
    /// Whether `lesson` is only an outline.
    pub(crate) is_outline: bool,
}

impl Curriculum {
    /// Returns the indices of the lessons in the order in which the course file lists them. The
    /// parts of the course divide this order.
    ///
    /// The indices ascend, except in the built-in course, where a chapter keeps its index when it
    /// is moved.
    #[must_use]
    pub fn reading_order(&self) -> Vec<usize> {
        let mut order: Vec<usize> = Vec::new();
        for (index, entry) in self.lessons.iter().enumerate() {
            let insert_at =
                order.partition_point(|placed| self.lessons[*placed].position <= entry.position);
            order.insert(insert_at, index);
        }
        order
    }

    /// Returns the number that readers see before the title of the lesson with this index. That
    /// number is the lesson's place in the [reading order](Self::reading_order), counted from 1.
    /// Links use the index instead.
    #[must_use]
    pub fn reading_number(&self, index: usize) -> usize {
        let earlier = self.reading_order().into_iter();
        1 + earlier.take_while(|other| *other != index).count()
    }

    /// Returns the index of the lesson to read after the lesson with this index, or `None` after
    /// the last lesson.
    #[must_use]
    pub fn after(&self, index: usize) -> Option<usize> {
        let order = self.reading_order().into_iter();
        order.skip_while(|other| *other != index).nth(1)
    }

    /// Returns the index of the lesson with this identifier, 1-based number or file name.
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

    /// Returns the step that progress and result codes call `name`.
    #[must_use]
    pub fn step(&self, name: &str) -> Option<&Rc<Step>> {
        self.lessons
            .iter()
            .find_map(|entry| entry.lesson.step(name))
    }
}

/// Returns the name of a lesson's file, without the folder and the extension.
pub(crate) fn stem(path: &str) -> &str {
    let name = path.rsplit('/').next().unwrap_or(path);
    name.strip_suffix(".md").unwrap_or(name)
}

/// A parsed course file whose lessons have not been read yet.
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

/// The lesson that a link in a course file leads to.
enum Target {
    /// A built-in chapter, by its identifier.
    Chapter(String),
    /// A lesson file, by its path relative to the course file.
    File(String),
}

impl Outline {
    /// Parses a course file. Returns `None` if the front matter does not mark the text as a course.
    fn parse(text: &str) -> Result<Option<Self>, SourceError> {
        // If the full parser fails, the basic parser may still show whether the text is a course.
        // If both fail, the first error is reported.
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

    /// Adds a section of the course file. Lists of links become lessons, and the section's heading
    /// names their part. All other text goes to the introduction or to the notes for instructors.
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
            // A block without any link to a lesson is ordinary text.
            if targets.iter().all(Option::is_none) {
                section.blocks.push((at, block));
                continue;
            }
            for target in targets {
                let refusal = t!(
                    "each item of this list must link to a .md file in the course's folder, or to a chapter"
                );
                // Only the first lesson of a section begins the part.
                let part = part.take();
                let target = target.ok_or_else(|| at.refuse(refusal))?;
                self.listed.push(LessonLink { at, part, target });
            }
        }
        self.course.introduction.0.extend(section.into_prose()?.0);
        Ok(())
    }
}

/// Returns the lesson that the first link of a list item leads to, or `None` if the item does not
/// link to a lesson.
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
