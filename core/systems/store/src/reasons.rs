//! Introductory explanations of why the key-value store sends each kind of message.

use super::spec;
use quorumscope_engine::declarations::lesson::Reason;
use quorumscope_engine::t;

/// The explanations, in the order of an operation's messages.
pub(super) const REASONS: &[Reason] = &[
    Reason::new("value", |scenario| {
        let settings = spec::settings(&scenario.settings, &scenario.membership);
        match settings.primary {
            true => t!("The primary orders all writes, so it also serves the reads.").into(),
            false if settings.vectors() => t!(
                "Replicas may differ, so the client waits for a read quorum (R = {r}) and \
                 returns every version that no other supersedes.",
                r = settings.r
            ),
            false => t!(
                "Replicas may differ, so the client waits for a read quorum (R = {r}) and takes \
                 the highest version. The smaller R is, the more crashes a read tolerates.",
                r = settings.r
            ),
        }
    }),
    Reason::new("ack", |scenario| {
        let settings = spec::settings(&scenario.settings, &scenario.membership);
        match settings.primary {
            true => {
                t!("The primary has ordered the write, and replicates it to the backups.").into()
            }
            false => t!(
                "A write succeeds once a write quorum stores it: {w} of {all} replicas. If R + W \
                 > N, every read quorum includes one of them.",
                w = settings.w,
                all = settings.replicas
            ),
        }
    }),
];
