//! What a detector can promise: that who is down is noticed, and that who is up is left in peace [13].

use super::settings::{self, Mode, Settings};
use crate::outlook::Outlook;
use crate::promise::{Change, Given, Hearing, Hears, Judge, Promise, Settled, Settling, Witness};
use crate::protocol::{Claim, NodeId};
use crate::say::{Fields, say};
use crate::time::{Span, Time};
use crate::{t, text};
use std::rc::Rc;

const SOURCE: &str =
    "Chandra & Toueg, Unreliable failure detectors for reliable distributed systems, JACM 1996";

/// In the order of reports.
pub(super) const ALL: &[&Promise] = &[&COMPLETENESS, &ACCURACY, &EVENTUAL];

const COMPLETENESS: Promise = Promise {
    name: text!("completeness"),
    says: "Every crashed node is eventually suspected by every live node.",
    source: SOURCE,
    gravity: 7,
    given: |outlook| match outlook.disturbed || outlook.traitors > 0 {
        false => Given::Promised,
        true => Given::NotNow(
            t!("Detection may take longer after late heartbeats, or with slow clocks.").into(),
        ),
    },
    hears: &[Hears::Suspects],
    judge: |scenario| Box::new(Complete(Watch::new(scenario))),
};

const ACCURACY: Promise = Promise {
    name: text!("accuracy"),
    says: "No live node is ever suspected.",
    source: SOURCE,
    gravity: 5,
    given: accurate,
    hears: &[Hears::Suspects],
    judge: |scenario| Box::new(Accurate(Watch::new(scenario))),
};

const EVENTUAL: Promise = Promise {
    name: text!("eventual-accuracy"),
    says: "From some time on, no live node is suspected.",
    source: SOURCE,
    gravity: 6,
    given: eventually,
    hears: &[Hears::Suspects],
    judge: |scenario| Box::new(Settles(Watch::new(scenario))),
};

fn eventually(outlook: &Outlook) -> Given {
    let settings = settings::read(&outlook.settings);
    let Some(longest) = outlook.slowest else {
        return Given::Never(
            t!("Message delay is unbounded, so no timeout is ever long enough.").into(),
        );
    };
    let suffices = match settings.mode {
        Mode::Fixed => settings.timeout > settings.beat + longest,
        Mode::Adaptive => true,
        Mode::Swim => settings.beat > longest + longest,
        Mode::Phi => {
            let why = "Phi accrual makes false positives improbable, not impossible.";
            return Given::Never(t(why).into());
        }
    };
    match (suffices, outlook.traitors) {
        (false, _) => Given::Never(
            t!("The timeout is too short and never grows, so false positives can recur.").into(),
        ),
        (true, 0) if outlook.adrift == 0 => Given::Promised,
        (true, 0) => {
            Given::NotNow(t!("Clock drift distorts heartbeat intervals and timeouts.").into())
        }
        (true, _) => {
            Given::NotNow(t!("A Byzantine node may stay silent for any length of time.").into())
        }
    }
}

fn accurate(outlook: &Outlook) -> Given {
    let settings = settings::read(&outlook.settings);
    let Some(longest) = outlook.slowest else {
        let why = "Message delay is unbounded (an asynchronous network), so a timeout does not prove a crash.";
        return Given::Never(t(why).into());
    };
    let patience = match settings.mode {
        Mode::Fixed => settings.timeout,
        Mode::Swim => settings.beat,
        _ => {
            let why = "This detector learns its timeout from false positives or past heartbeats, so it may be too short.";
            return Given::Never(t(why).into());
        }
    };
    let needs = match settings.mode {
        Mode::Swim => longest + longest,
        _ => settings.beat + longest,
    };
    if patience <= needs {
        return Given::Never(t!(
            "A live node may take {needs} to be heard from, but the detector waits only {patience}.",
            needs,
            patience
        ));
    }
    match outlook.disturbed || outlook.traitors > 0 {
        true => Given::NotNow(t!("A lost or late heartbeat looks like a crash.").into()),
        false => Given::Promised,
    }
}

/// Who is down, and who suspects whom.
#[derive(Clone, Debug)]
struct Watch {
    settings: Rc<Settings>,
    longest: Option<Span>,
    /// Since when each is down, if it is.
    down: Vec<Option<Time>>,
    /// Since when each is up.
    up: Vec<Time>,
    /// Since when nothing but crashes comes over the run, if nothing does.
    calm: Option<Time>,
    /// By suspect, who suspects it, and since when.
    by: Vec<Vec<Option<Time>>>,
    /// How often any node was suspected in vain: patience may have grown so often.
    mistakes: u64,
    /// Whether anything but crashes came over the run.
    quiet: bool,
}

impl Watch {
    fn new(scenario: &crate::scenario::Scenario) -> Self {
        let total = usize::from(scenario.cast.total());
        Self {
            settings: settings::read(&scenario.settings).into(),
            longest: scenario.latency.longest(),
            down: vec![None; total],
            up: vec![Time::ZERO; total],
            calm: Some(Time::ZERO),
            by: vec![vec![None; total]; total],
            mistakes: 0,
            quiet: true,
        }
    }

    fn changed(&mut self, change: &Change<'_>) {
        self.quiet &= change.quiet;
        self.calm = change.quiet.then(|| self.calm.unwrap_or(change.now));
        for (place, since) in self.down.iter_mut().enumerate() {
            let down = change.down.contains(&NodeId(place as u16));
            match (down, *since) {
                (true, None) => *since = Some(change.now),
                (false, Some(_)) => (*since, self.up[place]) = (None, change.now),
                _ => {}
            }
        }
    }

