//! Explains why the lies of Byzantine nodes did no harm in a run.
//!
//! `explain` replays the run and notes each lie that reached a correct node. The explanation then
//! names the part of pBFT that stopped the lie: either a quorum that a second value could not
//! reach, or a check that rejected the message. A `Defence` holds the wording for one kind of lie:
//! what the traitor did, why that failed, and the premise that the argument rests on.
//!
//! This module also explains differing replies to a read-only request. Such replies need no
//! traitor, but a traitor can cause them.

use super::split_read::SplitRead;
use super::{kind_name, named};
use crate::overview::voting;
use crate::spec::settings;
use crate::{kinds, rules};
use quorumscope_bft::outcome::contest::{self, Contests, Wording};
use quorumscope_bft::outcome::guards::{self, Guard};
use quorumscope_bft::outcome::{Defence, Premise, argue};
use quorumscope_engine::analysis::operations::Operations;
use quorumscope_engine::check::assumptions::FaultAssumptions;
use quorumscope_engine::fault::behaviours::SILENT;
use quorumscope_engine::model::protocol::{Claim, NodeId};
use quorumscope_engine::outcome::explainer::{Reason, fields};
use quorumscope_engine::replay::{replay, until};
use quorumscope_engine::t;
use quorumscope_engine::text::template::say;
use quorumscope_engine::trace::{Event, EventKind};
use quorumscope_engine::world::World;
use std::collections::BTreeSet;

const FALSE_REPLY: Defence = (
    "{Who} sent {count:a false reply|false replies} to clients.",
    "A client accepts a result only from {replies} replicas that agree, so at least one of them is \
        correct.",
    Premise::FewTraitors,
);
const FALSE_REPLY_AMID_READS: Defence = (
    FALSE_REPLY.0,
    "A client waits for {quorum} equal replies, so that a read-only request hears from a correct \
        replica that has confirmed the last write.",
    Premise::Overlap,
);
const FALSE_CHECKPOINT: Defence = (
    "{Who} sent {count:a CHECKPOINT|CHECKPOINTs} with a false digest.",
    "A checkpoint becomes stable only with {quorum} matching digests, and the false ones were too \
        few.",
    Premise::FewTraitors,
);
const FALSE_STATE: Defence = (
    "{Who} answered {count:a state request|state requests} with a false state.",
    "A replica adopts a state only if it is newer than its own and {quorum} replicas have \
        confirmed its digest.",
    Premise::FewTraitors,
);
const FALSE_NEW_VIEW: Defence = (
    "{Who} sent {count:a NEW-VIEW|NEW-VIEWs} that left out prepared requests.",
    "Each backup recomputes a NEW-VIEW from the {quorum} signed VIEW-CHANGEs in it, and rejects \
        one that differs.",
    Premise::Rules,
);
const FALSE_VIEW_CHANGE: Defence = (
    "{Who} sent {count:a false VIEW-CHANGE|false VIEW-CHANGEs}.",
    "A new view is built from {quorum} VIEW-CHANGEs, and those of correct replicas carry every \
        request that may have been executed.",
    Premise::Overlap,
);
const FALSE_CERTIFICATE: Defence = (
    FALSE_VIEW_CHANGE.0,
    "A replica checks the votes in every prepared certificate, and ignores a VIEW-CHANGE that \
        claims one without proof.",
    Premise::Rules,
);
const SPURIOUS_VIEW_CHANGE: Defence = (
    "{Who} asked for a new view {count:once|# times}, and no correct replica followed.",
    "A replica joins a view change only when {weak} replicas ask for it, so at least one of them \
        is correct.",
    Premise::FewTraitors,
);
const UNVERIFIABLE: Defence = (
    "Replicas could not verify requests of {who}, and rejected them {count:once|# times}.",
    "A replica votes only for a request that it can verify, and {quorum} votes are needed to order \
        one.",
    Premise::Rules,
);

