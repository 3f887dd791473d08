//! The registry of course chapters, in order: one file and one list entry each.
//!
//! They are compiled in with the feature `every-system`; a page that loads the course on demand
//! registers them with [`add`], and until then has only [`LISTED`].

pub mod availability;
pub mod broken;
pub mod byzantine;
pub mod challenges;
pub mod clocks;
pub mod cloud;
pub mod generals;
pub mod guesses;
pub mod image;
pub mod links;
pub mod near;
pub mod scale;
pub mod service;
pub mod stops;
pub mod team;

use super::{Chapter, Step, Task};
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
    /// Its file name without the extension.
    pub file: &'static str,
}

macro_rules! list {
    ($($chapter:ident,)*) => {
        /// The metadata of all chapters, loaded or not.
        pub const LISTED: &[Listed] = &[$(Listed {
            name: $chapter::CHAPTER.name,
            title: $chapter::CHAPTER.title,
            story: $chapter::CHAPTER.story,
            minutes: $chapter::CHAPTER.minutes,
            steps: $chapter::CHAPTER.steps.len(),
            file: stringify!($chapter),
        }),*];

        /// All chapters with their content.
        pub const ALL: &[&Chapter] = &[$(&$chapter::CHAPTER),*];
    };
}

list! {
    service,
    clocks,
    scale,
    broken,
    near,
    cloud,
    image,
    stops,
    links,
    guesses,
    generals,
    byzantine,
    availability,
    team,
    challenges,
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
    let (chapter, number) = name.rsplit_once('.')?;
    let place = LISTED.iter().position(|one| one.name == chapter)?;
    let number: usize = number.parse().ok()?;
    whole(place)?.steps.get(number.checked_sub(1)?)
}

/// The default values of a step's fields.
const PLAIN: Step = Step {
    runs: &[],
    from_ms: 0,
    asks: "",
    why: "",
    task: Task::Point {
        hint: "",
        fits: |_, _| false,
    },
    shows: |_| String::new(),
    own_seed: false,
    through: None,
};
