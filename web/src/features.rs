//! Lists the page's features, and says when each must be loaded.
//!
//! A feature is a panel, a dialog or another optional piece of the page. Each is one folder, whose
//! `Entry` implements [`Feature`], and is downloaded as a separate part when it is first needed. No
//! feature imports another. Code that two features share is in `widgets` or in the model.

mod interface;
pub(crate) mod loader;

mod atlas;
mod audit;
mod authoring;
mod bound_map;
mod broken_rule;
mod captions;
mod charts;
mod compare;
mod conflicts;
mod counterexample;
mod covers;
mod critical_path;
mod diagram;
mod editing;
mod editor;
mod events;
mod experiments;
mod export;
mod failure_table;
mod faults;
mod figure;
mod formulas;
mod gallery;
mod game;
mod guide;
mod handouts;
mod help;
mod host;
mod importing;
mod inspector;
mod lab;
mod lesson;
mod links;
mod logs;
mod marking;
mod outcome;
mod overview;
mod presenting;
mod replays;
mod screen;
mod search;
mod settings;
mod share;
mod stories;
mod sweep;
mod systems;
mod tally;
mod traitor;
mod twin;
mod warnings;

pub(crate) use interface::{Feature, Handout, Inset, Slot};

use crate::browser::sandbox;
use quorumscope_engine::model::removable::removed;
use quorumscope_model::action::{Action, External};
use quorumscope_model::state::State;
use quorumscope_model::state::features::clicker::follows_account;
use quorumscope_model::state::features::conflicts::may_show_conflict;
use quorumscope_model::state::features::figure::needs_replays;
use quorumscope_model::state::features::figure::positions::needs_editing;
use quorumscope_model::state::features::outcome::needs_outcome;
use quorumscope_model::state::features::stories::needs_stories;
use quorumscope_model::state::features::tally::has_votes;
use quorumscope_model::state::features::twin::is_requested as is_twin_requested;
use quorumscope_model::ui::{Dialog, EditorStart};
use quorumscope_model::view::View;
use quorumscope_model::view::mode::Appearance;
use quorumscope_systems::LISTED;

// The constants below list the translation catalogues that a feature needs besides the main one.
// Many features need the glossary, because the hints of fields link to it.
const MAIN: &[&str] = &[];
const GLOSSARY: &[&str] = &["-glossary"];
const CHAPTERS: &[&str] = &["-glossary", "-course", "-chapters"];
// The chapter files of the split page are already translated, so they need no catalogue.
const COURSE: &[&str] = if cfg!(feature = "split") {
    &["-glossary", "-course"]
} else {
    CHAPTERS
};
const TOUR: &[&str] = if cfg!(feature = "split") {
    MAIN
} else {
    CHAPTERS
};

