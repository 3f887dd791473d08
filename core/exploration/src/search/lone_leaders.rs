//! Generates a schedule in which each view's leader alone completes a phase, unheard by its
//! successor.
//!
//! Successive views then hold certificates for alternating values, as the terms do in figure 8 of
//! the Raft paper. Some bugs need three such views in a row. The schedule grows by one view per
//! run: each run shows when the next view starts, and the following run adds faults from that time.

use super::rng::TrialRng;
use super::views::{self, NormalCase, View};
use super::{FaultClass, FaultModel};
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::world::World;
use serde_json::{Value, json};

/// The number of views in one schedule that have faults. The view after them decides.
const FAULTY_VIEWS: usize = 3;

/// The schedules of one trial.
#[derive(Debug)]
pub(super) struct LoneLeaders {
    /// The scenario, without its script.
    document: Value,
    faults: FaultModel,
    /// The kinds of message between servers in the first run, which has no faults.
    kinds: Vec<&'static str>,
    schedule: Option<LoneLeaderSchedule>,
}

// A schedule that grows by one view with each run.
#[derive(Debug)]
struct LoneLeaderSchedule {
    /// The kind of message that only the leader and the traitor receive.
    lost: &'static str,
    /// The traitor and its behaviour.
    traitor: (u16, &'static str),
    /// The views that the schedule's runs have reached.
    views: Vec<View>,
}

impl LoneLeaders {
    /// Prepares the schedules for a scenario with leaders and clients. Returns `None` unless links
    /// may fail and a server may lie.
    pub(super) fn of(given: &Scenario, faults: FaultModel) -> Option<Self> {
        let is_applicable = given.spec.decision.is_some()
            && given.clients() > 0
            && faults.limit(FaultClass::Byzantine) > 0;
        Some(Self {
            document: views::contest(given, &faults).filter(|_| is_applicable)?,
            faults,
            kinds: Vec::new(),
            schedule: None,
        })
    }

    /// Returns the scenario of the next run. The caller must then pass that run to
    /// [`Self::observe`].
    pub(super) fn draw(&mut self, given: &Scenario, rng: &mut TrialRng) -> Option<Scenario> {
        // Start a new schedule. The first run has none, because the kinds of message are not known
        // yet.
        if self.schedule.is_none()
            && let Some(lost) = rng.pick(&self.kinds)
        {
            // The traitor is the last server to lead, so the views with faults have correct
            // leaders.
            let traitor = (given.servers() - 1, views::any_behaviour(given, rng)?);
            let views = vec![View::default()];
            self.schedule = Some(LoneLeaderSchedule {
                lost,
                traitor,
                views,
            });
        }
        let mut document = self.document.clone();
        if let Some(schedule) = &self.schedule {
            document["script"] = schedule.script(given.servers()).into();
        }
        let scenario = Scenario::from_value(&document).ok();
        scenario.filter(|scenario| self.faults.admits(scenario))
    }

    /// Extends the schedule by the view that followed its faults in this run, or ends the schedule.
    pub(super) fn observe(&mut self, world: &dyn World) {
        if self.kinds.is_empty() {
            self.kinds = NormalCase::of(world).map_or(Vec::new(), |normal| normal.kinds);
        }
        self.schedule = self.schedule.take().and_then(|mut schedule| {
            let next = schedule.views.last()?.next_in(world)?;
            schedule.views.push(next);
            (schedule.views.len() <= FAULTY_VIEWS + 1).then_some(schedule)
        });
    }
}

impl LoneLeaderSchedule {
    fn script(&self, servers: u16) -> Vec<Value> {
        let (traitor, behaviour) = self.traitor;
        let mut script = vec![json!({ "do": "corrupt", "node": traitor, "behaviour": behaviour })];
        // In each view, cut the leader off from its successor.
        for (index, view) in self.views.iter().enumerate().take(FAULTY_VIEWS) {
            let successor = (view.leader + 1) % servers;
            let mut cuts = vec![json!({ "from": view.leader, "to": successor })];
            if index == 0 {
                // Without the first client's request, the successor proposes the second client's.
                cuts.push(json!({ "from": servers, "to": successor }));
            }
            // Only the leader and the traitor receive messages of the lost kind.
            let others = (0..servers).filter(|node| ![view.leader, traitor].contains(node));
            cuts.extend(others.map(|node| json!({ "to": node, "kinds": [self.lost] })));
            // Each cut lasts until the next view begins.
            for mut cut in cuts {
                cut["do"] = "cut".into();
                cut["at_ms"] = view.at_ms.into();
                if let Some(next) = self.views.get(index + 1) {
                    cut["until_ms"] = next.at_ms.into();
                }
                script.push(cut);
            }
        }
        script
    }
}