/// The wording for two proposals that competed for votes. The sentence names the prepare phase,
/// because the vote count shown beside it has already moved on to the COMMITs.
const WORDING: Wording = Wording {
    one: "{First} got {more:# vote|# votes} to prepare and {second} only {fewer}, short of the \
        quorum of {quorum}[, although {who} voted for both].",
    ..Wording::REPLICAS
};

/// The defences against behaviours that send nothing false.
const GUARDS: &[Guard] = &[
    (
        "slow-primary",
        "{Who} delayed every proposal without being replaced.",
        "Only the view-change timeout limits such a delay: a slow primary costs time, but cannot \
            change what is decided.",
        Premise::Rules,
    ),
    (
        "two-requests",
        "{Who} sent different requests with one timestamp.",
        "The replicas agree on the order of requests, and execute at most one for each timestamp.",
        Premise::Overlap,
    ),
];

/// Collects evidence of lies from the events of a replay.
#[derive(Default)]
struct DefenceReader {
    /// The PRE-PREPAREs and PREPAREs sent, counted to find proposals that compete.
    contests: Contests,
    /// Each kind of lie in the order of its first occurrence, with its senders and how often it
    /// occurred.
    lies: Vec<(Defence, BTreeSet<NodeId>, u64)>,
    /// Whether a correct replica has asked for a new view.
    has_changed_view: bool,
    /// Whether a replica has ignored a VIEW-CHANGE because of an invalid certificate.
    has_rejected_change: bool,
    /// The slowest request, if it is read-only.
    slow_read: Option<SplitRead>,
}

/// Returns why the run's lies failed, or why its slowest read was slow. Returns `None` if there is
/// neither to explain.
pub(super) async fn explain(world: &dyn World) -> Option<Reason> {
    let scenario = world.scenario();
    let now = world.now();
    let mut traitors = scenario.byzantine_by(now);
    let has_liars = traitors.any(|node| scenario.behaviour_of(node, now) != Some(SILENT.name));
    let mut reader = DefenceReader {
        slow_read: SplitRead::of_slowest(world),
        ..DefenceReader::default()
    };
    if !has_liars && reader.slow_read.is_none() {
        return None;
    }
    let replayed = replay(world, &mut |replayed, events| {
        events.iter().for_each(|event| reader.read(replayed, event));
        until(false)
    })
    .await;
    let split_read = (reader.slow_read.take())
        .filter(|read| read.given_up_at().is_some() && !reader.has_changed_view);
    let read_reason = split_read.map(|read| of_split_read(world, &read));
    if !has_liars {
        return read_reason;
    }
    // Competing proposals take precedence over every other lie.
    if let Some(((_, slot), sides)) = reader
        .contests
        .first(&|digest| named(replayed.as_ref(), digest))
    {
        let heading = t!("Votes for sequence number {slot}, from", slot);
        return Some(contest::reason(
            replayed.as_ref(),
            heading,
            &sides,
            &WORDING,
        ));
    }
    let has_changed_view = reader.has_changed_view;
    let mut lies = reader.lies.into_iter();
    // A traitor's call for a new view was not spurious if a correct replica also called for one.
    let lie = lies.find(|lie| lie.0 != SPURIOUS_VIEW_CHANGE || !has_changed_view);
    let Some((defence, senders, count)) = lie else {
        return read_reason
            .or_else(|| guards::explain(world, GUARDS).filter(|_| !has_changed_view));
    };
    // Use more specific wording if a certificate was rejected, or if clients wait for a full quorum
    // of replies.
    let reads_need_quorum = [settings::READ_ONLY.name, settings::REPLY_QUORUM.name]
        .iter()
        .all(|name| scenario.settings.flag(name));
    let defence = if defence == FALSE_VIEW_CHANGE && reader.has_rejected_change {
        FALSE_CERTIFICATE
    } else if defence == FALSE_REPLY && reads_need_quorum {
        FALSE_REPLY_AMID_READS
    } else {
        defence
    };
    let sizes = scenario.votes();
    let traitors = Vec::from_iter(senders);
    let fields = fields(world)
        .nodes("who", &traitors)
        .number("count", count)
        .number("replies", FaultAssumptions::of(world).accepted_replies())
        .number("weak", sizes.weak())
        .number("quorum", sizes.quorum);
    // A split read takes precedence over the lie.
    Some(read_reason.unwrap_or_else(|| argue(world, defence, &fields).about_traitors(traitors)))
}

