//! The main run, with the state that the page derives from it: link, highlights, chart and caption.
//!
//! Playback, the selection and the panels are elsewhere, because a comparison run shares them.

use super::critical_path::PathState;
use super::narration::captions::Captioner;
use crate::address::RunFingerprint;
use crate::edit::variation::Variation;
use crate::run::board::ActiveNodes;
use crate::run::exercise::unscripted;
use crate::run::focus::Focus;
use crate::run::knowledge::{LastReceived, last_received};
use crate::run::marks::{Marks, reported_violations};
use crate::run::message_details::MessageDetails;
use crate::run::present::Present;
use crate::run::session::Session;

use crate::state::speed::Baseline;
use crate::ui::Target;
use crate::view::Explanation;
use quorumscope_core::analysis::adversary::{AdversarySearch, SearchOutcome};
use quorumscope_core::analysis::chart::sweep::Sweeping;
use quorumscope_core::analysis::chart::{Pick, Plot};
use quorumscope_core::analysis::forecast::Forecast;
use quorumscope_core::analysis::outcome::slices::Sliced;
use quorumscope_core::analysis::preset::Preset;
use quorumscope_core::engine::base::time::{Span, Time};
use quorumscope_core::engine::model::protocol::NodeId;
use quorumscope_core::engine::scenario::Scenario;
use std::rc::Rc;

/// What replays find: an explanation, and the time of the deciding event if that was asked for.
pub(crate) type Found = (Option<Rc<Explanation>>, Option<Time>);

/// The explanation of an outcome, which is worked out over several frames.
#[derive(Default)]
pub(crate) struct Explained {
    /// The severity and the time of the violation that it is for, if any.
    pub(crate) violation: Option<(u8, Time)>,
    /// The replays, until they are done.
    pub(crate) work: Option<Sliced<'static, Found>>,
    pub(crate) result: Option<Rc<Explanation>>,
    pub(crate) deciding_event: Option<Time>,
    /// Whether a view has been built since the result last changed.
    pub(crate) is_seen: bool,
}

