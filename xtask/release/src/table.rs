//! Removes the element segments that have no effect on the main module's function table.
//!
//! The splitter writes null into every slot that a chunk fills later. A new table is all null
//! anyway, so those segments only add to the download.

use anyhow::Result;
use wasm_encoder::reencode::{Reencode, RoundtripReencoder};
use wasm_encoder::{ElementSection, Module, RawSection};
use wasmparser::{ElementItems, Operator, Parser, Payload};

/// Returns the wasm module without the element segments that are empty or all null.
pub(crate) fn without_null_segments(wasm: &[u8]) -> Result<Vec<u8>> {
    // Filter the element section, and copy every other section as it is.
    let mut module = Module::new();
    for payload in Parser::new(0).parse_all(wasm) {
        let payload = payload?;
        if let Payload::ElementSection(segments) = payload {
            let mut kept = ElementSection::new();
            for segment in segments {
                let segment = segment?;
                if !all_null(segment.items.clone()) {
                    RoundtripReencoder.parse_element(&mut kept, segment)?;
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

fn all_null(items: ElementItems<'_>) -> bool {
    match items {
        ElementItems::Functions(functions) => functions.count() == 0,
        ElementItems::Expressions(_, expressions) => expressions.into_iter().all(|expression| {
            let operator =
                expression.and_then(|expression| expression.get_operators_reader().read());
            matches!(operator, Ok(Operator::RefNull { .. }))
        }),
    }
}