/// Explains why a read-only request took longer than any other request: its replies differed.
fn of_split_read(world: &dyn World, read: &SplitRead) -> Reason {
    let mut fields = fields(world)
        .node("client", read.op.client)
        .number("count", read.results.len() as u64)
        .number("quorum", world.scenario().votes().quorum);
    let mut fact = "The read-only request of {client} got {count} different results.";
    let value = |result: u64| Operations::of(world).result(read.op, result);
    // With exactly two results that can both be named, give the count of each.
    if let [(first, first_senders), (second, second_senders)] = &read.results[..]
        && let Some((first, second)) = value(*first).zip(value(*second))
    {
        fact = "The read-only request of {client} got {more:# reply|# replies} with {first} and \
            {fewer} with {second}.";
        fields = fields
            .text("first", first)
            .number("more", first_senders.len() as u64)
            .text("second", second)
            .number("fewer", second_senders.len() as u64);
    }
    let cause = "Such a request needs {quorum} equal replies, so the client timed out and had it \
        ordered like a write.";
    Reason::new(say(fact, &fields).text, say(cause, &fields).text)
}

impl DefenceReader {
    /// Notes any vote, lie or view change in the next event of the replay.
    fn read(&mut self, past: &dyn World, event: &Event) {
        if let Some(vote) = voting::PREPARE.cast(past, event) {
            self.contests.count(vote);
        }
        if let Some(read) = &mut self.slow_read {
            read.read(event);
        }
        let is_correct = || past.node_status(event.node).honest;
        match event.kind {
            EventKind::Delivered(transit) if transit.forged && is_correct() => {
                let defence = match kind_name(transit.kind) {
                    kinds::name::REPLY => FALSE_REPLY,
                    kinds::name::CHECKPOINT => FALSE_CHECKPOINT,
                    kinds::name::STATE_REPLY => FALSE_STATE,
                    kinds::name::NEW_VIEW => FALSE_NEW_VIEW,
                    kinds::name::VIEW_CHANGE => FALSE_VIEW_CHANGE,
                    _ => return,
                };
                self.count_lie(defence, transit.from);
            }
            EventKind::RuleApplied(rule, _) if rule.name == rules::UNVERIFIED.name => {
                // The event does not name the client, so blame the first Byzantine client.
                let scenario = past.scenario();
                let mut clients = (scenario.servers()..scenario.total_nodes()).map(NodeId);
                if let Some(client) = clients.find(|client| !past.node_status(*client).honest) {
                    self.count_lie(UNVERIFIABLE, client);
                }
            }
            EventKind::RuleApplied(rule, _) if rule.name == rules::REJECT_CHANGE.name => {
                self.has_rejected_change = true;
            }
            EventKind::Claimed(Claim::RoundChangeRequested { .. }) => {
                if is_correct() {
                    self.has_changed_view = true;
                } else {
                    self.count_lie(SPURIOUS_VIEW_CHANGE, event.node);
                }
            }
            _ => {}
        }
    }

    fn count_lie(&mut self, defence: Defence, sender: NodeId) {
        match self.lies.iter_mut().find(|lie| lie.0 == defence) {
            Some((_, senders, count)) => {
                senders.insert(sender);
                *count += 1;
            }
            None => self.lies.push((defence, BTreeSet::from([sender]), 1)),
        }
    }
}
