//! Detects mistakes in the inputs of a marking that would make the whole gradebook wrong.
//!
//! Examples are marking with the students' copy of a lesson, a misspelt keyword, or ids that a
//! spreadsheet has reformatted. Unlike a flag, such a mistake means that no gradebook may be
//! written.

use super::{Flag, Gradebook, Lms, flag, place};
use crate::assignment::Learner;
use crate::curriculum::{Bundle, Curriculum};
use crate::intake::{is_mangled, mangled_id};
use quorumscope_engine::base::json::quoted;
use quorumscope_engine::t;
use std::collections::BTreeMap;
use std::fmt::{self, Display};

/// A lesson or course file that the instructor marks with.
#[derive(Clone, Copy, Debug)]
pub struct LessonFile<'a> {
    /// The instructor's name for the file.
    pub name: &'a str,
    /// The text of the file, and of the lessons that it lists.
    pub bundle: &'a Bundle,
    /// The parsed lessons of the file.
    pub curriculum: &'a Curriculum,
}

/// The error for two different lessons with the same identifier. A result code cannot tell their
/// answers apart.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct DuplicateLesson {
    id: String,
    files: [String; 2],
}

impl DuplicateLesson {
    /// Returns the first such pair of lessons among the files. The same lesson given twice,
    /// unchanged, is not an error.
    pub fn find<'a>(files: impl IntoIterator<Item = LessonFile<'a>>) -> Option<Self> {
        let mut known = BTreeMap::new();
        for file in files {
            for entry in &file.curriculum.lessons {
                let text = entry
                    .file
                    .as_ref()
                    .and_then(|path| file.bundle.files.get(path));
                let id = &entry.lesson.id;
                let (first_file, first_text) = *known.entry(id).or_insert((file.name, text));
                if first_text != text {
                    return Some(Self {
                        id: id.clone(),
                        files: [first_file.into(), file.name.into()],
                    });
                }
            }
        }
        None
    }
}

impl Display for DuplicateLesson {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let [first, second] = &self.files;
        f.write_str(&t!(
            "{first} and {second} are different lessons with the same id, {id}. Mark with one of them at a time, and give each new lesson an id of its own.",
            first,
            second,
            id = quoted(&self.id)
        ))
    }
}

impl std::error::Error for DuplicateLesson {}

impl Gradebook {
    /// Returns whether a lesson was given as the students' copy, whose questions cannot be graded.
    #[must_use]
    pub const fn lacks_key(&self) -> bool {
        self.keyless.is_some()
    }

    /// Returns whether the codes have work in several chapters, so that the instructor must name
    /// those that were set.
    #[must_use]
    pub const fn is_mixed(&self) -> bool {
        self.is_mixed
    }

    /// Returns the reasons why the rows would be wrong in every format. If there is any, no
    /// gradebook may be written.
    #[must_use]
    pub fn setup_warnings(&self) -> Vec<String> {
        let mut warnings = Vec::from_iter(self.keyless.as_ref().map(|listed| {
            t!(
                "\"{some}\" is the students' copy, which has no answers, so its questions earn no points. Mark with your original file.",
                some = listed
            )
        }));
        if self.is_mixed {
            let ids = self.chapters.iter().map(|chapter| chapter.id.clone());
            let listed = flag::list(ids, self.chapters.len());
            warnings.push(t!(
                "The codes have work in several chapters: {some}. Name those that you set.",
                some = listed
            ));
        }
        if self.lacks_keyword {
            warnings.push(t!("No code has your keyword. Check its spelling, because the points for goals and personal questions depend on it.").into());
        }
        if self.has_only_other_work() {
            warnings.push(t!("Nobody can be graded, because no code has work in a lesson that is marked. Add the file of the lesson that you set, or name its chapter.").into());
        }
        warnings.extend(self.mangled_ids().map(|cause| cause + "."));
        warnings
    }

    /// Returns why no gradebook may be written in this format, apart from the
    /// [`Self::setup_warnings`].
    #[must_use]
    pub fn format_error(&self, lms: Lms) -> Option<String> {
        self.worksheet_error()
            .filter(|_| lms == Lms::MoodleWorksheet)
    }

    /// Returns whether the codes have steps, but none in a lesson that is marked.
    fn has_only_other_work(&self) -> bool {
        let mut has_steps = false;
        for student in &self.students {
            let mut chapters = self.chapters.iter();
            if student.flags.contains(&Flag::NotMarked)
                || chapters.any(|chapter| student.has_work_in(&chapter.id))
            {
                return false;
            }
            has_steps |= student
                .progress()
                .is_some_and(|code| !code.steps.is_empty());
        }
        has_steps
    }

    /// Returns a complaint if a spreadsheet has formatted the ids as numbers. An import cannot
    /// match such ids, and rounding may have given several students the same id.
    fn mangled_ids(&self) -> Option<String> {
        let mut first_mangled = None;
        for student in self
            .students
            .iter()
            .filter(|student| is_mangled(student.id()))
        {
            // Some institutions really write their ids with dots. The students then type them that
            // way too.
            let typed_id = student.progress().map(|code| Learner::of(&code.who).id);
            if typed_id.as_deref() == Some(student.id()) {
                return None;
            }
            first_mangled.get_or_insert(student);
        }
        first_mangled.map(|student| mangled_id(&place(&student.submission), student.id()))
    }
}
