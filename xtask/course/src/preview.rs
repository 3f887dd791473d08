//! Builds the preview of a lesson: the text and the run that `web/boot/chapter.js` shows until the
//! app has loaded.

use crate::{html, screen};
use anyhow::Result;
use quorumscope_course::lesson::{Lesson, Step};
use quorumscope_course::library::TOUR;
use quorumscope_engine::base::time::Time;
use quorumscope_export::link::{self, LinkExtras};
use serde_json::{Value, json};

/// Returns the pages of the lesson with this number, indexed by the link parameter `step`. The
/// first page is the introduction, or `null` if the lesson opens with a step.
pub(crate) fn pages(lesson: &Lesson, number: usize) -> Result<Value> {
    let introduction = || json!({ "html": html::introduction(lesson, number), "systems": [] });
    let mut pages = vec![lesson.opens_with_introduction().then(introduction).into()];
    for (index, step) in lesson.steps.iter().enumerate() {
        let mut page = run(step)?;
        if lesson.id == TOUR {
            page = json!({ "html": screen::html(lesson, index)? });
        } else if !step.varies {
            page["html"] = html::step(lesson, number, index).into();
        }
        pages.push(page);
    }
    Ok(Value::Array(pages))
}

/// Returns the systems of a step, the layout of its stage, and its first run as the fragment of a
/// link.
fn run(step: &Step) -> Result<Value> {
    let scenarios = step.scenarios()?;
    let mut systems: Vec<_> = scenarios
        .iter()
        .map(|scenario| scenario.spec.name)
        .collect();
    systems.dedup();
    let mut page = json!({ "systems": systems, "personal": step.has_personal_seed() });
    if scenarios
        .first()
        .is_some_and(|scenario| scenario.spec.is_programmable())
    {
        page["lab"] = true.into();
    }
    if let Some(second) = step.beside().map(|index| &step.runs[index]) {
        page["labels"] = json!([step.runs[0].label, second.label]);
        page["before"] = second.before.into();
    }
    // Only the app can hide a run's faults.
    if let Some(first) = scenarios.first()
        && !step.hides_faults()
    {
        let extras = LinkExtras {
            moment: step.literal_start_ms().map(|ms| Time(ms * 1000)),
            ..LinkExtras::default()
        };
        page["run"] = link::fragment(&first.unannotated(), &extras)?.into();
    }
    Ok(page)
}
