//! Generates the requests that clients issue.
//!
//! This module declares the workload settings of a scenario. A [`Workload`] turns them into arrival
//! times, and into each operation's type, key and service time. Arrivals form either a closed loop,
//! in which a client waits for each response, or an open loop, in which requests arrive at a set
//! rate.
//!
//! All attributes of an operation are derived from (seed, client, number), so a retry is the same
//! operation. A system that needs its own random choice for an operation takes the operation's
//! `random_bits`, also called its ticket, and mixes in a value that identifies the choice.

use crate::base::distributions::exponential;
use crate::base::rng::{Rng, Stream, below};
use crate::base::time::Span;
use crate::model::parameter::{Args, DefaultValue, Parameter, ParameterType, ValidationError};
use crate::model::protocol::{NodeId, Op};
use crate::model::spec::Verb;
use crate::{t, text};
use std::rc::Rc;

/// The maximum number of requests per client.
const MAX_REQUESTS: i64 = 1_000_000;
/// The maximum number of keys; their popularity is stored in a table.
const MAX_KEYS: i64 = 100_000;

const PER_MILLE: ParameterType = ParameterType::Number { min: 0, max: 1000 };

/// The number of requests per client.
pub const REQUESTS: Parameter = Parameter::setting(
    "requests",
    "Requests per client",
    "How many requests each client issues.",
    ParameterType::Number {
        min: 0,
        max: MAX_REQUESTS,
    },
    DefaultValue::Number(5),
);

/// The field with which the action `request` prolongs the workload. Its limit keeps the added load
/// from being a steady one.
pub const PER_CLIENT: Parameter = Parameter::optional(
    "per_client",
    ParameterType::Number { min: 1, max: 99 },
    "In place of one request: the workload goes on at its own rate, for at least this many more \
        requests of each client.",
);

/// The think time of a closed loop.
pub const GAP: Parameter = Parameter::setting(
    "gap_ms",
    "Think time",
    "In a closed loop: the pause between a response and the client's next request.",
    ParameterType::Span,
    DefaultValue::Ms(400),
);

/// The fraction of operations that are reads.
pub const READS: Parameter = Parameter::setting(
    "reads_per_mille",
    "Reads",
    "The fraction of requests that are reads.",
    PER_MILLE,
    DefaultValue::Number(0),
);

/// The arrival process.
pub const ARRIVALS: Parameter = Parameter::setting(
    "arrivals",
    "Arrivals",
    "Closed loop: each client waits for a response before its next request. Constant rate or \
        Poisson process (open loop): requests arrive at a set rate, regardless of responses.",
    ParameterType::Choice(&["closed", "even", "poisson"]),
    DefaultValue::Name("closed"),
)
.labels(&[
    ("closed", text!("Closed loop")),
    ("even", text!("Constant rate")),
    ("poisson", text!("Poisson process")),
]);

/// The arrival rate of an open-loop workload.
pub const RATE: Parameter = Parameter::setting(
    "rate_per_s",
    "Arrival rate",
    "Requests per second from all clients together, for constant-rate or Poisson arrivals.",
    ParameterType::Number {
        min: 1,
        max: 1_000_000,
    },
    DefaultValue::Number(10),
);

/// How many keys there are.
pub const KEYS: Parameter = Parameter::setting(
    "keys",
    "Keys",
    "How many distinct keys the requests access.",
    ParameterType::Number {
        min: 1,
        max: MAX_KEYS,
    },
    DefaultValue::Number(1),
);

/// The Zipf exponent of key popularity.
pub const ZIPF: Parameter = Parameter::setting(
    "zipf_per_mille",
    "Key skew (Zipf)",
    "The Zipf exponent of key popularity: key k has weight 1/k to this power. 0 is uniform.",
    ParameterType::Number { min: 0, max: 4000 },
    DefaultValue::Number(0),
);

/// The service time distribution.
pub const WORK: Parameter = Parameter::setting(
    "work",
    "Service distribution",
    "The distribution of service times: constant, exponential, or bimodal (fast and slow requests).",
    ParameterType::Choice(&["constant", "exponential", "two-point"]),
    DefaultValue::Name("constant"),
).labels(&[("constant", text!("Constant")), ("exponential", text!("Exponential")), ("two-point", text!("Bimodal"))]);

