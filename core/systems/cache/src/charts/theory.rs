//! Closed forms for the hit ratio and the share of stale hits.
//!
//! The formulas assume Poisson arrivals of GETs and PUTs. With a TTL of T and a request rate L for
//! a key, the hit ratio is LT/(1 + LT). LRU eviction uses Che's approximation (Che, Tung & Wang,
//! Hierarchical web caching systems, IEEE JSAC 2002).

use crate::EDGES;
use crate::route::{Routing, by_distance};
use crate::spec::Coherence;
use crate::spec::settings;
use quorumscope_engine::base::time::Span;
use quorumscope_engine::declarations::closed_form::{ClosedForm, is_ideal};
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::network::latency::Latency;
use quorumscope_engine::scenario::Scenario;

/// The formulas for the steady-state hit ratio and fraction of stale reads.
pub(crate) const CLOSED_FORMS: &[ClosedForm] = &[
    ClosedForm::new("hit", |scenario| predict(scenario)?.hit).written(|scenario| {
        match settings(&scenario.settings, &scenario.membership).capacity {
            Some(_) => "Σ pᵢ (1 − exp(−pᵢτ))",
            None => "Σ pᵢ λᵢ(T − RTT) / (1 + λᵢT)",
        }
    }),
    ClosedForm::new("stale", |scenario| predict(scenario)?.stale)
        .written(|_| "Σ pᵢ λᵢ(T − (1 − exp(−wᵢT)) / wᵢ) / (1 + λᵢT)"),
];

/// The predicted shares of hits and stale reads, where a closed form exists.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Prediction {
    pub(super) hit: Option<f64>,
    pub(super) stale: Option<f64>,
}

/// Returns the Zipf probability of each key, which is proportional to 1/k^`power` for the key of
/// rank k.
fn popularity(keys: i64, power: f64) -> Vec<f64> {
    let weights: Vec<f64> = (1..=keys.max(1))
        .map(|k| libm::pow(k as f64, -power))
        .collect();
    let total: f64 = weights.iter().sum();
    weights.iter().map(|weight| weight / total).collect()
}

/// Predicts the steady state of a scenario, or returns `None` if the scenario does not meet the
/// assumptions of the closed forms.
pub(super) fn predict(scenario: &Scenario) -> Option<Prediction> {
    let args = &scenario.workload;
    let membership = &scenario.membership;
    let settings = settings(&scenario.settings, membership);
    let routes_to_nearest = settings.routing == Routing::Near && membership.count(EDGES) > 0;
    if args.name("arrivals") != Some("poisson") || !routes_to_nearest || !scenario.script.is_empty()
    {
        return None;
    }
    // The closed forms assume that the first GET after expiry is a miss.
    if settings.stale_while_revalidate > Span::ZERO {
        return None;
    }
    let number = |name| args.number(name).unwrap_or(0) as f64;
    let read_share = number("reads_per_mille") / 1000.0;
    // The closed forms also assume that a write leaves the cached copies as they are.
    if !is_ideal(scenario) || read_share < 1.0 && settings.coherence != Coherence::Ttl {
        return None;
    }
    // Requests per millisecond.
    let rate = number("rate_per_s") / 1000.0;
    let keys = popularity(
        args.number("keys").unwrap_or(1),
        number("zipf_per_mille") / 1000.0,
    );
    let edges = clients_by_edge(scenario);
    let clients: f64 = edges.iter().sum();
    let shares = || {
        edges
            .iter()
            .filter(|count| **count > 0.0)
            .map(|count| count / clients)
    };
    // Averages a function of the GET and PUT rates over all keys and edges, weighted by traffic.
    let mean = |part: &dyn Fn(f64, f64) -> f64| {
        let of_edge = |share: f64| {
            let gets = keys.iter().map(|key| {
                key * part(
                    rate * read_share * key * share,
                    rate * (1.0 - read_share) * key,
                )
            });
            share * gets.sum::<f64>()
        };
        shares().map(of_edge).sum::<f64>()
    };
    match (settings.lifetime(), settings.capacity) {
        (Some(_), Some(_)) => None,
        // With a lifetime and unlimited capacity, a miss starts a cycle of mean length T + 1/λ.
        // GETs hit from the end of the fetch's round trip until the entry expires.
        (Some(lifetime_ms), None) => {
            let lifetime_ms = lifetime_ms.ms();
            let one_way_ms = one_way_delay(scenario)?;
            let hit = |get_rate: f64, _: f64| {
                (get_rate * (lifetime_ms - 2.0 * one_way_ms)).max(0.0)
                    / (1.0 + get_rate * lifetime_ms)
            };
            let stale = |get_rate: f64, put_rate: f64| {
                if put_rate > 0.0 {
                    // The expected number of GETs in a lifetime that come before the first PUT.
                    let fresh = get_rate * (1.0 - libm::exp(-put_rate * lifetime_ms)) / put_rate;
                    (get_rate * lifetime_ms - fresh) / (1.0 + get_rate * lifetime_ms)
                } else {
                    0.0
                }
            };
            Some(Prediction {
                hit: Some(mean(&hit)),
                stale: Some(mean(&stale)),
            })
        }
        // Che's approximation ignores the space that invalidations free, so it needs a read-only
        // workload.
        (None, Some(capacity)) if read_share == 1.0 => {
            let of_edge = |share: f64| share * che(&keys, capacity as f64);
            Some(Prediction {
                hit: Some(shares().map(of_edge).sum()),
                stale: None,
            })
        }
        _ => None,
    }
}

