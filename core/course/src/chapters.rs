//! The built-in course as constant tables, for programs that use [`Chapter`] and [`Step`].
//!
//! The tables are generated from `course/*.md`, and their functions evaluate the lessons' queries.
//! They have the steps that [`Task`](super::Task) can express; [`library`](super::library) has all of them.
//! Every goal of version 0.3.0 keeps its place, even if it is retired.
//! Without the feature `every-system`, only [`LISTED`] is linked until [`add`] is called.

mod bridge;
#[rustfmt::skip]
mod tables;

pub use tables::*;

use super::{Chapter, Step};
use std::sync::{PoisonError, RwLock};

/// The number of chapters in a group, for programs that load the course in groups.
#[deprecated(note = "the page loads all chapters at once")]
pub const TOGETHER: usize = 3;

/// The metadata of a chapter, available before it is loaded.
#[derive(Clone, Copy, Debug)]
pub struct Listed {
    /// Its identifier in URLs and submission codes.
    pub name: &'static str,
    /// Its title.
    pub title: &'static str,
    /// Its summary.
    pub story: &'static str,
    /// Its approximate duration.
    pub minutes: u8,
    /// How many steps it has.
    pub steps: usize,
    /// The name of its module.
    pub file: &'static str,
}

#[cfg(feature = "every-system")]
const BUILT_IN: &[&Chapter] = ALL;
#[cfg(not(feature = "every-system"))]
const BUILT_IN: &[&Chapter] = &[];

static ADDED: RwLock<Vec<&Chapter>> = RwLock::new(Vec::new());

/// Registers a chapter that was loaded on demand.
pub fn add(chapter: &'static Chapter) {
    let mut added = ADDED.write().unwrap_or_else(PoisonError::into_inner);
    added.push(chapter);
}

/// The chapter with this index, if it is loaded.
#[must_use]
pub fn whole(place: usize) -> Option<&'static Chapter> {
    let name = LISTED.get(place)?.name;
    let added = ADDED.read().unwrap_or_else(PoisonError::into_inner);
    let mut all = BUILT_IN.iter().chain(added.iter());
    all.find(|chapter| chapter.name == name).copied()
}

/// The index of the chapter with this name or 1-based number.
#[must_use]
pub fn find(name: &str) -> Option<usize> {
    let number = name.parse::<usize>().ok();
    let number = number.and_then(|number| number.checked_sub(1));
    let by_name = || LISTED.iter().position(|chapter| chapter.name == name);
    number
        .filter(|place| *place < LISTED.len())
        .or_else(by_name)
}

/// Looks up a step by its identifier: the chapter's name, a dot, and its 1-based number.
#[must_use]
pub fn step(name: &str) -> Option<&'static Step> {
    let (chapter, index) = indices(name)?;
    whole(chapter)?.steps.get(index)
}

/// The name that the step with this identifier has in its lesson.
pub(super) fn lesson_step(name: &str) -> Option<&'static str> {
    let (chapter, index) = indices(name)?;
    STEP_NAMES[chapter].get(index).copied()
}

fn indices(name: &str) -> Option<(usize, usize)> {
    let (chapter, number) = name.rsplit_once('.')?;
    let chapter = LISTED.iter().position(|one| one.name == chapter)?;
    Some((chapter, number.parse::<usize>().ok()?.checked_sub(1)?))
}
