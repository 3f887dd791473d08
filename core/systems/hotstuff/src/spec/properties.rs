//! The properties of HotStuff, and the conditions under which its liveness is guaranteed.
//!
//! The properties themselves are shared with other systems. Progress needs more than a live quorum
//! here: a commit in chained HotStuff takes several consecutive views, and all of their leaders
//! must work.

use super::settings::{self, Settings};
use crate::Node;
use crate::replica::pacemaker::MAX_DOUBLINGS;
use quorumscope_engine::base::quorum::Quorums;
use quorumscope_engine::base::time::{Span, Time};
use quorumscope_engine::check::assumptions::{FaultAssumptions, FaultEffect};
use quorumscope_engine::check::common_properties;
use quorumscope_engine::check::property::{ClaimFilter, Guarantee, Property};
use quorumscope_engine::fault::{Family, names};
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::shared::stage::Connectivity;
use quorumscope_engine::world::World;
use quorumscope_engine::{declare, t, text};

const SERVICE: &str = "Yin et al., PODC 2019, section 4";

declare!(
    /// All properties, in the order of reports.
    pub(crate) const ALL: &[&Property];

    pub(crate) const AGREEMENT: &Property =
        common_properties::AGREEMENT.source("Yin et al., PODC 2019, section 4.4, Theorem 2");

    pub(crate) const VALIDITY: &Property = common_properties::VALIDITY.source(SERVICE);

    pub(crate) const EXACTLY_ONCE: &Property = common_properties::EXACTLY_ONCE
        .source(SERVICE)
        .violation(text!("Duplicate execution"));

    pub(crate) const ORDER: &Property = common_properties::ORDER
        .source(SERVICE)
        // There is no state transfer.
        .claims(&[ClaimFilter::Applied, ClaimFilter::RolledBack]);

    pub(crate) const ANSWER: &Property = common_properties::ANSWER
        .source(SERVICE)
        .violation(text!("Wrong reply"));

    pub(crate) const PROGRESS: &Property = common_properties::PROGRESS
        .source("Yin et al., PODC 2019, section 4.4, Theorem 4")
        .guarantee(progress);
);

/// Returns whether progress is guaranteed under these assumptions, and if not, why.
fn progress(assumptions: &FaultAssumptions) -> Guarantee {
    let settings = settings::read(&assumptions.settings);
    let general_guarantee = assumptions.liveness_guarantee();
    if settings.phases < 3 {
        let why = t!(
            "With two phases, a new leader may miss a lock, so that its proposal is refused. That can \
                happen again in every view."
        );
        Guarantee::Never(why.into())
    } else if general_guarantee.is_guaranteed() && !has_enough_views(&settings, assumptions) {
        let why = t!(
            "A commit needs consecutive views with live, correct leaders: four in chained HotStuff. \
                With so few views per leader, the faulty replicas may interrupt every such series."
        );
        Guarantee::NotNow(why.into())
    } else {
        general_guarantee
    }
}

/// Notes whether the rotation has enough consecutive views whose leaders are correct, reach a quorum,
/// and have never crashed.
pub(crate) fn note_leaders(world: &dyn World, assumptions: &mut FaultAssumptions) {
    if has_enough_views(&settings::read(&assumptions.settings), assumptions) {
        return;
    }
    let network = Connectivity::of(world);
    let replicas = Vec::from_iter((0..assumptions.membership.servers()).map(NodeId));
    let works = |node| {
        let status = world.node_status(node);
        status.honest
            && status.crashes == 0
            && !status.silent
            && network.reach(node, &replicas) >= assumptions.quorums.quorum as usize
    };
    let any_replica = world
        .node_states::<Node>()
        .and_then(|nodes| nodes.first()?.replica());
    if any_replica.is_some_and(|replica| !replica.lacks_consecutive_views(&works)) {
        assumptions.add_effect(FaultEffect::SparesProgress);
    }
}

/// Returns whether enough consecutive views have correct leaders, either in this run or wherever
/// the faulty replicas stand in the rotation.
///
/// This is Property 4 of DiemBFT v4, with one more view for the third phase.
fn has_enough_views(settings: &Settings, assumptions: &FaultAssumptions) -> bool {
    let Quorums { n, quorum, .. } = assumptions.quorums;
    let has_crashed =
        |node: &u32| assumptions.may_have_crashed(|crashed| u32::from(crashed.0) == *node);
    let restarted = ((0..n).filter(has_crashed).count() as u32).saturating_sub(assumptions.down);
    let faulty = (n - assumptions.largest_connected + restarted).min(n.saturating_sub(quorum));
    // The faulty replicas split the rotation into at most `faulty` runs of correct leaders, so the
    // longest run has at least the average length.
    assumptions.has_spared_progress()
        || faulty == 0
        || (n - faulty).div_ceil(faulty) * settings.views_per_leader >= settings.views_to_commit()
}

/// Returns the time within which a request must be answered, or `None` if a view can take longer
/// than its timeout.
///
/// Each request that may wait ahead of another can meet f faulty leaders. Their timeouts double,
/// and each leader can stay just within the timeout in all its views. A Byzantine leader can also
/// get its successor blamed, which counts unless the successor can commit a block within its own
/// turn.
pub(super) fn answers_within(scenario: &Scenario) -> Option<Span> {
    let settings = settings::read(&scenario.settings);
    let blamed = if settings.views_per_leader < settings.views_to_commit() {
        scenario.byzantine_by(Time::NEVER).count() as u32
    } else {
        0
    };
    let failures = 0..scenario.votes().f + blamed;
    // `doubled_timeouts` and `timeouts` are multiples of the initial view timeout.
    let doubled_timeouts: u64 = failures
        .map(|failure| 1 << failure.min(MAX_DOUBLINGS))
        .sum();
    let timeouts = 4 + (4 + u64::from(settings.views_per_leader)) * doubled_timeouts;
    // Count the requests that can queue up. In a closed loop, a client has only one at a time.
    let requests_per_client = match scenario.workload.name("arrivals") {
        Some("closed") => 1,
        _ => scenario.workload.number("requests")?.unsigned_abs(),
    };
    let script = scenario.script.iter();
    let scripted = script.filter(|action| {
        action.fault.family == Family::Control && action.fault.name != names::HEAL
    });
    let queued_requests =
        (requests_per_client * u64::from(scenario.clients()) + scripted.count() as u64).max(1);
    let total_wait = settings.view_timeout.times(timeouts).times(queued_requests);
    // The bound applies only if a view timeout covers twelve message delays at the 99.9th
    // percentile.
    let is_synchronous = settings.view_timeout >= scenario.latency.p999().times(12);
    is_synchronous.then(|| settings.client_timeout.times(4) + total_wait.min(Span::MAX))
}
