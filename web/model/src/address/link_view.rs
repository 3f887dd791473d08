//! Describes how a run is being viewed: the playback position, the speed, the selection and the
//! open panels.
//!
//! The address, shared links, frames and exported pictures are all written from a `LinkView` and
//! read into one, so they agree on what can be restored.
//!
//! The language, the speed and the pace are query parameters. Everything else is packed into the
//! fragment with the run. Defaults are omitted, so that the same view always gives the same link.

mod packed;

use super::options::options;
use crate::edit::typed_link::millionths;
use crate::edit::variation::Variation;
use crate::ui::{BottomPanel, Content, Panel, RestPoint};
use crate::view::{Clock, ReasonMode, Ui};
use quorumscope_engine::base::time::Time;
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::scenario::Scenario;
use quorumscope_explain::narrator::Level;
use quorumscope_export::link::query_of;
use quorumscope_scene::spacetime::Window;
use quorumscope_session::playback::{Pace, Pacing, Playback, PlaybackCommand};
use quorumscope_session::target::Target;
use quorumscope_session::visibility::Fact;
use quorumscope_systems::bound_map::Cost;
use serde_json::Value;

/// What a link restores besides the run. `None` leaves a part at its default.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct LinkView {
    /// The playback position.
    pub moment: Option<Time>,
    /// The number of events up to the playback position. Set only if further events happen at the
    /// same instant.
    pub event: Option<u64>,
    /// Set if playback has paused by itself at this position, on the event that decides the
    /// outcome.
    pub rest: Option<RestPoint>,
    /// Whether the run starts playing from the position. If so, `rest` refers to a later pause.
    pub plays: bool,
    /// The code of the chosen language.
    pub language: Option<&'static str>,
    /// The chosen speed, in simulated milliseconds per second.
    pub speed: Option<f64>,
    /// Whether playback is paced by events.
    pub by_events: bool,
    /// The number of events per second when playback is paced by events.
    pub rate: Option<f64>,
    /// How the comparison run differs from the main run.
    pub comparison: Option<Variation>,
    /// The selection.
    pub selected: Option<Target>,
    /// The open panels.
    pub tabs: Tabs,
    /// The JSON document that describes the open parameter sweep.
    pub sweep: Option<Value>,
    /// The open case of the game.
    pub case: Option<u64>,
}

/// The open panels, and what they show.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct Tabs {
    /// The side panel.
    pub side: Option<Panel>,
    /// The panel below the stage.
    pub bottom: Option<BottomPanel>,
    /// Whether the reason for the outcome replaces the panel below the stage.
    pub reason: ReasonMode,
    /// The diagram's range, if the user has zoomed or panned it.
    pub zoom: Option<Window>,
    /// Whether the diagram has logical timestamps.
    pub timestamps: Option<bool>,
    /// Whether each compared run has a diagram.
    pub aligned: Option<bool>,
    /// The client and the number of the request whose critical path is shown.
    pub request: Option<(NodeId, u32)>,
    /// The node that fails in the table of failure models, if the visitor has chosen one.
    pub failing: Option<NodeId>,
    /// The cost that the map of n and f shows.
    pub cost: Option<Cost>,
    /// The narration's level of detail.
    pub level: Option<Level>,
    /// The node whose knowledge alone is shown.
    pub viewpoint: Option<NodeId>,
    /// The servers whose logs the open audit pools, one bit each.
    pub witnesses: Option<u64>,
}

/// The optional parts of a [`LinkView`] that a link keeps.
#[derive(Clone, Copy, Debug, Default)]
pub struct KeptParts {
    /// The playback position.
    pub moment: bool,
    /// The open panels, and what they show.
    pub tabs: bool,
    /// The selection.
    pub selection: bool,
}

impl LinkView {
    /// Returns the default view, positioned at `moment`.
    #[must_use]
    pub fn at(moment: Time) -> Self {
        Self {
            moment: Some(moment),
            ..Self::default()
        }
    }

    /// Describes what the page shows at `now`.
    #[must_use]
    pub fn of(ui: &Ui, scenario: &Scenario, clock: &Clock, now: Time) -> Self {
        let by_events = clock.pace == Pace::Events;
        let has_custom_rate = by_events && (clock.rate - Playback::default().rate()).abs() > 1e-6;
        Self {
            // The start is the default position, unless playback stands between two events of that
            // instant.
            moment: Some(now).filter(|moment| *moment > Time::ZERO || clock.within.is_some()),
            event: clock.within,
            rest: clock.rest.filter(|_| now > Time::ZERO),
            plays: false,
            language: ui.preferences.language,
            speed: clock.is_chosen.then_some(clock.speed),
            by_events,
            rate: has_custom_rate.then_some(clock.rate),
            comparison: ui.comparison.clone(),
            selected: ui.selection.current,
            tabs: Tabs::of(ui, scenario),
            sweep: None,
            case: None,
        }
    }

