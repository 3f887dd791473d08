//! The properties of a failure detector: completeness and accuracy [13].

use super::settings::{self, Config, Mode, Settings};
use quorumscope_engine::base::time::{Span, Time};
use quorumscope_engine::check::assumptions::FaultAssumptions;
use quorumscope_engine::check::property::{
    CheckContext, Checker, ClaimFilter, EnvironmentChange, Evaluation, EvaluationContext,
    Guarantee, Property, Witness,
};
use quorumscope_engine::model::protocol::{Claim, NodeId};
use quorumscope_engine::text::template::{Fields, say};
use quorumscope_engine::{t, text};
use std::rc::Rc;

const SOURCE: &str =
    "Chandra & Toueg, Unreliable failure detectors for reliable distributed systems, JACM 1996";

/// In the order of reports.
pub(super) const ALL: &[&Property] = &[&COMPLETENESS, &ACCURACY, &EVENTUAL];

const COMPLETENESS: Property = Property {
    name: text!("completeness"),
    says: "Every crashed node is eventually suspected by every correct live node. A run violates this \
        once the detector's longest detection time has passed.",
    source: SOURCE,
    gravity: 7,
    given: |assumptions| match assumptions.disturbed || assumptions.traitors > 0 {
        false => Guarantee::Promised,
        true => Guarantee::NotNow(
            t!("Detection may take longer after late heartbeats, or with slow clocks.").into(),
        ),
    },
    hears: &[ClaimFilter::Suspects],
    judge: |scenario| Box::new(Complete(Watch::new(scenario))),
};

const ACCURACY: Property = Property {
    name: text!("accuracy"),
    says: "No node comes under suspicion while it is alive.",
    source: SOURCE,
    gravity: 5,
    given: accurate,
    hears: &[ClaimFilter::Suspects],
    judge: |scenario| Box::new(Accurate(Watch::new(scenario))),
};

const EVENTUAL: Property = Property {
    name: text!("eventual-accuracy"),
    says: "From some time on, no live node is suspected. A run shows this if the second half of the \
        time since its last fault has no false positive.",
    source: SOURCE,
    gravity: 6,
    given: eventually,
    hears: &[ClaimFilter::Suspects],
    judge: |scenario| Box::new(Settles(Watch::new(scenario))),
};

fn eventually(assumptions: &FaultAssumptions) -> Guarantee {
    let settings = settings::read(&assumptions.settings);
    let Some(longest) = assumptions.slowest else {
        return Guarantee::Never(
            t!("Message delay is unbounded, so no timeout is ever long enough.").into(),
        );
    };
    let suffices = match settings.mode {
        Mode::Fixed => settings.timeout > settings.beat + longest,
        Mode::Adaptive => settings.adapt > Span::ZERO || settings.timeout > settings.beat + longest,
        Mode::Swim => settings.beat > longest + longest,
        Mode::Phi => {
            let why = "Phi accrual makes false positives improbable, not impossible.";
            return Guarantee::Never(t(why).into());
        }
    };
    match (suffices, assumptions.traitors) {
        (false, _) => Guarantee::Never(
            t!("The timeout is too short and never grows, so false positives can recur.").into(),
        ),
        (true, 0) if !assumptions.disturbed => Guarantee::Promised,
        (true, 0) if assumptions.adrift == 0 => Guarantee::NotNow(
            t!("It is guaranteed only once no more messages are lost or late.").into(),
        ),
        (true, 0) => {
            Guarantee::NotNow(t!("Clock drift distorts heartbeat intervals and timeouts.").into())
        }
        (true, _) => {
            Guarantee::NotNow(t!("A Byzantine node may stay silent for any length of time.").into())
        }
    }
}

