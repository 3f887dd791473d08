//! Exports the space-time diagram as SVG and TikZ. The diagram has one line for each node, and time
//! runs to the right.
//!
//! Both formats write the same `Picture`. Several layouts are tried in turn, and the first in which
//! no label covers another is used. Every mark keeps its label. The labels of messages are
//! shortened if they find no room, and are left out as a last resort.

mod axis;
mod frame;
mod labels;
mod picture;
mod shapes;
mod svg;
mod symbols;
mod tikz;

use crate::diagram::{Diagram, Replay};
use crate::fitting::{Writers, refuse, text_of};
use crate::writing::arrows::{self, MessageArrow};
use crate::{Exported, Format, Refusal, Size, Stretch, Way, at_most};
use labels::Detail;
use picture::{Layout, Subject};
use quorumscope_engine::analysis::space_time::Marker;
use quorumscope_engine::base::problem::Problem;
use quorumscope_engine::base::time::Time;
use quorumscope_engine::t;
use quorumscope_engine::trace::{Event, EventKind};
use quorumscope_engine::world::World;
use shapes::{Picture, SMALL};

pub(crate) const SVG: Format = Format {
    name: "svg",
    title: "Space-time diagram (SVG)",
    description: "An image for papers, slides and print.",
    mime: "image/svg+xml",
    extension: "svg",
    write: Way::Whole(|world, stretch| text_of(Style::Svg.write::<false>(world, stretch, None))),
};

pub(crate) const STAMPS: Format = Format {
    name: "svg-stamps",
    title: "Space-time diagram with logical clocks (SVG)",
    description: "The same diagram with each event's Lamport timestamp and vector clock.",
    write: Way::Whole(|world, stretch| text_of(Style::Stamps.write::<false>(world, stretch, None))),
    ..SVG
};

pub(crate) const TIKZ: Format = Format {
    name: "tikz",
    title: "Space-time diagram (TikZ)",
    description: "For papers and slides made with LaTeX.",
    mime: "application/x-tex",
    extension: "tex",
    write: Way::Whole(|world, stretch| text_of(Style::Tikz.write::<false>(world, stretch, None))),
};

pub(crate) const SVG_EXERCISE: Format = Format {
    name: "svg-exercise",
    write: Way::Whole(|world, stretch| text_of(Style::Svg.write::<true>(world, stretch, None))),
    ..SVG
};

pub(crate) const STAMPS_EXERCISE: Format = Format {
    name: "svg-stamps-exercise",
    write: Way::Whole(|world, stretch| text_of(Style::Stamps.write::<true>(world, stretch, None))),
    ..STAMPS
};

pub(crate) const TIKZ_EXERCISE: Format = Format {
    name: "tikz-exercise",
    write: Way::Whole(|world, stretch| text_of(Style::Tikz.write::<true>(world, stretch, None))),
    ..TIKZ
};

pub(crate) const WRITERS: Writers = &[
    (SVG_EXERCISE.name, |run, range, at| {
        Style::Svg.write::<true>(run, range, at)
    }),
    (STAMPS_EXERCISE.name, |run, range, at| {
        Style::Stamps.write::<true>(run, range, at)
    }),
    (TIKZ_EXERCISE.name, |run, range, at| {
        Style::Tikz.write::<true>(run, range, at)
    }),
    (SVG.name, |run, range, at| {
        Style::Svg.write::<false>(run, range, at)
    }),
    (STAMPS.name, |run, range, at| {
        Style::Stamps.write::<false>(run, range, at)
    }),
    (TIKZ.name, |run, range, at| {
        Style::Tikz.write::<false>(run, range, at)
    }),
];

/// The maximum number of messages in an SVG image. The next two constants are the limits for a TikZ
/// picture and for a target size.
const MAX_SVG: usize = 6_000;
const MAX_TIKZ: usize = 500;
const MAX_SIZED: usize = 400;
/// Without a target size, up to this many messages get their labels even if time is then not to scale.
const MAX_SPREAD: usize = 150;
/// TeX cannot calculate with numbers above 16383.
const TEX_LARGEST: f64 = 16_000.0;
/// Without a target size, the width that a message of median latency should have. `NARROWEST` and
/// `WIDEST` bound the width of the plot.
const WIDE: f64 = 76.0;
const NARROWEST: f64 = 560.0;
const WIDEST: f64 = 9_000.0;

/// The format to write: plain SVG, SVG with logical timestamps, or TikZ.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Style {
    Svg,
    Stamps,
    Tikz,
}

impl Style {
    /// Draws and writes the diagram of a time range, and warns if some messages got no label at the
    /// target size.
    fn write<const IS_EXERCISE: bool>(
        self,
        world: &dyn World,
        stretch: Stretch,
        size: Option<Size>,
    ) -> Result<Exported, Refusal> {
        let picture = match size {
            Some(size) => self.fitted(world, stretch, size, IS_EXERCISE)?,
            None => self.unbounded(world, stretch, IS_EXERCISE)?,
        };
        // At a target size, the smallest text is scaled to the least readable size. Without a size,
        // a pixel is 0.75 points.
        let zoom = size.map_or(1.0, |size| size.least_type() / SMALL);
        let text = match self {
            Self::Tikz => tikz::write(&picture, zoom * size.map_or(0.75, Size::points_per_pixel)),
            _ => svg::write(&picture, zoom),
        };
        let count = picture.unlabelled;
        let warning = (count > 0 && size.is_some()).then(|| {
            t!(
                "{count:one message has|# messages have} no room for a label: export a shorter time range to see all",
                count
            )
        });
        Ok(Exported {
            text,
            warnings: Vec::from_iter(warning),
        })
    }

