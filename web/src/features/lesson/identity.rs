//! The form that asks for a student's name and ID.
//!
//! The form appears before an assignment starts, and before stored work is opened in a browser that
//! students use. If the browser holds work under another name that could be this student's, a
//! second page asks whether it is.

use super::heading::Heading;
use super::{code, learn, ownership};
use crate::browser::drafts;
use crate::browser::lms::Package;
use crate::widgets::PageContext;
use quorumscope_course::assignment::{Learner, MAX_ID};
use quorumscope_course::progress::Progress;
use quorumscope_engine::t;
use quorumscope_model::action::Change;
use quorumscope_model::study::work;
use quorumscope_model::study::{CourseAction, Study};
use web_sys::HtmlInputElement;
use yew::prelude::*;

/// The form's state.
#[derive(Clone, PartialEq)]
struct Entry {
    name: String,
    id: String,
    stage: IdentityStage,
}

#[derive(Clone, Copy, PartialEq)]
enum IdentityStage {
    /// The link names the student, who only confirms.
    Addressed,
    Typing,
    /// The form was submitted with an empty field.
    Incomplete,
    /// The browser has progress saved under another name; the form asks whether it is this
    /// student's.
    Claiming,
}

impl Entry {
    /// Returns the form's initial state, filled in from a personal link, the learning management
    /// system or the present student, in that order.
    fn first(study: &Study) -> Self {
        let assignment = study.ownership.assignment.as_ref();
        let addressed = assignment.and_then(|assignment| assignment.student.clone());
        let stage = match addressed {
            Some(_) => IdentityStage::Addressed,
            None => IdentityStage::Typing,
        };
        let lms_package = Package::launched().filter(|_| study.progress.who.is_empty());
        let lms_learner = lms_package.map(|package| package.learner);
        // The last student's name is not shown to the next.
        let is_present = study.ownership.may_correct_id || study.ownership.is_from_lms;
        let visitor = study.ownership.visitor.as_ref().map(|visitor| &visitor.who);
        let present_learner = is_present.then_some(&study.progress.who).or(visitor);
        let present_learner = present_learner.map(|who| Learner::of(who));
        let Learner { name, id, .. } = addressed
            .or(lms_learner)
            .or(present_learner)
            .unwrap_or_default();
        Self { name, id, stage }
    }

    /// Returns the name on stored work that has no ID, if the user has entered that name and no ID.
    fn stored_name<'a>(&self, study: &'a Study) -> Option<&'a str> {
        let folded = |name: &str| Learner::new(name, "").name.to_lowercase();
        let mut names = study.names_without_id();
        names.find(|name| self.id.trim().is_empty() && folded(name) == folded(&self.name))
    }

    /// Returns the text that identifies this student in their progress.
    fn who(&self, study: &Study) -> String {
        let typed = || Learner::new(&self.name, &self.id).who();
        self.stored_name(study).map_or_else(typed, str::to_owned)
    }

    fn at(&self, stage: IdentityStage) -> Self {
        Self {
            stage,
            ..self.clone()
        }
    }
}

/// Returns whether the student `who` must say if the work in this browser is theirs.
fn needs_claim(study: &Study, who: &str) -> bool {
    let keyword = study.assigned_keyword();
    let open_work = &study.progress;
    let mut others = study.ownership.others.iter();
    let has_own_work = others.any(|other| {
        !other.progress.steps.is_empty() && work::belongs_to(&other.progress, who, keyword)
    });
    let could_be_theirs = work::keywords_agree(&open_work.course, keyword) && !has_own_work;
    let has_work = !open_work.steps.is_empty() || drafts::has_any(open_work);
    has_work && open_work.who != who && could_be_theirs && ownership::may_claim(study, who)
}

/// The form, which shows either the name fields or the question whether the stored work is the
/// student's.
#[component]
pub(super) fn Identity(context: &PageContext) -> Html {
    let study = context.view.ui.place.study.as_ref();
    let entry = use_state(|| study.map(Entry::first));
    let (Some(study), Some(current)) = (study, &*entry) else {
        return Html::default();
    };
    let set = Callback::from({
        let entry = entry.setter();
        move |next| entry.set(Some(next))
    });
    let body = match current.stage {
        IdentityStage::Claiming => claim(context, study, current, &set),
        _ => fields(context, study, current, &set),
    };
    html! {
        <div class="identity">
            if study.has_keyword() {
                <p class="story">{ t!("Assignment with the keyword {some}", some = study.assigned_keyword()) }</p>
            }
            <Heading level="h2" text={study.title.to_string()} takes_focus={current.stage != IdentityStage::Claiming} />
            { body }
        </div>
    }
}

/// Returns the sentence that explains why the form asks for a name.
fn instruction(study: &Study, stage: IdentityStage) -> &'static str {
    if stage == IdentityStage::Addressed {
        t!("This is a personal link. Confirm that it is yours.")
    } else if study.has_keyword() {
        t!(
            "Enter your name and student ID before you start. The runs in your goals are made for them."
        )
    } else {
        t!(
            "This browser has been used for an assignment. Enter your name and student ID to open your own work."
        )
    }
}

