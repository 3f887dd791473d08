//! The properties of HotStuff, and when its liveness is guaranteed.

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

fn progress(assumptions: &FaultAssumptions) -> Guarantee {
    let settings = settings::read(&assumptions.settings);
    let usual = assumptions.liveness_guarantee();
    if settings.phases < 3 {
        let why = t!(
            "With two phases, a new leader may miss a lock, so that its proposal is refused. That can \
                happen again in every view."
        );
        Guarantee::Never(why.into())
    } else if usual.is_guaranteed() && !has_enough_views(&settings, assumptions) {
        let why = t!(
            "A commit needs consecutive views with live, correct leaders: four in chained HotStuff. \
                With so few views per leader, the faulty replicas may interrupt every such series."
        );
        Guarantee::NotNow(why.into())
    } else {
        usual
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
    let first = world
        .node_states::<Node>()
        .and_then(|all| all.first()?.replica());
    if first.is_some_and(|it| !it.lacks_consecutive_views(&works)) {
        assumptions.add_effect(FaultEffect::SparesProgress);
    }
}

/// Whether enough consecutive views have correct leaders (DiemBFT v4, Property 4, with one view more
/// for the third phase): in this run, or wherever the faulty replicas stand.
fn has_enough_views(settings: &Settings, assumptions: &FaultAssumptions) -> bool {
    let Quorums { n, quorum, .. } = assumptions.quorums;
    let has_crashed = |node: &u32| assumptions.may_have_crashed(|it| u32::from(it.0) == *node);
    let restarted = ((0..n).filter(has_crashed).count() as u32).saturating_sub(assumptions.down);
    let faulty = (n - assumptions.largest_connected + restarted).min(n.saturating_sub(quorum));
    assumptions.has_spared_progress()
        || faulty == 0
        || (n - faulty).div_ceil(faulty) * settings.views_per_leader >= settings.views_to_commit()
}

/// The liveness bound; `None` if a view can take longer than its timeout.
///
/// Each request that may wait ahead of another can meet f faulty leaders. Their timeouts double, and
/// each can stay just within them in all its views. A Byzantine one can also get its successor
/// blamed, which counts unless that one commits a block alone.
pub(super) fn answers_within(scenario: &Scenario) -> Option<Span> {
    let settings = settings::read(&scenario.settings);
    let blamed = if settings.views_per_leader < settings.views_to_commit() {
        scenario.byzantine_by(Time::NEVER).count() as u32
    } else {
        0
    };
    let failures = 0..scenario.votes().f + blamed;
    let waits: u64 = failures
        .map(|failure| 1 << failure.min(MAX_DOUBLINGS))
        .sum();
    let timeouts = 4 + (4 + u64::from(settings.views_per_leader)) * waits;
    let each = match scenario.workload.name("arrivals") {
        Some("closed") => 1,
        _ => scenario.workload.number("requests")?.unsigned_abs(),
    };
    let script = scenario.script.iter();
    let scripted = script.filter(|action| {
        action.fault.family == Family::Control && action.fault.name != names::HEAL
    });
    let queued = (each * u64::from(scenario.clients()) + scripted.count() as u64).max(1);
    let views = settings.view_timeout.times(timeouts).times(queued);
    let is_synchronous = settings.view_timeout >= scenario.latency.p999().times(12);
    is_synchronous.then(|| settings.client_timeout.times(4) + views.min(Span::MAX))
}
