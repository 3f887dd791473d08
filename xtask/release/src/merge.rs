//! Merges wasm chunks into one module, in which binaryen can remove duplicate functions and types.
//!
//! Chunks call each other through the main module's table, so merging only renumbers their
//! functions and types.

use anyhow::{Result, bail, ensure};
use std::collections::BTreeMap;
use std::convert::Infallible;
use wasm_encoder::reencode::{Error, Reencode};
use wasm_encoder::{
    CodeSection, CustomSection, DataSection, ElementSection, FunctionSection, ImportSection,
    Module, TypeSection,
};
use wasmparser::{Import, Parser, Payload, TypeRef};

/// Returns a single module that has the same effect as instantiating all `chunks`.
pub(crate) fn merge<'a>(chunks: impl IntoIterator<Item = &'a Vec<u8>>) -> Result<Vec<u8>> {
    let mut merged = Merged::default();
    for chunk in chunks {
        merged.add(chunk)?;
    }
    merged.finish()
}

/// Returns the bytes of code and data that a chunk adds to a merged module.
pub(crate) fn content_size(chunk: &[u8]) -> Result<usize> {
    let mut size = 0;
    for payload in Parser::new(0).parse_all(chunk) {
        size += match payload? {
            Payload::CodeSectionStart { size, .. } => size as usize,
            Payload::DataSection(data) => data.range().count(),
            _ => 0,
        };
    }
    Ok(size)
}

/// The indices of a chunk's first type and first function in the merged module.
#[derive(Default)]
struct Offsets {
    types: u32,
    functions: u32,
}

impl Reencode for Offsets {
    type Error = Infallible;

    fn type_index(&mut self, index: u32) -> Result<u32, Error> {
        Ok(self.types + index)
    }

    fn function_index(&mut self, index: u32) -> Result<u32, Error> {
        Ok(self.functions + index)
    }
}

/// The sections of the merged module, which grow with each added chunk.
#[derive(Default)]
struct Merged<'a> {
    types: TypeSection,
    /// At most one import of each kind, so that its index is 0 in every chunk.
    imports: BTreeMap<&'static str, Import<'a>>,
    functions: FunctionSection,
    elements: ElementSection,
    code: CodeSection,
    data: DataSection,
    /// Tells binaryen which instructions it may use.
    features: Option<CustomSection<'a>>,
}

impl<'a> Merged<'a> {
    /// Appends a chunk's sections, and renumbers its types and functions to follow those already
    /// present.
    fn add(&mut self, chunk: &'a [u8]) -> Result<()> {
        let mut offsets = Offsets {
            types: self.types.len(),
            functions: self.functions.len(),
        };
        for payload in Parser::new(0).parse_all(chunk) {
            match payload? {
                Payload::TypeSection(types) => {
                    offsets.parse_type_section(&mut self.types, types)?;
                }
                Payload::ImportSection(imports) => {
                    for import in imports.into_imports() {
                        self.import(import?)?;
                    }
                }
                Payload::FunctionSection(functions) => {
                    offsets.parse_function_section(&mut self.functions, functions)?;
                }
                Payload::ElementSection(elements) => {
                    offsets.parse_element_section(&mut self.elements, elements)?;
                }
                Payload::CodeSectionEntry(body) => {
                    offsets.parse_function_body(&mut self.code, body)?;
                }
                Payload::DataSection(data) => offsets.parse_data_section(&mut self.data, data)?,
                Payload::CustomSection(custom) if custom.name() == "target_features" => {
                    self.features = Some(offsets.custom_section(custom)?);
                }
                Payload::ExportSection(exports) if exports.count() == 0 => {}
                Payload::Version { .. }
                | Payload::DataCountSection { .. }
                | Payload::CodeSectionStart { .. }
                | Payload::CustomSection(_)
                | Payload::End(_) => {}
                other => bail!("cannot merge a chunk with {other:?}"),
            }
        }
        Ok(())
    }

    /// Records an import of a global, a memory or a table. All chunks must agree on these imports.
    fn import(&mut self, import: Import<'a>) -> Result<()> {
        let kind = match import.ty {
            TypeRef::Global(_) => "global",
            TypeRef::Memory(_) => "memory",
            TypeRef::Table(_) => "table",
            _ => bail!("cannot merge a chunk that imports {}", import.name),
        };
        let first = self.imports.entry(kind).or_insert(import);
        ensure!(*first == import, "the chunks import more than one {kind}");
        Ok(())
    }

    fn finish(self) -> Result<Vec<u8>> {
        let mut imports = ImportSection::new();
        for import in self.imports.values() {
            imports.import(
                import.module,
                import.name,
                Offsets::default().entity_type(import.ty)?,
            );
        }
        let mut module = Module::new();
        module
            .section(&self.types)
            .section(&imports)
            .section(&self.functions)
            .section(&self.elements)
            .section(&self.code)
            .section(&self.data);
        if let Some(features) = &self.features {
            module.section(features);
        }
        Ok(module.finish())
    }
}
