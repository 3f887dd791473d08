//! In the end all copies are the same.

use super::{Write, hidden, settings};
use crate::outlook::Outlook;
use crate::promise::{Change, Given, Hearing, Hears, Judge, Promise, Settled, Settling, Witness};
use crate::protocol::{Claim, NodeId};
use crate::say::{Fields, say};
use crate::scenario::Scenario;
use crate::time::{Span, Time};
use crate::{t, text};
use litemap::LiteMap;
use std::rc::Rc;

pub(super) const CONVERGES: Promise = Promise {
    name: text!("converges"),
    says: "Once faults end and writes stop, all replicas converge to the same values.",
    source: "Demers et al., Epidemic algorithms for replicated database maintenance, PODC 1987",
    gravity: 4,
    given,
    hears: &[Hears::Worked, Hears::RolledBack, Hears::Entered],
    judge: |scenario| Box::new(Converges::new(scenario)),
};

fn given(outlook: &Outlook) -> Given {
    let settings = settings::read(&outlook.settings, &outlook.cast);
    if let Some(hidden) = hidden(outlook) {
        return hidden;
    }
    if settings.primary && outlook.forgetful > 0 {
        let why = "A primary that lost its disk does not recover its data from the backups.";
        return Given::NotNow(t(why).into());
    }
    match settings.primary || settings.compare.is_some() || settings.homes == 1 {
        true => Given::Promised,
        false => Given::Never(t!("Without anti-entropy, a replica that missed a write stays stale until a later write or read \
            repair reaches it.").into()),
    }
}

#[derive(Clone, Debug)]
struct Converges {
    homes: usize,
    /// By replica and key.
    holds: Vec<Rc<LiteMap<u32, Write>>>,
    /// Since when faults are over, if they are.
    over: Option<Time>,
    /// When a replica last stored something.
    changed: Time,
    /// How long it may take from then on, where it is to be judged.
    within: Option<Span>,
}

impl Converges {
    fn new(scenario: &Scenario) -> Self {
        let settings = settings::read(&scenario.settings, &scenario.cast);
        let hop = scenario.latency.typical_most();
        let round = match settings.primary {
            // Where beats take as long as silence may last, one primary after the other is replaced.
            true if settings
                .failover
                .is_some_and(|silence| hop.times(4) >= silence) =>
            {
                None
            }
            true => {
                let silence = settings.failover.unwrap_or_default();
                let ships = settings.beat.times(8) + settings.ship + settings.ship;
                Some(silence.times(2 * u64::from(settings.homes)) + ships)
            }
            false => settings
                .compare
                .map(|every| every.times(u64::from(settings.homes) * 2)),
        };
        let round = round.or((settings.homes == 1).then_some(Span::ZERO));
        Self {
            homes: settings.homes.into(),
            holds: (0..scenario.servers()).map(|_| Rc::default()).collect(),
            over: Some(Time::ZERO),
            changed: Time::ZERO,
            within: round.map(|round| round + hop.times(16) + settings.timeout),
        }
    }
}

impl Judge for Converges {
    fn boxed(&self) -> Box<dyn Judge> {
        Box::new(self.clone())
    }

    fn changed(&mut self, change: &Change<'_>) {
        let over = change.quiet && change.down.is_empty();
        self.over = over.then_some(change.now);
    }

    fn claim(&mut self, claim: &Claim, hearing: &mut Hearing<'_>) {
        let node = hearing.node.index();
        self.changed = hearing.now;
        match claim {
            Claim::Worked { op } => {
                if let Some(holds) = self.holds.get_mut(node) {
                    Rc::make_mut(holds).insert(op.key, (op.client, op.number));
                }
            }
            Claim::RolledBack { to: 0 } => self.holds[node] = Rc::new(LiteMap::new()),
            // Nobody tells which writes were lost: it is not known any more who keeps what.
            Claim::RolledBack { .. } => self.within = None,
            Claim::Entered { leader, .. } => {
                let leader = leader.map_or(node, NodeId::index);
                self.holds[node] = Rc::clone(&self.holds[leader]);
            }
            _ => {}
        }
    }

    fn settle(&mut self, present: &Settling<'_>) -> Option<Settled> {
        let Some((over, within)) = self.over.zip(self.within) else {
            return Some(Settled::default());
        };
        let homes = &self.holds[..self.homes];
        let first = &homes[0];
        let other = homes.iter().position(|holds| holds != first);
        let due = over.max(self.changed) + within;
        if present.now <= due && (other.is_some() || first.is_empty()) {
            return Some(Settled::default());
        }
        let breaks = other.map(|other| {
            let nodes = [NodeId(0), NodeId(other as u16)];
            let fields = Fields::new(&present.cast).nodes("who", &nodes);
            Witness {
                at: due,
                nodes: nodes.into(),
                sequence: 0,
                values: Vec::new(),
                says: say("{who} have not converged", &fields).text,
            }
        });
        Some(Settled {
            judged: true,
            breaks: breaks.into_iter().collect(),
        })
    }
}
