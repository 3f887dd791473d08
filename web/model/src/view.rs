//! Defines the `View`, which is everything that components, links and host pages may read.
//!
//! A `View` is a snapshot of the page's state as plain values, and is rebuilt after each action
//! that needs a render. The run's events are not copied into it. They are read on request, through
//! the accessors in `reading`.
//!
//! Exercises and lessons hide some facts, such as the faults. `restricted` removes those facts from
//! the fields, and the accessors check the same `Visibility`, so that a component cannot reveal
//! them by accident.

mod about;
mod availability;
pub mod caption;
pub mod critical_path;
mod differences;
mod explanation;
pub mod figure;
pub mod interface;
pub mod mode;
mod picture;
mod reading;
mod restricted;
pub mod slider;
pub mod table_figure;
pub mod telling;
pub mod totals;

pub(crate) use explanation::shown_bound;
pub use explanation::{Explanation, ReasonMode};
pub use interface::Ui;
pub use reading::Events;
pub(crate) use restricted::shown_timeline;

use crate::ui::{BottomPanel, Notice, Panel, Part};
use quorumscope_engine::analysis::forecast::Forecast;
use quorumscope_engine::analysis::operations::Operations;
use quorumscope_engine::base::problem::Problem;
use quorumscope_engine::base::time::Time;
use quorumscope_engine::declarations::chart::{Chart, Plot};
use quorumscope_engine::declarations::preset::Preset;
use quorumscope_engine::drawing::stage::Card;
use quorumscope_engine::fault::FaultInjection;
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::registry;
use quorumscope_engine::scenario::{Note, Scenario};
use quorumscope_engine::text::language::decimal;
use quorumscope_engine::trace::{EventId, Transit};
use quorumscope_engine::world::Awaited;
use quorumscope_engine::{t, text};
use quorumscope_explain::narrator::Level;
use quorumscope_explain::narrator::caption::Violation;
use quorumscope_explain::narrator::{Line, Narrator};
use quorumscope_explain::phases::PhaseState;
use quorumscope_exploration::adversary::SearchOutcome;
use quorumscope_export::exercise;
use quorumscope_scene::description::describe;
use quorumscope_scene::layout::{Layout, LayoutCache};
use quorumscope_scene::text::capital;
use quorumscope_session::focus::Focus;
use quorumscope_session::knowledge::LastReceived;
use quorumscope_session::marks::Tick;
use quorumscope_session::message_details::MessageDetails;
use quorumscope_session::notes;
use quorumscope_session::playback::Pace;
use quorumscope_session::present::{Present, RunReader};
use quorumscope_session::target::Target;
use quorumscope_session::time_scale::TimeScale;
use quorumscope_session::timeline::Timeline;
use quorumscope_session::visibility::Fact;
use std::rc::Rc;

/// The playback state.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Clock {
    /// Whether playback is running.
    pub playing: bool,
    /// Whether playback is continuous or event by event.
    pub pace: Pace,
    /// Simulated milliseconds per real second.
    pub speed: f64,
    /// The speed that fits the run as it was opened. The page calls this speed 1×.
    pub normal_speed: f64,
    /// Whether the page has changed the speed from 1×, because the latency has changed too much for
    /// that speed.
    pub is_adjusted: bool,
    /// Whether the user or the address has set the speed.
    pub is_chosen: bool,
    /// The deciding event, while playback rests on it.
    pub rest: Option<crate::ui::RestPoint>,
    /// The instant just before the first failure so far, unless the user has chosen a moment.
    pub before_failure: Option<Time>,
    /// Whether the user has paused at the current instant, or has gone to it.
    pub is_moment_chosen: bool,
    /// The number of events so far. Set only while the run is paused between two events of one
    /// instant, or after a step within the first instant.
    pub within: Option<u64>,
    /// Events per real second.
    pub rate: f64,
    /// The latest time simulated so far.
    pub horizon: Time,
    /// Whether the run has been simulated to its end.
    pub complete: bool,
    /// When the run becomes purely repetitive, if it does.
    pub repeats_from: Option<Time>,
    /// Whether a seek is in progress.
    pub busy: bool,
    /// Whether an idle interval is being fast-forwarded.
    pub fast_forwarding: bool,
    /// Whether the run stopped at the memory limit.
    pub out_of_memory: bool,
    /// Whether all optional data was discarded to save memory.
    pub low_memory: bool,
}

