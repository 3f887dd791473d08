//! The thumbnail of a preset, which shows the stage at a key moment of its run.
//!
//! Each thumbnail needs a simulation, so thumbnails are drawn one after another with a delay, and
//! are cached.

use crate::browser::image;
use gloo_timers::callback::Timeout;
use quorumscope_engine::declarations::preset::Preset;
use quorumscope_scene::layout::Layout;
use quorumscope_scene::stage::draw_stage;
use quorumscope_scene::stage_view::StageView;
use quorumscope_scene::theme::Theme;
use quorumscope_session::key_moment;
use std::cell::RefCell;
use std::rc::Rc;
use yew::prelude::*;

/// The size of the stage that is drawn.
const SIZE: (f32, f32) = (464.0, 336.0);
/// The delay between thumbnails, so that rendering them does not stall playback.
const STAGGER_MS: u32 = 40;

/// The preset's name, and whether the theme is dark.
type Key = (&'static str, bool);

thread_local! {
    /// The rendered thumbnails.
    static CACHE: RefCell<Vec<(Key, Rc<str>)>> = const { RefCell::new(Vec::new()) };
}

#[derive(Clone, Copy, Properties)]
pub(super) struct PictureProps {
    pub(super) preset: &'static Preset,
    pub(super) theme: Theme,
    /// The thumbnail's position in the queue for drawing.
    pub(super) position: usize,
}

impl PartialEq for PictureProps {
    fn eq(&self, other: &Self) -> bool {
        (self.preset.name, self.theme) == (other.preset.name, other.theme)
    }
}

/// The thumbnail, which is blank until it has been drawn.
#[component]
pub(super) fn Picture(props: &PictureProps) -> Html {
    let PictureProps {
        preset, position, ..
    } = *props;
    let key = (preset.name, props.theme == Theme::Dark);
    let drawn = use_state(|| cached(key));
    {
        let drawn = drawn.clone();
        use_effect_with(key, move |key| {
            let key = *key;
            drawn.set(cached(key));
            let draw = move || drawn.set(Some(cached(key).unwrap_or_else(|| draw(preset, key))));
            let timer = Timeout::new(STAGGER_MS * (position as u32 + 1), draw);
            move || drop(timer)
        });
    }
    let src = drawn.as_deref().map(str::to_owned);
    html! { <img class="small" {src} alt="" width="116" height="84" /> }
}

fn cached(key: Key) -> Option<Rc<str>> {
    CACHE.with_borrow(|cache| {
        let found = cache.iter().find(|(cached, _)| *cached == key);
        found.map(|(_, picture)| Rc::clone(picture))
    })
}

/// Renders a preset to an image URL and caches it.
fn draw(preset: &Preset, key: Key) -> Rc<str> {
    let present = key_moment::present(&preset.scenario());
    let view = StageView::still(present.now);
    let scene =
        draw_stage(&present, &Layout::without_headline(SIZE, &present), &view).without_text();
    let address: Rc<str> = image::data_url(&scene, SIZE).unwrap_or_default().into();
    CACHE.with_borrow_mut(|cache| cache.push((key, Rc::clone(&address))));
    address
}