    /// Removes the parts of the view that `kept` does not select.
    #[must_use]
    pub fn keeping(mut self, kept: KeptParts) -> Self {
        if !kept.moment {
            (self.moment, self.rest, self.tabs.reason) = (None, None, ReasonMode::Automatic);
            self.event = None;
        }
        if !kept.tabs {
            self.tabs = Tabs::default();
        }
        self.selected.take_if(|_| !kept.selection);
        self
    }

    /// Changes the view to play from the earlier instant `start`, up to its rest if it has one.
    #[must_use]
    pub const fn playing_from(mut self, start: Time) -> Self {
        (self.moment, self.event, self.plays) = (Some(start), None, true);
        self.tabs.reason = ReasonMode::Automatic;
        self
    }

    /// Changes the view to have no position, and to play from the start up to its rest if it has
    /// one.
    #[must_use]
    pub const fn playing_to_rest(mut self) -> Self {
        (self.moment, self.event, self.plays) = (None, None, self.rest.is_some());
        self.tabs.reason = ReasonMode::Automatic;
        self
    }

    /// Returns the query parameters that accompany a packed run.
    pub(super) fn parameters(&self) -> Vec<String> {
        let mut parameters = self.pacing();
        parameters.extend(self.language.map(|code| format!("lang={code}")));
        parameters
    }

    /// Returns the query parameters for the speed and the pace, omitting defaults.
    fn pacing(&self) -> Vec<String> {
        let speed =
            (self.speed).map(|speed| format!("speed={}", millionths((speed * 1e6).round() as u64)));
        let pace = self.by_events.then(|| "pace=events".into());
        speed.into_iter().chain(pace).collect()
    }

    /// Returns `address` with this view's speed and pace.
    pub(crate) fn paced(&self, address: &str) -> String {
        let pacing = self.pacing();
        if options(&query_of(address)).view.pacing() == pacing {
            return address.into();
        }
        super::with_query(address, &|name| !["speed", "pace"].contains(&name), &pacing)
    }

    /// Returns the parameters that append this view to a typed (readable) link, or `None` if only a
    /// packed link can hold the view.
    pub(crate) fn typed(&self) -> Option<String> {
        // A typed link can carry the event count and a plain rest. Only a packed link can carry
        // whatever is left to pack without them.
        let remainder = Self {
            rest: self
                .rest
                .filter(|rest_parameter| rest_parameter.action.is_some()),
            event: None,
            ..self.clone()
        };
        let rest_parameter = if self.rest.is_some() { "&rest=1" } else { "" };
        let event_parameter = self.event.map_or(String::new(), |event_parameter| {
            format!("&event={event_parameter}")
        });
        let moment = (self.moment)
            .map(|at| format!("&t={}{event_parameter}{rest_parameter}", millionths(at.0)));
        remainder
            .pack()
            .is_empty()
            .then(|| moment.unwrap_or_default())
    }

    /// Returns the selection and the viewpoint. Each is dropped if it refers to a node that a run
    /// of `nodes` nodes lacks.
    pub(crate) fn focus(&self, nodes: u16) -> (Option<Target>, Option<NodeId>) {
        (
            self.selected.filter(|target| target.exists_among(nodes)),
            self.tabs.viewpoint.filter(|viewpoint| viewpoint.0 < nodes),
        )
    }

    /// Restores the panels and the selection into `ui`, for a run of `nodes` nodes.
    pub(crate) fn restore(&self, nodes: u16, ui: &mut Ui) {
        let shows_faults = ui.allows(Fact::Faults);
        let tabs = self.tabs;
        let bottom = &mut ui.bottom;
        let selection = &mut ui.selection;
        ui.side.panel = tabs.side.unwrap_or(ui.side.panel);
        ui.preferences.level = tabs.level.unwrap_or(ui.preferences.level);
        bottom.panel = tabs.bottom.unwrap_or(bottom.panel);
        bottom.window = tabs.zoom.unwrap_or(bottom.window);
        bottom.timestamps = tabs.timestamps.or(bottom.timestamps);
        (bottom.request, bottom.aligned) = (tabs.request, tabs.aligned);
        bottom.failing = tabs.failing;
        bottom.cost = tabs.cost;
        // The reason for the outcome would reveal hidden faults.
        if shows_faults {
            bottom.reason = tabs.reason;
        }
        let (target, viewpoint) = self.focus(nodes);
        selection.focus_on(target, viewpoint);
        if let Some(witnesses) = tabs.witnesses {
            (selection.witnesses, ui.side.panel) = (witnesses, Panel::Audit);
        }
        ui.comparison.clone_from(&self.comparison);
    }