/// The service time of an operation; the mean, if it is exponential.
pub(crate) const WORK_MS: Parameter = Parameter::setting(
    "work_ms",
    "Service time",
    "How long a request occupies a machine of normal speed; the mean, if it varies.",
    ParameterType::Span,
    DefaultValue::Ms(10),
);

/// The service time of a slow operation.
pub(crate) const SLOW_MS: Parameter = Parameter::setting(
    "slow_ms",
    "Slow service time",
    "The service time of a slow request, in a bimodal distribution.",
    ParameterType::Span,
    DefaultValue::Ms(100),
);

/// The share of slow operations.
pub(crate) const SLOW_PER_MILLE: Parameter = Parameter::setting(
    "slow_per_mille",
    "Slow requests",
    "The fraction of requests that are slow, in a bimodal distribution.",
    PER_MILLE,
    DefaultValue::Number(10),
);

/// The size of a request.
pub const REQUEST_BYTES: Parameter = Parameter::setting(
    "request_bytes",
    "Request size",
    "The bytes of one request. A proposal carries its requests, so they occupy the leader's uplink.",
    ParameterType::Number {
        min: 0,
        max: 100_000_000,
    },
    DefaultValue::Number(0),
);

/// How many requests a client may have in flight. A system that takes it uses
/// [`Identities`](crate::shared::identities::Identities) as its client.
pub const CONCURRENCY: Parameter = Parameter::setting(
    "concurrency",
    "Requests in flight",
    "How many requests a client may have outstanding at once, each under its own client identity.",
    ParameterType::Number { min: 1, max: 1000 },
    DefaultValue::Number(1),
);

/// Returns whether a system with these workload settings gives its messages sizes.
#[must_use]
pub const fn has_sizes(workload: &[Parameter]) -> bool {
    match workload {
        [] => false,
        [first, rest @ ..] => {
            first.name.eq_ignore_ascii_case(REQUEST_BYTES.name) || has_sizes(rest)
        }
    }
}

/// The workload settings of a system whose operations are plain reads and writes.
pub const PLAIN: &[Parameter] = &[REQUESTS, GAP, READS, ARRIVALS, RATE];

/// The workload settings of a system whose operations have keys and service times.
pub const WORKING: &[Parameter] = &[
    REQUESTS,
    GAP,
    READS,
    ARRIVALS,
    RATE,
    KEYS,
    ZIPF,
    WORK,
    WORK_MS,
    SLOW_MS,
    SLOW_PER_MILLE,
];

/// Rejects settings that would have no effect given the others.
///
/// # Errors
/// Names the parameter, and the setting that it requires.
pub fn check(args: &Args) -> Result<(), ValidationError> {
    // This closure tests whether a parameter has a value other than its default.
    let idle = |parameter: &Parameter| {
        let value = args.0.get(parameter.name);
        value.is_some() && value != parameter.default(args).as_ref()
    };
    if args.name(ARRIVALS.name) == Some("closed") && idle(&RATE) {
        return Err(ValidationError::new(
            RATE.name,
            t!("applies only to arrivals \"even\" or \"poisson\""),
        ));
    }
    if args.name(WORK.name).is_some_and(|work| work != "two-point")
        && let Some(parameter) = [SLOW_MS, SLOW_PER_MILLE]
            .iter()
            .find(|parameter| idle(parameter))
    {
        let message = t!("applies only to work \"two-point\"");
        return Err(ValidationError::new(parameter.name, message));
    }
    Ok(())
}

/// Returns whether a workload parameter has any effect, given the other parameters.
#[must_use]
pub fn applies(args: &Args, name: &str) -> bool {
    let is_closed_loop = args.name(ARRIVALS.name) == Some("closed");
    let is_bimodal = args.name(WORK.name) == Some("two-point");
    match name {
        "gap_ms" => is_closed_loop,
        "rate_per_s" => !is_closed_loop,
        "slow_ms" | "slow_per_mille" => is_bimodal,
        "zipf_per_mille" => args.number(KEYS.name).is_some_and(|keys| keys > 1),
        _ => true,
    }
}

