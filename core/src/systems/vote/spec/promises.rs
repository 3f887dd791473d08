//! What the vote promises, and what no vote can.

use super::settings;
use crate::outlook::Outlook;
use crate::promise::Hearing;
use crate::promise::{Change, Given, Hears, Judge, Promise, Settled, Settling};
use crate::protocol::{Claim, NodeId};
use crate::systems::shared::decisions::{OneValue, Unanimity, decided};
use crate::{t, text};

const FLP: &str = "Fischer, Lynch & Paterson, Impossibility of distributed consensus with one faulty process, JACM 1985";
const VALUES: [&str; 2] = ["0", "1"];

/// In the order of reports.
pub(super) const ALL: &[&Promise] = &[&AGREEMENT, &VALIDITY, &TERMINATION];

const AGREEMENT: Promise = Promise {
    name: text!("agreement"),
    says: "No two processes decide different values.",
    source: FLP,
    gravity: 9,
    given: sober,
    hears: &[Hears::Reached],
    judge: |_| {
        Box::new(OneValue::new(
            VALUES,
            "{first} decided {one}, {second} {other}",
        ))
    },
};

const VALIDITY: Promise = Promise {
    name: text!("validity"),
    says: "If all processes start with the same value, no other value is decided.",
    source: FLP,
    gravity: 8,
    given: sober,
    hears: &[Hears::Reached],
    judge: |_| {
        let says = "all started with {wanted}, but {who} decided {other}";
        Box::new(Unanimity::new(VALUES, says))
    },
};

const TERMINATION: Promise = Promise {
    name: text!("termination"),
    says: "Every process that does not crash eventually decides.",
    source: FLP,
    gravity: 1,
    given: |outlook| {
        let settings = settings::read(&outlook.settings, &outlook.cast);
        Given::Never(match settings.coin {
            true => t!("With coin tosses the algorithm terminates with probability 1, but within no fixed time.").into(),
            false => t!(
                "FLP: in an asynchronous system, no deterministic algorithm that tolerates one crash can \
                    guarantee termination."
            )
            .into(),
        })
    },
    hears: &[Hears::Reached],
    judge: |scenario| {
        Box::new(Termination {
            decided: vec![false; scenario.total_nodes().into()],
            down: Vec::new(),
        })
    },
};

/// Voters believe each other, and remember.
fn sober(outlook: &Outlook) -> Given {
    match (outlook.liars, outlook.forgetful) {
        (0, 0) => Given::Promised,
        (_, 0) => Given::NotNow(t!("The algorithm does not tolerate Byzantine processes.").into()),
        _ => Given::NotNow(t!("A process has lost its state in a restart.").into()),
    }
}

/// Who has decided. That somebody has not is no break: it may still do so.
#[derive(Clone, Debug)]
struct Termination {
    decided: Vec<bool>,
    down: Vec<NodeId>,
}

impl Judge for Termination {
    fn boxed(&self) -> Box<dyn Judge> {
        Box::new(self.clone())
    }

    fn claim(&mut self, claim: &Claim, hearing: &mut Hearing<'_>) {
        if decided(claim).is_some() {
            self.decided[hearing.node.index()] = true;
        }
    }

    fn changed(&mut self, change: &Change<'_>) {
        self.down = change.down.to_vec();
    }

    fn settle(&mut self, present: &Settling<'_>) -> Option<Settled> {
        let mut all = (0..present.cast.total()).map(NodeId);
        Some(Settled {
            judged: self.decided.contains(&true)
                && all.all(|node| self.decided[node.index()] || self.down.contains(&node)),
            breaks: Vec::new(),
        })
    }
}
