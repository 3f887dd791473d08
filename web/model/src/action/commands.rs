//! Lists the page's commands, grouped by the menu that shows them.
//!
//! A command is a title together with the actions to dispatch. The lists are built from the current
//! `View`, so they reflect what the page allows at this moment. Search uses `all`, which also
//! includes the commands that are in no menu.

use super::{Action, Change, History, Navigation, Pacing, Pointer, UiAction};
use crate::study::{CourseAction, Section};
use crate::ui::{
    BottomPanel, Dialog, EditorStart, LANGUAGES, LoopMark, PageRegion, Panel, Part, SweepRequest,
};
use crate::view::View;
use quorumscope_course::library;
use quorumscope_engine::audit::is_offered;
use quorumscope_engine::registry;
use quorumscope_engine::text;
use quorumscope_scene::theme::Theme;
use quorumscope_session::playback::Pace;
use quorumscope_session::step::{StepDirection, StepUnit};
use quorumscope_session::visibility::Fact;
use serde_json::json;
use std::rc::Rc;

/// The name of the collapsed section of the dialog *Files* that has the less common formats.
pub const MORE_FORMATS: &str = "more-formats";

/// A named command in a menu or in search.
#[derive(Clone, Debug)]
pub struct Command {
    /// The command's title, in English.
    pub title: &'static str,
    /// Extra search keywords, separated by commas.
    pub keywords: &'static str,
    /// Whether the toggle is on, or `None` if the command is not a toggle.
    pub checked: Option<bool>,
    /// Whether the command can be used now.
    pub enabled: bool,
    /// The actions that the command dispatches, in order.
    pub actions: Vec<Action>,
}

impl PartialEq for Command {
    fn eq(&self, other: &Self) -> bool {
        (self.title, self.checked) == (other.title, other.checked)
    }
}

impl Command {
    fn new(title: &'static str, action: impl Into<Action>) -> Self {
        Self {
            title,
            keywords: "",
            checked: None,
            enabled: true,
            actions: vec![action.into()],
        }
    }

    fn keywords(self, keywords: &'static str) -> Self {
        Self { keywords, ..self }
    }

    fn checked(self, checked: bool) -> Self {
        Self {
            checked: Some(checked),
            ..self
        }
    }

    /// Disables the command unless `enabled` is true. A disabled command stays disabled.
    fn enabled(self, enabled: bool) -> Self {
        Self {
            enabled: self.enabled && enabled,
            ..self
        }
    }

    fn then(mut self, action: impl Into<Action>) -> Self {
        self.actions.push(action.into());
        self
    }

    fn dialog(view: &View, title: &'static str, dialog: Dialog) -> Self {
        Self::new(title, UiAction::ShowDialog(Some(dialog))).enabled(view.ui.may_open(dialog))
    }

    /// Returns a command that opens a side panel and moves the focus there.
    pub fn panel(view: &View, panel: Panel) -> Self {
        Self::new(panel.title(), UiAction::OpenPanel(panel))
            .then(UiAction::ScrollTo(PageRegion::Panel))
            .enabled(view.ui.offers(panel))
    }
}

fn available(mut commands: Vec<Command>) -> Vec<Command> {
    commands.retain(|command| command.enabled);
    commands
}

/// Returns Undo and Redo, which stay listed while disabled. A read-only page has neither.
pub fn history(view: &View) -> Vec<Command> {
    if view.ui.mode.locked {
        Vec::new()
    } else {
        vec![
            Command::new(text!("Undo"), History::Undo).enabled(view.can_undo),
            Command::new(text!("Redo"), History::Redo).enabled(view.can_redo),
        ]
    }
}

/// Returns commands that lead to the other sections of the page. Only a narrow screen lists them in
/// the menu, because its header has no room for all sections.
pub fn sections(view: &View) -> Vec<Command> {
    let ui = &view.ui;
    let sections = [
        (Section::Explore, text!("Explore")),
        (Section::Course, text!("Course")),
        (Section::Labs, text!("Labs")),
    ];
    let is_listed = ui.viewport.narrow && !ui.mode.locked;
    let other_sections = sections
        .into_iter()
        .filter(|entry| is_listed && entry.0 != ui.place.section());
    other_sections
        .map(|(section, title)| Command::new(title, Change::Study(CourseAction::GoTo(section))))
        .collect()
}

