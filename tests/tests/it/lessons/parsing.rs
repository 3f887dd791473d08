//! Lesson files: their structure, their text, and the errors for bad ones.

use super::{step, task, text};
use quorumscope_course::curriculum::Bundle;
use quorumscope_course::lesson::{
    Figures, Lesson, MAX_BYTES, Node, Prose, TEMPLATE, Tag, Task, translated,
};
use quorumscope_engine::text::language::{Translator, catalogue, load_catalogue};

pub(super) fn plain(text: &Prose) -> String {
    text.plain(&Figures::default())
}

pub(super) fn tags(text: &Prose) -> Vec<Tag> {
    let tag = |node: &Node| match node {
        Node::Element(tag, _) => Some(tag.clone()),
        _ => None,
    };
    text.nodes().into_iter().filter_map(tag).collect()
}

#[test]
fn a_lesson_has_its_parts() {
    let lesson = Lesson::parse(TEMPLATE).unwrap();
    assert_eq!(
        (lesson.id.as_str(), lesson.minutes),
        ("my-lesson", Some(10))
    );
    assert_eq!(
        tags(&lesson.introduction),
        [Tag::Paragraph, Tag::Term("quorum")]
    );
    let steps: Vec<_> = lesson
        .steps
        .iter()
        .map(|step| format!("{} {}", step.name, step.task.name()))
        .collect();
    assert_eq!(
        steps,
        [
            "my-lesson.two-crashes choice",
            "my-lesson.votes number",
            "my-lesson.stop goal",
            "my-lesson.words own-words"
        ]
    );
    assert_eq!(lesson.steps[1].scenarios(), lesson.steps[0].scenarios());
    assert!(
        plain(&lesson.key_points).starts_with("A cluster of")
            && plain(&lesson.instructor_notes).starts_with("Listen")
    );
}

#[test]
fn options_read_alike_in_tight_loose_and_numbered_lists() {
    for list in [
        "- [ ] No\n  > It *is*.\n- [x] Yes",
        "* [ ] No\n\n  It *is*.\n\n* [X] Yes",
        "1. [ ] No\n   > It\n   > *is*.\n2. [x] Yes",
    ] {
        let Task::Choice(options) = &step(list).task else {
            panic!("{list}")
        };
        let read: Vec<_> = options
            .iter()
            .map(|option| (plain(&option.text), plain(&option.reply), option.correct))
            .collect();
        assert_eq!(
            read,
            [
                ("No".into(), "It is.".into(), false),
                ("Yes".into(), String::new(), true)
            ],
            "{list}"
        );
    }
}

#[test]
fn a_file_reads_alike_however_it_was_saved() {
    let clean = format!("{:?}", Lesson::parse(TEMPLATE).unwrap());
    let utf16 = [0xfeff]
        .into_iter()
        .chain(TEMPLATE.encode_utf16())
        .flat_map(u16::to_le_bytes);
    for bytes in [
        format!("\u{feff}{}", TEMPLATE.replace('\n', "\r\n")).into_bytes(),
        TEMPLATE.replace('\n', "\r").into_bytes(),
        TEMPLATE.replace(' ', "\u{a0}").into_bytes(),
        utf16.collect(),
    ] {
        let text = Bundle::decode_file(&bytes).unwrap();
        assert_eq!(format!("{:?}", Lesson::parse(&text).unwrap()), clean);
    }
    assert!(
        Bundle::decode_file(b"PK\x03\x04\0\0")
            .unwrap_err()
            .message
            .contains("not a Markdown file")
    );
}

#[test]
fn html_stays_text_and_foreign_images_become_links() {
    let body = "<script>alert(1)</script>\n\nA <b onclick=x>b</b> <!-- no --> ![c](https://x.example/c.png) ![d](img/d.png) ![e](../e.png)";
    let lesson = Lesson::parse(&text(body)).unwrap();
    let question = &lesson.steps[0].question;
    assert_eq!(
        plain(question),
        "<script>alert(1)</script> A <b onclick=x>b</b> c d e"
    );
    let links = [
        Tag::Link("https://x.example/c.png".into()),
        Tag::Image("img/d.png".into()),
        Tag::Link("../e.png".into()),
    ];
    assert_eq!(tags(question)[2..], links);
    assert_eq!(lesson.warnings.len(), 5);
}

#[test]
fn comments_are_left_out_and_likely_slips_get_warnings() {
    let lesson = Lesson::parse(&text(
        "<!-- a --> <!-- 4 -->\n\nAsk\n```tsak\n```\n```rust\n```\n## Explanation",
    ))
    .unwrap();
    assert_eq!(plain(&lesson.steps[0].question), "Ask");
    let lines = lesson
        .warnings
        .iter()
        .map(|warning| warning.position.unwrap().line);
    assert_eq!(lines.collect::<Vec<_>>(), [6, 10]);
}

