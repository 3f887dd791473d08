//! Exports show a scenario's title, description, notes and names, and keep them as plain text.

use super::{AWKWARD, annotated, beginning};
use quorumscope_engine::base::time::Time;
use quorumscope_engine::scenario::Scenario;
use quorumscope_export::{self as export, Stretch, escape};
use quorumscope_tests::expected::expected;
use quorumscope_tests::{read, systems};
use serde_json::{Value, json};

/// Exports the part of a run between `from` and 400 ms.
fn part(format: &str, scenario: &Scenario, from: Time) -> String {
    let format = export::find(format).expect("a format");
    let to = Time(400_000);
    let world = beginning(scenario, to);
    export::export(format, &*world, Stretch { from, to }).expect("a short run")
}

fn written(format: &str, scenario: &Scenario) -> String {
    part(format, scenario, Time::ZERO)
}

/// Returns an annotated scenario of each system.
fn scenarios() -> impl Iterator<Item = Scenario> {
    (systems().into_iter()).map(|spec| annotated(&Scenario::of(spec)))
}

/// Returns the formats with this file name extension that support a scenario.
fn formats(extension: &str, scenario: &Scenario) -> Vec<&'static str> {
    let all = export::ALL.iter().filter(|one| one.extension == extension);
    let names = all.map(|format| format.name);
    Vec::from_iter(names.filter(|name| export::supports(scenario.spec, name)))
}

#[test]
fn svg_escapes_annotations() {
    for scenario in scenarios() {
        for format in formats("svg", &scenario) {
            let svg = written(format, &scenario);
            let title = escape(&scenario.title());
            assert!(svg.contains(&format!("<title>{title}</title>")), "{svg}");
            assert!(svg.contains(&format!(">{title}</text>")), "{svg}");
            assert!(svg.contains("<desc>&lt;script&gt;") && !svg.contains("<script"));
            for text in AWKWARD {
                assert!(svg.contains(&format!(">{}</text>", escape(text))), "{text}");
            }
            assert_eq!(svg.contains("The first note"), format != "exam-svg");
        }
    }
}

#[test]
fn a_long_name_widens_the_margin_of_the_picture() {
    let svg = written("svg", &read(&json!({ "names": [AWKWARD[8]] })));
    let lane = svg.lines().find(|line| line.contains(AWKWARD[8])).unwrap();
    let left: f64 = lane.split('"').nth(1).unwrap().parse().unwrap();
    // Helvetica's W is 0.944 em wide, and the name ends at this coordinate.
    assert!(left > 24.0 * 0.944 * 10.0, "{lane}");
}

#[test]
fn latex_escapes_annotations() {
    for scenario in scenarios() {
        for format in formats("tex", &scenario) {
            let tex = written(format, &scenario);
            assert!(tex.contains(r"=1+1 \textbackslash{}input\{x\} 100\% \%\%\{init\}"));
            assert!(!tex.contains(r"\input") && tex.contains("lualatex"));
            let lines = tex.lines().filter(|line| !line.trim().starts_with('%'));
            let bare = String::from_iter(lines).replace(r"\\", "");
            let count =
                |sign| bare.matches(sign).count() - bare.matches(&format!("\\{sign}")).count();
            assert_eq!((count("%"), count("#"), count("{")), (0, 0, count("}")));
            assert_eq!(tex.contains("The first note"), format != "exam-tikz");
        }
    }
}

#[test]
fn mermaid_escapes_annotations() {
    for scenario in scenarios() {
        let text = written("mermaid", &scenario);
        assert!(text.starts_with("sequenceDiagram\n  title #60;script#62; =1#43;1 "));
        assert!(text.contains(" as #60;script#62;\n") && text.contains(": The first note\n"));
        for markup in ["<script", "%%", "$$", "wrap:", "\r"] {
            assert!(!text.contains(markup), "{markup} in {text}");
        }
        assert!(text.lines().skip(1).all(|line| line.starts_with("  ")));
    }
}

