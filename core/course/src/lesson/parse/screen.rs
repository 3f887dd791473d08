//! Reads the fields of a task block that belong to the plain layout.

use super::task::{items, query, text};
use crate::lesson::screen::{self, Choices, Detail, Ending, MAX_CHOICES, Screen};
use crate::lesson::{Step, Task};
use quorumscope_engine::t;
use quorumscope_export::source::{Fragment, SourceError};
use std::rc::Rc;

/// The step's screen, if it has a `layout`.
pub(super) fn screen(fields: &mut Fragment, step: &Step) -> Result<Option<Screen>, SourceError> {
    let Some(layout) = fields.take("layout") else {
        let own = ["choices", "results", "cards", "prompt", "next"];
        return match own.into_iter().find_map(|name| fields.take(name)) {
            Some(field) => Err(field.refuse(t!("this field needs \"layout: plain\""))),
            None => Ok(None),
        };
    };
    let opens_full_page = layout.name(&["plain", "full-page"])? == "full-page";
    if step.runs.is_empty() {
        return Err(layout.refuse(t!("this task needs a run: add a run block to the step")));
    }
    let has_more = step.view.is_some()
        || step.start_view.is_some()
        || step.through.is_some()
        || step.plot.is_some()
        || step.evidence.is_some()
        || !step.exhibits.is_empty()
        || !step.terms.is_empty();
    if !matches!(step.task, Task::Read) || step.varies || has_more || step.beside().is_some() {
        return Err(layout.refuse(t!(
            "this layout shows only a text, one run and its choices: remove the question, views, terms and measurements, and hide further runs"
        )));
    }
    if let Some(figure) = step.question.placeholders().find(|_| opens_full_page) {
        let message = t!("the full page shows this text without placeholders");
        return Err(figure.query.at().refuse(message));
    }
    let details = items(fields.take("cards")).into_iter().map(|it| {
        Ok(match it.name(&["traitors", "votes", "timer"])? {
            "traitors" => Detail::Traitors,
            "votes" => Detail::Votes,
            _ => Detail::Timer,
        })
    });
    Ok(Some(Screen {
        opens_full_page,
        details: details.collect::<Result<_, SourceError>>()?,
        prompt: text(fields.take("prompt"))?,
        next: text(fields.take("next"))?,
        choices: choices(fields.take("choices"))?,
        results: results(fields.take("results"), step)?,
    }))
}

fn choices(field: Option<Fragment>) -> Result<Choices, SourceError> {
    if let Some(field) = field.as_ref().filter(|it| !it.is_list()) {
        return field.name(&["camps"]).map(|_| Choices::Camps);
    }
    let choice = |item: Fragment| {
        let mut changes = item.object()?;
        let label = text(changes.take("label"))?;
        match label.is_empty() {
            true => Err(changes.refuse(t!("this choice needs a \"label\""))),
            false => Ok((label, Rc::new(changes))),
        }
    };
    let listed = few(field)?.into_iter().map(choice);
    listed.collect::<Result<_, _>>().map(Choices::Listed)
}

fn results(field: Option<Fragment>, step: &Step) -> Result<Vec<Ending>, SourceError> {
    let Some(at) = field.as_ref().map(Fragment::at) else {
        return Ok(Vec::new());
    };
    let ending = |item: Fragment| {
        let mut fields = item.object()?;
        fields.only(&["when", "stop"])?;
        let when = fields.take("when");
        let when = when.ok_or_else(|| fields.refuse(t!("this result needs \"when\"")))?;
        Ok(Ending {
            when: query(&when)?,
            stop: fields.take("stop").as_ref().map(query).transpose()?,
        })
    };
    let results = few(field)?.into_iter().map(ending);
    let results = results.collect::<Result<Vec<_>, SourceError>>()?;
    match screen::items(&step.explanation).len() == results.len() && step.explanation.0.len() == 1 {
        true => Ok(results),
        false => Err(at.refuse(t!(
            "the explanation must be one list, with an item for each of the {count} results",
            count = results.len()
        ))),
    }
}

fn few(field: Option<Fragment>) -> Result<Vec<Fragment>, SourceError> {
    let entries = items(field);
    match entries.get(MAX_CHOICES) {
        Some(extra) => Err(extra.refuse(t!("has more than {most} entries", most = MAX_CHOICES))),
        None => Ok(entries),
    }
}
