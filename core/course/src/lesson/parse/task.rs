//! Reads a step's task block: the type of task, the claims, and what the step shows.
//!
//! The type of task is not named, but follows from what the step contains. A list of options makes
//! a multiple-choice question. Otherwise one of the fields `answer`, `point`, `witnesses` and
//! `goal` decides, and a step with none of them is only read.
//!
//! Each function takes the fields that it understands out of the block. Any field that is left at
//! the end does not apply to the task, and is reported as an error.

use super::{StepBlocks, screen};
use crate::glossary;
use crate::lesson::exhibit::ExhibitQuery;
use crate::lesson::goal::{Allowed, Test};
use crate::lesson::markdown::Heading;
use crate::lesson::{
    Accusation, Choice, Goal, Number, Plot, Point, Prose, Query, Run, Score, Step, Task, Tolerance,
    View,
};
use quorumscope_engine::base::json::{clipped, quoted, unknown};
use quorumscope_engine::fault::actions;
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::scenario::top_level::{self, Purpose};
use quorumscope_engine::{t, text};
use quorumscope_export::source::{Fragment, Position, SourceError};

/// The maximum number of options. Saved progress holds the index of an option in one digit.
const MAX_OPTIONS: usize = 10;
/// The maximum number of claims, conditions or named figures in a step.
const MAX_QUERIES: usize = 30;
const MAX_PLACEHOLDERS: usize = 100;
/// The maximum number of `show` entries; more would not fit below the simulation view.
const MAX_EXHIBITS: usize = 4;
/// The default and the maximum number of runs in a lab's search.
const SEARCH_RUNS: u32 = 64;
const MAX_SEARCH_RUNS: u32 = 2000;

/// All fields of a task block. The fields that any step may have come first, followed by those of a
/// number, a selection, an accusation, a goal and the plain layout.
const FIELDS: [&str; 39] = [
    "start",
    "stop",
    "evidence",
    "show",
    "plot",
    "terms",
    "start_view",
    "view",
    "through",
    "seeds",
    "figures",
    "claims",
    "withheld",
    "answer",
    "tolerance",
    "unit",
    "point",
    "hint",
    "witnesses",
    "cases",
    "goal",
    "allow",
    "max_faults",
    "test",
    "test_at_ms",
    "search",
    "pauses",
    "given",
    "solution",
    "score",
    "stars",
    "counts",
    "layout",
    "choices",
    "results",
    "cards",
    "prompt",
    "required",
    "next",
];

/// Builds a step from its heading and its sorted blocks. `name` is the step's name in progress.
pub(super) fn step(
    name: String,
    heading: &Heading,
    at: Position,
    parts: StepBlocks,
) -> Result<Step, SourceError> {
    let mut fields = parts
        .task
        .map_or_else(|| Fragment::fields("", at.line), Ok)?;
    fields.only(&FIELDS)?;
    let seeds = seeds(fields.take("seeds"), &parts.runs)?;
    let varies = seeds == "personal";
    let withheld = fields.take("withheld");
    let conditions = match &parts.options {
        Some((at, options)) if varies && withheld.is_none() => {
            conditions(*at, options, fields.take("answer"))?
        }
        _ => Vec::new(),
    };
    let through = fields
        .take("through")
        .map(|field| field.whole(u16::MAX.into()));
    let mut step = Step {
        name,
        title: heading.title(),
        heading: heading.with_formulas(),
        at,
        question: parts.question,
        explanation: parts.explanation.unwrap_or_default(),
        withheld: withheld.is_some(),
        task: match &withheld {
            Some(kind) => task_without_key(kind, &mut fields, parts.options, parts.runs.first())?,
            None => task(&mut fields, parts.options, parts.runs.first())?,
        },
        plot: plot(fields.take("plot"), parts.runs.first())?,
        runs: parts.runs,
        runs_from: parts.runs_from,
        secrets: Vec::new(),
        start_view: view(fields.take("start_view"))?,
        view: view(fields.take("view"))?,
        through: through.transpose()?.map(|node| NodeId(node as u16)),
        fixed_seed: seeds == "fixed",
        varies,
        conditions,
        start: fields.take("start").as_ref().map(query).transpose()?,
        stop: fields.take("stop").as_ref().map(query).transpose()?,
        evidence: fields.take("evidence").as_ref().map(query).transpose()?,
        exhibits: exhibits(fields.take("show"))?,
        terms: items(fields.take("terms"))
            .iter()
            .map(term)
            .collect::<Result<_, _>>()?,
        figures: figures(fields.take("figures"))?,
        claims: queries(fields.take("claims"))?,
        screen: None,
        precomputed: Vec::new(),
    };
    step.screen = screen::screen(&mut fields, &step)?;
    // A lab tests every program with the same seeds.
    step.fixed_seed |= step.is_lab();
    withhold_services(&mut step);
    check_seeds(&step)?;
    check_rest(step, fields)
}

