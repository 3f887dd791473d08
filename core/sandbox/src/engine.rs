//! Wraps the C interface of QuickJS, and the exports that instrumentation adds.
//!
//! An `Engine` is QuickJS inside one WebAssembly instance. All of its state is in that instance's
//! memory, so it can be saved as an `Image` and restored into any other instance. The engine is
//! therefore booted only once per thread, and each program starts from a copy.

use std::cell::RefCell;
use std::collections::BTreeSet;
use std::ops::Range;
use std::rc::Rc;

use crate::{Instance, Trap, host, pool, runtime};

const PAGE_BYTES: usize = 1 << 16;
const STACK_BYTES: i32 = 64 << 10;
/// The address of a word for arguments and results, at the far end of the module's 1 MB stack.
const SCRATCH: i32 = 1024;
/// The part of the stack that need not be restored. Between calls, only the start of the stack
/// holds anything: the words of the module loader.
const UNUSED_STACK: Range<usize> = 2048..1 << 20;
/// The maximum length of a text that is read from an instance. No valid output is longer.
const MAX_TEXT_BYTES: usize = 4 << 20;
/// The date at which a node's clock starts, 2026-01-01T00:00:00Z, in microseconds since 1970.
const EPOCH_MICROS: i64 = 1_767_225_600_000_000;

thread_local! {
    static BOOTED: RefCell<Option<Rc<Image>>> = const { RefCell::new(None) };
}

/// A handle to a JavaScript value.
#[derive(Clone, Copy, Default)]
pub(crate) struct Value(i32);

/// Why execution ended early.
#[derive(Clone, Copy)]
pub(crate) enum Abort {
    Thrown(Value),
    Trapped(Trap),
}

impl From<Trap> for Abort {
    fn from(trap: Trap) -> Self {
        Self::Trapped(trap)
    }
}

/// The functions that `runtime/main.js` exports, in its order.
#[derive(Clone, Copy)]
pub(crate) enum EntryPoint {
    Define,
    Step,
    TakeOutput,
    Describe,
    Backtrace,
    CompileFiles,
    ReleaseMessage,
    RunNextTicks,
}

type Entries = [Value; 8];

/// A copy of an engine's state between calls.
pub(crate) struct Image {
    memory: Vec<u8>,
    entries: Entries,
}

impl Image {
    /// Returns the image of QuickJS with the runtime loaded and no program. The first call on a
    /// thread boots the engine.
    pub(crate) fn booted() -> Option<Rc<Self>> {
        BOOTED.with_borrow_mut(|booted| {
            if booted.is_none() {
                let instance = host::current().ok()?.instantiate();
                let mut engine = Engine {
                    instance,
                    entries: Entries::default(),
                };
                *booted = engine.boot().ok().map(Rc::new);
            }
            booted.clone()
        })
    }
}

/// QuickJS in an instance, which returns to the pool when this is dropped.
pub(crate) struct Engine {
    instance: Option<Box<dyn Instance>>,
    entries: Entries,
}

impl Drop for Engine {
    fn drop(&mut self) {
        if let Some(instance) = self.instance.take() {
            pool::release(instance);
        }
    }
}

impl Engine {
    /// Creates an engine in the state of `image`, in an instance from the pool.
    pub(crate) fn restore(image: &Image) -> Result<Self, Trap> {
        let mut engine = Self {
            instance: pool::acquire(),
            entries: image.entries,
        };
        engine.load(&image.memory)?;
        Ok(engine)
    }

    pub(crate) fn save(&mut self) -> Result<Image, Trap> {
        let pages = self.call("sandbox_pages", &[])?;
        Ok(Image {
            memory: self.read(0, pages as usize * PAGE_BYTES)?,
            entries: self.entries,
        })
    }

    fn load(&mut self, memory: &[u8]) -> Result<(), Trap> {
        self.call("sandbox_reset", &[(memory.len() / PAGE_BYTES) as i32])?;
        self.write(0, memory.get(..UNUSED_STACK.start).ok_or(Trap::Other)?)?;
        let rest = memory.get(UNUSED_STACK.end..).ok_or(Trap::Other)?;
        self.write(UNUSED_STACK.end as i32, rest)
    }

