//! The settings of the load-balanced service: their definitions and their parsed values.
//!
//! Bracketed numbers in comments refer to the rules in `docs/systems/service.md`.

use super::super::balancer::Policy;
use super::super::server::{Procedure, Storage};
use super::super::{BALANCERS, PROVIDERS, SERVERS};
use quorumscope_engine::base::time::Span;
use quorumscope_engine::declarations::demo;
use quorumscope_engine::declarations::meaning::Meaning;
use quorumscope_engine::declarations::needs::Condition::On;
use quorumscope_engine::model::parameter::{
    Args, DefaultValue, Parameter, ParameterType, ValidationError, Value,
};
use quorumscope_engine::primitives::membership::Membership;
use quorumscope_engine::{declare, t, text};
use std::rc::Rc;

/// The settings of one run.
#[derive(Clone, Debug)]
pub struct Settings {
    /// The load-balancing policy [11].
    pub policy: Policy,
    /// Whether clients contact servers directly [10].
    pub by_name: bool,
    /// With fan-out, how many servers must respond; by default all.
    pub wait_for: Option<u16>,
    /// The number of cores of each server and provider [1].
    pub cores: u16,
    /// The servers' speeds, in thousandths of normal; the list repeats [1].
    speeds: Rc<[u32]>,
    /// The client's timeout for one attempt [13].
    pub timeout: Span,
    /// The maximum number of attempts per request [13].
    pub attempts: u32,
    /// The backoff before the first retry; it doubles with each further retry [13].
    pub backoff: Span,
    /// The retry budget that each request earns, in thousandths of a retry [13].
    pub budget: Option<u32>,
    /// The queue limit of a server, if any [14].
    pub queue: Option<u32>,
    /// The queueing time after which a request is dropped [14].
    pub drop_after: Option<Span>,
    /// The health check interval, if any [15].
    pub probe: Option<Span>,
    /// The number of consecutive missed health checks that remove a server [15].
    pub fall: u32,
    /// The number of consecutive successful health checks that restore a server [15].
    pub rise: u32,
    /// The delay before a hedged request, if any [16].
    pub hedge: Option<Span>,
    /// Whether servers send each other state updates [17].
    pub shares_updates: bool,
    /// Whether recipients relay each update to all others [17].
    pub relays_updates: bool,
    /// The service time of an update [17].
    pub share_work: Span,
    /// The autoscaling interval, if any [18].
    pub scale_every: Option<Span>,
    /// The autoscaler's target rate per server, in requests per second [18].
    pub target: u32,
    /// A new server's boot time [18].
    pub boot: Span,
    /// The stabilization window before scaling in [18].
    pub cooldown: Span,
    /// The initial number of servers under autoscaling [18].
    pub start_servers: u16,
    /// How long a call keeps a provider busy [19].
    pub provider_work: Span,
    /// How long a server waits for its provider [19].
    pub call_timeout: Span,
    /// Whether a fallback value replaces a failed provider call [19].
    pub fallback: bool,
    /// The number of consecutive timeouts that open a circuit breaker; 0 means never [20].
    pub breaker: u32,
    /// How long a circuit breaker stays open [20].
    pub open: Span,
    /// What a request does to a server's balance, if anything [21].
    pub(crate) procedure: Option<Procedure>,
    /// Where servers record the calls that they have executed, if they do [22].
    pub(crate) duplicate_table: Option<Storage>,
}

impl Settings {
    /// Returns the longest time that a client spends on one request, with all its timeouts and
    /// backoffs [13].
    pub(crate) fn retry_window(&self) -> Span {
        let backoffs =
            (1..self.attempts).map(|attempt| self.backoff.times(1 << (attempt - 1).min(31)));
        let total_backoff = backoffs.fold(Span::ZERO, |sum, backoff| sum + backoff);
        self.timeout.times(self.attempts.into()) + total_backoff
    }

    pub(crate) fn all_normal_speed(&self) -> bool {
        self.speeds.iter().all(|speed| *speed == 1000)
    }

    pub(crate) fn has_unequal_speeds(&self) -> bool {
        self.speeds.iter().any(|speed| *speed != self.speed(0))
    }

    /// Returns the speed of the server with this index, in thousandths of normal speed.
    #[must_use]
    pub fn speed(&self, index: usize) -> u32 {
        self.speeds[index % self.speeds.len()]
    }
}

const fn count(min: i64, max: i64) -> ParameterType {
    ParameterType::Number { min, max }
}

