//! Rewrites the WebAssembly module of QuickJS so that it counts ticks, limits its memory and
//! imports nothing.
//!
//! A *tick* is counted at the start of each function and on each iteration of a loop. Because the
//! module does this itself, a program hits its limits at the same point on every host.
//!
//! Each import becomes a function with the same index, and everything else that is new is appended.
//! No index changes, so the original instructions can be copied as bytes.

use anyhow::{Context, Result, bail};
use wasm_encoder::{
    CodeSection, ConstExpr, Encode, ExportKind, GlobalType, InstructionSink, Module, RawSection,
    ValType,
};
use wasmparser::{BinaryReader, FunctionBody, Operator, Parser, Payload, TypeRef};

use crate::loader::{self, Exports};
use crate::support::{self, Helper};

const FUNCTION_TYPE: u8 = 0x60;

/// What the rewriting needs to know of the original module.
#[derive(Default)]
struct Original<'a> {
    types: u32,
    /// The name and type of each imported function.
    imports: Vec<(&'a str, u32)>,
    bodies: Vec<FunctionBody<'a>>,
    exports: Exports<'a>,
}

impl<'a> Original<'a> {
    fn parse(wasm: &'a [u8]) -> Result<Self> {
        let mut original = Self::default();
        for payload in Parser::new(0).parse_all(wasm) {
            match payload? {
                Payload::TypeSection(types) => original.types = types.count(),
                Payload::ImportSection(imports) => {
                    for import in imports.into_imports() {
                        let import = import?;
                        let TypeRef::Func(ty) = import.ty else {
                            bail!("the import {} is not a function", import.name);
                        };
                        original.imports.push((import.name, ty));
                    }
                }
                Payload::ExportSection(exports) => {
                    let entries = exports.into_iter().flatten();
                    original.exports = entries.map(|export| (export.name, export.index)).collect();
                }
                Payload::CodeSectionEntry(body) => original.bodies.push(body),
                _ => {}
            }
        }
        Ok(original)
    }

    /// Returns the function index of the first helper, which replaces `memory.grow`.
    fn first_helper(&self) -> u32 {
        (self.imports.len() + self.bodies.len()) as u32
    }

    /// Builds the new code section: the replacements of the imports, the rewritten functions, and
    /// then the helpers.
    fn code(&self, wasm: &[u8], helpers: &[Helper]) -> Result<CodeSection> {
        let malloc = *self
            .exports
            .get("malloc")
            .context("malloc is not exported")?;
        let mut code = CodeSection::new();
        for (name, _) in &self.imports {
            let function = loader::replace_import(name, &self.exports)?;
            code.function(&function.unwrap_or_else(|| support::replace_import(name, malloc)));
        }
        for body in &self.bodies {
            code.raw(&rewrite(wasm, body, self.first_helper())?);
        }
        for helper in helpers {
            code.function(&helper.body);
        }
        Ok(code)
    }
}

/// Returns the instrumented version of the module `wasm`.
pub(crate) fn instrument(wasm: &[u8]) -> Result<Vec<u8>> {
    let original = Original::parse(wasm)?;
    let helpers = support::helpers(original.first_helper());
    let mut module = Module::new();
    for payload in Parser::new(0).parse_all(wasm) {
        let payload = payload?;
        let Some((id, range)) = payload.as_section() else {
            continue;
        };
        // Encode the entries to insert before and after the section's own, and count them. Imports
        // and custom sections are dropped.
        let mut before = Vec::new();
        let mut after = Vec::new();
        let added = match payload {
            Payload::ImportSection(_) | Payload::CustomSection(_) => continue,
            Payload::CodeSectionStart { .. } => {
                module.section(&original.code(wasm, &helpers)?);
                continue;
            }
            Payload::TypeSection(_) => {
                for helper in &helpers {
                    after.push(FUNCTION_TYPE);
                    vec![ValType::I32; helper.parameters].encode(&mut after);
                    [ValType::I32].encode(&mut after);
                }
                helpers.len()
            }
            Payload::FunctionSection(_) => {
                // The former imports come first, so that every function keeps its index.
                original
                    .imports
                    .iter()
                    .for_each(|(_, ty)| ty.encode(&mut before));
                (original.types..)
                    .take(helpers.len())
                    .for_each(|ty| ty.encode(&mut after));
                original.imports.len() + helpers.len()
            }
            Payload::GlobalSection(_) => {
                for _ in 0..support::ADDED_GLOBALS {
                    GlobalType {
                        val_type: ValType::I32,
                        mutable: true,
                        shared: false,
                    }
                    .encode(&mut after);
                    ConstExpr::i32_const(0).encode(&mut after);
                }
                support::ADDED_GLOBALS
            }
            Payload::ExportSection(_) => {
                for (index, helper) in (original.first_helper()..).zip(&helpers) {
                    helper.name.encode(&mut after);
                    ExportKind::Func.encode(&mut after);
                    index.encode(&mut after);
                }
                helpers.len()
            }
            _ => 0,
        };
        // Copy the section with a new count of entries, and with the added entries around the
        // original ones.
        let mut reader = BinaryReader::new(&wasm[range.start as usize..range.end as usize], 0);
        let mut data = Vec::new();
        (reader.read_var_u32()? + added as u32).encode(&mut data);
        data.extend(before);
        data.extend(reader.read_bytes(reader.bytes_remaining())?);
        data.extend(after);
        module.section(&RawSection { id, data: &data });
    }
    Ok(module.finish())
}

/// Copies a function's body, adds the counting of ticks, and redirects the instructions that read
/// or grow the memory size. `grow` is the index of the helper that grows the memory.
fn rewrite(wasm: &[u8], body: &FunctionBody<'_>, grow: u32) -> Result<Vec<u8>> {
    let mut operators = body.get_operators_reader()?;
    // Copy the declarations of the locals, which precede the instructions.
    let mut out =
        wasm[body.range().start as usize..operators.original_position() as usize].to_vec();
    support::tick(&mut InstructionSink::new(&mut out));
    while !operators.eof() {
        let (operator, start) = operators.read_with_offset()?;
        let bytes = &wasm[start as usize..operators.original_position() as usize];
        match operator {
            Operator::Loop { .. } => {
                out.extend(bytes);
                support::tick(&mut InstructionSink::new(&mut out));
            }
            Operator::MemoryCopy { .. } | Operator::MemoryFill { .. } => {
                support::tick_bytes(&mut InstructionSink::new(&mut out));
                out.extend(bytes);
            }
            Operator::MemorySize { .. } => {
                InstructionSink::new(&mut out).global_get(support::PAGES);
            }
            Operator::MemoryGrow { .. } => {
                InstructionSink::new(&mut out).call(grow);
            }
            _ => out.extend(bytes),
        }
    }
    Ok(out)
}
