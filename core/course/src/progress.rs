//! A learner's progress: the answers and the reached goals of each step, and their JSON form.
//!
//! A result code is this JSON in packed form. Only the first answer to a question is graded, while
//! a goal may be attempted until it is reached.
//!
//! [`Progress`] also derives the learner's personal seeds. If a course keyword is set, each step's
//! seed is a hash of the keyword, the learner's identity and the step's name. Marking can therefore
//! recompute the seed from the code.

use super::assignment::{Learner, folded_id};
use super::lesson::{Accusation, Lesson, fingerprint};
use super::library;
use litemap::LiteMap;
use quorumscope_engine::base::fnv;
use quorumscope_engine::base::json::{Field, MAX_WHOLE};
use quorumscope_engine::base::problem::Problem;
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::t;
use serde_json::{Map, Value, json};

/// The maximum number of stored steps, which is more than the course has.
const MOST: usize = 1000;
/// The maximum length of a name, in characters. `WORDS` is the maximum length of a free-text
/// answer.
const NAME: usize = 80;
const WORDS: usize = 4000;

/// A learner's progress through the course.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Progress {
    /// The learner's self-chosen name; may be empty.
    pub who: String,
    /// The course keyword, which may be empty. If it is set, each learner's goals get their own
    /// seeds.
    pub course: String,
    /// The result of each step, by its identifier.
    pub steps: LiteMap<String, Record>,
    /// The typed answers, by step: words, a number, an accusation or the selected events. Version
    /// 0.3.0 kept them by chapter.
    pub words: LiteMap<String, String>,
}

/// The result of one step.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Record {
    /// The index of the first answer given.
    pub first: Option<u8>,
    /// Whether the first answer was correct, or the goal was reached.
    pub right: bool,
    /// The number of attempts.
    pub tries: u32,
    /// The link code of a run that reached the goal. For any other task of an instructor's lesson,
    /// this holds a fingerprint of what was asked, which begins with `q`.
    pub run: Option<String>,
}

impl Progress {
    /// Returns this learner's seed for the runs of a step, or `None` without a course keyword. If
    /// the learner has a student id, the seed does not depend on their name, on letter case or on
    /// the id's leading zeros.
    #[must_use]
    pub fn seed(&self, step: &str) -> Option<u64> {
        match Learner::parts(&self.who).1 {
            "" => self.seed_by_name(step),
            id => seed(
                &self.course.trim().to_lowercase(),
                &format!("[{}]", folded_id(id)),
                step,
            ),
        }
    }

    /// Returns the seed that versions up to 0.6.0 gave, which depends on the exact spelling of the
    /// name.
    pub(crate) fn seed_by_name(&self, step: &str) -> Option<u64> {
        seed(&self.course, &self.who, step)
    }

    /// Returns whether `seed` is this learner's personal seed for the step, in any version.
    #[must_use]
    pub fn owns_seed(&self, step: &str, seed: u64) -> bool {
        [self.seed(step), self.seed_by_name(step)].contains(&Some(seed))
    }

    /// Records the option chosen in the step with this name; only the first answer is graded.
    pub fn record_answer(&mut self, step: &str, answer: usize, right: bool) {
        let record = self.record(step);
        record.tries += 1;
        if record.first.is_none() {
            (record.first, record.right) = (Some(answer as u8), right);
        }
    }

    /// Records the number typed in the step with this name; only the first answer is graded.
    pub fn record_number(&mut self, step: &str, typed: &str, right: bool) {
        if !self.is_done(step) {
            self.words
                .insert(step.into(), typed.chars().take(NAME).collect());
        }
        self.record_answer(step, 0, right);
    }

    /// Records whom the learner accuses in the step with this name; only the first answer is graded.
    pub fn record_accusation(&mut self, step: &str, accused: &[NodeId], right: bool) {
        if !self.is_done(step) {
            self.words.insert(step.into(), Accusation::written(accused));
        }
        self.record_answer(step, 0, right);
    }

    /// Records an answer in the learner's own words, which replaces an earlier one and is not graded.
    pub fn record_words(&mut self, step: &str, words: &str) {
        self.words
            .insert(step.into(), words.chars().take(WORDS).collect());
        if words.trim().is_empty() {
            drop(self.steps.remove(step));
        } else {
            (self.record(step).first, self.record(step).tries) = (Some(0), 1);
        }
    }

