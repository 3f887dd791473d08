//! The points of the presets that are small enough to follow each request.

use quorumscope_engine::declarations::point::{Picture, PresetPoint};

pub(super) const ALL: &[PresetPoint] = &[
    PresetPoint::of("one-request", "latency:40..200").on(Picture::Diagram),
    PresetPoint::of("pick-a-machine", "balancers:0..1"),
    PresetPoint::of("one-image", "balancers:0..1").on(Picture::Chart("layers")),
    PresetPoint::of("network-outage", "partition.duration:500..4000"),
    PresetPoint::of("often-or-seldom", "wear.mttr:50..1400"),
    PresetPoint::of("single-queue", "rate_per_s:1..12")
        .at(
            6690,
            "The server can handle 10 requests per second and gets 8 on average. A queue still \
             forms, because random arrivals come in bursts.",
        )
        .proved_by(
            "scenario(\"cast.servers\") == 1 and 1000 / scenario(\"workload.work_ms\") == 10 and \
             scenario(\"workload.rate_per_s\") == 8 and scenario(\"workload.arrivals\") == \
             \"poisson\" and count(delivered(kind = dispatch, to = 1, time_ms <= at_ms)) - \
             count(rule(name = worked, node = 1, time_ms <= at_ms)) > 3",
        ),
    PresetPoint::of("three-cores", "cores:1..4")
        .at(
            1019,
            "Vertical scaling: one core handles 10 requests per second, and 24 arrive. With three \
             cores, no request has to wait.",
        )
        .proved_by(
            "scenario(\"settings.cores\") == 3 and 1000 / scenario(\"workload.work_ms\") == 10 \
             and count(delivered(kind = dispatch, to = 1, time_ms <= at_ms)) - count(rule(name = \
             worked, node = 1, time_ms <= at_ms)) == 3 and max(response.latency_ms) == 100 + 4 * \
             5",
        ),
    PresetPoint::of("three-servers", "n:1..4")
        .at(
            1019,
            "Horizontal scaling: one server handles 10 requests per second, and 24 arrive. With \
             three servers in turn, no request has to wait.",
        )
        .proved_by(
            "scenario(\"cast.servers\") == 3 and 1000 / scenario(\"workload.work_ms\") == 10 and \
             count(delivered(kind = dispatch, to = 1, time_ms <= at_ms)) - count(rule(name = \
             worked, node = 1, time_ms <= at_ms)) == 1 and count(delivered(kind = dispatch, to = \
             2, time_ms <= at_ms)) - count(rule(name = worked, node = 2, time_ms <= at_ms)) == 1 \
             and count(delivered(kind = dispatch, to = 3, time_ms <= at_ms)) - count(rule(name = \
             worked, node = 3, time_ms <= at_ms)) == 1 and max(response.latency_ms) == 100 + 4 * \
             5",
        ),
    PresetPoint::of("two-choices", "policy")
        .at(
            1575,
            "The load balancer samples two servers at random and picks the less loaded. That \
             evens out the load without checking all four.",
        )
        .proved_by(
            "scenario(\"settings.policy\") == \"two-choices\" and min(count(delivered(to = 1, \
             time_ms <= at_ms)) - count(work(node = 1, time_ms <= at_ms)), count(delivered(to = \
             2, time_ms <= at_ms)) - count(work(node = 2, time_ms <= at_ms)), count(delivered(to \
             = 3, time_ms <= at_ms)) - count(work(node = 3, time_ms <= at_ms)), \
             count(delivered(to = 4, time_ms <= at_ms)) - count(work(node = 4, time_ms <= \
             at_ms))) == 1 and max(response.latency_ms) < 300",
        ),
    PresetPoint::of("coordination-cost", "share_ms:0..10")
        .at(
            2802,
            "Each request makes every server update every other. That work grows faster than \
             capacity, so throughput peaks at three servers.",
        )
        .proved_by(
            "scenario(\"cast.servers\") == 3 and messages(share) == asked * \
             scenario(\"cast.servers\") * (scenario(\"cast.servers\") - 1) and answered_per_s > \
             1000 * 4 / (40 + 5 * 4 * 3) and answered_per_s > 1000 * 2 / (40 + 5 * 2)",
        )
        .on(Picture::Chart("scaling")),
    PresetPoint::of("scale-to-three", "boot_ms:0..3000")
        .at(
            3750,
            "The load has quadrupled, so autoscaling starts two more servers. Until they have \
             booted, the queue at server 1 keeps growing.",
        )
        .proved_by(
            "scenario(\"script.0.per_mille\") == 4000 and count(sent(kind = start, time_ms <= \
             at_ms)) == 2 and not rule(name = ready, time_ms <= at_ms) and count(delivered(kind = \
             dispatch, to = 1, time_ms <= at_ms)) - count(rule(name = worked, node = 1, time_ms \
             <= at_ms)) > 10",
        ),
    PresetPoint::of("one-server-storm", "attempts:1..3")
        .at(
            5005,
            "The server is at full speed again, but retries triple its load. So every attempt \
             times out, and the retries go on: a metastable failure.",
        )
        .proved_by(
            "scenario(\"cast.servers\") == 1 and healed(time_ms <= at_ms) and \
             near(count(sent(kind = request, time_ms > 4000, time_ms <= 5000)) / 20, 3, 0.1) and \
             not response(time_ms > 2000) and violated(recovery)",
        )
        .violating(),
    PresetPoint::of("one-server-shedding", "queue:1..20")
        .at(
            1675,
            "Load shedding: the slow server queues one request and rejects the rest. No backlog \
             builds up, so failures end with the slowdown.",
        )
        .proved_by(
            "scenario(\"settings.queue\") == 1 and rule(name = busy, time_ms <= at_ms) and \
             first(healed).time_ms > at_ms and last(failure).time_ms < first(healed).time_ms + 50",
        ),
    PresetPoint::of("one-client-budget", "budget_per_mille:0..100")
        .at(
            6000,
            "The client may retry only one request in ten. Some requests fail, but the server can \
             drain its queue, and goodput returns.",
        )
        .proved_by(
            "scenario(\"cast.servers\") == 1 and scenario(\"settings.budget_per_mille\") == 100 \
             and retries > 0 and retries <= asked / 10 and last(failure).time_ms < 3000 and \
             holds(recovery)",
        )
        .on(Picture::Chart("rates")),
    PresetPoint::of("one-request-backoff", "backoff_ms:0..200")
        .at(
            1050,
            "The wait before a retry doubles: 100, 200, then 400 ms. So four attempts outlast the \
             outage, and the last one succeeds.",
        )
        .proved_by(
            "nth(sent(kind = request), 2).time_ms - nth(sent(kind = request), 1).time_ms == 100 + \
             100 and nth(sent(kind = request), 3).time_ms - nth(sent(kind = request), 2).time_ms \
             == 100 + 200 and nth(sent(kind = request), 4).time_ms - nth(sent(kind = request), \
             3).time_ms == 100 + 400 and messages(request) == 4 and answered == 1",
        )
        .on(Picture::Diagram),
    PresetPoint::of("slowest-of-four", "wait_for:1..4")
        .at(
            1200,
            "Three servers have long since replied, but the request needs all four. A fan-out is \
             as slow as its slowest server.",
        )
        .proved_by(
            "scenario(\"settings.policy\") == \"fan-out\" and count(delivered(to = 3, time_ms <= \
             at_ms)) - count(work(node = 3, time_ms <= at_ms)) == 1 and count(delivered(kind = \
             dispatch, time_ms <= at_ms)) - count(rule(name = worked, time_ms <= at_ms)) == 1 and \
             messages(dispatch) == 4 * asked and first(response(time_ms > at_ms)).latency_ms > \
             300",
        ),
    PresetPoint::of("one-hedged-request", "hedge_ms:0..250")
        .at(
            100,
            "Server 1 has not replied after 50 ms, so the load balancer also asks server 2. The \
             first result wins, at the cost of duplicate work.",
        )
        .proved_by(
            "first(rule(name = hedge)).time_ms - first(sent(kind = dispatch, to = 1)).time_ms == \
             50 and first(delivered(kind = result)).from == 2 and response(time_ms <= at_ms) and \
             count(rule(name = worked)) == 2",
        )
        .on(Picture::Diagram),
    PresetPoint::of("two-unreliable-servers", "attempts:1..3")
        .at(
            20_000,
            "Both servers crash repeatedly, but here never at the same time. A retry reaches the \
             other one, so no request fails.",
        )
        .proved_by(
            "scenario(\"cast.servers\") == 2 and crashes_of(1, 1) > 1 and crashes_of(2, 2) > 1 \
             and uptime(1, 1, 2) == 1 and retries > 0 and failed == 0",
        )
        .on(Picture::Chart("uptime")),
    PresetPoint::of("rpc-lost-request", "attempts:1..3")
        .at(
            150,
            "The request is lost, so the call is never executed. The client just gets no reply.",
        )
        .proved_by(
            "lost(kind = request) and count(rule(name = worked)) == 0 and failure(time_ms <= \
             at_ms) and not delivered(to = 1)",
        )
        .on(Picture::Diagram),
    PresetPoint::of("rpc-lost-reply", "attempts:1..3")
        .at(
            150,
            "The call is executed, but its reply is lost. The client cannot tell whether it ran.",
        )
        .proved_by(
            "lost(kind = answer) and count(rule(name = worked)) == 1 and \
             report(\"servers.0.state.balance\") == 10 and failure(time_ms <= at_ms) and not \
             delivered(to = 1)",
        )
        .on(Picture::Diagram)
        .beside("rpc-lost-request"),
    PresetPoint::of("rpc-server-crash", "attempts:1..3")
        .at(
            150,
            "The request arrives, but the server crashes before it finishes. No reply reaches the \
             client, just as if a message were lost.",
        )
        .proved_by(
            "first(delivered(kind = request)).time_ms < first(fault(name = crash)).time_ms and \
             count(rule(name = worked)) == 0 and failure(time_ms <= at_ms) and not delivered(to = \
             1)",
        )
        .on(Picture::Diagram),
    PresetPoint::of("rpc-at-least-once", "duplicate_table")
        .at(
            215,
            "The reply was lost, so the client retried. With at-least-once semantics, add(10) \
             runs twice, and the balance is 20.",
        )
        .proved_by(
            "lost(kind = answer) and retries == 1 and scenario(\"settings.duplicate_table\") == \
             \"none\" and count(rule(name = worked, time_ms <= at_ms)) == 2 and \
             report(\"servers.0.state.balance\") == 2 * 10 and violated",
        )
        .violating(),
    PresetPoint::of("rpc-idempotent", "procedure")
        .at(
            215,
            "The retry executes set(10) a second time, but the balance stays 10. An idempotent \
             procedure is safe to retry.",
        )
        .proved_by(
            "lost(kind = answer) and retries == 1 and scenario(\"settings.procedure\") == \"set\" \
             and count(rule(name = worked, time_ms <= at_ms)) == 2 and \
             report(\"servers.0.state.balance\") == 10",
        ),
    PresetPoint::of("rpc-at-most-once", "duplicate_table")
        .at(
            195,
            "The server finds the retry in its duplicate table and only resends the reply. So \
             add(10) is executed at most once.",
        )
        .proved_by(
            "lost(kind = answer) and retries == 1 and rule(name = resend-reply, time_ms <= at_ms) \
             and count(rule(name = worked)) == 1 and report(\"servers.0.state.balance\") == 10",
        ),
    PresetPoint::of("rpc-table-lost", "duplicate_table")
        .at(
            215,
            "The crash erased the duplicate table, but not the balance. The retry looks like a \
             new call, so add(10) runs twice.",
        )
        .proved_by(
            "lost(kind = answer) and retries == 1 and scenario(\"settings.duplicate_table\") == \
             \"memory\" and crashes == 1 and not rule(name = resend-reply) and count(rule(name = \
             worked, time_ms <= at_ms)) == 2 and report(\"servers.0.state.balance\") == 2 * 10 \
             and violated",
        )
        .violating(),
    PresetPoint::of("rpc-table-on-disk", "duplicate_table")
        .at(
            195,
            "The duplicate table is on disk, so it survives the crash. The server recognizes the \
             retry, and the balance stays 10.",
        )
        .proved_by(
            "lost(kind = answer) and retries == 1 and scenario(\"settings.duplicate_table\") == \
             \"disk\" and crashes == 1 and rule(name = resend-reply, time_ms > first(fault(name = \
             restart)).time_ms, time_ms <= at_ms) and report(\"servers.0.state.balance\") == 10",
        ),
];
