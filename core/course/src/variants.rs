//! Gives each student of a class their own variant of a lesson, and builds the instructor's table
//! of links and answers.
//!
//! A student's personal link carries the course keyword and the student's identity, which together
//! decide their seeds. [`Variants`] evaluates each question with those seeds to find the student's
//! right answers. A question without personal seeds is evaluated only once.

use super::assignment::{KEYWORD, Learner};
use super::curriculum::Entry;
use super::gradebook::sheets;
use super::intake::ListedStudent;
use super::lesson::{Accusation, Evaluation, Number, Step, Task, Tolerance};
use super::progress::Progress;
use percent_encoding::{NON_ALPHANUMERIC, utf8_percent_encode};
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::t;
use quorumscope_export::source::SourceError;
use std::collections::BTreeMap;
use std::rc::Rc;

/// The maximum number of correct events that the key describes for one question.
const MAX_EVENTS: usize = 3;

/// Returns `link` with a parameter added to its query. An empty value adds nothing.
///
/// All punctuation is encoded, because mail programs take it for the end of a link.
#[must_use]
pub fn with_parameter(link: &str, name: &str, value: &str) -> String {
    if value.is_empty() {
        return link.into();
    }
    let (address, fragment) = link.split_at(link.find('#').unwrap_or(link.len()));
    let separator = if !address.contains('?') {
        "?"
    } else if address.ends_with(['?', '&']) {
        ""
    } else {
        "&"
    };
    let value = utf8_percent_encode(value, NON_ALPHANUMERIC);
    format!("{address}{separator}{name}={value}{fragment}")
}

/// The table of a class's links and answers, which is filled one student at a time.
#[derive(Clone, Debug)]
pub struct Variants {
    link: String,
    keyword: String,
    questions: Vec<KeyColumn>,
    /// Each student, with the cells of their answers.
    rows: Vec<(ListedStudent, Vec<String>)>,
}

impl Variants {
    /// Starts an empty table. `link` opens the lessons, and the answer key covers the questions of
    /// `keyed`.
    #[must_use]
    pub fn new(link: &str, keyword: &str, keyed: &[Entry]) -> Self {
        let steps = keyed.iter().flat_map(|entry| &entry.lesson.steps);
        let has_answer =
            |step: &&Rc<Step>| step.task.is_question() || matches!(step.task, Task::Point(_));
        Self {
            link: link.into(),
            keyword: keyword.trim().into(),
            questions: steps.filter(has_answer).map(KeyColumn::new).collect(),
            rows: Vec::new(),
        }
    }

    /// Returns a student's personal link.
    #[must_use]
    pub fn link(&self, learner: &Learner) -> String {
        learner.add_to_link(&with_parameter(&self.link, KEYWORD, &self.keyword))
    }

    /// Adds a student and computes their answers. Returns each step that has no answer, with the
    /// cause.
    pub fn add(&mut self, student: ListedStudent) -> Vec<(String, SourceError)> {
        let progress = Progress {
            who: student.learner.who(),
            course: self.keyword.clone(),
            ..Progress::default()
        };
        let mut cells = Vec::new();
        let mut failures = Vec::new();
        for question in &mut self.questions {
            let step = Rc::clone(&question.step);
            match question.answer_for(progress.seed(&step.name)) {
                Ok(answer) => cells.push(answer),
                Err(error) => {
                    failures.push((step.name.clone(), error));
                    cells.push(String::new());
                }
            }
            if let Task::Number(number) = &step.task {
                cells.extend([tolerance(number), number.unit.clone()]);
            }
        }
        self.rows.push((student, cells));
        failures
    }

