//! Raft with time, a network, clients and every promise held, beside the crate `raft` of TiKV in a loop
//! that only hands messages on. In both, a leader says at once what is committed.
//!
//! Quote the ratio in the last row: `cargo bench -p quorumscope-differential --bench raft`.

#[cfg(not(all(target_os = "macos", target_arch = "aarch64")))]
mod both;

/// Where the crate cannot be built there is nothing to measure.
fn main() {
    #[cfg(not(all(target_os = "macos", target_arch = "aarch64")))]
    both::compare();
}
