//! Copy-on-write helpers for state that a run shares with its snapshots.

use std::rc::Rc;

/// Like [`Rc::make_mut`], but inlines the common case in which the state is not shared. Use this
/// for state that changes with every message.
#[inline(always)]
pub fn make_mut<T: Clone>(shared: &mut Rc<T>) -> &mut T {
    if Rc::get_mut(shared).is_none() {
        return copied(shared);
    }
    Rc::get_mut(shared).expect("nobody else has it")
}

/// Copies shared state. This is the slow path of [`make_mut`], which is kept out of line.
#[cold]
#[inline(never)]
fn copied<T: Clone>(shared: &mut Rc<T>) -> &mut T {
    Rc::make_mut(shared)
}

/// Reserves space for one more element, growing by an eighth instead of doubling, because snapshots
/// retain the spare capacity too.
pub fn reserve_one<T>(list: &mut Vec<T>) {
    if list.len() == list.capacity() {
        list.reserve_exact(list.len() / 8 + 1);
    }
}
