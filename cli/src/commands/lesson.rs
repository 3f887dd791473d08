//! `quorumscope lesson`: the subcommands for writing and handing out lessons.
//!
//! A lesson is a Markdown file with runs and questions. This module implements `lesson new` and
//! `lesson link`, and the other subcommands have their own modules. A link contains a bundle, which
//! holds the lesson's files and images, with or without the answer key.

mod check;
pub(super) mod files;
mod show;
mod test;
mod variants;

use super::link::Page;
use super::{Outcome, print, style, wildcards};
use quorumscope_course::curriculum::{Bundle, Curriculum};
use quorumscope_course::lesson::{self, TEMPLATE};
use quorumscope_course::library;
use quorumscope_model::address::share::is_long_lesson_link;
use quorumscope_model::study::work::Assignment;
use std::process::ExitCode;

#[derive(clap::Subcommand)]
pub(crate) enum LessonCommand {
    /// Print a lesson to start from: a template, or a copy of a chapter
    New {
        /// The name or number of the chapter to copy. `quorumscope chapters` lists the chapters
        #[arg(long, value_name = "CHAPTER")]
        from: Option<String>,
    },
    /// Test a lesson's claims, computed values and solutions with many seeds, and report each problem with its line number
    Check(check::Args),
    /// Print a step's text with its computed values filled in, or evaluate queries on the step's runs
    Show(show::Args),
    /// Test a program against a lab, as the page does
    Test(test::Args),
    /// Print a link that contains a lesson or course, with its images
    Link {
        /// A lesson or course file
        #[arg(value_parser = wildcards::one)]
        file: String,
        #[command(flatten)]
        page: Page,
        #[command(flatten)]
        key: Key,
    },
    /// Print CSV with a personal link and the answer key for each student of a class list
    Variants(variants::Args),
}

/// Whether a link holds a lesson's key.
#[derive(clap::Args)]
pub(crate) struct Key {
    /// Leave out the answer key and the explanations, even if you set no keyword. Use `check` to grade the answers
    #[arg(long)]
    withhold: bool,
    /// Keep the answer key and the explanations even if you set a keyword, so that students can practise with feedback
    #[arg(long, conflicts_with = "withhold")]
    practice: bool,
}

impl Key {
    /// Returns whether the answer key is left out. A course keyword implies this, unless
    /// `--practice` is given.
    const fn is_withheld(&self, has_keyword: bool) -> bool {
        self.withhold || has_keyword && !self.practice
    }
}

impl LessonCommand {
    pub(super) fn perform(self) -> Outcome {
        let text = match self {
            Self::Check(args) => return args.perform(),
            Self::Show(args) => return args.perform(),
            Self::Test(args) => return args.perform(),
            Self::Variants(args) => return args.perform(),
            Self::New { from: None } => with_own_id(TEMPLATE)?,
            Self::New { from: Some(name) } => with_own_id(&copy(&name)?)?,
            Self::Link { file, page, key } => {
                let withhold = key.is_withheld(Assignment::of(&page.address)?.is_some());
                let bundle = files::bundle(&file)?;
                warn_of_errors(&files::parse(&file, &bundle)?);
                let link = format!("{}{}", page.address, fragment(&file, bundle, withhold)?);
                if is_long_lesson_link(&link) {
                    advise_hosting(link.len(), withhold);
                }
                link + "\n"
            }
        };
        print(|out| out.write_all(text.as_bytes()))?;
        Ok(ExitCode::SUCCESS)
    }
}

/// Gives the text of a new lesson its own random identifier.
fn with_own_id(text: &str) -> Result<String, String> {
    let random = getrandom::u32().map_err(|error| error.to_string())?;
    Ok(lesson::with_own_id(text, random))
}

/// Warns that a link is too long for chats and mail, and suggests hosting the lesson instead.
fn advise_hosting(length: usize, withhold: bool) {
    let file = if withhold {
        "a copy without the answers (Hand out, in the lesson editor)"
    } else {
        "the file"
    };
    style::warn(&format!(
        "chats and mail programs may cut a link of {length} characters: put {file} beside the page, and link to ?lesson=PATH"
    ));
}

fn warn_of_errors(course: &Curriculum) {
    let lessons = course.lessons.iter();
    let mut diagnostics = lessons.flat_map(|entry| lesson::check::lesson(&entry.lesson, 0));
    if diagnostics.any(|diagnostic| diagnostic.is_error) {
        style::warn("the lesson has errors: `quorumscope lesson check` lists them");
    }
}

/// Returns the `#l=` part of a link, which holds the bundle of `file` and its images. `withhold`
/// removes the answer key.
fn fragment(file: &str, mut bundle: Bundle, withhold: bool) -> Result<String, String> {
    if withhold {
        let original = files::parse(file, &bundle)?;
        bundle = bundle.without_key().map_err(|error| error.to_string())?;
        for entry in original.lessons {
            match entry.file {
                Some(_) => entry
                    .lesson
                    .withholding_warnings()
                    .iter()
                    .for_each(|text| style::warn(text)),
                None => style::warn(&format!(
                    "the built-in chapter {} is public, and so are its answers",
                    entry.lesson.id
                )),
            }
        }
    }
    let failures = files::add_images(file, &mut bundle);
    // Fail with the first image that could not be read.
    failures.into_iter().try_for_each(Err)?;
    bundle.fragment().map_err(|problem| problem.to_string())
}

/// Returns the Markdown of the built-in chapter with this name or number.
fn copy(name: &str) -> Result<String, String> {
    let course = library::course_with(name);
    let chapter = course.find(name).map(|index| &course.lessons[index].lesson);
    chapter
        .and_then(|chapter| library::copy(&chapter.id))
        .ok_or_else(|| {
            let name = style::plain(name);
            format!("unknown chapter \"{name}\"; `quorumscope chapters` lists them")
        })
}
