//! Assignment links, which an instructor hands out to students.
//!
//! An assignment link carries the instructor's course keyword. A personal link also names the
//! student for whom it was made. This module reads and writes that name and identifier, and checks
//! whether a student's recorded run used their personal seed.

use super::progress::Progress;
use percent_encoding::{NON_ALPHANUMERIC, utf8_percent_encode};
use quorumscope_export::link;

/// The link parameter with the course keyword.
pub const KEYWORD: &str = "keyword";
/// The link parameter with the student's name.
pub const NAME: &str = "student";
/// The link parameter with the student's identifier.
pub const ID: &str = "student_id";

/// The maximum length of a keyword, in characters.
pub const MAX_KEYWORD: usize = 80;
/// The maximum length of an identifier, in characters.
pub const MAX_ID: usize = 48;
/// The maximum length of a name with its identifier, as in
/// [`Progress::who`].
const MAX_WHO: usize = 80;

/// A student's name and identifier; either may be empty.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct Learner {
    /// The student's name.
    pub name: String,
    /// The student number, user name or mail address.
    pub id: String,
}

impl Learner {
    /// Creates a learner. Normalises white space, and shortens a name or identifier that would not
    /// fit into a result code.
    #[must_use]
    pub fn new(name: &str, id: &str) -> Self {
        let tidy = |text: &str, max_length: usize| {
            let words: Vec<&str> = text.split_whitespace().collect();
            let kept: String = words.join(" ").chars().take(max_length).collect();
            kept.trim_end().to_owned()
        };
        let id = tidy(&id.replace(['[', ']'], " "), MAX_ID);
        let name = tidy(name, MAX_WHO - " []".len() - id.chars().count());
        Self { name, id }
    }

    /// Splits a text made by [`Self::who`] into the name and the identifier. Any other text is
    /// taken as a name alone.
    #[must_use]
    pub fn of(who: &str) -> Self {
        let (name, id) = Self::parts(who);
        Self {
            name: name.into(),
            id: id.into(),
        }
    }

    /// Returns the student whom a personal link names, either after its `#` or in its query.
    /// Returns `None` if the link names nobody.
    #[must_use]
    pub fn in_link(address: &str) -> Option<Self> {
        let mut pairs = link::query_of(&format!("?{}", link::student_in(address).unwrap_or("")));
        pairs.extend(link::query_of(address));
        let value = |wanted: &str| {
            let found = pairs
                .iter()
                .find(|(name, _)| name.eq_ignore_ascii_case(wanted));
            found.map_or("", |(_, value)| value)
        };
        Some(Self::new(value(NAME), value(ID))).filter(|student| *student != Self::default())
    }

    /// Returns `link` with this student's name and identifier added. Both go after the `#`, because
    /// that part of a link never reaches a server or its logs.
    #[must_use]
    pub fn add_to_link(&self, link: &str) -> String {
        let mut link = link.to_owned();
        for (name, value) in [(NAME, &self.name), (ID, &self.id)] {
            if !value.is_empty() {
                link.push(if link.contains('#') { '&' } else { '#' });
                // Encode all punctuation, which mail programs would take for the end of the link.
                link.extend([name, "="]);
                link.extend(utf8_percent_encode(value, NON_ALPHANUMERIC));
            }
        }
        link
    }

    /// Splits `Name [id]` into the name and the identifier, which is empty if there are no
    /// brackets.
    pub(super) fn parts(who: &str) -> (&str, &str) {
        let parts = who.strip_suffix(']').and_then(|rest| rest.rsplit_once('['));
        let (name, id) = parts.unwrap_or((who, ""));
        (name.trim(), id)
    }

    /// Returns the text for [`Progress::who`], in the form `Name [id]`. The identifier is stored as
    /// part of the name, so that personal seeds depend on it and result codes need no separate
    /// field.
    #[must_use]
    pub fn who(&self) -> String {
        match self.id.as_str() {
            "" => self.name.clone(),
            id => format!("{} [{id}]", self.name).trim_start().into(),
        }
    }
}

/// Normalises a student's identifier for comparison. The result is in lower case and has no leading
/// zeros, since spreadsheets drop them.
#[must_use]
pub fn folded_id(id: &str) -> String {
    let id = Learner::new("", id).id;
    id.trim_start_matches('0').to_lowercase()
}

/// Returns whether the run that is recorded for `step` used a seed other than the learner's
/// [`Progress::seed`]. The run's system need not be loaded.
#[must_use]
pub fn lacks_seed(progress: &Progress, step: &str) -> bool {
    let run = progress.steps.get(step).and_then(|step| step.run.as_ref());
    // The result is false if no run is recorded, the step has no personal seed, or the run cannot
    // be read.
    run.zip(progress.seed(step)).is_some_and(|(run, _)| {
        link::read_packed(run).is_ok_and(|run| {
            !run["seed"]
                .as_u64()
                .is_some_and(|seed| progress.owns_seed(step, seed))
        })
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn name_and_identifier_survive_in_one_text() {
        let long = "n".repeat(200);
        for (name, id) in [(" A  [b] c", "s[1]"), ("", "7"), ("A", ""), (&long, &long)] {
            let learner = Learner::new(name, id);
            assert!(learner.who().chars().count() <= MAX_WHO);
            assert_eq!(Learner::of(&learner.who()), learner);
        }
        assert_eq!(Learner::new(" A  B ", " s1").who(), "A B [s1]");
    }
}
