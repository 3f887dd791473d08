//! Once somebody has read a new value, nobody reads the old one any more.

use super::misses;
use crate::outlook::Outlook;
use crate::promise::{Given, Promise};
use crate::promises;
use crate::systems::store::spec::settings;
use crate::t;

pub(super) const ATOMIC: Promise = Promise {
    given,
    ..promises::ATOMIC
};

fn given(outlook: &Outlook) -> Given {
    let settings = settings::read(&outlook.settings, &outlook.cast);
    if !settings.primary && !settings.write_back {
        let why = "Without write-back, one read may return a write in progress, and a later read the old value.";
        return Given::Never(t(why).into());
    }
    misses(outlook).unwrap_or(Given::Promised)
}