declare!(
    /// The parameters, in display order.
    pub(crate) const PARAMETERS: &[Parameter];

    pub(crate) const POLICY: Parameter =
        Parameter::new("policy", ParameterType::Choice(Policy::NAMES))
            .title("Load balancing policy")
            .description(
                "Which server gets a request. Direct: each client addresses one server by name. \
                 Central queue: requests wait at the load balancer for an idle server. Fan-out: \
                 each request goes to all servers.",
            )
            .default_value(DefaultValue::Name("round-robin"))
            .labels(&[
                ("by-name", text!("Direct, by name")),
                ("central", text!("Central queue")),
                ("round-robin", text!("Round robin")),
                ("random", text!("Random")),
                ("two-choices", text!("Power of two choices")),
                ("least-loaded", text!("Least loaded")),
                ("fastest", text!("Shortest expected delay")),
                ("fan-out", text!("Fan-out")),
            ]);

    pub(crate) const WAIT_FOR: Parameter = Parameter::new("wait_for", count(1, 900))
        .title("Replies needed")
        .description("How many servers must reply to a fan-out request. Default: all of them.")
        .default_value(DefaultValue::Nothing)
        .needs(&[POLICY.is(&["fan-out"])]);

    pub(crate) const CORES: Parameter = Parameter::new("cores", count(1, 64))
        .title("Cores")
        .description(
            "How many requests each server processes in parallel. Adding cores is vertical \
             scaling.",
        )
        .default_value(DefaultValue::Number(1));

    pub(crate) const SPEEDS_PER_MILLE: Parameter = Parameter::new(
        "speeds_per_mille",
        ParameterType::Numbers {
            min: 1,
            max: 100_000,
        },
    )
    .title("Server speeds")
    .description(
        "The speed of each server, in thousandths of normal speed; the list repeats. Raising it is \
         vertical scaling.",
    )
    .default_value(DefaultValue::Of(|_| Value::Numbers(vec![1000])));

    pub(crate) const TIMEOUT_MS: Parameter = Parameter::new("timeout_ms", ParameterType::Period)
        .title("Timeout")
        .description("How long a client waits for the response to one attempt.")
        .default_value(DefaultValue::Ms(1000))
        .means(Meaning::Timeout);

    pub(crate) const ATTEMPTS: Parameter = Parameter::new("attempts", count(1, 20))
        .title("Attempts")
        .description(
            "How many times a client sends a request before it gives up; 1 means no retries.",
        )
        .default_value(DefaultValue::Number(1));

    pub(crate) const BACKOFF_MS: Parameter = Parameter::new("backoff_ms", ParameterType::Span)
        .title("Exponential backoff")
        .description(
            "The delay before the first retry; it doubles with each further retry. No jitter \
             (random variation) is added.",
        )
        .default_value(DefaultValue::Ms(0))
        .needs(&[ATTEMPTS.at_least(2)]);

    pub(crate) const BUDGET_PER_MILLE: Parameter =
        Parameter::new("budget_per_mille", count(0, 1000))
            .title("Retry budget")
            .description("How many retries are allowed, as a share of requests. Default: no limit.")
            .default_value(DefaultValue::Nothing)
            .needs(&[ATTEMPTS.at_least(2)]);

    pub(crate) const QUEUE: Parameter = Parameter::new("queue", count(0, 100_000))
        .title("Queue capacity")
        .description(
            "How many requests may wait at a server or in the central queue; the rest are rejected \
             (load shedding). Default: no limit.",
        )
        .default_value(DefaultValue::Nothing);

    pub(crate) const DROP_AFTER_MS: Parameter =
        Parameter::new("drop_after_ms", ParameterType::Span)
            .title("Queue timeout")
            .description(
                "A request that has waited longer is rejected when it reaches the head of the \
                 queue. Default: no limit.",
            )
            .default_value(DefaultValue::Nothing)
            .means(Meaning::Timeout);

    pub(crate) const PROBE_MS: Parameter = Parameter::new("probe_ms", ParameterType::Span)
        .title("Health check interval")
        .description(
            "How often a load balancer checks that each server is alive; 0 turns health checks \
             off.",
        )
        .default_value(DefaultValue::Ms(0))
        // A health check is missed if it is unanswered when the next one is sent.
        .means(Meaning::Timeout);

    pub(crate) const FALL: Parameter = Parameter::new("fall", count(1, 100))
        .title("Fall threshold")
        .description(
            "A server is taken out of rotation after this many consecutive missed health checks.",
        )
        .default_value(DefaultValue::Number(3))
        .needs(&[PROBE_MS.is_on()]);

    pub(crate) const RISE: Parameter = Parameter::new("rise", count(1, 100))
        .title("Rise threshold")
        .description(
            "A server returns to rotation after this many consecutive successful health checks.",
        )
        .default_value(DefaultValue::Number(2))
        .needs(&[PROBE_MS.is_on()]);

    pub(crate) const HEDGE_MS: Parameter = Parameter::new("hedge_ms", ParameterType::Span)
        .title("Hedging delay")
        .description(
            "After this long without a result, the load balancer sends a hedged request to another \
             server; 0 turns hedging off.",
        )
        .default_value(DefaultValue::Ms(0));

    pub(crate) const SHARE: Parameter = Parameter::new(
        "share",
        ParameterType::Choice(&[text!("none"), text!("tell"), text!("tell-all")]),
    )
    .title("Coordination")
    .description(
        "One-to-all: after each request, the server sends a state update to all others. \
         All-to-all: each of them also relays it to all others.",
    )
    .default_value(DefaultValue::Name("none"))
    .labels(&[
        ("none", text!("No coordination")),
        ("tell", text!("One-to-all")),
        ("tell-all", text!("All-to-all")),
    ]);

    pub(crate) const SHARE_MS: Parameter = Parameter::new("share_ms", ParameterType::Span)
        .title("Coordination cost")
        .description("How long a server takes to process one state update.")
        .default_value(DefaultValue::Ms(1))
        .needs(&[SHARE.is(&["tell", "tell-all"])]);

    pub(crate) const SCALE_EVERY_MS: Parameter =
        Parameter::new("scale_every_ms", ParameterType::Span)
            .title("Autoscaling interval")
            .description(
                "How often the load balancer adjusts the number of servers to the request rate \
                 (horizontal scaling); 0 keeps all servers running.",
            )
            .default_value(DefaultValue::Ms(0));

    pub(crate) const TARGET: Parameter = Parameter::new("target", count(1, 100_000))
        .title("Target rate per server")
        .description("How many requests per second autoscaling aims to give each server.")
        .default_value(DefaultValue::Number(50))
        .needs(&[SCALE_EVERY_MS.is_on()]);

    pub(crate) const BOOT_MS: Parameter = Parameter::new("boot_ms", ParameterType::Span)
        .title("Boot time")
        .description("How long a newly added server takes to become ready.")
        .default_value(DefaultValue::Ms(2000))
        .needs(&[SCALE_EVERY_MS.is_on()]);

    pub(crate) const COOL_MS: Parameter = Parameter::new("cool_ms", ParameterType::Span)
        .title("Scale-in cooldown")
        .description(
            "Autoscaling keeps the largest number of servers that it needed within this time.",
        )
        .default_value(DefaultValue::Ms(10_000))
        .needs(&[SCALE_EVERY_MS.is_on()]);

    pub(crate) const START_SERVERS: Parameter = Parameter::new("start_servers", count(1, 900))
        .title("Initial servers")
        .description("How many servers run when autoscaling starts.")
        .default_value(DefaultValue::Number(1))
        .needs(&[SCALE_EVERY_MS.is_on()]);

    pub(crate) const PROVIDER_MS: Parameter = Parameter::new("provider_ms", ParameterType::Span)
        .title("Provider service time")
        .description("How long an external provider takes to process one call.")
        .default_value(DefaultValue::Ms(1))
        .needs(&[On("providers")]);

    pub(crate) const CALL_TIMEOUT_MS: Parameter =
        Parameter::new("call_timeout_ms", ParameterType::Period)
            .title("Provider timeout")
            .description("How long a server waits for a provider.")
            .default_value(DefaultValue::Ms(200))
            .needs(&[On("providers")])
            .means(Meaning::Timeout);

    pub(crate) const FALLBACK: Parameter = Parameter::new("fallback", ParameterType::Flag)
        .title("Fallback")
        .description(
            "If no provider replies, clients get a fallback response instead of a rejection \
             (graceful degradation).",
        )
        .default_value(DefaultValue::Flag(false))
        .needs(&[On("providers")]);

    pub(crate) const BREAKER: Parameter = Parameter::new("breaker", count(0, 1000))
        .title("Circuit breaker threshold")
        .description(
            "After this many consecutive timeouts the circuit breaker opens, and the server stops \
             calling that provider for a while; 0 turns it off.",
        )
        .default_value(DefaultValue::Number(5))
        .needs(&[On("providers")]);

    pub(crate) const OPEN_MS: Parameter = Parameter::new("open_ms", ParameterType::Period)
        .title("Breaker open time")
        .description(
            "How long the circuit breaker stays open before it lets one trial call through.",
        )
        .default_value(DefaultValue::Ms(1000))
        .needs(&[On("providers")])
        .needs(&[BREAKER.is_on()]);

    pub(crate) const PROCEDURE: Parameter = Parameter::new(
        "procedure",
        ParameterType::Choice(&[text!("none"), text!("add"), text!("set")]),
    )
    .title("Remote procedure")
    .description(
        "What a request does to a balance on the server's disk. Setting it is idempotent; adding \
         to it is not. The argument is the value of a scripted write, or else 10 for the first \
         client, 20 for the second, and so on.",
    )
    .default_value(DefaultValue::Name("none"))
    .labels(&[
        ("none", text!("No effect")),
        ("add", text!("Add to the balance")),
        ("set", text!("Set the balance")),
    ]);

    pub(crate) const DUPLICATE_TABLE: Parameter = Parameter::new(
        "duplicate_table",
        ParameterType::Choice(&[text!("none"), text!("memory"), text!("disk")]),
    )
    .title("Duplicate table")
    .description(
        "Where each server records the calls that it has begun or executed, so that it can answer \
         a retry without executing it again. A crash erases a table in memory.",
    )
    .default_value(DefaultValue::Name("none"))
    .labels(&[
        ("none", text!("No table")),
        ("memory", text!("In memory")),
        ("disk", text!("On disk")),
    ]);

    pub(crate) const DEMO: Parameter =
        demo::setting(&["scaling", "availability", "delegation", "provider"]);

    pub(crate) const BROKEN: Parameter = crate::flaw::SETTING;
);

