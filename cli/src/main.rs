//! `quorumscope`: the same core without a page, for batch work and for tests.

use cap::Cap;
use mimalloc::MiMalloc;
use std::process::ExitCode;

/// Counts what is taken, for those who hold runs to a budget.
#[global_allocator]
static MEMORY: Cap<MiMalloc> = Cap::new(MiMalloc, usize::MAX);

fn main() -> ExitCode {
    quorumscope::commands::run(|| MEMORY.allocated())
}