/// Everything that components may show.
#[derive(Clone, Debug)]
pub struct View {
    /// A counter that changes whenever any other field does.
    pub version: u64,
    /// The run's state at the playback position.
    pub present: Rc<Present>,
    /// The scenario, with all injected actions.
    pub scenario: Rc<Scenario>,
    /// Read access to the run's events, including those simulated ahead.
    pub(crate) reader: RunReader,
    /// The run as it was before the last edit.
    pub(crate) previous_run: Option<RunReader>,
    /// Whether the previous run is drawn.
    pub shows_previous_run: bool,
    /// The phases of the request in focus.
    pub phases: Rc<[PhaseState]>,
    /// The comparison run.
    pub comparison: Option<ComparisonRun>,
    /// A second comparison run, if three systems are compared.
    pub third_run: Option<ComparisonRun>,
    /// The time up to which both this run and the previous branch have been simulated.
    pub common_horizon: Time,
    /// For an unfinished run, its estimated size and whether that fits in memory.
    pub forecast: Option<(Forecast, bool)>,
    /// Marks on the scrubber.
    pub ticks: Rc<[Tick]>,
    /// The timeline's axis.
    pub timeline: Timeline,
    /// The scale of the diagram's time axis.
    pub diagram_scale: TimeScale,
    /// The repeated events, each with its repetition count.
    pub repeats: Rc<[(EventId, u32)]>,
    /// Whether there is a change to undo.
    pub can_undo: bool,
    /// Whether there is a change to redo.
    pub can_redo: bool,
    /// The current preset, if it is unmodified.
    pub preset: Option<&'static Preset>,
    /// The fragment of the link to this run. Empty if the run is too long for a link, or is a
    /// secret.
    pub link: Rc<str>,
    /// The query and the fragment that open this place as a full page. Empty if there are none.
    pub place_link: Rc<str>,
    /// The sentence and the settings of a figure.
    pub figure: Option<Rc<figure::FigureView>>,
    /// The trace hash at the run's end, which identifies the run, once it is known.
    pub final_hash: Option<u64>,
    /// Whether the trace hash matches the hash in the link that opened the run.
    pub matches_link: bool,
    /// The cache of stage layouts, which is shared with the earlier views.
    pub(crate) layouts: Rc<LayoutCache>,
    /// The playback state.
    pub clock: Clock,
    /// The UI state.
    pub ui: Ui,
    /// The notice, if there is one.
    pub notice: Option<Notice>,
    /// The validation error of the last rejected action.
    pub action_error: Option<Problem>,
    /// The rate-limited announcement for screen readers.
    pub announcement: Rc<str>,
    /// The run's line for [`caption::choose`]. The line describes the latest event or, at a rest,
    /// the outcome, in which case it has no `members`.
    pub caption: Option<Rc<Line>>,
    /// The author's notes, in order of time.
    pub notes: Rc<[Note]>,
    /// The scenario for which the notes were written. Used only to decide which notes are exported.
    pub(crate) annotated: Rc<Scenario>,
    /// The moment of the note that is shown in place of the caption.
    pub note: Option<Time>,
    /// Whether the caption describes the user's last edit.
    pub caption_is_edit: bool,
    /// Whether playback rests on the deciding event.
    pub is_resting: bool,
    /// Whether the caption at the rest is the point of a written account.
    pub shows_written_point: bool,
    /// Why the script action at the current instant has no effect, if it has none.
    pub action_warning: Option<Rc<str>>,
    /// The first violation of each property. Empty in a node's local view.
    pub violations: Rc<[Violation]>,
    /// The outcome with its reason. Set at a violation and at the end of the run.
    pub explanation: Option<Rc<Explanation>>,
    /// In a comparison, the outcome of each run that has ended without a violation. The main run
    /// comes first.
    pub compared_outcomes: [Option<Rc<Explanation>>; 3],
    /// The critical path of a response, while its panel is open.
    pub path: Option<Rc<critical_path::PathPanel>>,
    /// The highlights of the selection.
    pub focus: Focus,
    /// Details of the selected message.
    pub details: Option<Rc<MessageDetails>>,
    /// What the viewpoint node last received from each peer.
    pub last_received: Option<Rc<[Option<LastReceived>]>>,
    /// The plot of the chart that is open below the stage, for the current instant.
    pub plot: Option<Rc<Plot>>,
    /// The results so far of searching the possible choices of a Byzantine node that awaits the
    /// user's input.
    pub choice_outcomes: Option<SearchOutcome>,
}

