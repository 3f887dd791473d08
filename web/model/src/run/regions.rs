//! The names of regions, and where on Earth the built-in ones are.

use quorumscope_core::engine::model::protocol::NodeId;
use quorumscope_core::engine::network::latency::Regions;
use quorumscope_core::engine::text::template::capital;
use quorumscope_core::{t, text};

/// Each built-in region's identifier, title, and degrees east and north.
const KNOWN: [(&str, &str, (i16, i16)); 8] = [
    ("virginia", text!("Virginia"), (-78, 39)),
    ("oregon", text!("Oregon"), (-120, 46)),
    ("sao-paulo", text!("São Paulo"), (-47, -24)),
    ("ireland", text!("Ireland"), (-7, 53)),
    ("frankfurt", text!("Frankfurt"), (9, 50)),
    ("mumbai", text!("Mumbai"), (73, 19)),
    ("tokyo", text!("Tokyo"), (140, 36)),
    ("sydney", text!("Sydney"), (151, -34)),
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
    Some(title(regions.places.get(regions.region_of(node))?))
}

/// The longitude and the latitude of each region, if all are built in.
pub(crate) fn coordinates<'a>(
    names: impl IntoIterator<Item = &'a String>,
) -> Option<Vec<(f32, f32)>> {
    let of = |name: &String| KNOWN.iter().find(|it| it.0 == name).map(|it| it.2);
    let all = names.into_iter().map(of);
    all.map(|it| it.map(|(east, north)| (east.into(), north.into())))
        .collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use quorumscope_core::engine::network::latency::KNOWN_REGIONS;

    #[test]
    fn every_region_with_built_in_latencies_has_coordinates() {
        assert_eq!(KNOWN.map(|it| it.0), KNOWN_REGIONS);
    }
}
