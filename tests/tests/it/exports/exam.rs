//! Exam sheets: a scripted space-time diagram and its table of timestamps, blank and solved.

use super::{part, whole};
use quorumscope_engine::base::time::Time;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::world::World;
use quorumscope_export::{self as export, Stretch};
use quorumscope_tests::channels::recorded;
use quorumscope_tests::read;
use quorumscope_tests::scripted_events::{document, events};
use serde_json::{Value, json};

fn run(document: &Value) -> Box<dyn World> {
    recorded(&read(document))
}

/// Returns a run of three processes, in which one message is overtaken, one is lost, and one event
/// has no name.
fn exam() -> Box<dyn World> {
    let mut exam = document(&json!([
        { "at_ms": 5, "do": "event", "node": 0, "name": "a", "to": 2, "message_name": "m1",
            "arrives_ms": 60, "received_as": "f" },
        { "at_ms": 10, "do": "event", "node": 0, "name": "b", "to": 1, "message_name": "m2",
            "received_as": "c" },
        { "at_ms": 30, "do": "event", "node": 1, "name": "d", "to": 2, "message_name": "m3",
            "received_as": "e1" },
        { "at_ms": 65, "do": "cut", "from": 2, "to": 0 },
        { "at_ms": 70, "do": "event", "node": 2, "to": 0 },
    ]));
    exam["title"] = "Question 3".into();
    exam["names"] = json!(["p1", "p2", "p3"]);
    run(&exam)
}

#[test]
fn the_table_lists_each_event_with_its_timestamps() {
    assert_eq!(
        Vec::from_iter(whole("stamps-csv", &*exam()).lines()),
        [
            "event,node,node_name,at_ms,kind,message,peer,lamport,vector",
            "a,0,p1,5,send,m1,p3,1,\"[1,0,0]\"",
            "b,0,p1,10,send,m2,p2,2,\"[2,0,0]\"",
            "c,1,p2,20,receive,m2,p1,3,\"[2,1,0]\"",
            "d,1,p2,30,send,m3,p3,4,\"[2,2,0]\"",
            "e1,2,p3,40,receive,m3,p2,5,\"[2,2,1]\"",
            "f,2,p3,60,receive,m1,p1,6,\"[2,2,2]\"",
            "e2,2,p3,70,send,m4,p1,7,\"[2,2,3]\"",
        ]
    );
}

#[test]
fn the_solution_is_the_blank_sheet_with_the_timestamps_added() {
    let world = exam();
    for (kind, open, close) in [("svg", '>', '<'), ("tikz", '{', '}')] {
        let [blank, solved] =
            ["exam", "solution"].map(|of| whole(&format!("{of}-{kind}"), &*world));
        let count =
            |sheet: &str, text: &str| sheet.matches(&format!("{open}{text}{close}")).count();
        assert!(blank.lines().all(|line| solved.contains(line)));
        for event in events(&*world) {
            // On the solved sheet, each timestamp appears twice: in the diagram and in the table.
            for stamp in [&event["lamport"], &event["vector"]].map(Value::to_string) {
                assert_eq!((count(&blank, &stamp), count(&solved, &stamp)), (0, 2));
            }
        }
        for name in ["a", "f", "e1", "e2"] {
            assert_eq!(count(&blank, name), 2, "{name}");
        }
        for text in ["Question 3", "p1", "m1", "m4", "sends m1 to p3"] {
            assert!(count(&blank, text) > 0, "{text}");
        }
        assert!(blank.contains("A cross marks a lost message."));
        for noise in ["cut", "fault", "seed", "trace", " ms"] {
            assert!(!solved.contains(noise), "{noise}");
        }
    }
}

/// Returns the first four numbers of each element with this tag in the diagram.
fn shapes(svg: &str, tag: &str) -> Vec<[f64; 4]> {
    let lines = svg.lines().skip_while(|line| *line != "<g id=\"diagram\">");
    let lines = lines.take_while(|line| *line != "</g>");
    let numbers = |line: &str| {
        let mut values = line.split('"').skip(1).step_by(2);
        [(); 4].map(|()| {
            values
                .next()
                .and_then(|value| value.parse().ok())
                .expect("a number")
        })
    };
    Vec::from_iter(lines.filter(|line| line.starts_with(tag)).map(numbers))
}

#[test]
fn no_label_touches_another_label_or_a_line() {
    let generated =
        |seed: u64| run(&json!({ "protocol": "logical", "seed": seed, "nodes": 3 + seed % 2 }));
    for world in (1..=12).map(generated).chain([exam()]) {
        let svg = whole("solution-svg", &*world);
        let labels = shapes(&svg, "<rect");
        let lines = shapes(&svg, "<line");
        assert!(labels.len() >= 3 * events(&*world).len());
        for (index, [x, y, width, height]) in labels.iter().enumerate() {
            let right = x + width - 0.2;
            let bottom = y + height - 0.2;
            let left = x + 0.2;
            let top = y + 0.2;
            for [x, y, width, height] in &labels[..index] {
                assert!(right < *x || x + width < left || bottom < *y || y + height < top);
            }
            for [x1, y1, x2, y2] in &lines {
                for share in (0..=200).map(|step| f64::from(step) / 200.0) {
                    let (x, y) = (x1 + (x2 - x1) * share, y1 + (y2 - y1) * share);
                    let inside = (left..right).contains(&x) && (top..bottom).contains(&y);
                    assert!(!inside, "seed {}", world.scenario().seed);
                }
            }
        }
    }
}

#[test]
fn a_time_range_keeps_the_timestamps_and_the_messages_that_cross_its_ends() {
    let from = Time(15_000);
    let to = Time(35_000);
    let svg = part("solution-svg", &*exam(), Stretch { from, to });
    for text in [">[2,1,0]<", ">m2<", ">m3<"] {
        assert!(svg.contains(text), "{text}");
    }
    assert!(!svg.contains("[2,0,0]") && !svg.contains("[2,2,1]"));
    let from = Time(900_000);
    let to = Time::NEVER;
    assert!(!part("exam-svg", &*exam(), Stretch { from, to }).contains("<circle"));
}

#[test]
fn too_many_events_are_refused_and_unintended_ones_get_a_warning() {
    let format = export::find("exam-svg").unwrap();
    let busy = run(&json!({ "protocol": "logical", "settings": { "events": 50 } }));
    let problem = export::export(format, &*busy, Stretch::ALL).unwrap_err();
    assert!(problem.message.contains("at most 100"), "{problem}");
    let warns = |scenario: &Scenario| export::warning(format, scenario).is_some();
    let mixed = read(&json!({ "protocol": "logical", "script": [{ "do": "event", "node": 0 }] }));
    assert!(warns(&mixed) && !warns(busy.scenario()) && !warns(exam().scenario()));
}