/// Rejects a step with fields that its task has not read, or with too many placeholders.
fn check_rest(step: Step, fields: Fragment) -> Result<Step, SourceError> {
    if let Some((field, value)) = fields.into_fields().first() {
        let task = step.task.name();
        return Err(value.refuse(t!(
            "\"{field}\" does not apply to this step, whose task is \"{task}\"",
            field,
            task
        )));
    }
    let placeholders = step.prose().into_iter().flat_map(Prose::placeholders);
    if placeholders.count() > MAX_PLACEHOLDERS {
        return Err(step.at.refuse(t!(
            "a step has at most {most} placeholders",
            most = MAX_PLACEHOLDERS
        )));
    }
    Ok(step)
}

/// Turns Maelstrom's services off in a lab that does not allow them, because they would solve most
/// tasks.
fn withhold_services(step: &mut Step) {
    if let Task::Goal(goal) = &mut step.task
        && goal.is_lab
        && !goal.allowed.contains(&Allowed::Services)
    {
        for run in step.runs.iter_mut().chain(&mut goal.solution) {
            run.lacks_services = true;
        }
    }
}

/// Rejects a step whose `seeds` do not suit its task.
fn check_seeds(step: &Step) -> Result<(), SourceError> {
    let has_cases = step
        .accusation()
        .is_some_and(|accusation| accusation.case_count() > 1);
    let refusal = if step.varies && step.is_lab() {
        t!("a lab tests every program with the same seeds")
    } else if !step.varies && has_cases {
        t!("\"cases\" are dealt to students by their seeds: add \"seeds: personal\"")
    } else {
        return Ok(());
    };
    Err(step.at.refuse(refusal))
}

/// Reads the field `seeds`, which is `any` (the default), `fixed` or `personal`.
fn seeds(field: Option<Fragment>, runs: &[Run]) -> Result<&'static str, SourceError> {
    let Some(field) = field else {
        return Ok("any");
    };
    match field.name(&["any", "fixed", "personal"])? {
        "personal" if runs.is_empty() => {
            Err(field.refuse(t!("this task needs a run: add a run block to the step")))
        }
        name => Ok(name),
    }
}

/// Parses `answer` as one condition per option; the option whose condition holds in a run is
/// correct.
fn conditions(
    at: Position,
    options: &[Choice],
    answer: Option<Fragment>,
) -> Result<Vec<Query>, SourceError> {
    let at = answer.as_ref().map_or(at, Fragment::at);
    let conditions = queries(answer)?;
    if conditions.len() == options.len() {
        Ok(conditions)
    } else {
        Err(at.refuse(t!(
            "with personal seeds, \"answer\" must list one condition for each of the {count} options",
            count = options.len()
        )))
    }
}

