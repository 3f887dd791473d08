//! The point of each preset, in the order of the presets.

use quorumscope_engine::declarations::point::{Picture, PresetPoint};

pub(crate) const ALL: &[PresetPoint] = &[
    PresetPoint::of("caching", "n"),
    PresetPoint::of("hit-miss-stale", "ttl_ms:100..2000")
        .at(
            475,
            "A hit is fast because it skips the origin. So after a write, Oregon and Frankfurt \
             keep reading the old x until its TTL expires.",
        )
        .proved_by(
            "scenario(\"settings.ttl_ms\") == 800 and rule(name = change, time_ms <= at_ms) and \
             first(violated(fresh)).time_ms <= at_ms and last(response(node = 4, key = 0, time_ms \
             <= at_ms)).result == \"0001000000000000\" and last(response(node = 5, key = 0, \
             time_ms <= at_ms)).result == \"0001000000000000\" and min(response.latency_ms) == 40 \
             and holds(bounded-stale)",
        )
        .violating(),
    PresetPoint::of("around-the-world", "ttl_ms:100..10000")
        .at(
            9820,
            "Only a site's first GET for a key misses and travels to the origin. As the edge \
             caches warm up, nearly all GETs become local hits of 1 ms.",
        )
        .proved_by(
            "scenario(\"cast.edges\") == 8 and hit > 0.75 and latency_p50_ms == 1 and \
             messages(fetch) <= 8 * scenario(\"workload.keys\") and distinct(response(latency_ms \
             = 1).node) == 8 and count(response(time_ms > 8000, latency_ms = 1)) > 0.9 * \
             count(response(time_ms > 8000))",
        )
        .on(Picture::Chart("shares")),
    PresetPoint::of("without-edges", "n:0..8")
        .at(
            4000,
            "Without a CDN, every GET travels to the origin in Virginia. Distance sets the \
             latency: 1 ms next door, 198 ms from Sydney.",
        )
        .proved_by(
            "scenario(\"cast.edges\") == 0 and miss == 1 and max(response(node = 1).latency_ms) \
             == 1 and min(response(node = 8).latency_ms) == 198",
        )
        .on(Picture::Chart("map")),
    PresetPoint::of("popular-few", "zipf_per_mille:0..2")
        .at(
            24_000,
            "A few keys get many of the requests, and LRU keeps them. So a cache with room for 10 \
             % of the keys serves 38 % of the GETs.",
        )
        .proved_by(
            "scenario(\"settings.capacity\") / scenario(\"workload.keys\") == 0.1 and near(hit, \
             0.38, 0.005) and count(response(key < 10)) > 0.15 * asked",
        )
        .on(Picture::Chart("shares")),
    PresetPoint::of("all-keys-alike", "zipf_per_mille:0..2")
        .at(
            24_000,
            "If all keys are equally popular, LRU has nothing to exploit. A cache with room for \
             10 % of the keys serves only 10 % of the GETs.",
        )
        .proved_by(
            "scenario(\"workload.zipf_per_mille\") == 0 and scenario(\"settings.capacity\") / \
             scenario(\"workload.keys\") == 0.1 and near(hit, 0.1, 0.005)",
        )
        .on(Picture::Chart("shares")),
    PresetPoint::of("yesterdays-news", "coherence")
        .at(
            2260,
            "Without invalidation, the caches never hear of a write. They serve the overwritten \
             values for the rest of their 10 s TTL.",
        )
        .proved_by(
            "messages(invalidate) == 0 and rule(name = change, time_ms <= at_ms) and not \
             rule(name = miss, node = 1, time_ms > at_ms, time_ms < 10000) and rule(name = miss, \
             node = 1, time_ms > 10000) and violated(fresh) and holds(bounded-stale)",
        )
        .violating()
        .sending("object"),
    PresetPoint::of("told-of-changes", "coherence")
        .at(
            3180,
            "On a write to y, the origin sends an invalidation to each cache that holds it. They \
             drop the entry, so their next GET fetches the new value.",
        )
        .proved_by(
            "scenario(\"settings.coherence\") == \"invalidate\" and count(sent(kind = invalidate, \
             time_ms = last(rule(name = change, time_ms <= at_ms)).time_ms)) == 3 and \
             distinct(rule(name = miss, time_ms > at_ms).node) == 3 and stale == 0 and \
             first(response(read = false, time_ms > at_ms)).key == 1 and distinct(rule(name = \
             forget, time_ms > at_ms, time_ms < at_ms + 30).node) == 3",
        )
        .sending("invalidate"),
    PresetPoint::of("lost-invalidation", "coherence")
        .at(
            12_000,
            "The invalidation for cache 1 was lost, and no TTL limits its entry. It serves the \
             old x forever, while the others have the new one.",
        )
        .proved_by(
            "scenario(\"settings.coherence\") == \"invalidate\" and lost(kind = invalidate, to = \
             1) and report(\"edges.0.state.entries.0.version\") == 0 and \
             report(\"edges.1.state.entries.0.version\") == 1 and \
             report(\"edges.2.state.entries.0.version\") == 1 and last(delivered(kind = \
             fetched)).time_ms < at_ms and violated(converges)",
        )
        .violating(),
    PresetPoint::of("a-lease-runs-out", "lease_ms:500..6000")
        .at(
            2800,
            "Cache 1 missed the invalidation, so the origin delays the PUT ack until that lease \
             expires. The writer waits, but no read is stale.",
        )
        .proved_by(
            "lost(kind = invalidate, to = 1) and rule(name = wait, time_ms <= at_ms) and \
             first(sent(kind = stored)).time_ms > at_ms and first(sent(kind = stored)).time_ms == \
             first(sent(kind = fetched, to = 1)).time_ms + scenario(\"settings.lease_ms\") and \
             stale == 0",
        ),
    PresetPoint::of("overtaken-answer", "broken")
        .at(
            390,
            "The invalidation overtakes the origin's slow reply. Cache 1 forwards that reply but \
             must not store it: no second invalidation would come.",
        )
        .proved_by(
            "first(sent(kind = fetched)).time_ms < first(sent(kind = invalidate)).time_ms and \
             first(delivered(kind = invalidate)).time_ms < first(delivered(kind = \
             fetched)).time_ms and rule(name = overtaken, node = 1, time_ms <= at_ms) and \
             rule(name = miss, node = 1, time_ms > at_ms) and scenario(\"settings.coherence\") == \
             \"invalidate\" and messages(invalidate) == 1",
        )
        .on(Picture::Diagram),
    PresetPoint::of("slow-clock-at-the-edge", "ttl_ms:500..4000")
        .at(
            2830,
            "Cache 1's clock runs at half speed, so its 2 s TTL lasts 4 s. The others have \
             refetched, while it serves values beyond the staleness bound.",
        )
        .proved_by(
            "scenario(\"script.0.ppm\") == -500000 and near(nth(rule(name = miss, node = 1), \
             3).time_ms, 4000, 250) and rule(name = miss, node = 2, time_ms > 2000, time_ms <= \
             at_ms) and rule(name = miss, node = 3, time_ms > 2000, time_ms <= at_ms) and \
             first(violated(bounded-stale)).time_ms <= at_ms and \
             first(violated(bounded-stale)).node == 1",
        )
        .violating(),
    PresetPoint::of("thundering-herd", "coalesce")
        .at(
            125,
            "A popular key is not in the cache. Until the first reply returns, every GET misses \
             and sends its own fetch: a thundering herd hits the origin.",
        )
        .proved_by(
            "count(sent(kind = fetch, time_ms <= at_ms)) >= 10 and count(sent(kind = fetch, \
             time_ms <= at_ms)) == count(rule(name = miss, time_ms <= at_ms)) and not rule(name = \
             hit, time_ms <= at_ms) and scenario(\"workload.keys\") == 1 and violated(one-fetch)",
        )
        .violating()
        .sending("fetch"),
    PresetPoint::of("one-line", "coalesce")
        .at(
            128,
            "A popular key is not in the cache, but only the first miss goes to the origin. The \
             other GETs wait at the cache and share its reply.",
        )
        .proved_by(
            "count(sent(kind = fetch, time_ms <= at_ms)) == 1 and count(rule(name = join, time_ms \
             <= at_ms)) > 5 and holds(one-fetch)",
        )
        .sending("fetched"),
    PresetPoint::of(
        "stale-while-revalidate",
        "stale_while_revalidate_ms:0..60000",
    )
    .at(
        1530,
        "The cache serves its expired entry at once and refreshes it in the background. \
             Nobody waits for the slow origin, but the reads are stale.",
    )
    .proved_by(
        "count(rule(name = revalidate, time_ms <= at_ms)) == 1 and last(sent(kind = \
             fetch)).time_ms < at_ms and last(delivered(kind = fetched)).time_ms > at_ms and \
             max(response(read = true, time_ms > 1500).latency_ms) == 40 and \
             count(violated(fresh)) == 2",
    )
    .violating(),
    PresetPoint::of("tokyo-goes-dark", "none")
        .at(
            21_050,
            "The Tokyo cache lost its entries in a crash. Back in service, it is cold: it must \
             fetch every key again, which loads the origin.",
        )
        .proved_by(
            "crashes_of(3, 3) == 1 and count(rule(name = miss, node = 3, time_ms > 18000, time_ms \
             <= at_ms)) > 1 and not rule(name = hit, node = 3, time_ms > 18000, time_ms <= at_ms) \
             and count(sent(kind = fetch, time_ms > 21000, time_ms < 23000)) > 2 * \
             count(sent(kind = fetch, time_ms > 18000, time_ms < 20000))",
        )
        .about(&[0, 3, 6, 9])
        .sending("fetch"),
    PresetPoint::of("old-is-better-than-none", "stale_if_error_ms:0..60000")
        .at(
            4750,
            "Cache 1 cannot reach the origin, so after each timeout it serves its expired entry. \
             It stays available, at the price of stale reads.",
        )
        .proved_by(
            "lost(kind = fetch, from = 1) and rule(name = old-copy, node = 1, time_ms <= at_ms) \
             and count(rule(name = old-copy, node = 1)) > 10 and failed == 0 and \
             first(response(node = 4, time_ms > at_ms)).key == 0 and rule(name = change, time_ms \
             > 3000, time_ms < at_ms) and report(\"edges.0.state.entries.0.version\") < \
             report(\"edges.1.state.entries.0.version\")",
        )
        .about(&[0, 1, 4]),
    PresetPoint::of("no-answer-without-origin", "stale_if_error_ms:0..60000")
        .at(
            8550,
            "The caches hide the origin's crash only until their entries expire. Without \
             stale-if-error, every GET then fails.",
        )
        .proved_by(
            "crashes_of(0, 0) == 1 and rule(name = hit, time_ms > 4000) and not response(time_ms \
             > 3000 + 2000) and distinct(failure(time_ms <= at_ms).node) == 3 and not rule(name = \
             old-copy)",
        ),
    PresetPoint::of("one-cache-less", "routing")
        .at(
            10_000,
            "One of five caches crashes, and key mod 5 becomes key mod 4. Most keys move to a \
             cache that lacks them, so the hit ratio collapses.",
        )
        .proved_by(
            "scenario(\"settings.routing\") == \"mod\" and scenario(\"cast.edges\") == 5 and down \
             == 1 and count(rule(name = miss, time_ms > 7000)) > 0.6 * 1000 and count(rule(name = \
             hit, time_ms > 7000, time_ms <= 7500)) < 0.5 * count(delivered(kind = get, time_ms > \
             7000, time_ms <= 7500))",
        )
        .on(Picture::Chart("shares")),
    PresetPoint::of("one-cache-less-on-a-ring", "routing")
        .at(
            10_000,
            "One of five caches crashes. On a hash ring only its own keys move, about a fifth of \
             all, so most GETs still hit.",
        )
        .proved_by(
            "scenario(\"settings.routing\") == \"ring\" and scenario(\"cast.edges\") == 5 and \
             down == 1 and near(count(rule(name = miss, time_ms > 7000)) / 1000, 0.2, 0.05) and \
             count(rule(name = hit, time_ms > 7000, time_ms <= 7500)) > 0.6 * \
             count(delivered(kind = get, time_ms > 7000, time_ms <= 7500))",
        )
        .on(Picture::Chart("shares")),
    PresetPoint::of("three-entries", "capacity:1..8")
        .at(
            1370,
            "The cache is full with x, y and z. So the arriving k4 will evict z, the least \
             recently used entry, while popular x stays.",
        )
        .proved_by(
            "scenario(\"settings.capacity\") == 3 and first(response(time_ms > at_ms)).key == 4 \
             and last(response(key = 2, time_ms <= at_ms)).time_ms < min(last(response(key = 0, \
             time_ms <= at_ms)).time_ms, last(response(key = 1, time_ms <= at_ms)).time_ms) and \
             first(response(key = 2, time_ms > at_ms)).latency_ms > 40 and first(response(key = \
             0, time_ms > at_ms)).latency_ms == 40 and count(response(key = 0)) > 0.4 * asked",
        ),
    PresetPoint::of("ring-of-three", "routing")
        .at(
            4000,
            "With consistent hashing, only the two keys of crashed cache 2 move. The other ten \
             stay where they are cached.",
        )
        .proved_by(
            "scenario(\"settings.routing\") == \"ring\" and crashes_of(2, 2) == 1 and \
             count(rule(name = miss, node = 2)) == 2 and count(rule(name = miss, time_ms > 2000)) \
             == 2 and messages(fetch) == 12 + 2",
        )
        .on(Picture::Chart("ring")),
    PresetPoint::of("herd-of-three", "coalesce")
        .at(
            497,
            "The entry has expired, and three GETs miss before the origin can reply. Each sends \
             its own fetch for the same key.",
        )
        .proved_by(
            "count(rule(name = miss, time_ms > 400, time_ms <= at_ms)) == 3 and count(sent(kind = \
             fetch, time_ms > 400, time_ms <= at_ms)) == 3 and not delivered(kind = fetched, \
             time_ms > 400, time_ms <= at_ms) and scenario(\"workload.keys\") == 1",
        )
        .violating(),
    PresetPoint::of("three-coalesced", "coalesce")
        .at(
            525,
            "Three GETs miss, but only the first goes to the origin. The other two wait at the \
             cache, and one reply serves all three.",
        )
        .proved_by(
            "count(sent(kind = fetch, time_ms > 400)) == 1 and count(rule(name = join, time_ms <= \
             at_ms)) == 2 and count(sent(kind = object, time_ms = last(delivered(kind = \
             fetched)).time_ms)) == 3",
        ),
];