    /// Initialises QuickJS, evaluates the runtime, and returns the resulting image.
    fn boot(&mut self) -> Result<Image, Abort> {
        // Reload the module's initial memory, which also sets the size that the engine sees.
        let pages = self.call("sandbox_real_pages", &[])?;
        let initial = self.read(0, pages as usize * PAGE_BYTES)?;
        self.load(&initial)?;
        // Boot with unlimited ticks and 16 MB of memory.
        self.begin(i32::MAX, 16, 0)?;
        self.call("_initialize", &[])?;
        self.call("qjs_init", &[])?;
        self.call("qjs_set_interrupt_handler", &[1])?;
        self.call("qjs_set_promise_rejection_handler", &[1])?;
        self.call("qjs_set_module_loader", &[1])?;
        self.call("qjs_set_max_stack_size", &[STACK_BYTES])?;
        // The runtime evaluates to an array of its entry points.
        let exports = self.eval("<runtime>", &runtime::source())?;
        for index in 0..self.entries.len() {
            self.entries[index] =
                Value(self.call("qjs_get_prop_uint32", &[exports.0, index as i32])?);
        }
        Ok(self.save()?)
    }

    /// Sets the limits and the node's clock for the calls that follow.
    pub(crate) fn begin(&mut self, ticks: i32, memory_mb: u32, micros: i64) -> Result<(), Trap> {
        let nanos = EPOCH_MICROS
            .saturating_add(micros)
            .max(0)
            .saturating_mul(1000);
        // The module's stack takes a megabyte that the program cannot use. A megabyte is 16 pages.
        let pages = (memory_mb.min(1024) as i32 + 1) * 16;
        // The clock is passed as two 32-bit halves, the low half first.
        self.call(
            "sandbox_begin",
            &[ticks, pages, nanos as i32, (nanos >> 32) as i32],
        )
        .map(drop)
    }

    /// Returns the number of ticks left, which is negative once the limit is exceeded.
    pub(crate) fn ticks_left(&mut self) -> i32 {
        self.call("sandbox_ticks", &[]).unwrap_or(0)
    }

    pub(crate) fn out_of_memory(&mut self) -> bool {
        self.call("sandbox_out_of_memory", &[]) == Ok(1)
    }

    /// Returns whether the host has refused memory that was within the limit.
    pub(crate) fn was_refused_memory(&mut self) -> bool {
        self.call("sandbox_out_of_memory", &[]) == Ok(2)
    }

    fn eval(&mut self, file: &str, source: &str) -> Result<Value, Abort> {
        let name = self.allocate(file)?;
        let text = self.allocate(source)?;
        let result = self.call("qjs_eval", &[text, source.len() as i32, name, 0])?;
        self.call("free", &[text])?;
        self.call("free", &[name])?;
        self.check(result)
    }

    pub(crate) fn string(&mut self, text: &str) -> Result<Value, Abort> {
        let bytes = self.allocate(text)?;
        let value = self.call("qjs_new_string", &[bytes, text.len() as i32])?;
        self.call("free", &[bytes])?;
        self.check(value)
    }

    /// Creates the host function behind `runtime/native.js`.
    pub(crate) fn native_function(&mut self) -> Result<Value, Abort> {
        const NAME: &str = "native";
        let name = self.allocate(NAME)?;
        let function = self.call("qjs_new_host_function", &[name, NAME.len() as i32, 0])?;
        self.call("free", &[name])?;
        self.check(function)
    }

    /// Calls a function of the runtime, and frees the argument.
    fn invoke(&mut self, entry: EntryPoint, argument: Option<Value>) -> Result<Value, Abort> {
        let Value(function) = self.entries[entry as usize];
        self.write(SCRATCH, &argument.unwrap_or_default().0.to_le_bytes())?;
        let count = i32::from(argument.is_some());
        let result = self.call("qjs_call", &[function, function, count, SCRATCH])?;
        if let Some(argument) = argument {
            self.free(argument)?;
        }
        self.check(result)
    }