    /// It hears that a node is suspected, or no longer.
    fn heard(&mut self, claim: &Claim, hearing: &Hearing<'_>) {
        if let Claim::Suspects { node, on } = claim {
            self.by[node.index()][hearing.node.index()] = on.then_some(hearing.now);
            self.mistakes += u64::from(!on);
        }
    }

    /// How long a mistake may last once nothing is in the way, if that is known.
    fn cleared(&self) -> Option<Span> {
        let (beat, longest) = (self.settings.beat, self.longest?);
        Some(match self.settings.mode {
            // Whoever is suspected hears of it once all have asked it.
            Mode::Swim => beat.times(2 * self.by.len() as u64 + 4) + longest.times(4),
            _ => beat.times(3) + longest,
        })
    }

    /// How long it may take until all have noticed, if that is known.
    fn bound(&self) -> Option<Span> {
        let Settings {
            mode,
            beat,
            timeout,
            adapt,
            min_sigma,
            ..
        } = *self.settings;
        let others = self.by.len() as u64;
        let base = self.longest? + beat.times(2);
        Some(match mode {
            Mode::Fixed => base + timeout,
            Mode::Adaptive => base + timeout + adapt.times(self.mistakes),
            // Each is asked once in so many periods.
            Mode::Swim => base + beat.times(2 * others + 2),
            // What is learned from gaps has a bound only as long as they do.
            Mode::Phi => self
                .quiet
                .then(|| base.times(20) + timeout + min_sigma.times(10))?,
        })
    }
}

#[derive(Clone, Debug)]
struct Complete(Watch);

impl Judge for Complete {
    fn boxed(&self) -> Box<dyn Judge> {
        Box::new(self.clone())
    }

    fn changed(&mut self, change: &Change<'_>) {
        self.0.changed(change);
    }

    fn claim(&mut self, claim: &Claim, hearing: &mut Hearing<'_>) {
        self.0.heard(claim, hearing);
    }

    fn settle(&mut self, present: &Settling<'_>) -> Option<Settled> {
        let watch = &self.0;
        let bound = watch.bound()?;
        let long = |since: Time| present.now > since + bound;
        let mut breaks = Vec::new();
        for (place, since) in watch.down.iter().enumerate() {
            if since.is_none_or(|since| !long(since)) {
                continue;
            }
            let mut others = 0..watch.by.len();
            let blind = others.find(|other| {
                let up = watch.down[*other].is_none() && long(watch.up[*other]);
                *other != place && up && watch.by[place][*other].is_none()
            });
            let Some(blind) = blind else {
                continue;
            };
            let (node, who) = (NodeId(place as u16), NodeId(blind as u16));
            let fields = Fields::new(&present.cast)
                .node("node", node)
                .node("who", who);
            let says = say("{node} has crashed, and {who} has not detected it", &fields);
            breaks.push(Witness {
                at: present.now,
                nodes: vec![node, who],
                sequence: 0,
                values: Vec::new(),
                says: says.text,
            });
        }
        let gone = watch.down.iter().flatten().any(|since| long(*since));
        Some(Settled {
            // Where nobody crashed long ago there is nothing to notice.
            judged: gone && watch.down.iter().any(Option::is_none),
            breaks,
        })
    }
}

/// Nobody who is up stays suspected by one who is up.
#[derive(Clone, Debug)]
struct Settles(Watch);

impl Judge for Settles {
    fn boxed(&self) -> Box<dyn Judge> {
        Box::new(self.clone())
    }

    fn changed(&mut self, change: &Change<'_>) {
        self.0.changed(change);
    }

    fn claim(&mut self, claim: &Claim, hearing: &mut Hearing<'_>) {
        self.0.heard(claim, hearing);
    }

    fn settle(&mut self, present: &Settling<'_>) -> Option<Settled> {
        let watch = &self.0;
        let (bound, calm) = watch.cleared().zip(watch.calm)?;
        let up = |node: usize| watch.down[node].is_none().then(|| watch.up[node]);
        let mut breaks = Vec::new();
        for (place, by) in watch.by.iter().enumerate() {
            let mut wrong = by.iter().enumerate().filter_map(|(who, since)| {
                let since = since.as_ref()?.max(&calm).max(&up(place)?).max(&up(who)?).0;
                (present.now > Time(since) + bound).then_some(who)
            });
            let Some(who) = wrong.next() else {
                continue;
            };
            let (node, who) = (NodeId(place as u16), NodeId(who as u16));
            let fields = Fields::new(&present.cast)
                .node("node", node)
                .node("who", who);
            breaks.push(Witness {
                at: present.now,
                nodes: vec![who, node],
                sequence: 0,
                values: Vec::new(),
                says: say("{who} still suspects {node}, which is alive", &fields).text,
            });
        }
        Some(Settled {
            judged: present.now > calm + bound,
            breaks,
        })
    }
}

#[derive(Clone, Debug)]
struct Accurate(Watch);

impl Judge for Accurate {
    fn boxed(&self) -> Box<dyn Judge> {
        Box::new(self.clone())
    }

    fn changed(&mut self, change: &Change<'_>) {
        self.0.changed(change);
    }

    fn claim(&mut self, claim: &Claim, hearing: &mut Hearing<'_>) {
        let Claim::Suspects { node, on: true } = claim else {
            return;
        };
        if self.0.down[node.index()].is_some() {
            return;
        }
        let who = hearing.node;
        let fields = Fields::new(&hearing.cast)
            .node("who", who)
            .node("node", *node);
        hearing.breaks.push(Witness {
            at: hearing.now,
            nodes: vec![who, *node],
            sequence: 0,
            values: Vec::new(),
            says: say("{who} suspects {node}, which is alive", &fields).text,
        });
    }
}