    /// Applies this view's speed and pace to `playback`.
    pub(crate) fn set_pacing(&self, playback: &mut Playback) {
        if let Some(speed) = self.speed {
            playback.apply(PlaybackCommand::Choose(Pacing::Speed(speed)));
        }
        let pace = if self.by_events {
            Pace::Events
        } else {
            playback.pace()
        };
        playback.apply(PlaybackCommand::RestorePace(
            pace,
            self.rate.unwrap_or(playback.rate()),
        ));
    }
}

impl Tabs {
    /// Describes the open panels, leaving out defaults and the options of panels that are closed.
    fn of(ui: &Ui, scenario: &Scenario) -> Self {
        let bottom = &ui.bottom;
        let is_compared = ui.comparison.is_some();
        let is_linkable = |non_default_panel: &Panel| {
            non_default_panel.code().is_some()
                && (*non_default_panel != Panel::Comparison || is_compared)
        };
        let non_default_panel = Some(bottom.panel)
            .filter(|non_default_panel| *non_default_panel != BottomPanel::default_for(scenario));
        let window = bottom.window;
        let has_diagram = bottom.panel.has(BottomPanel::SpaceTime);
        let is_zoomed = has_diagram && (window.default_span.is_none() || !window.follow);
        Self {
            side: Some(ui.side.panel).filter(is_linkable),
            bottom: non_default_panel,
            reason: match bottom.reason {
                // The reason appears automatically only in place of the default panel. With another
                // panel open, a dismissal need not be recorded.
                ReasonMode::Dismissed if non_default_panel.is_some() => ReasonMode::Automatic,
                mode => mode,
            },
            zoom: is_zoomed.then(|| zoom(window.span, (!window.follow).then_some(window.from))),
            timestamps: bottom.timestamps.filter(|_| has_diagram),
            aligned: bottom.aligned.filter(|_| is_compared),
            request: bottom.request.filter(|_| bottom.panel == BottomPanel::Path),
            failing: bottom
                .failing
                .filter(|_| bottom.panel == BottomPanel::Failures),
            cost: bottom.cost.filter(|_| bottom.panel == BottomPanel::Bound),
            level: Some(ui.preferences.level).filter(|level| *level != Level::Summary),
            viewpoint: ui.visibility().viewpoint(),
            witnesses: ui
                .visibility()
                .shows_audit()
                .then_some(ui.selection.witnesses),
        }
    }

    /// Returns the value of `view=` for the single panel that a frame has room for. A panel that
    /// edits the run is never chosen, and an exercise gets no analysis.
    pub(super) fn framed(self, is_exercise: bool) -> Option<&'static str> {
        let is_adjusted = self.zoom.is_some() || self.timestamps.is_some();
        let is_allowed = |content| match content {
            Content::Run => true,
            Content::Analysis | Content::OwnRuns => !is_exercise,
            Content::Editor => false,
        };
        // The diagram is shown if the visitor has adjusted it, even if the view names no panel.
        let bottom = match self
            .bottom
            .or(is_adjusted.then_some(BottomPanel::SpaceTime))
        {
            Some(BottomPanel::Both) => Some("spacetime,table"),
            Some(panel) if panel.is_tab() && is_allowed(panel.content()) => panel.name(),
            _ => None,
        };
        let side = match self.side {
            Some(panel) if is_allowed(panel.content()) => panel.name(),
            _ => None,
        };
        bottom.or(side)
    }
}

/// Returns a diagram window rounded to whole microseconds. Without a left edge (`from`), the window
/// follows the playhead.
fn zoom(span: f64, from: Option<f64>) -> Window {
    let window = Window {
        from: from.unwrap_or(0.0).round(),
        follow: from.is_none(),
        ..Window::following(span.round())
    };
    // Zooming by a factor of 1 clamps the width to its limits.
    window.zoomed(1.0, 0.0)
}
