//! The ways to hand out an instructor's lesson: as a link, as files, in a frame, on paper or as a
//! SCORM package.
//!
//! The lesson is first prepared in the background: missing images are downloaded, and the answer
//! key is removed if the instructor chose to withhold it. Every way of handing out then starts from
//! that `Prepared` lesson.

mod paper;

mod scorm;

use super::package;
use crate::browser::lms::manifest;
use crate::browser::{archive, download, js, site, tasks, window};
use crate::widgets::PageContext;
use crate::widgets::lesson::assignment;
use crate::widgets::lesson::copyable::Copyable;
use quorumscope_course::curriculum::{Bundle, Curriculum};
use quorumscope_engine::{t, text};
use quorumscope_export::escape;
use quorumscope_model::edit::lesson_draft::HandoutOptions;
use quorumscope_model::study::OwnLessons;
use std::cell::Cell;
use std::rc::Rc;
use yew::prelude::*;

/// The lessons to hand out.
#[derive(Clone, PartialEq, Properties)]
pub(crate) struct HandOutProps {
    /// The page's view and its action callback.
    pub(crate) context: PageContext,
    /// The lesson or course.
    pub(crate) own: Rc<OwnLessons>,
    pub(crate) terms: HandoutOptions,
    pub(crate) on_change: Callback<HandoutOptions>,
}

/// Lessons that are ready to be handed out.
struct Prepared {
    /// The lessons' files, with every image that could be found.
    bundle: Bundle,
    course: Curriculum,
    /// The lessons with their answers, also if `course` is the students' copy.
    original: Curriculum,
    /// The name under which the main file is downloaded.
    file_name: String,
    /// The images that could not be found.
    missing: Vec<String>,
    /// The URL fragment that encodes the lessons; `None` if they are too large for a link.
    fragment: Option<String>,
    /// Whether this is the students' copy, from which the answer key has been removed.
    is_withheld: bool,
}

impl PartialEq for Prepared {
    fn eq(&self, other: &Self) -> bool {
        std::ptr::eq(self, other)
    }
}

impl Prepared {
    /// Prepares the lessons, and removes their answer key if `withhold` is set. Fails if they do
    /// not parse.
    async fn of(own: &OwnLessons, withhold: bool) -> Result<Self, String> {
        let mut bundle = package::with_images(own).await;
        let original = bundle.open().map_err(|error| error.to_string())?;
        if withhold {
            bundle = bundle.without_key().map_err(|error| error.to_string())?;
        }
        let course = bundle.open().map_err(|error| error.to_string())?;
        Ok(Self {
            missing: bundle.missing_images(),
            fragment: bundle.fragment().ok(),
            is_withheld: withhold,
            file_name: package::download_name(&bundle, withhold || package::is_copy(&original)),
            original,
            bundle,
            course,
        })
    }

    /// Returns a warning for each thing that the students' copy still gives away.
    fn giveaways(&self) -> impl Iterator<Item = String> {
        let lessons = self.original.lessons.iter().filter(|_| self.is_withheld);
        assignment::giveaways(lessons).into_iter()
    }
}

/// Offers all the ways to hand out a lesson or course.
#[component]
pub(crate) fn HandOut(props: &HandOutProps) -> Html {
    let prepared = use_state(|| None::<Result<Rc<Prepared>, String>>);
    let setter = prepared.setter();
    let terms = &props.terms;
    let withhold = props.terms.is_withheld();
    use_effect_with(
        (Rc::clone(&props.own), withhold),
        move |&(ref own, withhold)| {
            let own = Rc::clone(own);
            // The effect's clean-up clears this flag, so that an outdated result is dropped.
            let is_current = Rc::new(Cell::new(true));
            let is_still_wanted = Rc::clone(&is_current);
            tasks::spawn(async move {
                let result = Prepared::of(&own, withhold).await;
                if is_still_wanted.get() {
                    setter.set(Some(result.map(Rc::new)));
                }
            });
            move || is_current.set(false)
        },
    );
    let ways = match &*prepared {
        Some(Err(error)) => html! {
            <p class="warning bad" role="alert">{ t!("Correct this error before you hand the lesson out: {error}.", error) }</p>
        },
        Some(Ok(prepared)) if prepared.is_withheld == withhold => {
            ways(props, prepared, &terms.keyword)
        }
        _ => html! { <p role="status">{ t!("Preparing the lesson…") }</p> },
    };
    html! {
        <div class="handout">
            <section>
                { assignment::keyword_field(terms, &props.on_change) }
                <p class="hint">{ t!("For marked work. With a keyword, the link, the address, the frame and the SCORM packages ask students for their name and ID.") }</p>
                if !terms.has_keyword() { { assignment::key_choice(terms, &props.on_change) } }
                <p class="hint" hidden={!withhold}>{ t!("The link and the files in this tab now hold a copy without the key, but with the runs of the questions, which students can play. Keep your own file: you need it for marking.") }</p>
                if terms.has_keyword() { { assignment::key_choice(terms, &props.on_change) } }
            </section>
            { ways }
        </div>
    }
}

