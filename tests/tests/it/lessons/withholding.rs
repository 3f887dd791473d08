//! The students' copy of a lesson has all its questions and nothing of its answer key.

use quorumscope_course::curriculum::Bundle;
use quorumscope_course::lesson::{Figures, Lesson, Step, Task, fingerprint};
use quorumscope_course::library;
use quorumscope_course::progress::Progress;

const LESSON: &str = "# Quiz\n<!-- secret -->\n## A\nWhich?[^a] <!-- secret --> ![](q.png) [See][1]\n\n* a list\n\n\
    1. [x] *one*\n   > secret\n2. [ ] two\n   lines\n\n   secret\n\n### Secret\nsecret[^b] ![](secret.png) [x][2]\n\n\
    ## B\nIs {{ b }} $x_1$?\n```task\nfigures: { z: 1, b: z + 1, secret: 3 }\nanswer: secret # secret\nunit: ms\n```\n\
    ## Key points\nsecret\n## For instructors\nsecret\n\n[^a]: Shown.\n\n[^b]: secret\n\n[1]: a.html\n[2]: secret.html\n";

fn questions(text: &str) -> Vec<String> {
    let question = |step: &Step| {
        let mut texts = vec![&step.heading, &step.question];
        if let Task::Choice(options) = &step.task {
            texts.extend(options.iter().map(|option| &option.text));
        }
        let texts: Vec<_> = texts
            .iter()
            .map(|text| text.plain(&Figures::default()))
            .collect();
        format!(
            "{} {} {} {} {texts:?}",
            fingerprint::step_fingerprint(step, &Progress::default()).expect("valid runs"),
            step.name,
            step.task.name(),
            step.runs.len()
        )
    };
    Lesson::parse(text)
        .expect("a lesson")
        .steps
        .iter()
        .map(|step| question(step))
        .collect()
}

#[test]
fn nothing_of_the_key_is_in_the_copy() {
    for text in [LESSON, &LESSON.replace('\n', "\r\n")] {
        let mut bundle = Bundle::new("quiz.md", text);
        bundle
            .files
            .extend(["q.png", "secret.png"].map(|name| (name.into(), "data:".into())));
        let copy = bundle.without_key().unwrap();
        let all = copy.to_value().to_string().to_lowercase();
        assert!(!all.contains("secret") && !all.contains("[x]"), "{all}");
        assert!(
            copy.files.contains_key("q.png") && copy.text().contains("\"z\": \"1\"\n  \"b\""),
            "{all}"
        );
        assert_eq!(questions(copy.text()), questions(text));
    }
}

#[test]
#[ignore = "slow tier"]
fn every_chapter_keeps_its_questions_and_loses_its_answers() {
    for text in library::identifiers().filter_map(library::source) {
        let copy = Bundle::new("a.md", text).without_key().unwrap();
        assert_eq!(questions(copy.text()), questions(text));
        for step in Lesson::parse(copy.text()).unwrap().steps {
            assert!(step.explanation.is_empty() || matches!(step.task, Task::Read));
            assert_eq!(
                (step.correct_option(None), step.solution().unwrap()),
                (None, None)
            );
        }
    }
}

#[test]
fn a_run_loses_its_comments_and_nothing_else() {
    for run in [
        "# secret\nprotocol: own # secret\ntitle: \"No. #1\" # secret\ncode: |\n  class A {\n  #x; // ```\n  }",
        "// secret\n{ \"title\": \"a // b #1\", // secret\n\"nodes\": 7 }",
    ] {
        let text = format!("# Quiz\n## Read\n````run\n{run}\n````\n## Ask\n- [x] a\n- [ ] b\n");
        let copy = Bundle::new("a.md", &text).without_key().unwrap();
        assert!(!copy.text().contains("secret"), "{}", copy.text());
        let scenarios = |text| Lesson::parse(text).unwrap().steps[1].scenarios().unwrap();
        assert_eq!(scenarios(copy.text()), scenarios(&text));
    }
}

const QUESTION: &str = "## Ask\nWhich?\n```run start\nnodes: 4\n```\n- [x] a\n- [ ] b\n\n";

#[test]
fn a_run_of_the_explanation_is_not_in_the_copy_whose_answers_still_fit_the_original() {
    let text = format!(
        "# Quiz\n{QUESTION}### Explanation\n```run secret\nlike: start\nnodes: 7\n```\n\
         {{{{ secret.servers }}}}\n## Again\n- [x] c\n- [ ] d\n"
    );
    let copy = Bundle::new("a.md", &text).without_key().unwrap();
    assert!(!copy.text().contains("secret"), "{}", copy.text());
    let original = Lesson::parse(&text).unwrap();
    let edited = Lesson::parse(&text.replace("nodes: 4", "nodes: 5")).unwrap();
    for (index, step) in Lesson::parse(copy.text()).unwrap().steps.iter().enumerate() {
        assert_eq!(step.runs.len(), 1);
        let mut progress = Progress::default();
        progress.record_answer(&step.name, 0, false);
        let asked = fingerprint::step_fingerprint(step, &progress).ok();
        progress.steps.get_mut(&step.name).unwrap().run = asked;
        fingerprint::fit(&original.steps[index], &mut progress).unwrap();
        assert!(progress.is_done(&step.name));
        fingerprint::fit(&edited.steps[index], &mut progress).unwrap();
        assert!(!progress.is_done(&step.name));
    }
}