    /// Draws the picture at the size that it needs.
    fn unbounded(
        self,
        world: &dyn World,
        stretch: Stretch,
        is_exercise: bool,
    ) -> Result<Picture, Problem> {
        let (max_messages, instants): (_, Vec<Time>) = match self {
            Self::Tikz => {
                let ended = arrows::ended(world, stretch);
                (MAX_TIKZ, ended.iter().map(|arrow| arrow.ended).collect())
            }
            _ => {
                let visible = arrows::seen(world, stretch);
                (
                    MAX_SVG,
                    visible.iter().map(|arrow| arrow.transit.sent).collect(),
                )
            }
        };
        at_most(max_messages, "messages", &instants, stretch)?;
        let picture = self.draw(Diagram::of(world, stretch)?.concealed_if(is_exercise), None)?;
        let (width, height) = picture
            .as_ref()
            .map_or((f64::MAX, 0.0), |picture| picture.size);
        if self == Self::Tikz && height > TEX_LARGEST {
            let message = "are too many for a TikZ picture: export it as SVG";
            return Err(Problem::new("nodes", message));
        }
        let message = "makes a picture that is too wide: export a shorter time range";
        (picture.filter(|_| self != Self::Tikz || width <= TEX_LARGEST))
            .ok_or_else(|| Problem::new("span", message))
    }

    /// Draws the picture at a target size, or refuses and suggests a shorter time range that fits.
    fn fitted(
        self,
        world: &dyn World,
        stretch: Stretch,
        size: Size,
        is_exercise: bool,
    ) -> Result<Picture, Refusal> {
        let events = arrows::events(world, stretch);
        let mut ends = events
            .iter()
            .filter(|event| MessageArrow::of(event).is_some());
        // A range that reaches this time has too many messages, and is not even drawn.
        let too_late = ends.nth(MAX_SIZED).map_or(Time::NEVER, |end| end.at);
        let mut replay = Replay::new(world, stretch.from);
        let mut draw = |stretch: Stretch| {
            if stretch.to < too_late {
                self.draw(
                    Diagram::from_replay(world, stretch, &mut replay)?.concealed_if(is_exercise),
                    Some(size),
                )
            } else {
                Ok(None)
            }
        };
        match draw(stretch) {
            Ok(Some(picture)) => return Ok(picture),
            Err(problem) if problem.path != "span" => return Err(problem.into()),
            _ => {}
        }
        // The range does not fit, so search for a shorter one among the instants at which something
        // is drawn.
        let is_drawn = |event: &&Event| {
            matches!(event.kind, EventKind::Sent { .. } | EventKind::Scripted)
                || MessageArrow::of(event).is_some()
                || Marker::of(event, world.scenario()).is_some()
        };
        let instants = events.iter().filter(is_drawn).map(|event| event.at);
        let instants = Vec::from_iter(instants.take_while(|at| *at < too_late));
        let mut fits = |stretch| matches!(draw(stretch), Ok(Some(_)));
        Err(refuse(size, stretch, &instants, &mut fits))
    }

    /// Draws a diagram in the first readable layout, or returns `None` if there is none.
    fn draw(
        self,
        mut diagram: Diagram<'_>,
        size: Option<Size>,
    ) -> Result<Option<Picture>, Problem> {
        if self == Self::Stamps {
            diagram.add_timestamps()?;
        }
        let subject = Subject::new(&diagram, self != Self::Svg, size);
        let mut layouts = layouts(&subject).into_iter();
        Ok(layouts.find_map(|layout| picture::draw(&subject, layout)))
    }
}

/// Returns the layouts to try, best first. Layouts that label every message come first, and time to
/// scale is preferred.
fn layouts(subject: &Subject<'_>) -> Vec<Layout> {
    let diagram = subject.diagram;
    let length = diagram.stretch.to.since(diagram.stretch.from).0 as f64;
    let width = (length / subject.typical * WIDE).clamp(NARROWEST, WIDEST);
    // A target size dictates the width, so the layout's own width is unused. Otherwise a doubled
    // width is tried too.
    let widths = match subject.size {
        Some(_) => vec![0.0],
        None if 2.0 * width > WIDEST => vec![width],
        None => vec![width, 2.0 * width],
    };
    let may_spread = subject.size.is_some() || diagram.messages.len() <= MAX_SPREAD;
    let mut layouts = Vec::new();
    for details in [&[Detail::Full, Detail::Short][..], &[Detail::Some]] {
        let layout = |detail: &Detail, width, is_to_scale| Layout {
            detail: *detail,
            width,
            is_to_scale,
        };
        // The times of scripted events give only their order, so they are never drawn to scale.
        for detail in details.iter().filter(|_| diagram.timeline.is_none()) {
            layouts.extend(widths.iter().map(|width| layout(detail, *width, true)));
        }
        if may_spread || details == [Detail::Some] {
            layouts.extend(
                details
                    .iter()
                    .map(|detail| layout(detail, NARROWEST, false)),
            );
        }
    }
    layouts
}

/// Escapes text for element content and double-quoted attributes in SVG and HTML.
#[must_use]
pub fn escape(text: &str) -> String {
    // XML forbids these characters, even when escaped.
    let is_forbidden =
        |character: char| character.is_control() || matches!(character, '\u{fffe}' | '\u{ffff}');
    html_escape::encode_double_quoted_attribute(&text.replace(is_forbidden, " ")).into_owned()
}
