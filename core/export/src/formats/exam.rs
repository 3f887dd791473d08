//! Exam sheets for logical clocks: a space-time diagram and a table of events, blank or solved.
//!
//! A sheet is black on white and shows only processes, events and messages. Both versions have the
//! same layout, so the blank one has room for each answer.

mod diagram;
pub(super) mod drawing;
mod sheet;
mod svg;
mod tikz;

use crate::fitting::{Writers, refuse, text_of};
use crate::writing::arrows;
use crate::{Exported, Format, Refusal, Size, Stretch, Way};
use drawing::{ExamDrawing, SIZE};
use quorumscope_engine::base::problem::Problem;
use quorumscope_engine::world::World;

pub(crate) const EXAM_SVG: Format = Format {
    name: "exam-svg",
    title: "Exam sheet (SVG)",
    description: "For logical clocks: the diagram and a table of its events, without timestamps.",
    mime: "image/svg+xml",
    extension: "svg",
    write: Way::Whole(|world, stretch| text_of(as_svg::<false>(world, stretch, None))),
};

pub(crate) const SOLUTION_SVG: Format = Format {
    name: "solution-svg",
    title: "Exam solution (SVG)",
    description: "The exam sheet with all Lamport timestamps and vector clocks filled in.",
    write: Way::Whole(|world, stretch| text_of(as_svg::<true>(world, stretch, None))),
    ..EXAM_SVG
};

pub(crate) const EXAM_TIKZ: Format = Format {
    name: "exam-tikz",
    title: "Exam sheet (TikZ)",
    description: "The exam sheet, for LaTeX.",
    mime: "application/x-tex",
    extension: "tex",
    write: Way::Whole(|world, stretch| text_of(as_tikz::<false>(world, stretch, None))),
};

pub(crate) const SOLUTION_TIKZ: Format = Format {
    name: "solution-tikz",
    title: "Exam solution (TikZ)",
    description: "The exam solution, for LaTeX.",
    write: Way::Whole(|world, stretch| text_of(as_tikz::<true>(world, stretch, None))),
    ..EXAM_TIKZ
};

pub(crate) const WRITERS: Writers = &[
    (EXAM_SVG.name, as_svg::<false>),
    (SOLUTION_SVG.name, as_svg::<true>),
    (EXAM_TIKZ.name, as_tikz::<false>),
    (SOLUTION_TIKZ.name, as_tikz::<true>),
];

fn as_svg<const SOLVED: bool>(
    world: &dyn World,
    stretch: Stretch,
    size: Option<Size>,
) -> Result<Exported, Refusal> {
    let (drawing, zoom) = match size {
        Some(size) => fitted(world, stretch, SOLVED, size)?,
        None => (sheet::draw_sheet(world, stretch, SOLVED, None)?, 1.0),
    };
    Ok(svg::write(&drawing, zoom).into())
}

/// Writes the sheet as TikZ. Without a size, the sheet is fitted to an A4 page. If it would be
/// unreadable there, it keeps its natural size and gets a warning.
fn as_tikz<const SOLVED: bool>(
    world: &dyn World,
    stretch: Stretch,
    size: Option<Size>,
) -> Result<Exported, Refusal> {
    let target = size.unwrap_or(Size::Column);
    match fitted(world, stretch, SOLVED, target) {
        Ok((drawing, zoom)) => Ok(tikz::write(&drawing, zoom * target.points_per_pixel())?.into()),
        // At the natural size, a pixel is 0.75 points.
        Err(refusal) if size.is_none() => Ok(Exported {
            text: tikz::write(&sheet::draw_sheet(world, stretch, SOLVED, None)?, 0.75)?,
            warnings: vec![refusal.problem.message.clone()],
        }),
        Err(refusal) => Err(refusal),
    }
}

/// Lays out the sheet for a size, and returns it with the factor by which it must be scaled. Fails
/// if the text would become too small.
fn fitted(
    world: &dyn World,
    stretch: Stretch,
    solved: bool,
    size: Size,
) -> Result<(ExamDrawing, f64), Refusal> {
    let draw = |stretch| -> Result<_, Problem> {
        // The blank sheet gets the scale of the solution, which also has the notes.
        let solution = sheet::draw_sheet(world, stretch, true, Some(size))?;
        let (width, height) = size.pixels();
        let zoom = (width / solution.size.0).min(height / solution.size.1);
        Ok((zoom * SIZE >= size.least_type()).then_some((solution, zoom)))
    };
    match draw(stretch) {
        Ok(Some(sheet)) if solved => Ok(sheet),
        Ok(Some((_, zoom))) => Ok((sheet::draw_sheet(world, stretch, false, Some(size))?, zoom)),
        Err(problem) if problem.path != "span" => Err(problem.into()),
        _ => {
            let events = arrows::events(world, stretch).iter();
            let instants = Vec::from_iter(events.map(|event| event.at));
            let mut fits = |stretch| matches!(draw(stretch), Ok(Some(_)));
            Err(refuse(size, stretch, &instants, &mut fits))
        }
    }
}
