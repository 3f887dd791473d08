//! Formulas, footnotes, steps without runs, and the warnings about text that would be lost.

use super::parsing::{plain, tags};
use super::{assert_only, checked, step, text};
use quorumscope_course::lesson::formula::{Element, typeset};
use quorumscope_course::lesson::{Lesson, Tag, check};

fn parsed(file: &str) -> Lesson {
    Lesson::parse(file).unwrap_or_else(|error| panic!("{file}: {error}"))
}

/// Returns the lesson checker's diagnostics for a file, each as `line message`.
fn findings(file: &str) -> Vec<String> {
    let found = check::lesson(&parsed(file), 0).into_iter();
    found
        .map(|lesson| {
            format!(
                "{} {}",
                lesson.error.position.map_or(0, |at| at.line),
                lesson.message()
            )
        })
        .collect()
}

fn outline(element: &Element) -> String {
    let children: String = element.children.iter().map(outline).collect();
    format!("{}({}{children})", element.name, element.text)
}

#[test]
fn a_formula_holds_neither_markdown_nor_queries() {
    let body = r"Take $p*q + r*s$, 3$\times$ and $$\{{u,v}\}$$";
    let question = &step(body).question;
    assert_eq!(plain(question), body);
    assert_eq!(
        tags(question)[1..],
        [Tag::Formula, Tag::Formula, Tag::DisplayFormula]
    );
    assert_eq!(plain(&step("```math\nx_1\n```").question), "$$x_1$$");
    let lesson = parsed("# A\n## *Why* $2f$?");
    assert_eq!(tags(&lesson.steps[0].heading), [Tag::Formula]);
    assert_eq!(plain(&lesson.steps[0].heading), "Why $2f$?");
}

#[test]
fn prices_and_escaped_signs_stay_text() {
    for (body, shown) in [
        ("$7 a day, or $40", "$7 a day, or $40"),
        ("$1/$2/$3/$4, 5%", "$1/$2/$3/$4, 5%"),
        ("**$5** or **$9**", "$5 or $9"),
        ("5$, 9$", "5$, 9$"),
        ("5 $ + tax = 9 $", "5 $ + tax = 9 $"),
        ("$5 + tax = $9", "$5 + tax = $9"),
        ("$5 for `$HOME`", "$5 for $HOME"),
        ("${{ 1 }}-${{ 2 }}", "$…-$…"),
        (
            r"\$x\$ \{\{a},{b}} {\{c}} \\{{ 1 }}",
            r"$x$ {{a},{b}} {{c}} \…",
        ),
    ] {
        let lesson = parsed(&text(body));
        assert_eq!(plain(&lesson.steps[0].question), shown);
        assert!(
            !lesson.has_formulas() && lesson.warnings.is_empty(),
            "{body}"
        );
    }
}

#[test]
fn a_formula_becomes_mathml_and_never_markup() {
    for (latex, tree) in [
        (r"f < \frac n3", "math(mi(f)mo(<)mfrac(mi(n)mn(3)))"),
        (r"\text{<b>&}", "math(mtext(<b>&))"),
        (r"\not<", "math(mo(≮))"),
    ] {
        assert_eq!(outline(&typeset(latex, false).unwrap()), tree);
    }
    for latex in [
        r"\sum_{k=0}^{n} \binom{n}{k} \Big/ \left\lceil \sqrt[3]{x} \right\rceil \& \hat p \bmod 2",
        r"\begin{cases} 1 & \text{ if } a \to b \\ 0 \end{cases} \quad \max(\mathbb{N}, x')",
        r"\begin{aligned} a &\le b \\ &\neq \color{red} c \end{aligned}",
    ] {
        typeset(latex, true).expect(latex);
    }
    for latex in [
        r#"\operatorname{<mi class="page">x</mi>}"#,
        r"\href{a.html}{x}",
        r"\def\a{\a\a}\a",
        r"\charé",
        r"\color{#aééa}",
        r"\begin{alignat}{é}\end{alignat}",
        &format!("{} x", r"\hat".repeat(25)),
        &"x".repeat(2001),
        &format!("{}x{}", "{".repeat(900), "}".repeat(900)),
        &format!("{} x", r"\hat".repeat(490)),
    ] {
        typeset(latex, false).expect_err(latex);
    }
}

