//! Lets a learner download their answers as xAPI statements, a standard format for learning
//! records.

use crate::browser::{chapters, tasks, window};
use quorumscope_course::curriculum::Curriculum;
use quorumscope_course::lesson::Lesson;
use quorumscope_course::progress::Progress;
use quorumscope_engine::t;
use quorumscope_model::study::Shared;
use quorumscope_model::study::work::Ownership;
use serde_json::Value;
use std::rc::Rc;
use yew::prelude::*;

#[derive(Clone, PartialEq, Properties)]
pub(super) struct Props {
    pub(super) curriculum: Shared<Curriculum>,
    pub(super) progress: Rc<Progress>,
    pub(super) ownership: Shared<Ownership>,
}

impl Props {
    fn has_attempted(&self, lesson: &Lesson) -> bool {
        lesson
            .steps
            .iter()
            .any(|step| self.progress.steps.contains_key(&step.name))
    }

    /// Returns the statements as a `data:` URL. The statements quote the questions, so this returns
    /// `None` until the attempted lessons have loaded.
    fn url(&self) -> Option<String> {
        let curriculum =
            chapters::complete(&self.curriculum, &|lesson| self.has_attempted(lesson))?;
        let home = window::home();
        let journal = &self.ownership.journal;
        let lessons = curriculum.lessons.iter().map(|entry| &entry.lesson);
        let statements: Value = lessons
            .flat_map(|lesson| (0..lesson.steps.len()).map(move |step| (lesson, step)))
            .filter_map(|(lesson, step)| {
                journal.statement(&self.progress, lesson, step, home.as_deref())
            })
            .collect();
        let text = js_sys::encode_uri_component(&statements.to_string());
        Some(format!("data:application/json,{text}"))
    }
}

/// The link that saves the statements. A disabled button takes its place while the lessons load.
#[component]
pub(super) fn Statements(props: &Props) -> Html {
    let has_failed = use_state(|| false);
    let url = props.url();
    let setter = has_failed.setter();
    use_effect_with(url.is_none().then(|| props.clone()), |incomplete| {
        if let Some(props) = incomplete.clone() {
            tasks::spawn(async move {
                let wanted = |lesson: &Lesson| props.has_attempted(lesson);
                setter.set(
                    chapters::fetch_lessons(&props.curriculum, &wanted)
                        .await
                        .is_none(),
                );
            });
        }
    });
    let label = t!("Save as xAPI statements");
    html! {
        if let Some(href) = url {
            <a class="button" download="xapi.json" {href}>{ label }</a>
        } else {
            <button type="button" class="button" disabled=true>{ label }</button>
            if *has_failed { <p class="hint">{ chapters::failure() }</p> }
        }
    }
}