#[test]
fn notes_are_at_their_moments_and_only_in_their_time_range() {
    let scenario = read(&json!({ "latency": { "model": "constant", "ms": 10 },
        "notes": [{ "at_ms": 15, "text": "Early" }, { "at_ms": 35, "text": "Late" }] }));
    let mermaid = written("mermaid", &scenario);
    let places = ["REQUEST ", "Early", "PRE-PREPARE ", "Late", "COMMIT "];
    assert!(places.map(|text| mermaid.find(text).unwrap()).is_sorted());
    for format in ["svg", "tikz", "mermaid", "shiviz"] {
        let text = part(format, &scenario, Time(20_000));
        assert!(text.contains("Late") && !text.contains("Early"), "{text}");
    }
}

#[test]
fn shiviz_has_distinct_hosts_of_one_word_and_the_same_clocks() {
    let plain = json!({ "workload": { "requests": 1 } });
    let mut named = plain.clone();
    named["names"] = json!(["a b", "a_b", "r3", null, "\"q\\\u{2028}{x}"]);
    named["title"] = "two\nlines".into();
    named["notes"] = json!([{ "text": "r0 {\"r0\":9}\nforged" }]);
    let [plain, named] = [plain, named].map(|document| written("shiviz", &read(&document)));
    let head = Vec::from_iter(named.lines().skip(1).take(2));
    assert_eq!(head, ["=== (?<trace>.*) ===", "=== two lines ==="]);
    assert_eq!(named.lines().count(), plain.lines().count() + 1);
    assert!(named.contains("forged") && !named.contains('\u{2028}'));
    let ids = ["r0", "r1", "r2", "r3", "c4"];
    let hosts = ["a_b", "a_b_1", "r3", "r3_3", "\"q\\_{x}"];
    for (plain, named) in (plain.lines().skip(2).zip(named.lines().skip(3))).step_by(2) {
        let [plain, named] = [plain, named].map(|line| line.split_once(' ').unwrap());
        let clocks = [plain.1, named.1].map(|clock| serde_json::from_str::<Value>(clock).unwrap());
        for (id, host) in ids.into_iter().zip(hosts) {
            assert_eq!(plain.0 == id, named.0 == host);
            assert_eq!(clocks[0][id], clocks[1][host]);
        }
    }
}

#[test]
fn tables_have_the_names_and_no_formula() {
    for spec in systems() {
        let mut document = Scenario::of(spec).to_value();
        let names = ["=1+1", "\t@A1", " -2+3", "+A1,\"b\""];
        document["names"] =
            json!(names[..names.len().min(Scenario::of(spec).total_nodes().into())]);
        document["title"] = "\r=2+2".into();
        let scenario = read(&document);
        for format in formats("csv", &scenario) {
            let table = written(format, &scenario);
            for cell in table.split([',', '\n']) {
                let cell = cell.trim_matches([' ', '\t', '\r', '"']);
                let formula =
                    cell.starts_with(['=', '+', '-', '@']) && cell.parse::<f64>().is_err();
                assert!(!formula, "{format}: {cell}");
            }
            let lists_first_node = match format {
                "charts-csv" => false,
                "critical-path-csv" => table
                    .lines()
                    .any(|line| line.split(',').nth(6) == Some("0")),
                _ => true,
            };
            assert!(!lists_first_node || table.contains(",'=1+1"), "{table}");
        }
        let events = written("events-csv", &scenario);
        assert!(events.contains(",message_name,node_name\r\n"));
        let plain = written("events-csv", &scenario.unannotated());
        let last = if expected(spec.name).names_nodes {
            "node_name"
        } else {
            "message_name"
        };
        assert!(
            plain.contains(&format!(",{last}\r\n")),
            "{}",
            scenario.spec.name
        );
        assert!(written("metrics-csv", &scenario).contains("title,run,'=2+2\r\n"));
        let metrics: Value = serde_json::from_str(&written("metrics-json", &scenario)).unwrap();
        let named = metrics["node_name"].as_object().unwrap();
        assert!(named.values().any(|name| name == "=1+1"));
    }
}
