//! The settings and the workload's parameters: their definitions and their parsed values.

use crate::spec::scripted::{RESERVED, REUSE_VALUES};
use crate::spec::workload::Workload;
use crate::topology;
use quorumscope_engine::base::time::Span;
use quorumscope_engine::declarations::meaning::Meaning;
use quorumscope_engine::declarations::needs::Condition::Is;
use quorumscope_engine::model::parameter::{Args, DefaultValue, Parameter, ParameterType};
use quorumscope_engine::model::programmable;
use quorumscope_engine::model::workload::{GAP, KEYS, READS, REQUESTS};
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::scenario::code::Code;
use quorumscope_engine::{declare, text};
use quorumscope_sandbox::{Limits, Program};
use std::rc::Rc;

/// The default program: an echo server.
pub(crate) const ECHO: &str = r#"const node = require("quorumscope");

node.on("echo", (msg) => node.reply(msg, { echo: msg.body.echo }));
"#;

/// The settings of one run.
#[derive(Clone, Debug)]
pub(crate) struct Settings {
    pub(crate) program: Program,
    /// The files, from which a traitor may run another.
    pub(crate) code: Rc<Code>,
    /// The secret from which the signatures of this run are made.
    pub(crate) secret: u64,
    pub(crate) topology: &'static str,
    pub(crate) has_services: bool,
    /// How long a client waits for a reply.
    pub(crate) timeout: Span,
    /// The workload's `type`.
    pub(crate) workload: &'static str,
    pub(crate) requests: u32,
    pub(crate) keys: u32,
    /// Whether probes also update, in a workload that has reads.
    pub(crate) probes_update: bool,
    /// The values of the script, which no generated request has.
    pub(crate) reserved: Rc<[i64]>,
}

pub(crate) const WORKLOAD: &[Parameter] = &[
    Parameter::new(
        "type",
        ParameterType::Choice(&[
            "echo",
            "unique-ids",
            "broadcast",
            "g-set",
            "g-counter",
            "pn-counter",
            "lin-kv",
            "consensus",
            "mutex",
            "byzantine-broadcast",
        ]),
    )
    .title("Workload")
    .description("The requests that clients send, and so the properties that are checked.")
    .default_value(DefaultValue::Name("echo"))
    .labels(&[
        ("unique-ids", text!("Unique IDs")),
        ("g-set", text!("Grow-only set")),
        ("g-counter", text!("Grow-only counter")),
        ("pn-counter", text!("PN-counter")),
        ("lin-kv", text!("Key-value store")),
        ("byzantine-broadcast", text!("Byzantine broadcast")),
    ]),
    REQUESTS,
    GAP.default_value(DefaultValue::Ms(200)),
    READS.default_value(DefaultValue::Number(500)),
    KEYS,
    Parameter::new("probes", ParameterType::Choice(&["all", "reads"]))
        .title("Probes")
        .description(
            "What clients go on sending after their requests: reads and updates, or only reads. If \
             all requests are scripted, the default is only reads.",
        )
        .default_value(DefaultValue::Name("all")),
    Parameter::new(REUSE_VALUES, ParameterType::Flag)
        .title("Reuse values")
        .description(
            "A generated update may have the same value as a scripted call, and so hide its loss.",
        )
        .default_value(DefaultValue::Flag(false)),
];

