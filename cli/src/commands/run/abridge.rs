//! Chooses the entries of a long timeline that the summary shows.
//!
//! Each entry has a `Rank`, such as violation or script action. The ranks take turns to fill the
//! available space, so that a flood of one kind of entry does not displace all others.

use super::moments::Rank;
use super::timeline::TimelineEntry;

/// The line limit of a timeline that has no user-written actions or notes.
const LINES: usize = 9;
/// The entry limit of a timeline with user-written actions or notes. If those alone exceed it, it
/// limits lines instead.
const WITH_OWN: usize = 20;
/// A timeline is abridged only if that omits at least this many entries.
const FEWEST_OMITTED: usize = 3;

/// Removes the entries that do not fit. `lines` returns the height of an entry.
///
/// `by_user` says that the scenario is the user's own and not a preset. Its actions and notes are
/// then dropped last.
pub(super) fn abridge(
    entries: &mut Vec<TimelineEntry>,
    by_user: bool,
    lines: impl Fn(&TimelineEntry) -> usize,
) {
    let is_by_user =
        |entry: &&TimelineEntry| by_user && matches!(entry.rank, Rank::Note | Rank::Action);
    let user_entry_count = entries.iter().filter(is_by_user).count();
    // Order the entries by priority: the user's own first, then by the round in which their rank
    // takes them.
    let mut taken_by_rank = [0; Rank::COUNT];
    let mut order = Vec::new();
    for (index, entry) in entries.iter().enumerate() {
        let rank = entry.rank;
        let taken = &mut taken_by_rank[entry.rank as usize];
        let is_optional = user_entry_count == 0 || rank > Rank::Action;
        order.push((is_optional, *taken / rank.share(), rank, index));
        *taken += 1;
    }
    order.sort_unstable();
    // Keep entries in that order until the space is used up. If the user's entries fit, the space
    // is counted in entries instead of lines.
    let user_entries_fit = (1..=WITH_OWN).contains(&user_entry_count);
    let mut kept = vec![false; entries.len()];
    let limit = if user_entry_count == 0 {
        LINES
    } else {
        WITH_OWN
    };
    let mut used = 0;
    for (is_optional, .., index) in order {
        used += if user_entries_fit {
            1
        } else {
            lines(&entries[index])
        };
        if used > limit && (is_optional || !user_entries_fit) {
            break;
        }
        kept[index] = true;
    }
    if kept.iter().filter(|kept| !**kept).count() >= FEWEST_OMITTED {
        let mut kept = kept.into_iter();
        entries.retain(|_| kept.next() == Some(true));
    }
}
