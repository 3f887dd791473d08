//! Decides which shared chunks of the page's wasm go into the same file.
//!
//! The splitter makes one chunk for each set of parts that share code, which gives over a thousand
//! chunks. Joining two chunks saves a request in each visit that needs both, and wastes bytes in
//! each visit that needs only one.
//!
//! [`pack`] puts a cost on both requests and bytes, sums it over a list of typical visits, and
//! greedily joins chunks while the sum falls.

use fixedbitset::FixedBitSet;
use std::cmp::Reverse;
use std::collections::BTreeSet;

/// The cost of a request, expressed in bytes before optimisation. About a third of such bytes are
/// transferred.
const REQUEST_COST: usize = 8_000;
/// How many times a byte counts in a measured visit.
const MEASURED_FACTOR: usize = 300;

/// Code and data that several parts share.
pub(crate) struct Chunk<'a> {
    pub(crate) size: usize,
    /// The parts that need the chunk.
    pub(crate) parts: BTreeSet<&'a str>,
}

/// The parts that one visit loads.
pub(crate) struct Load<'a> {
    pub(crate) parts: Vec<&'a str>,
    /// Parts that are loaded already: their files need no further request.
    pub(crate) earlier: Vec<&'a str>,
    /// Whether `weight` measures this visit.
    pub(crate) is_measured: bool,
}

/// A group of chunks that are downloaded as one file. The bit sets hold indices of visits.
#[derive(Default)]
struct File {
    chunks: Vec<usize>,
    size: usize,
    /// The visits that need the file.
    needed: FixedBitSet,
    /// The visits that need the file and have already loaded it.
    cached: FixedBitSet,
    /// The visits that need the file and are measured.
    measured: FixedBitSet,
    cost: usize,
}

impl File {
    fn new(index: usize, chunk: &Chunk<'_>, loads: &[Load<'_>]) -> Self {
        let is_in = |parts: &[&str]| parts.iter().any(|part| chunk.parts.contains(part));
        let needs = |load: &Load<'_>| is_in(&load.parts) || is_in(&load.earlier);
        let select = |test: &dyn Fn(&Load<'_>) -> bool| {
            (0..loads.len()).filter(|at| test(&loads[*at])).collect()
        };
        let mut file = Self {
            chunks: vec![index],
            size: chunk.size,
            needed: select(&needs),
            cached: select(&|load| is_in(&load.earlier)),
            measured: select(&|load| load.is_measured && needs(load)),
            cost: 0,
        };
        file.cost = file.joint_cost(&Self::default());
        file
    }

    /// Returns the cost of a file with the chunks of both files, summed over all visits.
    fn joint_cost(&self, other: &Self) -> usize {
        let visits = self.needed.union_count(&other.needed);
        let requests = visits - self.cached.union_count(&other.cached);
        // Each visit pays once for every byte, and a measured visit pays `MEASURED_FACTOR` times.
        let weight = visits + (MEASURED_FACTOR - 1) * self.measured.union_count(&other.measured);
        (self.size + other.size) * weight + REQUEST_COST * requests
    }

    fn join(&mut self, other: Self) {
        self.cost = self.joint_cost(&other);
        self.size += other.size;
        self.needed.union_with(&other.needed);
        self.cached.union_with(&other.cached);
        self.measured.union_with(&other.measured);
        self.chunks.extend(other.chunks);
    }
}

/// Groups the indices of `chunks` into files. Each file, the smallest first, joins the file with
/// which it saves most, until no such step lowers the cost.
pub(crate) fn pack(chunks: &[Chunk<'_>], loads: &[Load<'_>]) -> Vec<Vec<usize>> {
    let file = |(index, chunk)| File::new(index, chunk, loads);
    let mut files: Vec<File> = chunks.iter().enumerate().map(file).collect();
    loop {
        let count = files.len();
        files.sort_by_key(|file| Reverse(file.size));
        for index in (0..count).rev() {
            let file = files.remove(index);
            // `checked_sub` rules out the joins that would raise the cost.
            let savings = files.iter_mut().filter_map(|other| {
                let saving = (file.cost + other.cost).checked_sub(file.joint_cost(other))?;
                Some((saving, other))
            });
            match savings.max_by_key(|(saving, _)| *saving) {
                Some((_, best)) => best.join(file),
                None => files.insert(index, file),
            }
        }
        if files.len() == count {
            return files.into_iter().map(|file| file.chunks).collect();
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const LARGE: usize = 100 * REQUEST_COST;

    fn loads() -> [Load<'static>; 3] {
        ["a", "b", "c"].map(|part| Load {
            parts: vec![part],
            earlier: Vec::new(),
            is_measured: false,
        })
    }

    /// Packs a large chunk of all three parts, and one of this size that `c` does not need.
    fn packed(size: usize, loads: &[Load<'_>]) -> Vec<Vec<usize>> {
        let chunks = [(LARGE + 1, "a b c"), (size, "a b")].map(|(size, parts)| Chunk {
            size,
            parts: parts.split(' ').collect(),
        });
        pack(&chunks, loads)
    }

    #[test]
    fn chunks_share_a_file_if_the_saved_requests_outweigh_the_waste() {
        assert_eq!(packed(2 * REQUEST_COST - 1, &loads()), [[0, 1]]);
        assert_eq!(packed(2 * REQUEST_COST + 1, &loads()), [[0], [1]]);
    }

    #[test]
    fn a_measured_visit_tolerates_less_waste() {
        let mut loads = loads();
        loads[2].is_measured = true;
        assert_eq!(packed(REQUEST_COST, &loads), [[0], [1]]);
        assert_eq!(packed(REQUEST_COST / MEASURED_FACTOR, &loads), [[0, 1]]);
    }

    #[test]
    fn what_an_earlier_part_needs_is_no_waste() {
        let mut loads = loads();
        loads[2].earlier = vec!["a"];
        assert_eq!(packed(LARGE, &loads), [[0, 1]]);
    }
}