/// A run on the page.
pub struct Track {
    pub session: Session,
    /// The scenario, with all injected actions.
    pub scenario: Rc<Scenario>,
    /// The scenario that is shown: in an exercise, without its script.
    pub(crate) visible_scenario: Rc<Scenario>,
    /// The preset that the scenario equals, if any.
    pub(crate) preset: Option<&'static Preset>,
    /// What the playback speed and the axis of the diagram were fitted to.
    pub(crate) baseline: Baseline,
    /// The URL fragment of the run's share link.
    pub link: Rc<str>,
    /// Whether a lesson evaluates the run, in which case playback continues through the final
    /// steady state.
    pub(crate) has_goal: bool,
    /// Whether the link includes the final trace hash.
    pub(crate) link_has_hash: bool,
    /// The trace hash in the opened share link, kept until it is compared with this run's hash.
    pub(crate) expected: Option<RunFingerprint>,
    /// Whether the final trace hash matched the one in the link.
    pub(crate) matches_link: bool,
    /// The snapshot of the run that is painted.
    pub present: Rc<Present>,
    /// The nodes whose cards are expanded.
    attention: ActiveNodes,
    present_version: (u64, u64),
    /// The session version that the DOM shows.
    rendered_version: (u64, u64),
    pub(crate) marks: Marks,
    /// How large the run is going to be, and whether there is memory for it.
    pub(crate) forecast: Option<(Forecast, bool)>,
    /// Whether that is still the estimate for an earlier scenario.
    pub(crate) needs_forecast: bool,
    /// The selected or hovered target, and its highlights.
    pub(crate) focus: (Option<Target>, Focus),
    /// The details of the selected message.
    pub(crate) details: Option<Rc<MessageDetails>>,
    /// The last message from each node that the viewpoint node has received.
    pub(crate) last_received: Option<Rc<[Option<LastReceived>]>>,
    /// The open chart, and its cache key: name, progress of the run and viewpoint.
    pub plot: Option<Rc<Plot>>,
    pub(crate) plot_key: Option<(&'static str, u64, Pick)>,
    /// How many more updates a slow chart skips before it is recomputed.
    pub(crate) plot_skips: u8,
    /// The open chart's background runs, if it needs any.
    pub(crate) sweep: Option<(&'static str, Sweeping)>,
    /// The event at which a Byzantine node awaits the user, and the search over its choices.
    pub(crate) search: Option<(u64, Option<AdversarySearch>)>,
    pub(crate) captioner: Captioner,
    /// The critical path that is shown.
    pub(crate) path: PathState,
    /// The last explanation of an outcome.
    pub(crate) explanation: Option<Explained>,
    /// The outcome of each of the runs that stand side by side, with its scenario.
    pub(crate) compared: Vec<(Rc<Scenario>, Explained)>,
    /// The search for the deciding event, once it has begun.
    pub(crate) deciding: Option<Explained>,
    /// How many violations were announced.
    pub(crate) announced_violations: usize,
    /// The comparison and the baseline that the run had after each change.
    pub(crate) kept: Vec<(Option<Variation>, Baseline)>,
}

impl Track {
    /// Wraps a session at its current time.
    pub(crate) fn of(session: Session) -> Self {
        let scenario = Rc::new(session.scenario());
        Self {
            baseline: Baseline::of(&scenario),
            visible_scenario: visible_scenario(&session, &scenario),
            scenario,
            preset: None,
            link: "".into(),
            has_goal: false,
            link_has_hash: false,
            expected: None,
            matches_link: false,
            present: Rc::new(session.present(Span::ZERO)),
            attention: ActiveNodes::default(),
            present_version: session.version(),
            rendered_version: session.version(),
            session,
            marks: Marks::default(),
            forecast: None,
            needs_forecast: false,
            focus: Default::default(),
            details: None,
            last_received: None,
            plot: None,
            plot_key: None,
            plot_skips: 0,
            sweep: None,
            search: None,
            path: PathState::default(),
            captioner: Captioner::default(),
            explanation: None,
            compared: Vec::new(),
            deciding: None,
            announced_violations: 0,
            kept: Vec::new(),
        }
    }

    /// After a change of the run, simulates ahead while `more` allows, and adopts the new scenario.
    pub(crate) fn on_run_changed(&mut self, more: &mut dyn FnMut() -> bool) {
        // The caption belonged to the previous run.
        self.captioner = Captioner::default();
        (self.announced_violations, self.deciding) = (0, None);
        (self.expected, self.matches_link) = (None, false);
        self.plot_key = None;
        self.session.precompute(more);
        self.scenario = Rc::new(self.session.scenario());
        self.visible_scenario = visible_scenario(&self.session, &self.scenario);
    }

    /// Keeps this run's comparison and baseline, for an undo or a redo that returns to it.
    pub(crate) fn note_comparison(&mut self, comparison: Option<&Variation>) {
        let (depth, _) = self.session.last_change();
        while self.kept.len() <= depth {
            self.kept.push((None, self.baseline));
        }
        self.kept[depth] = (comparison.cloned(), self.baseline);
    }

    /// Whether the open chart waits for its background runs.
    pub(crate) fn is_sweeping(&self) -> bool {
        self.sweep
            .as_ref()
            .is_some_and(|(_, runs)| !runs.is_shown())
    }

    /// The adversary search's outcome so far.
    pub(crate) fn search_outcome(&self) -> Option<SearchOutcome> {
        let (_, search) = self.search.as_ref()?;
        search.as_ref().map(AdversarySearch::outcome)
    }

    /// Whether the adversary search is unfinished.
    pub(crate) fn is_searching(&self) -> bool {
        self.search_outcome()
            .is_some_and(|search_outcome| !search_outcome.over)
    }

    /// The explanations of the present instant, of the deciding event and of compared runs.
    pub(crate) fn explanations(&self) -> impl Iterator<Item = &Explained> {
        let search = &self.deciding;
        let compared = self.compared.iter().map(|(_, it)| it);
        self.explanation.iter().chain(search).chain(compared)
    }

    /// Whether the replays for an explanation are unfinished.
    pub(crate) fn is_explaining(&self) -> bool {
        self.explanations().any(|it| it.work.is_some())
    }

    /// Whether the DOM is outdated.
    pub(crate) fn is_stale(&self) -> bool {
        self.rendered_version != self.session.version()
    }

    /// Updates the snapshot for the next render. Events within the last `recent` are highlighted.
    pub(crate) fn refresh(&mut self, recent: Span) {
        self.rendered_version = self.session.version();
        self.update_present(recent);
    }

    /// Updates the snapshot if the run has changed, and returns whether it has.
    pub(crate) fn update_if_changed(&mut self, recent: Span) -> bool {
        let changed = self.present_version != self.session.version();
        if changed || self.present.is_outdated(self.session.now()) {
            self.update_present(recent);
        }
        self.marks.update(&self.session.reader());
        changed
    }

    /// Expands the cards of the selected and hovered nodes.
    pub(crate) fn set_attention(&mut self, attention: ActiveNodes, recent: Span) {
        if std::mem::replace(&mut self.attention, attention) != attention {
            self.present = Rc::new(self.session.present_after(&self.present, recent, attention));
        }
    }

    /// Refreshes the scenario once the run has resolved references such as `"leader"` to nodes,
    /// or has met a new message kind or a service.
    fn sync_bindings(&mut self) {
        let behind = self.session.reader().with_world(|world| {
            let mut both = world.scenario().script.iter().zip(&self.scenario.script);
            both.any(|(run, known)| run.is_bound() != known.is_bound())
                || world.kinds().len() != self.scenario.spec.kinds.len()
                || world.nodes() != usize::from(self.scenario.cast.services().end)
        });
        if behind && self.session.scenario() == *self.scenario {
            self.scenario = Rc::new(self.session.scenario());
            self.visible_scenario = visible_scenario(&self.session, &self.scenario);
        }
    }

    fn update_present(&mut self, recent: Span) {
        self.sync_bindings();
        self.present_version = self.session.version();
        self.present = Rc::new((self.session).present_after(&self.present, recent, self.attention));
        self.marks.update(&self.session.reader());
        self.marks.witnessed = reported_violations(&self.present.properties);
        self.marks.witnessed.extend(self.session.final_violations());
    }

    /// When the run's final steady state of repeated messages begins, once that is known.
    pub(crate) fn steady_since(&self) -> Option<Time> {
        // A violation without an event may show only when the run is over.
        let mut violations = self.session.final_violations().iter();
        let complete = self.session.horizon().1 && !violations.any(|it| self.marks.lacks_event(it));
        let steady_since = self
            .marks
            .repeats
            .steady_from()
            .filter(|_| complete && !self.has_goal);
        steady_since.map(|steady_since| steady_since.max(self.session.min_end()))
    }

    /// Recomputes the highlights for a target.
    pub(crate) fn update_focus(&mut self, target: Option<Target>) {
        let flights = &self.present.flights;
        let reader = self.session.reader();
        let focus = reader.event_log(|event_log| Focus::of(target, event_log, flights));
        self.focus = (target, focus);
    }

    /// The highlights of the selection, ignoring the hover.
    pub(crate) fn selection(&self, selected: Option<Target>) -> Focus {
        let flights = &self.present.flights;
        let reader = self.session.reader();
        reader.event_log(|event_log| Focus::of(selected, event_log, flights))
    }

    /// Updates the viewpoint node's local knowledge.
    pub(crate) fn update_knowledge(&mut self, viewpoint: Option<NodeId>) {
        let reader = self.session.reader();
        self.last_received = viewpoint.map(|node| {
            let present = &self.present;
            reader
                .with_world(|world| last_received(world, present, node))
                .into()
        });
    }

    /// Collects the selected message's details.
    pub(crate) fn look_up_message(&mut self, selected: Option<Target>) {
        self.details = selected.and_then(|selected| self.details(selected));
    }

    fn details(&mut self, selected: Target) -> Option<Rc<MessageDetails>> {
        let focus = self.selection(Some(selected));
        let reader = self.session.reader();
        let events = self.present.events;
        let fresh =
            reader.event_log(|event_log| MessageDetails::open(&focus, event_log, events))?;
        // The contents never change, and finding them may take a replay, so reuse them.
        let cached = self.details.as_ref().filter(|cached| {
            cached.transit == fresh.transit
                && cached.contents.is_some()
                && cached.sent == fresh.sent
        });
        match cached {
            Some(cached) => Some(Rc::new(MessageDetails {
                contents: cached.contents.clone(),
                ..fresh
            })),
            None => self.session.details(&focus).map(Rc::new),
        }
    }
}

/// The scenario without its script if the faults are hidden.
fn visible_scenario(session: &Session, scenario: &Rc<Scenario>) -> Rc<Scenario> {
    match session.hides_faults() && !session.hides_only_marks() {
        true => Rc::new(unscripted(scenario.as_ref().clone())),
        false => Rc::clone(scenario),
    }
}