/// Returns a command for each side panel that the foot of the overview leads to.
pub(crate) fn panel_list(view: &View) -> Vec<Command> {
    available(vec![
        Command {
            title: text!("All settings"),
            ..Command::panel(view, Panel::Settings)
        }
        .keywords(text!("properties, metrics, seed")),
        Command::panel(view, Panel::Faults).keywords(text!("inject, script")),
        Command::panel(view, Panel::Log),
        Command::panel(view, Panel::Presets).keywords(text!("examples, presets")),
    ])
}

/// Returns the links at the foot of the overview. The panels are tabs of one another, so a single
/// link is enough when all of them are offered.
pub fn panel_links(view: &View) -> Vec<Command> {
    let panels_in_title = [Panel::Settings, Panel::Faults, Panel::Presets];
    if !panels_in_title
        .into_iter()
        .all(|panel| view.ui.offers(panel))
    {
        return panel_list(view);
    }
    vec![Command {
        title: text!("Settings, faults and scenarios"),
        ..Command::panel(view, Panel::Settings)
    }]
}

fn counterexample(view: &View) -> Command {
    Command::dialog(
        view,
        text!("Break a rule"),
        Dialog::Counterexample { searches: false },
    )
    .keywords(text!("counterexample, remove, challenge, game"))
}

/// Returns the command that opens the tour.
pub fn tour(view: &View) -> Command {
    let open = CourseAction::Find(library::TOUR.into(), 0);
    Command::new(text!("Take the tour"), Change::Study(open))
        .keywords(text!("introduction, tutorial, start, be the traitor"))
        .enabled(!view.ui.mode.locked)
}

/// Returns the available tools that work on the current run.
pub fn tools(view: &View) -> Vec<Command> {
    let ui = &view.ui;
    let can_edit = view.ui.mode.offers_editors();
    available(vec![
        Command::dialog(
            view,
            text!("Edit scenario"),
            Dialog::Editor(EditorStart::Resume),
        ),
        Command::dialog(view, text!("Files: save, open"), Dialog::Files).keywords(text!(
            "export, import, download, image, video, print, offline, PDF, PNG, SVG, GIF, CSV, LaTeX"
        )),
        Command::new(
            text!("Draw a partition"),
            UiAction::PartitionTool(!ui.tools.partitioning),
        )
        .checked(ui.tools.partitioning)
        .enabled(can_edit),
        Command::panel(view, Panel::Comparison)
            .keywords(text!("compare, comparison"))
            .enabled(can_edit),
        sweep(view),
        bound_map(view),
        audit(view),
        game(view).enabled(registry::system(view.scenario.spec.name).has_cases()),
        counterexample(view),
    ])
}

/// Returns the command that audits the run on the stage.
pub fn audit(view: &View) -> Command {
    Command::new(Panel::Audit.title(), Change::Audit(false))
        .keywords(text!(
            "who is the traitor, which node is the traitor, accountability, culprit, evidence, proof"
        ))
        .enabled(view.ui.offers(Panel::Audit) && !view.ui.mode.locked)
        .enabled(is_offered(view.scenario.spec))
}

/// Returns the command that opens the game. If the current system has no cases, the game uses those
/// of another system.
pub fn game(view: &View) -> Command {
    Command::dialog(view, text!("Find the traitor"), Dialog::Game).keywords(text!(
        "which node is the traitor, game, case, accuse, puzzle"
    ))
}

/// Returns the command that opens the table of failure models. In the course, the command first
/// switches to Explore.
pub fn failure_table(view: &View) -> Command {
    let show_table = UiAction::ShowBottomPanel(BottomPanel::Failures);
    let mode = &view.ui.mode;
    let title = BottomPanel::Failures.title();
    let command = if view.ui.place.study.is_some() {
        let explore = Change::Study(CourseAction::GoTo(Section::Explore));
        let is_available = mode.offers_editors() && mode.hidden.is_empty();
        Command::new(title, explore)
            .then(show_table)
            .enabled(is_available)
    } else {
        Command::new(title, show_table).enabled(view.offers(BottomPanel::Failures))
    };
    command.then(UiAction::ScrollTo(PageRegion::Bottom)).keywords(text!(
        "types, kinds, classes, failures, faults, compare, comparison, difference, table, fail-stop, fail-restart, fail-silent, omission, timing, partition, Byzantine"
    ))
}

/// Returns the command that opens the map of n against f, for a system with a bound on traitors.
pub fn bound_map(view: &View) -> Command {
    let show = UiAction::ShowBottomPanel(BottomPanel::Bound);
    Command::new(BottomPanel::Bound.title(), show)
        .then(UiAction::ScrollTo(PageRegion::Bottom))
        .keywords(text!(
            "3f + 1, map of the bound, fault threshold, how many replicas, traitors, experiment, cost"
        ))
        .enabled(view.offers(BottomPanel::Bound))
}

