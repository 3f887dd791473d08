//! NameNode failures, with and without a standby.

use quorumscope_engine::declarations::preset::{Chapter, DropReason, Expect, Preset};

pub(super) const FALLS: Preset = Preset {
    name: "master-falls",
    title: "The NameNode is a single point of failure",
    chapter: Chapter::BeyondTheBound,
    story: "The NameNode crashes during the job. All DataNodes are up and all blocks are intact, but \
        only the NameNode knew their locations: it is a single point of failure.",
    watch: "DataNodes finish their tasks and get no new ones.",
    document: r#"
{
  "protocol": "hadoop",
  "script": [{"at_ms": 3400, "do": "crash", "node": 0}] }"#,
    counterpart: None,
    expects: Expect {
        breaks: &[],
        answered: (0, 0),
        view: (0, 2),
        drops: &[DropReason::Crashed],
    },
};

pub(super) const COMES_BACK: Preset = Preset {
    name: "master-comes-back",
    title: "The NameNode restarts in safe mode",
    chapter: Chapter::Crashes,
    story: "The NameNode's disk holds the namespace, but no block locations. After a restart it stays \
        in safe mode, changing nothing, until block reports supply them. The running job is lost, \
        so the client resubmits it.",
    watch: "Block reports during safe mode, then the job starts again.",
    document: r#"
{
  "protocol": "hadoop",
  "script": [{"at_ms": 3400, "do": "crash", "node": 0}, {"at_ms": 5000, "do": "restart", "node": 0}] }"#,
    counterpart: None,
    expects: Expect {
        breaks: &[],
        answered: (1, 1),
        view: (0, 2),
        drops: &[DropReason::Crashed],
    },
};

pub(super) const LOSES_DISK: Preset = Preset {
    name: "master-loses-its-disk",
    title: "The NameNode loses its metadata",
    chapter: Chapter::BeyondTheBound,
    story: "The NameNode restarts with an empty disk. The DataNodes still hold every block, but the \
        metadata that maps files to blocks is lost.",
    watch: "Intact blocks that belong to no file.",
    document: r#"
{
  "protocol": "hadoop",
  "script": [{"at_ms": 3400, "do": "crash", "node": 0}, {"at_ms": 5000, "do": "restart", "node": 0, "keeps": "nothing"}] }"#,
    counterpart: None,
    expects: Expect {
        breaks: &[],
        answered: (0, 0),
        view: (0, 2),
        drops: &[DropReason::Crashed],
    },
};

pub(super) const STANDBY: Preset = Preset {
    name: "standby-takes-over",
    title: "Failover to the standby NameNode",
    chapter: Chapter::Crashes,
    story: "The active NameNode writes its edit log to three JournalNodes, then crashes. After a 1.5 s \
        timeout, the standby starts a failover: it has the JournalNodes accept a new epoch and \
        becomes active.",
    watch: "The newEpoch requests and replies before the standby becomes active.",
    document: r#"
{
  "protocol": "hadoop",
  "cast": {"standbys": 1},
  "settings": {"standby": "quorum"},
  "script": [{"at_ms": 4000, "do": "crash", "node": 0}] }"#,
    counterpart: None,
    expects: Expect {
        breaks: &[],
        answered: (1, 1),
        view: (0, 2),
        drops: &[DropReason::Crashed],
    },
};

pub(super) const TWO: Preset = Preset {
    name: "two-masters",
    title: "Split brain: two active NameNodes",
    chapter: Chapter::BeyondTheBound,
    story: "A network partition separates the two NameNodes, and the standby takes over on a timeout \
        alone. The result is split brain: both are active and allocate the same block IDs.",
    watch: "Two NameNodes are active at the same time.",
    document: r#"
{
  "protocol": "hadoop",
  "cast": {"standbys": 1, "clients": 2, "workers": 6},
  "settings": {"standby": "pair"},
  "script": [{"at_ms": 800, "do": "partition", "groups": [[0, 2, 3, 4, 8], [1, 5, 6, 7, 9]]}] }"#,
    counterpart: Some("two-masters-and-journals"),
    expects: Expect {
        breaks: &["one-master"],
        answered: (2, 2),
        view: (0, 2),
        drops: &[DropReason::Partition],
    },
};

pub(super) const JOURNALS: Preset = Preset {
    name: "two-masters-and-journals",
    title: "Fencing with a quorum of JournalNodes",
    chapter: Chapter::Partitions,
    story: "The same network partition, but with fencing: every edit needs two of three JournalNodes, \
        which accept only the newest epoch. All three are on the active NameNode's side, so the \
        standby cannot take over.",
    watch: "The standby's newEpoch requests never reach a quorum.",
    document: r#"
{
  "protocol": "hadoop",
  "cast": {"standbys": 1, "clients": 2, "workers": 6},
  "settings": {"standby": "quorum"},
  "script": [{"at_ms": 800, "do": "partition", "groups": [[0, 2, 3, 4, 8], [1, 5, 6, 7, 9]]}] }"#,
    counterpart: Some("two-masters"),
    expects: Expect {
        breaks: &[],
        answered: (1, 1),
        view: (0, 2),
        drops: &[DropReason::Partition],
    },
};