fn accurate(assumptions: &FaultAssumptions) -> Guarantee {
    let settings = settings::read(&assumptions.settings);
    let Some(longest) = assumptions.slowest else {
        let why = "Message delay is unbounded (an asynchronous network), so a timeout does not prove a crash.";
        return Guarantee::Never(t(why).into());
    };
    let patience = match settings.mode {
        Mode::Fixed => settings.timeout,
        Mode::Swim => settings.beat,
        _ => {
            let why = "This detector learns its timeout from false positives or past heartbeats, so it may be too short.";
            return Guarantee::Never(t(why).into());
        }
    };
    let needs = match settings.mode {
        Mode::Swim => longest + longest,
        _ => settings.beat + longest,
    };
    if patience <= needs {
        return Guarantee::Never(t!(
            "A live node may take {needs} to be heard from, but the detector waits only {patience}.",
            needs,
            patience
        ));
    }
    match assumptions.disturbed || assumptions.traitors > 0 {
        true => Guarantee::NotNow(t!("A lost or late heartbeat looks like a crash.").into()),
        false => Guarantee::Promised,
    }
}

/// Who is down, and who suspects whom.
#[derive(Clone, Debug)]
struct Watch {
    settings: Rc<Config>,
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
    /// Whether nothing but crashes came over the run, and no node was restarted.
    quiet: bool,
    /// Who is no Byzantine node: the suspicions of those are not heard.
    honest: Vec<bool>,
    /// When a live node last came under suspicion.
    last_mistake: Option<Time>,
}

impl Watch {
    fn new(scenario: &quorumscope_engine::scenario::Scenario) -> Self {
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
            honest: vec![true; total],
            last_mistake: None,
        }
    }

    /// A restarted node has forgotten its suspicions; the next change says since when it is up.
    fn restarted(&mut self, node: NodeId) {
        for by in &mut self.by {
            by[node.index()] = None;
        }
        self.down[node.index()].get_or_insert(Time::ZERO);
        self.quiet = false;
    }

    /// The nodes that are up and whose suspicions are heard.
    fn observers(&self) -> impl Iterator<Item = usize> {
        (0..self.by.len()).filter(|node| self.down[*node].is_none() && self.honest[*node])
    }

    /// Whether a live node suspects a live one at present.
    fn mistaken(&self) -> bool {
        let mut live = (0..self.by.len()).filter(|node| self.down[*node].is_none());
        live.any(|node| self.observers().any(|who| self.by[node][who].is_some()))
    }

    fn changed(&mut self, change: &EnvironmentChange<'_>) {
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
    fn heard(&mut self, claim: &Claim, context: &CheckContext<'_>) {
        if let Claim::Suspects { node, on } = claim {
            self.by[node.index()][context.node.index()] = on.then_some(context.now);
            self.mistakes += u64::from(!on);
            self.honest.copy_from_slice(context.honest);
            if *on && self.down[node.index()].is_none() {
                self.last_mistake = Some(context.now);
            }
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
        } = **self.settings;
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
                .then(|| base.times(20) + timeout + min_sigma.times(10) + self.settings.pause)?,
        })
    }
}

#[derive(Clone, Debug)]
struct Complete(Watch);

impl Checker for Complete {
    fn boxed(&self) -> Box<dyn Checker> {
        Box::new(self.clone())
    }

    fn restarted(&mut self, node: NodeId) {
        self.0.restarted(node);
    }

    fn changed(&mut self, change: &EnvironmentChange<'_>) {
        self.0.changed(change);
    }

    fn claim(&mut self, claim: &Claim, context: &mut CheckContext<'_>) {
        self.0.heard(claim, context);
    }

    fn settle(&mut self, present: &EvaluationContext<'_>) -> Option<Evaluation> {
        let watch = &self.0;
        let bound = watch.bound();
        let long = |since: Time| bound.is_some_and(|bound| present.now > since + bound);
        let (mut breaks, mut detected) = (Vec::new(), true);
        for (place, since) in watch.down.iter().enumerate() {
            let Some(since) = *since else {
                continue;
            };
            let blind = || {
                watch
                    .observers()
                    .filter(|who| watch.by[place][*who].is_none())
            };
            detected &= blind().next().is_none();
            let blind = blind().find(|who| long(since) && long(watch.up[*who]));
            let Some(blind) = blind else {
                continue;
            };
            let (node, who) = (NodeId(place as u16), NodeId(blind as u16));
            let fields = Fields::new(&present.cast)
                .node("node", node)
                .node("who", who)
                .text("ago", present.now.since(since).to_string());
            let says = say(
                "{node} crashed {ago} ago, and {who} has not detected it",
                &fields,
            );
            breaks.push(Witness {
                at: present.now,
                nodes: vec![node, who],
                sequence: 0,
                values: Vec::new(),
                says: says.text,
            });
        }
        let applies = watch.down.iter().any(Option::is_some) && watch.observers().next().is_some();
        Some(Evaluation {
            judged: applies && detected || !breaks.is_empty(),
            breaks,
        })
    }

