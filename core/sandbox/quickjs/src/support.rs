//! Generates the code that instrumentation adds to the QuickJS module: the tick counter, the memory
//! limit and the replacements of its imports.
//!
//! The state of this code lives in added globals, whose indices are the constants below. The host
//! reads and sets them through the exported `sandbox_*` helpers. The replaced imports give fixed
//! answers, or read a clock that the host sets, so that a program behaves the same everywhere.

use wasm_encoder::{BlockType::Empty, Function, InstructionSink, MemArg};

/// The index of the original module's only global. `STACK_TOP` is its initial value.
const STACK_POINTER: u32 = 0;
const STACK_TOP: i32 = 1 << 20;

/// The global with the number of ticks left. Below zero, the interrupt hook asks QuickJS to stop.
const TICKS: u32 = 1;
/// The global with the memory size that the engine sees. The real memory of a reused instance may
/// be larger.
pub(crate) const PAGES: u32 = 2;
const PAGE_LIMIT: u32 = 3;
/// The global that says why the memory did not grow: 1 if that exceeded the limit, and 2 if the
/// host refused.
const OUT_OF_MEMORY: u32 = 4;
const CLOCK_LOW: u32 = 5;
const CLOCK_HIGH: u32 = 6;
/// The global that points to the newest entry in a linked list of promise rejections. Each entry
/// has four words: promise, reason, handled and next.
const REJECTIONS: u32 = 7;
const TEMPORARY: u32 = 8;
pub(crate) const ADDED_GLOBALS: usize = 8;

/// How many ticks beyond the limit the module may run before it traps. QuickJS polls its interrupt
/// hook rarely, and not at all in most built-ins.
const GRACE_TICKS: i32 = 2_000_000;
const PAGE_BITS: i32 = 16;
const WASI_NOT_SUPPORTED: i32 = 52;
/// The value of each byte in the seeds of the engine's hash tables. With zeros, small integers
/// would collide, and a large `Set` of them would take a hundred times the ticks.
const SEED_BYTE: i32 = 0x42;

/// An added export, which takes `i32` parameters and returns one `i32`.
pub(crate) struct Helper {
    pub(crate) name: &'static str,
    pub(crate) parameters: usize,
    pub(crate) body: Function,
}

