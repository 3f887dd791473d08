//! Tracks the page's heap usage.

use cap::Cap;
use quorumscope_core::analysis::budget::Budget;
#[cfg(not(target_family = "wasm"))]
use std::alloc::System;
#[cfg(target_family = "wasm")]
use talc::wasm::{WasmDynamicTalc, new_wasm_dynamic_allocator};

/// Counts allocations, so that a run can stop before memory runs out.
#[cfg(target_family = "wasm")]
#[global_allocator]
static MEMORY: Cap<WasmDynamicTalc> = Cap::new(new_wasm_dynamic_allocator(), usize::MAX);

/// A native program that uses this crate chooses its own allocator, so this counts only in tests.
#[cfg(not(target_family = "wasm"))]
#[cfg_attr(test, global_allocator)]
static MEMORY: Cap<System> = Cap::new(System, usize::MAX);

/// The memory budget of a run.
#[must_use]
pub const fn budget() -> Budget {
    Budget::new(|| MEMORY.allocated())
}