/// Determines the step's type of task, and takes the fields that belong to it. `run` is the step's
/// first run.
fn task(
    fields: &mut Fragment,
    options: Option<(Position, Vec<Choice>)>,
    run: Option<&Run>,
) -> Result<Task, SourceError> {
    if let Some((at, options)) = options {
        return choice(at, options, 1);
    }
    if let Some(answer) = fields.take("answer") {
        return Ok(if answer.name(&["own-words"]).is_ok() {
            Task::OwnWords
        } else {
            Task::Number(Number {
                answer: query(&answer)?,
                tolerance: tolerance(fields.take("tolerance"))?,
                unit: text(fields.take("unit"))?,
            })
        });
    }
    let needs_run = |field: &Fragment| {
        run.ok_or_else(|| field.refuse(t!("this task needs a run: add a run block to the step")))
    };
    if let Some(point) = fields.take("point") {
        needs_run(&point)?;
        return Ok(Task::Point(Point {
            accepted: query(&point)?,
            hint: text(fields.take("hint"))?,
        }));
    }
    if let Some(witnesses) = fields.take("witnesses") {
        let run = needs_run(&witnesses)?;
        return Accusation::parse(witnesses, fields.take("cases"), run).map(Task::Accusation);
    }
    match fields.take("goal") {
        Some(conditions) => {
            let run = needs_run(&conditions)?;
            Ok(Task::Goal(Box::new(goal(conditions, fields, run)?)))
        }
        None => Ok(Task::Read),
    }
}

/// Parses a question whose answer key was removed. `kind` is the field `withheld`, which names the
/// type of task. The answer is a dummy query that is never evaluated.
fn task_without_key(
    kind: &Fragment,
    fields: &mut Fragment,
    options: Option<(Position, Vec<Choice>)>,
    run: Option<&Run>,
) -> Result<Task, SourceError> {
    let unused = Query::parse("0", kind.at())?;
    match (
        kind.name(&["choice", "number", "point", "accusation"])?,
        options,
    ) {
        ("accusation", None) => match task(fields, None, run)? {
            task @ Task::Accusation(_) => Ok(task),
            _ => Err(kind.refuse(t!("an accusation needs \"witnesses\""))),
        },
        ("number", None) => Ok(Task::Number(Number {
            answer: unused,
            tolerance: Tolerance::Absolute(0.0),
            unit: text(fields.take("unit"))?,
        })),
        ("point", None) => Ok(Task::Point(Point {
            accepted: unused,
            hint: String::new(),
        })),
        (_, options) => choice(
            kind.at(),
            options.map(|option| option.1).unwrap_or_default(),
            0,
        ),
    }
}

/// Builds a multiple-choice task. `correct` is the number of options that must be marked: one, or
/// none if the key is withheld.
fn choice(at: Position, options: Vec<Choice>, correct: usize) -> Result<Task, SourceError> {
    if !(2..=MAX_OPTIONS).contains(&options.len()) {
        return Err(at.refuse(t!(
            "a question has from 2 to {most} options",
            most = MAX_OPTIONS
        )));
    }
    if let Some(empty) = options.iter().find(|option| option.text.is_empty()) {
        return Err(empty.at.refuse(t!("this option has no text")));
    }
    match options.iter().filter(|option| option.correct).count() {
        count if count == correct => Ok(Task::Choice(options)),
        _ if correct == 0 => Err(at.refuse(t!("a withheld question has no marked option"))),
        _ => Err(at.refuse(t!("mark exactly one option as correct, with \"- [x] \""))),
    }
}

