//! Builds the cards of the plain layout, a simplified stage that some lesson steps use.
//!
//! Each node is a [`Card`] in one of two rows, and shows only what leads to the run's first
//! decision: its votes, its timer and the request that it executes. Messages about later decisions
//! are left out. The page lays out the cards, and [`picture`] draws the links and messages between
//! them.
//!
//! The cards are accurate only for the runs that `Step::has_cards` admits.

pub mod picture;

use crate::study::Shared;
use quorumscope_course::lesson::Detail;
use quorumscope_engine::analysis::operations::Operations;
use quorumscope_engine::base::time::{Span, Time};
use quorumscope_engine::declarations::overview::VoteCount;
use quorumscope_engine::drawing::stage::{Arrangement, Hue};
use quorumscope_engine::fault::behaviours::SILENT;
use quorumscope_engine::model::protocol::{Label, NodeId, Op};
use quorumscope_engine::registry;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::t;
use quorumscope_engine::text::template::capital;
use quorumscope_engine::trace::{Event, EventKind};
use quorumscope_engine::world::World;
use quorumscope_session::colours::request_at;
use quorumscope_session::names::Names;
use quorumscope_session::present::{Actor, Present, RunReader};
use quorumscope_session::session::Session;

/// How many events from the start of the run are searched for the first decision.
const MAX_EVENTS: usize = 5_000;

/// A handle to a run that exposes only what the plain layout draws. The plain layout hides no
/// faults.
pub struct PlainRun(pub(crate) RunReader);

impl PlainRun {
    /// Returns the run of a session.
    #[must_use]
    pub fn of(session: &Session) -> Self {
        Self(session.reader())
    }

    /// Returns the run's [`cards`].
    #[must_use]
    pub fn cards(&self, present: &Present, details: &[Detail], has_begun: bool) -> [Vec<Card>; 2] {
        self.0
            .with_world(|world| cards(world, present, details, has_begun))
    }

    /// Returns the run's [`flights`].
    #[must_use]
    pub fn flights(&self, present: &Present, now: Time) -> Vec<Flight> {
        self.0.with_world(|world| flights(world, present, now.0))
    }

    /// Returns the first request of the client with this index.
    #[must_use]
    pub fn request(&self, client: usize, present: &Present) -> PlainRequest {
        self.0
            .with_world(|world| PlainRequest::of_client(client, world, present))
    }
}

/// The second run of a step in the plain layout, which follows the clock of the first run.
#[derive(Default)]
pub struct SecondRun(Option<(Shared<Scenario>, Session)>);

impl SecondRun {
    /// Returns the run of `scenario` at `now`. The session is reused while the scenario stays the
    /// same.
    pub fn at(&mut self, scenario: &Shared<Scenario>, now: Time) -> (PlainRun, Present) {
        self.0.take_if(|opened| opened.0 != *scenario);
        let open = || (scenario.clone(), Session::open(scenario));
        let (_, session) = self.0.get_or_insert_with(open);
        session.seek(now);
        session.continue_move(&mut || true);
        (PlainRun::of(session), session.present(Span::ZERO))
    }
}

/// A request, as it is shown.
#[derive(Clone, Debug, PartialEq)]
pub struct PlainRequest {
    /// The request's display name.
    pub name: String,
    /// The request's colour.
    pub hue: Hue,
}

impl PlainRequest {
    fn named(name: String, present: &Present) -> Self {
        let hue = request_at(&name, present).map_or(Hue::SLATE, |found| found.1);
        Self { name, hue }
    }

    fn of(op: Op, world: &dyn World, present: &Present) -> Self {
        Self::named(Operations::of(world).compact(&op.to_string()), present)
    }

    /// Returns the first request of the client with this index.
    #[must_use]
    pub fn of_client(index: usize, world: &dyn World, present: &Present) -> Self {
        let client = NodeId((present.servers() + index) as u16);
        Self::of(Op::plain(client, 1, false), world, present)
    }

    /// Returns whether the request is drawn round, so that two requests differ in more than colour.
    #[must_use]
    pub fn is_round(&self) -> bool {
        self.hue == Hue::ORANGE
    }
}

/// The votes that a server holds for the request that it has voted for.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Votes {
    /// The request that the votes are for, or `None` before any proposal.
    pub request: Option<PlainRequest>,
    /// The voters in order of arrival, up to a quorum, and whether each is Byzantine.
    pub voters: Vec<(NodeId, bool)>,
    /// The size of a quorum.
    pub needed: usize,
}

/// How long a timer has run, and its length. Both are zero until the timer is set.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct Timer {
    /// The milliseconds that have passed until now, or until the timer was stopped.
    pub passed_ms: f64,
    /// The milliseconds after which the timer expires.
    pub length_ms: f64,
}

