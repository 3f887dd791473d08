//! Tests of `figures`, which draws the pictures of the figures in Markdown notes.

use crate::commands::{quorumscope, text};
use crate::programs::folder;
use std::fs;
use std::path::Path;

const LINK: &str = "https://q.example/?preset=stale-restart&figure";
const OTHER: &str = "https://q.example/?preset=stale-restart&figure&caption=So";

/// Runs `figures`, and returns its exit status and everything that it prints.
fn figures(notes: &Path, flags: &[&str]) -> (i32, String) {
    let notes = notes.to_string_lossy();
    let output = quorumscope(&[&["figures", &notes], flags].concat(), "");
    let printed = text(&output.stdout) + &text(&output.stderr);
    let status = output.status.code().unwrap_or(-1);
    (status, printed.replace('\\', "/"))
}

fn read(file: &Path) -> String {
    fs::read_to_string(file).unwrap_or_default()
}

/// Returns the alternative text of the first picture in a note.
fn sentence(note: &str) -> &str {
    let rest = note.split_once("[![").map_or("", |(_, rest)| rest);
    rest.split_once("](").map_or("", |(sentence, _)| sentence)
}

/// Returns the path of the first picture in a note.
fn picture(note: &str) -> &str {
    let rest = note.split_once("](figures/").map_or("", |(_, rest)| rest);
    let start = note.len() - rest.len() - "figures/".len();
    note[start..].split(')').next().unwrap_or_default()
}

#[test]
fn only_the_figures_change_in_any_line_ending() {
    let template = "\u{feff}---\ntitle: CODE\n---\n# Größe  \n\n- a\n  - FIGURE b\n\n> [!note]\n> FIGURE\n\n\
        | a |\n|---|\n| FIGURE |\n\n!!! note\n\n    FIGURE\n\ntext\n\n    CODE\n\n```md\nCODE\n```\n\n`CODE` \
        <!-- CODE -->\n![](a.png?figure=2) [![](b.png)](https://journal.example/article?figure=3)\nFIGURE";
    let bare = format!("![]({LINK} \"A title\")");
    for (index, ending) in ["\n", "\r\n", "\r"].into_iter().enumerate() {
        let template = template.replace('\n', ending).replace("CODE", &bare);
        let note = template.replace("FIGURE", &bare);
        let root = folder(&format!("notes-{index}"), &[("a/b.md", &note)]);
        let (status, printed) = figures(&root, &[]);
        assert_eq!((status, printed.lines().count()), (0, 2), "{printed}");
        let written = read(&root.join("a/b.md"));
        let sentence = sentence(&written);
        let picture = picture(&written);
        let line = format!("[![{sentence}]({picture})]({LINK} \"A title\")");
        assert_eq!(written, template.replace("FIGURE", &line));
        let svg = read(&root.join("a").join(picture));
        assert!(sentence.len() > 20 && svg.contains(&format!("<title>{sentence}</title>")));
        let done = (0, "5 figures are up to date\n".into());
        assert_eq!(figures(&root, &["--check"]), done);
    }
}

#[test]
fn a_changed_link_is_outdated_until_its_picture_and_our_sentence_are_refreshed() {
    let note = format!("![]({LINK})\n![My *words*]({LINK}&view=spacetime)\n");
    let root = folder("notes-changed", &[("a.md", &note)]);
    let file = root.join("a.md");
    assert_eq!(figures(&file, &["--check"]).0, 1);
    assert!(read(&file) == note && !root.join("figures").exists());
    assert_eq!(figures(&file, &[]).0, 0);
    for loses_pictures in [false, true] {
        let caption = format!("&figure&caption={loses_pictures}");
        let changed = read(&file).replace("&caption=false", "");
        let changed = changed.replace("&figure", &caption);
        fs::write(&file, &changed).unwrap();
        if loses_pictures {
            fs::remove_dir_all(root.join("figures")).unwrap();
        }
        assert_eq!(figures(&file, &["--check"]).0, 1);
        assert_eq!(read(&file), changed);
        assert_eq!(figures(&file, &[]).0, 0);
        let written = read(&file);
        assert_eq!(sentence(&written), loses_pictures.to_string());
        assert!(written.contains("\n[![My *words*](figures/"));
        let svg = read(&root.join(picture(&written)));
        assert!(svg.contains(&format!(">{loses_pictures}</text>")));
        assert_eq!(figures(&file, &["--check"]).0, 0);
    }
}

