//! What a store promises.

mod atomic;
mod available;
mod converges;
mod fresh;
mod kept;

use super::settings::{self, Settings};
use crate::outlook::Outlook;
use crate::promise::{Given, Promise};
pub(super) use crate::promises::{Write, times, told};
use crate::t;

/// In the order of reports.
pub(super) const ALL: &[&Promise] = &[
    &fresh::FRESH,
    &atomic::ATOMIC,
    &kept::KEPT,
    &converges::CONVERGES,
    &available::AVAILABLE,
];

/// Why it is not known what all replicas keep, if it is not.
fn hidden(outlook: &Outlook) -> Option<Given> {
    let why = "The contents of a Byzantine replica cannot be checked.";
    (outlook.traitors > 0).then(|| Given::NotNow(t(why).into()))
}

/// Why a read may miss a write that was acknowledged, if it may.
fn misses(outlook: &Outlook) -> Option<Given> {
    let settings = settings::read(&outlook.settings, &outlook.cast);
    let never = |why: String| Some(Given::Never(why));
    let Settings { homes, r, w, .. } = settings;
    if outlook.liars > 0 {
        return hidden(outlook);
    }
    if outlook.forgetful > 0 {
        let why = "A replica has lost writes that it had acknowledged.";
        return Some(Given::NotNow(t(why).into()));
    }
    if settings.primary {
        let why = "After a failover, a partitioned old primary may still serve reads.";
        return settings.failover.and_then(|_| never(t(why).into()));
    }
    if r + w <= homes {
        return never(t!(
            "Read and write quorums need not overlap: R + W = {r} + {w} does not exceed N = {homes}.",
            r,
            w,
            homes
        ));
    }
    if settings.stand_ins > 0 {
        return never(
            t!(
                "In a sloppy quorum, a fallback replica counts towards W, but reads never query it."
            )
            .into(),
        );
    }
    if !settings.read_first && outlook.cast.clients() > 1 {
        return never(
            t!("Each client uses its own version counter, so a later write may get a lower version.").into(),
        );
    }
    None
}
