//! The section that shows the learner's result code.
//!
//! A result code is a text that encodes the learner's progress. The page sends nothing to a server,
//! so the learner uses the code to hand work in or to continue on another device. The section also
//! restores progress from a code, and resumes other work that is saved in this browser.

use super::statements::Statements;
use super::{learn, open};
use crate::browser::lms::Package;
use crate::widgets::PageContext;
use crate::widgets::committed::Committed;
use crate::widgets::dialog::{copy_callback, use_cleared_by};
use quorumscope_course::assignment::Learner;
use quorumscope_course::code::{TEXT_MARK, encode_with_answers};
use quorumscope_course::lesson::Step;
use quorumscope_course::progress::Progress;
use quorumscope_engine::t;
use quorumscope_model::action::Change;
use quorumscope_model::study::{CourseAction, CoursePage, Study, work};
use std::rc::Rc;
use web_sys::{HtmlInputElement, HtmlTextAreaElement};
use yew::prelude::*;

#[derive(Clone, PartialEq, Properties)]
pub(super) struct CodeProps {
    pub(super) context: PageContext,
    /// Whether the section is expanded at first.
    #[prop_or_default]
    pub(super) open: bool,
}

/// The result code, and what it leaves out.
struct ResultExport {
    code: String,
    /// The progress that the code holds.
    counted: Rc<Progress>,
    /// The goal steps omitted from the code, because their saved solutions are outdated.
    outdated: Vec<Rc<Step>>,
}

impl ResultExport {
    fn of(study: &Study) -> Self {
        let outdated = work::outdated_goals(&study.progress, &study.curriculum);
        let mut counted = (*study.progress).clone();
        for step in &outdated {
            counted.steps.remove(&step.name);
        }
        let code = format!("{TEXT_MARK}{}", encode_with_answers(&counted));
        Self {
            code,
            counted: Rc::new(counted),
            outdated,
        }
    }
}

/// Describes a progress record: the learner, the step count and the keyword.
pub(super) fn summary(progress: &Progress) -> String {
    let by = &progress.who;
    let steps = progress.steps.len();
    let description = if by.is_empty() {
        t!("Work without a name: {steps:one step|# steps}.", steps)
    } else {
        t!("Work of {by}: {steps:one step|# steps}.", by, steps)
    };
    match progress.course.as_str() {
        "" => description,
        keyword => format!("{description} {}", t!("Keyword: {some}.", some = keyword)),
    }
}

/// Returns the name of the code's file. Marking reads the student's identifier from this name.
fn file_name(progress: &Progress) -> String {
    let id = Learner::of(&progress.who).id;
    let is_plain = |sign: char| sign.is_ascii_alphanumeric() || "@._-".contains(sign);
    if !id.is_empty() && id.chars().all(is_plain) {
        format!("{id}.txt")
    } else {
        "result-code.txt".into()
    }
}

/// The learner's name and code, and a field for a code from another device.
#[component]
pub(super) fn Code(props: &CodeProps) -> Html {
    let field = use_node_ref();
    let status = use_state(String::new);
    let context = &props.context;
    let study = context.view.ui.place.study.as_ref();
    let memo_key = study.map(|study| {
        (
            Rc::clone(&study.progress),
            study.curriculum.clone(),
            study.ownership.clone(),
        )
    });
    let export = use_memo(memo_key, |_| study.map(ResultExport::of));
    let code = (*export).as_ref().map(|export| export.code.clone());
    use_cleared_by(code.unwrap_or_default(), &status);
    // Show nothing while the name form is open. The warnings about storage also appear above that
    // form, where the code may be another student's.
    let (Some(study), Some(export)) = (study.filter(|study| !study.shows_name_form), &*export)
    else {
        return Html::default();
    };
    let has_no_answers = study.progress.steps.is_empty();
    let outdated_count = export.outdated.len();
    let code_file = format!(
        "data:text/plain,{}%0A",
        js_sys::encode_uri_component(&export.code)
    );
    html! {
        <details class="code" open={props.open}>
            <summary>
                if study.is_assigned() {
                    { t!("Hand in") }
                } else {
                    { t!("Hand in, or continue on another device") }
                }
                if outdated_count > 0 { { " " }<span class="again">{ t!("{again:One goal|# goals} to reach again", again = outdated_count) }</span> }
            </summary>
            if !study.is_assigned() && study.ownership.suspended.is_none() { { name_fields(context, &study.progress) } }
            { outdated(context, study, &export.outdated) }
            <p class="hint" hidden={!has_no_answers}>{ t!("Your result code appears here after your first answer.") }</p>
            <div hidden={has_no_answers}>
                if study.is_assigned() && Package::launched().is_none() {
                    <p>{ t!("Nothing is sent from here: submit the code or its file where your instructor collects work.") }</p>
                }
                <label>{ t!("Your result code") }<textarea ref={field.clone()} readonly=true rows="3" value={export.code.clone()} /></label>
                <button type="button" class="button" onclick={copy_callback(t!("Result code"), &field, &status)}>{ t!("Copy it") }</button>
                <a class="button" download={file_name(&study.progress)} href={code_file}>{ t!("Save it as a file") }</a>
                <Statements curriculum={study.curriculum.clone()} progress={Rc::clone(&export.counted)} ownership={study.ownership.clone()} />
                <p role="status">{ (*status).clone() }</p>
                <p class="hint">{ t!("It contains your answers, also those in your own words, and the runs that reached their goals, so a teacher can replay \
                    them. It proves that these runs reach the goals, but not who made them.") }</p>
            </div>
            if study.is_assigned() {
                <button type="button" class="button" onclick={learn(context, CourseAction::Identify)}>{ t!("Change name or student") }</button>
                <details><summary>{ t!("Work from another device") }</summary><Transfer ..context.clone() /></details>
            } else if study.ownership.suspended.is_none() {
                <Transfer ..context.clone() />
            }
            { set_aside(context, study) }
        </details>
    }
}

