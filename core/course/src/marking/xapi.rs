//! Exports a learner's progress as Experience API statements (ADL, xAPI 1.0.3).
//!
//! Each attempted step becomes one statement with the verb "answered", which a learning record
//! store can receive. A [`Reporter`] derives each statement's identifier from its content, so
//! sending the same answer again creates no duplicate.

use crate::assignment::Learner;
use crate::lesson::{Figures, Lesson, Prose, Step, Task};
use crate::progress::{Progress, Record};
use percent_encoding::{AsciiSet, NON_ALPHANUMERIC, utf8_percent_encode};
use serde_json::{Value, json};
use sha1::{Digest, Sha1};
use uuid::{Builder, Uuid};

const ANSWERED: &str = "http://adlnet.gov/expapi/verbs/answered";
const INTERACTION: &str = "http://adlnet.gov/expapi/activities/cmi.interaction";
/// The prefix of an activity's identifier, which the step's name follows.
const ACTIVITY: &str = "urn:quorumscope:step:";
/// The characters of a step's name that are percent-encoded in an activity's identifier.
const RESERVED: &AsciiSet = &NON_ALPHANUMERIC.remove(b'-').remove(b'.').remove(b'_');
/// The xAPI account `homePage` to use when the app has no web address (a reserved domain, RFC
/// 2606).
const NO_SITE: &str = "https://quorumscope.invalid/";

/// Makes statements that a learning record store can receive more than once.
///
/// An activity is identified by its step's name, and a statement by its actor, activity and answer.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Reporter {
    site: String,
    anonymous: String,
}

impl Reporter {
    /// Creates a reporter. `home` is the page's URL on the web, if it has one. `anonymous` is the
    /// account name for a learner who gave no name, and must differ between learners.
    #[must_use]
    pub fn new(home: Option<&str>, anonymous: &str) -> Self {
        Self {
            site: home.map_or(NO_SITE, site).into(),
            anonymous: anonymous.into(),
        }
    }

    /// Returns the statement about the lesson's step at `index`, if that step was attempted.
    /// `timestamp` is the time of the answer in ISO 8601, if it is known.
    #[must_use]
    pub fn statement(
        &self,
        progress: &Progress,
        lesson: &Lesson,
        index: usize,
        timestamp: Option<&str>,
    ) -> Option<Value> {
        let mut statement = lesson_statement(progress, lesson, index, &self.site)?;
        let step = lesson.steps.get(index)?;
        let Learner { name, id } = Learner::of(&progress.who);
        let account = [&id, &name].into_iter().find(|field| !field.is_empty());
        statement["actor"]["account"]["name"] = json!(account.unwrap_or(&self.anonymous));
        if !name.is_empty() {
            statement["actor"]["name"] = name.into();
        }
        let activity = format!("{ACTIVITY}{}", utf8_percent_encode(&step.name, RESERVED));
        // A question reports only its first answer, so a further try must not change the
        // statement's identifier.
        let is_question = step.task.is_question();
        let record = progress.steps.get(&step.name).filter(|_| !is_question);
        let attempt = record.map(|record| (record.tries, &record.run));
        let content = json!([statement["actor"], activity, statement["result"], attempt]);
        statement["id"] = uuid(&content.to_string()).to_string().into();
        statement["object"]["id"] = activity.into();
        if let Some(timestamp) = timestamp {
            statement["timestamp"] = timestamp.into();
        }
        Some(statement)
    }
}

/// Returns the name-based UUID of a text (RFC 4122, version 5).
fn uuid(name: &str) -> Uuid {
    let hash = Sha1::new().chain_update(Uuid::NAMESPACE_URL.as_bytes());
    let hash = hash.chain_update(name).finalize();
    Builder::from_sha1_bytes(std::array::from_fn(|index| hash[index])).into_uuid()
}

/// Returns the folder of a page's URL, without the `v/1.2.3/` of a pinned version.
fn site(home: &str) -> &str {
    let folder = match home.rsplit_once('/') {
        Some((_, file)) if file.ends_with(".html") => &home[..home.len() - file.len()],
        _ => home,
    };
    let is_version = |rest: &str| {
        let version = rest.trim_end_matches('/');
        version.starts_with(|c: char| c.is_ascii_digit()) && !version.contains('/')
    };
    match folder.rsplit_once("/v/") {
        Some((root, rest)) if is_version(rest) => &folder[..=root.len()],
        _ => folder,
    }
}

