//! Tests that everything in a diagram reaches each format, and is readable at each size.

use super::*;
use crate::formats::{latex, mermaid};
use crate::{Format, Size, escape, export, export_at, find};
use quorumscope_engine::analysis::space_time::{MessageArrow, stage_label};
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::world::open;
use quorumscope_systems::presets;
use quorumscope_testkit::sample;

/// Runs a scenario until a few dozen messages have ended, or for a few thousand steps.
fn beginning(scenario: &Scenario) -> (Box<dyn World>, Stretch) {
    let mut world = open(scenario);
    world.record(true);
    let ended = |world: &dyn World| {
        let events = world.event_log().events.iter();
        events.filter_map(MessageArrow::of).count()
    };
    while ended(&*world) < 40 && world.events() < 3_000 && !world.run_until(Time::NEVER, 10) {}
    let from = Time::ZERO;
    let to = world.now();
    world.run_until(to, u64::MAX);
    (world, Stretch { from, to })
}

/// Returns the texts that a format must contain for a diagram. Any one text of each entry suffices.
fn expected(diagram: &Diagram<'_>, format: &str) -> Vec<Vec<String>> {
    let is_drawn = ["svg", "svg-stamps", "tikz"].contains(&format);
    let mut all = Vec::new();
    for mark in &diagram.marks {
        all.push(vec![
            if is_drawn {
                &mark.label
            } else {
                &mark.description
            }
            .clone(),
        ]);
        let stamps = mark.timestamps.as_ref().filter(|_| format != "svg");
        all.extend(stamps.map(|stamp| vec![stamp.vector.clone()]));
    }
    for message in &diagram.messages {
        let has_arrived = message.end.is_some() && message.arrow.lost.is_none();
        if is_drawn && !message.is_routine && diagram.messages.len() <= 150 {
            all.push(message.label.to_vec());
        } else if !is_drawn && has_arrived {
            all.push(vec![message.description()]);
        }
    }
    all.extend(diagram.bars.iter().map(|_| vec!["critical section".into()]));
    all
}

/// Returns the texts that an image shows, without its tooltips.
fn visible(svg: &str) -> String {
    let lines = svg.lines().filter(|line| line.starts_with("<text"));
    lines.collect()
}

#[test]
#[ignore = "slow tier"]
fn every_label_mark_and_bar_of_every_preset_reaches_every_format() {
    for preset in sample::presets() {
        let (world, stretch) = beginning(&preset.scenario());
        let diagram = Diagram::of(&*world, stretch).unwrap();
        for event in arrows::events(&*world, stretch) {
            let label = stage_label(event, world.scenario()).filter(|_| diagram.timeline.is_none());
            let is_marked = |label: String| diagram.marks.iter().any(|mark| mark.label == label);
            assert!(label.is_none_or(is_marked), "{}", preset.name);
        }
        for format in ["svg", "tikz", "mermaid", "shiviz"] {
            let place = format!("{format} of {}", preset.name);
            let file = match export_at(find(format).unwrap(), &*world, stretch, None) {
                Ok(file) => file,
                // Some large clusters send more messages in one instant than a format holds.
                Err(_) if diagram.messages.len() > 500 => continue,
                Err(refusal) => panic!("{place}: {}", refusal.problem),
            };
            assert_eq!(file.warnings, [""; 0], "{place}");
            let (text, escape, bar): (_, fn(&str) -> String, _) = match format {
                "svg" => (visible(&file.text), escape, "class=\"stay\""),
                "tikz" => (file.text.clone(), latex::escape, ",stay]"),
                "mermaid" => (file.text.clone(), mermaid::escape, "  activate "),
                _ => (file.text.clone(), str::to_owned, "enters the critical"),
            };
            for any in expected(&diagram, format) {
                let is_found = any.iter().any(|wanted| text.contains(&escape(wanted)));
                assert!(is_found, "{place} lacks {any:?}");
            }
            let bars = file.text.matches(bar).count();
            assert_eq!(bars, diagram.bars.len(), "{place}");
        }
    }
}

#[test]
fn a_message_has_the_label_that_the_stage_shows_after_it_was_sent() {
    for preset in presets::known() {
        let (world, stretch) = beginning(&preset.scenario());
        let diagram = Diagram::of(&*world, stretch).unwrap();
        let mut stage = open(world.scenario());
        stage.record(true);
        let mut messages = Vec::from_iter(
            diagram
                .messages
                .iter()
                .filter(|message| message.end.is_some()),
        );
        messages.retain(|message| diagram.timeline.is_none() && message.start < message.end);
        messages.sort_by_key(|message| message.start);
        for message in messages {
            while Some(stage.events()) <= message.start && stage.step() {}
            let label = stage.visuals().label(&message.arrow.transit).text.full;
            let description = message.description().to_lowercase();
            let label = label.to_lowercase();
            assert!(
                description.contains(&label),
                "{}: {description}, {label}",
                preset.name
            );
        }
    }
}

