//! Tests the HTML snippet of every system, and snippets with an author's own text.

use super::*;
use quorumscope_engine::registry;
use quorumscope_engine::replay::slices::finish;
use quorumscope_systems as systems;

const PAGE: &str = "https://example.org/q/";

fn html_of(scenario: &Scenario, link: &str) -> String {
    finish(Snippet::of(scenario, link).unwrap().html(PAGE, "en"))
}

fn html(link: &str) -> String {
    html_of(&address::read(link).unwrap().scenario, link)
}

fn attribute<'a>(html: &'a str, name: &str) -> Option<&'a str> {
    let (_, rest) = html.split_once(&format!(" {name}=\""))?;
    Some(rest.split_once('"')?.0)
}

fn image(html: &str) -> String {
    let (_, data) = html.split_once("data:image/svg+xml,").unwrap();
    let data = data.split_once('"').unwrap().0.replace('+', "%2B");
    query_of(&format!("?svg={data}")).remove(0).1
}

/// Returns the names of the opening tags in some markup.
fn tags(markup: &str) -> Vec<&str> {
    let opened = markup.split('<').skip(1);
    let opened = opened.filter(|tag| !tag.starts_with('/'));
    Vec::from_iter(opened.filter_map(|tag| tag.split([' ', '>']).next()))
}

fn assert_is_whole(html: &str, name: &str) {
    let expected = [
        "script",
        "figure",
        "quorumscope-run",
        "div",
        "img",
        "div",
        "a",
    ];
    assert_eq!(tags(html), expected, "{name}");
    assert_eq!(html.lines().count(), 7, "{name}");
    assert!(!html.contains("{{") && !html.contains("{%"), "{name}");
    let svg = image(html);
    let known = ["svg", "style", "g", "rect", "circle", "path", "text"];
    assert!(tags(&svg).iter().all(|tag| known.contains(tag)), "{name}");
    assert!(!svg.contains("NaN") && !svg.contains("'inf"), "{name}");
}

#[test]
fn every_system_has_a_small_still_of_each_view() {
    for spec in systems::known() {
        let presets = registry::system(spec.name).presets();
        let scenario = presets
            .first()
            .copied()
            .map_or_else(|| Scenario::of(spec), Preset::scenario);
        let mut seen = Vec::new();
        let charts = registry::system(spec.name).charts().iter();
        let charts = charts.map(|chart| format!("?chart={}", chart.name));
        for link in [String::new(), "?view=spacetime".into()]
            .into_iter()
            .chain(charts)
        {
            let link = link.as_str();
            let html = html_of(&scenario, link);
            let name = format!("{}{link}", spec.name);
            assert_is_whole(&html, &name);
            assert!(html.len() < 200_000, "{name}: {} bytes", html.len());
            assert!(attribute(&html, "alt").unwrap().len() > 20, "{name}");
            let svg = image(&html);
            let drawings = Vec::from_iter(svg.split("<svg class").skip(1));
            assert_eq!(drawings.len(), 2, "{name}");
            assert!(
                drawings.iter().all(|drawing| drawing.contains("<text")),
                "{name}"
            );
            assert!(!seen.contains(&svg), "{name}");
            seen.push(svg);
            let opened = attribute(&html, "href").unwrap().replace("&amp;", "&");
            assert_eq!(address::read(&opened).unwrap().scenario, scenario, "{name}");
        }
    }
}

#[test]
fn the_parameters_of_the_link_reach_the_element_and_the_still() {
    let plain = html("?preset=normal-case");
    assert_eq!(attribute(&plain, "scenario"), Some("preset=normal-case"));
    assert_eq!(
        (attribute(&plain, "figure"), attribute(&plain, "t")),
        (Some("n"), None)
    );
    assert!(image(&plain).contains("prefers-color-scheme") && plain.contains("light-dark("));
    let set = html("?preset=normal-case&figure=f,latency&t=0.03&caption=Look.&theme=dark&lang=de");
    let all = [
        ("figure", "f,latency"),
        ("t", "0.03"),
        ("caption", "Look."),
        ("theme", "dark"),
        ("lang", "de"),
    ];
    for (name, value) in all {
        assert_eq!(attribute(&set, name), Some(value));
    }
    assert!(set.contains(">Look.</div>") && !set.contains("light-dark("));
    assert!(!image(&set).contains("prefers-color-scheme"));
    assert_ne!(attribute(&set, "alt"), attribute(&plain, "alt"));
    assert_eq!(attribute(&html("?n=5&figure=none"), "figure"), Some("none"));
}

#[test]
fn a_wrong_parameter_is_named_with_the_right_values() {
    for (link, right) in [
        ("?figure=speed", "latency"),
        ("?view=charts&chart=pie", "It has: "),
        ("?view=log", "spacetime"),
        ("?theme=pink", "dark"),
        ("?reveal=0", "exercise"),
    ] {
        let error = Snippet::of(&Scenario::default(), link).unwrap_err();
        assert!(error.contains(right), "{link}: {error}");
    }
}

