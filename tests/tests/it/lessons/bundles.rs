//! Course files, links that contain lessons, and result codes for them.

use quorumscope_course::code::{self, Finding, Marker};
use quorumscope_course::curriculum::Bundle;
use quorumscope_course::lesson::TEMPLATE;
use quorumscope_course::progress::Progress;
use quorumscope_export::link::{self, LinkExtras};

const COURSE: &str = "---\ncourse: 1\ntitle: Mine\n---\nWelcome.\n\n## Week 1\n\n1. [Theirs](chapter:one-service)\n2. [Own](<./week 1/a.md>)\n";

#[test]
fn a_course_lists_built_in_chapters_and_files_and_names_what_is_missing() {
    let mut bundle = Bundle::new("course.md", COURSE);
    assert_eq!(bundle.missing_lessons(), ["week 1/a.md"]);
    assert!(
        bundle
            .open()
            .unwrap_err()
            .to_string()
            .contains("\"week 1/a.md\" is missing")
    );
    bundle
        .files
        .insert("week 1/a.md".into(), "# A\n## B\n![c](c.png)".into());
    let course = bundle.open().unwrap();
    let listed: Vec<_> = course
        .lessons
        .iter()
        .map(|lesson| (lesson.lesson.id.as_str(), lesson.part.as_deref()))
        .collect();
    assert_eq!(listed, [("one-service", Some("Week 1")), ("a", None)]);
    assert_eq!(bundle.missing_images(), ["week 1/c.png"]);
    bundle
        .files
        .insert("week 1/a.md".into(), "# One service\n## B".into());
    assert!(
        bundle
            .open()
            .unwrap_err()
            .to_string()
            .contains("two lessons have the identifier")
    );
    for outside in ["../a.md", "https://x.example/a.md", "/a.md", "%2e%2e/a.md"] {
        let bundle = Bundle::new("course.md", &format!("{COURSE}3. [Far]({outside})"));
        assert!(
            bundle.open().is_err() && bundle.missing_lessons().is_empty(),
            "{outside}"
        );
    }
}

#[test]
fn a_link_carries_a_lesson_whole_or_says_that_it_cannot() {
    let mut bundle = Bundle::new("a.md", TEMPLATE);
    let link = format!("https://q.example/?step=2{}", bundle.fragment().unwrap());
    assert_eq!(Bundle::decode(&link).as_ref(), Ok(&bundle));
    assert!(
        Bundle::decode(&link[..link.len() - 9])
            .unwrap_err()
            .message
            .contains("cut short")
    );
    let noise = (0..40_000u64).map(|number| {
        format!(
            "{:x}",
            number.pow(3).wrapping_mul(0x9e37_79b9_7f4a_7c15) >> 40
        )
    });
    bundle.files.insert("b.png".into(), noise.collect());
    assert!(
        bundle
            .fragment()
            .unwrap_err()
            .message
            .contains("too large for a link")
    );
}

#[test]
fn a_result_code_for_an_own_lesson_is_checked_against_that_lesson() {
    let course = Bundle::new("a.md", TEMPLATE).open().unwrap();
    let solution = course
        .step("my-lesson.stop")
        .unwrap()
        .solution()
        .unwrap()
        .unwrap();
    let mut progress = Progress::default();
    progress.record_attempt(
        "my-lesson.stop",
        true,
        Some(link::encode(&solution, &LinkExtras::default())),
    );
    progress.record_number("my-lesson.votes", "4", false);
    progress.record_number("my-lesson.votes", "3", true);
    progress.record_words("my-lesson.words", "Four of six.");
    let (read, engine) = code::decode(&code::encode_with_answers(&progress)).unwrap();
    assert_eq!(read, progress);
    assert_eq!(
        (
            read.typed("my-lesson.votes"),
            read.done_in(&course.lessons[0].lesson)
        ),
        (Some("4"), 3)
    );
    let findings = |marker: &mut Marker| -> Vec<_> {
        read.steps
            .iter()
            .map(|(name, record)| marker.check(&read, name, record, &engine))
            .collect()
    };
    let mut marker = Marker::default();
    assert_eq!(findings(&mut marker), [Finding::Unknown; 3]);
    marker.add(&course);
    assert_eq!(
        findings(&mut marker),
        [
            Finding::Reproduced(Some(3)),
            Finding::Claimed,
            Finding::Claimed
        ]
    );
}