/// Renders a section for each way to hand out the prepared lessons.
fn ways(props: &HandOutProps, prepared: &Rc<Prepared>, keyword: &str) -> Html {
    let parameter = assignment::parameter(keyword);
    // The keyword's parameter is needed both as a whole query and as an addition to another query.
    let [sole_parameter, extra_parameter] = ["?", "&"].map(|sign| {
        parameter
            .as_ref()
            .map(|parameter| format!("{sign}{parameter}"))
            .unwrap_or_default()
    });
    let home = window::home();
    let lesson_query = format!("lesson={}{extra_parameter}", site::url(&prepared.file_name));
    let file_url = format!("{}?{lesson_query}", home.as_deref().unwrap_or_default());
    // A lesson that is too large for a link is loaded from its file.
    let frame_query = match &prepared.fragment {
        Some(fragment) => format!("?embed=1{extra_parameter}{fragment}"),
        None => format!("?embed=1&{lesson_query}"),
    };
    html! {
        <>
            { for prepared.giveaways().map(|text| html! { <p class="warning">{ text }</p> }) }
            if !prepared.missing.is_empty() {
                <p class="warning">{ t!("These images are missing, so students will not see them: {names}.", names = prepared.missing.join(", ")) }</p>
            }
            <section>
                <h3>{ t!("As a link") }</h3>
                { link(home.as_deref(), &sole_parameter, prepared) }
            </section>
            <section>
                <h3>{ t!("As a file") }</h3>
                <p class="hint">{ t!("Students drop it on the page. If you host the page, put the file beside it and give them \
                    the address below, which stays the same when you edit the file.") }</p>
                <p class="hint">{ assignment::public_file() }</p>
                if prepared.is_withheld {
                    <p class="hint">{ t!("Host only this copy. Your own file holds the answers.") }</p>
                }
                <Downloads prepared={Rc::clone(prepared)} kinds={&[HandoutFile::Files][..]} />
                <Copyable label={t!("Address of the file beside the page")} text={file_url} button={t!("Copy the address")} />
            </section>
            if let Some(home) = &home {
                <section>
                    <h3>{ t!("In your own web page") }</h3>
                    <p class="hint">{ match prepared.fragment {
                        Some(_) => t!("Paste this HTML into your course site. It contains the lesson."),
                        None => t!("Put the files beside the page, then paste this HTML into your course site."),
                    } }</p>
                    <Copyable label={t!("HTML of the frame")} text={frame(&format!("{home}{frame_query}"), &prepared.course.title)} button={t!("Copy the HTML")} />
                </section>
            }
            <section>
                <h3>{ t!("On paper") }</h3>
                <paper::Paper prepared={Rc::clone(prepared)} own={Rc::clone(&props.own)} />
            </section>
            <section>
                <h3>{ t!("In a learning management system") }</h3>
                if scorm::is_possible() {
                    <p class="hint">{ t!("Upload a SCORM package to your system, such as Moodle. It contains the page and the lesson, \
                        needs no other server, and reports each answer. Its score is the share of steps done.") }</p>
                    <Downloads prepared={Rc::clone(prepared)} kinds={&[HandoutFile::Scorm(&manifest::V1_2), HandoutFile::Scorm(&manifest::V2004)][..]} query={extra_parameter.clone()} />
                } else {
                    <p class="warning">{ t!("The single-file version of this page cannot make a SCORM package. Open the lesson on a Quorumscope website.") }</p>
                }
            </section>
        </>
    }
}

