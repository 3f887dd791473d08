//! Tests of `quorumscope failures`: the table of every system, its formats and its refusals.

#[path = "../../../tests/tests/it/goldens/file.rs"]
mod file;

use super::commands::{quorumscope, text};
use quorumscope_engine::scenario::Scenario;
use quorumscope_export::link::{LinkExtras, fragment};
use quorumscope_systems::LISTED;
use serde_json::Value;

fn table(args: &[&str]) -> String {
    let output = quorumscope(&[&["failures"], args].concat(), "");
    assert_eq!(
        (output.status.code(), &*text(&output.stderr)),
        (Some(0), "")
    );
    text(&output.stdout)
}

#[test]
fn the_table_of_every_system_is_unchanged() {
    let systems = LISTED
        .iter()
        .map(|listed| format!("?protocol={}", listed.name));
    let variants = [
        "?n=4 --beside raft",
        "?n=3",
        "?protocol=raft --node 0",
        "?protocol=hadoop --node 1",
    ];
    let all = systems.chain(variants.map(String::from));
    let tables = all.map(|arguments| {
        format!(
            "# {arguments}\n{}",
            table(&Vec::from_iter(arguments.split(' ')))
        )
    });
    let difference = file::difference("failure-tables", &Vec::from_iter(tables).join("\n"));
    assert!(difference.is_none(), "{}", difference.unwrap_or_default());
}

#[test]
fn each_row_links_to_a_run_with_its_outcome() {
    let document = table(&[
        "?protocol=raft&n=3",
        "--json",
        "--page",
        "https://example.org/",
    ]);
    let document: Value = serde_json::from_str(&document).unwrap();
    let rows = document["rows"].as_array().unwrap();
    assert_eq!(rows.len(), 10);
    for row in rows {
        let link = row["link"].as_str().unwrap();
        assert!(link.starts_with("https://example.org/#s=1."), "{link}");
        let report: Value =
            serde_json::from_slice(&quorumscope(&["run", link], "").stdout).unwrap();
        assert_eq!(
            report["outcome"]["kind"], row["results"][0]["outcome"],
            "{row}"
        );
    }
}

#[test]
fn the_faults_that_are_left_out_are_named() {
    let output = quorumscope(&["failures", "--preset", "crashed-primary"], "");
    let warning = text(&output.stderr);
    assert_eq!(output.status.code(), Some(0));
    assert!(
        warning.contains("leaves out") && warning.contains("crashes"),
        "{warning}"
    );
}

#[test]
fn the_files_have_every_cell_and_keep_names_as_text() {
    let csv = table(&["?n=4", "--beside", "raft", "--csv"]);
    let mut reader = csv::Reader::from_reader(csv.as_bytes());
    let records = Vec::from_iter(reader.records().map(Result::unwrap));
    assert_eq!(records.len(), 20);
    let svg = table(&["?n=4", "--beside", "raft", "--svg"]);
    // A cell may take several lines.
    let lines = svg
        .lines()
        .filter_map(|line| Some(line.strip_suffix("</text>")?.split_once('>')?.1));
    let words = Vec::from_iter(lines).join(" ");
    assert!(
        records.iter().all(|record| words.contains(&record[10])),
        "{svg}"
    );
    let named = quorumscope(&["failures", "-", "--svg"], r#"{ "names": ["<b>A"] }"#);
    assert!(
        text(&named.stdout).contains("&lt;b&gt;A"),
        "{}",
        text(&named.stderr)
    );
}

#[test]
fn bad_flags_and_long_runs_are_refused() {
    let endless = r#"{ "protocol": "detector", "nodes": 16, "settings": { "beat_ms": 5 } }"#;
    for (args, input, status, reason) in [
        (
            &["?n=4", "--node", "4"][..],
            "",
            2,
            "the servers are 0 to 3",
        ),
        (&["?n=4", "--beside", "rafd"], "", 2, "is not a system"),
        (&["?n=4", "--beside", "without:1"], "", 2, "the first row"),
        (&["-"], endless, 3, "at most 500000 events"),
    ] {
        let output = quorumscope(&[&["failures"], args].concat(), input);
        assert_eq!(output.status.code(), Some(status), "{args:?}");
        assert!(
            text(&output.stderr).contains(reason),
            "{}",
            text(&output.stderr)
        );
    }
}

#[test]
fn a_link_to_the_table_gives_its_columns_and_its_node() {
    assert!(
        table(&["https://example.org/?view=failures&beside=raft"])
            .lines()
            .next()
            .unwrap()
            .contains("Raft")
    );
    let flags = ["?n=4", "--beside", "raft", "--node", "2", "--json"];
    let document: Value = serde_json::from_str(&table(&flags)).unwrap();
    let again: Value = serde_json::from_str(&table(&[
        document["rows"][0]["link"].as_str().unwrap(),
        "--json",
    ]))
    .unwrap();
    assert_eq!(
        [&again["node"], &again["columns"]],
        [&document["node"], &document["columns"]]
    );
}

#[test]
fn the_figure_has_the_width_of_a_page_of_notes_unless_it_has_a_size() {
    let svg = |more: &[&str]| table(&[&["?n=4", "--svg"], more].concat());
    assert!(svg(&[]).contains(r#"viewBox="0 0 720 "#));
    assert!(svg(&["--size", "column"]).contains(r#"viewBox="0 0 390 "#));
}

#[test]
fn what_the_table_cannot_take_from_a_link_gets_a_warning() {
    for view in ["beside=nothing", "beside=without:1"] {
        let link = format!("?preset=crashed-primary&view=failures&{view}");
        let output = quorumscope(&["failures", &link], "");
        assert!(output.status.success(), "{view}");
        assert!(text(&output.stderr).contains("has no effect"), "{view}");
    }
}

#[test]
fn a_link_whose_failing_node_is_no_server_gets_a_warning() {
    let extras = LinkExtras {
        view: Some(serde_json::json!({ "deck": "failures", "failing": 4 })),
        ..LinkExtras::default()
    };
    let link = fragment(&Scenario::default(), &extras).unwrap();
    let output = quorumscope(&["failures", &link], "");
    assert!(output.status.success());
    assert!(text(&output.stderr).contains("failing node 4 has no effect"));
}
