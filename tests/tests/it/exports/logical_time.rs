//! Every export of logical time has the events of the nodes, with their names and timestamps.

use super::{part, whole};
use quorumscope_engine::analysis::logical_time::{LogicalTime, name_of};
use quorumscope_engine::base::time::Time;
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::world::World;
use quorumscope_export::{self as export, Piece, Stretch, Writing};
use quorumscope_systems::presets::find;
use quorumscope_tests::channels::recorded;
use quorumscope_tests::read;
use quorumscope_tests::scripted_events::{eleven_events, events, scripted};
use serde_json::{Value, json};

/// Returns runs with presets, generated events, and faults that change how messages leave and
/// arrive.
fn runs() -> Vec<Box<dyn World>> {
    let preset = |name| recorded(&find(name).expect("a preset").scenario());
    let mut all = vec![
        eleven_events(),
        preset("named-events"),
        preset("multicast-overtaken"),
        recorded(&read(&json!({ "protocol": "logical", "nodes": 12 }))),
    ];
    for fault in [
        json!({ "do": "silence", "node": 0 }),
        json!({ "do": "crash", "node": 2 }),
        json!({ "do": "duplicate", "from": 0 }),
        json!({ "do": "corrupt", "node": 0, "behaviour": "delay", "delay_ms": 5 }),
    ] {
        all.push(scripted(&json!([
            fault,
            { "do": "event", "node": 0, "recipients": [1, 2], "name": "a", "received_as": "b,c" },
            { "do": "event", "node": 0, "to": 0 },
            { "at_ms": 30, "do": "event", "node": 1, "to": 0 },
        ])));
    }
    all
}

#[test]
fn all_exports_have_each_event_once_with_the_timestamps_of_its_node() {
    for world in runs() {
        let events = events(&*world);
        for format in ["shiviz", "tikz", "mermaid", "svg-stamps", "events-csv"] {
            let text = whole(format, &*world);
            for event in &events {
                let lamport = &event["lamport"];
                let vector = &event["vector"];
                let stamps = match format {
                    "svg-stamps" => format!(">{vector}<"),
                    "tikz" => format!("{{{vector}}}"),
                    "events-csv" => format!(",{lamport},\"{vector}\","),
                    _ => format!("L={lamport} {vector}"),
                };
                assert_eq!(text.matches(&stamps).count(), 1, "{stamps} in {text}");
            }
        }
        let entries = whole("shiviz", &*world).lines().count() / 2 - 1;
        assert_eq!(entries, events.len());
    }
}

#[test]
fn the_diagram_of_the_page_has_the_same_names_and_numbers() {
    for world in runs() {
        let mut stamps = LogicalTime::default();
        stamps.update(&world.event_log().events, world.nodes());
        let nodes = (0..world.nodes() as u16).map(NodeId);
        let shown = nodes.flat_map(|node| stamps.within(node, Time::ZERO, Time::NEVER));
        let name = |stamp| name_of(stamp, world.event_log(), world.scenario());
        let shown: Vec<Value> = (shown.map(|stamp| json!([name(stamp), stamp.number]))).collect();
        let own = |event: &Value| json!([event["name"], event["lamport"]]);
        assert_eq!(shown, Vec::from_iter(events(&*world).iter().map(own)));
    }
}

#[test]
fn shiviz_has_the_vectors_of_the_key_and_counts_a_time_range_from_one() {
    let world = eleven_events();
    let last = "receives m3 from n2 at 25 ms, L=5 [2,4,2]\n";
    let text = whole("shiviz", &*world);
    assert!(text.ends_with(&format!("n1 {{\"n0\":2,\"n1\":4,\"n2\":2}}\n{last}")));
    let from = Time(13_000);
    let text = part(
        "shiviz",
        &*world,
        Stretch {
            from,
            ..Stretch::ALL
        },
    );
    assert!(text.ends_with(&format!("n1 {{\"n1\":1,\"n2\":1}}\n{last}")));
}

#[test]
fn the_table_is_the_same_when_written_in_pieces_and_keeps_its_columns() {
    let world = eleven_events();
    let stretch = Stretch {
        from: Time(13_000),
        ..Stretch::ALL
    };
    let format = export::find("events-csv").unwrap();
    let mut writing = Writing::new(world.scenario(), format, stretch).unwrap();
    let mut rows = String::new();
    let text = loop {
        match writing.go_on(2).unwrap() {
            Piece::More(more) => rows += &more,
            Piece::Last(last, head) => break head + &rows + &last,
        }
    };
    assert_eq!(text, part("events-csv", &*world, stretch));
    assert_eq!(text.split(',').nth(32), Some("candidate"));
    assert!(text.contains(",5,\"[2,4,2]\","));
    assert!(whole("charts-csv", &*world).contains(",\"[2,4,2]\"\r\n"));
}

#[test]
fn no_two_messages_share_a_name() {
    let send = |name: Option<&str>| {
        let mut action = json!({ "do": "event", "node": 0, "to": 1 });
        if let Some(name) = name {
            action["message_name"] = name.into();
        }
        action
    };
    let world = scripted(&json!([None, Some("m1"), Some("m1"), None].map(send)));
    let text = whole("mermaid", &*world);
    let names = text
        .lines()
        .filter_map(|line| line.strip_prefix("  n0->>n1: "));
    assert_eq!(Vec::from_iter(names), ["m2", "m1", "m1 (2)", "m3"]);
}

#[test]
fn names_stay_text() {
    let name = r#"=<b>&"\x{%;#$,"#;
    let world = scripted(&json!([{ "do": "event", "node": 0, "to": 1, "name": name }]));
    for (format, escaped) in [
        ("svg", r">=&lt;b&gt;&amp;&quot;\x{%;#$,<"),
        (
            "tikz",
            r"=\textless{}b\textgreater{}\&\texttt{\char34}\textbackslash{}x\{\%;\#\$,",
        ),
        ("mermaid", "=#60;b#62;#38;#34;#92;x#123;#37;#59;#35;#36;,"),
    ] {
        let text = whole(format, &*world);
        assert!(text.contains(escaped) && !text.contains("<b>"), "{text}");
    }
    assert!(whole("events-csv", &*world).contains(r#","'=<b>&""\x{%;#$,""#));
}

#[test]
fn nothing_is_drawn_over_a_label_of_the_picture() {
    for world in runs() {
        let svg = whole("svg-stamps", &*world);
        let backgrounds = svg.lines().filter(|line| line.starts_with("<rect x="));
        let area = |line: &str| -> Vec<f64> {
            let values = line.split('"').skip(1).step_by(2).take(4);
            values.map(|value| value.parse().unwrap()).collect()
        };
        let areas: Vec<Vec<f64>> = backgrounds.map(area).collect();
        assert!(areas.len() >= events(&*world).len());
        for (place, one) in areas.iter().enumerate() {
            for other in &areas[..place] {
                let apart = |axis: usize| {
                    one[axis] + one[axis + 2] <= other[axis] + 0.2
                        || other[axis] + other[axis + 2] <= one[axis] + 0.2
                };
                assert!(apart(0) || apart(1), "{one:?} and {other:?}");
            }
        }
    }
    let world = eleven_events();
    assert!(!whole("svg-stamps", &*world).contains("fault or action"));
    assert!(!whole("svg", &*world).contains("[2,4,2]"));
}
