//! Remote procedure call presets: one call under each failure and each call semantics.

use quorumscope_engine::declarations::preset::{Chapter, Expect, Preset};

pub(super) const LOST_REQUEST: Preset = Preset {
    name: "rpc-lost-request",
    title: "RPC: the request is lost",
    chapter: Chapter::Omissions,
    story: "A client makes the remote procedure call add(10), and the request is lost. The client \
        times out and gives up.",
    watch: "The call fails, and the balance stays 0.",
    document: r#"
{
  "protocol": "service",
  "cast": {"balancers": 0, "servers": 1, "clients": 1},
  "latency": {"model": "constant", "ms": 30},
  "workload": {"requests": 1, "work_ms": 20},
  "settings": {"procedure": "add", "timeout_ms": 150},
  "script": [{"do": "cut", "from": 1, "to": 0, "kinds": ["request"], "until_ms": 80}] }"#,
    counterpart: None,
    expects: Expect {
        breaks: &[],
        answered: (0, 0),
        view: (0, 0),
        drops: &[],
    },
};

pub(super) const LOST_REPLY: Preset = Preset {
    name: "rpc-lost-reply",
    title: "RPC: the reply is lost",
    chapter: Chapter::Omissions,
    story: "The server executes the remote procedure call add(10), but its reply is lost. The \
        client sees the same timeout as after a lost request.",
    watch: "The call fails, although the balance is 10.",
    document: r#"
{
  "protocol": "service",
  "cast": {"balancers": 0, "servers": 1, "clients": 1},
  "latency": {"model": "constant", "ms": 30},
  "workload": {"requests": 1, "work_ms": 20},
  "settings": {"procedure": "add", "timeout_ms": 150},
  "script": [{"do": "cut", "from": 0, "to": 1, "kinds": ["answer"], "until_ms": 80}] }"#,
    counterpart: None,
    expects: Expect {
        breaks: &[],
        answered: (0, 0),
        view: (0, 0),
        drops: &[],
    },
};

pub(super) const SERVER_CRASH: Preset = Preset {
    name: "rpc-server-crash",
    title: "RPC: the server crashes",
    chapter: Chapter::Crashes,
    story: "The server crashes while it works on a remote procedure call. The client sees the same \
        timeout as after a lost message.",
    watch: "The request arrives, but the balance stays 0.",
    document: r#"
{
  "protocol": "service",
  "cast": {"balancers": 0, "servers": 1, "clients": 1},
  "latency": {"model": "constant", "ms": 30},
  "workload": {"requests": 1, "work_ms": 20},
  "settings": {"procedure": "add", "timeout_ms": 150},
  "script": [{"at_ms": 40, "do": "crash", "node": 0},
    {"at_ms": 130, "do": "restart", "node": 0}] }"#,
    counterpart: None,
    expects: Expect {
        breaks: &[],
        answered: (0, 0),
        view: (0, 0),
        drops: &[],
    },
};

pub(super) const AT_LEAST_ONCE: Preset = Preset {
    name: "rpc-at-least-once",
    title: "RPC: a retry is executed twice",
    chapter: Chapter::Omissions,
    story: "The reply to add(10) is lost, so the client retries. With at-least-once semantics, the \
        server executes every request that arrives.",
    watch: "One call has two executions, and the balance is 20.",
    document: r#"
{
  "protocol": "service",
  "cast": {"balancers": 0, "servers": 1, "clients": 1},
  "latency": {"model": "constant", "ms": 30},
  "workload": {"requests": 1, "work_ms": 20},
  "settings": {"procedure": "add", "timeout_ms": 150, "attempts": 3},
  "script": [{"do": "cut", "from": 0, "to": 1, "kinds": ["answer"], "until_ms": 80}] }"#,
    counterpart: Some("rpc-at-most-once"),
    expects: Expect {
        breaks: &["done-once"],
        answered: (1, 1),
        view: (0, 0),
        drops: &[],
    },
};