/// Parses a scenario's settings. `args` must already include the defaults.
pub(crate) fn read(args: &Args, membership: &Membership) -> Settings {
    let span = |name| args.span(name).unwrap_or_default();
    let nonzero = |name| Some(span(name)).filter(|span| span.0 > 0);
    let count = |name| args.number(name).unwrap_or(0).unsigned_abs() as u32;
    let limit = |name| args.number(name).map(|limit| limit.unsigned_abs() as u32);
    let policy = Policy::from_name(args.name(POLICY.name).unwrap_or_default());
    let share = args.name(SHARE.name).unwrap_or_default();
    let speeds = args.numbers(SPEEDS_PER_MILLE.name).iter();
    let speeds: Rc<[u32]> = speeds.map(|speed| *speed as u32).collect();
    Settings {
        policy,
        by_name: policy == Policy::ByName || membership.count(BALANCERS) == 0,
        wait_for: limit(WAIT_FOR.name).map(|servers| servers as u16),
        cores: count(CORES.name).max(1) as u16,
        speeds: if speeds.is_empty() {
            Rc::new([1000])
        } else {
            speeds
        },
        timeout: span(TIMEOUT_MS.name),
        attempts: count(ATTEMPTS.name).max(1),
        backoff: span(BACKOFF_MS.name),
        budget: limit(BUDGET_PER_MILLE.name),
        queue: limit(QUEUE.name),
        drop_after: args.span(DROP_AFTER_MS.name),
        probe: nonzero(PROBE_MS.name),
        fall: count(FALL.name).max(1),
        rise: count(RISE.name).max(1),
        hedge: nonzero(HEDGE_MS.name),
        shares_updates: share != "none",
        relays_updates: share == "tell-all",
        share_work: span(SHARE_MS.name),
        scale_every: nonzero(SCALE_EVERY_MS.name),
        target: count(TARGET.name).max(1),
        boot: span(BOOT_MS.name),
        cooldown: span(COOL_MS.name),
        start_servers: count(START_SERVERS.name).max(1) as u16,
        provider_work: span(PROVIDER_MS.name),
        call_timeout: span(CALL_TIMEOUT_MS.name),
        fallback: args.flag(FALLBACK.name),
        breaker: count(BREAKER.name),
        open: span(OPEN_MS.name),
        procedure: match args.name(PROCEDURE.name) {
            Some("add") => Some(Procedure::Add),
            Some("set") => Some(Procedure::Set),
            _ => None,
        },
        duplicate_table: match args.name(DUPLICATE_TABLE.name) {
            Some("memory") => Some(Storage::Memory),
            Some("disk") => Some(Storage::Disk),
            _ => None,
        },
    }
}

