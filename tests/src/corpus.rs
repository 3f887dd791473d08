//! The link corpus: one link of each kind for every released version.

mod examples;

use quorumscope_engine::base::time::Time;
use quorumscope_engine::declarations::preset::Preset;
use quorumscope_engine::scenario::Scenario;
use quorumscope_export::link::{ENGINE, LinkExtras, encode, query_of, read_query};
use quorumscope_systems::presets;

/// A stored link and the scenario that it must decode to.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct CorpusEntry {
    /// The version that made the link.
    pub engine: String,
    /// The link, without the page's address.
    pub link: String,
    /// The canonical document that the link stands for.
    pub document: String,
}

/// Parses a corpus: one link per line, with three tab-separated fields.
#[must_use]
pub fn read(text: &str) -> Vec<CorpusEntry> {
    let entry = |line: &str| {
        let mut parts = line.split('\t').map(String::from);
        Some(CorpusEntry {
            engine: parts.next()?,
            link: parts.next()?,
            document: parts.next()?,
        })
    };
    text.lines().filter_map(entry).collect()
}

/// Returns the links that this version adds: every preset, fault, behaviour and latency model, and
/// some query links.
#[must_use]
pub fn of_this_version() -> Vec<CorpusEntry> {
    let presets = presets::known().into_iter().map(Preset::scenario);
    let full = presets
        .chain(examples::documents())
        .map(|scenario| full(&scenario));
    full.chain(query_links()).collect()
}

fn entry(link: String, scenario: &Scenario) -> CorpusEntry {
    CorpusEntry {
        engine: ENGINE.into(),
        link,
        document: scenario.canonical().to_string(),
    }
}

/// Returns an entry whose link also has a start time, an engine version and a trace hash.
fn full(scenario: &Scenario) -> CorpusEntry {
    let extras = LinkExtras {
        moment: Some(Time(1_250_000)),
        engine: Some(ENGINE.into()),
        trace: Some((crate::run(scenario).trace_hash() >> 32) as u32),
        view: None,
    };
    entry(format!("#s={}", encode(scenario, &extras)), scenario)
}

fn query_links() -> impl Iterator<Item = CorpusEntry> {
    let queries = [
        "?protocol=pbft&n=7&f=2&behaviour=two-faced&seed=42",
        "?n=4&f=1",
        "?latency=20..60&loss=2.5%25&requests=3&gap=50",
        "?LATENCY=35&clients=2&quorum=4&until=4000&timeout=700&batch=2",
        "?preset=crashed-primary&seed=5",
        "?embed=1&nodes=10&behaviour=silent&t=2",
    ];
    queries.into_iter().map(|query| {
        let (scenario, _) = read_query(&query_of(query));
        entry(query.into(), &scenario)
    })
}
