//! The main settings. Their values are parameters of a link, which the link's own reader applies to
//! the run that they started from. So the run depends on the values, and not on the way to them.

use super::setup::latency::{mean, with_mean};
use super::setup::{
    Field, byzantine_nodes, check, current_behaviour, opening_run, reconciled, with_count,
    with_loss, with_traitors,
};
use crate::edit::typed_link::{self, Words, get, word};
use quorumscope_core::analysis::outcome::time_limit;
use quorumscope_core::engine::base::time::Span;
use quorumscope_core::engine::network::latency::Latency;
use quorumscope_core::engine::scenario::Scenario;
use quorumscope_core::export::link::{differences, read_over, read_query};

/// A new value of a main setting.
#[derive(Clone, Debug)]
pub enum Move {
    /// The size of the main role, n.
    Size(u16),
    /// The number of traitors, f.
    Traitors(usize),
    /// Their behaviour.
    Behaviour(String),
    /// The mean latency.
    Latency(Span),
    /// The probability of message loss, per mille.
    Loss(u16),
    /// Any other setting, as the scenario that has its new value.
    Other(Box<Scenario>),
}

/// What the main settings remember between two moves.
#[derive(Default)]
pub struct Sliders {
    /// The preset that the run was made from, if one is known.
    pub(crate) preset: Option<String>,
    /// The attack that the address names, for a run that has no traitor yet.
    pub(crate) attack: Option<String>,
    /// Whether the time limit is a lesson's.
    pub(crate) keeps_limit: bool,
    /// The values, and the run that they last gave.
    last: Option<(Values, Scenario)>,
}

struct Values {
    /// The run beneath the parameters.
    base: Scenario,
    /// The parameters, except those of the traitors.
    words: Words,
    /// The number of traitors and their behaviour, unless they are those of `base`.
    traitors: Option<(usize, String)>,
    /// A behaviour that a link gave to the first nodes, without the occasion of an attack.
    of_first_nodes: Option<String>,
    /// The latency model that is scaled.
    latency: Latency,
    /// Whether nobody has chosen the time limit.
    is_open_ended: bool,
}

impl Sliders {
    /// Forgets the values if something else has changed the run.
    pub(crate) fn follow(&mut self, run: &Scenario) {
        self.last
            .take_if(|(_, last)| last.canonical() != run.canonical());
    }

    /// The run after a move.
    pub fn moved(&mut self, run: &Scenario, change: &Move) -> Scenario {
        let last = self.last.take().map(|it| it.0);
        let mut values = last.unwrap_or_else(|| self.values_of(run));
        let attack = self
            .attack
            .as_deref()
            .filter(|it| run.spec.behaviour(it).is_some());
        let is_set = values.set(run, change, attack);
        let read = values.run().filter(|_| is_set);
        // A setting may rule out a value. The edit then adapts that setting, or is refused.
        let mut next = read.unwrap_or_else(|| change.applied_to(run));
        if values.is_open_ended && !self.keeps_limit && check(&next).is_ok() {
            next.until = values.base.until;
            next.until = time_limit::sufficient(&next, &opening_run(run.spec));
        }
        self.last = is_set.then(|| (values, next.clone()));
        next
    }

    fn values_of(&self, run: &Scenario) -> Values {
        let words = typed_link::words(run, self.preset.as_deref());
        let gives_run = |it: &Values| it.run().is_some_and(|it| it.canonical() == run.canonical());
        let linked = words.map(|mut words| {
            let head = words.extract_if(.., |it| ["preset", "protocol"].contains(&&*it.0));
            Values::new(read_query(&Vec::from_iter(head)).0, words, run)
        });
        let (usual, mut values) = match linked.filter(gives_run) {
            Some(values) => (values.base.until, values),
            None => (
                opening_run(run.spec).until,
                Values::new(run.clone(), Vec::new(), run),
            ),
        };
        let unlimited = Scenario {
            until: usual,
            ..run.clone()
        };
        if !self.keeps_limit
            && (run.until == usual
                || run.until == time_limit::sufficient(&unlimited, &opening_run(run.spec)))
        {
            (values.is_open_ended, values.base.until) = (true, usual);
            values.remove("until");
        }
        values
    }
}

