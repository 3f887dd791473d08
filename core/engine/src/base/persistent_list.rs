//! A list whose clones share their memory, which makes snapshots cheap.
//!
//! A snapshot clones the state of every node, and some of that state, such as a log, grows
//! throughout the run. This list keeps its entries in reference-counted *pages*, and groups the
//! pages into reference-counted *books*. Clones share all unchanged pages, so a snapshot of a long
//! run costs little more than the changes since the previous snapshot.

use std::rc::Rc;

/// The number of entries in a page, and of pages in a book. A write to shared data copies one page
/// and the page pointers of one book.
const PAGE: usize = 32;
/// The number of entries in a book.
const BOOK: usize = PAGE * PAGE;

type ListPage<T> = Rc<[T]>;

/// An indexed list stored as full books, then full pages, then an unshared tail.
#[derive(Clone, Debug)]
pub struct PersistentList<T> {
    /// The full books, which hold the oldest entries.
    books: Vec<Rc<[ListPage<T>]>>,
    /// The full pages that do not yet fill a book.
    pages: Vec<ListPage<T>>,
    /// The tail: the newest entries, which do not yet fill a page.
    rest: Vec<T>,
    /// The number of elements before the tail, `rest`.
    paged: usize,
}

impl<T> Default for PersistentList<T> {
    fn default() -> Self {
        Self {
            books: Vec::new(),
            pages: Vec::new(),
            rest: Vec::new(),
            paged: 0,
        }
    }
}

impl<T: Clone> PersistentList<T> {
    /// Returns the number of entries.
    pub fn len(&self) -> usize {
        self.paged + self.rest.len()
    }

    /// Returns whether the list has no entries.
    pub fn is_empty(&self) -> bool {
        self.len() == 0
    }

    /// Returns the entry at `index`, or `None` if the index is out of bounds.
    pub fn get(&self, index: usize) -> Option<&T> {
        if index >= self.paged {
            return self.rest.get(index - self.paged);
        }
        // An index beyond the full books lies in the pages that do not yet fill a book.
        let pages = self
            .books
            .get(index / BOOK)
            .map_or(&*self.pages, |book| book);
        pages.get(index / PAGE % PAGE)?.get(index % PAGE)
    }

    /// Returns the entry at `index` for changing. If a clone shares the entry's page, the page is
    /// copied first.
    pub fn get_mut(&mut self, index: usize) -> Option<&mut T> {
        if index >= self.paged {
            return self.rest.get_mut(index - self.paged);
        }
        // An index beyond the full books lies in the pages that do not yet fill a book.
        let pages = self
            .books
            .get_mut(index / BOOK)
            .map_or(&mut *self.pages, Rc::make_mut);
        Rc::make_mut(pages.get_mut(index / PAGE % PAGE)?).get_mut(index % PAGE)
    }

    /// Returns the last entry, if any.
    pub fn last(&self) -> Option<&T> {
        self.get(self.len().checked_sub(1)?)
    }

    /// Appends an entry.
    pub fn push(&mut self, item: T) {
        self.rest.push(item);
        if self.rest.len() == PAGE {
            self.pages.push(self.rest.drain(..).collect());
            self.paged += PAGE;
        }
        if self.pages.len() == PAGE {
            self.books.push(self.pages.drain(..).collect());
        }
    }

    /// Pads the list with clones of `item` to a length of at least `len`.
    pub fn pad_to(&mut self, len: usize, item: &T) {
        (self.len()..len).for_each(|_| self.push(item.clone()));
    }

    /// Keeps only the first `len` entries.
    pub fn truncate(&mut self, len: usize) {
        // Unpack the book and then the page that contain the new end, so that the end lies in the
        // tail.
        if let Some(book) = self.books.get(len / BOOK) {
            self.pages = book.to_vec();
            self.books.truncate(len / BOOK);
        }
        let full_pages = len / PAGE - self.books.len() * PAGE;
        if let Some(page) = self.pages.get(full_pages) {
            self.rest = page.to_vec();
            self.pages.truncate(full_pages);
        }
        self.paged = self.books.len() * BOOK + self.pages.len() * PAGE;
        self.rest.truncate(len - self.paged);
    }

    /// Returns the entries from `index` on, in order.
    pub fn since(&self, index: usize) -> impl Iterator<Item = &T> + Clone {
        (index..self.len()).filter_map(|index| self.get(index))
    }

    /// Returns all entries, in order.
    pub fn iter(&self) -> impl Iterator<Item = &T> + Clone {
        self.since(0)
    }
}

impl<T: Clone> FromIterator<T> for PersistentList<T> {
    fn from_iter<I: IntoIterator<Item = T>>(items: I) -> Self {
        let mut list = Self::default();
        items.into_iter().for_each(|item| list.push(item));
        list
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::base::rng::mix;

    #[test]
    fn matches_vec_and_clones_are_independent() {
        let mut rows = PersistentList::default();
        let mut list = Vec::new();
        let mut kept = Vec::new();
        for step in 0..9000_u64 {
            let index = mix(step) as usize % (list.len() + 1);
            match step % 9 {
                0 => {
                    list.get_mut(index).into_iter().for_each(|at| *at = step);
                    rows.get_mut(index).into_iter().for_each(|at| *at = step);
                }
                1 if step % 500 == 1 => {
                    list.truncate(index);
                    rows.truncate(index);
                }
                _ => {
                    list.push(step);
                    rows.push(step);
                }
            }
            assert_eq!((rows.len(), rows.last()), (list.len(), list.last()));
            if step % 300 == 0 {
                kept.push((rows.clone(), list.clone()));
            }
        }
        kept.push((rows, list));
        for (rows, list) in kept {
            assert!(rows.iter().eq(&list));
            (0..list.len() + 70).for_each(|index| assert_eq!(rows.get(index), list.get(index)));
        }
    }

    #[test]
    fn a_copy_shares_what_did_not_change() {
        let mut rows: PersistentList<usize> = (0..5 * BOOK).collect();
        let before = rows.clone();
        rows.get_mut(2 * BOOK).into_iter().for_each(|at| *at = 7);
        rows.pad_to(5 * BOOK + 9, &0);
        let apart = |one: &Rc<[ListPage<usize>]>, other: &Rc<[ListPage<usize>]>| {
            let pages = one.iter().zip(other.iter());
            pages.filter(|(one, other)| !Rc::ptr_eq(one, other)).count()
        };
        let books = before.books.iter().zip(&rows.books);
        let apart: Vec<usize> = books.map(|(one, other)| apart(one, other)).collect();
        assert_eq!(apart, [0, 0, 1, 0, 0]);
    }
}
