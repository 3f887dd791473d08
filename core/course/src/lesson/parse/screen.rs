//! Reads the fields of a task block that belong to the plain layout.
//!
//! A step with `layout: plain` is a single screen. The learner picks one of a few `choices`, each
//! of which changes the step's runs. The first of the `results` whose condition holds then selects
//! an item of the explanation.

use super::task::{items, query, text};
use crate::lesson::screen::{self, ButtonRow, Choices, Detail, Ending, MAX_CHOICES, Screen};
use crate::lesson::{Step, Task};
use quorumscope_engine::t;
use quorumscope_export::source::{Fragment, SourceError};
use std::rc::Rc;

/// The maximum number of rows of buttons.
const MAX_ROWS: usize = 2;

/// Takes the layout's fields from a task block, and returns the step's screen. Returns `None` if
/// the block has no `layout`.
pub(super) fn screen(fields: &mut Fragment, step: &Step) -> Result<Option<Screen>, SourceError> {
    let Some(layout) = fields.take("layout") else {
        let layout_fields = ["choices", "results", "cards", "prompt", "next", "required"];
        return match layout_fields.into_iter().find_map(|name| fields.take(name)) {
            Some(field) => Err(field.refuse(t!("this field needs \"layout: plain\""))),
            None => Ok(None),
        };
    };
    let opens_full_page = layout.name(&["plain", "full-page"])? == "full-page";
    if step.runs.is_empty() {
        return Err(layout.refuse(t!("this task needs a run: add a run block to the step")));
    }
    let has_other_features = step.view.is_some()
        || step.start_view.is_some()
        || step.through.is_some()
        || step.plot.is_some()
        || step.evidence.is_some()
        || !step.exhibits.is_empty()
        || !step.terms.is_empty();
    if !matches!(step.task, Task::Read) || step.varies || has_other_features {
        return Err(layout.refuse(t!(
            "this layout shows only a text, its runs and their choices: remove the question, views, terms and measurements"
        )));
    }
    if let Some(placeholder) = step.question.placeholders().find(|_| opens_full_page) {
        let message = t!("the full page shows this text without placeholders");
        return Err(placeholder.query.at().refuse(message));
    }
    let details = items(fields.take("cards")).into_iter().map(|item| {
        Ok(match item.name(&["traitors", "votes", "timer"])? {
            "traitors" => Detail::Traitors,
            "votes" => Detail::Votes,
            _ => Detail::Timer,
        })
    });
    let required = fields
        .take("required")
        .map(|field| field.name(&["true", "false"]));
    let prompt = text(fields.take("prompt"))?;
    let choices = choices(fields.take("choices"), &prompt)?;
    Ok(Some(Screen {
        is_required: required.transpose()? == Some("true"),
        opens_full_page,
        details: details.collect::<Result<_, SourceError>>()?,
        prompt,
        next: text(fields.take("next"))?,
        choices,
        results: results(fields.take("results"), step)?,
    }))
}

/// Reads the field `choices`, which is the word `camps`, a list of choices, or a list of rows that
/// each have their own `choices`.
fn choices(field: Option<Fragment>, prompt: &str) -> Result<Choices, SourceError> {
    if let Some(field) = field.as_ref().filter(|field| !field.is_list()) {
        return field.name(&["camps"]).map(|_| Choices::Camps);
    }
    let listed = few(field)?;
    let Some(first) = listed.first() else {
        return Ok(Choices::Listed(Vec::new()));
    };
    // The entries are rows if the first has its own `choices`. Otherwise they form a single row.
    if first.clone().take("choices").is_none() {
        return Ok(Choices::Listed(vec![row(prompt.into(), listed)?]));
    }
    let rows = at_most(listed, MAX_ROWS)?.into_iter().map(|item| {
        let mut fields = item.object()?;
        fields.only(&["prompt", "choices"])?;
        let listed = few(fields.take("choices"))?;
        if listed.is_empty() {
            Err(fields.refuse(t!("this row needs \"choices\"")))
        } else {
            row(text(fields.take("prompt"))?, listed)
        }
    });
    rows.collect::<Result<_, _>>().map(Choices::Listed)
}

/// Reads a row of buttons. Each entry has a label, and its other fields are changes to the runs.
fn row(prompt: String, listed: Vec<Fragment>) -> Result<ButtonRow, SourceError> {
    let choice = |item: Fragment| {
        let mut changes = item.object()?;
        let label = text(changes.take("label"))?;
        if label.is_empty() {
            Err(changes.refuse(t!("this choice needs a \"label\"")))
        } else {
            Ok((label, Rc::new(changes)))
        }
    };
    let entries = listed.into_iter().map(choice).collect::<Result<_, _>>()?;
    Ok(ButtonRow { prompt, entries })
}

/// Reads a result's `verdicts`: the words for each of the two shown runs, paired with whether
/// `failed` names that run.
fn verdicts(fields: &mut Fragment, step: &Step) -> Result<Vec<(String, bool)>, SourceError> {
    let words = items(fields.take("verdicts"));
    let failed = items(fields.take("failed"));
    if words.is_empty() && failed.is_empty() {
        return Ok(Vec::new());
    }
    let failed = failed
        .iter()
        .map(Fragment::text)
        .collect::<Result<Vec<_>, _>>()?;
    let names = step
        .beside()
        .map(|second| [0, second].map(|index| step.runs[index].name.as_str()));
    let names =
        names.filter(|names| words.len() == 2 && failed.iter().all(|name| names.contains(name)));
    let names = names.ok_or_else(|| fields.refuse(t!(
        "\"verdicts\" needs a text for each of two shown runs, and \"failed\" can name only those runs"
    )))?;
    let verdicts = words.into_iter().zip(names);
    verdicts
        .map(|(verdict, name)| Ok((text(Some(verdict))?, failed.contains(&name))))
        .collect()
}

/// Reads the field `results`, and checks that the explanation is a list with one item for each
/// result.
fn results(field: Option<Fragment>, step: &Step) -> Result<Vec<Ending>, SourceError> {
    let Some(at) = field.as_ref().map(Fragment::at) else {
        return Ok(Vec::new());
    };
    let ending = |item: Fragment| {
        let mut fields = item.object()?;
        fields.only(&["when", "stop", "verdicts", "failed"])?;
        let when = fields.take("when");
        let when = when.ok_or_else(|| fields.refuse(t!("this result needs \"when\"")))?;
        Ok(Ending {
            when: query(&when)?,
            verdicts: verdicts(&mut fields, step)?,
            stop: fields.take("stop").as_ref().map(query).transpose()?,
        })
    };
    let results = few(field)?.into_iter().map(ending);
    let results = results.collect::<Result<Vec<_>, SourceError>>()?;
    if screen::items(&step.explanation).len() == results.len() && step.explanation.0.len() == 1 {
        Ok(results)
    } else {
        Err(at.refuse(t!(
            "the explanation must be one list, with an item for each of the {count} results",
            count = results.len()
        )))
    }
}

/// Returns the items of an optional list, which may have at most [`MAX_CHOICES`] of them.
fn few(field: Option<Fragment>) -> Result<Vec<Fragment>, SourceError> {
    at_most(items(field), MAX_CHOICES)
}

fn at_most(entries: Vec<Fragment>, most: usize) -> Result<Vec<Fragment>, SourceError> {
    match entries.get(most) {
        Some(extra) => Err(extra.refuse(t!("has more than {most} entries", most))),
        None => Ok(entries),
    }
}