// A row gives the catalogues of a feature, and says when the page needs it. The page also needs a
// feature while one of its views is open; the table in `web/model/src/ui/views.rs` says which those
// are. Controllers, style sheets and the contents of a slot follow the order of the rows.
loader::table! {
    links:          MAIN,     [Always, Action(Action::edits_run)];
    audit:          MAIN,     [Action(Action::opens_audit), Dialog(Dialog::Game)];
    lesson:         COURSE,   [Action(|action| action.is_for_course() && !action.opens_tour())];
    screen:         TOUR,     [Screen, Action(Action::opens_tour)];
    diagram:        MAIN,     [];
    charts:         GLOSSARY, [];
    logs:           MAIN,     [];
    critical_path:  MAIN,     [];
    failure_table:  MAIN,     [];
    stories:        MAIN,     [If(needs_stories)];
    outcome:        MAIN,     [If(needs_outcome), If(draws_other_instants)];
    conflicts:      MAIN,     [If(may_show_conflict), If(draws_other_instants)];
    tally:          MAIN,     [If(has_votes)];
    atlas:          MAIN,     [If(State::has_regions)];
    compare:        GLOSSARY, [If(State::has_comparison)];
    editing:        MAIN,     [Action(Action::edits_run), If(State::shows_editing_tools), If(needs_editing)];
    captions:       MAIN,     [If(|state| !state.ui.shows_cards() && state.ui.mode.appearance != Appearance::Figure)];
    host:           MAIN,     [Framed];
    sweep:          GLOSSARY, [Dialog(Dialog::Sweep)];
    overview:       MAIN,     [If(State::shows_main_settings)];
    twin:           MAIN,     [If(is_twin_requested)];
    figure:         MAIN,     [If(|state| state.ui.mode.appearance == Appearance::Figure)];
    replays:        MAIN,     [If(needs_replays), If(follows_account), Action(Action::is_of_clicker)];
    experiments:    MAIN,     [];
    guide:          GLOSSARY, [If(State::shows_terms), If(State::shows_suggestion), If(|state| state.view.ui.selection.sign.is_some())];
    traitor:        MAIN,     [If(|state| !state.view.pending_choices().is_empty())];
    broken_rule:    MAIN,     [If(|state| removed(&state.view.scenario.settings).is_some())];
    warnings:       MAIN,     [If(|state| state.view.may_warn_of_inputs())];
    settings:       GLOSSARY, [];
    faults:         GLOSSARY, [];
    events:         GLOSSARY, [];
    inspector:      GLOSSARY, [];
    gallery:        GLOSSARY, [];
    help:           GLOSSARY, [Dialog(Dialog::Help)];
    search:         GLOSSARY, [Dialog(Dialog::Search)];
    share:          GLOSSARY, [Dialog(Dialog::Share)];
    export:         GLOSSARY, [Dialog(Dialog::Files), Action(is_transfer)];
    systems:        MAIN,     [Dialog(Dialog::Systems)];
    editor:         GLOSSARY, [Dialog(Dialog::Editor(EditorStart::Resume))];
    counterexample: GLOSSARY, [Dialog(Dialog::Counterexample { searches: false })];
    presenting:     MAIN,     [Dialog(Dialog::Presentation)];
    bound_map:      MAIN,     [];
    game:           MAIN,     [Dialog(Dialog::Game)];
    importing:      COURSE,   [Action(Action::imports_lessons)];
    handouts:       COURSE,   [];
    covers:         MAIN,     [];
    authoring:      CHAPTERS, [Dialog(Dialog::LessonEditor), Action(Action::edits_lessons)];
    marking:        CHAPTERS, [Dialog(Dialog::Checker)];
    lab:            GLOSSARY, [If(|state| has_lab(&state.view))];
    formulas:       MAIN,     [];
}

/// Returns the features that the visitor is likely to need next, in the order in which they are
/// prefetched.
pub(crate) fn likely_next(state: &State) -> impl Iterator<Item = Id> {
    let mode = &state.ui.mode;
    let is_full_page =
        !state.is_framed() && mode.appearance == Appearance::Page && !state.ui.shows_cards();
    let invites_edits = (is_full_page || mode.is_slider_player()) && !mode.locked;
    [
        (Id::Screen, is_full_page && offers_tour(&state.view)),
        (Id::Editing, invites_edits),
        (Id::Stories, invites_edits),
        (Id::Conflicts, invites_edits),
        (Id::Outcome, invites_edits || is_full_page),
        // The guide explains the terms in the caption of a paused run.
        (Id::Guide, is_full_page),
    ]
    .into_iter()
    .filter_map(|(id, is_likely)| is_likely.then_some(id))
}

/// Returns whether the page shows the invitation to the tour.
pub(crate) fn offers_tour(view: &View) -> bool {
    let is_default_system = view.scenario.spec.name == LISTED[0].name && !view.has_commentary();
    view.ui.mode.is_bare && view.ui.place.study.is_none() && is_default_system
}

/// Returns whether the open dialog may draw the stage at other instants than the present one, as
/// the legend and an exported film do.
fn draws_other_instants(state: &State) -> bool {
    matches!(
        state.ui.place.dialog,
        Some(Dialog::Help | Dialog::Files | Dialog::Share)
    )
}

fn is_transfer(action: &Action) -> bool {
    matches!(action, Action::External(External::Transfer))
}

/// Returns whether the page shows the lab, which needs a run of the user's program and a side
/// panel.
fn has_lab(view: &View) -> bool {
    view.scenario.spec.name == sandbox::SYSTEM && view.ui.shown_panel().is_some()
}
