//! The scenarios and links in the README and the guides are valid.

use quorumscope_engine::scenario::Scenario;
use quorumscope_export::{link, source};
use quorumscope_tests::files::guides::{blocks, check, spans};
use quorumscope_tests::files::read;
use quorumscope_tests::systems;

#[test]
fn every_scenario_and_link_is_accepted() {
    assert!(!systems().is_empty());
    check(|text| {
        let documents = blocks(text, "json").into_iter();
        let refused = documents.filter_map(|document| Scenario::parse(document).err());
        let files = blocks(text, "yaml")
            .into_iter()
            .filter(|file| file.contains("protocol:"));
        let refused =
            refused.chain(files.filter_map(|file| Some(source::scenario(file).err()?.problem)));
        let links = spans(text).into_iter().filter(|span| span.starts_with('?'));
        let unread = links.filter_map(|text| link::open(text).err());
        refused
            .chain(unread)
            .map(|problem| problem.to_string())
            .collect()
    });
    assert!(!blocks(&read("README.md"), "yaml").is_empty());
}