    /// Moves a record and its typed text to another name, replacing whatever was stored there.
    pub(crate) fn move_answer(&mut self, from: &str, to: &str) {
        let Some(record) = self.steps.remove(from) else {
            return;
        };
        self.steps.insert(to.into(), record);
        match self.words.remove(from) {
            Some(typed) => self.words.insert(to.into(), typed),
            None => self.words.remove(to),
        };
    }

    /// Returns what was typed in the step with this name.
    #[must_use]
    pub fn typed(&self, step: &str) -> Option<&str> {
        let by_chapter = || self.words.get(step.strip_suffix(".words")?);
        self.words.get(step).or_else(by_chapter).map(String::as_str)
    }

    /// Returns whether the step with this name was answered, or its goal was reached.
    #[must_use]
    pub fn is_done(&self, step: &str) -> bool {
        let record = self.steps.get(step);
        record.is_some_and(|record| record.right || record.first.is_some())
    }

    /// Counts the steps of a lesson that are done.
    #[must_use]
    pub fn done_in(&self, lesson: &Lesson) -> usize {
        lesson
            .steps
            .iter()
            .filter(|step| self.is_done(&step.name))
            .count()
    }

    /// Counts the steps that are done, but that only an earlier version of the lesson had.
    #[must_use]
    pub fn retired_in(&self, lesson: &Lesson) -> usize {
        let own = |name: &str| {
            name.strip_prefix(&lesson.id)
                .is_some_and(|rest| rest.starts_with('.'))
                && fingerprint::step_of(name).is_none()
        };
        let names = self.steps.iter().map(|(name, _)| name.as_str());
        names
            .filter(|name| own(name) && self.is_done(name) && lesson.step(name).is_none())
            .count()
    }

    /// Records an attempt at the goal or selection with this name, and its run if it succeeded.
    pub fn record_attempt(&mut self, step: &str, reached: bool, run: Option<String>) {
        let record = self.record(step);
        record.tries += 1;
        record.right |= reached;
        if reached && run.is_some() {
            record.run = run;
        }
    }

    /// Records an attempt to select an event. The first right selection is kept as `events`, the
    /// numbers of the selected events, so that marking can grade it by the key.
    pub fn record_selection(&mut self, step: &str, events: &str, right: bool) {
        if right && !self.words.contains_key(step) {
            self.words.insert(step.into(), events.into());
        }
        self.record_attempt(step, right, None);
    }

    /// Returns the record of a step, and creates it if necessary.
    fn record(&mut self, name: &str) -> &mut Record {
        if !self.steps.contains_key(name) {
            self.steps.insert(name.into(), Record::default());
        }
        // The entry was inserted above.
        self.steps.get_mut(name).unwrap_or_else(|| unreachable!())
    }

    /// Serialises the progress as JSON.
    #[must_use]
    pub fn to_value(&self) -> Value {
        let steps = self.steps.iter();
        let steps: Map<String, Value> = steps
            .map(|(name, record)| (name.clone(), record.to_value()))
            .collect();
        let words = self.words.iter();
        let words: Map<String, Value> = words
            .map(|(name, typed)| (name.clone(), typed.as_str().into()))
            .collect();
        json!({ "version": 1, "who": self.who, "course": self.course, "steps": steps, "words": words })
    }

    /// Parses the JSON that [`Self::to_value`] writes.
    ///
    /// # Errors
    /// Rejects an invalid document, naming the field. Steps unknown to this course are kept.
    pub fn from_value(document: &Value) -> Result<Self, Problem> {
        let document = Field::new(document, "").object()?;
        document.only(&["version", "who", "course", "steps", "words", "engine"])?;
        let who = document.or("who", String::new(), |field| text(&field, NAME))?;
        let course = document.or("course", String::new(), |field| text(&field, NAME))?;
        let mut progress = Self {
            who,
            course,
            ..Self::default()
        };
        for (name, field) in entries(document.get("steps"))? {
            progress.steps.insert(name, Record::from_field(field)?);
        }
        for (name, field) in entries(document.get("words"))? {
            progress.words.insert(name, text(&field, WORDS)?);
        }
        Ok(progress)
    }
}