/// A comparison run, at the main run's time.
#[derive(Clone, Debug)]
pub struct ComparisonRun {
    /// A short description of how this run differs from the main run.
    pub title: String,
    /// The run's state at the playback position.
    pub present: Rc<Present>,
    /// The run's scenario.
    pub scenario: Rc<Scenario>,
    /// Indices of the main run's actions that were dropped or reduced, with reasons.
    pub omitted: Rc<[(usize, String)]>,
    /// Indices of the main run's actions that were adapted, with their replacements.
    pub adapted: Rc<[(usize, FaultInjection)]>,
    /// The number of message delays that a request takes without faults, in the main run and in
    /// this run.
    pub message_delays: [Option<usize>; 2],
    /// Read access to the run's events.
    pub(crate) reader: RunReader,
    /// The trace hash at the run's end, once it is known.
    pub final_hash: Option<u64>,
    /// The plot of the open chart for this run, if a lesson shows both runs.
    pub plot: Option<Rc<Plot>>,
}

impl PartialEq for View {
    fn eq(&self, other: &Self) -> bool {
        self.version == other.version
    }
}

impl View {
    /// Returns the times at the left and right edges of the diagram, in microseconds.
    #[must_use]
    pub fn diagram_range(&self) -> [f64; 2] {
        let scale = &self.diagram_scale;
        let window = self.ui.bottom.window.at(self.present.now, scale);
        [0.0, 1.0].map(|edge| window.time_at(edge, scale))
    }

    /// Returns the scenario and the format for an export, or `None` if the format would reveal
    /// hidden faults.
    #[must_use]
    pub fn export(&self, format: &'static str) -> Option<(Rc<Scenario>, &'static str)> {
        if self.ui.allows(Fact::Script) {
            let run = notes::for_export(Rc::clone(&self.scenario), &self.annotated, format);
            return Some((run, format));
        }
        let format = exercise::variant_of(format)?;
        Some((self.whole_scenario(), format))
    }

    /// Returns the scenario including its hidden faults, with the notes that still fit it. This is
    /// for a picture that hides the faults by itself.
    #[must_use]
    pub fn whole_scenario(&self) -> Rc<Scenario> {
        let run = if self.ui.allows(Fact::Script) {
            Rc::clone(&self.scenario)
        } else {
            Rc::new(self.reader.with_world(|world| world.scenario().clone()))
        };
        notes::for_others(run, &self.annotated)
    }

    /// Returns whether the quorum stays a fixed number, even if that is the system's own size.
    ///
    /// The quorum is fixed in a frame whose author has set the quorum, so that the control of n
    /// never moves the control of the quorum.
    #[must_use]
    pub fn has_fixed_quorum(&self) -> bool {
        let authors = self.ui.side.original.as_ref().unwrap_or(&self.scenario);
        self.ui.mode.has_sliders && crate::edit::setup::has_fixed_quorum(authors)
    }

    /// Returns the runs that are shown beside the main run.
    pub fn compared_runs(&self) -> impl Iterator<Item = &ComparisonRun> {
        self.comparison.iter().chain(&self.third_run)
    }

    /// Returns a view whose main run is the run at this index of [`Self::compared_runs`], for
    /// exports.
    #[must_use]
    pub fn comparison_view(&self, index: usize) -> Option<Self> {
        let mut view = self.clone();
        let other = self.compared_runs().nth(index)?.clone();
        (view.comparison, view.third_run) = (None, None);
        (view.present, view.scenario) = (other.present, other.scenario);
        (view.reader, view.final_hash, view.preset) = (other.reader, other.final_hash, None);
        view.ui.selection.focus_on(None, None);
        view.clock.complete = false;
        Some(view)
    }

