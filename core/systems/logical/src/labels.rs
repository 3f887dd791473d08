//! How steps and messages are encoded in the labels of the trace.

use quorumscope_engine::base::rng::mix;

/// A hash by which the checker compares vector clocks.
pub(crate) fn hash_vector(vector: &[u32]) -> u32 {
    vector
        .iter()
        .fold(1, |hash, count| mix(hash ^ u64::from(*count))) as u32
}