/// Reads a goal. `conditions` is the field `goal`, and `run` is the run that the solution changes.
fn goal(conditions: Fragment, fields: &mut Fragment, run: &Run) -> Result<Goal, SourceError> {
    let at = conditions.at();
    let conditions = queries(Some(conditions))?;
    if conditions.is_empty() {
        return Err(at.refuse(t!("a goal needs at least one condition")));
    }
    let mut tests = Vec::new();
    for item in items(fields.take("test")) {
        let name = item.name(&Test::ALL.map(|(name, _)| name))?;
        let test = Test::ALL.iter().filter(|(known, _)| *known == name);
        // A test that is named twice is added only once.
        tests.extend(
            test.map(|(_, test)| *test)
                .find(|test| !tests.contains(test)),
        );
    }
    let allowed: Vec<Allowed> = match fields.take("allow") {
        Some(list) => {
            let allowed = list.into_items().into_iter().map(|item| allowed(&item));
            allowed
                .filter_map(Result::transpose)
                .collect::<Result<_, _>>()?
        }
        // By default the learner adds faults, or changes the settings if test runs supply the
        // faults.
        None if tests.is_empty() => vec![Allowed::Faults],
        None => vec![Allowed::Settings],
    };
    let mut whole = |key| {
        fields
            .take(key)
            .map(|field| field.whole(u32::MAX))
            .transpose()
    };
    let max_faults = whole("max_faults")?;
    let test_at_ms = whole("test_at_ms")?;
    let is_lab = allowed.contains(&Allowed::Code);
    let has_services = allowed.contains(&Allowed::Services);
    if has_services && !is_lab {
        return Err(at.refuse(t!("only a lab can allow services: add \"code\"")));
    }
    // A lab allows only `code` and `services`, and has no tests or limits for faults.
    if is_lab
        && (allowed.len() > 1 + usize::from(has_services)
            || !tests.is_empty()
            || max_faults.or(test_at_ms).is_some())
    {
        return Err(at.refuse(t!(
            "in a lab only the program changes, and the tests are the step's runs"
        )));
    }
    let (search_runs, given) = if is_lab {
        lab(fields, &conditions)?
    } else {
        (0, Vec::new())
    };
    let pauses = is_lab.then(|| fields.take("pauses")).flatten();
    let pauses = pauses.map(|field| field.name(&["true", "false"]));
    let solution = fields.take("solution").map(Fragment::object).transpose()?;
    Ok(Goal {
        max_faults,
        score: fields
            .take("score")
            .map(|count| score(&count, fields))
            .transpose()?,
        hint: text(fields.take("hint"))?,
        is_lab,
        search_runs,
        searches_pauses: pauses.transpose()? == Some("true"),
        given,
        conditions,
        allowed,
        tests,
        test_at_ms: test_at_ms.unwrap_or(0),
        solution: solution.map(|changes| run.changed(changes)),
    })
}

/// Returns the number of runs in a lab's search, and the lab's given files. The search fails a
/// program at any violation, so a lab whose goal is a violation has no search by default.
fn lab(fields: &mut Fragment, conditions: &[Query]) -> Result<(u32, Vec<String>), SourceError> {
    let runs = match fields.take("search") {
        Some(runs) => runs.whole(MAX_SEARCH_RUNS)?,
        None if conditions
            .iter()
            .any(|condition| condition.needed_violation().is_some()) =>
        {
            0
        }
        None => SEARCH_RUNS,
    };
    let given = items(fields.take("given")).into_iter();
    let given = given.map(|name| text(Some(name)));
    Ok((runs, given.collect::<Result<_, _>>()?))
}

/// Reads one entry of `allow`. Returns `None` for `nothing`.
fn allowed(item: &Fragment) -> Result<Option<Allowed>, SourceError> {
    let name = item.text()?;
    let (section, subpath) = name.split_at(name.find('.').unwrap_or(name.len()));
    let field = top_level::find(section).filter(|field| field.purpose == Purpose::SetUp);
    Ok(Some(match (name, field) {
        ("nothing", _) => return Ok(None),
        ("faults", _) => Allowed::Faults,
        ("code", _) => Allowed::Code,
        ("services", _) => Allowed::Services,
        ("script", _) => Allowed::Script,
        ("settings", _) => Allowed::Settings,
        _ if actions::names().any(|action| action == name) => Allowed::Fault(name.into()),
        (_, Some(field)) => Allowed::Field([field.name, subpath].concat()),
        _ => {
            let mut known = vec!["nothing", "faults", "script", "code", "services"];
            let fields = top_level::ALL
                .iter()
                .filter(|field| field.purpose == Purpose::SetUp);
            known.extend(fields.map(|field| field.name));
            known.extend(actions::names());
            return Err(item.refuse(unknown(text!("value"), name, &known)));
        }
    }))
}

