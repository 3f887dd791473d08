//! Benchmarks our Raft, with simulated time, network, clients and property checks, against TiKV's
//! `raft` crate in a bare message loop. In both, the leader broadcasts each new commit index at
//! once.
//!
//! Quote the ratio in the last row: `cargo bench -p quorumscope-differential --bench raft`.

#[cfg(not(all(target_os = "macos", target_arch = "aarch64")))]
mod both;

// The engine finds the systems through a symbol of this crate, which is linked only if it is named.
use quorumscope_systems as _;

/// Does nothing on targets where the `raft` crate does not build.
fn main() {
    #[cfg(not(all(target_os = "macos", target_arch = "aarch64")))]
    both::compare();
}
