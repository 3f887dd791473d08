//! Builds share links and formats them as HTML, Markdown, Jupyter or LaTeX.

use quorumscope_core::engine::base::problem::Problem;
use quorumscope_core::engine::base::time::Time;
use quorumscope_core::export::escape;
use quorumscope_core::export::link::{LinkExtras, decode, find_in, fragment};
use quorumscope_core::{t, text};
use serde_json::Value;

/// The state that a link restores besides the scenario.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct LinkOptions {
    /// The playback position.
    pub moment: Option<Time>,
    /// The view state: open panels, narration level and selection.
    pub view: Option<Value>,
    /// The embedding options, if the link is for an iframe.
    pub frame: Option<Frame>,
}

/// The options of an embedded frame.
#[derive(Clone, Debug, PartialEq)]
pub struct Frame {
    /// Its width and height, in CSS pixels.
    pub size: (u16, u16),
    /// Whether playback starts automatically.
    pub autoplay: bool,
    /// Whether it has buttons and a scrubber.
    pub controls: bool,
    /// Whether it hides the injected faults.
    pub exercise: bool,
    /// Whether it has the main settings, unless it is an exercise.
    pub sliders: bool,
}

impl Default for Frame {
    fn default() -> Self {
        Self {
            size: (640, 400),
            autoplay: false,
            controls: true,
            exercise: false,
            sliders: true,
        }
    }
}

impl Frame {
    /// The query string for these options.
    fn query(&self) -> String {
        let all = [
            (self.sliders && !self.exercise, "&view=stage,overview"),
            (self.autoplay, "&autoplay=1"),
            (!self.controls, "&controls=0"),
            (self.exercise, "&reveal=0"),
        ];
        let enabled = all.iter().filter(|(on, _)| *on).map(|(_, param)| *param);
        enabled.fold("?embed=1".into(), |query, param| query + param)
    }
}

/// Builds a share link from the page's base URL and the run's fragment.
///
/// # Errors
/// Fails if the fragment is invalid or the result is too long for a link.
pub fn link(base: &str, run: &str, link_options: &LinkOptions) -> Result<String, Problem> {
    let query = link_options
        .frame
        .as_ref()
        .map(Frame::query)
        .unwrap_or_default();
    let (scenario, extras) = decode(find_in(run).unwrap_or_default())?;
    let extras = LinkExtras {
        moment: link_options.moment.filter(|at| *at > Time::ZERO),
        view: merge_views(extras.view, link_options.view.clone()),
        ..extras
    };
    Ok(format!("{base}{query}{}", fragment(&scenario, &extras)?))
}

/// Builds a share link to a page of the course, from its query and fragment.
#[must_use]
pub fn lesson_link(base: &str, page: &str, is_framed: bool) -> String {
    super::of_place(base, if is_framed { "embed=1" } else { "" }, page, true)
}

/// Merges the view state into the link's existing view object.
fn merge_views(run: Option<Value>, view: Option<Value>) -> Option<Value> {
    match (run, view) {
        (Some(Value::Object(mut run)), Some(Value::Object(view))) => {
            run.extend(view);
            Some(run.into())
        }
        (run, view) => view.or(run),
    }
}

/// The names of the share formats.
pub const FORMATS: [&str; 6] = [
    text!("Link"),
    text!("Web page"),
    "Markdown",
    "Jupyter",
    "LaTeX",
    text!("Description"),
];

/// Formats a link in the format `name`. The size applies to iframes.
#[must_use]
pub fn format_link(
    name: &str,
    link: &str,
    (title, description): (&str, &str),
    (width, height): (u16, u16),
) -> String {
    // An author's title may have line breaks, which end a link in Markdown and LaTeX.
    let title = &replace_chars(title, &[('\n', " "), ('\r', "")]);
    match name {
        "Description" => t!(
            "{description} The same run, event for event: {link}",
            description,
            link
        ),
        "Web page" => format!(
            "<iframe src=\"{}\" width=\"{width}\" height=\"{height}\" title=\"{}\" style=\"border:0;max-width:100%\" allow=\"clipboard-write; fullscreen\"></iframe>",
            escape(link),
            escape(title)
        ),
        "Markdown" => {
            let link = replace_chars(link, &[('(', "%28"), (')', "%29"), (' ', "%20")]);
            let markup = [
                ('\\', "\\\\"),
                ('[', "\\["),
                (']', "\\]"),
                ('<', "\\<"),
                ('*', "\\*"),
                ('`', "\\`"),
            ];
            let title = replace_chars(title, &markup);
            format!("[{title}]({link})")
        }
        "Jupyter" => {
            let link = Value::from(link);
            format!(
                "from IPython.display import IFrame\nIFrame({link}, width={width}, height={height})"
            )
        }
        "LaTeX" => {
            let link = replace_chars(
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
            format!("\\href{{{link}}}{{{}}}", escape_latex(title))
        }
        _ => link.into(),
    }
}

fn escape_latex(text: &str) -> String {
    let escapes = [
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
    replace_chars(text, &escapes)
}

fn replace_chars(text: &str, escapes: &[(char, &str)]) -> String {
    let mut escaped = String::with_capacity(text.len());
    for ch in text.chars() {
        match escapes.iter().find(|(special, _)| *special == ch) {
            Some((_, replacement)) => escaped.push_str(replacement),
            None => escaped.push(ch),
        }
    }
    escaped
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
    fn link_carries_time_view_and_fingerprint() {
        let link_options = LinkOptions {
            moment: Some(Time(350_500)),
            view: Some(json!({ "panel": "story" })),
            frame: Some(Frame::default()),
        };
        let link = link(BASE, &run(), &link_options).unwrap();
        assert!(link.starts_with("https://host/a(b)/?embed=1&view=stage,overview#s=1."));
        let requested = address::read(&link).unwrap();
        assert_eq!(requested.scenario, Scenario::default());
        assert_eq!(requested.moment, Some(Time(350_500)));
        assert_eq!(requested.view.unwrap()["panel"], "story");
        let fingerprint = requested.fingerprint.unwrap();
        assert_eq!(
            (fingerprint.name, fingerprint.trail),
            (0xdead_beef, Trail::of(&[]))
        );
    }

    #[test]
    fn default_options_give_the_address_bar_link() {
        assert_eq!(
            link(BASE, &run(), &LinkOptions::default()),
            Ok(format!("{BASE}{}", run()))
        );
        assert!(link(BASE, "", &LinkOptions::default()).is_err());
    }

    #[test]
    fn frame_options_round_trip() {
        let frame = Frame {
            autoplay: true,
            controls: false,
            exercise: true,
            ..Frame::default()
        };
        let options = options(&query_of(&frame.query()));
        assert!(options.embed && options.hides_faults && options.autoplay == Some(true));
        assert!(options.hidden.contains(&"controls") && options.errors.is_empty());
        assert_eq!(Frame::default().query(), "?embed=1&view=stage,overview");
    }

    #[test]
    fn each_form_has_its_own_escapes() {
        let form = |name| {
            format_link(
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
