//! Names the lessons' columns in a gradebook.
//!
//! Canvas and Brightspace find the grade item of a column by its name, and overwrite its grades.
//! So two lessons must not share a name, even if they are marked in different weeks.

use super::{Chapter, Gradebook, Lms};
use crate::library;

/// The characters that Brightspace forbids in the name of a grade item.
const FORBIDDEN_IN_BRIGHTSPACE: [char; 10] = ['/', '"', '*', '<', '>', '+', '=', '|', ',', '%'];
/// The maximum length of a title in Brightspace. Names there may have 128 characters, of which an
/// identifier in brackets needs 63.
const MAX_BRIGHTSPACE_TITLE: usize = 65;

impl Gradebook {
    /// Returns the heading of each chapter's column, which also states the maximum points.
    pub(super) fn lesson_headings(&self, lms: Lms) -> impl Iterator<Item = String> {
        self.chapters.iter().map(move |chapter| {
            let mut name = title(chapter, lms);
            let mut others = self.chapters.iter().filter(|other| other.id != chapter.id);
            let is_shared = others.any(|other| letters(&title(other, lms)) == letters(&name));
            // Add the identifier if the title could be ambiguous. Moodle needs it only within one
            // gradebook, because its import lets the instructor choose the grade item of each
            // column.
            if is_shared || lms != Lms::Moodle && !has_unique_title(chapter, &name) {
                name = format!("{name} [{}]", chapter.id);
            }
            let possible = chapter.possible;
            match lms {
                Lms::Brightspace => format!("{name} Points Grade <Numeric MaxPoints:{possible}>"),
                // Canvas would read a bare number in brackets as the identifier of an assignment.
                _ => format!("{name} (out of {possible})"),
            }
        })
    }
}

/// Returns whether no lesson of another week can have this title, because the chapter is built in
/// or the title spells its identifier.
fn has_unique_title(chapter: &Chapter, title: &str) -> bool {
    library::source(&chapter.id).is_some() || letters(title) == letters(&chapter.id)
}

/// Returns the chapter's title in a form that the LMS accepts.
fn title(chapter: &Chapter, lms: Lms) -> String {
    if lms != Lms::Brightspace {
        return chapter.title.clone();
    }
    let allowed = chapter.title.replace(FORBIDDEN_IN_BRIGHTSPACE, " ");
    let title = Vec::from_iter(allowed.split_whitespace()).join(" ");
    String::from_iter(title.chars().take(MAX_BRIGHTSPACE_TITLE))
        .trim_end()
        .into()
}

/// Reduces a text to its letters and digits in lower case, for comparison.
fn letters(text: &str) -> String {
    let letters = text.chars().filter(|character| character.is_alphanumeric());
    letters.flat_map(char::to_lowercase).collect()
}
