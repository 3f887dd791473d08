//! Presents a figure as slides, with one key for forward and one for back.
//!
//! During a presentation, the class may ask "what if?", and the presenter then moves a control or
//! adds a fault. Each such change is pushed on a stack. Going back past the step at which a change
//! was made undoes that change.

use super::stepping::{current, go_to, go_to_dot, with_dots};
use crate::address::options::FirstStep;
use crate::state::{State, pointer};
use crate::view::figure::KeyInstant;
use quorumscope_engine::scenario::Scenario;
use quorumscope_session::step::StepDirection;
use std::rc::Rc;

/// A change that was made during the presentation, with the run and the step that going back
/// restores.
struct WhatIf {
    run: Rc<Scenario>,
    step: usize,
    was_at_point: bool,
    /// The step at which the changed run continued, once it is known.
    landing: Option<usize>,
}

/// The state of a presentation.
#[derive(Default)]
pub(super) struct Presentation {
    what_ifs: Vec<WhatIf>,
    /// The step to return to, once the steps of a restored run are known.
    restoring: Option<usize>,
    /// The key presses that arrived while the steps were unknown.
    waiting: Vec<StepDirection>,
}

impl Presentation {
    /// Forgets the changes that the class has asked for. A position replaces those changes, so
    /// going back no longer undoes them.
    pub(super) fn forget_changes(&mut self) {
        self.what_ifs.clear();
        self.restoring = None;
    }
}

/// Records the run and the step that a change has just left.
pub(super) fn note_change(state: &mut State) -> Option<()> {
    let shown = current(state)?;
    let figure = &mut state.track.features.figure;
    let run = Rc::clone(&figure.request.as_ref()?.run);
    let Presentation {
        what_ifs,
        restoring,
        ..
    } = &mut figure.presentation;
    // Dragging a slider counts as a single change.
    let is_setting = state.track.scenario.script.len() <= run.script.len();
    let continued_change = what_ifs.last_mut().filter(|last| {
        is_setting && last.landing == Some(shown.step) && last.run.script.len() >= run.script.len()
    });
    match continued_change {
        _ if restoring.is_some() => {}
        Some(last) => last.landing = None,
        None => what_ifs.push(WhatIf {
            run,
            step: shown.step,
            was_at_point: shown.lead_step().is_none(),
            landing: None,
        }),
    }
    Some(())
}

/// Goes to the step at which a new run continues, and then applies the key presses that have
/// waited.
pub(super) fn begin(state: &mut State, first: FirstStep) -> Option<()> {
    let shown = current(state)?;
    let instant = shown.current()?;
    let point_index = instant.lead.len();
    let figure = &mut state.track.features.figure;
    let request = figure.request.as_ref()?;
    let presentation = &mut figure.presentation;
    let restored_step = presentation.restoring.take();
    let what_if = presentation.what_ifs.last_mut();
    // After *Reset*, the figure must not return to the position at which it opened.
    let is_opening =
        restored_step.is_none() && what_if.is_none() && figure.visited.run(1).is_none();
    // A restored run returns to its earlier step. A changed run continues at its new fault, or else
    // at the step where the change was made.
    let (step, glides) = match (restored_step, what_if) {
        (Some(step), _) => (step, false),
        (None, Some(what_if)) => {
            let is_fault = request.run.script.len() > what_if.run.script.len();
            let fault = request.added().filter(|_| is_fault);
            let step = match fault.map(|index| request.run.script[index].at) {
                Some(at) => instant.lead.iter().position(|step| step.from >= at),
                None => (!what_if.was_at_point).then_some(what_if.step),
            };
            let step = *what_if
                .landing
                .insert(step.map_or(point_index, |step| step.min(point_index)));
            (step, fault.is_some())
        }
        (None, None) => (first_step(first, instant), false),
    };
    // The run is the author's again: *Reset* has undone all changes, or the host page has only now
    // sent that run.
    if !shown.is_changed_by_reader() {
        presentation.what_ifs.clear();
    }
    let waiting = std::mem::take(&mut presentation.waiting);
    go_to(state, step, glides);
    if is_opening && step > point_index {
        go_to_dot(state, step);
    }
    for direction in waiting {
        turn(state, direction);
    }
    Some(())
}

fn first_step(first: FirstStep, instant: &KeyInstant) -> usize {
    match first {
        FirstStep::Index(index) => index,
        // The steps of a table do not correspond to instants of its run.
        FirstStep::At(_) if instant.table.is_some() => 0,
        FirstStep::At(moment) => instant.step_at(moment, 0),
    }
}

/// Goes one step forward or back.
///
/// Going back from the step at which a changed run continued undoes the change. At either end, the
/// figure asks its host page to show the neighbouring slide.
pub(super) fn turn(state: &mut State, direction: StepDirection) {
    pointer::set_menu(state, None);
    state.ui.selection.select(None);
    let Some(shown) = with_dots(state) else {
        let presentation = &mut state.track.features.figure.presentation;
        return presentation.waiting.push(direction);
    };
    let figure = &mut state.track.features.figure;
    figure.change(|shown| shown.was_stepped = true);
    let is_undone = |change: &mut WhatIf| change.landing >= Some(shown.step);
    let dots = shown.dots();
    match direction {
        StepDirection::Forward if dots.now + 1 < dots.count => go_to_dot(state, dots.now + 1),
        StepDirection::Back
            if let Some(change) = figure.presentation.what_ifs.pop_if(is_undone) =>
        {
            figure.presentation.restoring = Some(change.step);
            figure.change(|shown| shown.is_current = false);
            figure.request = None;
            state.track.session.replace(&change.run);
            state.on_run_changed();
        }
        StepDirection::Back if dots.now > 0 => go_to_dot(state, dots.now - 1),
        // No step lies in this direction. Counting the press lets the host page be told.
        _ => figure.change(|shown| {
            shown.exit = Some((direction, shown.exit.map_or(0, |(_, count)| count + 1)));
        }),
    }
}