/// Hashes a keyword, a learner and a step into a seed, or returns `None` without a keyword. The
/// seed is truncated to the integers that every JSON parser preserves.
fn seed(keyword: &str, who: &str, step: &str) -> Option<u64> {
    let hash = fnv::hash64(format!("{keyword}\n{who}\n{step}").bytes());
    (!keyword.is_empty()).then_some(hash & MAX_WHOLE as u64)
}

/// Returns the entries of an optional object with arbitrary keys, of which there may be at most
/// [`MOST`].
fn entries(field: Option<Field<'_>>) -> Result<Vec<(String, Field<'_>)>, Problem> {
    let Some(field) = field else {
        return Ok(Vec::new());
    };
    let Some(fields) = field.value.as_object() else {
        return Err(field.must_be("an object"));
    };
    if fields.len() > MOST {
        return Err(field.refuse(t!("has more than {most} entries", most = MOST)));
    }
    let path = |name: &str| format!("{}.{name}", field.path);
    let entry = |(name, value)| {
        let name: &String = name;
        (name.clone(), Field::new(value, path(name)))
    };
    Ok(fields.iter().map(entry).collect())
}

fn text(field: &Field<'_>, most: usize) -> Result<String, Problem> {
    let text = field.text()?;
    if text.chars().count() > most {
        Err(field.refuse(t!("has more than {most} letters", most)))
    } else {
        Ok(text.into())
    }
}

impl Record {
    fn to_value(&self) -> Value {
        let mut value = json!({ "right": self.right, "tries": self.tries });
        if let Some(first) = self.first {
            value["first"] = first.into();
        }
        if let Some(run) = &self.run {
            value["run"] = run.as_str().into();
        }
        value
    }

    fn from_field(field: Field<'_>) -> Result<Self, Problem> {
        let record = field.object()?;
        record.only(&["first", "right", "tries", "run"])?;
        let first = record.get("first").map(|field| field.whole(0, 9));
        let run = record
            .get("run")
            .map(|field| text(&field, quorumscope_export::link::MAX_CODE));
        Ok(Self {
            first: first.transpose()?.map(|first| first as u8),
            right: record.or("right", false, |field| field.flag())?,
            tries: record.or("tries", 0, |field| field.whole(0, 1_000_000))? as u32,
            run: run.transpose()?,
        })
    }

    /// Returns whether the built-in step `name` can be verified by replay. Predictions and
    /// selections cannot.
    #[must_use]
    pub fn is_checked(&self, name: &str) -> bool {
        library::step(name).is_some_and(|step| step.goal().is_some())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_first_answer_counts_and_a_goal_is_reached_for_good() {
        let mut progress = Progress::default();
        progress.record_answer("a.2", 2, false);
        progress.record_answer("a.2", 0, true);
        let record = progress.steps.get("a.2").unwrap();
        assert_eq!(
            (record.first, record.right, record.tries),
            (Some(2), false, 2)
        );
        progress.record_attempt("a.5", true, Some("1.abc".into()));
        progress.record_attempt("a.5", false, None);
        let record = progress.steps.get("a.5").unwrap();
        assert!(record.right && record.run.as_deref() == Some("1.abc"));
        progress
            .words
            .insert("one-service".into(), "It may lie.".into());
        assert_eq!(Progress::from_value(&progress.to_value()), Ok(progress));
    }

    #[test]
    fn a_word_of_the_course_gives_each_learner_a_seed_of_their_own() {
        let seed = |course: &str, who: &str, step: &str| {
            let progress = Progress {
                course: course.into(),
                who: who.into(),
                ..Progress::default()
            };
            progress.seed(step)
        };
        assert_eq!(seed("", "Ada", "a.1"), None);
        let own = seed("os-26", "Ada", "a.1");
        assert!(own.is_some() && own == seed("os-26", "Ada", "a.1"));
        assert_ne!(own, seed("os-26", "Bob", "a.1"));
        assert_ne!(own, seed("os-26", "Ada", "a.2"));
    }

    #[test]
    fn what_is_no_progress_is_refused_by_its_field() {
        for (document, path) in [
            (json!([]), ""),
            (json!({"who": 3}), "who"),
            (json!({"steps": {"a.1": {"tries": -1}}}), "steps.a.1.tries"),
            (json!({"words": {"a": "x".repeat(5000)}}), "words.a"),
            (json!({"stars": 3}), "stars"),
        ] {
            let problem = Progress::from_value(&document).unwrap_err();
            assert_eq!(problem.path, path, "{problem}");
        }
    }
}
