//! Tests the field `plot` of a step.

use super::{assert_only, checked, task, text};
use quorumscope_course::lesson::Lesson;

#[test]
fn a_plot_varies_the_first_run_with_its_own_changes() {
    let step = task(
        "protocol: pbft\nseed: 9",
        "plot:\n  title: Cost\n  vary: { n: '4..7:3', batch: [1, 2] }\n  metric: answered\n  seeds: 3\n  with: { workload: { requests: 2 } }",
    );
    let sweep = step.plot.as_ref().unwrap().sweep().unwrap();
    assert_eq!((sweep.title(), sweep.runs()), (Some("Cost"), 12));
    let last = sweep.scenario_of(11).unwrap();
    assert_eq!((last.servers(), last.seed), (7, 11));
    assert_eq!(sweep.run(11).values, [Some(2.0)]);
    assert_ne!(step.scenarios().unwrap()[0].workload, last.workload);
}

#[test]
fn an_invalid_plot_is_reported_at_its_line() {
    for (fields, part) in [
        ("vary: { n: 4 }, metric: answerd", "answered"),
        ("vary: { colour: 4 }, metric: answered", "unknown field"),
        (
            "vary: { n: 4, batch: 1, loss: 0 }, metric: answered",
            "two fields",
        ),
        ("vary: { n: 4 }, metric: answered, seeds: 60000", "at most"),
    ] {
        let step = task("protocol: pbft", &format!("plot: {{ {fields} }}"));
        assert_only(&checked(&step), "7 error", part);
    }
    for (run, part) in [("", "needs a run"), ("```run\n```\n", "\"metric\"")] {
        let body = format!("{run}```task\nplot: {{ vary: {{ n: 4 }} }}\n```\n");
        let error = Lesson::parse(&text(&body)).unwrap_err().to_string();
        assert!(error.contains(part), "{error}");
    }
}
