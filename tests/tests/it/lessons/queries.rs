//! Lesson queries evaluate to the values of their runs.

use super::step;
use quorumscope_course::lesson::{Evaluation, Figures};

/// Asserts the values of queries on `run`. Queries may also refer to a second run, `seven`, which
/// has seven replicas and one request.
#[track_caller]
fn assert_values(run: &str, queries: &[(&str, &str)]) {
    let step = step(&format!(
        "```run\n{run}\n```\n```run seven\nnodes: 7\nworkload: {{ requests: 1 }}\n```"
    ));
    let mut evaluation = Evaluation::new(&step, &step.scenarios().expect("the runs are valid"));
    evaluation.finish().expect("the step has no query");
    for (query, expected) in queries {
        match evaluation.query(query) {
            Ok(lines) => assert_eq!(lines.join(" "), *expected, "{query}"),
            Err(error) => assert!(
                expected.len() > 8 && error.problem.message.contains(expected),
                "{query}: {error}"
            ),
        }
    }
}

/// A run with one pBFT request, in which each of the five message delays takes 10 ms.
const ONE_REQUEST: &str = "latency: { model: constant, ms: 10 }\nworkload: { requests: 1 }";

#[test]
fn operators_have_their_usual_precedence() {
    assert_values(
        ONE_REQUEST,
        &[
            ("1 + 2 * 3 - 8 / 2 / 2", "5"),
            ("-(1 + 2) * 2", "-6"),
            ("not 1 > 2 and 2 >= 2 or false", "true"),
            ("1 / 0 > 0 or 1 / 0 <= 0", "false"),
            (
                "near(pow(2, 3), abs(-9), 1) and round(2.5) != floor(2.5)",
                "true",
            ),
            ("max(1, 3, 2) + min(4, 5) + sum(1, 1) + mean(1, 3)", "11"),
        ],
    );
}

#[test]
fn events_are_selected_counted_and_read() {
    assert_values(
        ONE_REQUEST,
        &[
            ("messages", "29"),
            ("seven.messages - messages(prepare, commit)", "71"),
            ("sum(sent(kind = pre-prepare).copies)", "3"),
            ("count(delivered(kind = commit, to = 1, from != 0))", "2"),
            ("first(response).latency_ms == latency_mean_ms", "true"),
            ("response.time_ms", "50"),
            ("response.replies", "2"),
            ("distinct(executed.node)", "4"),
            ("count(executed or response or executed)", "5"),
            ("nth(delivered, 2).time_ms", "20"),
            ("largest(delivered, time_ms).kind", "\"reply\""),
            ("smallest(delivered, time_ms).role", "\"replica\""),
            (
                "count(reached(name = prepared, time_ms < first(executed).time_ms))",
                "4",
            ),
            (
                "first(causes(response)).time_ms + count(causes(response, 2))",
                "3",
            ),
            ("first(failure).time_ms", "no value"),
        ],
    );
}

#[test]
fn a_run_and_its_scenario_are_measured() {
    assert_values(
        "script: [{ do: crash, node: 0 }, { do: crash, node: 1 }]",
        &[
            (
                "holds(agreement) and not violated(agreement) and not all_answered",
                "true",
            ),
            (
                "faults == faults(crash) and faults == crashes_of(0, 3) and actions == 2",
                "true",
            ),
            ("longest_wait_ms > 15000 and end_ms == 20000", "true"),
            ("scenario(\"script.*.do\")", "\"crash\" \"crash\""),
            ("report(\"scenario.nodes\") == servers", "true"),
        ],
    );
    assert_values(
        "preset: two-of-four",
        &[(
            "byzantine == 2 and violated(agreement) and not holds",
            "true",
        )],
    );
    assert_values(
        "preset: cristian-lopsided",
        &[("first(clock_set).error_ms", "-20")],
    );
}

#[test]
fn scripted_requests_and_properties_judged_at_the_end_count() {
    let scripted = "workload: { requests: 0 }\nscript: [{ do: request }]";
    assert_values(scripted, &[("all_answered", "true")]);
    assert_values(
        "preset: dies-with-the-primary",
        &[("not holds(kept) and violated(kept)", "true")],
    );
}

#[test]
fn a_mistake_in_a_query_is_named() {
    assert_values(
        ONE_REQUEST,
        &[
            ("latency_mean", "did you mean \"latency_mean_ms\""),
            ("servers-1", "spaces around the minus"),
            ("sent(kind = prepar)", "did you mean \"prepare\""),
            ("holds(agreemant)", "did you mean \"agreement\""),
            ("response.time", "unknown field"),
            ("sevn.messages", "no run named"),
            ("response > 1", "use count("),
            ("1 < 2 < 3", "join two comparisons"),
            ("count()", "cannot take 0 arguments"),
            ("sent(4)", "by their fields"),
            ("scenario(\"setings.r\")", "there is no field"),
            ("true or nonsense", "unknown name"),
            (&"(".repeat(100), "nested more than"),
            (&"1 + ".repeat(200), "longer than"),
        ],
    );
}

#[test]
fn placeholders_are_filled_from_the_run() {
    let step = step(&format!(
        "{{{{ third }}}}, {{{{ third : 3 }}}}, `{{{{ code }}}}`\n```run\n{ONE_REQUEST}\n```\n```task\nfigures:\n  all: messages\n  third: all / 3\n```"
    ));
    let outcome = Evaluation::new(&step, &step.scenarios().unwrap())
        .finish()
        .unwrap();
    assert_eq!(
        step.question.plain(&outcome.figures),
        "9.67, 9.667, {{ code }}"
    );
    assert_eq!(
        [1796.356, 17.46, 0.5, 0.001_234, -0.0, 99.96].map(Figures::number),
        ["1796", "17.5", "0.5", "0.00123", "0", "100"]
    );
}
