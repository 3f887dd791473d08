//! Runs the QuickJS module in native builds, with the WebAssembly interpreter wasmi.

use std::collections::BTreeMap;
use std::rc::Rc;
use std::sync::LazyLock;

use wasmi::{Config, Engine, Func, Memory, Module, Store, TrapCode, Val};

use crate::{Host, Instance, Trap};

pub(crate) static WASM: &[u8] = include_bytes!(concat!(env!("OUT_DIR"), "/quickjs.wasm"));

static MODULE: LazyLock<Option<Module>> = LazyLock::new(|| {
    let mut config = Config::default();
    // Large enough that QuickJS reaches its own stack limit first, as it does in browsers.
    config.set_max_recursion_depth(10_000);
    config.set_max_stack_height(8 << 20);
    Module::new(&Engine::new(&config), WASM).ok()
});

/// Returns the default host of native builds, or an error if this build has no JavaScript engine.
pub(crate) fn host() -> Result<Rc<dyn Host>, &'static str> {
    if WASM.is_empty() {
        return Err(
            "This build has no JavaScript engine. Download a release, or install Node.js with npm and build again: repeat `cargo install` with `--force`, and in a clone run `cargo clean` first.",
        );
    }
    #[cfg(feature = "jit")]
    let host = Rc::new(crate::jit::Tiered);
    #[cfg(not(feature = "jit"))]
    let host = interpreter();
    Ok(host)
}

/// Returns the host that always interprets the module.
#[must_use]
pub fn interpreter() -> Rc<dyn Host> {
    Rc::new(Wasmi)
}

pub(crate) struct Wasmi;

impl Host for Wasmi {
    fn instantiate(&self) -> Option<Box<dyn Instance>> {
        let module = MODULE.as_ref()?;
        let mut store = Store::new(module.engine(), ());
        let instance = wasmi::Instance::new(&mut store, module, &[]).ok()?;
        let memory = instance.get_memory(&store, "memory")?;
        Some(Box::new(WasmiInstance {
            store,
            instance,
            memory,
            functions: BTreeMap::new(),
        }))
    }
}

struct WasmiInstance {
    store: Store<()>,
    instance: wasmi::Instance,
    memory: Memory,
    /// The exports called so far, each with its number of results.
    functions: BTreeMap<&'static str, Option<(Func, usize)>>,
}

impl Instance for WasmiInstance {
    fn call(&mut self, export: &'static str, args: &[i32]) -> Result<i32, Trap> {
        let found = self.functions.entry(export).or_insert_with(|| {
            let function = self.instance.get_func(&self.store, export)?;
            Some((function, function.ty(&self.store).results().len()))
        });
        let (function, results) = found.ok_or(Trap::Other)?;
        let args: Vec<Val> = args.iter().copied().map(Val::I32).collect();
        let mut result = [Val::I32(0)];
        match function.call(&mut self.store, &args, &mut result[..results]) {
            Ok(()) => result[0].i32().ok_or(Trap::Other),
            Err(error) if error.as_trap_code() == Some(TrapCode::StackOverflow) => {
                Err(Trap::StackOverflow)
            }
            Err(_) => Err(Trap::Other),
        }
    }

    fn read(&self, address: u32, into: &mut [u8]) -> Result<(), Trap> {
        self.memory
            .read(&self.store, address as usize, into)
            .map_err(|_| Trap::Other)
    }

    fn write(&mut self, address: u32, bytes: &[u8]) -> Result<(), Trap> {
        self.memory
            .write(&mut self.store, address as usize, bytes)
            .map_err(|_| Trap::Other)
    }
}
