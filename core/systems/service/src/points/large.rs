//! The points of the demos and of the presets with many requests.

use quorumscope_engine::declarations::point::{Picture, PresetPoint};

pub(super) const ALL: &[PresetPoint] = &[
    PresetPoint::of("scaling", "n"),
    PresetPoint::of("availability", "n"),
    PresetPoint::of("provider", "providers"),
    PresetPoint::of("delegation", "providers"),
    PresetPoint::of("one-slow-server", "policy")
        .at(
            3020,
            "Round robin gives slow server 3 an equal share. Its queue grows, and it works on \
             requests that have already timed out.",
        )
        .proved_by(
            "scenario(\"settings.policy\") == \"round-robin\" and near(count(delivered(kind = \
             dispatch, to = 3)), count(delivered(kind = dispatch, to = 1)), 1) and \
             count(delivered(kind = dispatch, to = 3, time_ms <= at_ms)) - count(rule(name = \
             worked, node = 3, time_ms <= at_ms)) > 20 and count(delivered(kind = dispatch, to = \
             1, time_ms <= at_ms)) - count(rule(name = worked, node = 1, time_ms <= at_ms)) < 2 \
             and failure(time_ms <= at_ms) and wasted > 20",
        ),
    PresetPoint::of("four-tills", "restart-the-crashed-node")
        .at(
            8500,
            "A partial failure: client 5 is tied to crashed server 1, so its requests fail. The \
             other clients notice nothing.",
        )
        .proved_by(
            "fault(name = crash) and crashes_of(1, 1) == 1 and count(failure(node = 5, time_ms <= \
             at_ms)) > 2 and count(failure(node = 5)) == failed and not sent(kind = request, from \
             = 5, to != 1)",
        ),
    PresetPoint::of("one-door", "attempts:1..3")
        .at(
            2050,
            "Server 2 misses its health checks, so the load balancer takes it out of rotation. \
             Retries go to other servers, and no request fails.",
        )
        .proved_by(
            "lost(kind = probe, to = 2) and rule(name = out, time_ms <= at_ms) and rule(name = \
             again, time_ms <= at_ms) and not sent(kind = dispatch, to = 2, time_ms > \
             first(rule(name = out)).time_ms) and failed == 0",
        ),
    PresetPoint::of("door-falls", "balancers:1..2")
        .at(
            5020,
            "Every server is up, yet no client can reach one. The only load balancer is a single \
             point of failure.",
        )
        .proved_by(
            "crashes_of(0, 0) == 1 and availability == 1 and not response(time_ms > 1750) and \
             failure(time_ms <= at_ms) and violated(no-single-point)",
        )
        .violating(),
    PresetPoint::of("two-doors", "balancers:1..2")
        .at(
            2362,
            "Load balancer 0 has crashed. Its clients time out once and fail over to load \
             balancer 1, so no request fails.",
        )
        .proved_by(
            "crashes_of(0, 0) == 1 and count(rule(name = other-door, time_ms <= at_ms)) == 2 and \
             distinct(rule(name = other-door).node) == retries and sent(kind = request, from = 6, \
             to = 1) and sent(kind = request, from = 8, to = 1) and failed == 0",
        )
        .sending("request"),
    PresetPoint::of("one-fast-machine", "rate_per_s:100..390")
        .at(
            26_425,
            "The fast server needs 2.5 ms per request. At 80 % utilization, queueing raises the \
             mean latency to about five times that.",
        )
        .proved_by(
            "scenario(\"cast.servers\") == 1 and scenario(\"workload.work_ms\") * 1000 / 4000 == \
             2.5 and 320 * 2.5 / 1000 == 0.8 and near(latency_mean_ms / 2.5, 5, 0.3)",
        )
        .on(Picture::Chart("latencies")),
    PresetPoint::of("four-machines-one-queue", "policy")
        .at(
            10_000,
            "With one shared queue, a request waits only while all four servers are busy. The \
             first to finish takes the next one.",
        )
        .proved_by(
            "scenario(\"settings.policy\") == \"central\" and count(delivered(kind = dispatch, \
             time_ms <= at_ms)) - count(rule(name = worked, time_ms <= at_ms)) == 4 and \
             scenario(\"cast.servers\") == 4 and count(delivered(kind = request, time_ms <= \
             at_ms)) > count(sent(kind = dispatch, time_ms <= at_ms)) and first(sent(kind = \
             dispatch, time_ms > at_ms)).to == first(sent(kind = result, time_ms > at_ms)).from",
        ),
    PresetPoint::of("four-queues", "policy")
        .at(
            9455,
            "Random dispatch ignores the queues: requests wait at servers 2 and 3, while servers \
             1 and 4 are idle.",
        )
        .proved_by(
            "scenario(\"settings.policy\") == \"random\" and count(delivered(to = 2, time_ms <= \
             at_ms)) - count(work(node = 2, time_ms <= at_ms)) > 1 and count(delivered(to = 3, \
             time_ms <= at_ms)) - count(work(node = 3, time_ms <= at_ms)) > 1 and \
             count(delivered(to = 1, time_ms <= at_ms)) - count(work(node = 1, time_ms <= at_ms)) \
             == 0 and count(delivered(to = 4, time_ms <= at_ms)) - count(work(node = 4, time_ms \
             <= at_ms)) == 0",
        ),
    PresetPoint::of("two-looks", "policy")
        .at(
            3000,
            "Each request joins the less loaded of two random servers. That one comparison keeps \
             all 40 queues short, even at 80 % utilization.",
        )
        .proved_by(
            "scenario(\"settings.policy\") == \"two-choices\" and scenario(\"cast.servers\") == \
             40 and 3200 * scenario(\"workload.work_ms\") / 1000 / scenario(\"cast.servers\") == \
             0.8 and in_system / scenario(\"cast.servers\") < 2 and latency_p99_ms < 80",
        )
        .on(Picture::Chart("queues")),
    PresetPoint::of("old-and-new", "policy")
        .at(
            7046,
            "Round robin gives fast and slow servers equal shares. The slow ones fall ever \
             further behind, while the fast ones are often idle.",
        )
        .proved_by(
            "scenario(\"settings.policy\") == \"round-robin\" and count(sent(to = 1)) == \
             count(sent(to = 4)) and count(delivered(to = 1, time_ms <= at_ms)) - count(work(node \
             = 1, time_ms <= at_ms)) == 0 and count(delivered(to = 2, time_ms <= at_ms)) - \
             count(work(node = 2, time_ms <= at_ms)) == 0 and count(delivered(to = 3, time_ms <= \
             at_ms)) - count(work(node = 3, time_ms <= at_ms)) > 100 and count(delivered(to = 4, \
             time_ms <= at_ms)) - count(work(node = 4, time_ms <= at_ms)) > 100",
        ),
    PresetPoint::of("by-speed", "policy")
        .at(
            7106,
            "Each request goes where its expected delay is shortest. The fast servers take most \
             of the load, so no queue keeps growing.",
        )
        .proved_by(
            "scenario(\"settings.policy\") == \"fastest\" and count(delivered(kind = dispatch, to \
             = 1)) + count(delivered(kind = dispatch, to = 2)) > 0.8 * asked and latency_p99_ms < \
             100",
        ),
    PresetPoint::of("more-makes-it-worse", "n:1..12")
        .at(
            11_522,
            "All-to-all state updates grow quadratically with the servers. At 8 servers they take \
             most of the capacity, and throughput is past its peak.",
        )
        .proved_by(
            "scenario(\"cast.servers\") == 8 and messages(share) == asked * \
             scenario(\"cast.servers\") * (scenario(\"cast.servers\") - 1) and messages(share) * \
             scenario(\"settings.share_ms\") > 3 * asked * 16 and answered_per_s < 1000 * 4 / (16 \
             + 4 * 3)",
        )
        .on(Picture::Chart("scaling")),
    PresetPoint::of("four-are-best", "n:1..12")
        .at(
            8962,
            "Throughput peaks at 4 servers. A fifth would cost more in all-to-all state updates \
             than it adds in capacity.",
        )
        .proved_by(
            "scenario(\"cast.servers\") == 4 and messages(share) == asked * \
             scenario(\"cast.servers\") * (scenario(\"cast.servers\") - 1) and answered_per_s > \
             1000 * 5 / (16 + 5 * 4) and answered_per_s > 1000 * 3 / (16 + 3 * 2)",
        )
        .on(Picture::Chart("scaling")),
    PresetPoint::of("retry-storm", "attempts:1..4")
        .at(
            12_000,
            "The slowdown ended at 4 s, but retries sustain the overload. The servers work flat \
             out on abandoned requests, and goodput stays at zero.",
        )
        .proved_by(
            "last(healed).time_ms == 4000 and retries > 2 * asked and not response(time_ms > \
             4000) and count(rule(name = worked, time_ms > 4000, time_ms <= at_ms)) > 0.99 * 0.4 \
             * (at_ms - 4000) and violated(recovery)",
        )
        .violating()
        .on(Picture::Chart("rates")),
    PresetPoint::of("one-attempt", "attempts:1..4")
        .at(
            12_000,
            "Without retries, timeouts add no load. After the slowdown, spare capacity drains the \
             backlog, and goodput is back within 2 s.",
        )
        .proved_by(
            "retries == 0 and failed > 0 and last(failure).time_ms - last(healed).time_ms < 2000 \
             and holds(recovery)",
        )
        .on(Picture::Chart("rates")),
    PresetPoint::of("exponential-backoff", "backoff_ms:0..2000")
        .at(
            12_000,
            "After a timeout, clients back off for 2 s. The slowdown ends meanwhile, and each \
             late response arrives before its retry is due.",
        )
        .proved_by(
            "scenario(\"settings.backoff_ms\") == 2000 and response(latency_ms > 100) and \
             max(response.latency_ms) < 100 + 2000 and retries == 0 and failed == 0",
        )
        .on(Picture::Chart("rates")),
    PresetPoint::of("short-queue", "queue:1..40")
        .at(
            12_000,
            "While the servers are slow, their bounded queues reject the excess. Little backlog \
             builds up, so goodput returns as soon as they recover.",
        )
        .proved_by(
            "scenario(\"settings.queue\") == 8 and count(rule(name = busy)) > 1000 and \
             last(failure).time_ms <= last(healed).time_ms and response(time_ms > 4000, time_ms < \
             4200)",
        )
        .on(Picture::Chart("rates")),
    PresetPoint::of("retry-budget", "budget_per_mille:0..100")
        .at(
            12_000,
            "A retry budget of 10 % caps the extra load. So after the slowdown the backlog \
             drains, and goodput returns.",
        )
        .proved_by(
            "scenario(\"settings.budget_per_mille\") == 100 and scenario(\"cast.servers\") == 4 \
             and retries > 0 and retries <= 0.1 * asked and last(failure).time_ms < 7000 and \
             holds(recovery)",
        )
        .on(Picture::Chart("rates")),
    PresetPoint::of("rush-hour", "boot_ms:0..6000")
        .at(
            25_000,
            "The load spikes at 10 s, but new servers take 3 s to boot. Autoscaling lags behind, \
             so latency climbs until they are ready.",
        )
        .proved_by(
            "scenario(\"script.0.at_ms\") == 10000 and scenario(\"settings.boot_ms\") == 3000 and \
             first(rule(name = ready)).time_ms > first(rule(name = grow)).time_ms + 3000 and \
             max(response(time_ms < 10000).latency_ms) < 50 and near(largest(response, \
             latency_ms).time_ms, first(rule(name = ready)).time_ms, 1000) and \
             max(response.latency_ms) > 500 and max(response(time_ms > 16000, time_ms <= \
             at_ms).latency_ms) < 50",
        )
        .on(Picture::Chart("latency-over-time")),
    PresetPoint::of("slowest-of-a-hundred", "n:1..100")
        .at(
            24_979,
            "Only 1 % of replies are slow, but a request waits for all 100 servers. So most \
             requests are slow.",
        )
        .proved_by(
            "scenario(\"cast.servers\") == 100 and scenario(\"workload.slow_per_mille\") == 10 \
             and messages(dispatch) == 100 * asked and latency_p50_ms > 100",
        )
        .on(Picture::Chart("latencies")),
    PresetPoint::of("hedged", "n:1..100")
        .at(
            24_978,
            "With hedging, a second server is asked after 10 ms. Only 3 % of requests remain \
             slow.",
        )
        .proved_by(
            "scenario(\"settings.hedge_ms\") == 10 and near(hedges / (scenario(\"cast.servers\") \
             * asked), 0.01, 0.002) and count(response(latency_ms >= 100)) / asked == 0.03",
        )
        .on(Picture::Chart("latencies"))
        .beside("slowest-of-a-hundred"),
    PresetPoint::of("not-my-machine", "providers:1..2")
        .at(
            3000,
            "All servers are healthy, yet requests fail: each needs the crashed provider. A \
             service is at most as available as what it depends on.",
        )
        .proved_by(
            "crashes_of(5, 5) == 1 and first(fault(name = crash)).time_ms < at_ms and \
             first(fault(name = restart)).time_ms > at_ms and availability == 1 and rule(name = \
             no-provider, time_ms <= at_ms) and not response(time_ms > 2100, time_ms <= at_ms)",
        ),
    PresetPoint::of("with-a-default", "fallback")
        .at(
            3000,
            "With the provider down, the servers send a fallback instead of failing. But each \
             request first waits out the 200 ms timeout.",
        )
        .proved_by(
            "crashes_of(5, 5) == 1 and first(fault(name = crash)).time_ms < at_ms and \
             first(fault(name = restart)).time_ms > at_ms and rule(name = fall-back, time_ms <= \
             at_ms) and failed == 0 and degraded > 0 and min(failure.latency_ms) > 200 and \
             scenario(\"settings.call_timeout_ms\") == 200",
        ),
    PresetPoint::of("with-a-breaker", "breaker:0..10")
        .at(
            3500,
            "After 5 timeouts in a row, each server's circuit breaker opens. It stops calling the \
             crashed provider and sends the fallback at once.",
        )
        .proved_by(
            "crashes_of(5, 5) == 1 and first(fault(name = crash)).time_ms < at_ms and \
             first(fault(name = restart)).time_ms > at_ms and scenario(\"settings.breaker\") == 5 \
             and distinct(rule(name = open, time_ms <= at_ms).node) == scenario(\"cast.servers\") \
             and not sent(kind = call, time_ms > 2800, time_ms <= at_ms) and last(failure(time_ms \
             <= at_ms)).latency_ms < 20 and failed == 0",
        ),
    PresetPoint::of("second-provider", "providers:1..2")
        .at(
            2690,
            "When a call to provider 5 times out, the server fails over to provider 6. The \
             response is late, but no request fails.",
        )
        .proved_by(
            "crashes_of(5, 5) == 1 and first(fault(name = crash)).time_ms < at_ms and \
             first(fault(name = restart)).time_ms > at_ms and lost(kind = call, to = 5, time_ms \
             <= at_ms) and sent(kind = call, to = 6, time_ms <= at_ms) and last(response(time_ms \
             <= at_ms)).latency_ms > 200 and failed + degraded == 0",
        )
        .sending("call"),
    PresetPoint::of("always-broken", "attempts:1..6")
        .at(
            60_000,
            "With 30 machines, there is hardly a moment when all are up. Health checks and \
             retries route around the crashes, so no request fails.",
        )
        .proved_by(
            "servers == 30 and uptime(30, 0, 29) < 0.15 and rule(name = out) and retries > 0 and \
             failed == 0",
        )
        .on(Picture::Chart("uptime")),
    PresetPoint::of("often-and-short", "wear.mttr:2..200")
        .at(
            60_000,
            "Quick repairs give 99.9 % availability. But with 34 crashes in a minute, reliability \
             is low.",
        )
        .proved_by("crashes == 34 and end_ms == 60000 and near(availability, 0.999, 0.0005)")
        .on(Picture::Chart("uptime")),
    PresetPoint::of("seldom-and-long", "none")
        .at(
            60_000,
            "Rare, long outages give 99.9 % availability in the long run, and most minutes have \
             no crash.",
        )
        .proved_by(
            "scenario(\"script.0.mttf_ms\") == 200000 and near(200000 / (200000 + \
             scenario(\"script.0.mttr_ms\")), 0.999, 0.0001) and crashes == 0 and end_ms == 60000",
        )
        .on(Picture::Chart("uptime"))
        .beside("often-and-short"),
];