#[test]
fn editing_a_figure_changes_neither_its_copy_nor_another_note() {
    let note = format!("![]({LINK})\n");
    let root = folder("notes-shared", &[("a.md", &note), ("b.md", &note)]);
    assert_eq!(figures(&root, &[]).0, 0);
    let edited = root.join("a.md");
    let line = read(&root.join("b.md"));
    let svg = read(&root.join(picture(&line)));
    fs::write(&edited, line.replace(LINK, OTHER) + &line).unwrap();
    assert_eq!(figures(&edited, &[]).0, 0);
    assert_eq!(read(&root.join(picture(&line))), svg);
    assert!(sentence(&read(&edited)) == "So" && read(&edited).ends_with(&line));
    let done = (0, "3 figures are up to date\n".into());
    assert_eq!(figures(&root, &["--check"]), done);
}

#[test]
fn check_calls_only_a_compared_picture_up_to_date() {
    let elsewhere = format!("[![A](https://else.example/a.svg)]({LINK})");
    let missing = format!("[![A](a.svg)]({LINK})");
    let root = folder("notes-check", &[("a.md", &elsewhere), ("b.md", &missing)]);
    let (_, printed) = figures(&root.join("a.md"), &["--check"]);
    assert!(printed.contains("not compared: 1") && !printed.contains("up to date"));
    assert_eq!(figures(&root.join("b.md"), &["--check"]).0, 1);
}

#[test]
fn check_fails_for_a_picture_that_it_cannot_compare() {
    for (picture, status) in [
        ("/figures/scaling-1.svg", 1),
        ("https://else.example/figures/stale-restart.svg", 1),
        ("own.svg", 1),
        ("https://q.example/figures/scaling.svg", 1),
        ("https://q.example/figures/stale-restart.svg", 0),
    ] {
        let note = format!("[![A]({picture})]({LINK})");
        let root = folder("notes-unknown", &[("a.md", &note), ("own.svg", "<svg/>")]);
        let (found, printed) = figures(&root, &["--check"]);
        assert_eq!(found, status, "{picture}: {printed}");
        assert_eq!(figures(&root, &[]).0, 0, "{picture}");
    }
}

#[test]
fn every_dialect_has_its_figures_completed_and_nothing_else_changed() {
    let dialects = [
        ("slides.md", "# A\n\n---\n## B\n\nFIGURE\n\n---\nFIGURE\n"),
        (
            "caption.md",
            "<figure markdown=\"span\">\n  FIGURE\n  <figcaption>A</figcaption>\n</figure>\n",
        ),
        ("tabs.md", "=== \"4\"\n\n    FIGURE\n\n        CODE\n"),
        ("terms.md", "A\n\n:   More.\n\n    FIGURE\n"),
        (
            "tabs.mdx",
            "<Tabs>\n  <TabItem value=\"a\">\n    FIGURE\n  </TabItem>\n</Tabs>\n\n{/* CODE */}\n",
        ),
        ("toml.md", "+++\ncover = \"CODE\"\n+++\n\nFIGURE\n"),
        (
            "foreign.md",
            "FIGURE ![A](https://plots.example/render/?figure=1) ![B](https://cdn.example/?preset=thumbnail)\n\
             [![C](c.png)](https://example.org/paper/?figure=2)\n",
        ),
    ];
    let bare = format!("![]({LINK})");
    for (name, template) in dialects {
        for ending in ["\n", "\r\n"] {
            let template = template.replace('\n', ending).replace("CODE", &bare);
            let note = template.replace("FIGURE", &bare);
            let file = folder("notes-dialect", &[(name, &note)]).join(name);
            let (status, printed) = figures(&file, &[]);
            assert_eq!(status, 0, "{name}: {printed}");
            let written = read(&file);
            let line = format!("[![{}]({})]({LINK})", sentence(&written), picture(&written));
            assert_eq!(written, template.replace("FIGURE", &line), "{name}");
        }
    }
}

#[test]
fn what_stands_around_a_figure_keeps_its_meaning() {
    let cases = [
        ("![](LINK){ width=3 }", "[![So](FILE){ width=3 }](LINK)"),
        ("Try!![](LINK)", "Try\\![![So](FILE)](LINK)"),
        ("![|400](LINK)", "[![So|400](FILE)](LINK)"),
        ("![|450|450](LINK)", "[![So|450|450](FILE)](LINK)"),
        ("![\\|4x3\\|4](LINK)", "[![So\\|4x3\\|4](FILE)](LINK)"),
        ("![A|b|4|4](LINK)", "[![A|b|4|4](FILE)](LINK)"),
        (
            "![](LINK+%3C%20$)",
            "[![So &#60; &#36;](FILE)](LINK+%3C%20$)",
        ),
        ("![](LINK on)", "[![So on](FILE)](LINK%20on)"),
    ];
    for (before, after) in cases {
        let file = folder("notes-around", &[("a.md", &before.replace("LINK", OTHER))]).join("a.md");
        assert_eq!(figures(&file, &[]).0, 0, "{before}");
        let written = read(&file);
        let after = after.replace("LINK", OTHER);
        assert_eq!(written, after.replace("FILE", picture(&written)));
        assert_eq!(figures(&file, &["--check"]).0, 0, "{before}");
    }
}

