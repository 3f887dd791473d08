//! The names, titles and summaries of the built-in chapters.
//!
//! These data are available without the chapters' full text, which is in
//! [`library`](super::library).

#[rustfmt::skip]
mod listed;
#[rustfmt::skip]
mod numbered;

pub use listed::LISTED;

/// The metadata of a chapter.
#[derive(Clone, Copy, Debug)]
pub struct ChapterInfo {
    /// The chapter's identifier in URLs and submission codes.
    pub name: &'static str,
    /// The chapter's title.
    pub title: &'static str,
    /// The question that the chapter answers.
    pub summary: &'static str,
}

/// Returns the index of the chapter with this name or 1-based number.
#[must_use]
pub fn find(name: &str) -> Option<usize> {
    let number = name.parse::<usize>().ok();
    let number = number.and_then(|number| number.checked_sub(1));
    let by_name = || LISTED.iter().position(|chapter| chapter.name == name);
    number
        .filter(|index| *index < LISTED.len())
        .or_else(by_name)
}

/// Returns each numbered step name that stored data may use, such as `raft.2`, paired with the name
/// that the step has in its lesson.
pub(super) fn numbered_steps() -> impl Iterator<Item = (String, String)> {
    numbered::STEPS.iter().flat_map(|(chapter, steps)| {
        let steps = (1..).zip(steps.split(' '));
        steps.map(move |(number, id)| (format!("{chapter}.{number}"), format!("{chapter}.{id}")))
    })
}