/// The arrival process.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Arrivals {
    /// Closed loop: the next request follows this long after the previous response.
    Closed(Span),
    /// Constant rate, in requests per second from all clients together.
    Even(u32),
    /// Poisson process, with this mean rate from all clients together.
    Poisson(u32),
}

/// The shape of the service time distribution.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Distribution {
    Constant,
    Exponential,
    TwoPoint { slow: Span, per_mille: u32 },
}

/// The service time distribution of operations.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ServiceTime {
    work: Span,
    spread: Distribution,
}

impl ServiceTime {
    /// Reads the distribution from workload settings whose defaults are filled in. A workload
    /// without a service time gives zero.
    #[must_use]
    pub fn new(args: &Args) -> Self {
        let span = |parameter: &Parameter| args.span(parameter.name).unwrap_or_default();
        Self {
            work: span(&WORK_MS),
            spread: match args.name(WORK.name) {
                Some("exponential") => Distribution::Exponential,
                Some("two-point") => Distribution::TwoPoint {
                    slow: span(&SLOW_MS),
                    per_mille: args.number(SLOW_PER_MILLE.name).unwrap_or(0) as u32,
                },
                _ => Distribution::Constant,
            },
        }
    }

    /// Samples a service time from 64 random bits.
    #[must_use]
    pub fn sample(self, bits: u64) -> Span {
        match self.spread {
            Distribution::Constant => self.work,
            Distribution::Exponential => exponential(self.work, bits),
            Distribution::TwoPoint { slow, per_mille }
                if crate::base::rng::happens(bits, per_mille) =>
            {
                slow
            }
            Distribution::TwoPoint { .. } => self.work,
        }
    }

    /// Returns the mean service time, in microseconds.
    #[must_use]
    pub const fn mean(self) -> f64 {
        let work = self.work.0 as f64;
        match self.spread {
            Distribution::Constant | Distribution::Exponential => work,
            Distribution::TwoPoint { slow, per_mille } => {
                work + (slow.0 as f64 - work) * per_mille as f64 / 1000.0
            }
        }
    }
}

/// The parsed workload of one run.
#[derive(Clone, Debug)]
pub struct Workload {
    /// The number of requests per client.
    pub requests: u32,
    /// The arrival process.
    pub arrivals: Arrivals,
    reads_per_mille: u32,
    service_time: ServiceTime,
    keys: u32,
    /// The cumulative weights of the keys; empty if they are uniform.
    popularity: Rc<[u64]>,
    verbs: &'static [Verb],
    /// The number of nodes that issue requests; the arrival rate is their total.
    clients: u32,
    rng: Rng,
}

/// The attribute being sampled. The attribute is a coordinate of each random number, so these
/// numbers must never change.
#[derive(Clone, Copy)]
#[repr(u32)]
enum Attribute {
    Read = 0,
    Key = 1,
    Work = 2,
    Ticket = 3,
    Verb = 4,
    Arrival = 5,
}

impl Workload {
    /// Creates the workload from a scenario's settings, whose defaults must be filled in.
    #[must_use]
    pub fn new(args: &Args, verbs: &'static [Verb], clients: u32, seed: u64) -> Self {
        let number = |parameter: &Parameter| args.number(parameter.name).unwrap_or(0) as u32;
        let span = |parameter: &Parameter| args.span(parameter.name).unwrap_or_default();
        let keys = number(&KEYS).max(1);
        Self {
            requests: number(&REQUESTS),
            arrivals: match args.name(ARRIVALS.name) {
                Some("even") => Arrivals::Even(number(&RATE).max(1)),
                Some("poisson") => Arrivals::Poisson(number(&RATE).max(1)),
                _ => Arrivals::Closed(span(&GAP)),
            },
            reads_per_mille: number(&READS),
            service_time: ServiceTime::new(args),
            keys,
            popularity: popularity(keys, number(&ZIPF)),
            verbs,
            clients,
            rng: Rng::new(seed, Stream::Workload),
        }
    }

