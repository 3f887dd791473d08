//! The replicas' key-value store, whose entries are held in pages.

use quorumscope_bft::store::Store;
use quorumscope_engine::model::protocol::{NodeId, Op};

fn written(keys: impl Iterator<Item = u32>) -> Store {
    let mut store = Store::default();
    for key in keys {
        let mut write = Op::plain(NodeId(4), key + 1, false);
        write.key = key;
        store.execute(write);
    }
    store
}

#[test]
fn stores_with_the_same_entries_are_equal_however_their_pages_were_split() {
    let ascending = written(0..200);
    let descending = written((0..200).rev());
    assert_eq!(ascending, descending);
    assert_eq!(ascending.digest(7), descending.digest(7));
    assert_ne!(ascending, written(0..199));
}
