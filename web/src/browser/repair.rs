//! Repairs the page's address, or a host page's link, if mail, chat or Markdown has changed it.
//!
//! Few links need that, so the code is in the lazily loaded wasm chunk `repairing`.

use super::window;
use quorumscope_export::link;

/// The interface of the lazily loaded chunk.
trait Repairer {
    /// Returns the repaired query and fragment of an address, if it can be repaired.
    fn repair(&self, address: &str) -> Option<String>;
}

struct Links;

impl Repairer for Links {
    fn repair(&self, address: &str) -> Option<String> {
        link::repair(address).ok().flatten()
    }
}

/// Loads the chunk.
#[cfg(feature = "split")]
#[wasm_split_helpers::wasm_split(repairing, fallible)]
fn repairer() -> Result<&'static dyn Repairer, wasm_split_helpers::SplitLoaderError> {
    Ok(&Links)
}

/// Returns the repairer at once, in a build without code splitting.
#[cfg(not(feature = "split"))]
async fn repairer() -> Result<&'static dyn Repairer, ()> {
    Ok(&Links)
}

/// Finds the single link in a text, and returns its repaired query and fragment.
pub(crate) async fn link_in(text: &str) -> Option<String> {
    repairer().await.ok()?.repair(text)
}

/// Replaces the page's address by the repaired form of `address`.
///
/// An address that cannot be repaired stays as it is, and the parser of addresses then reports the
/// problem.
pub(crate) async fn replace_address(address: &str) {
    let repaired = link_in(address).await;
    let url = repaired.map_or_else(|| address.into(), |link| window::base_url() + &link);
    window::replace_address(&url);
}
