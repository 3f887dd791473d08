//! The points of the presets about Byzantine faults, and beyond the guarantees.

use quorumscope_engine::declarations::point::{Picture, PresetPoint};

pub(super) const ALL: &[PresetPoint] = &[
    PresetPoint::of("two-faced-held", "quorum:2..4")
        .at(
            160,
            "The primary proposes m1 to some backups and a no-op to another. Honest replicas vote \
             only once, so only m1 gets a quorum of 3.",
        )
        .proved_by(
            "servers == 4 and byzantine == 1 and count(rule(name = propose, node = 0, sequence = \
             1, time_ms <= at_ms)) == 2 and asked == 5 and reached(name = prepared, node = 1, \
             sequence = 1, time_ms <= at_ms).votes == 3 and not reached(name = prepared, node = \
             3, sequence = 1, time_ms <= at_ms) and report(\"replicas.1.executed.0.value\") == \
             \"c4#1\" and holds(prepared-uniqueness)",
        )
        .on(Picture::Votes),
    PresetPoint::of("lying-primary", "n"),
    PresetPoint::of("two-of-seven", "quorum:4..6")
        .at(
            170,
            "Two traitors vote for both proposals. Two quorums of 5 among 7 share 3 replicas, so \
             one is honest, and only m1 gets a quorum.",
        )
        .proved_by(
            "servers == 7 and byzantine == 2 and count(rule(name = propose, sequence = 1, time_ms \
             <= at_ms)) == 2 and delivered(kind = prepare, from = 1, to = 2, time_ms <= at_ms) \
             and delivered(kind = prepare, from = 1, to = 5, time_ms <= at_ms) and reached(name = \
             prepared, node = 2, time_ms <= at_ms).votes == 5 and 2 * 5 - servers == 3 and not \
             reached(name = prepared, node >= 5, sequence = 1, time_ms <= at_ms) and \
             report(\"replicas.2.executed.0.value\") == \"c7#1\" and holds(prepared-uniqueness)",
        )
        .on(Picture::Votes),
    PresetPoint::of("five-right", "quorum:3..4")
        .at(
            160,
            "The traitor votes for both proposals, which gives each 3 votes. Among 5 replicas the \
             quorum is 4, so neither passes, and nobody is split.",
        )
        .proved_by(
            "servers == 5 and byzantine == 1 and count(rule(name = propose, node = 0, sequence = \
             1, time_ms <= at_ms)) == 2 and count(rule(name = pre-prepared, sequence = 1, time_ms \
             <= at_ms)) / 2 + 1 == 3 and not reached(name = prepared, round = 0) and \
             first(reached(name = prepared)).votes == 4 and holds(agreement)",
        )
        .on(Picture::Votes),
    PresetPoint::of("slow-primary", "view_timeout_ms")
        .at(
            530,
            "The primary delays each proposal by 300 ms, too little for any timeout. So every \
             request is slow, yet nobody replaces the traitor.",
        )
        .proved_by(
            "byzantine == 1 and min(delivered(kind = pre-prepare).latency_ms) > 300 and \
             min(response.latency_ms) > 400 and not gave_up and not rule(name = ask-all)",
        )
        .on(Picture::Diagram),
    PresetPoint::of("withheld-proposals", "checkpoint_interval:2..10")
        .at(
            3626,
            "The primary sends replica 3 nothing, so it has executed nothing. It catches up only \
             from a checkpoint, which replica 1 sends it.",
        )
        .proved_by(
            "byzantine == 1 and not delivered(from = 0, to = 3) and not executed(node = 3, \
             time_ms <= at_ms) and sent(kind = state-reply, from = 1, to = 3, sequence = 8, \
             time_ms <= at_ms) and state_transfer(node = 3, sequence = 8, time_ms > at_ms)",
        )
        .sending("state-reply"),
    PresetPoint::of("double-vote", "none")
        .at(
            160,
            "Replica 2 votes for m1, and also for forged digests. Votes count per digest, so a \
             forged one never gets near the quorum of 3.",
        )
        .proved_by(
            "scenario(\"script.0.behaviour\") == \"double-vote\" and count(delivered(kind = \
             prepare, from = 2, to = 1, sequence = 1, time_ms <= at_ms)) == 2 and delivered(kind \
             = prepare, from = 2, lie = true, time_ms <= at_ms) and not delivered(from != 2, lie \
             = true) and first(reached(name = prepared)).votes == 3 and \
             holds(prepared-uniqueness) and holds(validity)",
        )
        .on(Picture::Votes),
    PresetPoint::of("false-alarms", "broken")
        .at(
            418,
            "Replica 3 calls for a new primary without cause. Others join only if f + 1 = 2 \
             replicas ask, so one traitor cannot change the view.",
        )
        .proved_by(
            "byzantine == 1 and floor((servers - 1) / 3) + 1 == 2 and sent(kind = view-change, \
             from = 3, round = 1, time_ms <= at_ms) and not gave_up(node < 3) and not \
             entered(round > 0) and all_answered",
        )
        .sending("view-change"),
    PresetPoint::of("far-view", "broken")
        .at(
            518,
            "Replica 3 asks for view 1001. A high number carries no weight: it takes f + 1 = 2 \
             replicas to move the others, so they stay in view 0.",
        )
        .proved_by(
            "byzantine == 1 and floor((servers - 1) / 3) + 1 == 2 and sent(kind = view-change, \
             from = 3, round = 1001, time_ms <= at_ms) and not gave_up(node < 3) and not \
             entered(round > 0)",
        )
        .sending("view-change"),
    PresetPoint::of("ignored-client", "view_timeout_ms")
        .at(
            1545,
            "The primary serves client 4, but ignores client 5. The backups time that request on \
             its own, so they vote out even a busy primary.",
        )
        .proved_by(
            "byzantine == 1 and count(response(node = 4, time_ms <= at_ms)) >= 5 and not \
             response(node = 5, time_ms <= at_ms) and rule(name = ask-all, node = 5, time_ms <= \
             at_ms) and count(rule(name = suspect, time_ms <= at_ms)) >= 2 and executed(node = 0, \
             time_ms > 1400, time_ms <= at_ms) and first(response(node = 5)).time_ms > \
             first(entered(round = 1)).time_ms",
        )
        .sending("view-change"),
    PresetPoint::of("skipped-numbers", "none")
        .at(
            70,
            "The primary gives m1 a sequence number far above the high watermark. No backup votes \
             for it, so a traitor cannot use up the numbers.",
        )
        .proved_by(
            "delivered(kind = pre-prepare, round = 0, sequence > 1000000, time_ms > at_ms) and \
             not sent(kind = prepare, round = 0) and rule(name = propose, node = 1, round = 1, \
             sequence = 1)",
        )
        .sending("pre-prepare"),
    PresetPoint::of("lying-new-view", "none")
        .at(
            2812,
            "Replica 1's NEW-VIEW omits prepared requests. It must include the VIEW-CHANGEs, so \
             every honest backup sees the lie, and rejects it.",
        )
        .proved_by(
            "scenario(\"script.0.behaviour\") == \"lying-new-view\" and sent(kind = new-view, \
             from = 1, time_ms <= at_ms) and delivered(kind = new-view, from = 1, lie = true) and \
             distinct(rule(name = reject-view, round = 1).node) == servers - byzantine - down and \
             not entered(round = 1, node > 1)",
        )
        .sending("new-view"),
    PresetPoint::of("hidden-certificate", "none")
        .at(
            1967,
            "Three replicas prepared m1. One has crashed, and Byzantine replica 3 hides its \
             certificate. But honest replica 2 reports its own, so m1 keeps number 1.",
        )
        .proved_by(
            "scenario(\"script.0.behaviour\") == \"hiding-view-change\" and count(reached(name = \
             prepared, round = 0)) == 3 and not reached(name = prepared, node = 1, round = 0) and \
             fault(name = crash, node = 0, time_ms < at_ms) and delivered(kind = view-change, from \
             = 3, to = 1, lie = true) and delivered(kind = view-change, from = 2, to = 1, lie = \
             false) and rule(name = propose, round = 1).sequence == 2 and holds(agreement)",
        )
        .about(&[1, 2, 3])
        .sending("view-change"),
    PresetPoint::of("replayed", "none")
        .at(
            480,
            "The primary replays its old PRE-PREPARE for m1. That sequence number is already \
             decided, so nobody votes or executes again.",
        )
        .proved_by(
            "count(delivered(kind = pre-prepare, to = 1, sequence = 1)) == 2 and delivered(kind = \
             pre-prepare, sequence = 1, time_ms > at_ms) and byzantine == 1 and \
             count(executed(sequence = 1, time_ms <= at_ms)) == servers and not sent(kind = \
             prepare, sequence = 1, time_ms > at_ms) and not executed(sequence = 1, time_ms > \
             at_ms)",
        )
        .sending("pre-prepare"),
    PresetPoint::of("wrong-state", "none")
        .at(
            1965,
            "Replica 0 sends replica 3 a wrong state. Its digest is not the one that a quorum \
             confirmed, so replica 3 refuses it, and asks another replica.",
        )
        .proved_by(
            "sent(kind = state-reply, from = 0, to = 3, time_ms <= at_ms) and delivered(kind = \
             state-reply, from = 0, to = 3, lie = true, time_ms > at_ms) and rule(name = \
             refuse-state, node = 3, time_ms > at_ms) and sent(kind = state-request, from = 3, to \
             = 1, time_ms > at_ms) and state_transfer(node = 3, time_ms > at_ms)",
        )
        .about(&[0, 3])
        .sending("state-reply"),
    PresetPoint::of("wrong-answers", "broken")
        .at(
            177,
            "Replica 2 replies with a wrong result. The client waits for f + 1 = 2 matching \
             replies, so one traitor cannot fool it.",
        )
        .proved_by(
            "byzantine == 1 and sent(kind = reply, from = 2, time_ms <= at_ms) and delivered(kind \
             = reply, from = 2, lie = true) and scenario(\"script.0.behaviour\") == \
             \"corrupt-reply\" and min(response.replies) == byzantine + 1 and \
             min(response.replies) == 2 and holds(answer)",
        )
        .sending("reply"),
    PresetPoint::of("two-requests", "none")
        .at(
            22,
            "The client sends two different requests with one timestamp. Replicas execute only \
             one per timestamp: the one that the primary orders.",
        )
        .proved_by(
            "scenario(\"script.0.behaviour\") == \"two-requests\" and delivered(kind = request, \
             sequence = 1, lie = true) and count(executed) == servers * asked and \
             report(\"replicas.1.executed.0.value\") == \"c4#1\" and \
             report(\"replicas.0.executed.0.value\") == report(\"replicas.3.executed.0.value\") \
             and holds(exactly-once) and holds(agreement)",
        )
        .sending("request"),
    PresetPoint::of("unverifiable", "view_timeout_ms")
        .at(
            600,
            "Replicas 1 and 2 cannot verify client 4's request, and refuse to vote for it. That \
             blocks the log, so an honest primary will be replaced.",
        )
        .proved_by(
            "scenario(\"script.0.node\") == 4 and rule(name = unproved, node = 1, sequence = 2, \
             time_ms <= at_ms) and rule(name = unproved, node = 2, sequence = 2, time_ms <= \
             at_ms) and rule(name = propose, sequence = 3, time_ms <= at_ms) and \
             first(executed(sequence > 1)).time_ms > first(entered(round = 1)).time_ms and \
             entered(round = 1, time_ms > at_ms) and actions == 1",
        ),
    PresetPoint::of("three-replicas", "n:3..4")
        .at(
            220,
            "Among 3 replicas, two quorums of 2 may share only the traitor. It votes for both \
             proposals, so the honest replicas execute different ones.",
        )
        .proved_by(
            "servers == 3 and byzantine == 1 and first(reached(name = prepared)).votes == 2 and \
             count(rule(name = propose, node = 0, sequence = 1)) == 2 and \
             violated(agreement).time_ms <= at_ms and executed(node = 1, sequence = 1, time_ms <= \
             at_ms) and executed(node = 2, sequence = 1, time_ms <= at_ms)",
        )
        .violating()
        .on(Picture::Votes),
    PresetPoint::of("votes-for-both", "quorum:2..3")
        .at(
            160,
            "Two quorums of 2 among 3 share only the traitor. It votes for both payments, so both \
             pass.",
        )
        .proved_by(
            "servers == 3 and byzantine == 1 and asked == 2 and first(reached(name = \
             prepared)).votes == 2 and violated(agreement).time_ms <= at_ms and \
             report(\"replicas.1.executed.0.value\") != report(\"replicas.2.executed.0.value\")",
        )
        .violating()
        .on(Picture::Votes)
        .beside("stays-silent"),
    PresetPoint::of("stays-silent", "quorum:2..3")
        .at(
            160,
            "A traitor may stay silent, so the honest replicas must be a quorum on their own. \
             Here their 2 votes suffice, and the payment passes.",
        )
        .proved_by(
            "scenario(\"script.0.behaviour\") == \"silent\" and not delivered(from = 2) and \
             servers - byzantine == 2 and first(reached(name = prepared)).votes == 2 and \
             response(time_ms <= at_ms)",
        )
        .on(Picture::Votes),
    PresetPoint::of("two-of-four", "n"),
    PresetPoint::of("wrong-checkpoints", "window:2..10")
        .at(
            1500,
            "Two traitors send wrong digests, so the honest replicas get no stable checkpoint. \
             Their window of 4 numbers is full, and m5 is stuck.",
        )
        .proved_by(
            "byzantine == 2 and delivered(kind = checkpoint, from = 2, lie = true) and \
             delivered(kind = checkpoint, from = 3, lie = true) and not rule(name = stable, node \
             < 2) and scenario(\"settings.window\") == 4 and executed(sequence = 4, time_ms <= \
             at_ms) and not executed(sequence > 4) and request(number = 5, time_ms <= at_ms) and \
             not response(number = 5)",
        ),
    PresetPoint::of("three-of-seven", "quorum:5..6")
        .at(
            190,
            "Two quorums of 5 among 7 share 3 replicas, and here all 3 are traitors. So both \
             proposals pass, and the honest replicas are split.",
        )
        .proved_by(
            "servers == 7 and byzantine == 3 and first(reached(name = prepared)).votes == 5 and 2 \
             * 5 - servers == 3 and violated(prepared-uniqueness) and violated(agreement).time_ms \
             <= at_ms and executed(node = 4, sequence = 1, time_ms <= at_ms) and executed(node = \
             5, sequence = 1, time_ms <= at_ms)",
        )
        .violating()
        .on(Picture::Votes),
    PresetPoint::of("five-wrong", "quorum:3..4")
        .at(
            210,
            "Among 5 replicas, two quorums of 3 may share only the traitor. So both proposals \
             pass: 2f + 1 votes are too few here.",
        )
        .proved_by(
            "servers == 5 and byzantine == 1 and first(reached(name = prepared)).votes == 2 * \
             byzantine + 1 and 2 * 3 - servers == byzantine and violated(prepared-uniqueness) and \
             violated(agreement).time_ms <= at_ms and executed(node = 2, sequence = 1, time_ms <= \
             at_ms) and executed(node = 4, sequence = 1, time_ms <= at_ms)",
        )
        .violating()
        .on(Picture::Votes),
    PresetPoint::of("six-wrong", "quorum:3..4")
        .at(
            3440,
            "Two quorums of 3 among 6 need not overlap. So each side of the partition commits its \
             own request as number 1: split brain, with no traitor.",
        )
        .proved_by(
            "servers == 6 and byzantine == 0 and lost(reason = partition) and first(reached(name \
             = committed)).votes == 3 and count(executed(sequence = 1, time_ms <= at_ms)) == 6 \
             and violated(agreement).time_ms <= at_ms and report(\"replicas.0.executed.0.value\") \
             == \"c6#1\" and report(\"replicas.3.executed.0.value\") == \"c7#1\"",
        )
        .violating(),
    PresetPoint::of("all-forget", "none")
        .at(
            2380,
            "All replicas have lost their disks, so nobody remembers that m1 was number 1. They \
             give that number to m3, which violates agreement.",
        )
        .proved_by(
            "distinct(rolled_back(time_ms <= at_ms).node) == servers and count(executed(sequence \
             = 1, time_ms < 1200)) == servers and count(executed(sequence = 1, time_ms > 1200, \
             time_ms <= at_ms)) == servers and response(number = 3, time_ms > 1200, time_ms <= \
             at_ms) and violated(agreement).time_ms <= at_ms",
        )
        .violating(),
    PresetPoint::of("without-commit", "n"),
    PresetPoint::of("without-pre-prepare", "clients:1..4")
        .at(
            300,
            "With no PRE-PREPARE to order them, each replica numbers requests as they arrive. The \
             orders differ, so nothing commits until a view change.",
        )
        .proved_by(
            "actions == 0 and not sent(kind = pre-prepare) and count(sent(kind = prepare, time_ms \
             <= at_ms)) == 3 * 4 and count(reached(name = prepared, time_ms <= at_ms)) < 4 * 4 \
             and not reached(name = committed, round = 0) and reached(name = committed, round = \
             1)",
        ),
];
