//! Generates the constant tables of `course::chapters` from the Markdown files.
//!
//! `UPDATE_GOLDENS=1 cargo test --test it course::generate` rewrites them.

use quorumscope_core::course::lesson::{
    Evaluation, Figures, Goal, Lesson, Node, Prose, Step, Tag, Task,
};
use quorumscope_core::course::{finding, library};
use quorumscope_core::engine::scenario::Scenario;
use quorumscope_core::systems::presets;
use std::collections::BTreeMap;
use std::rc::Rc;

const FILE: &str = concat!(
    env!("CARGO_MANIFEST_DIR"),
    "/../core/course/src/chapters/tables.rs"
);
const HEAD: &str = "//! The course as constant tables. Generated from `course/*.md`: do not edit.
//!
//! `UPDATE_GOLDENS=1 cargo test --test it course::generate` rewrites this file.

use super::{Listed, bridge};
use crate::Run::{Named, Written};
use crate::{Chapter, Means, Score, Step, Task};
use quorumscope_engine::model::protocol::NodeId;
";
/// The public modules that are not named after their chapter's identifier.
// Not systems: chapters and their modules.
const MODULES: [(&str, &str); 13] = [
    ("one-service", "service"),
    ("nothing-shared", "clocks"),
    ("out-or-up", "scale"),
    ("always-breaking", "broken"),
    ("near-the-user", "near"),
    ("someone-elses", "cloud"),
    ("many-or-one", "image"),
    ("it-stops", "stops"),
    ("lost-late-cut", "links"),
    ("we-guess", "guesses"),
    ("pbft", "byzantine"),
    ("available-or-reliable", "availability"),
    ("a-team", "team"),
];

fn module(lesson: &Lesson) -> String {
    let known = MODULES.iter().find(|(id, _)| *id == lesson.id);
    known.map_or_else(
        || lesson.id.replace('-', "_"),
        |(_, module)| (*module).into(),
    )
}

fn document(scenario: &Scenario) -> String {
    format!("r#\"{}\"#", scenario.canonical())
}

fn goal(step: &Step, goal: &Goal, name: &str, solution: &Scenario) -> String {
    let score = goal.score.as_ref().map_or("None".into(), |score| {
        let (counts, stars) = (&score.counts, score.stars);
        format!("Some(Score {{ counts: {counts:?}, of: |it| bridge::score({name:?}, it), stars: {stars:?} }})")
    });
    let rest = format!("solved: {}, score: {score}", document(solution));
    let given = &step.scenarios().expect("the runs are valid")[0];
    let plays = given == solution || !goal.allows_faults();
    let by = match (goal.allows_settings(), plays) {
        (true, _) => "SetUp",
        (false, true) => "Play",
        (false, false) => "Faults",
    };
    match goal.is_tested() {
        true => format!(
            "Task::Build {{ trials: |it| bridge::trials({name:?}, it), holds: |it| bridge::holds({name:?}, it), {rest} }}"
        ),
        false => format!(
            "Task::Do {{ reached: |it| bridge::reached({name:?}, it), by: Means::{by}, {rest} }}"
        ),
    }
}

/// A step's start time in the generated tables, capped to precede the event that answers its
/// question.
fn from_ms(step: &Rc<Step>, scenarios: &[Scenario]) -> u64 {
    let mut runs = Evaluation::new(step, scenarios);
    let outcome = runs.finish().expect("the queries are valid");
    let evidence = outcome.evidence.filter(|it| it.run == 0).map(|it| it.at);
    let last = finding::last(runs.worlds()[0], &|event| event.at <= outcome.stop);
    let decided = evidence.or(last.map(|event| event.at)).unwrap_or_default();
    outcome.start.0.min(decided.0.saturating_sub(1)) / 1000
}

/// A step as Rust, if the tables can express its task.
fn step(step: &Rc<Step>, name: &str) -> Option<String> {
    let scenarios = step.scenarios().expect("the runs are valid");
    let solution = step.solution().expect("the solution is valid");
    let solution = solution.as_ref().or(scenarios.first())?;
    let before = Evaluation::new(step, &scenarios)
        .finish()
        .expect("the queries are valid");
    let after = Evaluation::of_attempt(step, solution).and_then(|mut it| it.finish());
    let after = after.expect("the queries are valid");
    let plain = |text: &Prose| text.plain(&before.figures);
    let task = match &step.task {
        Task::Choice(options) if options.len() == 3 => {
            let answers = options.iter().map(|it| {
                (
                    plain(&it.text),
                    if it.correct {
                        String::new()
                    } else {
                        plain(&it.reply)
                    },
                )
            });
            let answers: Vec<_> = answers.collect();
            format!(
                "Task::Predict {{ answers: {answers:?}, right: |it| bridge::right({name:?}, it), decides: |it| bridge::decides({name:?}, it) }}"
            )
        }
        Task::Point(point) => format!(
            "Task::Point {{ hint: {:?}, fits: |it, event| bridge::fits({name:?}, it, event) }}",
            point.hint
        ),
        Task::Goal(task) => goal(step, task, name, solution),
        _ => return None,
    };
    let runs = step.runs.iter().zip(&scenarios).map(|(run, scenario)| {
        let preset = run.preset().and_then(presets::find);
        let preset = preset.filter(|preset| preset.scenario() == *scenario);
        preset.map_or_else(
            || format!("Written({})", document(scenario)),
            |it| format!("Named({:?})", it.name),
        )
    });
    Some(format!(
        "Step {{ runs: &[{}], from_ms: {}, asks: {:?}, why: {:?}, task: {task}, shows: |_| String::new(), own_seed: {}, through: {} }}",
        runs.collect::<Vec<_>>().join(", "),
        from_ms(step, &scenarios),
        plain(&step.question),
        step.explanation.plain(&after.figures),
        step.fixed_seed,
        step.through
            .map_or("None".into(), |node| format!("Some(NodeId({}))", node.0)),
    ))
}