    fn why_unchecked(&self) -> Option<String> {
        let why = if self.0.down.iter().all(Option::is_none) {
            t!("No node is down, so there is no crash to detect.")
        } else if self.0.observers().next().is_none() {
            t!("No correct node is up.")
        } else {
            t!("A crash has not been detected by every live node yet, but still may be.")
        };
        Some(why.into())
    }
}

/// Nobody who is up stays suspected by one who is up.
#[derive(Clone, Debug)]
struct Settles(Watch);

impl Checker for Settles {
    fn boxed(&self) -> Box<dyn Checker> {
        Box::new(self.clone())
    }

    fn restarted(&mut self, node: NodeId) {
        self.0.restarted(node);
    }

    fn changed(&mut self, change: &EnvironmentChange<'_>) {
        self.0.changed(change);
    }

    fn claim(&mut self, claim: &Claim, context: &mut CheckContext<'_>) {
        self.0.heard(claim, context);
    }

    fn settle(&mut self, present: &EvaluationContext<'_>) -> Option<Evaluation> {
        let watch = &self.0;
        let limit = watch.cleared().zip(watch.calm);
        let up = |node: usize| watch.down[node].is_none().then(|| watch.up[node]);
        let mut breaks = Vec::new();
        for (place, by) in watch.by.iter().enumerate() {
            let mut wrong = by.iter().enumerate().filter_map(|(who, since)| {
                let (bound, calm) = limit?;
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
        let calm = watch.calm.unwrap_or(Time::ZERO);
        let observed = present.now.since(calm);
        let halfway = calm + Span(observed.0 / 2);
        // A shorter stretch could not have brought a false positive.
        let Settings { beat, timeout, .. } = **watch.settings;
        let long = observed > beat.times(3) + timeout + watch.settings.pause;
        let ceased = watch.last_mistake.is_none_or(|at| at <= halfway) && !watch.mistaken();
        Some(Evaluation {
            judged: long && ceased && watch.observers().next().is_some() || !breaks.is_empty(),
            breaks,
        })
    }

    fn why_unchecked(&self) -> Option<String> {
        Some(match self.0.last_mistake {
            _ if self.0.observers().next().is_none() => t!("No correct node is up.").into(),
            Some(at) => t!(
                "The run does not show that false positives cease: the latest began {time} into it.",
                time = at.since(Time::ZERO)
            ),
            None => t!("Too little time has passed since the start or the last fault.").into(),
        })
    }
}

#[derive(Clone, Debug)]
struct Accurate(Watch);

impl Checker for Accurate {
    fn why_unchecked(&self) -> Option<String> {
        Some(t!("No node has trusted or suspected another yet.").into())
    }

    fn boxed(&self) -> Box<dyn Checker> {
        Box::new(self.clone())
    }

    fn changed(&mut self, change: &EnvironmentChange<'_>) {
        self.0.changed(change);
    }

    fn claim(&mut self, claim: &Claim, context: &mut CheckContext<'_>) {
        let Claim::Suspects { node, on: true } = claim else {
            return;
        };
        if self.0.down[node.index()].is_some() {
            return;
        }
        let who = context.node;
        let fields = Fields::new(&context.cast)
            .node("who", who)
            .node("node", *node);
        context.breaks.push(Witness {
            at: context.now,
            nodes: vec![who, *node],
            sequence: 0,
            values: Vec::new(),
            says: say("{who} suspects {node}, which is alive", &fields).text,
        });
    }
}
