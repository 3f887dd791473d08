//! Adapts the engine's shared wording of events and inputs to the service.

use crate::presets;
use crate::server::account::MAX_LOST_WRITES;
use crate::spec::settings;
use quorumscope_engine::declarations::cue::Cue;
use quorumscope_engine::declarations::meaning::Meaning;
use quorumscope_engine::declarations::needs::Condition::{Never, When, Within};
use quorumscope_engine::declarations::wording::{Wording, shared};
use quorumscope_engine::text;

pub(crate) const WORDING: &[Wording] = &[
    shared::ASKED.caption(text!("Request: {who} {who:calls|call} the service.")),
    shared::WORKED.caption(text!("Work: {who} {who:finishes|finish} a request.")),
    shared::ANSWERED.caption(text!("Response: {who} {who:gets|get} a result.")),
    shared::FAILED.caption(text!("Failure: {who} {who:gives|give} up.")),
    shared::SUSPECTS.cue(Cue::detection(
        "{Who} {who:gets|get} no answer to the health checks of {node}.",
        "{Who} {who:takes|take} {node} out of rotation.",
    )),
    shared::TRUSTS.cue(Cue::recovery(
        "{Who} {who:puts|put} {node} back into rotation.",
    )),
    shared::inputs(&["restart.lost_writes"]).needs(&[Within(|_| MAX_LOST_WRITES as i64)]),
    shared::inputs(&[
        "keys",
        "zipf_per_mille",
        "request.key",
        "read.key",
        "write.key",
    ])
    .needs(&[Never(text!("its servers treat all keys alike"))]),
    shared::inputs(&["reads_per_mille", "request.read"])
        .needs(&[settings::PROCEDURE.is(&["add", "set"])]),
    shared::inputs(&[
        "restart.keeps=stale",
        "restart.keeps=nothing",
        "restart.lost_writes",
    ])
    .needs(&[
        settings::PROCEDURE.is(&["add", "set"]),
        settings::DUPLICATE_TABLE.is(&["disk"]),
    ]),
    shared::inputs(&["request.work_ms"]).needs(&[When(
        |scenario| scenario.settings.name(settings::POLICY.name) != Some("fan-out"),
        text!("No effect: with fan-out, each server draws its own service time."),
    )]),
    shared::named("servers").means(Meaning::Capacity),
    shared::named(presets::ONE_SLOW_SERVER.name).means(Meaning::OpeningSpeed),
];
