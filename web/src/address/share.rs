//! What is handed out of a run: its link, in the words and signs of where it is to stand.

use quorumscope_core::engine::base::problem::Problem;
use quorumscope_core::engine::base::time::Time;
use quorumscope_core::export::escape;
use quorumscope_core::export::link::{LinkExtras, decode, find_in, fragment};
use quorumscope_core::{t, text};
use serde_json::Value;

/// What a link is to bring back besides the run.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Choice {
    /// The instant.
    pub moment: Option<Time>,
    /// Panels, level, selection.
    pub view: Option<Value>,
    /// How the run stands in another page, if it is to: the run and nothing else.
    pub frame: Option<Frame>,
}

/// How a run stands in another page.
#[derive(Clone, Debug, PartialEq)]
pub struct Frame {
    /// Its width and height, in CSS pixels.
    pub size: (u16, u16),
    /// Whether it starts by itself.
    pub plays: bool,
    /// Whether it has buttons and a scrubber.
    pub controls: bool,
    /// Whether it keeps to itself what was done to the run.
    pub exercise: bool,
}

impl Default for Frame {
    fn default() -> Self {
        Self {
            size: (640, 400),
            plays: false,
            controls: true,
            exercise: false,
        }
    }
}

impl Frame {
    /// The parameters that make it so.
    fn query(&self) -> String {
        let all = [
            (self.plays, "&autoplay=1"),
            (!self.controls, "&controls=0"),
            (self.exercise, "&reveal=0"),
        ];
        let said = all.iter().filter(|(on, _)| *on).map(|(_, says)| *says);
        said.fold("?embed=1".into(), |query, says| query + says)
    }
}

/// A link from the page's own address and the link to the run that stands behind it.
///
/// # Errors
/// Refuses what is too long for a link.
pub fn link(base: &str, run: &str, choice: &Choice) -> Result<String, Problem> {
    let query = choice.frame.as_ref().map(Frame::query).unwrap_or_default();
    let (scenario, extras) = decode(find_in(run).unwrap_or_default())?;
    let extras = LinkExtras {
        moment: choice.moment.filter(|at| *at > Time::ZERO),
        view: joined(extras.view, choice.view.clone()),
        ..extras
    };
    Ok(format!("{base}{query}{}", fragment(&scenario, &extras)?))
}

/// What a link says of its run, and what the page is to show of it.
fn joined(run: Option<Value>, shown: Option<Value>) -> Option<Value> {
    match (run, shown) {
        (Some(Value::Object(mut run)), Some(Value::Object(shown))) => {
            run.extend(shown);
            Some(run.into())
        }
        (run, shown) => shown.or(run),
    }
}

/// The forms, by name.
pub const FORMS: [&str; 6] = [
    text!("Link"),
    text!("Web page"),
    "Markdown",
    "Jupyter",
    "LaTeX",
    text!("Description"),
];

/// A link to a run of this title and description, in one of the forms; a frame has a width and a height.
#[must_use]
pub fn form(
    name: &str,
    link: &str,
    (title, description): (&str, &str),
    (width, height): (u16, u16),
) -> String {
    // An author's title may have line breaks, which end a link in Markdown and LaTeX.
    let title = &replaced(title, &[('\n', " "), ('\r', "")]);
    match name {
        "Description" => t!(
            "{description} The same run, event for event: {link}",
            description,
            link
        ),
        "Web page" => format!(
            "<iframe src=\"{}\" width=\"{width}\" height=\"{height}\" title=\"{}\" style=\"border:0\" allow=\"clipboard-write; fullscreen\"></iframe>",
            escape(link),
            escape(title)
        ),
        "Markdown" => {
            let link = replaced(link, &[('(', "%28"), (')', "%29"), (' ', "%20")]);
            let markup = [
                ('\\', "\\\\"),
                ('[', "\\["),
                (']', "\\]"),
                ('<', "\\<"),
                ('*', "\\*"),
                ('`', "\\`"),
            ];
            let title = replaced(title, &markup);
            format!("[{title}]({link})")
        }
        "Jupyter" => {
            let link = Value::from(link);
            format!(
                "from IPython.display import IFrame\nIFrame({link}, width={width}, height={height})"
            )
        }
        "LaTeX" => {
            let link = replaced(
                link,
                &[
                    ('%', "\\%"),
                    ('#', "\\#"),
                    ('&', "\\&"),
                    ('\\', "\\\\"),
                    ('{', "\\%7B"),
                    ('}', "\\%7D"),
                    ('~', "\\%7E"),
                ],
            );
            format!("\\href{{{link}}}{{{}}}", latex(title))
        }
        _ => link.into(),
    }
}

