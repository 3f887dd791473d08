//! A link survives mail, chat and Markdown, and a broken one never opens another run.

use quorumscope_course::curriculum::Bundle;
use quorumscope_engine::scenario::Scenario;
use quorumscope_export::link::{self, ENGINE, LinkExtras};
use quorumscope_export::source;
use quorumscope_systems::{self as systems, presets};

const PAGE: &str = "https://quorumscope.example/?embed=1&theme=dark";

fn wrapped(link: &str, width: usize, between: &str) -> String {
    let lines = link.as_bytes().chunks(width).map(String::from_utf8_lossy);
    lines.collect::<Vec<_>>().join(between)
}

fn encoded(link: &str) -> String {
    let escape = |sign: char| {
        if "%:/?&=#".contains(sign) {
            format!("%{:02X}", u32::from(sign))
        } else {
            sign.into()
        }
    };
    link.chars().map(escape).collect()
}

/// Returns forms of a link with other text around it, or with changes that do not break its lines.
fn surrounded(link: &str) -> Vec<String> {
    vec![
        format!("{link}."),
        format!("({link}),"),
        format!("<{link}>"),
        format!("**{link}**"),
        format!("_{link}_"),
        format!("`{link}`"),
        format!("Dear all,\n\nopen {link} and tell me why.\n\nThanks"),
        format!("[The run]({link})"),
        format!("See [{link}]({link})!"),
        format!("<a href=\"{}\">run</a>", link.replace('&', "&amp;")),
        link.replace('&', "&amp;"),
        link.replace('&', "&#038;"),
    ]
}

/// Returns the forms from [`surrounded`], and further damage that only a checksum can undo.
fn damaged(link: &str) -> Vec<String> {
    let mut forms = surrounded(link);
    forms.extend([
        link.replace("=1.", "%3D1."),
        link.replace('_', "\\_").replace('#', "\\#"),
        encoded(link),
        format!("https://filter.example/?url={}&data=5", encoded(link)),
        encoded(&encoded(link)),
        wrapped(link, 64, "%20"),
        wrapped(link, 64, " "),
        wrapped(&link.replace('=', "=3D"), 75, "=\r\n"),
        format!("> > {}\n> > Thanks", wrapped(link, 72, "\r\n> > ")),
    ]);
    forms.extend((PAGE.len()..PAGE.len() + 8).map(|width| wrapped(link, width, "\n") + "\nthanks"));
    forms
}

/// Opens a text as the command line and the page do with a file.
fn opened(text: &str) -> Result<Scenario, String> {
    let found = if link::is_link(text) {
        Ok(Some(text.into()))
    } else {
        source::link_in(text)
    };
    let found = found
        .map_err(|problem| problem.to_string())?
        .ok_or("no link")?;
    Ok(link::open(&found).map_err(|problem| problem.to_string())?.0)
}

fn fragment(scenario: &Scenario, has_checksum: bool) -> String {
    let extras = LinkExtras {
        engine: has_checksum.then(|| ENGINE.into()),
        ..LinkExtras::default()
    };
    link::fragment(scenario, &extras).expect("it fits")
}

#[test]
fn a_link_to_a_run_of_any_system_is_repaired() {
    for spec in systems::ALL.iter().map(|system| system.spec) {
        let scenario = Scenario::of(spec);
        for text in damaged(&format!("{PAGE}{}", fragment(&scenario, true))) {
            assert_eq!(opened(&text).as_ref(), Ok(&scenario), "{text}");
        }
        for text in surrounded(&format!("{PAGE}&protocol={}", spec.name)) {
            assert_eq!(opened(&text).as_ref(), Ok(&scenario), "{text}");
        }
        let unchecked = fragment(&scenario, false);
        assert_eq!(opened(&format!("See <{unchecked}>.")), Ok(scenario));
    }
}

#[test]
fn a_link_to_a_lesson_is_repaired() {
    let bundle = Bundle::new(
        "week.md",
        "# Quorums\n\n## One step\n\nWhy do they intersect?",
    );
    let link = format!("{PAGE}{}", bundle.fragment().unwrap());
    for text in damaged(&link) {
        assert_eq!(Bundle::decode(&text).as_ref(), Ok(&bundle), "{text}");
    }
}

#[test]
fn a_repaired_address_keeps_its_options() {
    let code = fragment(&Scenario::default(), true);
    let link = format!("{PAGE}{code}");
    assert!(!link::needs_repair(&link) && !link::needs_repair(PAGE));
    for address in [
        link.replace("=1.", "%3D1."),
        link.replace('#', "%23"),
        link.replace('&', "&amp;"),
        format!("{link}."),
    ] {
        let expected = format!("?embed=1&theme=dark{code}");
        assert_eq!(link::repair(&address), Ok(Some(expected)));
    }
    for address in ["?seed=Why.", "?student=Doe%20Jr.", "?keyword=a%26b%3D"] {
        assert_eq!(link::repair(address), Ok(Some(address.into())));
    }
}

