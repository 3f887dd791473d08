//! The flags that divide a command's work among threads and machines.

use std::ops::Range;
use std::thread::available_parallelism;

const MAX_SHARDS: u64 = 1_000_000;

#[derive(clap::Args)]
pub(crate) struct Threads {
    /// Number of threads; by default, one for each core
    #[arg(long, value_name = "N", value_parser = clap::value_parser!(u16).range(1..=1024))]
    threads: Option<u16>,
}

impl Threads {
    pub(super) fn count(&self) -> usize {
        let cores = || available_parallelism().map_or(1, usize::from);
        self.threads.map_or_else(cores, usize::from)
    }
}

#[derive(clap::Args)]
pub(crate) struct Workers {
    #[command(flatten)]
    threads: Threads,
    /// Split the work into N consecutive parts, and do only part K, counted from 1
    #[arg(long, value_name = "K/N", value_parser = shard)]
    pub(super) shard: Option<Shard>,
}

/// A single part of the work, which `--shard` divides into consecutive parts.
#[derive(Clone, Copy)]
pub(super) struct Shard {
    /// The number of the part, counted from 1.
    pub(super) number: u64,
    count: u64,
}

fn shard(text: &str) -> Result<Shard, String> {
    let read = |part: &str| part.trim().parse::<u64>().ok();
    let parts = text.split_once('/');
    match parts.and_then(|(number, count)| read(number).zip(read(count))) {
        Some((number, count)) if (1..=count).contains(&number) && count <= MAX_SHARDS => {
            Ok(Shard { number, count })
        }
        _ => Err(format!(
            "must be K/N with 1 <= K <= N <= {MAX_SHARDS}, such as 2/8"
        )),
    }
}

impl Workers {
    pub(super) fn threads(&self) -> usize {
        self.threads.count()
    }

    /// Returns the range of `0..jobs` that belongs to this process's shard.
    pub(super) fn part(&self, jobs: u64) -> Range<u64> {
        let Some(Shard { number, count }) = self.shard else {
            return 0..jobs;
        };
        // The product could overflow 64 bits.
        let bound = |parts: u64| (u128::from(jobs) * u128::from(parts) / u128::from(count)) as u64;
        bound(number - 1)..bound(number)
    }
}