/// The steps of a chapter's table, each with its name and its Rust.
///
/// API users address steps by index, so a step with a numeric identifier keeps its position even if
/// it was removed from the course. The other steps fill the gaps, multiple-choice questions first.
/// Any remaining gaps are closed.
fn placed(lesson: &Lesson) -> Vec<(String, String)> {
    let (retired, prefix) = (super::retired(), format!("{}.", lesson.id));
    let (mut numbered, mut others) = (BTreeMap::new(), Vec::new());
    for one in lesson.steps.iter().chain(&retired.steps) {
        let name = one.name.trim_start_matches("retired.");
        if let Some(id) = name.strip_prefix(&prefix)
            && let Some(source) = step(one, name)
        {
            match id.parse::<usize>() {
                Ok(number) => drop(numbered.insert(number, (name.to_owned(), source))),
                Err(_) => others.push((
                    !matches!(one.task, Task::Choice(_)),
                    (name.to_owned(), source),
                )),
            }
        }
    }
    others.sort_by_key(|(later, _)| *later);
    let mut others = others.into_iter().map(|(_, step)| step);
    let steps = (1..).map_while(|number| numbered.remove(&number).or_else(|| others.next()));
    let mut steps: Vec<_> = steps.collect();
    steps.extend(numbered.into_values());
    steps
}

/// A chapter's module, and the names of the steps in it.
fn chapter(lesson: &Lesson) -> (String, Vec<String>) {
    let plain = |text: &Prose| text.plain(&Figures::default());
    let steps = placed(lesson).into_iter();
    let (names, steps): (Vec<_>, String) = steps
        .map(|(name, it)| (name, format!("        {it},\n")))
        .unzip();
    let points = lesson.key_points.nodes().into_iter();
    let points = points.filter(|node| matches!(node, Node::Element(Tag::Item, _)));
    let recap: Vec<_> = points
        .take(3)
        .map(|it| plain(&Prose(vec![it.clone()])))
        .collect();
    let words = lesson
        .steps
        .iter()
        .find(|it| matches!(it.task, Task::OwnWords));
    let source = format!(
        "\n/// The chapter \"{title}\".\npub mod {module} {{\n    use super::*;\n    /// The chapter.\n    \
         pub const CHAPTER: Chapter = Chapter {{ name: {:?}, title: {title:?}, minutes: {}, covers: &{:?}, story: {:?}, explain: {:?}, recap: {recap:?}, teacher: {:?}, steps: &[\n{steps}    ] }};\n}}\n",
        lesson.id,
        lesson.minutes.unwrap_or(0),
        lesson.topics,
        lesson.summary,
        words.map(|step| plain(&step.question)).unwrap_or_default(),
        plain(&lesson.instructor_notes),
        title = lesson.title,
        module = module(lesson),
    );
    (source, names)
}

fn tables() -> String {
    let (mut modules, mut listed, mut all, mut names) =
        (HEAD.to_owned(), String::new(), Vec::new(), String::new());
    for entry in &library::course().lessons {
        let (lesson, module) = (&entry.lesson, module(&entry.lesson));
        let (source, steps) = chapter(lesson);
        modules += &source;
        listed += &format!(
            "    Listed {{ name: {:?}, title: {:?}, story: {:?}, minutes: {}, steps: {}, file: {module:?} }},\n",
            lesson.id,
            lesson.title,
            lesson.summary,
            lesson.minutes.unwrap_or(0),
            steps.len()
        );
        all.push(format!("&{module}::CHAPTER"));
        names += &format!("    &{steps:?},\n");
    }
    format!(
        "{modules}\n/// The metadata of all chapters, loaded or not.\npub const LISTED: &[Listed] = &[\n{listed}];\n\n\
         /// All chapters with their content.\npub const ALL: &[&Chapter] = &[{}];\n\n\
         pub(super) const STEP_NAMES: &[&[&str]] = &[\n{names}];\n",
        all.join(", "),
    )
}

#[test]
fn the_tables_are_up_to_date() {
    let tables = tables();
    if std::env::var_os("UPDATE_GOLDENS").is_some() {
        std::fs::write(FILE, &tables).unwrap();
    }
    assert!(
        std::fs::read_to_string(FILE).unwrap() == tables,
        "run `UPDATE_GOLDENS=1 cargo test --test it course::generate`"
    );
}

#[test]
fn no_table_is_shorter_than_in_version_0_3_0() {
    for chapter in quorumscope_core::course::chapters::ALL {
        let past_the_end = format!("{}.{}", chapter.name, chapter.steps.len() + 1);
        assert!(!library::was_numbered(&past_the_end), "{past_the_end}");
    }
}
