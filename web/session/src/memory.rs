//! Tracks the page's heap usage.

#[cfg(target_family = "wasm")]
use cap::Cap;
use quorumscope_engine::analysis::budget::Budget;
#[cfg(target_family = "wasm")]
use talc::wasm::{WasmDynamicTalc, new_wasm_dynamic_allocator};

/// Counts allocations, so that a run can stop before memory runs out.
#[cfg(target_family = "wasm")]
#[global_allocator]
static MEMORY: Cap<WasmDynamicTalc> = Cap::new(new_wasm_dynamic_allocator(), usize::MAX);

/// Returns the memory budget of a run.
///
/// In native code the budget counts nothing. A native program chooses its own allocator, and tests
/// share one heap, so one test's memory would stop the run of another.
#[must_use]
pub const fn budget() -> Budget {
    #[cfg(target_family = "wasm")]
    return Budget::new(|| MEMORY.allocated());
    #[cfg(not(target_family = "wasm"))]
    Budget::new(|| 0)
}
