//! The inference: what has become of a run that no written account fits, from its beats and its
//! outcome. A finding's sentence, callouts and instant belong together, so none of them can be about
//! something else.

use super::{Screenplay, subject};
use crate::action::Navigation;
use crate::narration::conclusion::inferred_conclusion;
use crate::narration::verdict::reason_title;
use crate::run::conflict::Callouts;
use crate::run::sorting::sorted_by_key;
use crate::run::spotlight::Spotlight;
use crate::state::features::links::preset_of;
use crate::state::features::stories;
use crate::state::follow::{self, Cue};
use crate::text::quantity;
use crate::visibility::Fact;
use quorumscope_engine::analysis::requests::Requests;
use quorumscope_engine::analysis::situation::Violation;
use quorumscope_engine::base::time::Time;
use quorumscope_engine::declarations::metric::Metric;
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::model::schematic::Schematic;
use quorumscope_engine::t;
use quorumscope_engine::text::template::capital;
use quorumscope_engine::world::{World, issued_requests};
use quorumscope_explain::outcome::figure::Figure;
use quorumscope_explain::outcome::story::{Beat, Ending, Part, Story};
use quorumscope_explain::outcome::{Outcome, OutcomeKind};
use quorumscope_systems::Presentation;
use std::rc::Rc;

/// In a run with at most this many requests, what one of them gives up by design is the point.
const FEW_REQUESTS: usize = 5;
/// From this many requests on, they are a load, and none of them is the point.
const MANY_REQUESTS: usize = 20;

/// A sentence about the instant at which the screenplay stands.
pub(super) struct Finding {
    pub(super) says: String,
    pub(super) callouts: Callouts,
    pub(super) spotlight: Spotlight,
}

impl Finding {
    fn new(says: String, callouts: Callouts) -> Self {
        Self {
            says,
            callouts,
            spotlight: Spotlight::default(),
        }
    }

    /// One that tells of no violation.
    pub(super) fn plain(says: String) -> Self {
        Self::new(says, Callouts::Off)
    }

    /// One whose author or system has chosen the picture.
    pub(super) fn given(says: String) -> Self {
        Self::new(says, Callouts::Any)
    }
}

impl Screenplay {
    /// Goes from the page's rest to the point of the run, and says what has become of it.
    pub(super) async fn infer(&mut self) -> Finding {
        // The search for a deciding event gives up in a long run, of which only the end is known.
        if self.state.view.explanation.is_none() {
            self.go_to_end().await;
        }
        let kind = self.kind();
        // The point of a failure is its damage, and that of a tolerated fault is how it ends.
        let has_failed = self.has_failed();
        let is_to_come = !self.state.track.session.final_violations().is_empty();
        let is_unharmed = !is_to_come && (!has_failed || kind == Some(OutcomeKind::OutOfTime));
        if let Some((at, says)) = self.outage().filter(|_| is_unharmed) {
            self.go_to(at).await;
            return Finding::plain(says);
        }
        let last = stories::told(&self.state).last();
        let action = last.and_then(|story| story.actions.first().copied());
        if let Some(action) = action.filter(|_| !has_failed && self.next_action().is_some()) {
            follow::follow(&mut self.state, Cue::Action(action));
            self.settle().await;
        }
        // One request shows consensus at work, but not a queue or a cache.
        let view = &self.state.view;
        let is_one_of_many = self.past_beats().next().is_some_and(|(_, beat)| {
            let is_client = |node: &NodeId| view.scenario.membership.is_client(*node);
            view.scenario.clients() > 1 && beat.nodes.iter().any(is_client)
        });
        let is_plain = kind == Some(OutcomeKind::Normal) || is_unharmed && is_one_of_many;
        if is_plain && !view.has_own_reasons() {
            self.state.navigate(&Navigation::End);
        }
        if self.has_violation() || has_failed && !is_to_come {
            self.ask_for_reason().await;
        } else {
            self.conclude().await;
        }
        self.finding().await
    }

    fn kind(&self) -> Option<OutcomeKind> {
        let explanation = self.state.view.explanation.as_ref();
        explanation.map(|own| own.outcome.kind())
    }

    pub(super) fn has_failed(&self) -> bool {
        self.kind()
            .is_some_and(|kind| kind < OutcomeKind::Recovered)
    }

    /// An outage on the way of a titled run. That run ends like any other, so this is its point.
    fn outage(&self) -> Option<(Time, String)> {
        let (view, stories) = (&self.state.view, stories::told(&self.state));
        // Without clients, an attack is tolerated only once the nodes have decided.
        let is_undecided = self.kind() == Some(OutcomeKind::Tolerated)
            && view.scenario.clients() == 0
            && stories.iter().any(|story| story.is_attack);
        let is_titled = preset_of(&view.scenario).is_some() || view.given_title().is_some();
        let is_whole = Presentation::of(&view.scenario).plays_whole();
        if is_undecided || is_whole || !is_titled || self.kind() == Some(OutcomeKind::OutOfTime) {
            return None;
        }
        let mut beats = stories.iter().flat_map(|story| &story.beats);
        let beat = beats.find(|beat| beat.part == Part::NoRecovery)?;
        Some((beat.during.start, self.on_stage(&beat.says)))
    }

