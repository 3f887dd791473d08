//! Generates the WebAssembly functions that replace the imports with which QuickJS loads ES
//! modules. The replacements call the runtime's JavaScript instead of a host.
//!
//! `core/sandbox/src/runtime/native.js` is the JavaScript side of this interface. A value is an
//! `i64` with its tag in the upper half, and a handle is the address of a value.

use std::collections::BTreeMap;

use anyhow::{Context, Result};
use wasm_encoder::{BlockType, Function, InstructionSink, MemArg, ValType};

/// The function index of each export.
pub(crate) type Exports<'a> = BTreeMap<&'a str, u32>;

/// The address of the word that holds the handle of the runtime's hook, at the far end of the
/// stack.
const HOOK: i32 = 1032;
/// The address of two words for the arguments or the result of one call.
const WORDS: i32 = 1036;
/// The offset of `status` in the `JSModuleDef` of the pinned build, which exports no getter.
const STATUS_OFFSET: u64 = 95;

/// Returns the function that replaces the import `name`, or `None` if that import is not one of the
/// loader's.
pub(crate) fn replace_import(name: &str, exports: &Exports<'_>) -> Result<Option<Function>> {
    let write = match name {
        "host_call" => operate,
        "host_module_normalize" => normalize,
        "host_module_load" => load,
        _ => return Ok(None),
    };
    // Each replacement gets the same locals after its parameters: three of type `i32` and one of
    // type `i64`.
    let mut function = Function::new([(3, ValType::I32), (1, ValType::I64)]);
    write(&mut Code {
        sink: function.instructions(),
        exports,
    })?;
    function.instructions().end();
    Ok(Some(function))
}

/// Writes the instructions of one function, which can call the module's exports by name.
struct Code<'a> {
    sink: InstructionSink<'a>,
    exports: &'a Exports<'a>,
}

const fn at(offset: u64) -> MemArg {
    MemArg {
        offset,
        align: 0,
        target: wasm_encoder::MemArgTarget::Memory(0),
        ordering: None,
    }
}

impl<'a> Code<'a> {
    fn call(&mut self, export: &str) -> Result<&mut InstructionSink<'a>> {
        let index = self.exports.get(export);
        let index = index.with_context(|| format!("{export} is not exported"))?;
        Ok(self.sink.call(*index))
    }

    fn call_with(&mut self, export: &str, local: u32) -> Result<&mut InstructionSink<'a>> {
        self.sink.local_get(local);
        self.call(export)
    }

    fn context(&mut self) -> Result<&mut InstructionSink<'a>> {
        self.call("qjs_get_context_ptr")
    }

    /// Pushes the handle of an argument of `host_call`.
    fn handle(&mut self, index: u64) -> &mut InstructionSink<'a> {
        // Local 4 is the parameter `handles`, which points to an array of 4-byte addresses.
        self.sink.local_get(4).i32_load(at(index * 4))
    }

    /// Pushes the value of an argument of `host_call`.
    fn value(&mut self, index: u64) -> &mut InstructionSink<'a> {
        self.handle(index).i64_load(at(0))
    }

    /// Calls `export` with the context and the first operand, and so pushes its result.
    fn apply(&mut self, export: &str) -> Result<&mut InstructionSink<'a>> {
        self.context()?;
        self.value(1);
        self.call(export)
    }
}

/// Writes code that passes the first `count` parameters (one or two C strings) to the runtime's
/// hook. The code leaves a copy of the answer in local 2, or returns null if the hook throws.
fn ask_hook(code: &mut Code<'_>, count: u32) -> Result<()> {
    const ANSWER: u32 = 2;
    const TEXT: u32 = 3;
    // Convert each C string to a JavaScript string, and store its handle as an argument.
    for index in 0..count {
        code.sink.local_get(index);
        code.call_with("strlen", index)?;
        code.call("qjs_new_string")?.local_set(index);
        code.sink.i32_const(WORDS).local_get(index);
        code.sink.i32_store(at(u64::from(index) * 4));
    }
    // Call the hook, which also serves as its own `this`, and then free the arguments.
    for _ in ["function", "this"] {
        code.sink.i32_const(HOOK).i32_load(at(0));
    }
    code.sink.i32_const(count as i32).i32_const(WORDS);
    code.call("qjs_call")?.local_set(ANSWER);
    for index in 0..count {
        code.call_with("qjs_free_value", index)?;
    }
    // Return null if the hook has thrown.
    code.call_with("qjs_is_exception", ANSWER)?;
    code.sink.if_(BlockType::Empty);
    code.call_with("qjs_free_value", ANSWER)?;
    code.sink.i32_const(0).return_().end();
    // Copy the answer into a new C string.
    code.call_with("qjs_get_string", ANSWER)?.local_set(TEXT);
    code.call_with("qjs_free_value", ANSWER)?;
    code.call_with("strdup", TEXT)?.local_set(ANSWER);
    code.call_with("qjs_free_cstring", TEXT).map(drop)
}