impl Timer {
    /// Returns the state of the first timer that `node` has set, if any.
    fn of(node: NodeId, world: &dyn World, present: &Present) -> Option<Self> {
        let mut node_events = past(world).filter(|event| event.node == node);
        let (name, from, until) = node_events.find_map(|event| match event.kind {
            EventKind::TimerSet { timer, until } => Some((timer, event.at, until)),
            _ => None,
        })?;
        let cancellation = node_events.find(
            |event| matches!(event.kind, EventKind::TimerCancelled { timer } if timer == name),
        );
        let end = cancellation
            .map_or(present.now, |event| event.at)
            .min(until);
        Some(Self {
            passed_ms: end.since(from).ms(),
            length_ms: until.since(from).ms(),
        })
    }

    /// Formats the time that has passed, such as `400 of 1000 ms`. Returns `None` until the timer
    /// is set.
    #[must_use]
    pub fn text(&self) -> Option<String> {
        let [passed, length] = [self.passed_ms, self.length_ms].map(|ms| ms as u64);
        (length > 0).then(|| t!("{passed} of {length} ms", passed, length))
    }
}

/// The card of a node.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Card {
    /// The node.
    pub node: NodeId,
    /// The node's name.
    pub name: String,
    /// The node's role in the run, such as `leader`. May be empty.
    pub role: &'static str,
    /// Whether the node is Byzantine.
    pub is_traitor: bool,
    /// Whether the node is down.
    pub is_down: bool,
    /// The votes that the node holds, if they are shown.
    pub votes: Option<Votes>,
    /// The node's first timer, if it is shown.
    pub timer: Option<Timer>,
    /// The request that the node executed first.
    pub executed: Option<PlainRequest>,
    /// The node's state while it has executed nothing, such as `waiting`. May be empty.
    pub state: &'static str,
}

impl Card {
    /// Describes everything on the card, for a screen reader.
    #[must_use]
    pub fn spoken(&self, present: &Present) -> String {
        let mut parts = vec![self.name.clone(), self.role.into(), self.state.into()];
        if let Some(votes) = &self.votes
            && let Some(request) = &votes.request
        {
            let voters = votes
                .voters
                .iter()
                .map(|voter| present.membership.name(voter.0));
            parts.push(t!(
                "{held} of {needed} votes for {request}: {voters}",
                held = votes.voters.len(),
                needed = votes.needed,
                request = request.name,
                voters = voters.collect::<Vec<_>>().join(", ")
            ));
        }
        parts.extend(self.timer.and_then(|timer| timer.text()));
        let executed = self.executed.as_ref();
        parts
            .extend(executed.map(|executed| t!("has recorded {request}", request = executed.name)));
        parts.retain(|part| !part.is_empty());
        present.names().sentence(&parts.join(". "))
    }
}

fn past(world: &dyn World) -> impl Iterator<Item = &Event> {
    let early_events = world.event_log().events.iter().take(MAX_EVENTS);
    early_events.take_while(|event| event.id < world.events())
}

/// Returns the sender and the label of the first proposal.
fn first_proposal(world: &dyn World) -> Option<(NodeId, Label)> {
    let log = world.event_log();
    let values = world.scenario().spec.values?;
    past(world).find_map(|event| match event.kind {
        EventKind::Sent { kind, label, .. } => {
            // A message is a proposal if it states a value.
            (values.stated)(log, kind, label).and(Some((event.node, label)))
        }
        _ => None,
    })
}

/// Returns the votes that `node` holds for the request that it first voted for, or else for the
/// first request that it heard of.
fn votes(node: NodeId, world: &dyn World, present: &Present) -> Option<Votes> {
    let scenario = world.scenario();
    let mut votes = Votes::default();
    let values = scenario.spec.values?;
    let voting = registry::system(scenario.spec.name).votings().first()?;
    votes.needed = scenario.quorums()?.quorum as usize;
    let events = past(world).filter(|event| event.node == node);
    let held = Vec::from_iter(events.filter_map(|event| voting.held(world, event)));
    let Some(first_vote) = held.iter().find(|vote| vote.voter == node).or(held.first()) else {
        return Some(votes);
    };
    let mut tally = VoteCount::default();
    for vote in held.iter().filter(|vote| vote.label == first_vote.label) {
        tally.add(vote.voter, vote.label.digest);
    }
    let (value, voters) = tally.0.pop()?;
    let voters = voters.into_iter().take(votes.needed);
    votes.voters = voters
        .map(|voter| (voter, is_traitor(voter, scenario)))
        .collect();
    votes.request = Some(PlainRequest::named(
        (values.name)(world, value).1.full,
        present,
    ));
    Some(votes)
}

fn is_traitor(node: NodeId, scenario: &Scenario) -> bool {
    scenario
        .script
        .iter()
        .any(|action| action.corrupts(node).is_some())
}

/// Returns the nodes of the upper and of the lower row. The upper row has the clients with names,
/// or else the traitors, or else the first server. The lower row has the other servers.
fn rows(scenario: &Scenario) -> [Vec<NodeId>; 2] {
    let clients = (scenario.servers()..scenario.total_nodes()).map(NodeId);
    let named_clients =
        clients.filter(|client| scenario.membership.explicit_name(*client).is_some());
    let servers = (0..scenario.servers()).map(NodeId);
    let traitors = servers
        .clone()
        .filter(|server| is_traitor(*server, scenario));
    let candidates = [named_clients.collect(), traitors.collect(), vec![NodeId(0)]];
    let upper = candidates.into_iter().find(|row: &Vec<_>| !row.is_empty());
    let upper = upper.unwrap_or_default();
    let lower = servers.filter(|server| !upper.contains(server)).collect();
    [upper, lower]
}

