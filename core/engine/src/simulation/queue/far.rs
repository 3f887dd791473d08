//! The far tier of the event queue, which holds the entries that are not due soon.
//!
//! Entries are grouped into pages by their time. The pages are sorted by number, but the entries
//! within a page are not sorted.
//!
//! An overloaded server's backlog can span a million pages. The pages are therefore kept in chunks,
//! so that adding or removing a page shifts few others. A `BTreeMap` would do the same with more
//! code to download.

use super::Entry;

/// A chunk with more pages than this is split.
const MAX_PAGES: usize = 128;

#[derive(Clone, Debug, Default)]
pub(super) struct Far {
    /// The pages with their numbers. A chunk is empty only if it is the only one.
    chunks: Vec<Vec<(u64, Vec<Entry>)>>,
    /// An emptied page's allocation, for reuse.
    spare: Vec<Entry>,
}

impl Far {
    /// Appends an entry to a page.
    #[inline(never)]
    pub(super) fn push(&mut self, page: u64, entry: Entry) {
        if self.chunks.is_empty() {
            self.chunks.push(Vec::new());
        }
        // Find the last chunk that starts at or before the page. The first chunk is skipped,
        // because that chunk may be empty.
        let index = self.chunks[1..].partition_point(|chunk| chunk[0].0 <= page);
        let chunk = &mut self.chunks[index];
        match chunk.binary_search_by_key(&page, |numbered| numbered.0) {
            Ok(position) => chunk[position].1.push(entry),
            Err(position) => {
                self.spare.push(entry);
                chunk.insert(position, (page, std::mem::take(&mut self.spare)));
                if chunk.len() > MAX_PAGES {
                    let upper_half = chunk.split_off(MAX_PAGES / 2);
                    self.chunks.insert(index + 1, upper_half);
                }
            }
        }
    }

    /// Returns the number of the first page.
    pub(super) fn first(&self) -> Option<u64> {
        Some(self.chunks.first()?.first()?.0)
    }

    /// Removes the first page, if its number is below `end`.
    pub(super) fn pop_before(&mut self, end: u64) -> Option<Vec<Entry>> {
        self.first().filter(|page| *page < end)?;
        let (_, entries) = self.chunks[0].remove(0);
        if self.chunks[0].is_empty() && self.chunks.len() > 1 {
            self.chunks.remove(0);
        }
        Some(entries)
    }

    /// Keeps the allocation of a removed page for the next new page.
    pub(super) fn recycle(&mut self, mut entries: Vec<Entry>) {
        entries.clear();
        self.spare = entries;
    }

    /// Returns the entries of each page, earliest page first.
    pub(super) fn pages(&self) -> impl Iterator<Item = &Vec<Entry>> {
        self.chunks.iter().flatten().map(|(_, entries)| entries)
    }
}
