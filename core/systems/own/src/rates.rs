//! Limits the rates at which all servers together send messages, handle timers and compute.
//!
//! Each limit is a token bucket: it holds a burst, and simulated time refills it. Each request of a
//! client adds tokens too, so that load is never a storm, and neither is the length of a run.

use crate::message::parsed;
use quorumscope_engine::base::json::clipped;
use quorumscope_engine::base::time::Time;
use quorumscope_sandbox::{Address, Failure, FailureKind, Input, Limits, Output, Step};
use std::collections::BTreeMap;
use std::rc::Rc;

/// Tokens are counted in millionths, so that each microsecond adds a whole number of them.
const PARTS: u64 = 1_000_000;
/// A bucket holds the unused tokens of at most this many requests, besides its burst.
const SAVED_REQUESTS: u64 = 100;
/// The ticks that each step and each message may use free of charge. Their numbers are limited
/// already.
const FREE_TICKS: u64 = 10_000;
/// The free ticks for a start, which runs the main file.
const FREE_START_TICKS: u64 = 1_000_000;
/// The least number of ticks charged for each byte of output, which limits how fast the record of
/// outputs grows.
const TICKS_PER_OUTPUT_BYTE: u64 = 8;
/// The most message types that are told apart in a storm.
const MAX_TYPES: usize = 64;

/// Scales an amount in proportion to the step limit, if that limit is above the default.
fn scaled(limits: Limits, amount: u64) -> u64 {
    let default_limit = Limits::default().million_ticks;
    amount * u64::from(limits.million_ticks.max(default_limit)) / u64::from(default_limit)
}

/// A token bucket that enforces one limit.
#[derive(Clone, Debug)]
struct Bucket {
    burst: u64,
    per_second: u64,
    per_request: u64,
    /// The tokens left, in [`PARTS`].
    level: u64,
}

impl Bucket {
    /// Creates a full bucket. `amounts` holds the burst, the tokens per second and the tokens per
    /// request.
    fn new(limits: Limits, amounts: [u64; 3]) -> Self {
        let [burst, per_second, per_request] = amounts.map(|amount| scaled(limits, amount));
        Self {
            burst,
            per_second,
            per_request,
            level: burst * PARTS,
        }
    }

    fn refill(&mut self, micros: u64, is_request: bool) {
        // Time refills the bucket only up to its burst, but keeps a higher level that requests have
        // built up.
        let refilled = (self.level).saturating_add(self.per_second.saturating_mul(micros));
        self.level = self.level.max(refilled.min(self.burst * PARTS));
        if is_request {
            let capacity = self.burst + SAVED_REQUESTS * self.per_request;
            self.level = (self.level + self.per_request * PARTS).min(capacity * PARTS);
        }
    }

    /// Takes tokens. If there are too few, empties the bucket and returns `false`.
    fn take(&mut self, tokens: u64) -> bool {
        let left = self.level.checked_sub(tokens.saturating_mul(PARTS));
        self.level = left.unwrap_or(0);
        left.is_some()
    }

    const fn is_half_empty(&self) -> bool {
        self.level < self.burst * PARTS / 2
    }
}

/// The limits of one run.
#[derive(Clone, Debug)]
pub(crate) struct Rates {
    limits: Limits,
    messages: Bucket,
    timers: Bucket,
    ticks: Bucket,
    /// The time of the last step.
    last: Time,
    /// The messages of each type since their bucket was last half full.
    types: BTreeMap<Rc<str>, u64>,
}

impl Rates {
    pub(crate) fn new(servers: u64, limits: Limits) -> Self {
        // If every server relays a request to all others, which acknowledge it, that takes 2n².
        let pairs = servers * servers;
        let per_request = 20 + 3 * pairs;
        // Each array holds the burst, the tokens per second and the tokens per request.
        Self {
            limits,
            messages: Bucket::new(limits, [4000, 1500 + 15 * pairs, per_request]),
            timers: Bucket::new(limits, [4000, 1200 * servers, per_request]),
            ticks: Bucket::new(limits, [25_000_000, (10 + servers) * 1_000_000, 500_000]),
            last: Time::ZERO,
            types: BTreeMap::new(),
        }
    }