#[test]
fn the_words_of_an_author_stay_text() {
    const WORDS: &str = "</script><b>&\"'*a*_`[x](y){{z}}$";
    let note = format!("{WORDS}\n\n# {WORDS}");
    let annotated = serde_json::json!({
        "title": WORDS,
        "names": { "0": "<b>&\"*a*{{" },
        "notes": [{ "at_ms": 20, "text": note }],
    });
    let job = serde_json::json!({ "protocol": "hadoop", "settings": { "text": note } });
    let caption: String = form_urlencoded::byte_serialize(note.as_bytes()).collect();
    for document in [annotated, job] {
        let scenario = Scenario::from_value(&document).unwrap();
        for link in ["", "?view=spacetime", &format!("?caption={caption}")] {
            let html = html_of(&scenario, link);
            assert_is_whole(&html, link);
            assert!(
                !html.contains("*a*") && !html.contains(['`', '$', '[']),
                "{html}"
            );
        }
    }
    let html = html(&format!("?preset=normal-case&caption={caption}"));
    assert!(html.contains(">&lt;/script&gt;&lt;b&gt;&amp;&quot;'&#42;a&#42;"));
}

#[test]
fn the_script_lies_beside_the_page() {
    for (page, folder, file) in [
        ("https://example.org", "https://example.org/", ""),
        (
            "https://example.org/v1.2?n=4#s=1.a/b",
            "https://example.org/v1.2/",
            "",
        ),
        (
            "https://example.org/q/index.html",
            "https://example.org/q/",
            "index.html",
        ),
        ("../", "../", ""),
    ] {
        assert_eq!(split_page(page), (folder.into(), file));
    }
}

fn drawn(link: &str) -> Drawn {
    let scenario = address::read(link).unwrap().scenario;
    finish(Snippet::of(&scenario, link).unwrap().draw(PAGE, "en"))
}

#[test]
fn the_file_of_every_system_holds_its_whole_sentence_and_its_link_draws_it_again() {
    for spec in systems::known() {
        let own = drawn(&format!("?protocol={}&seed=7&view=spacetime", spec.name));
        let stored = StoredPicture::of(own.svg.as_bytes()).unwrap();
        assert!(stored.has_sentence(&own.sentence) && stored.is_english());
        let (_, band) = own.svg.rsplit_once("<g ").unwrap();
        let texts = band
            .split("</text>")
            .filter_map(|text| text.rsplit_once('>'));
        let words = Vec::from_iter(texts.map(|(_, words)| words)).join(" ");
        assert!(words.starts_with(&inert(&own.sentence)), "{words}");
        assert!(own.svg.contains("width='640' height='400'") && own.svg.contains(":target"));
        assert_eq!(drawn(&own.link), own, "{}", spec.name);
    }
    assert!(StoredPicture::of(b"<svg><text>class='quorumscope'</text></svg>").is_none());
}

#[test]
fn only_the_picture_of_an_unchanged_preset_is_in_the_gallery() {
    let plain = drawn("?preset=scaling&figure");
    let line = format!("](a%20b.svg)]({PAGE}?preset=scaling&figure=n)");
    assert!(plain.line("a b.svg").ends_with(&line), "{}", plain.line(""));
    let mut names = Vec::new();
    for more in [
        "figure=cores",
        "figure=none",
        "view=spacetime",
        "t=1",
        "caption=A",
        "theme=dark",
        "n=2",
        "twin=cores:2",
        "figure=n,cores",
    ] {
        let own = drawn(&format!("?preset=scaling&{more}"));
        assert_eq!(own.is_in_gallery, own.svg == plain.svg, "{more}");
        assert_eq!(own.is_in_gallery, own.name == "scaling", "{more}");
        assert!(own.is_in_gallery || !names.contains(&own.name), "{more}");
        names.push(own.name);
    }
}

/// A snippet of version 0.20.0 has no height for a phone, so the element computes it.
#[test]
fn the_element_gives_a_picture_the_same_height_on_a_phone() {
    let mut snippet = Snippet::of(&Scenario::default(), "?figure").unwrap();
    let [none, one, two, three] = ["none", "n", "n,f", "n,f,latency"].map(|settings| {
        snippet.settings = settings.into();
        f32::from(SIZE.1 - SENTENCE) - snippet.picture_heights()[1]
    });
    let room = SIZE.1 - SENTENCE;
    let row = three - two;
    let base = two - row - row;
    let formula = format!("=> {room} - ([{none}, {one}][settings] ?? {base} + {row} * settings);");
    let script = include_str!("../../../../../static/embed-figure.js");
    assert!(script.contains(&formula), "`narrowPicture` {formula}");
}