impl Move {
    /// Whether its field is among the main settings of this run.
    pub(crate) fn is_main(&self, run: &Scenario) -> bool {
        Field::primary(run).contains(&match self {
            Self::Size(_) => Field::Count(run.spec.main_role()),
            Self::Traitors(_) | Self::Behaviour(_) => Field::Byzantine,
            Self::Latency(_) => Field::Latency,
            Self::Loss(_) => Field::Loss,
            Self::Other(_) => return true,
        })
    }

    /// The move as an edit of the run itself.
    fn applied_to(&self, run: &Scenario) -> Scenario {
        let changed = match self {
            Self::Size(n) => reconciled(with_count(run, run.spec.main_role(), *n), "nodes"),
            Self::Traitors(f) => with_traitors(run, *f, current_behaviour(run)),
            Self::Behaviour(name) => with_traitors(run, byzantine_nodes(run).len().max(1), name),
            Self::Latency(target) => Scenario {
                latency: with_mean(&run.latency, *target),
                ..run.clone()
            },
            Self::Loss(per_mille) => with_loss(run, *per_mille),
            Self::Other(changed) => Scenario::clone(changed),
        };
        changed.with_timeouts_following(run)
    }
}

impl Values {
    fn new(base: Scenario, mut words: Words, run: &Scenario) -> Self {
        let traitors = get(&words, "f").map(|_| traitors_of(run));
        let of_first_nodes = get(&words, "behaviour").map(String::from);
        words.retain(|it| !["f", "attack", "behaviour"].contains(&&*it.0));
        let is_of_base = get(&words, "latency").is_none()
            || with_mean(&base.latency, mean(&run.latency)) == run.latency;
        Self {
            latency: if is_of_base { &base } else { run }.latency.clone(),
            base,
            words,
            traitors,
            of_first_nodes,
            is_open_ended: false,
        }
    }

    fn remove(&mut self, name: &str) {
        self.words.retain(|it| it.0 != name);
    }

    /// Takes the value of a move; false if no parameter can express it.
    fn set(&mut self, run: &Scenario, change: &Move, attack: Option<&str>) -> bool {
        let given = traitors_of(&self.base);
        match change {
            Move::Size(n) => {
                self.remove("n");
                let differs = *n != self.base.cast.count(run.spec.main_role());
                self.words.extend(differs.then(|| word("n", n)));
            }
            Move::Traitors(f) => {
                let chosen = self.traitors.take().map(|it| it.1);
                let usual = attack.filter(|_| given.0 == 0).unwrap_or(&given.1);
                self.traitors = Some((*f, chosen.unwrap_or_else(|| usual.into())));
            }
            Move::Behaviour(name) => {
                self.traitors = Some((traitors_of(run).0.max(1), name.clone()));
            }
            // No parameter has every latency model, or replaces a preset's loss.
            Move::Latency(target) => {
                self.remove("latency");
                let latency = with_mean(&self.latency, *target);
                self.base = Scenario {
                    latency,
                    ..self.base.clone()
                }
                .with_timeouts_following(&self.base);
            }
            Move::Loss(per_mille) => {
                self.remove("loss");
                self.base = with_loss(&self.base, *per_mille);
            }
            Move::Other(_) => {
                let Some(now) = self.run() else { return false };
                let wanted = Scenario {
                    until: now.until,
                    ..change.applied_to(run)
                };
                for word in differences(&now, &wanted) {
                    self.remove(&word.0);
                    self.words.push(word);
                }
                return now.latency == wanted.latency && self.run().is_some_and(|it| it == wanted);
            }
        }
        self.traitors.take_if(|it| *it == given && given.0 > 0);
        true
    }

    /// Their run; `None` if one of them is invalid beside the others.
    fn run(&self) -> Option<Scenario> {
        let mut words = self.words.clone();
        if let Some((f, behaviour)) = &self.traitors
            && f + traitors_of(&self.base).0 > 0
        {
            let servers = read_over(&self.base, &words).0.servers();
            let is_attack = self.of_first_nodes.as_ref() != Some(behaviour);
            words.push(word("f", f.min(&servers.into())));
            words.push(word(
                if is_attack { "attack" } else { "behaviour" },
                behaviour,
            ));
        }
        let (run, notices) = read_over(&self.base, &words);
        notices.is_empty().then_some(run)
    }
}

fn traitors_of(run: &Scenario) -> (usize, String) {
    (byzantine_nodes(run).len(), current_behaviour(run).into())
}