#[test]
fn no_copy_is_made_if_a_question_needs_a_run_of_an_explanation() {
    const RUN: &str = "```run late\nnodes: 7\n```\n";
    let asks = QUESTION.replace("Which?", "Is it {{ late.servers }}?");
    for steps in [
        format!("## Ask\n- [x] a\n- [ ] b\n\n### Explanation\n{RUN}"),
        format!("{asks}### Explanation\n{RUN}"),
        format!("{QUESTION}### Explanation\n{RUN}## Next\n```run\nlike: late\n```\n"),
        format!("## Solutions\n{RUN}## Ask\n- [x] a\n- [ ] b\n"),
    ] {
        let bundle = Bundle::new("a.md", &format!("# Quiz\n{steps}"));
        bundle.open().unwrap();
        let error = bundle.without_key().unwrap_err().to_string();
        assert!(error.contains("needs this run"), "{steps}: {error}");
    }
}

#[test]
fn a_section_of_solutions_is_omitted_and_the_other_steps_keep_their_names() {
    for (section, warnings) in [
        ("## Solutions\nsecret\n```run\ntitle: secret\n```", 1),
        ("## 3. Lösung: secret {#key}\nsecret", 1),
        ("## Explanation\nsecret", 1),
        ("## Notes for tutors\nsecret", 1),
        ("## On paper\nThink.\n### Model answer\nsecret", 0),
    ] {
        let text = format!("# Solutions to consensus\nShown.\n{QUESTION}{section}\n{QUESTION}");
        let copy = Bundle::new("a.md", &text).without_key().unwrap();
        assert!(!copy.text().contains("secret"), "{}", copy.text());
        assert!(copy.text().contains("Shown."));
        let names = |text: &str| {
            let steps = Lesson::parse(text).unwrap().steps;
            Vec::from_iter(steps.iter().map(|step| step.name.clone()))
        };
        assert_eq!(names(copy.text()), names(&text));
        assert_eq!(questions(copy.text())[2], questions(&text)[2]);
        let original = Lesson::parse(&text).unwrap();
        assert_eq!(original.withholding_warnings().len(), warnings, "{section}");
    }
}

#[test]
fn a_step_that_shows_the_script_of_an_accusation_gets_a_warning() {
    const WHO: &str = "# Quiz\n## Who\n```run a\npreset: two-faced-held\n```\n\
        ```task\nwitnesses: [3]\n```\n## Next\n";
    for (next, expected) in [
        ("", (0, 1)),
        (
            "```text\nnodes: 4\n```\n```js\nf({\n  nodes: 4 })\n```",
            (0, 1),
        ),
        ("```run\nlike: a\nscript: []\n```", (0, 1)),
        ("```run\nlike: a\nseed: 2\n```", (0, 1)),
        ("```run\npreset: two-faced-held\n```", (0, 2)),
        ("```task\nlayout: plain\n```", (1, 1)),
    ] {
        let lesson = Lesson::parse(&format!("{WHO}{next}\n")).unwrap();
        let found = (lesson.warnings.len(), lesson.withholding_warnings().len());
        assert_eq!(found, expected, "{next}");
    }
    for (changes, is_hidden) in [("seed: 2", true), ("script: []", false)] {
        let lesson = Lesson::parse(&format!("{WHO}```run\nlike: a\n{changes}\n```\n")).unwrap();
        let secret = lesson.steps[1].inherited_secret(&Progress::default());
        assert_eq!(secret.is_some(), is_hidden, "{changes}");
    }
}

#[test]
fn a_fingerprint_covers_the_words_of_a_question_and_not_their_layout() {
    let of = |step: &str| {
        let text = format!("# Quiz\n## {step}\n\n- [x] a\n- [ ] b\n");
        fingerprint::step_fingerprint(
            &Lesson::parse(&text).unwrap().steps[0],
            &Progress::default(),
        )
        .unwrap()
    };
    assert_eq!(
        of("A\nIs it safe?"),
        of("B\nIs *it*\r\nsafe?[^a]\n\n[^a]: A note.")
    );
    assert_ne!(of("A\nIs it safe?"), of("A\nIs it live?"));
    assert_ne!(of("A\nIs $n > 3$?"), of("A\nIs $n < 3$?"));
    assert_ne!(of("Is it safe?\nChoose."), of("Is it live?\nChoose."));
    assert_ne!(of("Pick the first"), of("Pick the last"));
}
