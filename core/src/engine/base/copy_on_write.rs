//! What a run shares with its kept instants is copied when it first changes.

use std::rc::Rc;

/// [`Rc::make_mut`] for what changes with every message: no call is made while nobody shares it.
#[inline(always)]
pub(crate) fn own<T: Clone>(shared: &mut Rc<T>) -> &mut T {
    if Rc::get_mut(shared).is_none() {
        return copied(shared);
    }
    Rc::get_mut(shared).expect("nobody else has it")
}

#[cold]
#[inline(never)]
fn copied<T: Clone>(shared: &mut Rc<T>) -> &mut T {
    Rc::make_mut(shared)
}

/// Makes room for one more in a list that kept instants hold, spare room and all: by an eighth, where
/// it would double.
pub(crate) fn grow_gently<T>(list: &mut Vec<T>) {
    if list.len() == list.capacity() {
        list.reserve_exact(list.len() / 8 + 1);
    }
}
