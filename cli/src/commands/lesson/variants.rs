//! `quorumscope lesson variants`: prints a CSV table with each student's personal link and answer
//! key.
//!
//! Steps with personal seeds give each student different runs, so the answers are computed
//! separately for everyone on the class list.

use super::{Key, files, fragment, warn_of_errors};
use crate::commands::check::inputs::limited;
use crate::commands::progress::Progress;
use crate::commands::{Outcome, output, print, style, wildcards};
use quorumscope_course::assignment::MAX_KEYWORD;
use quorumscope_course::curriculum::Entry;
use quorumscope_course::intake::ClassList;
use quorumscope_course::labs;
use quorumscope_course::library;
use quorumscope_course::variants::{Variants, with_parameter};
use quorumscope_model::address::share::LONG_LINK;
use std::io;
use std::path::Path;
use std::process::ExitCode;

#[derive(clap::Args)]
pub(crate) struct Args {
    /// A lesson or course file, a built-in chapter by name or number, or `course` for all chapters
    #[arg(value_parser = wildcards::one)]
    lesson: String,
    /// A class list exported from your learning management system, a list of names or IDs, or - for standard input
    #[arg(value_parser = wildcards::one)]
    class_list: String,
    /// Your course keyword. Give the same keyword to `check` later
    #[arg(long, value_name = "WORD")]
    keyword: String,
    /// The URL of a Quorumscope page, used as the links' prefix
    #[arg(long, value_name = "ADDRESS")]
    page: Option<String>,
    /// The path at which you host the lesson file, relative to the page. The links then refer to that file instead of containing the lesson
    #[arg(long, value_name = "PATH", conflicts_with = "withhold")]
    hosted: Option<String>,
    /// Leave out the columns of the answer key, for a mail merge
    #[arg(long)]
    links_only: bool,
    #[command(flatten)]
    key: Key,
}

impl Args {
    pub(super) fn perform(self) -> Outcome {
        if !(1..=MAX_KEYWORD).contains(&self.keyword.trim().chars().count()) {
            return Err(format!("--keyword must have 1 to {MAX_KEYWORD} characters"));
        }
        if self.lesson == "-" && self.class_list == "-" {
            return Err("standard input can be the lesson or the class list, but not both".into());
        }
        let (link, lessons) = self.lessons()?;
        let class = self.class()?;
        class
            .skipped
            .iter()
            .for_each(|warning| style::warn(warning));
        self.advise(&link, &lessons);
        let lessons_in_key = if self.links_only { &[] } else { &lessons[..] };
        let mut variants = Variants::new(&link, &self.keyword, lessons_in_key);
        let mut progress = Progress::new(true);
        let mut failures = Vec::new();
        let student_count = class.students.len();
        for (done, student) in class.students.into_iter().enumerate() {
            progress.show(|| {
                (
                    done as f64 / student_count as f64,
                    format!("{done} of {student_count} students"),
                )
            });
            let who = student.learner.who();
            for (step, error) in variants.add(student) {
                failures.push(format!("{step} has no answer for {who}: {error}"));
            }
        }
        drop(progress);
        print(|out| out.write_all(variants.csv().as_bytes()))?;
        failures.iter().for_each(|failure| style::warn(failure));
        Ok(ExitCode::from(u8::from(!failures.is_empty())))
    }

    /// Returns the link that opens the lessons, together with the lessons themselves.
    fn lessons(&self) -> Result<(String, Vec<Entry>), String> {
        let name = self.lesson.as_str();
        let page = self.page.as_deref().unwrap_or("").trim();
        if page.contains('#') {
            return Err("--page must be the address of the page, without a # part".into());
        }
        if name != "-" && !super::files::is_lesson_link(name) && !Path::new(name).is_file() {
            return self.built_in(page);
        }
        let bundle = files::bundle(name)?;
        let course = files::parse(name, &bundle)?;
        warn_of_errors(&course);
        let link = match self.hosted.as_deref() {
            None => format!(
                "{page}{}",
                fragment(name, bundle, self.key.is_withheld(true))?
            ),
            Some(path) if is_hosted_file(path) => {
                style::warn(
                    "a hosted file is public: host a copy without the answers (Hand out, in the lesson editor)",
                );
                with_parameter(page, "lesson", path)
            }
            Some(_) => {
                return Err(
                    "--hosted must be a path in the page's folder, such as week3.md".into(),
                );
            }
        };
        Ok((link, course.lessons))
    }

    /// Returns the link and the lessons for a built-in chapter, for the labs, or for the whole
    /// course.
    fn built_in(&self, page: &str) -> Result<(String, Vec<Entry>), String> {
        let mut course = library::course_with(&self.lesson);
        let link_and_lessons = match course.find(&self.lesson) {
            Some(index) => {
                let entry = course.lessons.swap_remove(index);
                (
                    with_parameter(page, "chapter", &entry.lesson.id),
                    vec![entry],
                )
            }
            None if self.lesson == labs::ID => {
                (with_parameter(page, "chapter", labs::ID), course.lessons)
            }
            None if self.lesson == "course" => {
                let separator = if page.contains('?') { '&' } else { '?' };
                (format!("{page}{separator}course"), course.lessons)
            }
            None => {
                let name = style::plain(&self.lesson);
                return Err(format!(
                    "\"{name}\" is neither a file nor a chapter; `quorumscope chapters` lists them"
                ));
            }
        };
        match self.hosted {
            Some(_) => Err("--hosted is for a file of your own, not for a built-in chapter".into()),
            None if self.key.withhold => Err(
                "--withhold is for a file of your own: `lesson new --from` copies a chapter".into(),
            ),
            None => {
                style::warn("built-in chapters are public, and so are their answers");
                Ok(link_and_lessons)
            }
        }
    }

    fn class(&self) -> Result<ClassList, String> {
        let (name, bytes) = match self.class_list.as_str() {
            "-" => ("standard input", limited(io::stdin())),
            file => (file, output::open_input(file).and_then(limited)),
        };
        let bytes = bytes.map_err(|error| format!("{name}: {error}"));
        let class = bytes.and_then(|bytes| ClassList::read(name, &bytes));
        class.map_err(|cause| style::plain(&cause))
    }

    /// Warns if the links lack an address, are very long, or give all students the same questions.
    fn advise(&self, link: &str, lessons: &[Entry]) {
        if self.page.is_none() {
            style::warn("the links lack the address of your page: give it with --page ADDRESS");
        }
        if link.len() > LONG_LINK {
            style::warn(
                "mail programs may cut links this long: put the lesson beside the page, and use --hosted PATH",
            );
        }
        let mut steps = lessons.iter().flat_map(|entry| &entry.lesson.steps);
        if !steps.any(|step| step.varies) {
            style::warn(
                "no step has \"seeds: personal\", so all students have the same numbers and options",
            );
        }
    }
}

/// Returns whether the page can open a lesson at this path, which must name a text file within the
/// page's folder.
fn is_hosted_file(path: &str) -> bool {
    let extension = Path::new(path).extension().unwrap_or_default();
    let extension_matches =
        ["md", "markdown", "txt"].map(|known| extension.eq_ignore_ascii_case(known));
    let is_inside_folder = path.split('/').all(|part| !["", ".."].contains(&part));
    extension_matches.contains(&true) && is_inside_folder && !path.contains([':', '\\'])
}
