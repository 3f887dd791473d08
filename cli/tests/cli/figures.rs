//! Tests of `export` at a target size, and of its pictures of the stage and of an outcome's reason.

use crate::commands::{quorumscope, text};
use quorumscope_engine::base::time::Time;
use quorumscope_engine::scenario::Scenario;
use quorumscope_explain::outcome;
use quorumscope_export::escape;
use quorumscope_export::link::{LinkExtras, fragment};
use quorumscope_session::names::Names;
use quorumscope_systems::{self as systems, presets};
use serde_json::json;

const SLIDE: &str = r#"<svg xmlns="http://www.w3.org/2000/svg" width="1280" height="720" "#;
const COLUMN: &str = r#"<svg xmlns="http://www.w3.org/2000/svg" width="435" "#;

/// Runs `export`, and returns its exit status, the file and the messages.
fn export(args: &[&str]) -> (Option<i32>, String, String) {
    let output = quorumscope(&[&["export"], args].concat(), "");
    let out = text(&output.stdout);
    let error = text(&output.stderr);
    (output.status.code(), out, error)
}

#[test]
fn the_map_of_n_and_f_is_a_table_and_a_picture_with_a_cost() {
    let signed = "?protocol=generals&algorithm=sm";
    let (status, csv, _) = export(&["bound-csv", signed]);
    assert_eq!(status, Some(0));
    assert!(csv.starts_with("n,f,behaviour,seed,messages,violated,status,outcome,within_bound\n"));
    // Without a traitor, SM sends (n − 1)² messages.
    let loyal = csv.lines().find(|line| line.starts_with("4,0,")).unwrap();
    assert_eq!(loyal.split(',').nth(4), Some("9"));

    let (_, svg, error) = export(&["bound-svg", &format!("{signed}&cost=messages")]);
    assert!(svg.starts_with(SLIDE) && error.is_empty(), "{error}");
    assert!(svg.contains("n ≥ f + 2") && svg.contains(">225<"));

    for (link, words) in [
        ("?protocol=raft", "raft has none"),
        ("?n=4&cost=money", "one of: messages, latency"),
        ("?protocol=generals&cost=latency", "does not measure"),
        ("?f=1&reveal=0", "exercise"),
    ] {
        let (status, out, error) = export(&["bound-svg", link]);
        assert_eq!((status, out.as_str()), (Some(2), ""), "{link}");
        assert!(error.contains(words), "{error}");
    }
}

#[test]
fn a_figure_that_does_not_fit_names_flags_with_which_it_does() {
    for (size, head) in [("slide", SLIDE), ("column", COLUMN)] {
        let args = ["svg", "?requests=40", "--size", size];
        let (status, out, error) = export(&args);
        assert_eq!((status, out.as_str()), (Some(2), ""));
        let (_, flags) = error.split_once(" Use ").expect(&error);
        let flags = Vec::from_iter(flags.split_whitespace());
        let (status, out, error) = export(&[&args[..], &flags].concat());
        assert!(status == Some(0) && out.starts_with(head), "{error}");
    }
}

#[test]
fn the_stage_of_every_system_is_exported_at_an_instant() {
    for spec in systems::known() {
        let link = format!("?protocol={}", spec.name);
        let (_, slide, error) = export(&["stage-svg", &link, "--at", "7"]);
        assert!(slide.starts_with(SLIDE), "{link}: {error}");
        assert!(slide.contains(" · Time: 7 ms</text>") && slide.matches("<text").count() > 4);
    }
    let (_, column, _) = export(&["stage-svg", "?n=4", "--size", "column"]);
    assert!(column.starts_with(COLUMN) && column.contains(">R3<"));
    assert!(column.contains(">Agreement holds<"));
}

#[test]
fn the_reason_has_the_sentences_of_the_report() {
    let mut seen = Vec::new();
    for preset in presets::known() {
        let Some(world) = outcome::finished(&preset.scenario(), 500) else {
            continue;
        };
        let Some(outcome) = outcome::explain_blocking(world.as_ref()) else {
            continue;
        };
        let kind = (outcome.kind(), outcome.figure().map(std::mem::discriminant));
        if seen.contains(&kind) {
            continue;
        }
        seen.push(kind);
        // The picture uses the same node names as the stage.
        let arrangement = world.visuals().arrangement();
        let says = Names::of(world.scenario(), &arrangement).sentence(&outcome.text());
        for (size, head) in [("slide", SLIDE), ("column", COLUMN)] {
            let (_, svg, error) = export(&["reason-svg", "--preset", preset.name, "--size", size]);
            assert!(svg.starts_with(head), "{}: {error}", preset.name);
            let lines = svg.lines().filter_map(|line| line.strip_suffix("</text>"));
            let shown = Vec::from_iter(lines.filter_map(|line| Some(line.rsplit_once('>')?.1)));
            assert!(shown.join(" ").ends_with(&escape(&says)), "{svg}");
        }
    }
    assert!(seen.iter().filter(|kind| kind.1.is_some()).count() >= 3);
}

