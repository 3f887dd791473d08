//! The message kinds of the key-value store, as the page, reports and narration name them.

use crate::overview::precede_writes;
use crate::spec;
use quorumscope_engine::model::protocol::About::{Request, View};
use quorumscope_engine::model::protocol::Kind;
use quorumscope_engine::{declare, t, text};

/// The message kinds of the normal case.
pub(super) const PATH: &[&str] = &[READ.name, VALUE.name, WRITE.name, ACK.name];

declare!(
    /// All kinds.
    pub(crate) const KINDS: &[Kind];
    type Index = u8;

    pub(crate) const READ: Kind = Kind::new(
        text!("read"),
        'R',
        Request,
        "requests a replica's version of a key",
    )
    .with_article("a read");

    pub(crate) const VALUE: Kind = Kind::new(
        text!("value"),
        'V',
        Request,
        "returns the replica's value and its version",
    )
    .titled(text!("read reply"))
    .with_article("a read reply")
    .caption(text!(
        "Read: {who} {who:returns its version|return their versions}."
    ))
    .caption_when(
        precede_writes,
        text!("Before writing, {to} {to:looks|look} up the latest version."),
    )
    .purpose(|scenario| {
        let settings = spec::settings(&scenario.settings, &scenario.membership);
        if settings.primary {
            t!("The primary orders all writes, so it also serves the reads.").into()
        } else if settings.vectors() {
            t!(
                "Replicas may differ, so the client waits for a read quorum (R = {r}) and returns \
                 every version that no other supersedes.",
                r = settings.r
            )
        } else {
            t!(
                "Replicas may differ, so the client waits for a read quorum (R = {r}) and takes \
                 the highest version. The smaller R is, the more crashes a read tolerates.",
                r = settings.r
            )
        }
    });

    pub(crate) const WRITE: Kind =
        Kind::new(text!("write"), 'W', Request, "carries a value to store")
            .with_article("a write")
            .caption(text!("Write: {who} {who:sends|send} the value."));

    pub(crate) const ACK: Kind = Kind::new(
        text!("ack"),
        'A',
        Request,
        "confirms that this write, or a newer one, is stored",
    )
    .with_article("an ack")
    .purpose(|scenario| {
        let settings = spec::settings(&scenario.settings, &scenario.membership);
        if settings.primary {
            t!("The primary has ordered the write, and replicates it to the backups.").into()
        } else {
            t!(
                "A write succeeds once a write quorum stores it: {w} of {all} replicas. If R + W > \
                 N, every read quorum includes one of them.",
                w = settings.w,
                all = settings.replicas
            )
        }
    });

    pub(crate) const HINT: Kind = Kind::new(
        text!("hint"),
        'H',
        Request,
        "asks a fallback replica to hold a write for an unresponsive replica",
    )
    .titled(text!("hinted write"))
    .with_article("a hinted write");

    pub(crate) const REPAIR: Kind = Kind::new(
        text!("repair"),
        'P',
        View,
        "sends newer versions to a stale replica",
    )
    .with_article("a repair");

    pub(crate) const COMPARE: Kind = Kind::new(
        text!("compare"),
        'C',
        View,
        "sends all of a replica's versions for comparison",
    )
    .titled(text!("anti-entropy"))
    .with_article("an anti-entropy message");

    pub(crate) const ELSEWHERE: Kind = Kind::new(
        text!("elsewhere"),
        'E',
        Request,
        "tells the client which replica is the primary",
    )
    .titled(text!("redirect"))
    .with_article("a redirect");

    pub(crate) const APPEND: Kind = Kind::new(
        text!("append"),
        'L',
        View,
        "carries new writes from the primary to a backup",
    )
    .titled(text!("replicate"))
    .with_article("a replicate message");

    pub(crate) const APPENDED: Kind = Kind::new(
        text!("appended"),
        'K',
        View,
        "reports how far a backup has replicated",
    )
    .titled(text!("replicate ack"))
    .with_article("a replicate ack");

    pub(crate) const BEAT: Kind =
        Kind::new(text!("beat"), 'B', View, "shows that the primary is alive")
            .titled(text!("heartbeat"))
            .with_article("a heartbeat");

    pub(crate) const TAKE_OVER: Kind = Kind::new(
        text!("take-over"),
        'T',
        View,
        "starts a new epoch and requests the other replicas' state",
    )
    .titled(text!("failover"))
    .with_article("a failover message");

    pub(crate) const STATE: Kind = Kind::new(
        text!("state"),
        'S',
        View,
        "sends a replica's data to the prospective primary",
    )
    .titled(text!("state transfer"))
    .with_article("a state transfer");
);
