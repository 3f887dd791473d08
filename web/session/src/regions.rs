//! Provides the display names of regions, and the coordinates of the built-in regions.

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

/// Returns the title of the region with this identifier. A region that is not built in gets its
/// identifier with a capital letter.
#[must_use]
pub fn title(name: &str) -> String {
    let known = KNOWN.iter().find(|region| region.0 == name);
    known.map_or_else(|| capital(name), |region| t(region.1).into())
}

/// Returns the title of a node's region.
#[must_use]
pub fn title_of(regions: &Regions, node: NodeId) -> Option<String> {
    Some(title(regions.names.get(regions.region_of(node))?))
}

/// Returns the longitude and the latitude of each region, or `None` unless all regions are built
/// in.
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
        assert_eq!(KNOWN.map(|region| region.0), KNOWN_REGIONS);
    }
}