/// Returns the characters that an element shows.
fn shown(element: &Element) -> String {
    let children: String = element.children.iter().map(shown).collect();
    element.text.replace('\u{a0}', " ") + &children
}

#[test]
fn usual_latex_is_typeset_as_it_is_meant() {
    for (latex, expected) in [
        (r"10\ \mathrm{ms}", "10 ms"),
        (r"10~\mathrm{ms}", "10 ms"),
        (r"\mathtt{a\ b}", "𝚊 𝚋"),
        (r"\texttt{a\_b}", "𝚊_𝚋"),
        (r"\text{99.9\% uptime}", "99.9% uptime"),
        (r"\text{\{a\}~\&\ {b}\#\$}", "{a} & b#$"),
        (r"\operatorname*{argmax}_x f", "argmaxxf"),
        (r"\operatorname{arg\,max}", "arg max"),
        (r"a \mod n", "amodn"),
        (r"\boxed{n > 3f}", "n>3f"),
        (r"R + W > N \tag{1}", "R+W>N"),
        (
            r"\begin{equation} q \label{eq:q} \tag*{A} \end{equation}",
            "q",
        ),
        (
            r"\begin{array}{l l} a & b \\ c & d \nonumber \end{array}",
            "abcd",
        ),
        (r"\textsc{Prepare} \mbox{ if}", "Prepare if"),
    ] {
        let text = shown(&typeset(latex, true).expect(latex));
        // Function application is invisible.
        assert_eq!(text.replace('\u{2061}', ""), expected, "{latex}");
    }
    let limits = outline(&typeset(r"\operatorname*{argmax}_x f", true).unwrap());
    assert!(limits.starts_with("math(munder("), "{limits}");
}

#[test]
fn a_refused_formula_names_its_command() {
    for (latex, command) in [
        (r"\frac{\cancel{n} f}{\cancel{n}}", r"\cancel"),
        (r"\not{ab}", r"\not"),
        (r"\alpha {n \choose k}", r"\choose"),
        (r"\begin{matrix} a \\b \nosuch \end{matrix}", r"\nosuch"),
        (r"\begin{tabular}{l} a \end{tabular}", r"\begin{tabular}"),
        (r"\text{a \emph{b}}", r"\emph"),
        (r"\text{if $x$}", "$"),
        (r"\def\a{b}", r"\def"),
    ] {
        let expected = format!("this formula is shown as typed: {command} is not supported here");
        assert_eq!(typeset(latex, true), Err(expected));
    }
}

#[test]
fn a_footnote_stands_below_each_text_that_cites_it() {
    let lesson = parsed(
        "# A\nFirst[^a]\n## B\n- [x] Yes[^A]\n- [ ] No\n  > Wrong[^b]\n## C\nLast\n\n[^b]: Two[^b]\n[^a]: One",
    );
    let [b, c] = &lesson.steps[..] else { panic!() };
    assert_eq!(
        [
            &lesson.introduction,
            &b.question,
            &b.explanation,
            &c.question
        ]
        .map(plain),
        ["First[1] [1] One", "[1] One", "[2] Two[2]", "Last"]
    );
    assert_eq!(lesson.warnings, []);
}