#[test]
fn each_part_of_a_view_is_in_the_picture_or_gets_a_warning() {
    let usual = export(&["stage-svg", "?n=4&t=9", "--at=100"]);
    assert_eq!(export(&["stage-svg", "?n=4&t=0.1"]), usual);
    let packed = |view| {
        let mut extras = LinkExtras::default();
        (extras.moment, extras.view) = (Some(Time(100_000)), Some(view));
        fragment(&Scenario::default(), &extras).unwrap()
    };
    assert_eq!(
        export(&["stage-svg", &packed(json!({ "through": 99 }))]),
        usual
    );
    let views = [
        json!({ "selected": ["node", 2] }),
        json!({ "through": 1 }),
        json!({ "deck": "path" }),
        json!({ "panel": "story" }),
        json!({ "reason": "open" }),
        json!({ "zoom": [5000, 0] }),
    ];
    let typed = ["lang=de", "speed=5", "beside=nodes:7", "rest=1"]
        .map(|parameter| format!("?n=4&t=0.1&{parameter}"));
    for link in views.map(packed).iter().chain(&typed) {
        let (status, svg, error) = export(&["stage-svg", link]);
        assert_eq!(status, Some(0), "{error}");
        assert_eq!(svg == usual.1, error.contains("does not show"), "{link}");
    }
    assert!(export(&["svg", "?n=4&t=0.1"]).2.contains("link: moment"));
}