    /// Calls a function of the runtime for its effect.
    pub(crate) fn run(&mut self, entry: EntryPoint, argument: Value) -> Result<(), Abort> {
        let result = self.invoke(entry, Some(argument))?;
        Ok(self.free(result)?)
    }

    /// Calls a function of the runtime that returns a string.
    pub(crate) fn query(
        &mut self,
        entry: EntryPoint,
        argument: Option<Value>,
    ) -> Result<String, Abort> {
        let result = self.invoke(entry, argument)?;
        let address = self.call("qjs_get_string_len", &[result.0, SCRATCH])?;
        if address == 0 {
            return Err(self.exception());
        }
        let [length] = self.words(SCRATCH)?;
        let bytes = self.read(address, (length as usize).min(MAX_TEXT_BYTES))?;
        self.call("qjs_free_cstring", &[address])?;
        self.free(result)?;
        Ok(String::from_utf8_lossy(&bytes).into_owned())
    }

    /// Runs all promise jobs and the callbacks of `process.nextTick` in turns, then throws the
    /// earliest rejection that is still unhandled.
    pub(crate) fn run_jobs(&mut self) -> Result<(), Abort> {
        // The result is 0 if no job is pending, positive if a job has run, and negative if a job
        // has thrown.
        loop {
            match self.call("qjs_execute_pending_job", &[])? {
                0 => {
                    if self.query(EntryPoint::RunNextTicks, None)? == "idle" {
                        break;
                    }
                }
                1.. => {}
                _ => return Err(self.exception()),
            }
        }
        let mut handled = BTreeSet::new();
        let mut unhandled = None;
        // The list starts with the newest entry, so a handler precedes its rejection.
        let mut entry = self.call("sandbox_take_rejections", &[])?;
        while entry != 0 {
            let [promise, reason, is_handled, next] = self.words(entry)?;
            let identity = self.call("qjs_get_value_ptr", &[promise])?;
            if is_handled != 0 {
                handled.insert(identity);
            }
            if handled.contains(&identity) {
                self.free(Value(promise))?;
                self.free(Value(reason))?;
            } else {
                unhandled = Some(Abort::Thrown(Value(reason)));
            }
            self.call("free", &[entry])?;
            entry = next;
        }
        unhandled.map_or(Ok(()), Err)
    }

    /// Returns a result as a value, or the pending exception if the call has thrown.
    fn check(&mut self, value: i32) -> Result<Value, Abort> {
        match self.call("qjs_is_exception", &[value])? {
            0 => Ok(Value(value)),
            _ => Err(self.exception()),
        }
    }

    fn exception(&mut self) -> Abort {
        self.call("qjs_get_exception", &[])
            .map(Value)
            .map_or_else(Abort::Trapped, Abort::Thrown)
    }

    fn free(&mut self, value: Value) -> Result<(), Trap> {
        self.call("qjs_free_value", &[value.0]).map(drop)
    }

    /// Copies a text into the instance as a C string.
    fn allocate(&mut self, text: &str) -> Result<i32, Trap> {
        let bytes = [text.as_bytes(), &[0]].concat();
        let address = self.call("malloc", &[bytes.len() as i32])?;
        self.write(address, &bytes)?;
        Ok(address)
    }

    fn words<const N: usize>(&mut self, address: i32) -> Result<[i32; N], Trap> {
        let mut words = [[0; 4]; N];
        self.instance()?
            .read(address as u32, words.as_flattened_mut())?;
        Ok(words.map(i32::from_le_bytes))
    }

    fn read(&mut self, address: i32, length: usize) -> Result<Vec<u8>, Trap> {
        let mut bytes = vec![0; length];
        self.instance()?.read(address as u32, &mut bytes)?;
        Ok(bytes)
    }

    fn write(&mut self, address: i32, bytes: &[u8]) -> Result<(), Trap> {
        self.instance()?.write(address as u32, bytes)
    }

    fn call(&mut self, export: &'static str, args: &[i32]) -> Result<i32, Trap> {
        self.instance()?.call(export, args)
    }

    fn instance(&mut self) -> Result<&mut Box<dyn Instance>, Trap> {
        self.instance.as_mut().ok_or(Trap::Other)
    }
}