/// Renders the link that contains the lesson, or explains why there can be none.
fn link(home: Option<&str>, query: &str, prepared: &Prepared) -> Html {
    let refusal = match (home, &prepared.fragment) {
        (Some(home), Some(fragment)) => {
            let link = format!("{home}{query}{fragment}");
            return html! {
                <>
                    <p class="hint">{ t!("The link contains the whole lesson, so nothing is uploaded. After an edit, hand out the new link.") }</p>
                    <Copyable key={link.clone()} label={t!("Link to the lesson")} text={link.clone()} button={t!("Copy the link")} is_main=true />
                </>
            };
        }
        (None, _) => text!(
            "This page is a local file, so a link would not work for others. Hand out the lesson as a file."
        ),
        (_, None) => text!(
            "The lesson is too large for a link, which holds 64 kB after compression. Use smaller images, or hand it out as a file."
        ),
    };
    html! { <p class="warning">{ t(refusal) }</p> }
}

/// Returns the HTML of an `iframe` that shows the page at `address`.
fn frame(address: &str, title: &str) -> String {
    format!(
        "<iframe src=\"{}\" width=\"100%\" height=\"600\" title=\"{}\" style=\"border:0\" allow=\"clipboard-write\"></iframe>",
        escape(address),
        escape(title)
    )
}

/// A kind of downloadable file that can be made from the lessons.
#[derive(Clone, Copy, PartialEq)]
enum HandoutFile {
    Files,
    Scorm(&'static manifest::Version),
}

impl HandoutFile {
    fn label(self, prepared: &Prepared) -> String {
        match self {
            Self::Files if prepared.bundle.files.len() == 1 => t!("Download the file").into(),
            Self::Files => t!("Download the files as a zip").into(),
            Self::Scorm(version) => t!("Download for SCORM {version}", version = version.name),
        }
    }

    /// Builds the file and offers it for download. Returns the status to show to the user.
    async fn offer(self, prepared: &Prepared, query: &str) -> Result<String, String> {
        let Prepared { bundle, course, .. } = prepared;
        let file_name = &prepared.file_name;
        let stem = file_name.rsplit_once('.').map_or("", |(stem, _)| stem);
        let (name, bytes, media_type) = match self {
            Self::Files if bundle.files.len() == 1 => {
                (file_name.clone(), bundle.text().into(), "text/markdown")
            }
            Self::Files => {
                let zip = archive::zip(&package::lesson_files(bundle, file_name))?;
                (format!("{stem}.zip"), zip, "application/zip")
            }
            Self::Scorm(version) => {
                let zip = archive::zip(&scorm::files(version, bundle, course, query).await?)?;
                (
                    format!("{stem}-scorm-{}.zip", version.name),
                    zip,
                    "application/zip",
                )
            }
        };
        let saved =
            download::blob(&bytes, media_type).and_then(|blob| download::save(&name, &blob));
        Ok(if saved.map_err(js::message)? {
            t!("{name} was downloaded.", name)
        } else {
            t!(
                "If {name} was not downloaded, open this page in a tab of its own.",
                name
            )
        })
    }
}

#[derive(Clone, PartialEq, Properties)]
struct DownloadsProps {
    prepared: Rc<Prepared>,
    kinds: &'static [HandoutFile],
    /// The parameters that a SCORM package adds to the query with which it opens the lessons.
    #[prop_or_default]
    query: AttrValue,
}

/// A download button for each kind of file, with the status of the last download.
#[component]
fn Downloads(props: &DownloadsProps) -> Html {
    let busy = use_state(|| false);
    let outcome = use_state(|| Ok::<String, String>(String::new()));
    let button = |kind: &'static HandoutFile| {
        let prepared = Rc::clone(&props.prepared);
        let busy_handle = busy.clone();
        let outcome = outcome.clone();
        let query = props.query.clone();
        let onclick = Callback::from(move |_: MouseEvent| {
            if *busy_handle {
                return;
            }
            busy_handle.set(true);
            outcome.set(Ok(t!("Packing the files…").into()));
            let prepared = Rc::clone(&prepared);
            let busy_handle = busy_handle.clone();
            let outcome = outcome.clone();
            let query = query.clone();
            tasks::spawn(async move {
                outcome.set(kind.offer(&prepared, &query).await);
                busy_handle.set(false);
            });
        });
        // Use `aria-disabled`, because a button that is really disabled loses the keyboard focus.
        html! { <button type="button" class="button" aria-disabled={busy.to_string()} {onclick}>{ kind.label(&props.prepared) }</button> }
    };
    html! {
        <>
            <div class="menu">{ for props.kinds.iter().map(button) }</div>
            <p class="said" role="status">{ outcome.as_deref().unwrap_or_default() }</p>
            if let Err(why) = &*outcome {
                <p class="warning bad" role="alert">{ t!("The file could not be made: {why}.", why) }</p>
            }
        </>
    }
}
