//! Exam sheets for logical clocks: a space-time diagram and a table of events, blank or solved.
//!
//! A sheet is black on white and shows only processes, events and messages. Both versions have the
//! same layout, so the blank one has room for each answer.

mod diagram;
mod drawing;
mod sheet;
mod svg;
mod tikz;

use crate::{Format, Way};

pub(crate) const EXAM_SVG: Format = Format {
    name: "exam-svg",
    title: "Exam sheet (SVG)",
    says: "For logical clocks: the diagram and a table of its events, without timestamps.",
    mime: "image/svg+xml",
    extension: "svg",
    write: Way::Whole(|world, stretch| Ok(svg::write(&sheet::of(world, stretch, false)?))),
};

pub(crate) const SOLUTION_SVG: Format = Format {
    name: "solution-svg",
    title: "Exam solution (SVG)",
    says: "The exam sheet with all Lamport timestamps and vector clocks filled in.",
    write: Way::Whole(|world, stretch| Ok(svg::write(&sheet::of(world, stretch, true)?))),
    ..EXAM_SVG
};

pub(crate) const EXAM_TIKZ: Format = Format {
    name: "exam-tikz",
    title: "Exam sheet (TikZ)",
    says: "The exam sheet, for LaTeX.",
    mime: "application/x-tex",
    extension: "tex",
    write: Way::Whole(|world, stretch| tikz::write(&sheet::of(world, stretch, false)?)),
};

pub(crate) const SOLUTION_TIKZ: Format = Format {
    name: "solution-tikz",
    title: "Exam solution (TikZ)",
    says: "The exam solution, for LaTeX.",
    write: Way::Whole(|world, stretch| tikz::write(&sheet::of(world, stretch, true)?)),
    ..EXAM_TIKZ
};