/// The shortest allowed interval of health checks and autoscaling. A shorter period would flood the
/// network.
const MIN_PERIOD: Span = Span::from_ms(1);

/// Parameter names, and a check that returns a reason if setting those parameters would have no
/// effect.
type Precondition = (
    &'static [&'static str],
    fn(&Args, &Membership) -> Option<String>,
);

const PRECONDITIONS: &[Precondition] = &[
    (&[WAIT_FOR.name], |args, _| match args.name(POLICY.name) {
        Some("fan-out") => None,
        _ => Some(t!("applies only to fan-out: set policy to \"fan-out\"").into()),
    }),
    (
        &[PROBE_MS.name, HEDGE_MS.name, SCALE_EVERY_MS.name],
        |args, membership| {
            if read(args, membership).by_name {
                Some(
                t!(
                    "needs a load balancer: set cast.balancers to 1 or 2, and policy to anything but \"by-name\""
                )
                .into(),
            )
            } else {
                None
            }
        },
    ),
    (&[SHARE_MS.name], |args, _| match args.name(SHARE.name) {
        Some("none") => {
            Some(t!("applies only to coordination: set share to \"tell\" or \"tell-all\"").into())
        }
        _ => None,
    }),
    (
        &[
            FALLBACK.name,
            BREAKER.name,
            OPEN_MS.name,
            CALL_TIMEOUT_MS.name,
            PROVIDER_MS.name,
        ],
        |_, membership| match membership.count(PROVIDERS) {
            0 => {
                Some(t!("applies only to external providers: set cast.providers to 1 or 2").into())
            }
            _ => None,
        },
    ),
    (
        &[TARGET.name, BOOT_MS.name, COOL_MS.name, START_SERVERS.name],
        |args, _| match args.span(SCALE_EVERY_MS.name) {
            Some(Span(0)) => {
                Some(t!("applies only to autoscaling: set scale_every_ms above 0").into())
            }
            _ => None,
        },
    ),
    (&[FALL.name, RISE.name], |args, _| {
        match args.span(PROBE_MS.name) {
            Some(Span(0)) => Some(t!("applies only to health checks: set probe_ms above 0").into()),
            _ => None,
        }
    }),
];