declare!(
    pub(crate) const PARAMETERS: &[Parameter];

    pub(crate) const TIMEOUT_MS: Parameter = Parameter::new("timeout_ms", ParameterType::Period)
        .title("Client timeout")
        .description(
            "How long a client waits for a reply. After that, the outcome of its request is \
             unknown.",
        )
        .default_value(DefaultValue::Ms(2000))
        .means(Meaning::Timeout);

    pub(crate) const SETTLE_MS: Parameter = Parameter::new("settle_ms", ParameterType::Span)
        .title("Settling time")
        .description(
            "How long the program may take to recover from a fault, or to spread an update.",
        )
        .default_value(DefaultValue::Ms(3000));

    pub(crate) const TOLERATES: Parameter = Parameter::new(
        "tolerates",
        ParameterType::Choice(&["network", "crashes", "byzantine"]),
    )
    .title("Fault model")
    .description(
        "The faults that a search injects: loss, delay, duplication and partitions; or also \
         restarts and crashes of a minority; or also Byzantine faults in fewer than a third of the \
         servers.",
    )
    .default_value(DefaultValue::Name("network"))
    .labels(&[
        ("network", text!("Network faults")),
        ("crashes", text!("Network faults and crashes")),
        ("byzantine", text!("Network and Byzantine faults")),
    ]);

    pub(crate) const TOPOLOGY: Parameter =
        Parameter::new("topology", ParameterType::Choice(topology::NAMES))
            .title("Topology")
            .description(
                "The neighbours that the broadcast workload suggests to each server. Any server \
                 can still reach any other.",
            )
            .default_value(DefaultValue::Name("grid"))
            .labels(&[("total", text!("Complete graph"))])
            .needs(&[Is("type", &["broadcast"])]);

    pub(crate) const NO_SERVICES: Parameter =
        Parameter::new(programmable::NO_SERVICES, ParameterType::Flag)
            .title("No services")
            .description("A message to a service, such as lin-kv, is an error. Labs set this.")
            .default_value(DefaultValue::Flag(false));

    pub(crate) const STEP_LIMIT: Parameter =
        Parameter::new("step_limit", ParameterType::Number { min: 1, max: 100 })
            .title("Step limit")
            .description("How much one step of the program may compute, in millions of ticks.")
            .default_value(DefaultValue::Number(10));

    pub(crate) const MEMORY_MB: Parameter =
        Parameter::new("memory_mb", ParameterType::Number { min: 4, max: 64 })
            .title("Memory limit")
            .description("How much memory the program may use on each server, in MB.")
            .default_value(DefaultValue::Number(16));
);

impl Settings {
    /// Reads the settings; [`Self::read_workload`] adds the rest.
    pub(crate) fn read(args: &Args) -> Self {
        let code = Code::of(args, ECHO);
        let limits = Limits {
            million_ticks: number(args, STEP_LIMIT.name),
            memory_mb: number(args, MEMORY_MB.name),
        };
        Self {
            program: Program::new(code.main(), code.files(), limits),
            code: code.into(),
            secret: 0,
            topology: args.name(TOPOLOGY.name).unwrap_or_default(),
            has_services: !args.flag(NO_SERVICES.name),
            timeout: args.span(TIMEOUT_MS.name).unwrap_or_default(),
            workload: "",
            requests: 0,
            keys: 1,
            probes_update: false,
            reserved: args.numbers(RESERVED).into(),
        }
    }

    pub(crate) fn read_workload(&mut self, args: &Args) {
        self.workload = args.name("type").unwrap_or_default();
        self.requests = number(args, REQUESTS.name);
        self.keys = number(args, KEYS.name);
        self.probes_update = args.name("probes") == Some("all");
    }
}

fn number(args: &Args, name: &str) -> u32 {
    args.number(name).unwrap_or(0) as u32
}

pub(super) fn tolerates_crashes(args: &Args) -> bool {
    args.name(TOLERATES.name) == Some("crashes")
}

pub(crate) fn tolerates_traitors(args: &Args) -> bool {
    args.name(TOLERATES.name) == Some("byzantine")
}

/// Returns the longest delay allowed if the scenario needs reliable links, or `None` if it does
/// not.
///
/// Byzantine reliable broadcast is defined over reliable links. Delays may use half of the settling
/// time, which leaves the other half to the program.
pub(super) fn reliable_links(scenario: &Scenario) -> Option<Span> {
    let settle = scenario.settings.span(SETTLE_MS.name)?;
    let is_broadcast = Workload::of(scenario) == Workload::ByzantineBroadcast;
    (is_broadcast && tolerates_traitors(&scenario.settings)).then_some(Span(settle.0 / 2))
}

/// Returns the time needed to settle, and then for a pending request and a new one to time out.
pub(super) fn settling_time(args: &Args) -> Span {
    let span = |name| args.span(name).unwrap_or_default();
    span(SETTLE_MS.name) + span(TIMEOUT_MS.name).times(2)
}
