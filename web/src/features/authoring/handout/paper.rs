//! Prints one of the lessons that are handed out, as a worksheet.

use super::Prepared;
use crate::widgets::lesson::prose::Images;
use crate::widgets::lesson::sheet::Sheet;
use quorumscope_engine::t;
use quorumscope_model::study::OwnLessons;
use std::rc::Rc;
use web_sys::HtmlSelectElement;
use yew::prelude::*;

#[derive(Clone, PartialEq, Properties)]
pub(super) struct PaperProps {
    pub(super) prepared: Rc<Prepared>,
    pub(super) own: Rc<OwnLessons>,
}

/// The print buttons, and for a course the choice of a lesson.
#[component]
pub(super) fn Paper(props: &PaperProps) -> Html {
    let chosen = use_state(|| 0);
    let lessons = &props.prepared.course.lessons;
    let index = if *chosen < lessons.len() { *chosen } else { 0 };
    let Some(entry) = lessons.get(index) else {
        return Html::default();
    };
    let original = props.prepared.original.lessons.get(index);
    let original = original.map(|entry| Rc::clone(&entry.lesson));
    let onchange = Callback::from(move |event: Event| {
        let select = event.target_unchecked_into::<HtmlSelectElement>();
        chosen.set(usize::try_from(select.selected_index()).unwrap_or(0));
    });
    let options = lessons.iter().enumerate().map(|(at, entry)| {
        html! { <option selected={at == index}>{ entry.lesson.title.clone() }</option> }
    });
    html! {
        <div class="menu">
            if lessons.len() > 1 {
                <select aria-label={t!("Lesson to print")} {onchange}>{ for options }</select>
            }
            <Sheet lesson={Rc::clone(&entry.lesson)} {original} images={Images::of(Some(&props.own), entry.file.as_deref())} />
        </div>
    }
}
