//! The names of regions, and where on Earth the built-in ones are.

use quorumscope_engine::declarations::chart::Spot;
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::network::latency::Regions;
use quorumscope_engine::text::template::capital;
use quorumscope_engine::{t, text};

/// Each built-in region's identifier and title.
const KNOWN: [(&str, &str); 8] = [
    ("virginia", text!("Virginia")),
    ("oregon", text!("Oregon")),
    ("sao-paulo", text!("São Paulo")),
    ("ireland", text!("Ireland")),
    ("frankfurt", text!("Frankfurt")),
    ("mumbai", text!("Mumbai")),
    ("tokyo", text!("Tokyo")),
    ("sydney", text!("Sydney")),
];

/// The title of the region with this identifier.
#[must_use]
pub fn title(name: &str) -> String {
    let known = KNOWN.iter().find(|it| it.0 == name);
    known.map_or_else(|| capital(name), |it| t(it.1).into())
}

/// The title of a node's region.
#[must_use]
pub fn title_of(regions: &Regions, node: NodeId) -> Option<String> {
    Some(title(regions.names.get(regions.region_of(node))?))
}

/// The longitude and the latitude of each region, if all are built in.
pub fn coordinates<'a>(names: impl IntoIterator<Item = &'a String>) -> Option<Vec<(f32, f32)>> {
    names
        .into_iter()
        .map(|name| Spot::coordinates(name))
        .collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use quorumscope_engine::network::latency::KNOWN_REGIONS;

    #[test]
    fn every_region_with_built_in_latencies_has_a_title() {
        assert_eq!(KNOWN.map(|it| it.0), KNOWN_REGIONS);
    }
}
