//! The specification of clock synchronization: roles, message kinds, settings and properties.

mod metrics;
pub(crate) mod properties;
pub(crate) mod settings;

use super::{ClockNode, kinds, rules};
pub(super) use metrics::{ALL as METRICS, error, skew_and_offset};
use quorumscope_engine::drawing::stage::Row;
use quorumscope_engine::fault::behaviours::{self, SILENT, WITHHOLD};
use quorumscope_engine::model::spec::{Spec, Uses, Words};
use quorumscope_engine::primitives::membership::{Place, Role, RoleName};
use quorumscope_engine::text;
pub(super) use settings::read as settings;
pub use settings::{Config, Mode, Settings};

/// The citation for monotonic clock correction. NTP cannot serve as one: it steps a clock that is
/// off by more than 125 ms (RFC 5905, section 11.3).
pub(super) const MONOTONIC_SOURCE: &str =
    "Coulouris et al., Distributed Systems: Concepts and Design, 5th edition, 2012, section 14.3";

/// The role index of the time servers.
pub(super) const SERVERS: usize = 0;
/// The names under which node details list the clock correction and the error bound.
pub(super) const OFFSET: &str = "added to its clock, µs";
pub(super) const ERROR_BOUND: &str = "off at most, µs";

/// The specification of clock synchronization.
pub const SPEC: &Spec = &Spec::bare::<ClockNode>("clocks")
    .title("Clock synchronization")
    .description(
        "Nodes synchronize their physical clocks over a network with unknown delays, using \
         Cristian's algorithm, NTP or the Berkeley algorithm.",
    )
    .question("How accurate are Cristian's algorithm, NTP and Berkeley?")
    .source("Cristian, Probabilistic clock synchronization, Distributed Computing 1989")
    .roles(ROLES)
    .message_kinds(kinds::KINDS)
    .normal_path(kinds::PATH)
    .rules(rules::ALL)
    .terminology(Words {
        leads: Some(text!("time server")),
        done: "set",
        ..Words::NONE
    })
    .parameters(settings::PARAMETERS)
    .validator(settings::check)
    .behaviours(&[&SILENT, &WITHHOLD, &behaviours::DELAY])
    .why_no_false_messages(
        "nodes trust the time server's messages, so nothing is guaranteed if one is falsified",
    )
    .properties(properties::ALL)
    .workload(&[])
    .features(Uses {
        clock: true,
        ..Uses::MESSAGES
    })
    // Without slewing, the Berkeley algorithm gives up monotonicity, because averaging sets the
    // fast clocks back.
    .trade_off(|run| {
        (run.settings.name(settings::MODE.name) == Some("berkeley")
            && !run.settings.flag(settings::SLEW.name))
        .then_some(properties::MONOTONIC.name)
    })
    .summary_rows(|card| {
        2 + usize::from(matches!(
            card.rows.get(1),
            Some(Row::Cells(_) | Row::Value(..))
        ))
    })
    .labels(LABELS);

const ROLES: &[Role] = &[
    Role {
        name: "server",
        plural: "servers",
        title: "Time servers",
        letter: 'S',
        place: Place::Centre,
        bounds: (1, 5),
        shown: Some(RoleName {
            one: text!("time server"),
            many: text!("time servers"),
            prefix: "S",
        }),
        ..Role::SERVES.default_count(1)
    },
    Role {
        name: "node",
        plural: "nodes",
        title: "Nodes",
        letter: 'N',
        bounds: (1, 40),
        ..Role::SERVES
    },
];

/// Maps the identifiers of timers, kinds of work and facts to the standard terms that users see.
const LABELS: &[(&str, &str)] = &[
    ("period", text!("synchronization")),
    ("slew", text!("slewing")),
    ("answer", text!("reply")),
    ("close", text!("poll deadline")),
    ("set", text!("adjustments")),
    ("added to its clock, µs", text!("clock correction, µs")),
    ("off at most, µs", text!("error bound, µs")),
];