fn function(write: impl FnOnce(&mut InstructionSink<'_>)) -> Function {
    let mut function = Function::new([]);
    write(&mut function.instructions());
    function.instructions().end();
    function
}

fn helper(
    name: &'static str,
    parameters: usize,
    write: impl FnOnce(&mut InstructionSink<'_>),
) -> Helper {
    Helper {
        name,
        parameters,
        body: function(write),
    }
}

fn word(index: u32) -> MemArg {
    MemArg {
        offset: u64::from(index) * 4,
        align: 2,
        target: wasm_encoder::MemArgTarget::Memory(0),
        ordering: None,
    }
}

/// Writes code that counts one tick.
pub(crate) fn tick(code: &mut InstructionSink<'_>) {
    code.global_get(TICKS).i32_const(1);
    subtract_ticks(code);
}

/// Writes code that counts a tick for each 32 bytes of the length on top of the stack. The length
/// stays on the stack.
pub(crate) fn tick_bytes(code: &mut InstructionSink<'_>) {
    code.global_set(TEMPORARY).global_get(TICKS);
    code.global_get(TEMPORARY).i32_const(5).i32_shr_u();
    subtract_ticks(code);
    code.global_get(TEMPORARY);
}

fn subtract_ticks(code: &mut InstructionSink<'_>) {
    // Subtract the amount on the stack from the ticks, and trap once the grace period is used up
    // too.
    code.i32_sub().global_set(TICKS);
    code.global_get(TICKS).i32_const(-GRACE_TICKS).i32_lt_s();
    code.if_(Empty).unreachable().end();
}

/// Writes a replacement for `memory.grow` that traps beyond the limit, so that no program can catch
/// the error.
fn grow(code: &mut InstructionSink<'_>) {
    // Record the reason before each check that may trap. First check the new size against the
    // limit.
    code.i32_const(1).global_set(OUT_OF_MEMORY);
    code.global_get(PAGES)
        .local_get(0)
        .i32_add()
        .global_set(TEMPORARY);
    code.global_get(TEMPORARY).global_get(PAGE_LIMIT).i32_gt_u();
    code.if_(Empty).unreachable().end();
    // Grow the real memory, if it is smaller than the new size.
    code.i32_const(2).global_set(OUT_OF_MEMORY);
    code.global_get(TEMPORARY).memory_size(0).i32_gt_u();
    code.if_(Empty);
    code.global_get(TEMPORARY).memory_size(0).i32_sub();
    code.memory_grow(0).drop().end();
    // Erases what an earlier program left, and traps if the host refused to grow.
    code.global_get(PAGES).i32_const(PAGE_BITS).i32_shl();
    code.i32_const(0);
    code.local_get(0).i32_const(PAGE_BITS).i32_shl();
    code.memory_fill(0);
    // Clear the reason, store the new size, and return the old size as `memory.grow` does.
    code.i32_const(0).global_set(OUT_OF_MEMORY);
    code.global_get(PAGES);
    code.global_get(TEMPORARY).global_set(PAGES);
}

/// Returns the added exports. `first_index` is the function index that the first of them will have.
pub(crate) fn helpers(first_index: u32) -> Vec<Helper> {
    let getter = |name, global| {
        helper(name, 0, |code| {
            code.global_get(global);
        })
    };
    vec![
        helper("sandbox_grow", 1, grow),
        // Starts again with this many pages of zeros.
        helper("sandbox_reset", 1, |code| {
            code.i32_const(STACK_TOP).global_set(STACK_POINTER);
            code.i32_const(0).global_set(REJECTIONS);
            code.i32_const(0).global_set(PAGES);
            code.local_get(0).global_set(PAGE_LIMIT);
            code.local_get(0).call(first_index);
        }),
        helper("sandbox_begin", 4, |code| {
            for (parameter, global) in (0..).zip([TICKS, PAGE_LIMIT, CLOCK_LOW, CLOCK_HIGH]) {
                code.local_get(parameter).global_set(global);
            }
            code.i32_const(0);
        }),
        helper("sandbox_take_rejections", 0, |code| {
            code.global_get(REJECTIONS);
            code.i32_const(0).global_set(REJECTIONS);
        }),
        helper("sandbox_real_pages", 0, |code| {
            code.memory_size(0);
        }),
        getter("sandbox_ticks", TICKS),
        getter("sandbox_pages", PAGES),
        getter("sandbox_out_of_memory", OUT_OF_MEMORY),
    ]
}

/// Returns the function that replaces the import `name`. An unknown import traps when it is called.
pub(crate) fn replace_import(name: &str, malloc: u32) -> Function {
    function(|code| match name {
        "host_interrupt" => {
            code.global_get(TICKS).i32_const(0).i32_lt_s();
        }
        "host_promise_rejection" => {
            // Allocate an entry of four words, store the three parameters in it, and put it at the
            // head of the list.
            code.i32_const(16).call(malloc).global_set(TEMPORARY);
            for index in 0..3 {
                code.global_get(TEMPORARY)
                    .local_get(index)
                    .i32_store(word(index));
            }
            code.global_get(TEMPORARY)
                .global_get(REJECTIONS)
                .i32_store(word(3));
            code.global_get(TEMPORARY).global_set(REJECTIONS);
        }
        "clock_time_get" => {
            code.local_get(2).global_get(CLOCK_LOW).i32_store(word(0));
            code.local_get(2).global_get(CLOCK_HIGH).i32_store(word(1));
            code.i32_const(0);
        }
        "random_get" => {
            code.local_get(0).i32_const(SEED_BYTE).local_get(1);
            code.memory_fill(0).i32_const(0);
        }
        "host_get_timezone_offset" => {
            code.i32_const(0);
        }
        "fd_close" | "fd_fdstat_get" | "fd_seek" | "fd_write" => {
            code.i32_const(WASI_NOT_SUPPORTED);
        }
        _ => {
            code.unreachable();
        }
    })
}