/// Rejects impossible settings, and those without effect.
pub(super) fn check(args: &Args, membership: &Membership) -> Result<(), ValidationError> {
    let servers = i64::from(membership.count(SERVERS));
    let policy = args.name(POLICY.name).unwrap_or_default();
    if membership.count(BALANCERS) == 0 && !matches!(policy, "by-name" | "round-robin") {
        return Err(ValidationError::new(
            "cast.balancers",
            t!(
                "must be 1 or 2 for the policy {policy}, not 0",
                policy = format!("{policy:?}")
            ),
        ));
    }
    // Reject a setting that differs from its default although its precondition is not met.
    for (names, unmet) in PRECONDITIONS {
        let is_overridden = |parameter: &&Parameter| {
            names.contains(&parameter.name)
                && args.0.get(parameter.name).is_some()
                && args.0.get(parameter.name) != parameter.default(args).as_ref()
        };
        if let Some(parameter) = PARAMETERS.iter().find(is_overridden)
            && let Some(why) = unmet(args, membership)
        {
            return Err(ValidationError::new(parameter.name, why));
        }
    }
    for name in [WAIT_FOR.name, START_SERVERS.name] {
        let excessive = args.number(name).filter(|count| *count > servers);
        if let Some(count) = excessive {
            let message = t!(
                "must be at most {servers}, the number of servers, not {count}",
                servers,
                count
            );
            return Err(ValidationError::new(name, message));
        }
    }
    for name in [PROBE_MS.name, SCALE_EVERY_MS.name] {
        let period = args.span(name).unwrap_or_default();
        if period.0 > 0 && period < MIN_PERIOD {
            return Err(ValidationError::new(
                name,
                t!("must be 0, or at least 1 ms"),
            ));
        }
    }
    if args
        .span(SCALE_EVERY_MS.name)
        .is_some_and(|interval| interval.0 > 0)
        && membership.count(BALANCERS) > 1
    {
        return Err(ValidationError::new(
            SCALE_EVERY_MS.name,
            t!("needs exactly one load balancer: with two, neither sees the whole request rate"),
        ));
    }
    Ok(())
}
