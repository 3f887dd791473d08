//! The FNV-1a hash function, in 32 and 64 bits.
//!
//! Seeds, result codes, drafts, file names and message catalogues store these hashes, so their
//! values must never change. The standard library's hasher makes no such promise.
//!
//! `xtask` includes this file by its path, so the file may use only the standard library.

/// Returns the 32-bit FNV-1a hash of some bytes.
#[must_use]
pub fn hash32(bytes: impl IntoIterator<Item = u8>) -> u32 {
    const OFFSET_BASIS: u32 = 0x811c_9dc5;
    const PRIME: u32 = 0x0100_0193;
    let mix = |hash: u32, byte: u8| (hash ^ u32::from(byte)).wrapping_mul(PRIME);
    bytes.into_iter().fold(OFFSET_BASIS, mix)
}

/// Returns the 64-bit FNV-1a hash of some bytes.
#[must_use]
pub fn hash64(bytes: impl IntoIterator<Item = u8>) -> u64 {
    const OFFSET_BASIS: u64 = 0xcbf2_9ce4_8422_2325;
    const PRIME: u64 = 0x0100_0000_01b3;
    let mix = |hash: u64, byte: u8| (hash ^ u64::from(byte)).wrapping_mul(PRIME);
    bytes.into_iter().fold(OFFSET_BASIS, mix)
}

#[cfg(test)]
mod tests {
    use super::{hash32, hash64};

    #[test]
    fn hashes_match_the_published_test_vectors() {
        assert_eq!(hash32(*b"a"), 0xe40c_292c);
        assert_eq!(hash32(*b"foobar"), 0xbf9c_f968);
        assert_eq!(hash64(*b"a"), 0xaf63_dc4c_8601_ec8c);
        assert_eq!(hash64(*b"foobar"), 0x8594_4171_f739_67e8);
    }
}
