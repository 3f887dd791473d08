//! Inline SVG icons, so that no icon font is needed.

use quorumscope_engine::model::spec::Spec;
use quorumscope_scene::shapes::{colour, letter_offset, letter_size, shape, style, svg_points};
use quorumscope_session::marks::TickKind;
use yew::prelude::*;

/// Returns the decorative line icon with this name. An unknown name yields an empty icon.
pub fn icon(name: &str) -> Html {
    let path = match name {
        "play" => "M7 4.5v15l12-7.5z",
        "pause" => "M7 5v14M17 5v14",
        "on" => "M6 5v14l8-7zM18 5v14",
        "back" => "M18 5v14l-8-7zM6 5v14",
        "share" => "M12 3v12M8 7l4-4 4 4M5 12v8h14v-8",
        "search" => "M10.5 4a6.5 6.5 0 1 0 0 13 6.5 6.5 0 0 0 0-13zM15.5 15.5 20 20",
        "edit" => "M4 20l1-4.5L16.5 4 20 7.5 8.5 19zM14 6.5l3.5 3.5",
        "more" => "M4 12h2M11 12h2M18 12h2",
        "menu" => "M4 7h16M4 12h16M4 17h16",
        "undo" => "M8 5 4 9l4 4M4 9h10a5 5 0 0 1 0 10h-4",
        "redo" => "M16 5l4 4-4 4M20 9H10a5 5 0 0 0 0 10h4",
        "check" => "M5 12.5 10 17.5 19 7",
        "cross" => "M6 6l12 12M18 6 6 18",
        "lost" => "M6 6l12 12M18 6 6 18",
        "clock" => "M12 4a8 8 0 1 0 0 16 8 8 0 0 0 0-16zM12 8v4.5l3 2",
        "order" => "M13 2 5 13h6l-1 9 8-12h-6z",
        "step" => "M5 12h13M13 7l5 5-5 5",
        "done" => "M5 5h14v14H5zM8.5 12l2.5 2.5 4.5-5",
        "broken" => "M12 3 22 20H2zM12 10v4M12 17v.2",
        "plus" => "M12 5v14M5 12h14",
        "minus" => "M5 12h14",
        "left" => "M15 5l-7 7 7 7",
        "right" => "M9 5l7 7-7 7",
        "note" => "M4 4h16v12H10l-4 4v-4H4zM8 8.5h8M8 12h5",
        "grid" => "M4 4h16v16H4zM4 12h16M12 4v16",
        "plot" => "M4 4v16h16M8 15l4-5 3 3 5-7",
        "wait" => "M12 4a8 8 0 1 0 0 16 8 8 0 0 0 0-16zM8 12h8",
        _ => "",
    };
    let fill = if name == "play" {
        "currentColor"
    } else {
        "none"
    };
    html! {
        <svg viewBox="0 0 24 24" aria-hidden="true" fill={fill} stroke="currentColor" stroke-width="2" stroke-linecap="round" stroke-linejoin="round">
            <path d={path} />
        </svg>
    }
}

/// Returns the icon of a message kind, with its shape, colour and letter.
pub fn message_icon(spec: &Spec, kind: u8, letter: char) -> Html {
    let (hue, kind) = style(spec, kind);
    let points = svg_points(&shape(kind), 12.0, 9.0);
    let size = format!("{:.1}", letter_size(kind) * 9.6);
    let y = format!("{:.1}", 12.4 + f64::from(letter_offset(kind)) * 9.0);
    // The letter has the same colour as on the stage, in both themes.
    let ink = if matches!(hue, 2 | 5) {
        "var(--on-blue)"
    } else {
        "#10161d"
    };
    html! {
        <svg viewBox="0 0 24 24" aria-hidden="true">
            <polygon points={points} fill={format!("var(--kind-{hue})")} />
            <text x="12" y={y} fill={ink} font-size={size} font-weight="650" text-anchor="middle" dominant-baseline="central">{ letter }</text>
        </svg>
    }
}

/// Returns the icon of a message kind for use beside its name, where it needs no letter. If `ring`
/// is given, the icon is a vote inside a ring like those around the nodes, and the value says
/// whether the ring is closed.
pub fn glyph_icon(spec: &Spec, kind: u8, ring: Option<bool>) -> Html {
    let (hue, kind) = style(spec, kind);
    let radius = if ring.is_some() { 5.0 } else { 8.0 };
    let colour = format!("var(--kind-{hue})");
    html! {
        <svg viewBox="0 0 24 24" aria-hidden="true">
            <polygon points={svg_points(&shape(kind), 12.0, radius)} fill={colour.clone()} />
            if let Some(is_closed) = ring {
                <circle cx="12" cy="12" r="9.55" fill="none" stroke={colour} stroke-width="2.8" transform="rotate(-75 12 12)"
                    stroke-dasharray={(!is_closed).then_some("15 5")} />
            }
        </svg>
    }
}

/// Returns the icon of a message kind that is drawn as an arrow in its colour.
pub fn arrow_icon(kind: u8) -> Html {
    let style = format!("color:var(--kind-{})", colour(kind));
    html! { <i {style}>{ icon("step") }</i> }
}

/// Returns the SVG path of a timeline marker: a stroke for a response, a flag for a view change, a
/// diamond for a script action, a cross for the first violation and a short stroke for a later
/// violation.
#[must_use]
pub const fn tick_shape(kind: TickKind) -> &'static str {
    match kind {
        TickKind::Round => "M0 29V3h7l-2 3 2 3H0",
        TickKind::Skip => "M-5 24l4-12M1 24l4-12",
        TickKind::ActionEnded => "M0 26v-8l4.5-5L0 8l-4.5 5L0 18",
        TickKind::ActionBegan => "M0 30V11l4.5-5L0 1l-4.5 5L0 11",
        TickKind::Note => "M0 22l3 4h3v7H-6v-7h3z",
        TickKind::Cause => "M0 30V13a7 7 0 1 1 .01 0M0 5.5v1",
        TickKind::Violation => "M0 11v19M-4.5 2l9 9M4.5 2l-9 9",
        TickKind::LaterViolation => "M0 14v8",
        TickKind::Response => "M0 10v16",
    }
}