#[test]
fn every_run_of_a_figure_obeys_the_limits() {
    let twin = "https://q.example/?n=4&figure&twin=nodes:40";
    let root = folder("notes-limits", &[("a.md", &format!("![]({twin})"))]);
    let (status, printed) = figures(&root, &["--max-events", "2000"]);
    assert!(status == 2 && printed.contains("--max-events"), "{printed}");
    let cases = [
        ["figure-html", twin, "--max-events=2000"],
        ["stage-svg", "?n=100", "--max-memory=8"],
    ];
    for case in cases {
        let page = ["--page=https://q.example/"];
        let page = &page[..usize::from(case[0] == "figure-html")];
        let output = quorumscope(&[&["export"], &case[..], page].concat(), "");
        assert_eq!(output.status.code(), Some(3), "{}", text(&output.stderr));
    }
}

#[test]
fn a_bad_link_gets_its_file_line_and_cause_and_the_others_are_drawn() {
    let bad = [
        ("![](../?preset=stale-restatr&figure)", "stale-restart"),
        (
            "![](../?preset=stale-restart&figure=speed)",
            "is no setting",
        ),
        ("![](../?preset=stale-restart)", "add &figure"),
        ("![](../?figure#s=1.AAAA)", "link"),
        ("[![](https://q.example/a.svg)](../?n=0&figure)", "n"),
        ("\n<div>![](../?preset=scaling&figure)</div>", "no image"),
    ];
    let lines = Vec::from_iter(bad.iter().map(|(line, _)| *line)).join("\n");
    let note = format!("![A]({LINK})\n{lines}\n");
    let root = folder("notes-bad", &[("a.md", &note)]);
    let (status, printed) = figures(&root, &[]);
    assert_eq!(status, 2);
    for (line, (_, cause)) in [2, 3, 4, 5, 6, 8].into_iter().zip(bad) {
        let (_, said) = printed
            .split_once(&format!("a.md:{line}: "))
            .expect(&printed);
        assert!(said.lines().next().unwrap().contains(cause), "{said}");
    }
    let written = read(&root.join("a.md"));
    assert!(written.contains(&lines) && root.join(picture(&written)).is_file());
}

#[test]
fn an_authors_own_files_are_never_replaced() {
    let note = format!("[![A](my%20own.svg)]({LINK})\n![]({LINK})\n");
    let own = "<svg>mine</svg>";
    let first = folder("notes-first", &[("a.md", &note)]).join("a.md");
    figures(&first, &[]);
    let taken = picture(&read(&first)).to_owned();
    let files = [
        ("a.md", &*note),
        ("my own.svg", own),
        (&taken, own),
        (".trash/b.md", &note),
    ];
    let root = folder("notes-own", &files);
    let (status, printed) = figures(&root, &[]);
    assert!(
        status == 0 && printed.contains("a.md:1: my%20own.svg is not refreshed"),
        "{printed}"
    );
    assert!(read(&root.join("a.md")).contains(&taken.replace(".svg", "-2.svg")));
    for (name, text) in &files[1..] {
        assert_eq!(read(&root.join(name)), *text);
    }
}

#[test]
fn a_note_that_cannot_be_kept_whole_is_left_alone_with_the_cause() {
    let root = folder("notes-encoding", &[("none.md", "No figure.")]);
    let note = format!("\u{feff}![]({LINK})");
    let bytes = Vec::from_iter(note.encode_utf16().flat_map(u16::to_le_bytes));
    let file = root.join("a.md");
    fs::write(&file, &bytes).unwrap();
    let (status, printed) = figures(&file, &[]);
    assert!(
        status == 2 && printed.contains("save it as UTF-8"),
        "{printed}"
    );
    assert_eq!(fs::read(&file).unwrap(), bytes);
    assert!(figures(&root.join("none.md"), &[]).1.contains("no figure"));
    assert_eq!(figures(&root.join("missing"), &[]).0, 2);
}