    /// Charges a step of any server to the buckets, and returns a failure if the step exceeds a
    /// limit.
    pub(crate) fn charge(&mut self, now: Time, input: &Input, step: &Step) -> Option<Failure> {
        let is_request = matches!(
            input,
            Input::Message {
                src: Address::Client(_),
                ..
            }
        );
        let elapsed_micros = std::mem::replace(&mut self.last, now).0.abs_diff(now.0);
        for bucket in [&mut self.messages, &mut self.timers, &mut self.ticks] {
            bucket.refill(elapsed_micros, is_request);
        }
        let is_timer = matches!(input, Input::Timer(_));
        let sent_count = sent_types(step).count() as u64;
        // A timer pays for its first message, as in a retry.
        let has_room = self
            .messages
            .take(sent_count.saturating_sub(is_timer.into()));
        self.count_types(step);
        if !has_room {
            return Some(self.message_storm());
        }
        if !self.timers.take(is_timer.into()) {
            return Some(timer_storm(step));
        }
        // Charge only the ticks beyond the free allowance for the step and its messages.
        let free = match input {
            Input::Start(_) => FREE_START_TICKS,
            _ => FREE_TICKS,
        };
        let ticks =
            work(input, step).saturating_sub(scaled(self.limits, free + FREE_TICKS * sent_count));
        (!self.ticks.take(ticks)).then(|| too_busy(input))
    }

    fn count_types(&mut self, step: &Step) {
        if !self.messages.is_half_empty() {
            return self.types.clear();
        }
        for kind in sent_types(step) {
            if self.types.len() < MAX_TYPES || self.types.contains_key(kind) {
                *self.types.entry(Rc::clone(kind)).or_default() += 1;
            }
        }
    }

    /// Returns the failure for too many messages, which names the most frequent type.
    fn message_storm(&self) -> Failure {
        // Replies can be as many as their requests, but they are not the cause.
        let weight = |(kind, count): &(&Rc<str>, &u64)| {
            if kind.ends_with("_ok") {
                **count / 2
            } else {
                **count
            }
        };
        let commonest = self.types.iter().max_by_key(weight);
        let kind = clipped(commonest.map_or("", |(kind, _)| kind));
        let message = format!(
            "A message storm: the servers send \"{kind}\" faster than the limit allows. Perhaps a known message is passed on again, or two servers answer each other without end."
        );
        Failure::new(FailureKind::Storm, message)
    }
}

fn sent_types(step: &Step) -> impl Iterator<Item = &Rc<str>> {
    step.outputs.iter().filter_map(|output| match output {
        Output::Send { kind, .. } | Output::Forward { kind, .. } => Some(kind),
        _ => None,
    })
}

/// Returns the ticks to charge for a step. A step that handles a service's reply also pays for the
/// size of that reply.
fn work(input: &Input, step: &Step) -> u64 {
    let reply_bytes = match input {
        Input::Message {
            src: Address::Service(_),
            body,
        } => body.len(),
        _ => 0,
    };
    let output_bytes = step.outputs.iter().map(|output| match output {
        Output::Send { body: text, .. }
        | Output::Forward { body: text, .. }
        | Output::Log(text) => text.len(),
        Output::Write { key, value } | Output::Show { key, value } => key.len() + value.len(),
        Output::SetTimer { .. } | Output::ClearTimer(_) => 0,
    });
    u64::from(step.ticks)
        .max((reply_bytes + output_bytes.sum::<usize>()) as u64 * TICKS_PER_OUTPUT_BYTE)
}

fn timer_storm(step: &Step) -> Failure {
    let sends = sent_types(step).next();
    let sends = sends.map(|kind| format!(" that send \"{}\"", clipped(kind)));
    let message = format!(
        "A storm of timers: timers{} fire faster than the limit allows. Perhaps each timer sets several others, or an interval is started again and again.",
        sends.unwrap_or_default()
    );
    Failure::new(FailureKind::Storm, message)
}

fn too_busy(input: &Input) -> Failure {
    let cause = match input {
        Input::Start(_) => "start".into(),
        Input::Timer(_) => "timer".into(),
        Input::Message { body, .. } | Input::Forwarded { body, .. } => {
            let kind = clipped(parsed(body)["type"].as_str().unwrap_or_default());
            format!("message \"{kind}\"")
        }
    };
    let message = format!(
        "The servers compute faster than the limit allows, most recently for a {cause}. Perhaps each step repeats work, or copies a list that keeps growing."
    );
    Failure::new(FailureKind::Steps, message)
}
