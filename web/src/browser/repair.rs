//! Repairs the page's address, or a host page's link, if mail, chat or Markdown has changed it.
//!
//! Few links need that, so the code is in the lazily loaded wasm chunk `repairing`.

use super::window;
use quorumscope_export::link;

/// The interface of the chunk.
trait Repairer {
    /// The repaired query and fragment of an address.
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

/// The repaired query and fragment of the one link in a text.
pub(crate) async fn link_in(text: &str) -> Option<String> {
    repairer().await.ok()?.repair(text)
}

/// Replaces the page's address by the repaired form of `address`.
///
/// What cannot be repaired stays, and the parser of addresses reports it.
pub(crate) async fn replace_address(address: &str) {
    let repaired = link_in(address).await;
    let url = repaired.map_or_else(|| address.into(), |link| window::base_url() + &link);
    window::replace_address(&url);
}