fn name_fields(context: &PageContext, progress: &Progress) -> Html {
    let field = |learn: fn(Rc<str>) -> CourseAction, autocomplete: &'static str| {
        let onchange = context.act.reform(move |event: Event| {
            let field = event.target_unchecked_into::<HtmlInputElement>();
            Change::Study(learn(field.value().into())).into()
        });
        move |node: NodeRef| html! { <input ref={node} type="text" maxlength="80" {autocomplete} onchange={&onchange} /> }
    };
    html! {
        <>
            <label>{ t!("Your name") }<Committed value={progress.who.clone()} field={field(CourseAction::SetName, "name")} /></label>
            <label>{ t!("Course keyword, if your teacher gave you one") }<Committed value={progress.course.clone()} field={field(CourseAction::SetKeyword, "off")} /></label>
        </>
    }
}

/// Lists the goals that must be reached again, each with a link.
fn outdated(context: &PageContext, study: &Study, goals: &[Rc<Step>]) -> Option<Html> {
    let item = |goal: &Rc<Step>| {
        let mut lessons = study.curriculum.lessons.iter().enumerate();
        let page = lessons.find_map(|(index, entry)| {
            let step = entry
                .lesson
                .steps
                .iter()
                .position(|step| step.name == goal.name);
            Some(CoursePage::Step(index, step?))
        });
        html! {
            <li>
                if let Some(page) = page {
                    <button type="button" class="decided" onclick={open(context, page)}>{ goal.title.clone() }</button>
                } else {
                    { t!("{some} (no longer in the course)", some = goal.title) }
                }
            </li>
        }
    };
    (!goals.is_empty()).then(|| html! {
        <div class="warning outdated">
            <p>{ t!("These goals were reached under another name or keyword, or under none. They are left out of your result code until you reach them again:") }</p>
            <ul>{ for goals.iter().map(item) }</ul>
        </div>
    })
}

/// Lists the progress saved in this browser for other students or assignments, with buttons to
/// resume it.
fn set_aside(context: &PageContext, study: &Study) -> Option<Html> {
    let is_offered = |(_, other): &(usize, &work::Work)| {
        !other.progress.steps.is_empty() && work::may_open(&study.progress, &other.progress)
    };
    let others = Vec::from_iter(study.ownership.others.iter().enumerate().filter(is_offered));
    let item = |(index, other): (usize, &work::Work)| {
        html! { <li><button type="button" class="decided" onclick={learn(context, CourseAction::Resume(index))}>{ summary(&other.progress) }</button></li> }
    };
    (!others.is_empty() && study.ownership.suspended.is_none()).then(|| html! {
        <details>
            <summary>{ t!("Work set aside in this browser") }</summary>
            <p class="hint">{ t!("Choose one to continue it. The open work is then set aside.") }</p>
            <ul>{ for others.into_iter().map(item) }</ul>
        </details>
    })
}

/// Restores progress from a code, or deletes it.
#[component]
fn Transfer(context: &PageContext) -> Html {
    let field = use_node_ref();
    let confirming = use_state(|| false);
    let restore = {
        let act = context.act.clone();
        let field = field.clone();
        Callback::from(move |_: MouseEvent| {
            if let Some(field) = field.cast::<HtmlTextAreaElement>() {
                act.emit(Change::Study(CourseAction::ImportCode(field.value().into())).into());
            }
        })
    };
    let ask = {
        let confirming = confirming.clone();
        Callback::from(move |_: MouseEvent| confirming.set(true))
    };
    let study = context.view.ui.place.study.as_ref();
    let has_no_answers = study.is_none_or(|study| study.progress.steps.is_empty());
    html! {
        <>
            <label>{ t!("Your result code from another device") }<textarea ref={field} rows="2" /></label>
            <button type="button" class="button" onclick={restore}>{ t!("Restore progress") }</button>
            <button type="button" class="button" hidden={has_no_answers || *confirming} onclick={ask}>{ t!("Delete my progress…") }</button>
            <button type="button" class="button" hidden={has_no_answers || !*confirming} onclick={learn(context, CourseAction::DeleteProgress)}>{ t!("Yes, delete it permanently") }</button>
        </>
    }
}