/// Returns the statement about the lesson's step at `index`, if that step was attempted. The
/// activity is identified by the step's address under `home`.
#[must_use]
pub fn lesson_statement(
    progress: &Progress,
    lesson: &Lesson,
    index: usize,
    home: &str,
) -> Option<Value> {
    let step = lesson.steps.get(index)?;
    let record = progress.steps.get(&step.name)?;
    Some(about(progress, record, lesson, step, index, home))
}

/// Builds the statement for a step's record, with the type of interaction and the response that
/// suit its task.
fn about(
    progress: &Progress,
    record: &Record,
    lesson: &Lesson,
    step: &Step,
    index: usize,
    home: &str,
) -> Value {
    let who = Some(&*progress.who).filter(|who| !who.is_empty());
    let language = lesson.language.as_deref().unwrap_or("en");
    let text = |prose: &Prose| json!({ language: prose.plain(&Figures::default()) });
    let mut definition = json!({ "type": INTERACTION, "name": { language: lesson.title },
        "description": text(&step.question), "interactionType": "other" });
    let mut result = if step.withheld {
        json!({})
    } else {
        json!({ "success": record.right })
    };
    let typed = progress.typed(&step.name);
    match (&step.task, record.first) {
        (Task::Choice(options), Some(first)) => {
            // The options are identified by the letters a, b, c and so on.
            let choices = ('a'..).zip(options);
            let choices =
                choices.map(|(id, option)| json!({ "id": id, "description": text(&option.text) }));
            definition["choices"] = choices.collect();
            definition["interactionType"] = "choice".into();
            result["response"] = json!(('a'..).nth(first.into()));
        }
        (Task::Number(number), _) => {
            definition["interactionType"] = "numeric".into();
            if let Some(value) = number.readings(typed.unwrap_or_default()).first() {
                result["response"] = value.to_string().into();
            }
        }
        (Task::Accusation(_), _) => {
            definition["interactionType"] = "fill-in".into();
            result["response"] = typed.unwrap_or_default().into();
        }
        (Task::OwnWords, _) => {
            definition["interactionType"] = "long-fill-in".into();
            result = json!({ "response": typed.unwrap_or_default() });
        }
        _ => {}
    }
    json!({
        "actor": { "objectType": "Agent",
            "account": { "homePage": home, "name": who.unwrap_or("anonymous") } },
        "verb": { "id": ANSWERED, "display": { "en": "answered" } },
        "object": { "objectType": "Activity", "definition": definition,
            "id": format!("{home}?chapter={}&step={}", lesson.id, index + 1) },
        "result": result,
    })
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::library;

    #[test]
    fn pinned_versions_and_file_names_are_one_site() {
        for page in ["", "index.html", "v/0.6.0/", "v/1.0.0/quorumscope.html"] {
            let home = format!("https://q.example/q/{page}");
            assert_eq!(site(&home), "https://q.example/q/");
        }
        assert_eq!(site("https://q.example/v/ds/"), "https://q.example/v/ds/");
    }

    #[test]
    fn a_statement_keeps_its_id_until_the_answer_or_the_learner_changes() {
        let mut lesson = library::chapter("one-service").unwrap();
        let name = lesson.steps[4].name.clone();
        let mut progress = Progress::default();
        progress.record_attempt(&name, false, None);
        let id = |progress: &Progress, lesson: &Lesson, index, anonymous| {
            let said = Reporter::new(None, anonymous).statement(progress, lesson, index, None);
            said.unwrap()["id"].clone()
        };
        let first = id(&progress, &lesson, 4, "a");
        assert_ne!(first, id(&progress, &lesson, 4, "b"));
        lesson.steps.swap(0, 4);
        assert_eq!(first, id(&progress, &lesson, 0, "a"));
        progress.record_attempt(&name, false, None);
        assert_ne!(first, id(&progress, &lesson, 0, "a"));
    }

    #[test]
    fn a_statement_says_who_answered_what_and_how() {
        let mut progress = Progress::default();
        let lesson = library::chapter("one-service").unwrap();
        progress.record_answer("one-service.messages", 2, false);
        progress.record_attempt("one-service.links", true, None);
        let said = (0..lesson.steps.len())
            .filter_map(|index| lesson_statement(&progress, &lesson, index, "https://q.example/"));
        let said = Vec::from_iter(said);
        assert_eq!(said.len(), 2);
        assert_eq!(
            said[0]["result"],
            json!({ "success": false, "response": "c" })
        );
        assert_eq!(said[0]["object"]["definition"]["choices"][0]["id"], "a");
        assert_eq!(said[0]["actor"]["account"]["name"], "anonymous");
        let id = "https://q.example/?chapter=one-service&step=6";
        assert_eq!(said[1]["object"]["id"], id);
        assert_eq!(said[1]["object"]["definition"]["interactionType"], "other");
    }
}