/// Reads a goal's scoring rule. `count` is the field `score`, which holds the query to minimise.
fn score(count: &Fragment, fields: &mut Fragment) -> Result<Score, SourceError> {
    let limits = items(fields.take("stars"))
        .into_iter()
        .map(|item| item.whole(u32::MAX));
    let stars = match limits.collect::<Result<Vec<_>, _>>()?[..] {
        [for_three, for_two] if for_three <= for_two => [for_three, for_two],
        _ => {
            return Err(count.refuse(t!(
                "a score needs \"stars\": the highest counts for three and for two stars, the lower one first"
            )));
        }
    };
    let counts = text(fields.take("counts"))?;
    Ok(Score {
        counts: if counts.is_empty() {
            count.text()?.into()
        } else {
            counts
        },
        stars,
        count: query(count)?,
    })
}

/// Reads a tolerance, which is a number or a percentage. Without the field, an answer must be
/// exact.
fn tolerance(field: Option<Fragment>) -> Result<Tolerance, SourceError> {
    let Some(field) = field else {
        return Ok(Tolerance::Absolute(0.0));
    };
    let text = field.text()?;
    let number = text.trim_end_matches('%').trim().parse::<f64>().ok();
    match number.filter(|number| number.is_finite() && *number >= 0.0) {
        Some(percent) if text.ends_with('%') => Ok(Tolerance::Percent(percent)),
        Some(margin) => Ok(Tolerance::Absolute(margin)),
        None => Err(field.refuse(t!(
            "a tolerance is a number such as 0.5, or a percentage such as 5%"
        ))),
    }
}

/// Reads the field `figures`, which gives names to queries.
fn figures(field: Option<Fragment>) -> Result<Vec<(String, Query)>, SourceError> {
    let Some(field) = field else {
        return Ok(Vec::new());
    };
    let figures = limited(field.at(), field.object()?.into_fields())?;
    let figure = |(name, value): (String, Fragment)| Ok((name, query(&value)?));
    figures.into_iter().map(figure).collect()
}

fn exhibits(field: Option<Fragment>) -> Result<Vec<ExhibitQuery>, SourceError> {
    let entries = items(field);
    match entries.get(MAX_EXHIBITS) {
        Some(extra) => Err(extra.refuse(t!(
            "a step shows at most {most} pieces of evidence",
            most = MAX_EXHIBITS
        ))),
        None => entries.into_iter().map(ExhibitQuery::parse).collect(),
    }
}

fn plot(field: Option<Fragment>, run: Option<&Run>) -> Result<Option<Plot>, SourceError> {
    field.map(|field| Plot::parse(field, run)).transpose()
}

fn term(field: &Fragment) -> Result<&'static str, SourceError> {
    let id = field.text()?;
    glossary::find(id).map(|term| term.id).ok_or_else(|| {
        field.refuse(t!(
            "the glossary has no term {name}",
            name = quoted(&clipped(id))
        ))
    })
}

fn queries(field: Option<Fragment>) -> Result<Vec<Query>, SourceError> {
    let Some(field) = field else {
        return Ok(Vec::new());
    };
    limited(field.at(), field.into_items())?
        .iter()
        .map(query)
        .collect()
}

/// Fails if a list has more than [`MAX_QUERIES`] entries.
fn limited<T>(at: Position, list: Vec<T>) -> Result<Vec<T>, SourceError> {
    if list.len() > MAX_QUERIES {
        Err(at.refuse(t!("has more than {most} entries", most = MAX_QUERIES)))
    } else {
        Ok(list)
    }
}

pub(super) fn query(field: &Fragment) -> Result<Query, SourceError> {
    Query::parse(field.text()?, field.at())
}

fn view(field: Option<Fragment>) -> Result<Option<View>, SourceError> {
    let view = |field: Fragment| {
        let name = field.text()?.to_ascii_lowercase();
        let at = field.at();
        Ok(View { name, at })
    };
    field.map(view).transpose()
}

/// Returns the items of an optional list, or no items if the field is missing.
pub(super) fn items(field: Option<Fragment>) -> Vec<Fragment> {
    field.map_or_else(Vec::new, Fragment::into_items)
}

/// Returns the text of an optional field, or an empty text if the field is missing.
pub(super) fn text(field: Option<Fragment>) -> Result<String, SourceError> {
    field.map_or_else(|| Ok(String::new()), |field| field.text().map(String::from))
}