    /// Returns the random bits for one attribute of a client's operation `number`.
    fn bits(&self, client: NodeId, attribute: Attribute, number: u32) -> u64 {
        self.rng
            .draw(client.0.into(), attribute as u32, number.into())
    }

    /// Returns a client's operation `number`. If `read` is given, it overrides the random choice
    /// between a read and a write.
    #[must_use]
    pub fn op(&self, client: NodeId, number: u32, read: Option<bool>) -> Op {
        let bits = |attribute| self.bits(client, attribute, number);
        let is_read_by_chance =
            crate::base::rng::happens(bits(Attribute::Read), self.reads_per_mille);
        let read = read.unwrap_or(is_read_by_chance);
        Op {
            verb: self.verb(read, bits(Attribute::Verb)),
            key: self.key(bits(Attribute::Key)),
            work: self.service_time.sample(bits(Attribute::Work)),
            random_bits: bits(Attribute::Ticket),
            ..Op::plain(client, number, read)
        }
    }

    /// Picks the index of a verb at random from among the reads, or from among the writes.
    fn verb(&self, read: bool, bits: u64) -> u8 {
        let fitting = || {
            (0..)
                .zip(self.verbs)
                .filter(move |(_, verb)| verb.reads == read)
        };
        let count = fitting().count().max(1) as u64;
        let chosen = fitting().nth(below(bits, count) as usize);
        chosen.map_or(0, |(index, _)| index)
    }

    /// Picks a key at random according to its popularity.
    fn key(&self, bits: u64) -> u32 {
        match self.popularity.last() {
            None => below(bits, self.keys.into()) as u32,
            Some(&total_weight) => {
                let sample = below(bits, total_weight.max(1));
                self.popularity.partition_point(|&weight| weight <= sample) as u32
            }
        }
    }

    /// Returns the time of a client's first request. `place` is the client's index among the
    /// clients, which staggers the clients at a constant rate.
    #[must_use]
    pub fn first(&self, client: NodeId, place: u32) -> Span {
        // The rate is per second, and a span is in microseconds.
        match self.arrivals {
            Arrivals::Closed(_) => Span::ZERO,
            Arrivals::Even(rate) => Span(u64::from(place) * 1_000_000 / u64::from(rate)),
            Arrivals::Poisson(_) => self.inter_arrival_time(client, 1).unwrap_or_default(),
        }
    }

    /// Returns the time between a client's previous request and its request `number`, or `None` in
    /// a closed loop.
    #[must_use]
    pub(crate) fn inter_arrival_time(&self, client: NodeId, number: u32) -> Option<Span> {
        let clients = u64::from(self.clients.max(1));
        // The due time of a client's k-th request, computed from zero to avoid rounding drift.
        let due = |k: u32, rate: u32| u64::from(k) * clients * 1_000_000 / u64::from(rate);
        match self.arrivals {
            Arrivals::Closed(_) => None,
            Arrivals::Even(rate) => {
                let previous_due = due(number.saturating_sub(2), rate);
                Some(Span(due(number.saturating_sub(1), rate) - previous_due))
            }
            Arrivals::Poisson(rate) => Some(exponential(
                Span(due(1, rate)),
                self.bits(client, Attribute::Arrival, number),
            )),
        }
    }
}

/// Returns the cumulative Zipf weights of the keys, in millionths of the first key's weight. The
/// list is empty if all keys are equally popular.
fn popularity(keys: u32, skew_per_mille: u32) -> Rc<[u64]> {
    if skew_per_mille == 0 || keys < 2 {
        return Rc::new([]);
    }
    let skew = f64::from(skew_per_mille) / 1000.0;
    let weight = |key: u32| libm::round(1e6 / libm::pow(f64::from(key), skew)) as u64;
    let mut sum = 0;
    let cumulative = (1..=keys).map(|key| {
        sum += weight(key).max(1);
        sum
    });
    cumulative.collect()
}

#[cfg(test)]
mod tests;
