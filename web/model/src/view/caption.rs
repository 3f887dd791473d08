//! Chooses the text that stands below the stage.
//!
//! The first choice is the reason for the verdict, if that reason has no panel of its own and no
//! story is being told. The second is the run's line, `View::caption`, unless a paused run has left
//! that line far behind. A run that has no line yet gets an opening sentence.

use super::View;
use crate::narration::ongoing;
use quorumscope_engine::base::time::Span;
use quorumscope_engine::declarations::overview::Occurs;
use quorumscope_engine::fault::names;
use quorumscope_engine::model::workload::REQUESTS;
use quorumscope_engine::registry;
use quorumscope_engine::t;
use quorumscope_engine::text::times::rounded;
use quorumscope_explain::narrator::{Line, Tone};
use quorumscope_explain::outcome::OutcomeKind;
use quorumscope_explain::phases::PhaseProgress;
use quorumscope_session::visibility::Fact;
use quorumscope_systems::LISTED;
use quorumscope_systems::comparison::short_title;

/// The text below the stage.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct ShownCaption {
    /// What kind of text this is.
    pub kind: CaptionKind,
    /// The time of the event that the caption describes.
    pub when: Option<String>,
    /// The name of the story's beat or of the protocol's phase.
    pub title: Option<&'static str>,
    /// The caption's sentence.
    pub text: String,
    /// Why the event has happened.
    pub why: Option<String>,
    /// Why the run stalls, or why an action has no effect.
    pub effect: Option<String>,
    /// Whether the caption describes a violation.
    pub is_violation: bool,
    /// Whether the caption offers to undo the edit that it describes.
    pub offers_undo: bool,
    /// Whether the caption offers to show the whole reason, in a frame that has no room for it.
    pub offers_reason: bool,
}

/// The kind of text in a caption.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum CaptionKind {
    /// What happens in the run.
    #[default]
    Narration,
    /// The reason for the verdict, at a rest.
    ReasonAtRest,
    /// The reason for the verdict, above the sliders of a frame.
    ReasonAboveSliders,
}

/// Chooses the caption of a view.
#[must_use]
pub fn choose(view: &View) -> ShownCaption {
    reason(view).unwrap_or_else(|| narration(view))
}

/// Returns the beginning of the reason for the verdict as a caption, if the reason has no panel.
///
/// The text is kept short. If the caption grew, the nodes and the settings would move under the
/// visitor's finger.
fn reason(view: &View) -> Option<ShownCaption> {
    let is_story_told = (view.caption.as_ref()).is_some_and(|line| line.beat.is_some());
    let outcome = view.outcome_in_caption().filter(|_| !is_story_told)?;
    let has_sliders = view.ui.mode.has_sliders;
    let text = if view.ui.viewport.narrow || has_sliders {
        outcome.main_sentence().into()
    } else {
        outcome.brief()
    };
    Some(ShownCaption {
        kind: if has_sliders {
            CaptionKind::ReasonAboveSliders
        } else {
            CaptionKind::ReasonAtRest
        },
        text: view.present.names().sentence(&text),
        is_violation: outcome.kind() == OutcomeKind::Violated,
        offers_reason: offers_reason(view),
        ..ShownCaption::default()
    })
}

/// Returns the caption that tells what happens in the run.
fn narration(view: &View) -> ShownCaption {
    let current = current(view);
    let line = view.caption.as_deref().filter(|_| current.is_none());
    let is_violation = line.is_some_and(|line| line.tone == Tone::Violation);
    let is_beat = line.is_some_and(|line| line.beat.is_some());

    // A beat describes a stall by itself, and no warning should distract from a violation.
    let stall = view.stall().filter(|_| !is_beat);
    let warning = view.action_warning.as_deref().filter(|_| !is_violation);
    let effect = stall.as_deref().or(warning).map(String::from);
    // There is room for the effect or the reason, but not for both.
    let why = line
        .filter(|_| effect.is_none())
        .and_then(|line| line.why.clone());

    // The words before the colon name the run, or otherwise the beat, or otherwise the phase.
    let (title, text) = match (line, current, subject(view)) {
        (Some(line), _, Some(subject)) => (None, format!("{subject}: {}", line.titled())),
        (Some(line), _, None) => (
            line.title().or_else(|| phase_title(view, line)),
            line.text.clone(),
        ),
        (None, Some(current), Some(subject)) => (None, format!("{subject}: {current}")),
        (None, current, _) => (None, current.unwrap_or_else(|| without_line(view))),
    };
    ShownCaption {
        kind: CaptionKind::Narration,
        when: line.map(|line| rounded(Span(line.last.1.0))),
        title,
        text,
        why: why.filter(|why| !why.is_empty()),
        effect,
        is_violation,
        offers_undo: view.caption_is_edit,
        offers_reason: is_beat && offers_reason(view),
    }
}