    /// What has become of the run by the present instant, under a title. It ends a strip.
    pub(super) fn ending(&self) -> String {
        let view = &self.state.view;
        let Some(outcome) = view.explanation.as_ref().map(|own| &own.outcome) else {
            return self.conclusion();
        };
        if outcome.kind() != OutcomeKind::Violated {
            let beat = view.caption.as_ref().filter(|line| line.beat.is_some());
            if Presentation::of(&view.scenario).plays_whole() {
                return self.conclusion();
            } else if let Some(line) = beat.filter(|_| self.latest_beat(outcome.kind()).is_some()) {
                return view.with_operations(&line.titled());
            }
        }
        let fact = self.on_stage(outcome.sentences()[0]);
        format!("{}: {fact}", reason_title(outcome, &view.present))
    }

    /// The closing caption. A run that has not come to rest has none, and no step stands for it.
    pub(super) fn conclusion(&self) -> String {
        let view = &self.state.view;
        if !self.state.ui.allows(Fact::Outcome) {
            return self.caption();
        }
        if !view.is_over() && !Presentation::of(&view.scenario).plays_whole() {
            return t!("The run is too long for its result to be shown here.").into();
        }
        self.on_stage(&view.reader.with_world(inferred_conclusion).text)
    }

    /// The ending as a figure tells it, which moves on if the present instant does not show it yet.
    async fn finding(&mut self) -> Finding {
        let view = Rc::clone(&self.state.view);
        let outcome = view.explanation.as_ref().map(|own| &own.outcome);
        let is_whole = Presentation::of(&view.scenario).plays_whole();
        let Some(outcome) = outcome.filter(|_| !is_whole) else {
            return Finding::given(self.conclusion());
        };
        let [fact, cause] = outcome.sentences().map(|says| self.on_stage(says));
        if outcome.kind() == OutcomeKind::Violated {
            let says = self.title().map_or_else(|| self.ending(), |_| fact);
            return match outcome.property() {
                Some(index) => self.of_violation(says, index),
                None => Finding::plain(says),
            };
        }
        if let Some(finding) = self.go_to_trade_off(outcome).await {
            return finding;
        }
        // The reason counts the whole run, of which the picture may show only the first request.
        if outcome.kind() == OutcomeKind::Normal && !view.is_over() {
            let has_bottleneck = !cause.is_empty();
            return Finding::plain(if has_bottleneck {
                cause
            } else {
                self.caption()
            });
        }
        if let Some(says) = self.latest_beat(outcome.kind()) {
            return Finding::plain(says);
        }
        self.go_to_proof(outcome).await;
        let under_load = self.go_to_load(outcome).await;
        Finding::plain(under_load.unwrap_or_else(|| self.with_measures(outcome, 1)))
    }

    /// Goes from the end of a plain run, where every queue is empty, to the middle of its load.
    async fn go_to_load(&mut self, outcome: &Outcome) -> Option<String> {
        let view = Rc::clone(&self.state.view);
        let schematic = view.scenario.spec.extensions().schematic;
        let has_queues = matches!(schematic, Some(Schematic::Queues(_)));
        if !has_queues || outcome.kind() != OutcomeKind::Normal || !view.is_over() {
            return None;
        }
        let (middle, says) = view.reader.with_world(|world| {
            // Halfway to its response, a request is at a server.
            let halfway = issued_requests(world)
                .filter_map(|request| Some(request.at.0.midpoint(request.response?.0.0)));
            let times = sorted_by_key(halfway.collect(), |micros| *micros);
            let middle = Time(*times.get(times.len() / 2)?);
            let (metric, value) = measures(world).into_iter().next()?;
            let says = t!("{metric} over the whole run: {value}.", metric, value);
            (times.len() >= MANY_REQUESTS).then_some((middle, says))
        })?;
        self.go_to(middle).await;
        Some(says)
    }

    /// Tells of a service that has given up a property by design: the first violation if the run
    /// is small, and else the price over the whole run.
    async fn go_to_trade_off(&mut self, outcome: &Outcome) -> Option<Finding> {
        let view = Rc::clone(&self.state.view);
        let asked = view.reader.with_world(Requests::of).asked;
        if !self.is_served(outcome) || asked == 0 {
            return None;
        }
        let is_traded = |own: &Violation<'_>| !own.is_of_progress();
        let violation = Violation::gravest(&view.present.properties, &is_traded)?;
        if asked > FEW_REQUESTS {
            self.go_to_proof(outcome).await;
            return Some(Finding::plain(self.with_measures(outcome, 2)));
        }
        self.go_to(violation.witness.at).await;
        let says = view.operations(|names| names.witness(violation.witness));
        let says = self.on_stage(&format!("{}.", capital(&says)));
        Some(self.of_violation(says, violation.index))
    }

