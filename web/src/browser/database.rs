//! Stores texts by key in IndexedDB, which has far more room than local storage.
//!
//! A change is first kept in memory, where reads already see it. [`Database::flush`] writes all
//! pending changes in one transaction, so they are stored together or not at all. After a failure
//! the changes stay pending, and the next flush tries them again.

use super::js::method;
use js_sys::{Array, Promise, Reflect};
use std::cell::{Cell, RefCell};
use std::collections::BTreeMap;
use std::rc::Rc;
use wasm_bindgen::JsValue;
use wasm_bindgen_futures::JsFuture;

const NAME: &str = "quorumscope";
const STORE: &str = "texts";

/// The new text of each changed key; `None` deletes the key.
type Changes = BTreeMap<String, Option<Rc<str>>>;

/// A connection to the database, and the changes that are not stored yet.
#[derive(Default)]
pub(crate) struct Database {
    connection: RefCell<Option<JsValue>>,
    pending: RefCell<Changes>,
    is_flushing: Cell<bool>,
    has_failed: Cell<bool>,
}

fn field(object: &JsValue, name: &str) -> Result<JsValue, JsValue> {
    Reflect::get(object, &name.into())
}

/// Waits until a request or a transaction calls its handler named `success` or its handler named
/// `failure`.
async fn outcome(target: &JsValue, success: &str, failure: &str) -> Result<JsValue, JsValue> {
    let promise = Promise::new(&mut |resolve, reject| {
        drop(Reflect::set(target, &success.into(), &resolve));
        drop(Reflect::set(target, &failure.into(), &reject));
    });
    JsFuture::from(promise).await
}

/// Waits for the result of a request.
async fn result(request: &JsValue) -> Result<JsValue, JsValue> {
    outcome(request, "onsuccess", "onerror").await?;
    field(request, "result")
}

/// Opens the database, and creates its object store on first use.
async fn connect() -> Result<JsValue, JsValue> {
    let factory = field(&js_sys::global(), "indexedDB")?;
    let request = method(&factory, "open", &[NAME.into()])?;
    // The store must be created while the event is being handled, so this cannot be awaited.
    let upgraded = request.clone();
    let _listener = gloo_events::EventListener::once(
        wasm_bindgen::JsCast::unchecked_ref(&request),
        "upgradeneeded",
        move |_| {
            let database = field(&upgraded, "result").unwrap_or_default();
            drop(method(&database, "createObjectStore", &[STORE.into()]));
        },
    );
    result(&request).await
}

/// Returns the range of the keys that begin with a prefix.
fn range(prefix: &str) -> Result<JsValue, JsValue> {
    let bounds = [prefix.into(), format!("{prefix}\u{ffff}").into()];
    method(&field(&js_sys::global(), "IDBKeyRange")?, "bound", &bounds)
}

/// Lists the keys (if `getter` is `getAllKeys`) or the texts (if it is `getAll`) of the entries
/// with a prefix.
async fn list(store: &JsValue, getter: &str, prefix: &str) -> Result<Vec<String>, JsValue> {
    let items = result(&method(store, getter, &[range(prefix)?])?).await?;
    let items = Array::from(&items).to_vec().into_iter();
    Ok(items
        .map(|text| text.as_string().unwrap_or_default())
        .collect())
}

impl Database {
    /// Begins a transaction, and returns its object store.
    async fn begin(&self, mode: &str) -> Result<JsValue, JsValue> {
        let existing = self.connection.borrow().clone();
        let connection = match existing {
            Some(connection) => connection,
            None => connect().await?,
        };
        let transaction = method(&connection, "transaction", &[STORE.into(), mode.into()]);
        // A browser may close a connection. The next attempt then opens another.
        self.connection
            .replace(transaction.is_ok().then_some(connection));
        method(&transaction?, "objectStore", &[STORE.into()])
    }

    /// Returns the entries whose keys begin with a prefix. If the storage is blocked, only the
    /// pending entries are found.
    pub(crate) async fn read(&self, prefix: &str) -> BTreeMap<String, String> {
        let mut entries = self.stored(prefix).await.unwrap_or_default();
        // Pending changes override what is stored.
        for (key, change) in self.pending.borrow().iter() {
            match change {
                Some(text) if key.starts_with(prefix) => {
                    entries.insert(key.clone(), text.to_string());
                }
                _ => drop(entries.remove(key)),
            }
        }
        entries
    }

    async fn stored(&self, prefix: &str) -> Result<BTreeMap<String, String>, JsValue> {
        let store = self.begin("readonly").await?;
        let keys = list(&store, "getAllKeys", prefix).await?;
        let texts = list(&store, "getAll", prefix).await?;
        Ok(keys.into_iter().zip(texts).collect())
    }

    /// Deletes the entries under the prefix `parts` whose keys occur in no text under the prefix
    /// `owners`. A single transaction reads and deletes, so no other tab can write in between.
    pub(crate) async fn delete_unused(&self, parts: &str, owners: &str) -> Result<(), JsValue> {
        let store = self.begin("readwrite").await?;
        let owners = list(&store, "getAll", owners).await?;
        for key in list(&store, "getAllKeys", parts).await? {
            if !owners.iter().any(|text| text.contains(&key)) {
                method(&store, "delete", &[key.into()])?;
            }
        }
        Ok(())
    }

    /// Sets the text of a key. The next flush stores the change.
    pub(crate) fn put(&self, key: &str, text: &str) {
        self.change(key, Some(text.into()));
    }

    /// Deletes a key. The next flush stores the change.
    pub(crate) fn delete(&self, key: &str) {
        self.change(key, None);
    }

    fn change(&self, key: &str, text: Option<Rc<str>>) {
        let mut pending = self.pending.take();
        pending.insert(key.into(), text);
        self.pending.replace(pending);
    }

    /// Returns whether closing the page now would lose a text.
    pub(crate) fn has_unsaved(&self) -> bool {
        self.pending.borrow().values().any(Option::is_some)
    }

    /// Returns whether the browser refused the last flush.
    pub(crate) fn has_failed(&self) -> bool {
        self.has_failed.get()
    }

    /// Writes the pending changes. Returns false if that fails, or if a flush is already under
    /// way, which will write them too.
    pub(crate) async fn flush(&self) -> bool {
        if self.is_flushing.replace(true) {
            return false;
        }
        let mut is_written = true;
        // More changes may arrive during a write, so repeat until none is left.
        while is_written && !self.pending.borrow().is_empty() {
            let changes = self.pending.borrow().clone();
            is_written = self.write(&changes).await.is_ok();
            if is_written {
                let mut pending = self.pending.take();
                // A key that changed again during the write stays pending.
                pending.retain(|key, change| changes.get(key) != Some(change));
                self.pending.replace(pending);
            }
        }
        self.has_failed.set(!is_written);
        self.is_flushing.set(false);
        is_written
    }

    /// Writes `changes` in one transaction, which is aborted if any of them fails.
    async fn write(&self, changes: &Changes) -> Result<(), JsValue> {
        let store = self.begin("readwrite").await?;
        let transaction = field(&store, "transaction")?;
        for (key, change) in changes {
            let request = match change {
                Some(text) => method(&store, "put", &[(&**text).into(), key.into()]),
                None => method(&store, "delete", &[key.into()]),
            };
            if let Err(error) = request {
                method(&transaction, "abort", &[])?;
                return Err(error);
            }
        }
        outcome(&transaction, "oncomplete", "onabort").await?;
        Ok(())
    }
}