#[test]
fn a_flag_without_effect_and_a_symbol_that_pdflatex_lacks_get_a_warning() {
    for (args, warning) in [
        (["mermaid", "?n=4", "--size=slide"], "--size has no effect"),
        (["svg", "?n=4", "--at=5"], "--at has no effect"),
        (["stage-svg", "?n=4", "--to=5"], "--to has no effect"),
        (["stage-svg", "?n=4", "--at=9999999"], "the run ends at"),
    ] {
        let (status, _, error) = export(&args);
        assert!(status == Some(0) && error.contains(warning), "{error}");
    }
    for (name, is_lacking) in [("P₁ α", false), ("⌘", true)] {
        let document = format!(r#"{{ "names": ["{name}"], "until_ms": 50 }}"#);
        let error = text(&quorumscope(&["export", "tikz", "-"], &document).stderr);
        assert_eq!(error.contains("pdflatex cannot typeset"), is_lacking);
    }
}

#[test]
fn the_link_of_an_exercise_hides_the_traitors_or_gets_a_warning() {
    for (format, sign) in [
        ("svg", "make traitor"),
        ("tikz", "make traitor"),
        ("stage-svg", "#2b2233"),
        ("stage-svg", ">Agreement violated at"),
    ] {
        for (reveal, is_shown) in [
            ("reveal=1", true),
            ("reveal=0", false),
            ("Reveal=No", false),
        ] {
            let (_, out, error) = export(&[
                format,
                &format!("?preset=hotstuff-fork&{reveal}"),
                "--to",
                "90",
            ]);
            assert!(out.len() > 1000 && !error.contains("reveal"), "{error}");
            assert_eq!(out.contains(sign), is_shown, "{format}, {reveal}");
        }
    }
    for format in ["scenario", "reason-svg"] {
        let (status, _, error) = export(&[format, "?preset=hotstuff-fork&reveal=0"]);
        assert!(status == Some(2) && error.contains("is an exercise"));
    }
}

#[test]
fn the_texts_of_a_program_stay_text_in_every_format() {
    const TEXT: &str = r"=2+2;@a<script>\input";
    let literal = serde_json::json!(TEXT);
    let code = format!(
        "const node = require('quorumscope'), text = {literal}; node.on(text, () => console.log(text));\
         node.on('echo', (msg) => {{ node.send(node.peers[0], {{ type: text, text }}); node.reply(msg, {{ echo: text }}); }});"
    );
    let system = systems::known()
        .into_iter()
        .find(|spec| spec.is_programmable())
        .unwrap();
    let scenario = serde_json::json!({ "protocol": system.name, "code": code, "title": TEXT, "names": [TEXT],
        "workload": { "type": "echo", "requests": 1 } });
    let formats = quorumscope_export::ALL
        .iter()
        .filter(|format| quorumscope_export::supports(system, format.name));
    for (format, extension) in formats
        .map(|format| (format.name, format.extension))
        .chain([("stage-svg", "svg")])
    {
        let output = quorumscope(&["export", format, "-"], &scenario.to_string());
        let out = text(&output.stdout);
        assert!(
            output.status.success(),
            "{format}: {}",
            text(&output.stderr)
        );
        let is_safe = match extension {
            "csv" => !out
                .split([',', ';', '\t', '\n'])
                .any(|part| part.trim_start_matches('"').starts_with(['=', '@'])),
            "tex" => !out
                .lines()
                .any(|line| !line.starts_with('%') && line.contains(r"\input")),
            "json" | "jsonl" => serde_json::Deserializer::from_str(&out)
                .into_iter::<serde_json::Value>()
                .all(|parsed| parsed.is_ok()),
            "yaml" => {
                quorumscope_export::source::scenario(&out)
                    .unwrap()
                    .canonical()["title"]
                    == TEXT
            }
            // Plain text has no markup.
            "txt" | "log" => true,
            _ => !out.contains("<script>"),
        };
        assert!(is_safe, "{format}: {out:.3000}");
        assert!(format != "events-csv" || out.contains(",\"'=2+2"));
    }
}

#[test]
fn a_story_is_a_strip_of_captioned_stills_that_fits_its_size() {
    // A hand-written account is shown in full, even if it has more than six stills.
    let (_, written, _) = export(&["story-svg", "?preset=crashed-primary"]);
    assert!(written.contains(">7. The primary's crash only costs time"));
    let link = "?preset=silent-primary";
    for (size, width, height) in [
        (None, 720, 1_300),
        (Some("--size=slide"), 1_280, 720),
        (Some("--size=column"), 435, 718),
    ] {
        let (status, svg, error) =
            export(&Vec::from_iter(["story-svg", link].into_iter().chain(size)));
        assert_eq!((status, &*error), (Some(0), ""));
        let sides = Vec::from_iter(
            svg.split('"')
                .take(7)
                .filter_map(|part| part.parse::<u32>().ok()),
        );
        assert!(sides[0] == width && sides[1] <= height, "{sides:?}");
        assert!(
            svg.contains(">1. Fault: ") && svg.contains(". Detection: "),
            "{svg}"
        );
    }
    let (_, exercise, error) = export(&["story-svg", &format!("{link}&reveal=0")]);
    assert!(
        exercise.contains(">3. ") && !exercise.contains("silent"),
        "{error}{exercise}"
    );
}

#[test]
fn one_run_of_a_pair_does_not_have_the_title_of_both() {
    for (preset, has_title) in [("paxos-beside-raft", false), ("paxos-multi", true)] {
        let link = format!("?preset={preset}");
        let title = presets::find(preset).unwrap().title;
        for command in ["export stage-svg", "export story-svg", "run --summary"] {
            let arguments = Vec::from_iter(command.split(' ').chain([&*link]));
            let output = quorumscope(&arguments, "");
            let shown = text(&output.stdout);
            assert!(output.status.success(), "{command} {link}");
            assert_eq!(shown.contains(title), has_title, "{command} {link}");
        }
    }
}

#[test]
fn a_figure_for_a_web_page_has_the_parameters_of_its_link() {
    const PAGE: &str = "https://example.org/q";
    let figure = |link| export(&["figure-html", link, "--page", PAGE]);
    let (status, html, error) =
        figure("?preset=normal-case&figure=f&t=0.03&caption=a%3Cb&theme=dark");
    assert_eq!((status, error.as_str()), (Some(0), ""));
    assert!(html.starts_with(r#"<script src="https://example.org/q/embed.js" async>"#));
    assert!(html.contains(
        r#"scenario="preset=normal-case" figure="f" t="0.03" caption="a&lt;b" theme="dark""#
    ));

    let (status, html, error) = figure("?preset=normal-case&lang=de&view=spacetime");
    assert!(status == Some(0) && html.contains(r#"view="spacetime" lang="de""#));
    assert!(error.contains("the preview image is in English"), "{error}");

    let (status, html, error) = figure("?preset=normal-case&figure=size");
    assert_eq!((status, html.as_str()), (Some(2), ""));
    assert!(
        error.contains("figure=size") && error.contains("latency"),
        "{error}"
    );
}

#[test]
fn a_figure_for_a_web_page_needs_the_address_of_a_page() {
    let wrong = [
        "",
        "example.org",
        "javascript:1",
        "https://",
        "https://a/\"b",
    ];
    let flags = wrong.iter().map(|page| vec!["--page", page]);
    for flag in flags.chain([Vec::new()]) {
        let (status, html, error) = export(&[&["figure-html", "?n=4"], &flag[..]].concat());
        assert_eq!((status, html.as_str()), (Some(2), ""));
        assert!(
            error.contains("--page") && error.contains("https://example.org/"),
            "{error}"
        );
    }
}
