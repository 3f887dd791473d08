//! What the settings, arguments and removable rules need in order to have an effect.

use crate::server::account::MAX_LOST_WRITES;
use quorumscope_engine::declarations::needs::Condition::{AtLeast, Is, Never, On, When, Within};
use quorumscope_engine::declarations::needs::{Need, need};
use quorumscope_engine::text;

pub(crate) const ALL: &[Need] = &[
    need(&["wait_for"], &[Is("policy", &["fan-out"])]),
    need(
        &["backoff_ms", "budget_per_mille"],
        &[AtLeast("attempts", 2)],
    ),
    need(&["fall", "rise"], &[On("probe_ms")]),
    need(&["share_ms"], &[Is("share", &["tell", "tell-all"])]),
    need(
        &["target", "boot_ms", "cool_ms", "start_servers"],
        &[On("scale_every_ms")],
    ),
    need(
        &[
            "provider_ms",
            "call_timeout_ms",
            "fallback",
            "breaker",
            "open_ms",
        ],
        &[On("providers")],
    ),
    need(&["open_ms"], &[On("breaker")]),
    need(
        &["restart.lost_writes"],
        &[Within(|_| MAX_LOST_WRITES as i64)],
    ),
    need(
        &[
            "keys",
            "zipf_per_mille",
            "request.key",
            "read.key",
            "write.key",
        ],
        &[Never(text!("its servers treat all keys alike"))],
    ),
    need(
        &["reads_per_mille", "request.read"],
        &[Is("procedure", &["add", "set"])],
    ),
    need(
        &[
            "restart.keeps=stale",
            "restart.keeps=nothing",
            "restart.lost_writes",
        ],
        &[
            Is("procedure", &["add", "set"]),
            Is("duplicate_table", &["disk"]),
        ],
    ),
    need(
        &["request.work_ms"],
        &[When(
            |it| it.settings.name("policy") != Some("fan-out"),
            text!("No effect: with fan-out, each server draws its own service time."),
        )],
    ),
    need(
        &["broken=takes-copies"],
        &[When(
            |it| it.settings.name("policy") != Some("by-name"),
            text!("No effect: it needs a policy with a load balancer."),
        )],
    ),
];
