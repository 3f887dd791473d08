//! Chapter on latency and caching.

use super::{Chapter, PLAIN, Step, Task};
use crate::course::Run::{Named, Written};
use crate::course::finding as find;
use crate::engine::world::World;

/// The chapter.
pub const CHAPTER: Chapter = Chapter {
    name: "near-the-user",
    title: "Near the user",
    minutes: 20,
    covers: &[
        "reduced latency",
        "site: the location of a processor",
        "cache data close to where it is needed",
    ],
    story: "Light needs time. Seven sites around the world, then a copy around the corner.",
    steps: &[
        Step {
            runs: &[Written(WITHOUT_SYDNEY), Named("round-the-world")],
            asks: "Client and leader are in Virginia, six others around the world. Sydney, the \
                   farthest, is off. The answer takes",
            why: "Five of seven votes are needed. Sydney's never was among the first five.",
            task: Task::Predict {
                answers: [
                    (
                        "less: nobody waits for Sydney now",
                        "the slowest is waited for",
                    ),
                    ("longer: fewer share the work", "work is shared among them"),
                    ("exactly as long", ""),
                ],
                right: |runs| find::closest(longer(runs), [0.7, 1.3, 1.0]),
                decides: |runs| find::answer(runs[0], 1),
            },
            shows: |runs| find::waited(runs, &["This way", "as it was"]),
            ..PLAIN
        },
        Step {
            runs: &[Written(WITHOUT_IRELAND), Named("round-the-world")],
            asks: "Ireland, one of the near ones, is off instead. The answer takes",
            why: "Now the fifth vote comes from farther away.",
            task: Task::Predict {
                answers: [
                    ("about a third longer", ""),
                    ("exactly as long", "one backup is as good as another"),
                    ("seconds longer: a timeout", "every death is noticed"),
                ],
                right: |runs| find::closest(longer(runs), [1.33, 1.0, 10.0]),
                decides: |runs| find::answer(runs[0], 1),
            },
            shows: |runs| find::waited(runs, &["This way", "as it was"]),
            ..PLAIN
        },
        Step {
            runs: &[Written(FROM_SYDNEY), Named("round-the-world")],
            asks: "The client moves to Sydney, the leader stays in Virginia. The answer takes",
            why: "Its request and its answers travel once each. The votes in between are the same.",
            task: Task::Predict {
                answers: [
                    ("three times as long", "every phase pays the client's way"),
                    (
                        "as long as before: the votes are the same",
                        "the client's way costs nothing",
                    ),
                    ("150 ms more: about 400 ms", ""),
                ],
                right: |runs| find::closest(longer(runs), [3.0, 1.0, 1.6]),
                decides: |runs| find::answer(runs[0], 1),
            },
            shows: |runs| find::waited(runs, &["This way", "as it was"]),
            ..PLAIN
        },
        Step {
            runs: &[Written(
                r#"{"latency": {"model": "constant", "ms": 40}, "settings": {"read_only": true},
                    "workload": {"requests": 1, "reads_per_mille": 1000}}"#,
            )],
            asks: "Every message takes 40 ms, and a write 200. Reads have a short cut: the client \
                   asks all, and believes enough equal answers. A read takes",
            why: "A read goes there and back. A write must be ordered first.",
            task: Task::Predict {
                answers: [
                    ("200 ms: as long as a write", "all must be agreed on"),
                    ("80 ms", ""),
                    ("40 ms: one message", "an answer needs no question"),
                ],
                right: |runs| find::closest(*find::took(runs[0]).first()?, [200.0, 80.0, 40.0]),
                decides: |runs| find::answer(runs[0], 1),
            },
            ..PLAIN
        },
        Step {
            runs: &[Written(
                r#"{"protocol": "cache", "cast": {"edges": 1}, "clients": 1,
                    "latency": {"model": "constant", "ms": 1}, "until_ms": 5000,
                    "workload": {"requests": 3, "keys": 1, "reads_per_mille": 1000},
                    "script": [{"do": "slow", "from": 0, "extra_ms": 19},
                               {"do": "slow", "from": 1, "to": 0, "extra_ms": 19}]}"#,
            )],
            asks: "An edge is 1 ms away, the origin 20 ms beyond it. What the edge has is there \
                   after 2 ms. What it lacks?",
            why: "To the edge, to the origin, back and back: a cache that always misses is slower \
                  than none.",
            task: Task::Predict {
                answers: [
                    ("40 ms: the edge is left out", "a miss goes past the cache"),
                    ("42 ms: 21 times as long", ""),
                    ("22 ms: one way to the origin", "one way is enough"),
                ],
                right: |runs| find::one_of(*find::took(runs[0]).first()? as u64, [40, 42, 22]),
                decides: |runs| find::answer(runs[0], 1),
            },
            ..PLAIN
        },
        Step {
            runs: &[Named("yesterdays-news")],
            asks: "Edges keep a copy for 10 s. The origin changes the page. What does the next \
                   reader at an edge get?",
            why: "Nobody tells the edge. Its copy is fresh by its own clock until 10 s after it \
                  asked.",
            task: Task::Predict {
                answers: [
                    (
                        "the old page, until somebody empties the cache",
                        "caches never forget",
                    ),
                    ("the old page, for up to 10 s", ""),
                    ("the new page: the edge is told", "caches are consistent"),
                ],
                right: |runs| {
                    let broke = |name| find::broke(runs[0], name).is_some();
                    match (broke("fresh"), broke("bounded-stale")) {
                        (true, true) => Some(0),
                        (true, false) => Some(1),
                        _ => Some(2),
                    }
                },
                decides: |runs| find::broke(runs[0], "fresh"),
            },
            ..PLAIN
        },
    ],
    explain: "Your users complain that the page is slow in Australia. What do you move there, and \
              what does it cost you?",
    recap: [
        "What counts is the distance to the votes you still need, not to the farthest.",
        "A copy nearby answers at once, and may be old.",
        "Every cache is a promise about how old.",
    ],
    teacher: "Misconception: \"the farthest replica decides\". The table of distances is real round \
              trips. The one about Ireland is the best vote. We simplify: no transfer time, only \
              distance.",
};

/// How many times as long the first answer took as in the run beside it.
fn longer(runs: &[&dyn World]) -> f64 {
    let first = |at: usize| find::took(runs[at]).first().copied().unwrap_or(f64::MAX);
    first(0) / first(1)
}

const WITHOUT_SYDNEY: &str = r#"{"nodes": 7, "script": [{"do": "crash", "node": 6}],
    "settings": {"client_timeout_ms": 4000, "view_timeout_ms": 2000},
    "latency": {"model": "regions", "jitter_ms": 4, "places":
        ["virginia", "oregon", "ireland", "frankfurt", "mumbai", "tokyo", "sydney"]}}"#;
const WITHOUT_IRELAND: &str = r#"{"nodes": 7, "script": [{"do": "crash", "node": 2}],
    "settings": {"client_timeout_ms": 4000, "view_timeout_ms": 2000},
    "latency": {"model": "regions", "jitter_ms": 4, "places":
        ["virginia", "oregon", "ireland", "frankfurt", "mumbai", "tokyo", "sydney"]}}"#;
const FROM_SYDNEY: &str = r#"{"nodes": 7,
    "settings": {"client_timeout_ms": 4000, "view_timeout_ms": 2000},
    "latency": {"model": "regions", "jitter_ms": 4, "of": [0, 1, 2, 3, 4, 5, 6, 6], "places":
        ["virginia", "oregon", "ireland", "frankfurt", "mumbai", "tokyo", "sydney"]}}"#;
