//! Holds all files of a lesson or course as one value, which a link can carry.
//!
//! A [`Bundle`] starts with its main file, and does no I/O. The caller asks which lessons and
//! images are missing, fetches them and adds them. [`Bundle::open`] then parses the files into a
//! [`Curriculum`]. A bundle can also be packed into a URL fragment, or copied without its answer
//! key for students.

use super::{Curriculum, Entry, LessonLink, Outline, Target};
use crate::lesson::withholding::without_key;
use crate::lesson::{Lesson, Node, Prose, Tag};
use crate::library;
use quorumscope_engine::base::json::{Field, clipped, quoted, unknown};
use quorumscope_engine::base::problem::Problem;
use quorumscope_engine::{t, text};
use quorumscope_export::link;
use quorumscope_export::source::{self, SourceError};
use serde_json::{Value, json};
use std::collections::BTreeMap;
use std::fmt;
use std::rc::Rc;

/// The prefix of a bundle in a URL.
pub const MARK: &str = "#l=";
/// The maximum size of all files of a bundle together, in bytes.
pub const MAX_BUNDLE: usize = 10_000_000;

/// The maximum number of steps in a course. Saved progress holds twice as many, to allow for
/// retired steps.
const MAX_STEPS: usize = 500;

/// A lesson or course file with the lessons and images that it refers to.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Bundle {
    /// The name of the lesson or course file.
    pub main: String,
    /// Each file by its path from the main file's folder: Markdown, or an image as a `data:` URL.
    pub files: BTreeMap<String, String>,
}

/// An error in one file of a bundle.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct FileError {
    /// The file's path in the bundle.
    pub file: String,
    /// What is wrong, and where.
    pub error: SourceError,
}

impl fmt::Display for FileError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}: {}", self.file, self.error)
    }
}

impl std::error::Error for FileError {}

impl Bundle {
    /// Creates a bundle that holds only its main file, a lesson or a course file.
    #[must_use]
    pub fn new(name: &str, text: &str) -> Self {
        Self {
            main: name.into(),
            files: BTreeMap::from([(name.into(), text.into())]),
        }
    }

    /// Returns the text of the main file.
    #[must_use]
    pub fn text(&self) -> &str {
        self.files.get(&self.main).map_or("", String::as_str)
    }

    /// Returns whether the main file is a valid course file.
    #[must_use]
    pub fn is_course(&self) -> bool {
        matches!(Outline::parse(self.text()), Ok(Some(_)))
    }

    /// Returns the paths of the lesson files that the course file lists and that are not in the
    /// bundle yet.
    #[must_use]
    pub fn missing_lessons(&self) -> Vec<String> {
        let listed = Outline::parse(self.text())
            .ok()
            .flatten()
            .map(|outline| outline.listed);
        let paths = listed
            .into_iter()
            .flatten()
            .filter_map(|listed| match listed.target {
                Target::File(path) => Some(path),
                Target::Chapter(_) => None,
            });
        paths
            .filter(|path| !self.files.contains_key(path))
            .collect()
    }

    /// Returns the paths of the images that the files refer to and that are not in the bundle yet.
    /// The list is empty if the bundle cannot be opened.
    #[must_use]
    pub fn missing_images(&self) -> Vec<String> {
        let Ok(course) = self.open() else {
            return Vec::new();
        };
        let mut texts = vec![
            (self.main.as_str(), &course.introduction),
            (&self.main, &course.instructor_notes),
        ];
        for entry in &course.lessons {
            let file = entry.file.as_deref().unwrap_or_default();
            texts.extend(prose_of(&entry.lesson).into_iter().map(|text| (file, text)));
        }
        let mut paths = Vec::new();
        for (file, text) in texts {
            paths.extend(text.nodes().into_iter().filter_map(|node| match node {
                Node::Element(Tag::Image(source), _) => Self::image_path(file, source),
                _ => None,
            }));
        }
        paths.sort_unstable();
        paths.dedup();
        paths.retain(|path| !self.files.contains_key(path));
        paths
    }

    /// Returns the path in the bundle of the image that `file` refers to as `source`, or `None` for
    /// a `data:` URL.
    #[must_use]
    pub fn image_path(file: &str, source: &str) -> Option<String> {
        let folder = &file[..file.rfind('/').map_or(0, |slash| slash + 1)];
        let path = source.trim_start_matches("./").replace("%20", " ");
        (!source.starts_with("data:")).then(|| format!("{folder}{path}"))
    }

