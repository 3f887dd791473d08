//! Draws one block of a chain, with its certificates and its padlock, and supplies the legend for
//! those marks.

use super::super::marks::{Palette, STRONG, centred, padlock};
use super::columns::{CERTIFICATE, Sizes};
use crate::geometry::{Point, Rect, at, rect};
use crate::legend::{Entry, SIZE, entry};
use crate::pen::Pen;
use crate::signs::Symbol;
use crate::{Ink, Scene, Seg};
use quorumscope_engine::drawing::illustration::{BlockState, Certificate, ChainBlock, NamedValue};
use quorumscope_engine::drawing::stage::Hue;
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::{t, text};
use std::f32::consts::TAU;

/// The height of a box with a name and a caption.
pub(super) const HEIGHT: f32 = 31.0;

/// The options for drawing blocks.
#[derive(Clone, Copy)]
pub(super) struct BlockStyle<'a> {
    pub(super) palette: Palette<'a>,
    pub(super) sizes: Sizes,
    /// The node whose knowledge the picture is limited to, or `None` for the observer.
    pub(super) viewer: Option<NodeId>,
}

/// Draws a block in its box, and its certificates to the right.
pub(super) fn draw(scene: &mut Scene, block: &ChainBlock, area: Rect, style: BlockStyle<'_>) {
    let hue = style.palette.hue(&block.value);
    let corner = style.palette.corner(&block.value, 20.0);
    let mut outline = |fill, edge, is_dashed| {
        let shape = scene.rounded_rect(area, corner, Some(fill), Some(edge));
        if is_dashed {
            shape.dashed();
        }
    };
    let (name_ink, caption_ink) = match block.state {
        BlockState::Committed => {
            outline(Ink::Kind(hue), (Ink::Kind(hue), 1.0), false);
            (Ink::OnKind(hue), Ink::OnKind(hue))
        }
        BlockState::Orphaned => {
            outline(Ink::Client, (Ink::Faint, 1.0), true);
            (Ink::Muted, Ink::Muted)
        }
        BlockState::Refused => {
            outline(Ink::BadWash, (Ink::Bad, 1.5), true);
            (Ink::Ink, Ink::Bad)
        }
        _ => {
            outline(Ink::Node, (Ink::Kind(hue), 2.0), false);
            (Ink::Ink, Ink::Muted)
        }
    };
    for (index, qc) in block.certificates.iter().enumerate() {
        let middle = at(
            area.right() + style.sizes.offset(block, index),
            area.center().y,
        );
        if !qc.title.is_empty() {
            let previous_offset = index
                .checked_sub(1)
                .map(|previous| style.sizes.offset(block, previous));
            let start =
                area.right() + previous_offset.map_or(0.0, |offset| offset + CERTIFICATE / 2.0);
            scene.line(at(start, middle.y), middle, Ink::Faint, 1.0);
        }
        certificate(scene, qc, middle, hue, style.viewer);
        if area.h >= HEIGHT {
            let below = middle.offset(0.0, 18.0);
            centred(scene, Pen::NOTE, &qc.title, below, style.sizes.certificate);
        }
    }
    // The root gets no padlock, because a lock on the root forbids nothing.
    if block.is_locked && block.parent_view.is_some() {
        padlock(scene, at(area.x + 3.0, area.y + 2.0), hue);
    }
    let has_caption = area.h >= HEIGHT && Pen::NOTE.fit(&block.caption, area.w - 3.0).is_some();
    let middle = area.center().offset(0.0, f32::from(has_caption) * -6.0);
    let pen = Pen {
        ink: name_ink,
        ..STRONG
    };
    let value = block.value.name.as_str();
    centred(scene, pen, &value.into(), middle, area.w - 6.0);
    if has_caption {
        let pen = Pen {
            ink: caption_ink,
            ..Pen::NOTE
        };
        centred(scene, pen, &block.caption, middle.offset(0.0, 12.5), area.w);
    }
}

/// Draws a certificate: solid once the node knows it, and until then a ring that its votes fill.
fn certificate(
    scene: &mut Scene,
    qc: &Certificate,
    middle: Point,
    hue: u8,
    viewer: Option<NodeId>,
) {
    let radius = CERTIFICATE / 2.0;
    scene.sign(middle, Symbol::Certificate);
    // From a node's viewpoint, the votes show only if that node is the one that collects them.
    let progress = qc
        .progress
        .filter(|progress| viewer.is_none_or(|node| node == progress.0));
    if qc.is_known {
        scene.disc(middle, radius, Some(Ink::Ink), Some((Ink::Raised, 1.0)));
        let pen = Pen {
            ink: Ink::Raised,
            ..STRONG
        };
        centred(scene, pen, &"QC".into(), middle, CERTIFICATE);
    } else if let Some((_, held, needed)) = progress {
        let ring_radius = radius - 1.5;
        let start = -TAU / 4.0;
        scene.disc(
            middle,
            ring_radius,
            Some(Ink::Raised),
            Some((Ink::Line, 3.0)),
        );
        let end = start + TAU * (held as f32 / needed.max(1) as f32).min(1.0);
        scene.path(
            vec![Seg::Arc(middle, ring_radius, start, end)],
            None,
            Some((Ink::Kind(hue), 3.0)),
        );
        centred(
            scene,
            STRONG,
            &held.to_string().into(),
            middle,
            CERTIFICATE - 5.0,
        );
    } else {
        let edge = Some((Ink::Faint, 1.0));
        scene
            .disc(middle, radius - 1.0, Some(Ink::Raised), edge)
            .dashed();
    }
}

/// Puts a sample block into the state to illustrate.
type Setup = fn(&mut ChainBlock);

const SAMPLES: [(&str, Setup); 6] = [
    (
        text!("a proposed block; the ring fills with the votes at their collector"),
        |block| {
            block.certificates[0].progress = Some((NodeId(0), 2, 3));
        },
    ),
    (
        text!("a certified block: a quorum certificate (QC) holds the votes for it"),
        |block| {
            block.certificates[0].is_known = true;
        },
    ),
    (text!("the block that the node is locked on"), |block| {
        (block.certificates[0].is_known, block.is_locked) = (true, true);
    }),
    (text!("a committed block"), |block| {
        (block.certificates[0].is_known, block.state) = (true, BlockState::Committed);
    }),
    (
        text!("an orphaned block, which conflicts with a committed one"),
        |block| {
            block.state = BlockState::Orphaned;
        },
    ),
    (
        text!("a block that the node refused to vote for"),
        |block| {
            block.state = BlockState::Refused;
        },
    ),
];

/// Returns the legend entries for the marks of a chain.
pub(super) fn legend() -> Vec<Entry> {
    let style = BlockStyle {
        palette: Palette::default(),
        sizes: Sizes::NARROW,
        viewer: None,
    };
    let sample = |(description, setup): (&str, Setup)| {
        let mut scene = Scene::default();
        let mut block = ChainBlock::default();
        block.value = NamedValue::new("m1".into(), Hue::BLUE);
        block.certificates = vec![Certificate::default()];
        block.parent_view = Some(0);
        setup(&mut block);
        let area = rect(10.0, (SIZE.1 - HEIGHT) / 2.0, 48.0, HEIGHT);
        draw(&mut scene, &block, area, style);
        entry(scene, t(description))
    };
    SAMPLES.map(sample).into()
}