    /// Returns the narrator for this run.
    #[must_use]
    pub fn narrator(&self) -> Narrator<'_> {
        Narrator {
            scenario: &self.scenario,
            properties: &self.present.properties,
            event_log: None,
            no_effect_actions: &self.present.no_effect_actions,
            repeats: &self.repeats,
        }
    }

    /// Replaces operation ids in a text with descriptions: `put x = 7` for `c4#7`.
    #[must_use]
    pub fn with_operations(&self, text: &str) -> String {
        self.operations(|names| names.resolve(text))
    }

    /// Gives access to the names of this run's operations.
    pub fn operations<R>(&self, read: impl FnOnce(Operations<'_>) -> R) -> R {
        self.reader
            .event_log(|run| read(Operations::new(&self.scenario, Some(run))))
    }

    /// Returns whether the diagram shows logical timestamps.
    #[must_use]
    pub(crate) fn shows_timestamps(&self) -> bool {
        self.ui.shows_timestamps(self.present.spec)
    }

    /// Returns the system's charts. An exercise has none, because they would reveal the faults.
    #[must_use]
    pub fn charts(&self) -> &'static [&'static Chart] {
        if self.ui.allows(Fact::Faults) && !self.ui.mode.hidden.contains(&Part::CHARTS) {
            registry::system(self.present.spec.name).charts()
        } else {
            &[]
        }
    }

    /// Returns the chart that is open below the stage.
    #[must_use]
    pub fn chart(&self) -> Option<&'static Chart> {
        let BottomPanel::Chart(index) = self.ui.bottom.panel else {
            return None;
        };
        self.charts().get(usize::from(index)).copied()
    }

    /// Returns whether the run has ended, or only repeats itself from now on.
    #[must_use]
    pub fn is_over(&self) -> bool {
        let now = self.present.now;
        self.present.ended
            || self
                .clock
                .repeats_from
                .is_some_and(|repeats_from| now >= repeats_from)
    }

    /// Returns the messages of user-controlled Byzantine nodes that await the user's choice. There
    /// are none if the run is read-only, or has ended before the user chose.
    #[must_use]
    pub fn pending_choices(&self) -> &[Awaited] {
        let present = &self.present;
        // A message intercepted at the run's last event still awaits a choice.
        let just_sent = |held: &Awaited| held.transit.sent == present.now;
        let is_too_late = present.ended && !present.awaited.iter().any(just_sent);
        if self.ui.mode.locked || is_too_late {
            &[]
        } else {
            &present.awaited
        }
    }

    /// Returns whether a suggested next step belongs above the open side panel. It belongs above
    /// the presets, or above any panel if there is no overview to hold the experiments.
    #[must_use]
    pub fn has_room_for_suggestion(&self) -> bool {
        let ui = &self.ui;
        ui.shown_panel()
            .is_some_and(|panel| panel == Panel::Presets || !ui.offers(Panel::Overview))
            && ui.mode.abilities().fills_window
            && ui.place.study.is_none()
            && self.ui.allows(Fact::GlobalState)
            && !self.has_commentary()
    }

    /// Returns whether *Undo* belongs beside the experiments. It does not if the last change only
    /// opened a system.
    #[must_use]
    pub fn can_undo_experiment(&self) -> bool {
        let system = self.scenario.spec.name;
        let first = || {
            registry::system(system)
                .presets()
                .first()
                .map(|preset| preset.name)
        };
        let is_opening = |preset: &Preset| {
            Some(preset.name) == registry::system(system).opening().preset.or_else(first)
        };
        self.can_undo && !self.preset.is_some_and(is_opening)
    }

    /// Returns whether the buttons of the experiments are shown.
    #[must_use]
    pub fn shows_experiments(&self) -> bool {
        let ui = &self.ui;
        ui.shown_panel() == Some(Panel::Overview)
            && ui.allows(Fact::GlobalState)
            && ui.offers(Panel::Faults)
    }

    /// Returns the notice, if it is shown with the experiments' buttons. A banner would cover the
    /// experiment's result.
    #[must_use]
    pub fn experiment_line(&self) -> Option<&str> {
        let notice = self.notice.as_ref()?;
        (notice.is_of_experiment && self.shows_experiments()).then_some(&notice.text)
    }

    /// Returns the positions of the nodes on the stage.
    #[must_use]
    pub fn layout(&self) -> Layout {
        Layout::clone(&self.layouts.get(self.ui.viewport.stage, &self.present))
    }

    /// Describes the stage in words.
    #[must_use]
    pub fn stage_description(&self) -> String {
        describe(&self.present, self.ui.visibility().viewpoint())
    }

    /// Returns a node's card, if it has been built, restricted to what the viewpoint node can see.
    #[must_use]
    pub fn card(&self, node: NodeId) -> Option<Card> {
        if !self.ui.visibility().shows_node(node) {
            return None;
        }
        let mut card = self.present.board.card(node)?.clone();
        if !self.ui.allows(Fact::OtherNodes) {
            card.conceal();
        }
        Some(card)
    }

    /// Returns the selection as the target of a fault. A selected event resolves to its message or
    /// its node.
    #[must_use]
    pub fn fault_target(&self) -> Option<Target> {
        let target = self.ui.selection.current?;
        let Target::Event(_) = target else {
            return Some(target);
        };
        let focus = self.selection();
        let message = focus
            .transit
            .map(|transit| Target::Message(transit.message, transit.to));
        message.or(focus.node.map(Target::Node))
    }

    /// Returns the highlights of the selection, ignoring the hover.
    #[must_use]
    pub fn selection(&self) -> Focus {
        let flights = &self.present.flights;
        self.reader
            .event_log(|event_log| Focus::of(self.ui.selection.current, event_log, flights))
    }

    /// Returns a short label for a target.
    #[must_use]
    pub fn target_label(&self, target: Target) -> String {
        match target {
            Target::Node(node) => self.name(node),
            Target::Link(from, to) => t!(
                "Link {from} – {to}",
                from = self.short_name(from),
                to = self.short_name(to)
            ),
            Target::Cell(node, slot) => {
                t!(
                    "{Slot} at {node}",
                    slot = self.slot(slot),
                    node = self.short_name(node)
                )
            }
            Target::Message(message, to) => {
                let flights = &self.present.flights;
                let focus = self
                    .reader
                    .event_log(|log| Focus::of(Some(Target::Message(message, to)), log, flights));
                focus.transit.map_or_else(
                    || t!("Message {number}", number = message.0),
                    |transit| self.message_label(&transit),
                )
            }
            Target::Event(id) => self.event_label(id).unwrap_or_default(),
        }
    }

    /// Returns an event's time and sentence. An event that was selected and is now hidden keeps
    /// only its time.
    fn event_label(&self, id: EventId) -> Option<String> {
        let at = self.reader.event_log(|log| Some(log.event(id)?.at))?;
        let line = self.events(|events| events.narrate(events.get(id)?, Level::Paper));
        let text = line
            .map(|line| format!(": {}", line.text))
            .unwrap_or_default();
        Some(format!("{} ms{text}", decimal(at.ms(), 1)))
    }

    /// Describes a message by its kind, sequence number, sender and recipient.
    #[must_use]
    pub fn message_label(&self, transit: &Transit) -> String {
        let kind = self.present.kinds.get(usize::from(transit.kind));
        let kind = kind.map_or(text!("message"), |kind| kind.title);
        let number = match transit.label.sequence {
            0 => String::new(),
            sequence => format!(" {sequence}"),
        };
        let from = self.short_name(transit.from);
        let to = self.short_name(transit.to);
        format!("{}{number}, {from} → {to}", capital(t(kind)))
    }

    /// Returns a node's short name, as drawn on the canvases.
    #[must_use]
    pub fn short_name(&self, node: NodeId) -> String {
        self.present.membership.short(node)
    }

    /// Returns a node's display name.
    #[must_use]
    pub fn name(&self, node: NodeId) -> String {
        let membership = &self.present.membership;
        let given = membership.given_name(node);
        given.map_or_else(|| capital(&membership.name(node)), String::from)
    }

    /// Returns a slot's name in the system's terminology.
    #[must_use]
    pub fn slot(&self, slot: u64) -> String {
        let name = self.present.spec.words.slot.unwrap_or(text!("slot"));
        format!("{} {slot}", t(name))
    }
}

impl View {
    /// Returns whether the page may warn about the scenario's inputs. It may for a run that the
    /// user has written or changed, and may see in full.
    #[must_use]
    pub fn may_warn_of_inputs(&self) -> bool {
        let scenario = &self.scenario;
        let mode = &self.ui.mode;
        let states_something = || {
            let defaults = Scenario::of(scenario.spec);
            !scenario.script.is_empty()
                || scenario.settings != defaults.settings
                || scenario.fifo.is_some()
                || scenario.workload != defaults.workload
        };
        self.ui.allows(Fact::Faults)
            && !(!mode.abilities().fills_window
                || self.ui.place.study.is_some()
                || self.preset.is_some())
            && states_something()
    }
}