#[test]
fn text_that_is_hidden_exposed_or_not_understood_gets_a_warning() {
    for (body, line, part) in [
        (
            "### Setting\nWhy?\n```task\nanswer: 1\n```",
            3,
            "hidden until",
        ),
        (
            "```task\nanswer: 1\n```\n### Question\nWhy?",
            6,
            "hidden until",
        ),
        ("## Teacher's notes", 3, "students see"),
        ("a\n### For instructors", 4, "students see"),
        ("```yml\nunit: ms\nanswer: 7\n```", 3, "shown as code"),
        ("```quorumscope\nn: 4\n```", 3, "\"run\""),
        ("```sim\nnodes: 4\n```", 3, "\"run\""),
        ("```jsonc\n{\n  \"nodes\": 4\n}\n```", 3, "\"run\""),
        ("a\n\n<!-- later\n## Next", 5, "comment is not closed"),
        ("<!-- a\n## Next\n<!-- b -->", 3, "comment is not closed"),
        ("```c\n## Next", 3, "block is not closed"),
        ("```c\n## Next\n```task\n```", 3, "block is not closed"),
        ("|a|b|\n|-|-|\n|1|2|\n|1|$|Q|$|", 6, "more cells"),
        ("a\n$\\nosuch$", 4, "shown as typed"),
        ("$n = {{ 1 }}$", 3, "not filled in"),
        ("a \\(x\\)", 3, "not read as a formula"),
        ("$$\nx", 3, "not read as a formula"),
        (
            r"We need $ n \ge 3f + 1 $ replicas.",
            3,
            "remove the spaces",
        ),
        ("a\n$x = 1 $, $ y $ and $ z$", 4, "remove the spaces"),
        (
            "a\n\n\\begin{equation}\nq_z = (q/p)^z\n\\end{equation}",
            5,
            "between $$",
        ),
        ("a[^x]", 3, "not defined"),
        ("[^x]: Some text", 3, "not shown"),
        ("a[^x]\n\n[^x]: b\n[^x]: c", 6, "not shown"),
        ("[^x]: {{", 3, "footnotes are shown as plain text"),
        ("!!! tip\n    a", 3, "marker"),
    ] {
        assert_only(&findings(&text(body)), &format!("{line} "), part);
    }
    let explained = text("### Explanation\nSo.\n```task\nanswer: 1\n```");
    assert!(findings(&explained).is_empty());
}

#[test]
fn headings_keep_their_text_and_identifiers() {
    let lesson =
        parsed("# On $a*b*c$ {x, y}\n## Set {3, 4}\n### More\na\n## Key points {z}\n## B {-}");
    let steps = lesson.steps.iter().map(|step| [&step.name, &step.title]);
    assert_eq!(
        steps.collect::<Vec<_>>(),
        [["on-abc.1", "Set {3, 4}"], ["on-abc.2", "B"]]
    );
    assert_eq!(plain(&lesson.steps[0].explanation), "More a");
    assert!(lesson.warnings[0].problem.message.contains("title"));
}

#[test]
fn columns_keep_their_alignment() {
    assert_eq!(
        tags(&step("|a|b|c|\n|:-|:-:|-:|").question)[2..],
        [
            Tag::Cell,
            Tag::Cell,
            Tag::AlignCenter,
            Tag::Cell,
            Tag::AlignRight
        ]
    );
}

#[test]
fn front_matter_of_other_tools_is_accepted() {
    let file = |fields: &str| format!("---\ntitle: A\n{fields}\n---\n## B");
    assert_only(
        &findings(&file("tags: [a]\nminuts:\n  - 3\nlayout: page")),
        "4 ",
        "\"minutes\"",
    );
    for (field, tag) in [
        ("language: pt_BR", Some("pt-BR")),
        ("lang: zh-Hant-TW", Some("zh-Hant-TW")),
        ("language: de-1996", Some("de-1996")),
        ("language: English", None),
        ("lang: [en, de]", None),
        ("language: en-", None),
    ] {
        let lesson = parsed(&file(field));
        assert_eq!(lesson.language.as_deref(), tag);
        assert_eq!(lesson.warnings.is_empty(), tag.is_some());
    }
}

#[test]
fn a_step_may_have_no_run_and_an_error_names_an_inherited_one() {
    let lesson = parsed(&text(
        "```run\n```\n## A {.no-run}\n## References\n## References\n```task\nclaims: servers == 9\n```",
    ));
    let runs = lesson.steps.iter().map(|step| step.runs.len());
    assert_eq!(runs.collect::<Vec<_>>(), [1, 0, 0, 1]);
    assert_only(
        &checked(&lesson.steps[3]),
        "9 error",
        "the run of \"Step\", on line 3",
    );
}