/// Returns the hit ratio of an LRU cache, by Che's approximation. `keys` holds the probability of
/// each key.
///
/// The function bisects for the characteristic time: the period in which `capacity` distinct keys
/// are requested on average. A GET is a hit if its key was requested within that period.
pub(crate) fn che(keys: &[f64], capacity: f64) -> f64 {
    if capacity >= keys.len() as f64 {
        return 1.0;
    }
    // The expected number of distinct keys in a period. Time is measured in requests.
    let occupancy = |time: f64| {
        keys.iter()
            .map(|key| 1.0 - libm::exp(-key * time))
            .sum::<f64>()
    };
    let mut low = 0.0;
    let mut high = 1.0;
    // Double the upper bound until it encloses the solution, and then bisect. Sixty halvings
    // exhaust the precision of an `f64`.
    while occupancy(high) < capacity {
        high *= 2.0;
    }
    for _ in 0..60 {
        let middle = (low + high) / 2.0;
        if occupancy(middle) < capacity {
            low = middle;
        } else {
            high = middle;
        }
    }
    keys.iter()
        .map(|key| key * (1.0 - libm::exp(-key * high)))
        .sum()
}

/// Counts, for each edge cache, the clients to which that cache is nearest.
fn clients_by_edge(scenario: &Scenario) -> Vec<f64> {
    let membership = &scenario.membership;
    let first_edge = membership.nodes_of(EDGES).start;
    let mut counts = vec![0.0; membership.count(EDGES).into()];
    for client in 0..membership.clients() {
        let node = NodeId(membership.servers() + client);
        let one_way_delay = |edge| match &scenario.latency {
            Latency::Regions(regions) => regions.one_way_latency(node, edge),
            _ => Span::ZERO,
        };
        if let Some(edge) = by_distance(membership, client, one_way_delay).first() {
            counts[usize::from(edge.0 - first_edge)] += 1.0;
        }
    }
    counts
}

/// Returns the mean delay from an edge cache to the origin in milliseconds, if it is the same for
/// all edge caches.
fn one_way_delay(scenario: &Scenario) -> Option<f64> {
    match &scenario.latency {
        Latency::Uniform { min, max } => Some((min.ms() + max.ms()) / 2.0),
        latency => Some(latency.constant()?.ms()),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn caching_a_tenth_of_zipf_keys_hits_over_a_third_of_gets() {
        let keys = popularity(1000, 0.8);
        assert!((che(&keys, 100.0) - 0.378).abs() < 0.001);
        assert!((che(&keys, 200.0) - 0.522).abs() < 0.001);
        assert_eq!(che(&keys, 1000.0), 1.0);
    }
}
