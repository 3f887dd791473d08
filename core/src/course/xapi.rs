//! Exports a learner's progress as Experience API statements (ADL, xAPI 1.0.3).

use super::Task;
use super::chapters::{LISTED, whole};
use super::progress::Progress;
use serde_json::{Value, json};

const ANSWERED: &str = "http://adlnet.gov/expapi/verbs/answered";
const INTERACTION: &str = "http://adlnet.gov/expapi/activities/cmi.interaction";
/// The identifiers of a question's answers, by index.
const LETTERS: [&str; 3] = ["a", "b", "c"];

/// The statement about one step, if it was attempted; `home` is the URL of the page.
#[must_use]
pub fn statement(progress: &Progress, chapter: usize, at: usize, home: &str) -> Option<Value> {
    let record = progress.of(chapter, at)?;
    let one = whole(chapter)?;
    let step = one.steps.get(at)?;
    let who = Some(&*progress.who).filter(|who| !who.is_empty());
    let mut definition = json!({ "type": INTERACTION, "name": { "en": one.title },
        "description": { "en": step.asks }, "interactionType": "other" });
    let mut result = json!({ "success": record.right });
    if let (Task::Predict { answers, .. }, Some(first)) = (step.task, record.first) {
        let choices = LETTERS.iter().zip(answers);
        let choices =
            choices.map(|(id, (says, _))| json!({ "id": id, "description": { "en": says } }));
        definition["choices"] = choices.collect();
        definition["interactionType"] = "choice".into();
        result["response"] = LETTERS.get(usize::from(first)).copied().into();
    }
    Some(json!({
        "actor": { "objectType": "Agent",
            "account": { "homePage": home, "name": who.unwrap_or("anonymous") } },
        "verb": { "id": ANSWERED, "display": { "en": "answered" } },
        "object": { "objectType": "Activity", "definition": definition,
            "id": format!("{home}?chapter={}&step={}", one.name, at + 1) },
        "result": result,
    }))
}

/// A statement for each attempted step of the loaded chapters, in course order.
#[must_use]
pub fn statements(progress: &Progress, home: &str) -> Vec<Value> {
    let all = LISTED.iter().enumerate();
    let steps = all.flat_map(|(chapter, one)| (0..one.steps).map(move |at| (chapter, at)));
    steps
        .filter_map(|(chapter, at)| statement(progress, chapter, at, home))
        .collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_statement_says_who_answered_what_and_how() {
        let mut progress = Progress::default();
        progress.answer(0, 1, 2, false);
        progress.attempt(0, 4, true, None);
        let said = statements(&progress, "https://q.example/");
        assert_eq!(said.len(), 2);
        assert_eq!(
            said[0]["result"],
            json!({ "success": false, "response": "c" })
        );
        assert_eq!(said[0]["object"]["definition"]["choices"][0]["id"], "a");
        assert_eq!(said[0]["actor"]["account"]["name"], "anonymous");
        let id = "https://q.example/?chapter=one-service&step=5";
        assert_eq!(said[1]["object"]["id"], id);
        assert_eq!(said[1]["object"]["definition"]["interactionType"], "other");
    }
}
