//! Tests of the primer's page, rendered from a sample and from the primer's own Markdown.

use super::*;

const SAMPLE: &str = "# A title\n\nWhy? Because.\n\n- A part\n  - [Short](#one)\n\n## A part\n\n\
    ### An idea {#one}\n\nA **term**, a <b> and [a game](../?case=1).\n\n\
    ![](../?preset=a&figure=n,f)\n\n[Try it](../?chapter=b&step=2)\n\n\
    ## The end\n\n| What | How |\n|---|---|\n| a cross `✕` | **so** |\n";

fn page(code: &str, words: &[(&str, &str)], stills: &[(&str, &str)]) -> String {
    let map = |pairs: &[(&str, &str)]| {
        let owned = pairs
            .iter()
            .map(|(key, value)| ((*key).into(), (*value).into()));
        owned.collect()
    };
    let edition = Edition {
        code: code.into(),
        words: map(words),
        stills: BTreeMap::from_iter(stills.iter().map(|(link, html)| {
            let forms = serde_json::json!({ "html": html, "line": "[![a](b)](c&d)" });
            ((*link).into(), forms)
        })),
    };
    let languages = ["en".into(), "de".into()];
    html::page(&blocks::parse(SAMPLE).unwrap(), &edition, &languages, "")
}

#[test]
fn an_idea_has_its_anchor_text_figure_and_step() {
    let html = page("en", &[], &[]);
    for part in [
        "<meta name=\"description\" content=\"Why?\">",
        "<li><b>A part</b><ul><li><a href=\"#one\">Short</a></li></ul>",
        "<section id=\"one\">\n<h3><a href=\"#one\">An idea</a></h3>",
        "<p>A <b>term</b>, a &lt;b&gt; and <a href=\"../?case=1\">a game</a>.</p>",
        "scenario=\"preset=a&amp;figure=n,f\" figure=\"n,f\" lang=\"en\"",
        "<a href=\"../?chapter=b&amp;step=2&amp;primer=one\">Try it</a></p>\n</section>",
        "<table>\n<tr><th scope=\"col\">What</th><th scope=\"col\">How</th></tr>\n<tr><th scope=\"row\">a cross<span",
        "data-mark=\"✕\" aria-hidden=\"true\">\u{a0}✕</span></th><td><b>so</b></td></tr>\n</table>",
    ] {
        assert!(html.contains(part), "{part} in {html}");
    }
}

#[test]
fn a_translation_has_its_own_words_stills_and_links() {
    let stills = [("../?preset=a&figure=n,f", "<figure>Standbild</figure>")];
    let html = page("de", &[("An idea", "Eine Idee")], &stills);
    for part in [
        "<html lang=\"de\">",
        ">Eine Idee</a></h3>",
        "<figure data-markdown=\"[![a](b)](c&amp;d)\" data-obsidian=\"\">Standbild</figure>",
        "href=\"../../?chapter=b&amp;step=2&amp;primer=one&amp;lang=de\"",
        "href=\"../../primer/\" hreflang=\"en\"",
        "src=\"../../embed.js\"",
    ] {
        assert!(html.contains(part), "{part} in {html}");
    }
}

#[test]
fn every_text_of_the_page_can_be_translated() {
    let texts = texts().unwrap().into_iter();
    let edition = Edition {
        code: "xx".into(),
        words: texts.map(|text| (text.english, "§".into())).collect(),
        stills: BTreeMap::new(),
    };
    let source = read("index.md").unwrap();
    let html = html::page(&blocks::parse(&source).unwrap(), &edition, &[], "");
    let shown = html
        .split('<')
        .filter_map(|tag| Some(tag.split_once('>')?.1));
    let shown = String::from_iter(shown).replace("Quorumscope", "");
    assert!(shown.matches('§').count() > 100);
    assert!(!shown.contains(char::is_alphabetic), "{shown}");
}

#[test]
fn a_file_from_windows_reads_the_same() {
    let saved = format!("\u{feff}{}", SAMPLE.replace('\n', " \r\n"));
    assert_eq!(
        blocks::parse(&saved).unwrap(),
        blocks::parse(SAMPLE).unwrap()
    );
}

#[test]
fn a_mistake_is_named() {
    for (right, wrong, message) in [
        (" {#one}", "", "line 10: a heading ends in {#anchor}"),
        ("Why? ", "Why?\n", "line 4: write a paragraph on one line"),
        ("![]", "![A]", "line 14: a figure is"),
        ("(#one)", "(#two)", "the contents list [\"two\"]"),
        (
            "## A part",
            "### Another {#one}",
            "two ideas have the anchor one",
        ),
    ] {
        let error = blocks::parse(&SAMPLE.replace(right, wrong)).unwrap_err();
        assert!(format!("{error:#}").contains(message), "{error:#}");
    }
}
