//! The specification of clock synchronization: roles, message kinds, settings and properties.

mod metrics;
mod properties;
mod settings;

use super::{ClockNode, kinds, rules};
use quorumscope_engine::fault::behaviours::{self, SILENT, WITHHOLD};
use quorumscope_engine::model::membership::{Place, Role};
use quorumscope_engine::model::spec::{Spec, Uses, Words};
use quorumscope_engine::text;

pub(super) use metrics::{ALL as METRICS, error, skew_and_offset};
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
    });

const ROLES: &[Role] = &[
    Role {
        name: "server",
        plural: "servers",
        title: "Time servers",
        letter: 'S',
        place: Place::Centre,
        bounds: (1, 5),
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