fn fields(context: &PageContext, study: &Study, current: &Entry, set: &Callback<Entry>) -> Html {
    let is_addressed = current.stage == IdentityStage::Addressed;
    let is_complete = is_addressed || current.stored_name(study).is_some();
    let missing = [&current.name, &current.id].map(|text| !is_complete && text.trim().is_empty());
    let who = current.who(study);
    let submit = match (missing.contains(&true), needs_claim(study, &who)) {
        (true, _) => go(set, current.at(IdentityStage::Incomplete)),
        (false, true) => go(set, current.at(IdentityStage::Claiming)),
        (false, false) => learn(context, CourseAction::Start(who.into(), false)),
    };
    // Handle Enter directly, because a sandboxed frame may not submit forms.
    let enter = submit.clone();
    let onkeydown = Callback::from(move |event: KeyboardEvent| {
        if event.key() == "Enter" && !event.is_composing() {
            enter.emit(());
        }
    });
    let typed = |field: fn(&mut Entry) -> &mut String| {
        let current = current.clone();
        set.reform(move |event: InputEvent| {
            let mut next = current.clone();
            *field(&mut next) = event.target_unchecked_into::<HtmlInputElement>().value();
            next
        })
    };
    let invalid =
        missing.map(|is_missing| is_missing && current.stage == IdentityStage::Incomplete);
    let blank = Entry {
        name: String::new(),
        id: String::new(),
        stage: IdentityStage::Typing,
    };
    html! {
        <>
            <p>{ instruction(study, current.stage) }</p>
            <label hidden={is_addressed && current.name.is_empty()}>{ t!("Your name") }
                <input type="text" maxlength="80" autocomplete="name" readonly={is_addressed} aria-required="true" aria-invalid={invalid[0].to_string()}
                    value={current.name.clone()} oninput={typed(|entry| &mut entry.name)} onkeydown={onkeydown.clone()} />
            </label>
            <label hidden={is_addressed && current.id.is_empty()}>{ t!("Your student ID") }
                <input type="text" maxlength={MAX_ID.to_string()} autocomplete="off" autocapitalize="none" spellcheck="false" readonly={is_addressed}
                    aria-required="true" aria-invalid={invalid[1].to_string()} value={current.id.clone()} oninput={typed(|entry| &mut entry.id)} {onkeydown} />
            </label>
            if !is_addressed && study.names_without_id().next().is_some() {
                <p class="hint">{ t!("If you worked here under your name alone, leave the ID empty.") }</p>
            }
            if invalid.contains(&true) {
                <p class="warning bad" role="alert">{ t!("Enter both your name and your student ID. If you have no ID, use your mail address.") }</p>
            }
            <p class="onward">
                <button type="button" class="button strong" onclick={submit.reform(drop)}>{ if study.has_keyword() { t!("Start the assignment") } else { t!("Sign in") } }</button>
                if !study.has_keyword() {
                    <button type="button" class="button" onclick={learn(context, CourseAction::Practise)}>{ t!("Practise without signing in") }</button>
                }
                if is_addressed { <button type="button" class="button" onclick={go(set, blank)}>{ t!("Use another name") }</button> }
            </p>
            <p class="hint">{ t!("Your name and ID become part of the result code that you hand in.") }</p>
        </>
    }
}

fn go<E: 'static>(set: &Callback<Entry>, next: Entry) -> Callback<E> {
    set.reform(move |_| next.clone())
}

/// Asks whether the stored work is this student's, and lists the goals that a new name invalidates.
fn claim(context: &PageContext, study: &Study, current: &Entry, set: &Callback<Entry>) -> Html {
    let assignment = study.ownership.assignment.as_ref();
    let keyword = assignment.map_or(&study.progress.course, |assignment| &assignment.keyword);
    let renamed = Progress {
        who: current.who(study),
        course: keyword.clone(),
        ..(*study.progress).clone()
    };
    let goals = work::outdated_goals(&renamed, &study.curriculum);
    let may_be_other = Package::launched().is_none()
        && !work::belongs_to(&study.progress, &renamed.who, &renamed.course);
    let start = |is_theirs| {
        let start = CourseAction::Start(renamed.who.as_str().into(), is_theirs);
        context.on(Change::Study(start))
    };
    html! {
        <>
            <Heading level="h3" text={t!("Is this your work?")} takes_focus=true />
            if !study.progress.steps.is_empty() { <p class="whose">{ code::summary(&study.progress) }</p> }
            if drafts::has_any(&study.progress) { <p>{ t!("This browser has drafts of programs.") }</p> }
            <p>{ t!("If it is, its answers are kept under the name {by}.", by = renamed.who) }</p>
            if !goals.is_empty() {
                <div class="warning">
                    <p>{ t!("You must then reach these goals again, because their runs depend on the name and keyword:") }</p>
                    <ul>{ for goals.iter().map(|step| html! { <li>{ step.title.clone() }</li> }) }</ul>
                </div>
            }
            if may_be_other { <p>{ t!("If it is not, it is set aside in this browser, and you start afresh.") }</p> }
            <p class="onward">
                <button type="button" class="button" onclick={start(true)}>{ t!("Yes, it is mine") }</button>
                if may_be_other { <button type="button" class="button" onclick={start(false)}>{ t!("No, start afresh") }</button> }
                <button type="button" class="button bare" onclick={go(set, Entry::first(study))}>{ t!("Back") }</button>
            </p>
        </>
    }
}
