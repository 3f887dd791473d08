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

/// The memory budget of a run.
///
/// Natively it counts nothing: a program chooses its own allocator, and tests share one heap, so
/// that one test would stop the run of another.
#[must_use]
pub const fn budget() -> Budget {
    #[cfg(target_family = "wasm")]
    return Budget::new(|| MEMORY.allocated());
    #[cfg(not(target_family = "wasm"))]
    Budget::new(|| 0)
}
