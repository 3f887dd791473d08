//! The second host of native builds: wasmtime, which compiles the module to machine code.
//!
//! Compiling takes seconds, which a single run would not win back. So a process begins with the
//! interpreter, and its servers start on the compiled module once that has become worth its cost.

use std::collections::BTreeMap;
use std::rc::Rc;
use std::sync::OnceLock;
use std::sync::atomic::{AtomicBool, Ordering};

use wasmtime::{Config, Engine, Func, Memory, Module, Store, WasmParams};

use crate::native::{WASM, Wasmi};
use crate::{Host, Instance, Trap, ticks_spent};

/// The ticks that a thread interprets before it compiles the module: about a second's work.
const WARM_UP_TICKS: u64 = 30_000_000;
/// The stack size for compiled code: enough that QuickJS reaches its own stack limit first, and
/// less than a thread's 2 MB.
const STACK_BYTES: usize = 3 << 19;

/// The module of this process, which holds `None` if Cranelift cannot compile for this machine.
static MODULE: OnceLock<Option<Module>> = OnceLock::new();

/// Returns the host that always uses the compiled module.
#[must_use]
pub fn compiler() -> Rc<dyn Host> {
    Rc::new(Wasmtime)
}

/// Returns the compiled module. The first call compiles it.
fn module() -> Option<&'static Module> {
    let compile = || {
        let mut config = Config::new();
        // As in the interpreter, the bits of a NaN do not depend on the processor.
        config.cranelift_nan_canonicalization(true);
        config.max_wasm_stack(STACK_BYTES);
        config.wasm_backtrace_max_frames(None);
        config.generate_address_map(false);
        Module::new(&Engine::new(&config).ok()?, WASM).ok()
    };
    MODULE.get_or_init(compile).as_ref()
}

/// Returns whether the module is compiled. The first thread that has warmed up compiles it here,
/// while the other threads go on interpreting.
fn is_ready() -> bool {
    static CLAIMED: AtomicBool = AtomicBool::new(false);
    if ticks_spent() > WARM_UP_TICKS && !CLAIMED.swap(true, Ordering::Relaxed) {
        module();
    }
    MODULE.get().is_some_and(Option::is_some)
}

/// The default host: the interpreter at first, and then the compiled module.
pub(crate) struct Tiered;

impl Host for Tiered {
    fn instantiate(&self) -> Option<Box<dyn Instance>> {
        if !is_ready() {
            return Some(Box::new(Provisional(Wasmi.instantiate()?)));
        }
        // A compiled instance reserves 4 GB of addresses, which a limit on the process may forbid.
        Wasmtime.instantiate().or_else(|| Wasmi.instantiate())
    }
}

/// An interpreted instance that is reused only until the module is compiled.
struct Provisional(Box<dyn Instance>);

impl Instance for Provisional {
    fn call(&mut self, export: &'static str, args: &[i32]) -> Result<i32, Trap> {
        self.0.call(export, args)
    }

    fn read(&self, address: u32, into: &mut [u8]) -> Result<(), Trap> {
        self.0.read(address, into)
    }

    fn write(&mut self, address: u32, bytes: &[u8]) -> Result<(), Trap> {
        self.0.write(address, bytes)
    }

    fn is_reusable(&self) -> bool {
        !is_ready()
    }
}

struct Wasmtime;

impl Host for Wasmtime {
    fn instantiate(&self) -> Option<Box<dyn Instance>> {
        let module = module()?;
        let mut store = Store::new(module.engine(), ());
        let instance = wasmtime::Instance::new(&mut store, module, &[]).ok()?;
        let memory = instance.get_memory(&mut store, "memory")?;
        Some(Box::new(WasmtimeInstance {
            store,
            instance,
            memory,
            functions: BTreeMap::new(),
        }))
    }
}

struct WasmtimeInstance {
    store: Store<()>,
    instance: wasmtime::Instance,
    memory: Memory,
    /// The exports called so far.
    functions: BTreeMap<&'static str, Option<Export>>,
}

/// An exported function whose types have been checked. The check is made only once, because it
/// costs more than most calls.
type Export = Box<dyn Fn(&mut Store<()>, &[i32]) -> wasmtime::Result<i32>>;

/// Wraps a function that takes this many arguments.
fn wrap(function: Func, store: &Store<()>, arguments: usize) -> Option<Export> {
    match arguments {
        0 => typed(function, store, |_| ()),
        1 => typed(function, store, |args| args[0]),
        2 => typed(function, store, |args| (args[0], args[1])),
        3 => typed(function, store, |args| (args[0], args[1], args[2])),
        4 => typed(function, store, |args| (args[0], args[1], args[2], args[3])),
        _ => typed(function, store, |args| {
            (args[0], args[1], args[2], args[3], args[4])
        }),
    }
}

fn typed<P: WasmParams + 'static>(
    function: Func,
    store: &Store<()>,
    pack: fn(&[i32]) -> P,
) -> Option<Export> {
    if let Ok(function) = function.typed::<P, i32>(store) {
        return Some(Box::new(move |store, args| {
            function.call(store, pack(args))
        }));
    }
    let function = function.typed::<P, ()>(store).ok()?;
    Some(Box::new(move |store, args| {
        function.call(store, pack(args)).map(|()| 0)
    }))
}

impl Instance for WasmtimeInstance {
    fn call(&mut self, export: &'static str, args: &[i32]) -> Result<i32, Trap> {
        let found = self.functions.entry(export).or_insert_with(|| {
            let function = self.instance.get_func(&mut self.store, export)?;
            wrap(function, &self.store, args.len())
        });
        let function = found.as_ref().ok_or(Trap::Other)?;
        function(&mut self.store, args).map_err(|error| match error.downcast_ref() {
            Some(wasmtime::Trap::StackOverflow) => Trap::StackOverflow,
            _ => Trap::Other,
        })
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