/// Asserts that an image fits the size, has no type that is too small, and has no label on another
/// label or over its edge.
fn assert_readable(svg: &str, size: Size, place: &str) {
    let tree = roxmltree::Document::parse(svg).expect("XML");
    let root = tree.root_element();
    let number = |node: roxmltree::Node<'_, '_>, name| node.attribute(name)?.parse::<f64>().ok();
    let view = root.attribute("viewBox").expect("a view box").split(' ');
    let view = Vec::from_iter(view.filter_map(|part| part.parse::<f64>().ok()));
    let [width, height] = ["width", "height"].map(|name| number(root, name).expect("a size"));
    assert!(
        width <= size.pixels().0 && height <= size.pixels().1,
        "{place}"
    );
    let fonts = tree
        .descendants()
        .filter_map(|node| number(node, "font-size"));
    let least = fonts.fold(f64::MAX, f64::min) * width / view[2];
    assert!(least > size.least_type() - 0.05, "{place}: type of {least}");
    let area = |element| ["x", "y", "width", "height"].map(|name| number(element, name));
    let labels = tree
        .descendants()
        .filter(|node| node.has_attribute("fill-opacity"));
    let labels = Vec::from_iter(labels.map(|label| area(label).map(Option::unwrap_or_default)));
    for (index, one) in labels.iter().enumerate() {
        let is_inside =
            |axis: usize| one[axis] >= 0.0 && one[axis] + one[axis + 2] <= view[axis + 2];
        assert!(is_inside(0) && is_inside(1), "{place}: {one:?}");
        for other in &labels[..index] {
            let is_apart = |axis: usize| {
                one[axis] + one[axis + 2] <= other[axis] + 0.2
                    || other[axis] + other[axis + 2] <= one[axis] + 0.2
            };
            assert!(is_apart(0) || is_apart(1), "{place}: {one:?}, {other:?}");
        }
    }
}

#[test]
#[ignore = "slow tier"]
fn every_figure_is_readable_at_each_size_or_names_a_time_range_that_is() {
    let mut fitted = 0;
    let mut advised = 0;
    let mut refused = 0;
    for preset in sample::presets() {
        let (world, stretch) = beginning(&preset.scenario());
        for name in ["svg", "solution-svg"] {
            let format = find(name).unwrap();
            for &size in Size::ALL
                .iter()
                .filter(|_| crate::supports(world.scenario().spec, name))
            {
                let place = format!("{name} of {} as {size:?}", preset.name);
                let file = match export_at(format, &*world, stretch, Some(size)) {
                    Ok(file) => {
                        fitted += 1;
                        file
                    }
                    Err(refusal) => {
                        assert_eq!(refusal.problem.path, "size", "{place}");
                        let Some(fitting) = refusal.fitting else {
                            refused += 1;
                            continue;
                        };
                        advised += 1;
                        export_at(format, &*world, fitting, Some(size)).expect(&place)
                    }
                };
                assert_readable(&file.text, size, &place);
            }
        }
    }
    let counts = format!("{fitted} fit, {advised} get advice, {refused} do not");
    assert!(advised > 0 && fitted > advised + refused, "{counts}");
    assert!(10 * refused < fitted, "{counts}");
}

#[test]
fn idle_time_is_shortened_and_marked_only_at_a_target_size() {
    let document = r#"{ "workload": { "requests": 2, "gap_ms": 1000 } }"#;
    let mut world = open(&Scenario::parse(document).unwrap());
    world.record(true);
    world.run_until(Time::NEVER, u64::MAX);
    let format = find("svg").unwrap();
    let slide = export_at(format, &*world, Stretch::ALL, Some(Size::Slide)).unwrap();
    assert!(slide.text.contains("class=\"idle\"") && slide.text.contains(">idle time, shortened<"));
    assert!(
        !export(format, &*world, Stretch::ALL)
            .unwrap()
            .contains("idle")
    );
}

#[test]
fn the_networks_copy_of_a_message_is_marked_except_in_an_exercise() {
    let document = r#"{ "latency": { "model": "constant", "ms": 40 }, "workload": { "requests": 1 }, "script":
        [{ "do": "duplicate", "from": 0, "to": 1, "kinds": ["pre-prepare"], "within_ms": 300 }] }"#;
    let mut world = open(&Scenario::parse(document).unwrap());
    world.record(true);
    world.run_until(Time::NEVER, u64::MAX);
    let marks = |format: &Format, from| {
        let stretch = Stretch {
            from,
            to: world.now(),
        };
        let text = export(format, &*world, stretch).unwrap();
        text.matches("PRE-PREPARE m1 (duplicate)").count()
    };
    for name in ["mermaid", "shiviz", "svg"] {
        // The original has arrived by 250 ms.
        for from in [Time::ZERO, Time(250_000)] {
            assert_eq!(marks(find(name).unwrap(), from), 1, "{name} from {from}");
        }
    }
    assert_eq!(marks(&mermaid::EXERCISE, Time::ZERO), 0);
}