/// Returns the command that reopens this scenario's last parameter sweep. If there was none, the
/// command sweeps over the cluster size.
fn sweep(view: &View) -> Command {
    let previous_sweep = view
        .ui
        .dialogs
        .sweep
        .clone()
        .filter(|sweep| sweep.scenario == view.scenario);
    let request = previous_sweep.unwrap_or_else(|| {
        let server_roles: Vec<_> = view
            .scenario
            .spec
            .roles
            .iter()
            .filter(|role| role.serves)
            .collect();
        // With several server roles, vary the one that allows the most nodes.
        let largest_role = server_roles
            .iter()
            .max_by_key(|role| role.bounds.1)
            .filter(|_| server_roles.len() > 1);
        let field = largest_role.map_or("nodes".into(), |role| format!("cast.{}", role.plural));
        SweepRequest::new(
            Rc::clone(&view.scenario),
            json!({ "vary": [{ "field": field }] }),
        )
    });
    Command::new(text!("Parameter sweep"), UiAction::Sweep(Some(request)))
        .then(UiAction::ShowDialog(Some(Dialog::Sweep)))
        .keywords(text!("plot, vary"))
        .enabled(view.ui.may_open(Dialog::Sweep) && view.ui.allows(Fact::Future))
}

/// Returns the available tools for instructors.
pub fn teaching(view: &View) -> Vec<Command> {
    available(vec![
        Command::dialog(view, text!("Present as slides"), Dialog::Presentation)
            .keywords(text!("presentation, lecture, slides"))
            .enabled(view.ui.place.study.is_none()),
        Command::new(
            text!("Write a lesson"),
            Change::Study(CourseAction::Edit(None)),
        )
        .keywords(text!(
            "instructor, teacher, assignment, homework, quiz, SCORM, Moodle"
        ))
        .enabled(view.ui.may_open(Dialog::LessonEditor)),
        Command::dialog(view, text!("Mark student work"), Dialog::Checker).keywords(text!(
            "instructor, teacher, assignment, marking, grades, grading, check result codes"
        )),
    ])
}

/// Returns the commands for appearance and help.
pub fn page(view: &View) -> Vec<Command> {
    let projector = view.ui.preferences.projector;
    vec![
        match view.ui.preferences.theme {
            Theme::Light => Command::new(text!("Dark theme"), UiAction::SetTheme(Theme::Dark)),
            Theme::Dark => Command::new(text!("Light theme"), UiAction::SetTheme(Theme::Light)),
        },
        Command::new(
            text!("Projector mode: large text"),
            UiAction::Projector(!projector),
        )
        .keywords(text!("presentation, lecture, contrast"))
        .checked(projector),
        Command::dialog(view, text!("Help and keys"), Dialog::Help)
            .keywords(text!("keyboard, shortcuts, legend")),
    ]
}

/// The units of the step buttons: each with its name, and the titles of the two buttons.
pub const STEP_UNITS: [(StepUnit, &str, [&str; 2]); 4] = [
    (
        StepUnit::Event,
        text!("event"),
        [text!("One event back"), text!("One event forward")],
    ),
    (
        StepUnit::Phase,
        text!("phase"),
        [text!("One phase back"), text!("One phase forward")],
    ),
    (
        StepUnit::Decision,
        text!("decision"),
        [text!("One decision back"), text!("One decision forward")],
    ),
    (
        StepUnit::TurningPoint,
        text!("turning point"),
        [
            text!("One turning point back"),
            text!("One turning point forward"),
        ],
    ),
];

/// Returns the playback commands other than play and step.
pub fn playback(view: &View) -> Vec<Command> {
    let (loop_start, loop_end) = view.ui.timeline.loop_range;
    // Choosing a loop mark that is already set clears the loop.
    let mark = |title, is_set, mark| {
        Command::new(
            title,
            UiAction::Loop(if is_set { LoopMark::Clear } else { mark }),
        )
        .checked(is_set)
    };
    available(vec![
        Command::new(text!("Give each event equal time"), Pacing::TogglePace)
            .checked(view.clock.pace == Pace::Events)
            .enabled(!view.ui.mode.hidden.contains(&Part::Speed)),
        mark(text!("Loop from here"), loop_start.is_some(), LoopMark::In),
        mark(text!("Loop to here"), loop_end.is_some(), LoopMark::Out),
        Command::new(text!("Back to the start"), Navigation::Restart),
        Command::new(text!("To the end"), Navigation::End),
    ])
}