fn latex(text: &str) -> String {
    let signs = [
        ('\\', "\\textbackslash{}"),
        ('~', "\\textasciitilde{}"),
        ('^', "\\textasciicircum{}"),
        ('{', "\\{"),
        ('}', "\\}"),
        ('%', "\\%"),
        ('#', "\\#"),
        ('&', "\\&"),
        ('$', "\\$"),
        ('_', "\\_"),
    ];
    replaced(text, &signs)
}

fn replaced(text: &str, signs: &[(char, &str)]) -> String {
    let mut plain = String::with_capacity(text.len());
    for letter in text.chars() {
        match signs.iter().find(|(sign, _)| *sign == letter) {
            Some((_, instead)) => plain.push_str(instead),
            None => plain.push(letter),
        }
    }
    plain
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::address;
    use crate::address::options::options;
    use crate::run::trail::Trail;
    use quorumscope_core::engine::scenario::Scenario;
    use quorumscope_core::export::link::query_of;
    use serde_json::json;

    const BASE: &str = "https://host/a(b)/";

    fn run() -> String {
        let end = (0xdead_beef_0000_0000, Trail::of(&[]));
        address::link(&Scenario::default(), Some(end)).unwrap()
    }

    #[test]
    fn a_link_brings_the_moment_and_the_view_and_keeps_the_trace() {
        let choice = Choice {
            moment: Some(Time(350_500)),
            view: Some(json!({ "panel": "story" })),
            frame: Some(Frame::default()),
        };
        let link = link(BASE, &run(), &choice).unwrap();
        assert!(link.starts_with("https://host/a(b)/?embed=1#s=1."));
        let asked = address::read(&link).unwrap();
        assert_eq!(asked.scenario, Scenario::default());
        assert_eq!(asked.moment, Some(Time(350_500)));
        assert_eq!(asked.view.unwrap()["panel"], "story");
        let seen = asked.seen.unwrap();
        assert_eq!((seen.name, seen.trail), (0xdead_beef, Trail::of(&[])));
    }

    #[test]
    fn without_a_choice_it_is_the_link_of_the_address_bar() {
        assert_eq!(
            link(BASE, &run(), &Choice::default()),
            Ok(format!("{BASE}{}", run()))
        );
        assert!(link(BASE, "", &Choice::default()).is_err());
    }

    #[test]
    fn a_frame_is_as_it_was_chosen() {
        let frame = Frame {
            plays: true,
            controls: false,
            exercise: true,
            ..Frame::default()
        };
        let options = options(&query_of(&frame.query()));
        assert!(options.embed && options.secret && options.autoplay == Some(true));
        assert!(options.hidden.contains(&"controls") && options.refused.is_empty());
        assert_eq!(Frame::default().query(), "?embed=1");
    }

    #[test]
    fn each_form_has_its_own_escapes() {
        let form = |name| {
            form(
                name,
                "https://h/a(b)/?x=1&y=50%#s=1.a_b",
                ("A \"50%\" [run] & co_1", "Said."),
                (500, 300),
            )
        };
        assert_eq!(form("Link"), "https://h/a(b)/?x=1&y=50%#s=1.a_b");
        assert!(form("Web page").contains("src=\"https://h/a(b)/?x=1&amp;y=50%#s=1.a_b\""));
        assert!(form("Web page").contains("width=\"500\" height=\"300\""));
        assert!(form("Web page").contains("title=\"A &quot;50%&quot; [run] &amp; co_1\""));
        assert_eq!(
            form("Markdown"),
            "[A \"50%\" \\[run\\] & co_1](https://h/a%28b%29/?x=1&y=50%#s=1.a_b)"
        );
        assert!(form("Jupyter").contains("IFrame(\"https://h/a(b)/?x=1&y=50%#s=1.a_b\", "));
        assert_eq!(
            form("LaTeX"),
            "\\href{https://h/a(b)/?x=1\\&y=50\\%\\#s=1.a_b}{A \"50\\%\" [run] \\& co\\_1}"
        );
        assert!(form("Description").starts_with("Said. The same run"));
    }
}
