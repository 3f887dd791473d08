//! Minimal runs that each show one idea; the glossary opens them.

use quorumscope_engine::declarations::preset::{Chapter, Expect, Preset};

pub(super) const THREE_ENTRIES: Preset = Preset {
    name: "three-entries",
    title: "An LRU cache with three entries",
    chapter: Chapter::Normal,
    story: "A cache starts cold, and has room for three of eight keys. Once it is full, each miss \
        evicts the least recently used entry. Popularity follows a Zipf distribution.",
    watch: "The most popular key is nearly always cached, while the others come and go.",
    document: r#"
{
  "protocol": "cache",
  "cast": {"edges": 1},
  "clients": 1,
  "latency": {"model": "constant", "ms": 20},
  "settings": {"coherence": "invalidate", "capacity": 3},
  "workload": {"requests": 100, "gap_ms": 20, "keys": 8, "zipf_per_mille": 1500} }"#,
    counterpart: None,
    expects: Expect {
        breaks: &[],
        answered: (100, 100),
        view: (0, 0),
        drops: &[],
    },
};

pub(super) const RING_OF_THREE: Preset = Preset {
    name: "ring-of-three",
    title: "Consistent hashing with three caches",
    chapter: Chapter::Crashes,
    story: "Twelve keys are sharded over three caches, each with four virtual nodes on a hash ring. \
        One cache crashes after 2 s.",
    watch: "Only the keys of the crashed cache move.",
    document: r#"
{
  "protocol": "cache",
  "cast": {"edges": 3},
  "clients": 1,
  "latency": {"model": "constant", "ms": 20},
  "settings": {"routing": "ring", "points": 4, "timeout_ms": 200},
  "workload": {"requests": 100, "gap_ms": 0, "keys": 12, "zipf_per_mille": 0},
  "script": [{"at_ms": 2000, "do": "crash", "node": 2}] }"#,
    counterpart: None,
    expects: Expect {
        breaks: &[],
        answered: (100, 100),
        view: (0, 0),
        drops: &[],
    },
};

pub(super) const HERD_OF_THREE: Preset = Preset {
    name: "herd-of-three",
    title: "A thundering herd of three clients",
    chapter: Chapter::BeyondTheBound,
    story: "An entry expires, and three clients ask for it before the origin can reply.",
    watch: "The three GETs cause three fetches of the same key.",
    document: r#"
{
  "protocol": "cache",
  "cast": {"edges": 1},
  "clients": 3,
  "latency": {"model": "constant", "ms": 50},
  "settings": {"ttl_ms": 300, "coalesce": false},
  "workload": {"requests": 0, "keys": 1},
  "script": [
    {"at_ms": 0, "do": "request", "client": 2, "read": true, "key": 0},
    {"at_ms": 400, "do": "request", "client": 2, "read": true, "key": 0},
    {"at_ms": 420, "do": "request", "client": 3, "read": true, "key": 0},
    {"at_ms": 440, "do": "request", "client": 4, "read": true, "key": 0}] }"#,
    counterpart: None,
    expects: Expect {
        breaks: &["one-fetch"],
        answered: (4, 4),
        view: (0, 0),
        drops: &[],
    },
};

pub(super) const THREE_COALESCED: Preset = Preset {
    name: "three-coalesced",
    title: "Request coalescing for three clients",
    chapter: Chapter::Normal,
    story: "An entry expires, and three clients ask for it before the origin can reply.",
    watch: "The three GETs wait for a single fetch.",
    document: r#"
{
  "protocol": "cache",
  "cast": {"edges": 1},
  "clients": 3,
  "latency": {"model": "constant", "ms": 50},
  "settings": {"ttl_ms": 300},
  "workload": {"requests": 0, "keys": 1},
  "script": [
    {"at_ms": 0, "do": "request", "client": 2, "read": true, "key": 0},
    {"at_ms": 400, "do": "request", "client": 2, "read": true, "key": 0},
    {"at_ms": 420, "do": "request", "client": 3, "read": true, "key": 0},
    {"at_ms": 440, "do": "request", "client": 4, "read": true, "key": 0}] }"#,
    counterpart: None,
    expects: Expect {
        breaks: &[],
        answered: (4, 4),
        view: (0, 0),
        drops: &[],
    },
};
