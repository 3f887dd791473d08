//! Reads the theme's colours from the page's style sheet, and switches between themes.
//!
//! Scenes name their colours with an `Ink`, and a [`Theme`] maps each `Ink` to the current value of
//! a CSS variable. The canvases thus have the same colours as the rest of the page.

use quorumscope_scene::Ink;
use quorumscope_scene::shapes::COLOURS;
use wasm_bindgen::JsValue;

/// The current value of each named colour.
#[derive(Clone, Debug)]
pub struct Theme {
    named: Vec<String>,
    kinds: Vec<(String, String)>,
    orange_line: String,
    /// The font of all text on the stage.
    pub font: String,
    /// CSS pixels per scene unit.
    pub scale: f32,
}

/// The default root font size, in pixels.
const DEFAULT_FONT_SIZE: f32 = 16.0;

/// The CSS variables, in the order of `variable_index`.
const NAMES: [&str; 18] = [
    "--paper",
    "--raised",
    "--ink",
    "--muted",
    "--faint",
    "--line",
    "--edge",
    "--accent",
    "--wash",
    "--good",
    "--bad",
    "--bad-wash",
    "--warn",
    "--node",
    "--client",
    "--observer",
    "--traitor",
    "--on-traitor",
];

fn variable_index(ink: Ink) -> usize {
    match ink {
        Ink::Paper => 0,
        Ink::Raised => 1,
        Ink::Muted => 3,
        Ink::Faint => 4,
        Ink::Line => 5,
        Ink::Edge => 6,
        Ink::Accent => 7,
        Ink::Wash => 8,
        Ink::Good => 9,
        Ink::Bad => 10,
        Ink::BadWash => 11,
        Ink::Warn => 12,
        Ink::Node => 13,
        Ink::Client => 14,
        Ink::Observer => 15,
        Ink::Traitor => 16,
        Ink::OnTraitor => 17,
        Ink::Ink | Ink::Kind(_) | Ink::OnKind(_) => 2,
    }
}

/// Returns the name of a colour's CSS variable. `Ink::OnKind` is computed, and has no variable of
/// its own.
pub(crate) fn name(ink: Ink) -> String {
    match ink {
        Ink::Kind(kind) => format!("--kind-{kind}"),
        other => NAMES[variable_index(other)].into(),
    }
}

impl Theme {
    /// Reads the current theme from the computed style.
    pub fn read() -> Option<Self> {
        let window = web_sys::window()?;
        let root = window.document()?.document_element()?;
        let style = window.get_computed_style(&root).ok()??;
        let value = |name: &str| {
            let value = style.get_property_value(name).unwrap_or_default();
            value.trim().to_string()
        };
        let kind = |index: usize| {
            let colour = value(&format!("--kind-{index}"));
            let letter = contrast_colour(&colour).to_string();
            (colour, letter)
        };
        Some(Self {
            named: NAMES.iter().map(|name| value(name)).collect(),
            kinds: (0..COLOURS).map(kind).collect(),
            orange_line: value("--orange-line"),
            font: value("--sans"),
            scale: scale_of(&value("font-size")),
        })
    }

    /// Returns the CSS value of a colour for use in a line. Orange is darker in a line than in a
    /// fill.
    pub(crate) fn line_colour(&self, ink: Ink) -> &str {
        match ink {
            Ink::Kind(1) => &self.orange_line,
            other => self.colour(other),
        }
    }

    /// Returns the CSS value of a named colour.
    #[must_use]
    pub fn colour(&self, ink: Ink) -> &str {
        match ink {
            Ink::Kind(kind) => &self.kinds[usize::from(kind) % COLOURS].0,
            Ink::OnKind(kind) => &self.kinds[usize::from(kind) % COLOURS].1,
            other => &self.named[variable_index(other)],
        }
    }
}

/// Returns the ratio of a font size, such as `20px`, to the default size.
fn scale_of(pixels: &str) -> f32 {
    let pixels = js_sys::parse_float(pixels) as f32;
    if pixels > 0.0 {
        pixels / DEFAULT_FONT_SIZE
    } else {
        1.0
    }
}

/// Parses a colour such as `#0072b2`; invalid channels are 255.
#[must_use]
fn rgb(colour: &str) -> [u8; 3] {
    // Each channel is two hexadecimal digits, after the leading `#`.
    [1, 3, 5].map(|from| {
        let hex = colour.get(from..from + 2).unwrap_or("ff");
        u8::from_str_radix(hex, 16).unwrap_or(255)
    })
}

