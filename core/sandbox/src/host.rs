//! Defines what the sandbox needs from a WebAssembly implementation, which is called its *host*.
//!
//! The page installs a host that uses the browser's WebAssembly. Native builds have a default host.

use std::cell::RefCell;
use std::rc::Rc;

/// Creates instances of the instrumented QuickJS module.
pub trait Host {
    /// Creates an instance, or returns `None` if there is no room for one.
    fn instantiate(&self) -> Option<Box<dyn Instance>>;
    /// Returns the joined files of the polyfills, or `None` if they are not available yet. Native
    /// builds include them.
    fn polyfills(&self) -> Option<Rc<str>> {
        #[cfg(target_arch = "wasm32")]
        let included = "";
        #[cfg(not(target_arch = "wasm32"))]
        let included = include_str!(concat!(env!("OUT_DIR"), "/polyfills.txt"));
        Some(included).filter(|text| !text.is_empty()).map(Rc::from)
    }
}

/// An instance of the module. An access outside its memory gives [`Trap::Other`].
pub trait Instance {
    /// Calls an export with at most five arguments. An export without a result returns 0.
    fn call(&mut self, export: &'static str, args: &[i32]) -> Result<i32, Trap>;
    /// Copies bytes out of the instance's memory.
    fn read(&self, address: u32, into: &mut [u8]) -> Result<(), Trap>;
    /// Copies bytes into the instance's memory.
    fn write(&mut self, address: u32, bytes: &[u8]) -> Result<(), Trap>;
    /// Returns whether the instance may serve another program. This is `false` once its host makes
    /// faster instances.
    fn is_reusable(&self) -> bool {
        true
    }
}

/// Why a call did not return.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Trap {
    /// The host's own stack is exhausted.
    StackOverflow,
    /// Any other reason.
    Other,
}

thread_local! {
    static HOST: RefCell<Option<Rc<dyn Host>>> = const { RefCell::new(None) };
}

/// Sets this thread's host. Call this before running a program, unless the default of native builds
/// will do.
pub fn install(host: Rc<dyn Host>) {
    HOST.set(Some(host));
}

/// Checks whether this thread can run programs. The error says what is missing.
pub fn available() -> Result<(), &'static str> {
    current().map(drop)
}

pub(crate) fn current() -> Result<Rc<dyn Host>, &'static str> {
    #[cfg(target_arch = "wasm32")]
    let default = || Err("The JavaScript engine is not loaded.");
    #[cfg(not(target_arch = "wasm32"))]
    let default = crate::native::host;
    HOST.with_borrow(Clone::clone).map_or_else(default, Ok)
}
