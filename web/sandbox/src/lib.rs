//! Runs the sandbox's JavaScript engine with the browser's WebAssembly.
//!
//! The compiled engine is `quorumscope.engine`, so that the page and its worker module
//! share it. It must be set before a program runs, and so must `quorumscope.polyfills` if the program
//! uses them. An instance has no imports, and therefore no way to reach the page.

use js_sys::{Error, Object, Reflect, Uint8Array, WebAssembly};
use quorumscope_sandbox::{Host, Instance, Trap};
use std::rc::Rc;
use std::sync::Once;
use wasm_bindgen::prelude::{JsCast, JsValue, wasm_bindgen};

#[wasm_bindgen]
extern "C" {
    /// A function that the engine exports. The function ignores surplus arguments, and a missing
    /// result becomes 0.
    type Export;

    #[wasm_bindgen(method, catch)]
    fn call(
        this: &Export,
        receiver: i32,
        a: i32,
        b: i32,
        c: i32,
        d: i32,
        e: i32,
    ) -> Result<i32, JsValue>;
}

/// Makes the browser the sandbox's host. Further calls have no effect.
pub fn install() {
    static INSTALLED: Once = Once::new();
    INSTALLED.call_once(|| quorumscope_sandbox::install(Rc::new(Browser)));
}

/// Returns the compiled JavaScript engine, or `undefined` if the engine has not loaded yet.
#[must_use]
pub fn engine() -> JsValue {
    property(&property(&js_sys::global(), "quorumscope"), "engine")
}

/// Returns the source text of the polyfills, or `undefined` if the text has not loaded yet.
#[must_use]
pub fn polyfills() -> JsValue {
    property(&property(&js_sys::global(), "quorumscope"), "polyfills")
}

fn property(object: &JsValue, name: &str) -> JsValue {
    Reflect::get(object, &name.into()).unwrap_or_default()
}

struct Browser;

impl Host for Browser {
    fn instantiate(&self) -> Option<Box<dyn Instance>> {
        let instance = WebAssembly::Instance::new(engine().unchecked_ref(), &Object::new());
        let exports = instance.ok()?.exports();
        Some(Box::new(BrowserInstance {
            memory: property(&exports, "memory").unchecked_into(),
            exports,
            functions: Vec::new(),
        }))
    }

    fn polyfills(&self) -> Option<Rc<str>> {
        polyfills().as_string().map(Rc::from)
    }
}

/// An instance of the JavaScript engine that runs on the browser's WebAssembly.
struct BrowserInstance {
    exports: Object,
    memory: WebAssembly::Memory,
    /// A cache of the exports that have been called so far. Passing a name to JavaScript to look an
    /// export up costs more than most calls do.
    functions: Vec<(&'static str, Export)>,
}

impl BrowserInstance {
    fn function(&mut self, name: &'static str) -> &Export {
        let cached = self
            .functions
            .iter()
            .position(|(cached, _)| *cached == name);
        let index = cached.unwrap_or_else(|| {
            let function = property(&self.exports, name).unchecked_into();
            self.functions.push((name, function));
            self.functions.len() - 1
        });
        &self.functions[index].1
    }

    /// Returns a view of `length` bytes of the instance's memory, or a trap if the range is out of
    /// bounds. The view is valid only until the memory grows.
    fn view(&self, address: u32, length: usize) -> Result<Uint8Array, Trap> {
        let memory = Uint8Array::new(&self.memory.buffer());
        let end = address.checked_add(length as u32);
        let end = end
            .filter(|end| *end <= memory.length())
            .ok_or(Trap::Other)?;
        Ok(memory.subarray(address, end))
    }
}

impl Instance for BrowserInstance {
    fn call(&mut self, export: &'static str, args: &[i32]) -> Result<i32, Trap> {
        // Every export is called with five arguments, so the missing ones are padded with zeros.
        let [a, b, c, d, e] = std::array::from_fn(|at| args.get(at).copied().unwrap_or(0));
        let result = self.function(export).call(0, a, b, c, d, e);
        result.map_err(|error| {
            // Firefox calls a stack overflow an internal error.
            let name = error.unchecked_into::<Error>().name();
            if name == "RangeError" || name == "InternalError" {
                Trap::StackOverflow
            } else {
                Trap::Other
            }
        })
    }

    fn read(&self, address: u32, into: &mut [u8]) -> Result<(), Trap> {
        self.view(address, into.len())?.copy_to(into);
        Ok(())
    }

    fn write(&mut self, address: u32, bytes: &[u8]) -> Result<(), Trap> {
        self.view(address, bytes.len())?.copy_from(bytes);
        Ok(())
    }
}
