//! The evidence that a step shows, and the terms that it defines.

use super::{assert_only, checked, step, task, text};
use quorumscope_course::lesson::{Evaluation, Exhibit, Figures, Lesson, Step};
use quorumscope_engine::base::time::Time;
use std::rc::Rc;

/// A run with one request to four pBFT replicas.
const RUN: &str = "latency: { model: constant, ms: 10 }\nworkload: { requests: 1 }";

fn exhibits(step: &Rc<Step>) -> Vec<Exhibit> {
    let mut evaluation = Evaluation::new(step, &step.scenarios().expect("valid runs"));
    evaluation.finish().expect("valid queries").exhibits
}

fn showing(fields: &str) -> Rc<Step> {
    task(
        RUN,
        &format!(
            "stop: 50\nshow:\n  label: It\n  {}",
            fields.replace("; ", "\n  ")
        ),
    )
}

#[test]
fn each_kind_is_measured_in_the_run() {
    for (fields, value, highlighted) in [
        (
            "figure: latency_mean_ms; unit: ms; decimals: 1",
            "50.0 ms",
            0,
        ),
        ("figure: all_answered", "yes", 0),
        ("count: sent(kind = prepare)", "9", 9),
        ("count: lost", "0", 0),
        ("nodes: delivered(kind = pre-prepare)", "R1, R2, R3", 3),
        ("from: sent(kind = commit); to: response", "20 ms", 2),
        ("from: sent(kind = prepare); to: lost", "> 30 ms", 1),
    ] {
        let exhibit = &exhibits(&showing(fields))[0];
        assert_eq!(
            (&*exhibit.text(), exhibit.events.len()),
            (value, highlighted),
            "{fields}"
        );
    }
    let interval = exhibits(&showing("from: executed; to: response"))[0].interval;
    assert_eq!(interval, Some((Time(40_000), Time(50_000))));
}

#[test]
fn a_comparison_measures_both_runs_unless_a_query_fixes_its_run() {
    let measured = |query: &str| {
        let all = exhibits(&step(&format!(
            "```run four\n{RUN}\n```\n```run seven\nlike: four\nnodes: 7\n```\n\
            ```task\nfigures: {{ n: servers }}\nshow: {{ label: It, figure: {query} }}\n```\n"
        )));
        Vec::from_iter(
            all.iter()
                .map(|exhibit| (exhibit.run, exhibit.number.unwrap())),
        )
    };
    assert_eq!(measured("servers"), [(Some(0), 4.0), (Some(1), 7.0)]);
    assert_eq!(measured("n"), [(Some(0), 4.0)]);
    assert_eq!(measured("seven.servers"), [(Some(1), 7.0)]);
    assert_eq!(measured("seven.servers - servers"), [(None, 3.0)]);
}

#[test]
fn evidence_that_the_picture_cannot_show_is_reported() {
    assert_only(
        &checked(&showing("figure: lost.time_ms")),
        "11 error",
        "no such event",
    );
    assert_only(
        &checked(&showing("count: messages")),
        "11 error",
        "events are expected",
    );
    assert_only(
        &checked(&showing("from: response; to: request")),
        "12 error",
        "ends before it starts",
    );
    let early = task(RUN, "stop: 20\nshow: { label: Replies, count: response }");
    assert_only(
        &checked(&early),
        "2 warning",
        "\"Replies\" includes events after",
    );
}

#[test]
fn a_malformed_entry_is_refused_with_its_cause() {
    for (fields, cause) in [
        ("show: { figure: 1 }", "add a \"label\""),
        ("show: { label: A, from: request }", "exactly one of"),
        (
            "show: { label: A, figure: 1, count: lost }",
            "exactly one of",
        ),
        ("show: { label: A, figur: 1 }", "figure"),
        ("show: [1, 2, 3, 4, 5]", "at most 4"),
        ("terms: [quorum, xyzzy]", "no term \"xyzzy\""),
    ] {
        let error = Lesson::parse(&text(&format!("```task\n{fields}\n```\n"))).unwrap_err();
        assert!(error.to_string().contains(cause), "{error}");
    }
}

#[test]
fn a_figure_that_the_stage_contradicts_at_the_stop_gets_a_warning() {
    let shown = |stop| {
        checked(&task(
            RUN,
            &format!("stop: {stop}\nshow: {{ label: It, figure: answered }}"),
        ))
    };
    assert_eq!(shown(50), [""; 0]);
    assert_only(
        &shown(45),
        "",
        "warning \"It\" is 1 at the end of the run, but 0 where",
    );
}

#[test]
fn a_figure_that_reads_a_hidden_run_is_marked() {
    let runs = "```run\nnodes: 4\n```\n```run other\nhidden: true\nnodes: 7\n```";
    let show = ["servers", "other.servers", "other.servers - servers"]
        .map(|figure| format!("  - {{ label: It, figure: {figure} }}\n"));
    let all = exhibits(&step(&format!(
        "{runs}\n```task\nshow:\n{}```\n",
        show.concat()
    )));
    assert_eq!(
        Vec::from_iter(all.iter().map(|exhibit| exhibit.is_off_stage)),
        [false, true, true]
    );
}

#[test]
fn a_label_that_yaml_cuts_short_gets_a_warning() {
    let task =
        "```run\nnodes: 4\n```\n```task\nshow:\n  label: Request #1\n  figure: answered\n```\n";
    let warnings = Lesson::parse(&text(task)).unwrap().warnings;
    assert!(
        warnings[0].to_string().contains("is a comment in YAML"),
        "{warnings:?}"
    );
}

#[test]
fn a_term_is_defined_by_the_introduction_or_else_by_the_glossary() {
    let plain = "# Test\n- **[Quorum](term:quorum)**: enough nodes.\n\n## Step\nWhy?\n";
    assert!(Lesson::parse(plain).unwrap().opens_with_introduction());
    let lesson = Lesson::parse(&format!(
        "{plain}```task\nterms: [quorum, idempotence]\n```"
    ))
    .unwrap();
    assert!(!lesson.opens_with_introduction());
    let defined = lesson
        .definitions(&lesson.steps[0])
        .plain(&Figures::default());
    assert!(
        defined.starts_with("Quorum: enough nodes. Idempotence: An operation"),
        "{defined}"
    );
}
