//! The plots of the chapters show what their closed forms predict.

use super::steps;
use quorumscope_engine::declarations::metric::Unit;
use quorumscope_engine::registry;
use quorumscope_exploration::sweep::Results;
use quorumscope_systems::FrontEndFields;

/// How far a median may be from its closed form: first as a share, and then as a whole number of
/// rounds.
const TOLERANCES: [f64; 2] = [0.03, 1.0];

#[test]
#[ignore = "slow tier"]
fn every_plot_is_complete_and_follows_its_closed_form() {
    let mut predicted = Vec::new();
    let mut far = Vec::new();
    for step in steps() {
        let Some(sweep) = step.plot.as_ref().map(|plot| plot.sweep().unwrap()) else {
            continue;
        };
        let mut results = Results::new(
            &sweep,
            registry::system(sweep.scenario().spec.name).closed_forms(),
        )
        .unwrap();
        (0..sweep.runs()).for_each(|run| results.add(sweep.run(run)));
        let metric = sweep.metrics()[0];
        let tolerance = TOLERANCES[usize::from(metric.unit != Unit::Share)];
        for point in results.points(metric) {
            let counts = (point.measured as u64, point.cut_short);
            assert_eq!(counts, (sweep.seeds(), 0), "{}", step.name);
            if let Some((value, theory)) = point.value.zip(point.theory) {
                predicted.push(metric.name);
                if (value - theory).abs() > tolerance {
                    far.push((step.name.clone(), value, theory));
                }
            }
        }
    }
    assert_eq!(far, []);
    for metric in ["residue", "attack_success", "attacker_share"] {
        assert!(predicted.contains(&metric), "{metric}");
    }
}
