//! Exports scenes as SVG figures of a target size, such as a slide or a column of a paper.
//!
//! A figure has fixed colours on white, whatever the page's theme. Its scale is chosen so that the
//! smallest text is still readable at the target size. The page and the command line both use this
//! module, so they write the same files.

use super::layout::Layout;
use super::measure::{SMALL, abridged};
use super::phase_bar::PhaseBar;
use super::stage::draw_stage;
use super::stage_view::StageView;
use super::svg::{FONT, FONT_FIT};
use super::{Align, Ink, Scene, svg};
use crate::geometry::at;
use quorumscope_engine::base::time::Time;
use quorumscope_engine::t;
use quorumscope_export::{Size, escape};
use quorumscope_session::instant::Instant;
use quorumscope_session::present::Present;
use std::fmt::Write;

/// The height of the caption of a stage.
const CAPTION: f32 = 24.0;
/// The height of a stage in a column-sized figure, unless several stages must share less room.
const COLUMN_STAGE: f32 = 400.0;

/// The colour of each kind of message, paired with the colour of the letter on it.
const KINDS: [(&str, &str); 8] = [
    ("#56b4e9", "#10161d"),
    ("#e69f00", "#10161d"),
    ("#0072b2", "#ffffff"),
    ("#009e73", "#10161d"),
    ("#cc79a7", "#10161d"),
    ("#6b7683", "#ffffff"),
    ("#d55e00", "#10161d"),
    ("#f0e442", "#10161d"),
];

/// Returns the colour of an ink in the page's light theme, but with a white background.
#[must_use]
pub const fn colour(ink: Ink) -> &'static str {
    match ink {
        Ink::Paper | Ink::Raised | Ink::Node | Ink::OnTraitor => "#ffffff",
        Ink::Ink => "#18222e",
        Ink::Muted => "#566170",
        Ink::Faint => "#8b95a1",
        Ink::Line => "#dcd7ca",
        Ink::Edge => "#8a8f96",
        Ink::Accent => "#0b5c9e",
        Ink::Wash => "#e6eff7",
        Ink::Good => "#00704f",
        Ink::Bad => "#b13c00",
        Ink::BadWash => "#fbe7dc",
        Ink::Warn => "#7a5600",
        Ink::Observer => "#6a3fb5",
        Ink::Client => "#e9e5da",
        Ink::Traitor => "#2b2233",
        Ink::Kind(kind) => KINDS[kind as usize % KINDS.len()].0,
        Ink::OnKind(kind) => KINDS[kind as usize % KINDS.len()].1,
    }
}

/// Returns the width and the maximum height of a figure, in the units of a scene. At this scale, a
/// scene's smallest text has the minimum font size of the target.
#[must_use]
pub fn room(size: Size) -> (f32, f32) {
    let (width, height) = size.pixels();
    let pixels_per_unit = size.least_type() as f32 / SMALL;
    (
        (width as f32 / pixels_per_unit).floor(),
        (height as f32 / pixels_per_unit).floor(),
    )
}

/// Returns an SVG image of the target's width. The image shows an area of size `extent`, with each
/// scene drawn at its offset.
#[must_use]
pub fn image(
    scenes: &[(Scene, (f32, f32))],
    extent: (f32, f32),
    size: Size,
    title: &str,
) -> String {
    image_of_width(scenes, extent, size.pixels().0 as f32, title)
}

/// Returns an SVG image like [`image`], for a width given in pixels.
pub fn image_of_width(
    scenes: &[(Scene, (f32, f32))],
    extent: (f32, f32),
    width: f32,
    title: &str,
) -> String {
    let (w, h) = extent;
    let mut out = format!(
        "<svg xmlns=\"http://www.w3.org/2000/svg\" width=\"{width}\" height=\"{}\" viewBox=\"0 0 {w} {h}\" role=\"img\" \
         font-family=\"{FONT}\" style=\"{FONT_FIT}\" stroke-linecap=\"round\" stroke-linejoin=\"round\">\n<title>{}</title>\n\
         <rect width=\"100%\" height=\"100%\" fill=\"#ffffff\"/>\n",
        (h * width / w).round(),
        escape(title),
    );
    for (scene, (x, y)) in scenes {
        let _ = writeln!(out, "<g transform=\"translate({x} {y})\">");
        for mark in &scene.marks {
            svg::draw_portably(&mut out, mark, &|ink| colour(ink).into());
        }
        out.push_str("</g>\n");
    }
    out + "</svg>\n"
}

/// The stage of one run at one instant.
pub struct Stage<'a> {
    /// The state of the run.
    pub present: &'a Present,
    /// The selection and the viewpoint.
    pub view: StageView<'a>,
    /// The title of the run.
    pub title: String,
}

/// Returns the stage of one instant as an SVG image, with its phases and its verdict if they may be
/// shown.
#[must_use]
pub fn stage_of_instant(instant: &Instant, title: String, size: Size) -> String {
    let viewpoint = instant.visibility.viewpoint();
    let stage = Stage {
        present: &instant.present,
        view: StageView {
            focus: instant.focus,
            viewpoint: viewpoint.zip(instant.last_received.as_deref()),
            ..StageView::still(instant.present.now)
        },
        title,
    };
    stages_with_bars(&[stage], PhaseBar::of_instant(instant).as_slice(), size)
}

/// Returns several stages as one SVG image: side by side on a slide, and below each other in a
/// column.
#[must_use]
pub fn stages(shown_stages: &[Stage<'_>], size: Size) -> String {
    stages_with_bars(shown_stages, &[], size)
}

/// Returns an image like [`stages`], with a bar of phases and the verdict below each stage.
#[must_use]
pub fn stages_with_bars(stages: &[Stage<'_>], bars: &[PhaseBar], size: Size) -> String {
    let room = room(size);
    let count = stages.len().max(1) as f32;
    let bar_height = |width| PhaseBar::height(bars.first(), width);
    let (stage_size, stage_offset) = match size {
        Size::Slide => ((room.0 / count, room.1), (room.0 / count, 0.0)),
        _ => {
            let height = (COLUMN_STAGE + bar_height(room.0) + CAPTION).min(room.1 / count);
            ((room.0, height), (0.0, height))
        }
    };
    let draw = |(index, stage): (usize, &Stage<'_>)| {
        let height = stage_size.1 - CAPTION - bar_height(stage_size.0);
        let layout = Layout::of((stage_size.0, height), stage.present);
        let mut scene = draw_stage(stage.present, &layout, &stage.view);
        if let Some(bar) = bars.get(index) {
            bar.draw(&mut scene, at(0.0, height), stage_size.0);
        }
        // Shorten a long title, to leave 150 pixels for the time.
        let run_title =
            abridged(&stage.title, 12.0, false, stage_size.0 - 150.0).unwrap_or_default();
        let caption = caption(&run_title, stage.present.now);
        let middle = at(stage_size.0 / 2.0, stage_size.1 - CAPTION / 2.0);
        scene.text(middle, caption, 12.0, Ink::Ink, Align::Middle);
        (
            scene,
            (stage_offset.0 * index as f32, stage_offset.1 * index as f32),
        )
    };
    let scenes = Vec::from_iter(stages.iter().enumerate().map(draw));
    let extent = (room.0, stage_size.1 + stage_offset.1 * (count - 1.0));
    image(
        &scenes,
        extent,
        size,
        stages.first().map_or("", |stage| &stage.title),
    )
}

/// Returns the caption below an exported stage. The time is labelled, so that it does not read as
/// the end of a title such as "The primary crashes".
#[must_use]
pub fn caption(title: &str, time: Time) -> String {
    t!("{title} · Time: {time}", title, time)
}