#[test]
fn a_free_text_keeps_its_last_character() {
    let last_value = |text: &str| {
        let link = source::link_in(text).unwrap().expect(text);
        link::query_of(&link).pop().unwrap().1
    };
    for name in [
        "caption",
        "Caption",
        "text",
        "input_text",
        "seed",
        "student",
    ] {
        for (typed, meant) in [
            ("All%20agree.", "All agree."),
            ("a%3E", "a>"),
            ("Why?No!", "Why?No!"),
            ("f(n)", "f(n)"),
            ("one,", "one,"),
        ] {
            let link = format!("{PAGE}&protocol=hadoop&{name}={typed}");
            for text in [
                link.clone(),
                format!("See ![the run]({link})."),
                format!("See <{link}>."),
                format!("See <a href=\"{link}\">the run</a>."),
            ] {
                assert_eq!(last_value(&text), meant, "{text}");
            }
        }
    }
    // In a sentence, only a caption is likely to end with a full stop of its own.
    assert_eq!(last_value(&format!("Open {PAGE}&n=4&seed=5.")), "5");
    assert_eq!(last_value(&format!("Open {PAGE}&n=4&caption=Go!")), "Go!");
}

#[test]
fn a_relative_link_is_a_link() {
    for address in [
        "../",
        "./",
        "/",
        "sim/index.html",
        "index.html",
        "quorumscope",
    ] {
        for text in [
            format!("# Week 3\n\n![]({address}?n=12)\n\nMore text."),
            format!("See [the run][1].\n\n[1]: {address}?n=12"),
            format!("<iframe src=\"{address}?n=12\"></iframe>"),
        ] {
            assert_eq!(opened(&text).map(|run| run.servers()), Ok(12), "{text}");
        }
    }
    assert!(opened("See [the run](sim?preset=normal-case).").is_ok());
    assert_eq!(source::link_in("See [it](api/items?n=12)."), Ok(None));
}

#[test]
fn a_lost_last_underscore_is_restored_and_no_new_link_has_one() {
    // Earlier versions wrote such links.
    let old = "1.q1ZKzUvPzEtVslIy0DPXM1TSUSpOTU1RsjIyAEILHaWy1KLizPw8JSvDWgAWGQx_";
    let expected = link::decode(old).unwrap().0;
    let cut = format!("#s={}", old.strip_suffix('_').unwrap());
    assert_eq!(link::repair(&cut), Ok(Some(format!("#s={old}"))));
    assert_eq!(opened(&cut), Ok(expected));
    for seed in 0..1500 {
        let scenario = Scenario {
            seed,
            ..Scenario::default()
        };
        let link = fragment(&scenario, true);
        assert!(!link.ends_with(['_', '-']), "{link}");
        assert_eq!(link::decode(&link[3..]).unwrap().0, scenario);
    }
}

#[test]
fn a_link_that_lost_characters_is_never_another_run() {
    let scenario = presets::find("crashed-primary").unwrap().scenario();
    let code = fragment(&scenario, true);
    for start in 1..code.len() {
        for end in [start + 1, start + 4, code.len()] {
            let rest = code.get(end..).unwrap_or_default();
            let text = format!("Open {PAGE}{} {rest}.", &code[..start]);
            assert!(
                opened(&text).ok().is_none_or(|found| found == scenario),
                "{text}"
            );
        }
    }
}

#[test]
fn what_is_uncertain_is_refused() {
    let [one, other] = [1, 2].map(|seed| {
        fragment(
            &Scenario {
                seed,
                ..Scenario::default()
            },
            true,
        )
    });
    for (text, words) in [
        (format!("Compare {one} with {other}"), "several links"),
        (format!("See {PAGE}&n=4 and {PAGE}&n=7"), "several links"),
        (format!("See {PAGE}&seed=12\n34"), "next line"),
        (format!("{PAGE}&n=7#{}", &one[4..]), "damaged"),
        (format!("nodes: many\ndescription: like {one}"), "no link"),
    ] {
        let error = opened(&text).unwrap_err();
        assert!(error.contains(words), "{text}: {error}");
    }
    let joined = opened(&format!("> {PAGE}&n=7&se\n> ed=5"));
    assert_eq!(
        joined.map(|scenario| (scenario.servers(), scenario.seed)),
        Ok((7, 5))
    );
}

#[test]
fn the_address_of_another_site_is_no_link() {
    for text in [
        "09:14:07 worker GET http://localhost:9000/items?n=12 200\n09:14:09 worker is idle",
        "10.0.0.1 - - [30/Dec/2026] \"GET http://localhost:9000/?n=12 HTTP/1.1\" 200",
        "INFO fetched https://shop.example/api/items?n=12&timeout=5 in 3 ms",
        "curl https://shop.example/list.php?seed=4",
    ] {
        assert_eq!(source::link_in(text), Ok(None), "{text}");
        assert!(source::scenario(text).is_err(), "{text}");
    }
    for address in [
        "sim/?n=12",
        "sim/index.html?n=12",
        "Quorumscope?n=12",
        "sim?protocol=raft&n=12",
    ] {
        let found = opened(&format!("Open https://school.example/{address} today."));
        assert_eq!(
            found.map(|scenario| scenario.servers()),
            Ok(12),
            "{address}"
        );
    }
}
