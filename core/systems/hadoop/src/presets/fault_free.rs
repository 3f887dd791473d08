//! The normal case, and the speedup from more DataNodes.

use quorumscope_engine::declarations::preset::{Chapter, Expect, Preset};

pub(super) const OF_FOUR: Preset = Preset {
    name: "team-of-four",
    title: "Word count: map, shuffle, reduce",
    chapter: Chapter::Normal,
    story: "A client writes a file of eight blocks, each replicated on three of four DataNodes. Map \
        tasks count words where the blocks are stored: data locality. The shuffle moves their \
        output to two reduce tasks, which sum the counts.",
    watch: "Blocks pass along the write pipeline, then map tasks run where the blocks are.",
    document: r#"
{
  "protocol": "hadoop" }"#,
    counterpart: None,
    expects: Expect {
        breaks: &[],
        answered: (1, 1),
        view: (0, 2),
        drops: &[],
    },
};

pub(super) const FIFTEEN_WORDS: Preset = Preset {
    name: "fifteen-words",
    title: "MapReduce on fifteen words",
    chapter: Chapter::Normal,
    story: "A file of three blocks with five words each, small enough to check by hand. HDFS stores \
        each block in both racks. Three map tasks count the words, the shuffle groups the counts by \
        word, and two reduce tasks sum them.",
    watch: "The client's text goes in as blocks and comes back as word counts.",
    document: r#"
{
  "protocol": "hadoop",
  "seed": 117,
  "latency": {"model": "constant", "ms": 40},
  "settings": {"blocks": 3, "words": 5, "replication": 2, "map_ms": 400, "reduce_ms": 300} }"#,
    counterpart: None,
    expects: Expect {
        breaks: &[],
        answered: (1, 1),
        view: (0, 2),
        drops: &[],
    },
};

pub(super) const GIVEN_TEXT: Preset = Preset {
    name: "deer-bear-river",
    title: "MapReduce on a given text",
    chapter: Chapter::Normal,
    story: "The word count of many MapReduce introductions: “Deer Bear River”, “Car Car River”, “Deer \
        Car Bear”. Each line is one block with one map task. The output is Bear 2, Car 3, Deer 2, \
        River 2. To count your own words, change the setting Input text.",
    watch: "The shuffle brings all counts of a word to the same reduce task.",
    document: r#"
{
  "protocol": "hadoop",
  "cast": {"workers": 3},
  "latency": {"model": "constant", "ms": 40},
  "settings": {"text": "Deer Bear River\nCar Car River\nDeer Car Bear", "replication": 2, "map_ms": 400, "reduce_ms": 300} }"#,
    counterpart: None,
    expects: Expect {
        breaks: &[],
        answered: (1, 1),
        view: (0, 2),
        drops: &[],
    },
};

pub(super) const EARLY_SHUFFLE: Preset = Preset {
    name: "early-shuffle",
    title: "Early shuffle: fetching while maps run",
    chapter: Chapter::Normal,
    story: "Ten map tasks run in three waves. The reduce tasks start after the first map task, and \
        fetch each map output when it is ready, so the shuffle overlaps the map phase. They sum only \
        after the last map task, because any map output may hold any word.",
    watch: "The Shuffle chart fills while map tasks are still running.",
    document: r#"
{
  "protocol": "hadoop",
  "latency": {"model": "constant", "ms": 20},
  "settings": {"blocks": 10, "early_shuffle": true} }"#,
    counterpart: None,
    expects: Expect {
        breaks: &[],
        answered: (1, 1),
        view: (0, 2),
        drops: &[],
    },
};

pub(super) const FOUR: Preset = Preset {
    name: "four-machines",
    title: "Amdahl's law: four DataNodes",
    chapter: Chapter::Normal,
    story: "The baseline for Amdahl's law. Sixteen map tasks of 1 s run in parallel on four DataNodes, \
        then one serial reduce task takes 4 s: 8 s in total.",
    watch: "How long the map phase and the reduce phase take.",
    document: r#"
{
  "protocol": "hadoop",
  "latency": {"model": "constant", "ms": 1},
  "until_ms": 30000,
  "cast": {"workers": 4},
  "settings": {"blocks": 16, "reduces": 1, "reduce_ms": 4000} }"#,
    counterpart: None,
    expects: Expect {
        breaks: &[],
        answered: (1, 1),
        view: (0, 2),
        drops: &[],
    },
};

pub(super) const EIGHT: Preset = Preset {
    name: "eight-machines",
    title: "Amdahl's law: eight DataNodes",
    chapter: Chapter::Normal,
    story: "The same job on eight DataNodes. The map phase halves to 2 s, but the serial reduce task \
        still takes 4 s: 6 s in total, not 4 s. This is Amdahl's law.",
    watch: "Seven DataNodes are idle while one runs the reduce task.",
    document: r#"
{
  "protocol": "hadoop",
  "latency": {"model": "constant", "ms": 1},
  "until_ms": 30000,
  "cast": {"workers": 8},
  "settings": {"blocks": 16, "reduces": 1, "reduce_ms": 4000} }"#,
    counterpart: None,
    expects: Expect {
        breaks: &[],
        answered: (1, 1),
        view: (0, 2),
        drops: &[],
    },
};