#[test]
fn a_bad_lesson_is_refused_at_its_line() {
    let deep = format!("{}x", "> ".repeat(40));
    for (body, line, part) in [
        ("[a](javascript:alert(1))", 3, "not allowed as a link"),
        ("[a](< java\tScript:x>)", 3, "not allowed as a link"),
        ("![a](data:text/html;base64,AA)", 3, "not allowed as a link"),
        ("[a](term:quorom)", 3, "did you mean \"quorum\""),
        ("\n- [ ] a\n- [ ] b", 4, "exactly one"),
        ("- [x] a\n- b", 4, "each option begins"),
        ("-[x] a\n-[ ] b", 3, "each option begins"),
        ("- [] a\n- [] b", 3, "each option begins"),
        ("a\n##Next", 3, "put a space"),
        ("- [x] a", 3, "from 2 to 10"),
        ("a\nb {{ answered", 4, "not closed"),
        ("{{ 1 + }}", 3, "ends too early"),
        ("```task\nclaim: holds\n```", 4, "did you mean \"claims\""),
        ("```task\nunit: ms\n```", 4, "does not apply"),
        ("```task\ngoal: holds\n```", 4, "needs a run"),
        ("```task\n```\n```task\n```", 5, "one task"),
        ("```run\nlike: other\n```", 4, "no earlier run"),
        ("```run\n```\n```run\n```\n```run\n```", 7, "hidden: true"),
        ("- [x] a\n- [ ] b\n  ```task\n  ```", 5, "inside a list"),
        ("## Next {#1}", 3, "already has the identifier"),
        ("## Key points\n{{ answered }}", 4, "belongs in a step"),
        (&deep, 3, "nested"),
    ] {
        let error = Lesson::parse(&text(body)).expect_err(body);
        assert!(
            error.position.unwrap().line == line && error.problem.message.contains(part),
            "{body}: {error}"
        );
    }
    for (file, part) in [
        ("", "no title"),
        (&"\n".repeat(20_001), "20000 lines"),
        ("# A", "no step"),
        ("---\nlesson: 2\nnew: 1\n---\n## A", "newer Quorumscope"),
        (&"x".repeat(MAX_BYTES + 1), "longer than"),
    ] {
        assert!(
            Lesson::parse(file)
                .unwrap_err()
                .problem
                .message
                .contains(part),
            "{part}"
        );
    }
}

#[test]
fn a_run_changes_a_preset_a_link_or_an_earlier_run() {
    let body = "```run a\npreset: door-falls\nsettings: { attempts: 1 }\nfaults: { do: crash, node: 2 }\n```\n\
        ```yaml run b\nlike: a\nscript: []\n```\n```run c\nlink: \"?n=7&seed=3\"\nhidden: true\nseed: 4\n```";
    let step = step(body);
    let [a, b, c] = &step.scenarios().unwrap()[..] else {
        panic!()
    };
    assert_eq!(
        (a.script.len(), b.script.len(), step.beside()),
        (2, 0, Some(1))
    );
    assert_eq!(
        (
            b.settings.number("attempts"),
            b.settings.span("probe_ms").unwrap().ms()
        ),
        (Some(1), 150.0)
    );
    assert_eq!((c.servers(), c.seed), (7, 4));
}

#[test]
fn a_number_is_read_as_people_type_it() {
    let step = task("", "answer: 1500\ntolerance: 1%\nunit: ms");
    let Task::Number(number) = &step.task else {
        panic!()
    };
    for typed in [
        "1500",
        " 1 510 ms",
        "1,500",
        "1.500",
        "1485,5",
        "1,499.5",
        "1.5e3",
    ] {
        assert!(number.accepts(typed, 1500.0), "{typed}");
    }
    for typed in ["1516", "15,00", "0,1500", "", "NaN", "-1500"] {
        assert!(!number.accepts(typed, 1500.0), "{typed}");
    }
    assert_eq!(
        (number.readings("0,125"), number.readings("many")),
        (vec![0.125], vec![])
    );
}

#[test]
fn a_translation_replaces_the_texts_and_nothing_else() {
    let pairs = [
        ("Majorities in Raft", "Raft's: Mehrheiten"),
        ("Two servers crash", "Zwei Abstürze"),
        (
            "Raft does not wait for every server.",
            "Raft wartet *nicht*.",
        ),
        ("All are answered", "Alle"),
        (
            "Three of five servers are a majority. All {{ answered }} requests are answered, the first after {{ first(response).latency_ms }} ms.",
            "Alle {{ answered }}.",
        ),
        ("crashes", "Abstürze"),
    ];
    let german = { Translator::ENGLISH }.with(|| {
        assert!(load_catalogue("de", catalogue(&pairs).unwrap()));
        Lesson::parse(&translated(TEMPLATE)).unwrap()
    });
    let step = &german.steps[0];
    let Task::Choice(options) = &step.task else {
        panic!()
    };
    assert_eq!(
        [&german.title, &step.title, &step.name],
        [
            "Raft's: Mehrheiten",
            "Zwei Abstürze",
            "my-lesson.two-crashes"
        ]
    );
    assert_eq!(
        [&options[0].reply, &options[1].text, &step.explanation].map(plain),
        ["Raft wartet nicht.", "Alle", "Alle …."]
    );
    assert_eq!(
        german.steps[2]
            .goal()
            .unwrap()
            .score
            .as_ref()
            .unwrap()
            .counts,
        "Abstürze"
    );
}

#[test]
fn no_translation_turns_key_points_or_notes_for_instructors_into_steps() {
    use quorumscope_course::library;
    let pairs = [
        ("Key points", "Das Wichtigste"),
        ("For instructors", "Für Lehrende"),
    ];
    let steps = |id| library::chapter(id).unwrap().steps.len();
    let all = || Vec::from_iter(library::identifiers().chain(["lab-echo"]).map(steps));
    let german = { Translator::ENGLISH }.with(|| {
        assert!(load_catalogue("de", catalogue(&pairs).unwrap()));
        all()
    });
    assert_eq!(german, all());
}
