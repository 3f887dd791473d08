//! The textbook formulas for the message count and the duration of an election, which sweeps draw
//! beside the measured values.
//!
//! A formula applies only to a regular run, with a constant latency and with all crashes and starts
//! at time zero. The run must also last long enough for the election to end. For any other scenario
//! there is no prediction.
//!
//! In the formulas, n is the number of nodes, s the number of starters, d the message delay and T
//! the reply timeout.

use crate::spec::settings::{Algorithm, Settings};
use quorumscope_engine::base::time::{Span, Time};
use quorumscope_engine::declarations::closed_form::ClosedForm;
use quorumscope_engine::fault::names;
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::model::removable::removed;
use quorumscope_engine::scenario::Scenario;

pub(crate) const ALL: &[ClosedForm] = &[
    ClosedForm::new("protocol_messages", |scenario| {
        Some(predict(scenario)?.messages.0 as f64)
    })
    .written(|scenario| predict(scenario).map_or("", |prediction| prediction.messages.1)),
    ClosedForm::new("elected_ms", |scenario| {
        Some(predict(scenario)?.elected?.0.ms())
    })
    .written(|scenario| {
        predict(scenario)
            .and_then(|prediction| prediction.elected)
            .map_or("", |elected| elected.1)
    }),
];

/// The predicted number of messages and time of the last change of leader, each with its formula.
struct Prediction {
    messages: (u64, &'static str),
    elected: Option<(Span, &'static str)>,
    /// The time after which no message of the election is sent or received.
    end: Span,
}

/// A regular run: the latency is constant, and nodes crash or start elections only at 0 ms.
struct Setup {
    settings: Settings,
    delay: Span,
    live: Vec<NodeId>,
    starters: Vec<NodeId>,
}

/// Returns the prediction for a scenario, or `None` if no formula applies or the run ends too
/// early.
fn predict(scenario: &Scenario) -> Option<Prediction> {
    let setup = Setup::of(scenario)?;
    let prediction = match setup.settings.algorithm {
        Algorithm::ChangRoberts => setup.chang_roberts(),
        Algorithm::RingList => setup.ring_list(),
        Algorithm::Bully => setup.bully(),
    };
    prediction.filter(|prediction| Time::ZERO + prediction.end <= scenario.until)
}

impl Setup {
    fn of(scenario: &Scenario) -> Option<Self> {
        let settings = Settings::read(&scenario.settings, &scenario.membership);
        let delay = scenario.latency.constant()?;
        let mut live: Vec<NodeId> = settings.nodes().collect();
        let mut starters: Vec<NodeId> = (0..settings.starters).map(NodeId).collect();
        // Each action must crash a node or start an election at time zero, and no node may do more
        // than one of these.
        for action in &scenario.script {
            let node = action.args.node("node")?;
            if action.at > Time::ZERO || !live.contains(&node) || starters.contains(&node) {
                return None;
            }
            match action.fault.name {
                names::CRASH => live.retain(|other| *other != node),
                "elect" => starters.push(node),
                _ => return None,
            }
        }
        // A timeout shorter than a round trip would expire without a crash, which the formulas do
        // not cover.
        let has_timeouts =
            settings.algorithm != Algorithm::ChangRoberts || settings.probe.is_some();
        let is_regular = removed(&scenario.settings).is_none()
            && !starters.is_empty()
            && delay > Span::ZERO
            && (!has_timeouts || settings.timeout >= delay.times(2));
        is_regular.then_some(Self {
            settings,
            delay,
            live,
            starters,
        })
    }

    const fn size(&self) -> u64 {
        self.settings.ids.len() as u64
    }

    fn winner(&self) -> Option<NodeId> {
        self.live
            .iter()
            .copied()
            .max_by_key(|candidate| self.settings.identifier(*candidate))
    }

    /// Predicts Chang-Roberts without crashes, either for a single starter, which is k hops before
    /// the winner, or for all nodes starting with sorted identifiers.
    fn chang_roberts(&self) -> Option<Prediction> {
        let n = self.size();
        let ids = &self.settings.ids;
        let (k, messages, time_formula) = match self.starters[..] {
            _ if self.live.len() < ids.len() => return None,
            [starter] => {
                let k = (u64::from(self.winner()?.0) + n - u64::from(starter.0)) % n;
                if k == n - 1 {
                    (k, (3 * n - 1, "3n − 1"), "(3n − 2)d")
                } else {
                    (k, (k + 2 * n, "k + 2n"), "(k + 2n − 1)d")
                }
            }
            _ if self.starters.len() < ids.len() => return None,
            // Ascending identifiers are the best case, since each but the highest is dropped after
            // one hop.
            _ if ids.is_sorted() => (0, (3 * n - 1, "3n − 1"), "(2n − 1)d"),
            // Descending identifiers are the worst case, since each travels on until it reaches the
            // highest node.
            _ if ids.iter().rev().is_sorted() => {
                (0, (n * (n + 1) / 2 + n, "n(n + 1)/2 + n"), "(2n − 1)d")
            }
            _ => return None,
        };
        Some(Prediction {
            messages,
            elected: Some((self.delay.times(k + 2 * n - 1), time_formula)),
            end: self.delay.times(k + 2 * n),
        })
    }

    /// Predicts the ring with a list, in which each starter causes two laps, and each crashed node
    /// costs a timeout per lap.
    fn ring_list(&self) -> Option<Prediction> {
        let n = self.size();
        let live_count = self.live.len() as u64;
        let starter_count = self.starters.len() as u64;
        let lap_time = self.delay.times(live_count) + self.settings.timeout.times(n - live_count);
        (live_count > 1).then(|| Prediction {
            messages: (
                2 * n * starter_count,
                if starter_count == 1 { "2n" } else { "2ns" },
            ),
            elected: (starter_count == 1 && live_count == n)
                .then(|| (self.delay.times(2 * n - 1), "(2n − 1)d")),
            end: lap_time.times(2),
        })
    }

    /// Predicts the bully algorithm. The `a` live nodes from the lowest starter upwards all hold an
    /// election, and each pair of them exchanges one `ok`.
    fn bully(&self) -> Option<Prediction> {
        let settings = &self.settings;
        let n = self.size();
        let winner = self.winner()?;
        let lowest_starter = self
            .starters
            .iter()
            .map(|starter| settings.identifier(*starter))
            .min()?;
        let electing = self
            .live
            .iter()
            .filter(|node| settings.identifier(**node) >= lowest_starter);
        let a = electing.clone().count() as u64;
        let elections: usize = electing.map(|node| settings.above(*node).count()).sum();
        // Add up the `election`, `coordinator` and `ok` messages.
        let messages = (elections + settings.below(winner).count()) as u64 + a * (a - 1) / 2;
        // The written formula depends on how many nodes above the winner have crashed. Other cases
        // have no short formula.
        let message_formula = match settings.above(winner).count() {
            0 if a == n => "n² − 1",
            1 if a == n - 1 => "n² − n − 1",
            _ if a == 1 => "n − 1",
            _ => "",
        };
        // The winner waits T. A challenge takes one delay to reach a winner that is no starter, and
        // the announcement takes another.
        let (delays, time_formula) = if !self.starters.contains(&winner) {
            (2, "T + 2d")
        } else if self.live.len() == 1 {
            (0, "T")
        } else {
            (1, "T + d")
        };
        let end = settings.timeout + self.delay.times(delays);
        (settings.wait > end).then_some(Prediction {
            messages: (messages, message_formula),
            elected: Some((end, time_formula)),
            end,
        })
    }
}