/// Returns the commands that control the space-time diagram.
pub fn diagram(view: &View) -> Vec<Command> {
    let follows = view.ui.bottom.window.follow;
    let timestamps = view.shows_timestamps();
    vec![
        Command::new(text!("Zoom in"), Pointer::Zoom(0.5, None)),
        Command::new(text!("Zoom out"), Pointer::Zoom(2.0, None)),
        Command::new(text!("Earlier"), Pointer::Pan(-0.5)),
        Command::new(text!("Later"), Pointer::Pan(0.5)),
        Command::new(text!("Follow"), UiAction::Follow(!follows)).checked(follows),
        Command::new(text!("Timestamps"), UiAction::Timestamps(!timestamps)).checked(timestamps),
    ]
}

/// Returns the command that opens the dialog *Files* with all its formats shown.
fn more_formats(view: &View) -> Command {
    Command::dialog(view, text!("More formats"), Dialog::Files)
        .then(UiAction::Expand(MORE_FORMATS, true))
        .keywords(text!(
            "export, GIF, CSV, JSON, LaTeX, TikZ, Mermaid, ShiViz, recorded trace, exam sheet, spreadsheet"
        ))
}

/// Returns the commands that are in no menu, because they have a button or a key of their own.
fn unlisted(view: &View) -> Vec<Command> {
    let editor = |title, start| Command::dialog(view, title, Dialog::Editor(start));
    let mut commands = vec![
        editor(text!("Edit scenario"), EditorStart::Source)
            .keywords(text!("editor, source, script, YAML, JSON")),
        editor(text!("Add a title or notes"), EditorStart::Form)
            .keywords(text!("description, captions, annotate, rename, node names")),
        Command::dialog(view, text!("Share"), Dialog::Share)
            .keywords(text!("link, embed, QR code")),
        more_formats(view),
        Command::dialog(view, text!("Choose a system"), Dialog::Systems)
            .enabled(!view.ui.mode.locked),
        Command::new(
            text!("Labs"),
            Change::Study(CourseAction::Find("labs".into(), 0)),
        )
        .enabled(!view.ui.mode.locked),
        Command::new(
            text!("Take the course"),
            Change::Study(CourseAction::Find("".into(), 0)),
        )
        .enabled(!view.ui.mode.locked),
        Command::dialog(
            view,
            text!("Find a counterexample"),
            Dialog::Counterexample { searches: true },
        )
        .keywords(text!("violate, violation, shrink")),
        failure_table(view),
        game(view),
        tour(view),
        Command::panel(view, Panel::Log),
        Command::panel(view, Panel::Inspect),
        Command::panel(view, Panel::Overview),
        Command::new(text!("Play, pause"), Navigation::Toggle),
        Command::new(text!("Faster"), Pacing::StepSpeed(StepDirection::Forward))
            .keywords(text!("Speed")),
        Command::new(text!("Slower"), Pacing::StepSpeed(StepDirection::Back))
            .keywords(text!("Speed")),
    ];
    for (unit, _, titles) in STEP_UNITS {
        for (title, direction) in titles
            .into_iter()
            .zip([StepDirection::Back, StepDirection::Forward])
        {
            commands.push(
                Command::new(title, Navigation::Step(unit, direction, 1))
                    .keywords(text!("Step by")),
            );
        }
    }
    for (code, name) in LANGUAGES {
        commands.push(Command::new(name, UiAction::SetLanguage(code)).keywords(text!("Language")));
    }
    commands
}

/// Returns every available command without duplicates, for Search.
pub fn all(view: &View) -> Vec<Command> {
    let groups = [
        unlisted, panel_list, history, tools, teaching, page, playback,
    ];
    let mut commands: Vec<Command> = Vec::new();
    for command in groups.into_iter().flat_map(|group| group(view)) {
        if command.enabled && !commands.contains(&command) {
            commands.push(command);
        }
    }
    for (panel, title) in view.bottom_panels() {
        let command = Command::new(title, UiAction::ShowBottomPanel(panel));
        // A view with runs of its own may already have a command with keywords. Such a view can
        // also be open without being offered, as in a step of the course.
        if !panel.has_own_runs() || view.offers(panel) && !commands.contains(&command) {
            commands.push(command);
        }
        if panel == BottomPanel::SpaceTime {
            commands.extend(
                diagram(view)
                    .into_iter()
                    .map(|command| command.then(UiAction::ShowBottomPanel(panel))),
            );
        }
    }
    commands
}