pub(super) const IDEMPOTENT: Preset = Preset {
    name: "rpc-idempotent",
    title: "RPC: an idempotent procedure",
    chapter: Chapter::Omissions,
    story: "The reply to set(10) is lost, so the client retries. The server does the work twice, \
        but the procedure is idempotent.",
    watch: "The second execution leaves the balance at 10.",
    document: r#"
{
  "protocol": "service",
  "cast": {"balancers": 0, "servers": 1, "clients": 1},
  "latency": {"model": "constant", "ms": 30},
  "workload": {"requests": 1, "work_ms": 20},
  "settings": {"procedure": "set", "timeout_ms": 150, "attempts": 3},
  "script": [{"do": "cut", "from": 0, "to": 1, "kinds": ["answer"], "until_ms": 80}] }"#,
    counterpart: None,
    expects: Expect {
        breaks: &["done-once"],
        answered: (1, 1),
        view: (0, 0),
        drops: &[],
    },
};

pub(super) const AT_MOST_ONCE: Preset = Preset {
    name: "rpc-at-most-once",
    title: "RPC: a duplicate table filters the retry",
    chapter: Chapter::Omissions,
    story: "The reply to add(10) is lost, so the client retries. The server finds the call in its \
        duplicate table and only replies again, which gives at-most-once semantics.",
    watch: "Two requests arrive, but only one is executed.",
    document: r#"
{
  "protocol": "service",
  "cast": {"balancers": 0, "servers": 1, "clients": 1},
  "latency": {"model": "constant", "ms": 30},
  "workload": {"requests": 1, "work_ms": 20},
  "settings": {"procedure": "add", "timeout_ms": 150, "attempts": 3, "duplicate_table": "memory"},
  "script": [{"do": "cut", "from": 0, "to": 1, "kinds": ["answer"], "until_ms": 80}] }"#,
    counterpart: Some("rpc-at-least-once"),
    expects: Expect {
        breaks: &[],
        answered: (1, 1),
        view: (0, 0),
        drops: &[],
    },
};

pub(super) const TABLE_LOST: Preset = Preset {
    name: "rpc-table-lost",
    title: "RPC: a crash erases the duplicate table",
    chapter: Chapter::Crashes,
    story: "The reply to add(10) is lost, and the server restarts before the retry arrives. Its \
        balance was on disk, but its duplicate table was in memory.",
    watch: "The table is empty after the crash, and the balance rises to 20.",
    document: r#"
{
  "protocol": "service",
  "cast": {"balancers": 0, "servers": 1, "clients": 1},
  "latency": {"model": "constant", "ms": 30},
  "workload": {"requests": 1, "work_ms": 20},
  "settings": {"procedure": "add", "timeout_ms": 150, "attempts": 3, "duplicate_table": "memory"},
  "script": [{"do": "cut", "from": 0, "to": 1, "kinds": ["answer"], "until_ms": 80},
    {"at_ms": 90, "do": "crash", "node": 0},
    {"at_ms": 130, "do": "restart", "node": 0}] }"#,
    counterpart: Some("rpc-table-on-disk"),
    expects: Expect {
        breaks: &["done-once"],
        answered: (1, 1),
        view: (0, 0),
        drops: &[],
    },
};

pub(super) const TABLE_ON_DISK: Preset = Preset {
    name: "rpc-table-on-disk",
    title: "RPC: a duplicate table on disk",
    chapter: Chapter::Crashes,
    story: "The server writes the balance and the entry of its duplicate table to stable storage \
        in one step. It recognizes the retry even after a restart.",
    watch: "The table survives the crash, and the balance stays 10.",
    document: r#"
{
  "protocol": "service",
  "cast": {"balancers": 0, "servers": 1, "clients": 1},
  "latency": {"model": "constant", "ms": 30},
  "workload": {"requests": 1, "work_ms": 20},
  "settings": {"procedure": "add", "timeout_ms": 150, "attempts": 3, "duplicate_table": "disk"},
  "script": [{"do": "cut", "from": 0, "to": 1, "kinds": ["answer"], "until_ms": 80},
    {"at_ms": 90, "do": "crash", "node": 0},
    {"at_ms": 130, "do": "restart", "node": 0}] }"#,
    counterpart: Some("rpc-table-lost"),
    expects: Expect {
        breaks: &[],
        answered: (1, 1),
        view: (0, 0),
        drops: &[],
    },
};