    /// A finding about the first violation of the property with this index.
    fn of_violation(&self, says: String, index: usize) -> Finding {
        let status = self.state.view.present.properties.get(index);
        let witness = status.and_then(|status| status.witnesses.first());
        // A single witness is only where the violation was noticed.
        let nodes = witness.map(|witness| &witness.nodes[..]);
        Finding {
            spotlight: subject::of_nodes(nodes.filter(|nodes| nodes.len() > 1).unwrap_or_default()),
            ..Finding::new(says, Callouts::First(index))
        }
    }

    /// The beat of the present instant, or else the one that has ended the last story.
    fn latest_beat(&self, kind: OutcomeKind) -> Option<String> {
        // The end of one request's story does not stand for the failures of many.
        let asked = self.state.view.reader.with_world(Requests::of).asked;
        if kind == OutcomeKind::RequestsFailed && asked > FEW_REQUESTS {
            return None;
        }
        // A fault or a repair after the work says nothing about the run.
        let is_idle = |(story, beat): &(&Story, &Beat)| {
            let has_clients = self.state.view.scenario.clients() > 0;
            story.ending == Some(Ending::Idle) && beat.part == Part::Result && has_clients
        };
        let (story, beat) = self.past_beats().next().filter(|own| !is_idle(own))?;
        let caption = self.state.view.caption.as_ref();
        if caption.is_some_and(|line| line.beat.is_some()) {
            return Some(self.caption());
        }
        let is_ending = matches!(beat.part, Part::Detection | Part::Recovery | Part::Masked);
        let is_apt = kind >= OutcomeKind::Recovered || kind == OutcomeKind::OutOfTime;
        (is_ending && is_apt && !story.is_attack).then(|| self.on_stage(&beat.says))
    }

    /// Goes to where all that the reason counts has happened. A reason about one vote or about who
    /// answers counts nothing.
    async fn go_to_proof(&mut self, outcome: &Outcome) {
        let view = &self.state.view;
        let is_of_one_vote = matches!(outcome.figure(), Some(Figure::Votes(_)));
        if is_of_one_vote || outcome.kind() == OutcomeKind::NoQuorum {
            return;
        }
        if !view.is_over() {
            self.go_to_end().await;
        }
        let last_failure = self.state.view.reader.with_world(|world| {
            let failures = issued_requests(world).filter_map(|request| request.failed);
            failures.map(|(at, _)| at).max()
        });
        if let Some(at) = last_failure.filter(|_| outcome.kind() == OutcomeKind::RequestsFailed) {
            // That instant is the better one only for its queues, which are empty at the end, and
            // for a fault that is repaired later.
            self.go_to(at).await;
            let view = &self.state.view;
            let mut actors = view.present.actors.iter();
            let has_queue = actors.any(|actor| !actor.client && actor.summary.waiting > 0);
            let mut faults = view.scenario.script.iter();
            if !has_queue && !faults.any(|fault| fault.until.unwrap_or(fault.at) > at) {
                self.go_to_end().await;
            }
        }
    }

    pub(super) async fn go_to_end(&mut self) {
        self.state.navigate(&Navigation::End);
        self.settle().await;
    }

    /// Whether nothing has failed, in a system whose reasons only count its work.
    fn is_served(&self, outcome: &Outcome) -> bool {
        outcome.kind() > OutcomeKind::Recovered && !self.state.view.has_own_reasons()
    }

    /// The reason's first sentence, and up to `count` measures. In most runs every request gets a
    /// response, so only those set the run apart.
    fn with_measures(&self, outcome: &Outcome, count: usize) -> String {
        let view = &self.state.view;
        let fact = self.on_stage(outcome.sentences()[0]);
        if !self.is_served(outcome) || !view.is_over() {
            return fact;
        }
        view.reader.with_world(|world| {
            if world.scenario().spec.is_programmable() {
                return kept_property(world).unwrap_or(fact);
            }
            let stated = measures(world).into_iter().take(count);
            let mut parts = vec![fact];
            parts.extend(stated.map(|(metric, value)| format!("{metric}: {value}.")));
            parts.join(" ")
        })
    }
}

/// The titles and values of the metrics that set an ended run apart.
fn measures(world: &dyn World) -> Vec<(&'static str, String)> {
    let metrics = Presentation::of(world.scenario()).figures("");
    let metrics = metrics.filter(|_| Requests::of(world).answered > 0);
    let stated = |metric: &Metric| {
        let value = (metric.measure)(world).filter(|value| *value > 0.0)?;
        Some((t(metric.title), quantity(metric.unit, value)))
    };
    metrics.into_iter().flatten().filter_map(stated).collect()
}

/// The most specific property that was checked and holds. Those of every program are listed first.
fn kept_property(world: &dyn World) -> Option<String> {
    let mut all = world.properties().iter();
    let property = all.rfind(|status| status.is_satisfied())?.promise;
    let title = world.scenario().spec.property_title(property.name);
    Some(t!("The run satisfies “{title}”.", title))
}