    /// Returns the media type for an image file's extension, or `None` if lessons cannot show such
    /// a file.
    #[must_use]
    pub fn image_type(path: &str) -> Option<&'static str> {
        Some(
            match path.rsplit_once('.')?.1.to_ascii_lowercase().as_str() {
                "png" => "image/png",
                "jpg" | "jpeg" => "image/jpeg",
                "gif" => "image/gif",
                "webp" => "image/webp",
                "svg" => "image/svg+xml",
                _ => return None,
            },
        )
    }

    /// Decodes the bytes of a lesson or course file as text.
    ///
    /// # Errors
    /// Fails as [`source::decode`] does, and for a word processor's file.
    pub fn decode_file(bytes: &[u8]) -> Result<String, Problem> {
        let refusal = t!(
            "this is not a Markdown file: save the lesson as plain text, with the extension .md"
        );
        match source::decode(bytes) {
            Ok(text) if !text.starts_with("{\\rtf") => Ok(text),
            Err(problem) if !source::is_binary(bytes) => Err(problem),
            _ => Err(Problem::new("", refusal)),
        }
    }

    /// Parses the main file and all of its lessons.
    ///
    /// # Errors
    /// Describes the first invalid or missing file.
    pub fn open(&self) -> Result<Curriculum, FileError> {
        self.open_with(&|_| None)
    }

    /// Opens the bundle as [`Self::open`] does, but asks `built_in` for each lesson whose file is
    /// not in the bundle.
    pub(crate) fn open_with(
        &self,
        built_in: &dyn Fn(&str) -> Option<Lesson>,
    ) -> Result<Curriculum, FileError> {
        if self.files.values().map(String::len).sum::<usize>() > MAX_BUNDLE {
            let message = t!(
                "the files have more than {most} bytes together",
                most = MAX_BUNDLE
            );
            return Err(in_file(&self.main)(Problem::new("", message).into()));
        }
        // A main file that is not a course is a single lesson.
        let Some(Outline { mut course, listed }) =
            Outline::parse(self.text()).map_err(in_file(&self.main))?
        else {
            let lesson = Lesson::parse(self.text()).map_err(in_file(&self.main))?;
            return Ok(alone(lesson, &self.main));
        };
        for listed in listed {
            let at = listed.at;
            let entry = self.entry(listed, course.lessons.len(), built_in)?;
            if course
                .lessons
                .iter()
                .any(|other| other.lesson.id == entry.lesson.id)
            {
                let id = quoted(&entry.lesson.id);
                let message = t!(
                    "two lessons have the identifier {id}: give each its own \"id\"",
                    id
                );
                return Err(in_file(&self.main)(at.refuse(message)));
            }
            // Lessons can be looked up by number, so a numeric identifier must be the lesson's own
            // number.
            if entry
                .lesson
                .id
                .parse()
                .is_ok_and(|number: usize| number != course.lessons.len() + 1)
            {
                let id = quoted(&entry.lesson.id);
                let message = t!(
                    "the identifier {id} would name another lesson by its number: add a letter",
                    id
                );
                return Err(in_file(&self.main)(at.refuse(message)));
            }
            course.lessons.push(entry);
        }
        if course
            .lessons
            .iter()
            .map(|lesson| lesson.lesson.steps.len())
            .sum::<usize>()
            > MAX_STEPS
        {
            let message = t!("a course has at most {most} steps", most = MAX_STEPS);
            return Err(in_file(&self.main)(Problem::new("", message).into()));
        }
        Ok(course)
    }

    /// Reads the lesson that a link of the course file leads to. `position` is the link's index in
    /// that file.
    fn entry(
        &self,
        listed: LessonLink,
        position: usize,
        built_in: &dyn Fn(&str) -> Option<Lesson>,
    ) -> Result<Entry, FileError> {
        let refuse = |message| in_file(&self.main)(listed.at.refuse(message));
        let (Target::Chapter(name) | Target::File(name)) = &listed.target;
        let stem = super::stem(name).into();
        let (lesson, file) = match listed.target {
            Target::Chapter(id) => {
                let known: Vec<_> = library::identifiers().collect();
                let unknown = || refuse(unknown(text!("chapter"), &id, &known));
                (library::chapter(&id).ok_or_else(unknown)?, None)
            }
            Target::File(path) => match self.files.get(&path) {
                Some(text) => (Lesson::parse(text).map_err(in_file(&path))?, Some(path)),
                None => {
                    let missing = || {
                        refuse(t!(
                            "the lesson file {path} is missing",
                            path = quoted(&clipped(&path))
                        ))
                    };
                    (built_in(&path).ok_or_else(missing)?, None)
                }
            },
        };
        let lesson = Rc::new(lesson);
        let part = listed.part;
        Ok(Entry {
            lesson,
            part,
            file,
            stem,
            position,
            is_outline: false,
        })
    }

    /// Returns a copy of the bundle for students. The copy has no right answers, solutions,
    /// explanations, key points or notes for instructors, and no image that only those parts use.
    /// Built-in chapters are not changed.
    ///
    /// # Errors
    /// Fails as [`Self::open`] does, and if a question needs a run that is defined in an
    /// explanation.
    pub fn without_key(&self) -> Result<Self, FileError> {
        let mut lessons = BTreeMap::from([(self.main.clone(), None)]);
        let entries = self.open()?.lessons.into_iter();
        lessons.extend(entries.filter_map(|entry| Some((entry.file?, Some(entry.lesson)))));
        let mut copy = Self::new(&self.main, "");
        for (file, lesson) in lessons {
            let text =
                without_key(&self.files[&file], lesson.as_deref()).map_err(in_file(&file))?;
            copy.files.insert(file, text);
        }
        // Check that the copy is valid, and then add only the images that it still uses.
        copy.open()?;
        for image in copy.missing_images() {
            copy.files
                .extend(self.files.get(&image).map(|data| (image, data.clone())));
        }
        Ok(copy)
    }

    /// Converts the bundle to a JSON document.
    #[must_use]
    pub fn to_value(&self) -> Value {
        json!({ "main": self.main, "files": self.files })
    }

    /// Reads the document that [`Self::to_value`] writes.
    ///
    /// # Errors
    /// Rejects any other document.
    pub fn from_value(document: &Value) -> Result<Self, Problem> {
        let invalid = || Problem::new("link", t!("does not contain a lesson"));
        let main = document["main"].as_str().ok_or_else(invalid)?.to_owned();
        let mut files = BTreeMap::new();
        for (path, text) in document["files"].as_object().ok_or_else(invalid)? {
            files.insert(path.clone(), Field::new(text, "files").text()?.to_owned());
        }
        if files.contains_key(&main) {
            Ok(Self { main, files })
        } else {
            Err(invalid())
        }
    }

    /// Returns the URL fragment that carries the bundle, starting with [`MARK`].
    ///
    /// # Errors
    /// Fails if the bundle is too large for a link.
    pub fn fragment(&self) -> Result<String, Problem> {
        let code = link::pack(&self.to_value());
        // Reading the code back applies the same size limits as opening the link.
        match link::read_packed(&code) {
            Ok(_) => Ok(format!("{MARK}{code}")),
            Err(_) => Err(Problem::new(
                "link",
                t!(
                    "the lesson and its images are too large for a link: put its files beside the page instead"
                ),
            )),
        }
    }

    /// Decodes a link or fragment made by [`Self::fragment`], after applying [`link::repair`].
    ///
    /// # Errors
    /// Describes why the link is invalid.
    pub fn decode(text: &str) -> Result<Self, Problem> {
        let text = link::repaired(text)?;
        let code = text.split_once(MARK).map_or(&*text, |(_, code)| code);
        let code = code.split('&').next().unwrap_or_default();
        Self::from_value(&link::read_packed(code.trim())?)
    }
}

/// Returns a function that attributes an error to `file`.
fn in_file(file: &str) -> impl Fn(SourceError) -> FileError {
    move |error| FileError {
        file: file.into(),
        error,
    }
}

/// Wraps a single lesson in a curriculum.
fn alone(lesson: Lesson, file: &str) -> Curriculum {
    Curriculum {
        id: lesson.id.clone(),
        title: lesson.title.clone(),
        introduction: Prose::default(),
        instructor_notes: Prose::default(),
        lessons: vec![Entry {
            lesson: Rc::new(lesson),
            part: None,
            file: Some(file.into()),
            stem: super::stem(file).into(),
            position: 0,
            is_outline: false,
        }],
        is_built_in: false,
        route: None,
        other_steps: Vec::new(),
    }
}

/// Returns all formatted texts of a lesson, including those of its steps.
fn prose_of(lesson: &Lesson) -> Vec<&Prose> {
    let lesson_texts = [
        &lesson.introduction,
        &lesson.key_points,
        &lesson.instructor_notes,
    ];
    lesson_texts
        .into_iter()
        .chain(lesson.steps.iter().flat_map(|step| step.prose()))
        .collect()
}