/// Writes the function that takes `(importer, specifier)` and returns the name of the module.
fn normalize(code: &mut Code<'_>) -> Result<()> {
    ask_hook(code, 2)?;
    code.sink.local_get(2);
    Ok(())
}

/// Writes the function that takes `(name, address of the length)` and returns the text of the
/// module.
fn load(code: &mut Code<'_>) -> Result<()> {
    ask_hook(code, 1)?;
    code.sink.local_get(1);
    code.call_with("strlen", 2)?.i32_store(at(0)).local_get(2);
    Ok(())
}

/// Pushes the value that results from one operation.
type Operation = fn(&mut Code<'_>) -> Result<()>;

/// The operations that the runtime can request, in the order of their numbers in `native.js`.
const OPERATIONS: [Operation; 8] = [
    |code| {
        code.sink.i32_const(HOOK);
        code.handle(1);
        code.call("qjs_dup_value")?.i32_store(at(0)).i64_const(0);
        Ok(())
    },
    compile,
    |code| {
        code.context()?;
        code.apply("JS_DupValue")?;
        code.call("JS_EvalFunction").map(drop)
    },
    |code| of_module(code, "JS_GetImportMeta"),
    |code| of_module(code, "JS_GetModuleNamespace"),
    |code| {
        code.value(1).i32_wrap_i64().i64_load8_u(at(STATUS_OFFSET));
        Ok(())
    },
    |code| {
        code.apply("JS_PromiseState")?.i64_extend_i32_u();
        Ok(())
    },
    |code| code.apply("JS_PromiseResult").map(drop),
];

fn of_module(code: &mut Code<'_>, export: &str) -> Result<()> {
    code.context()?;
    code.value(1).i32_wrap_i64();
    code.call(export).map(drop)
}

/// Writes the operation that calls `JS_Eval`. Its operands are a name, a text and the flags.
fn compile(code: &mut Code<'_>) -> Result<()> {
    const NAME: u32 = 5;
    const TEXT: u32 = 6;
    code.handle(1);
    code.call("qjs_get_string")?.local_set(NAME);
    code.context()?;
    code.handle(2).i32_const(WORDS);
    code.call("qjs_get_string_len")?.local_tee(TEXT);
    code.sink.i32_const(WORDS).i32_load(at(0)).local_get(NAME);
    code.value(3).i32_wrap_i64();
    code.call("JS_Eval")?;
    code.call_with("qjs_free_cstring", TEXT)?;
    code.call_with("qjs_free_cstring", NAME).map(drop)
}

/// Writes `host_call`, which takes `(name, length of name, this, count, handles)` and returns the
/// handle of the result. The first JavaScript argument selects one of the [`OPERATIONS`].
fn operate(code: &mut Code<'_>) -> Result<()> {
    const HANDLE: u32 = 7;
    const RESULT: u32 = 8;
    for (number, operation) in (0..).zip(OPERATIONS) {
        code.value(0).i64_const(number).i64_eq();
        code.sink.if_(BlockType::Empty);
        operation(code)?;
        code.sink.local_set(RESULT).end();
    }
    // Allocate eight bytes for the result, and return their address as its handle.
    code.sink.i32_const(8);
    code.call("malloc")?.local_tee(HANDLE);
    code.sink.local_get(RESULT).i64_store(at(0));
    code.sink.local_get(HANDLE);
    Ok(())
}
