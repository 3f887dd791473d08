//! Removes the registry's symbol from the exports of the page's module.
//!
//! Rust exports every function that has a fixed symbol name, and the wasm splitter puts all code
//! reachable from an export into the initial download. For the registry that is 4 kB, which only
//! lazily loaded chunks use.

use anyhow::Result;
use wasm_encoder::{ExportSection, Module, RawSection};
use wasmparser::{Parser, Payload};

/// The start of the name that `core/engine/src/registry/linked.rs` declares.
const REGISTRY: &str = "quorumscope_registry_";

/// Returns the wasm module without the registry's export. Other sections keep their bytes, so
/// relocations stay valid.
pub(crate) fn without_registry(wasm: &[u8]) -> Result<Vec<u8>> {
    let mut module = Module::new();
    for payload in Parser::new(0).parse_all(wasm) {
        let payload = payload?;
        if let Payload::ExportSection(exports) = payload {
            let mut kept = ExportSection::new();
            for export in exports {
                let export = export?;
                if !export.name.starts_with(REGISTRY) {
                    kept.export(export.name, export.kind.into(), export.index);
                }
            }
            module.section(&kept);
        } else if let Some((id, range)) = payload.as_section() {
            let data = &wasm[range.start as usize..range.end as usize];
            module.section(&RawSection { id, data });
        }
    }
    Ok(module.finish())
}