    /// Writes CSV with a row for each student: the id, the name, the mail address if any student
    /// has one, the link and the answers.
    #[must_use]
    pub fn csv(&self) -> String {
        let has_mail = self
            .rows
            .iter()
            .any(|(student, _)| !student.mail.is_empty());
        let start = |id: &str, name: &str, mail: &str, link: &str| -> Vec<String> {
            let cells = [Some(id), Some(name), has_mail.then_some(mail), Some(link)];
            cells.into_iter().flatten().map(String::from).collect()
        };
        let mut head = start("id", "name", "email", "link");
        for KeyColumn { step, .. } in &self.questions {
            head.push(step.name.clone());
            if matches!(step.task, Task::Number(_)) {
                head.extend(["tolerance", "unit"].map(|column| format!("{} {column}", step.name)));
            }
        }
        let mut rows = vec![head];
        for (ListedStudent { learner, mail }, answers) in &self.rows {
            let mut row = start(&learner.id, &learner.name, mail, &self.link(learner));
            row.extend_from_slice(answers);
            rows.push(row);
        }
        sheets::write(&rows)
    }
}

/// A column of the answer key: one question, with the work that all students share.
#[derive(Clone, Debug)]
struct KeyColumn {
    step: Rc<Step>,
    /// The scenarios before they get a student's seed.
    scenarios: Result<Vec<Scenario>, SourceError>,
    /// The answers so far, or why there is none, by the seed of their runs. A step without personal
    /// seeds has only the entry `None`.
    answers: BTreeMap<Option<u64>, Result<String, SourceError>>,
}

impl KeyColumn {
    fn new(step: &Rc<Step>) -> Self {
        Self {
            step: Rc::clone(step),
            scenarios: step.written_scenarios(),
            answers: BTreeMap::new(),
        }
    }

    /// Returns the right answer for the student with this seed, and caches it.
    fn answer_for(&mut self, seed: Option<u64>) -> Result<String, SourceError> {
        let seed = seed.filter(|_| self.step.has_personal_seed());
        let compute = || {
            let scenarios = self.step.with_seed(self.scenarios.clone()?, seed)?;
            answer(&self.step, &scenarios)
        };
        self.answers.entry(seed).or_insert_with(compute).clone()
    }
}

/// Evaluates a question with these scenarios, and returns its right answer as text.
fn answer(step: &Rc<Step>, scenarios: &[Scenario]) -> Result<String, SourceError> {
    let mut evaluation = Evaluation::new(step, scenarios);
    let mut outcome = evaluation.finish()?;
    let answer = match &step.task {
        Task::Number(number) => outcome.number.map(|value| written(number, value)),
        Task::Choice(options) => step.correct_option(Some(&outcome)).map(|index| {
            let text = options[index].text.plain(&outcome.figures);
            format!("({}) {text}", index + 1)
        }),
        Task::Point(point) if !outcome.accepted.is_empty() => {
            let mut events = evaluation.query(point.accepted.text())?;
            events.truncate(MAX_EVENTS);
            let more = outcome.accepted.len().saturating_sub(MAX_EVENTS);
            events.extend((more > 0).then(|| t!("and {more} more", more)));
            Some(events.join(" | "))
        }
        Task::Accusation(_) => outcome
            .ruling
            .as_ref()
            .map(|ruling| Accusation::written(&ruling.culprits)),
        _ => None,
    };
    let no_value = || step.at.refuse(t!("the run has no such event or value"));
    answer.ok_or_else(|| outcome.missing.pop().unwrap_or_else(no_value))
}

/// Formats a number with up to two decimals, or with as many more as the question needs to accept
/// it.
///
/// Exactly three decimals are avoided, because a spreadsheet may take them for a group of
/// thousands.
fn written(number: &Number, value: f64) -> String {
    let rounded = |decimals: usize| {
        let text = format!("{value:.decimals$}");
        (text.parse::<f64>().unwrap_or(value) + 0.0).to_string()
    };
    let mut texts = [2, 4, 6, 9].into_iter().map(rounded);
    let text = texts.find(|text| number.accepts(text, value));
    let text = text.unwrap_or_else(|| value.to_string());
    match text.split_once('.') {
        Some((_, decimals)) if decimals.len() == 3 => text + "0",
        _ => text,
    }
}

fn tolerance(number: &Number) -> String {
    match number.tolerance {
        Tolerance::Absolute(margin) => margin.to_string(),
        Tolerance::Percent(percent) => format!("{percent}%"),
    }
}