/// Returns a node's name and role. If the node `is_marked` as a traitor, the word "traitor" appears
/// in one of the two.
fn titles(actor: &Actor, is_marked: bool, world: &dyn World) -> (String, &'static str) {
    let scenario = world.scenario();
    let summary = actor.summary;
    let is_named = scenario.membership.explicit_name(actor.id).is_some();
    let has_led = || first_proposal(world).is_some_and(|proposal| proposal.0 == actor.id);
    let mut corruptions = scenario
        .script
        .iter()
        .filter(|action| action.corrupts(actor.id).is_some());
    let role = match (summary.leads, is_marked && is_named) {
        _ if actor.client || scenario.servers() == 1 => "",
        (true, true) => t!("leader and traitor"),
        (false, true) => t!("traitor"),
        _ if corruptions.any(|action| action.args.name("behaviour") == Some(SILENT.name)) => {
            t!("silent")
        }
        (true, _) => t!("leader"),
        _ if has_led() => t!("former leader"),
        _ => "",
    };
    // No two nodes share a card here.
    let title = Names::of(scenario, &Arrangement::default()).title(&[actor.id]);
    if is_marked && !is_named {
        (capital(t!("traitor")), role)
    } else {
        (title.full, role)
    }
}

/// Returns the upper and the lower row of cards, with the requested `details`. The cards show no
/// progress before the run `has_begun`.
#[must_use]
pub fn cards(
    world: &dyn World,
    present: &Present,
    details: &[Detail],
    has_begun: bool,
) -> [Vec<Card>; 2] {
    let [upper, lower] = rows(world.scenario());
    let card = |&node: &NodeId| {
        let actor = &present.actors[node.index()];
        let status = actor.status;
        let is_traitor = is_traitor(node, world.scenario());
        // Only correct servers show details.
        let shows = |detail| details.contains(&detail) && !is_traitor && !actor.client;
        let (name, role) = titles(
            actor,
            is_traitor && details.contains(&Detail::Traitors),
            world,
        );
        let executed = world.executed(node);
        let executed = executed.iter().find_map(|entry| entry.ops.first().copied());
        let executed = executed.filter(|_| has_begun && !is_traitor);
        let timer = (shows(Detail::Timer) && lower.contains(&node)).then(|| {
            Timer::of(node, world, present)
                .filter(|_| has_begun)
                .unwrap_or_default()
        });
        let has_expired =
            timer.is_some_and(|timer| timer.length_ms > 0.0 && timer.passed_ms >= timer.length_ms);
        Card {
            node,
            name,
            role,
            is_traitor,
            is_down: !status.up,
            votes: shows(Detail::Votes)
                .then(|| votes(node, world, present))
                .flatten(),
            timer,
            executed: executed.map(|op| PlainRequest::of(op, world, present)),
            state: match executed {
                _ if !status.up => t!("crashed"),
                Some(_) => "",
                _ if is_traitor || actor.client && !has_begun => "",
                _ if !has_begun => t!("no record"),
                _ if actor.client && actor.summary.done > 0 => t!("got an answer"),
                _ if has_expired => t!("time is up"),
                None => t!("waiting"),
            },
        }
    };
    [&upper, &lower].map(|row| row.iter().map(card).collect())
}

/// A message in flight.
#[derive(Clone, Debug, PartialEq)]
pub struct Flight {
    /// The message's sender and recipient.
    pub ends: [NodeId; 2],
    /// The part of its way that the message has covered, from 0 to 1.
    pub progress: f32,
    /// The request that the message is about, if any.
    pub request: Option<PlainRequest>,
}

/// Returns the messages in flight at `micros`, except routine messages and those about later
/// decisions.
#[must_use]
pub fn flights(world: &dyn World, present: &Present, micros: u64) -> Vec<Flight> {
    let first_sequence = first_proposal(world).map(|proposal| proposal.1.sequence);
    let log = world.event_log();
    let values = present.spec.values;
    let mut shown = Vec::new();
    for (index, flight) in present.flights.iter().enumerate() {
        let transit = &flight.transit;
        let stated_value =
            values.and_then(|values| (values.stated)(log, transit.kind, transit.label));
        let is_later = stated_value.is_some() && Some(transit.label.sequence) != first_sequence;
        if is_later
            || present
                .board
                .labels
                .get(index)
                .is_some_and(|label| label.faint)
        {
            continue;
        }
        let flight_micros = flight.arrives_at.since(transit.sent).0.max(1);
        let request = Operations::of(world).carried(transit);
        shown.push(Flight {
            ends: [transit.from, transit.to],
            progress: (micros.saturating_sub(transit.sent.0) as f32 / flight_micros as f32)
                .min(1.0),
            request: request.map(|op| PlainRequest::of(op, world, present)),
        });
    }
    shown
}
