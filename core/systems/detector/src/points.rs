//! The point of each preset, in the order of the presets.

use quorumscope_engine::declarations::point::{Picture, PresetPoint};

pub(crate) const ALL: &[PresetPoint] = &[
    PresetPoint::of("crashed-or-slow", "timeout_ms"),
    PresetPoint::of("heartbeats-stop", "timeout_ms").on(Picture::Diagram),
    PresetPoint::of("heartbeats-late", "timeout_ms").on(Picture::Diagram),
    PresetPoint::of("silence-is-noticed", "timeout_ms")
        .at(
            2260,
            "A crashed node cannot say so. The others suspect node 3 only after 250 ms without a \
             heartbeat: the timeout sets the detection time.",
        )
        .proved_by(
            "crashes_of(3, 3) == 1 and scenario(\"settings.timeout_ms\") == 250 and \
             count(suspected(peer = 3, time_ms < at_ms)) == 3 and near(first(suspected(node = \
             0)).time_ms - last(delivered(from = 3, to = 0)).time_ms, 250, 1) and mistakes == 0",
        ),
    PresetPoint::of("too-nervous", "timeout_ms")
        .at(
            18_000,
            "With a 150 ms timeout, one lost heartbeat is enough for a false positive. The real \
             crash is detected fast, but live nodes are suspected 162 times.",
        )
        .proved_by(
            "scenario(\"settings.timeout_ms\") == 150 and scenario(\"settings.beat_ms\") == 100 \
             and lost(kind = beat) and mistakes == 162 and detection_mean_ms < 150",
        )
        .violating()
        .on(Picture::Chart("when")),
    PresetPoint::of("too-patient", "timeout_ms")
        .at(
            16_500,
            "A 2 s timeout outlasts lost heartbeats, so there is no false positive. The price: \
             1.5 s after its crash, node 3 is still trusted.",
        )
        .proved_by(
            "scenario(\"settings.timeout_ms\") == 2000 and lost(kind = beat, time_ms < 15000) and \
             mistakes == 0 and at_ms - first(fault(name = crash)).time_ms == 1500 and \
             first(suspected(peer = 3)).time_ms > at_ms",
        ),
    PresetPoint::of("slow-not-dead", "timeout_ms")
        .at(
            2350,
            "Node 3 is alive, and its heartbeats are still on their way. The others hear the same \
             silence as after a crash, and suspect it.",
        )
        .proved_by(
            "crashes_of(0, 3) == 0 and count(suspected(peer = 3, time_ms > 2000, time_ms < \
             at_ms)) == 3 and not delivered(from = 3, time_ms > 2000, time_ms < at_ms) and \
             sent(from = 3, time_ms > 2000, time_ms < at_ms) and not lost and violated",
        )
        .violating(),
    PresetPoint::of("patience-that-grows", "adapt_ms")
        .at(
            15_000,
            "Each false positive lengthens the timeout, until it exceeds the jitter. Then the \
             mistakes stop: the detector is eventually perfect.",
        )
        .proved_by(
            "scenario(\"settings.mode\") == \"adaptive\" and mistakes > 10 and \
             last(suspected).time_ms < at_ms / 2 and holds(eventual-accuracy)",
        )
        .on(Picture::Chart("when")),
    PresetPoint::of("phi-learns", "phi")
        .at(
            10_079,
            "Phi accrual has learned that heartbeats are regular, so even a short gap is \
             improbable. It detects the crash of node 3 within 80 ms.",
        )
        .proved_by(
            "scenario(\"settings.mode\") == \"phi\" and count(suspected(peer = 3, time_ms <= \
             at_ms)) == 3 and last(suspected).time_ms - first(fault(name = crash)).time_ms < 80 \
             and mistakes == 0",
        ),
    PresetPoint::of("phi-poisoned", "skip_outages")
        .at(
            13_700,
            "The silence of node 3 at 5 s teaches phi accrual that long gaps are normal. So its \
             crash at 12 s goes unnoticed for almost 2 s.",
        )
        .proved_by(
            "scenario(\"settings.mode\") == \"phi\" and first(fault(name = silence)).time_ms == \
             5000 and first(suspected(peer = 3)).time_ms < 5100 and first(fault(name = \
             crash)).time_ms == 12000 and count(trusted(peer = 3, time_ms > 8000)) == 3 and \
             near(first(suspected(time_ms > 8000)).time_ms - 12000, 2000, 200) and \
             first(suspected(time_ms > 8000)).time_ms > at_ms and last(suspected(peer = \
             3)).time_ms < 14000",
        ),
    PresetPoint::of("phi-ignores-outage", "skip_outages")
        .at(
            79_000,
            "Node 0 suspects node 1 during a 30 s outage, but keeps that gap out of its history. \
             So it detects the crash at 60 s just as fast.",
        )
        .proved_by(
            "scenario(\"settings.skip_outages\") and first(healed).time_ms - first(fault(name = \
             silence)).time_ms == 30000 and near(first(suspected(peer = 1)).time_ms - \
             first(fault(name = silence)).time_ms, 1500, 50) and near(last(suspected(peer = \
             1)).time_ms - first(fault(name = crash)).time_ms, 1500, 50) and \
             near(first(fault(name = crash)).time_ms, 60000, 500) and last(suspected(node = 0, \
             peer = 1)).time_ms <= at_ms",
        )
        .on(Picture::Chart("when")),
    PresetPoint::of("phi-acceptable-pause", "pause_ms")
        .at(
            16_000,
            "Phi accrual accepts a pause of 3 s, so a short silence raises no suspicion. The \
             price: node 2 has crashed, and is still trusted.",
        )
        .proved_by(
            "scenario(\"settings.pause_ms\") == 3000 and fault(name = silence) and not \
             suspected(peer = 1) and near(first(suspected(peer = 2)).time_ms - first(fault(name = \
             crash)).time_ms, 4500, 50) and first(suspected).time_ms > at_ms and first(fault(name \
             = crash)).time_ms < at_ms",
        ),
    PresetPoint::of("second-opinion", "k")
        .at(
            2198,
            "Node 0 cannot reach node 1, so it has three other nodes ping it. These indirect \
             probes get through, and prevent a false positive.",
        )
        .proved_by(
            "lost(kind = ping, from = 0, to = 1, time_ms < at_ms) and count(delivered(kind = \
             ping-request, from = 0, time_ms < at_ms)) == 3 and count(delivered(kind = ping, to = \
             1, time_ms > at_ms, time_ms < 2300)) == 3 and not suspected",
        )
        .sending("ping"),
    PresetPoint::of("no-second-opinion", "k")
        .at(
            2550,
            "Without indirect probes, one failed link makes node 0 suspect node 1. Gossip spreads \
             this false positive to nodes 2 and 3.",
        )
        .proved_by(
            "scenario(\"settings.k\") == 0 and down == 0 and first(suspected).node == 0 and \
             first(suspected).peer == 1 and suspected(node = 2, peer = 1, time_ms < at_ms) and \
             suspected(node = 3, peer = 1, time_ms < at_ms) and not lost(from = 2) and not \
             lost(from = 3) and violated",
        )
        .violating()
        .about(&[0, 1, 2, 3]),
    PresetPoint::of("each-buries-the-other", "timeout_ms"),
];
