//! The point of each preset, in the order of the presets.

use quorumscope_engine::declarations::point::{Picture, PresetPoint};

pub(crate) const ALL: &[PresetPoint] = &[
    PresetPoint::of("drift-and-resync", "period_ms").on(Picture::Chart("offsets")),
    PresetPoint::of("drifting-apart", "drift.ppm"),
    PresetPoint::of("cristian-fair", "delay-one-direction")
        .at(
            62,
            "Each node adds half the round trip to the server's timestamp. Request and reply take \
             equally long here, so the result is exact.",
        )
        .proved_by(
            "min(delivered.latency_ms) == max(delivered.latency_ms) and count(clock_set(time_ms \
             <= at_ms, error_ms = 0)) == 4 and messages(ask) > 0",
        )
        .on(Picture::Diagram),
    PresetPoint::of("cristian-lopsided", "slow.extra_ms")
        .at(
            62,
            "The request takes 10 ms and the reply 50 ms, but a node assumes 30 ms each. So every \
             clock ends up 20 ms behind, and cannot notice.",
        )
        .proved_by(
            "max(delivered(kind = ask).latency_ms) == 10 and min(delivered(kind = \
             time).latency_ms) == 50 and (10 + 50) / 2 == 30 and count(clock_set(time_ms <= \
             at_ms)) == 4 and max(clock_set.error_ms) == -20 and error_ms == 20",
        )
        .on(Picture::Diagram),
    PresetPoint::of("cristian-three-round-trips", "min_delay_ms")
        .at(
            67,
            "The node uses its shortest round trip, 20 ms, and adds half of it to the timestamp. \
             However that trip was split, the error is at most 10 ms.",
        )
        .proved_by(
            "messages(ask) == 3 and report(\"nodes.0.state.round_trip_ms\") == 20 and \
             report(\"nodes.0.state.error_bound_ms\") == 10 and clock_set(time_ms = at_ms)",
        )
        .on(Picture::Diagram),
    PresetPoint::of("cristian-minimum-delay", "min_delay_ms")
        .at(
            67,
            "Each message takes at least 8 ms, so the reply of a 20 ms round trip took 8 to 12 \
             ms. The error bound shrinks to 2 ms.",
        )
        .proved_by(
            "report(\"nodes.0.state.round_trip_ms\") == 20 and 20 - \
             scenario(\"settings.min_delay_ms\") == 12 and \
             report(\"nodes.0.state.error_bound_ms\") == 2",
        )
        .on(Picture::Diagram),
    PresetPoint::of("ntp-filter", "mode")
        .at(
            18_000,
            "Some messages take over 90 ms, but NTP prefers the fastest of its recent round \
             trips. So the clocks settle within 2 ms of true time.",
        )
        .proved_by(
            "scenario(\"settings.mode\") == \"ntp\" and max(delivered.latency_ms) > 90 and \
             error_ms < 2",
        )
        .on(Picture::Chart("offsets")),
    PresetPoint::of("nobody-knows-the-time", "mode")
        .at(
            1000,
            "The Berkeley algorithm moves all clocks to their average. They now agree with each \
             other, but are all 325 ms behind true time.",
        )
        .proved_by(
            "scenario(\"settings.mode\") == \"berkeley\" and count(clock_set(time_ms <= at_ms)) \
             == 5 and apart_ms == 0 and round(first(clock_set).error_ms) == -325",
        )
        .on(Picture::Chart("offsets")),
    PresetPoint::of("one-false-clock", "gamma_ms")
        .at(
            511,
            "The clock of node 4 is about 5 s ahead of the rest. The average leaves this outlier \
             out, so it cannot drag the other clocks along.",
        )
        .proved_by(
            "scenario(\"script.0.node\") == 4 and scenario(\"script.0.offset_ms\") == 5000 and \
             max(clock_set.error_ms) < -300 and apart_ms == 0",
        )
        .about(&[0, 4])
        .sending("adjust"),
    PresetPoint::of("step-back", "slew")
        .at(
            2040,
            "Node 1 was 300 ms ahead, and has stepped its clock back. The same times now occur \
             twice, so a later event can get an earlier timestamp.",
        )
        .proved_by(
            "scenario(\"script.0.offset_ms\") == 300 and clock_set(node = 1, time_ms = at_ms, \
             error_ms = 0) and violated(monotonic)",
        )
        .violating(),
    PresetPoint::of("slowed-down", "slew")
        .at(
            60_000,
            "Node 1 was 300 ms ahead. Slewing slows its clock instead of stepping it back, so \
             after a minute it is still 271 ms ahead.",
        )
        .proved_by(
            "scenario(\"script.0.offset_ms\") == 300 and rule(name = slew, node = 1) and \
             holds(monotonic) and round(report(\"nodes.0.state.offset_ms\")) == 271 and at_ms == \
             60000",
        )
        .on(Picture::Chart("offsets")),
];