/// Returns black or white, whichever is more legible on a colour such as `#0072b2`.
#[must_use]
pub fn contrast_colour(colour: &str) -> &'static str {
    let mut luminance = 0.0;
    // The weights are those of red, green and blue in the relative luminance of sRGB.
    for (level, weight) in rgb(colour).into_iter().zip([0.2126, 0.7152, 0.0722]) {
        luminance += weight * to_linear(f64::from(level) / 255.0);
    }
    // At this luminance, black and white have the same contrast.
    if luminance > 0.196 {
        "#10161d"
    } else {
        "#ffffff"
    }
}

/// Converts an sRGB level from 0 to 1 to linear light.
fn to_linear(level: f64) -> f64 {
    // A gamma of 2.2 approximates the sRGB curve.
    #[cfg(target_arch = "wasm32")]
    let light = js_sys::Math::pow(level, 2.2);
    #[cfg(not(target_arch = "wasm32"))]
    let light = level.powf(2.2);
    light
}

/// Returns whether a media query matches.
#[must_use]
pub fn matches_media(query: &str) -> bool {
    web_sys::window()
        .and_then(|window| window.match_media(query).ok().flatten())
        .is_some_and(|list| list.matches())
}

/// Switches to light or dark, and stores the choice if possible.
pub fn apply(theme: quorumscope_scene::theme::Theme) {
    let name = match theme {
        quorumscope_scene::theme::Theme::Light => "light",
        quorumscope_scene::theme::Theme::Dark => "dark",
    };
    let Some(window) = web_sys::window() else {
        return;
    };
    if let Some(root) = window
        .document()
        .and_then(|document| document.document_element())
    {
        let _: Result<(), JsValue> = root.set_attribute("data-theme", name);
    }
    if let Ok(Some(storage)) = window.local_storage() {
        let _: Result<(), JsValue> = storage.set_item("quorumscope-theme", name);
    }
}

/// Calls `read` with the light theme applied, for printing, then restores the theme.
pub fn with_light_theme<R>(read: impl FnOnce() -> R) -> R {
    let root = super::window::document().and_then(|document| document.document_element());
    let Some(root) = root else {
        return read();
    };
    let chosen = root.get_attribute("data-theme");
    drop(root.set_attribute("data-theme", "light"));
    let result = read();
    drop(match chosen {
        Some(chosen) => root.set_attribute("data-theme", &chosen),
        None => root.remove_attribute("data-theme"),
    });
    result
}

/// Turns the projector mode's large type and strong contrast on or off.
pub fn set_projector_mode(on: bool) {
    let root = web_sys::window()
        .and_then(|window| window.document())
        .and_then(|document| document.document_element());
    if let Some(root) = root {
        let _: Result<bool, JsValue> = root.class_list().toggle_with_force("projector", on);
    }
}

/// Returns the active theme.
#[must_use]
pub fn current() -> quorumscope_scene::theme::Theme {
    let name = web_sys::window()
        .and_then(|window| window.document())
        .and_then(|document| document.document_element())
        .and_then(|root| root.get_attribute("data-theme"));
    match name.as_deref() {
        Some("dark") => quorumscope_scene::theme::Theme::Dark,
        _ => quorumscope_scene::theme::Theme::Light,
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use quorumscope_scene::figure::colour;

    #[test]
    fn figures_have_the_colours_of_the_light_theme() {
        let css = include_str!("../../../static/page.css");
        let text = [Ink::Ink, Ink::Muted, Ink::Faint, Ink::Line, Ink::Edge];
        let tones = [Ink::Accent, Ink::Good, Ink::Bad, Ink::Warn, Ink::Observer];
        let fills = [
            Ink::Wash,
            Ink::BadWash,
            Ink::Node,
            Ink::Client,
            Ink::Traitor,
        ];
        let numbered = (0..COLOURS as u8).map(Ink::Kind);
        for ink in [text, tones, fills].concat().into_iter().chain(numbered) {
            let (_, value) = css.split_once(&format!("{}: ", name(ink))).unwrap();
            assert!(value.starts_with(colour(ink)), "{ink:?}");
            if let Ink::Kind(kind) = ink {
                assert_eq!(colour(Ink::OnKind(kind)), contrast_colour(colour(ink)));
            }
        }
    }

    #[test]
    fn letters_contrast_with_message_colours() {
        for (colour, letter) in [
            ("#0072b2", "#ffffff"),
            ("#f0e442", "#10161d"),
            ("#56b4e9", "#10161d"),
        ] {
            assert_eq!(contrast_colour(colour), letter);
        }
    }
}