fn offers_reason(view: &View) -> bool {
    view.ui.mode.has_sliders
        && view.outcome_in_caption().is_some()
        && view.shown_explanation().is_none()
}

/// Returns the text for an instant that has no narration line.
fn without_line(view: &View) -> String {
    if view.present.events == 0 {
        opening(view)
    } else if view.present.flights.is_empty() {
        t!("No message is in flight.").into()
    } else {
        t!("Messages are in flight.").into()
    }
}

/// Returns the name of the run that the caption describes, when two systems or a lesson's two runs
/// are compared.
fn subject(view: &View) -> Option<&str> {
    let other = view.comparison.as_ref()?;
    if let Some(study) = &view.ui.place.study {
        return Some(&*study.runs.labels[0]);
    }
    let spec = view.present.spec;
    (other.present.spec != spec).then(|| short_title(spec))
}

/// Returns the title of the exceptional phase that is under way, such as a view change.
///
/// Other work goes on during such a phase, so only a line about the phase's own messages carries
/// its title.
fn phase_title(view: &View, line: &Line) -> Option<&'static str> {
    let Tone::Kind(kind) = line.tone else {
        return None;
    };
    let kind = view.present.kinds.get(usize::from(kind))?;
    let mut phases = view.phases.iter();
    let current = phases.find(|shown| {
        shown.progress == PhaseProgress::Current && shown.phase.occurs != Occurs::Always
    })?;
    let is_phase_message = current.phase.kinds.contains(&kind.name);
    is_phase_message.then(|| t(current.phase.title))
}

/// Describes the current activity of a paused run, if the last narrated line is out of date.
fn current(view: &View) -> Option<String> {
    /// The number of message delays after which a line is out of date.
    const DELAYS: u64 = 4;
    let line = view.caption.as_deref()?;
    let present = &view.present;
    let (_, last_event_at) = line.last;
    let is_old =
        present.now.since(last_event_at).0 > DELAYS * view.scenario.latency.sampled_mean().0;
    if !is_old
        || view.clock.playing
        || line.members.is_empty()
        || !view.ui.allows(Fact::GlobalState)
    {
        return None;
    }
    let timeout = || view.world(|world| ongoing::next_timeout(world.event_log(), present))?;
    ongoing::in_flight(present).or_else(timeout)
}

/// Returns the caption that is shown before the first event.
fn opening(view: &View) -> String {
    if view.is_over() {
        return t!("This run has no events.").into();
    }
    let scenario = &view.scenario;
    // A frame has no side panel to say what the run is about.
    let has_no_side_panel = !view.ui.mode.abilities().fills_window && view.ui.place.study.is_none();
    if let Some(system) = LISTED
        .iter()
        .find(|system| has_no_side_panel && system.name == scenario.spec.name)
    {
        // Prefer the preset's title, because the system's question may not fit a run on another
        // subject.
        let preset = view
            .preset
            .filter(|preset| Some(preset.name) != registry::system(system.name).opening().preset);
        return t(preset.map_or(system.question, |preset| preset.title)).into();
    }
    let mut actions = scenario.script.iter().map(|action| action.fault.name);
    let has_requests = scenario.workload.number(REQUESTS.name).unwrap_or(0) > 0
        || actions.any(|name| matches!(name, names::REQUEST | names::READ | names::WRITE));
    let mut roles = view.present.membership.role_ranges();
    let client =
        roles.find(|(role, nodes)| has_requests && role.issues_requests && !nodes.is_empty());
    client.map_or_else(
        || t!("Press play.").into(),
        |(role, _)| {
            t!(
                "Press play: a {role} is about to send a request.",
                role = role.noun()
            )
        },
    )
}
