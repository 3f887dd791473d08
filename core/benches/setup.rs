//! Gives every benchmark the registry of systems, and the same allocator as the CLI.

// The engine finds the systems through a symbol of this crate, which is linked only if it is named.
use quorumscope_systems as _;

#[global_allocator]
static ALLOCATOR: mimalloc::MiMalloc = mimalloc::MiMalloc;
