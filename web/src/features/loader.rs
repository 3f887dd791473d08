//! Loads features on demand, and asks the loaded ones for their content.
//!
//! The `table!` macro turns the list of features into `TABLE`. In the shipped page, each feature is
//! a separate piece of wasm, which `load` downloads together with the feature's translations and
//! style sheet. A loaded feature stays loaded.
//!
//! The player renders a slot of its layout with `fill`, and one feature embeds another's component
//! with `inset`.

use super::{Feature, Id, Inset, Slot, TABLE};
use crate::browser::{app, language, loader, parts, tasks, window};
use crate::widgets::PageContext;
use quorumscope_model::action::External;
use quorumscope_model::state::{Need, State};
use quorumscope_systems::Absent;
use std::cell::Cell;
use std::pin::Pin;
use wasm_bindgen_futures::JsFuture;
use yew::prelude::*;

/// Declares [`Id`] and [`TABLE`], and makes each feature's `Entry` a split point of the wasm.
macro_rules! table {
    ($($name:ident: $catalogues:expr, [$($need:ident $(($argument:expr))?),*];)*) => {
        pastey::paste! {
            /// A feature's name.
            #[derive(Clone, Copy, Debug, PartialEq, Eq)]
            pub(crate) enum Id { $([<$name:camel>],)* }

            /// The features, in the order of [`Id`].
            pub(crate) static TABLE: &[loader::FeatureRow] = &[$(loader::FeatureRow {
                id: Id::[<$name:camel>],
                name: stringify!($name),
                needs: &[$(quorumscope_model::state::Need::$need $(($argument))?),*],
                catalogues: $catalogues,
                download: || Box::pin(async { [<load_ $name>]().await.ok() }),
            },)*];

            $(
                #[cfg(feature = "split")]
                #[wasm_split_helpers::wasm_split($name, fallible)]
                fn [<load_ $name>]() -> Result<&'static dyn Feature, wasm_split_helpers::SplitLoaderError> {
                    Ok(&$name::Entry)
                }
                #[cfg(not(feature = "split"))]
                async fn [<load_ $name>]() -> Result<&'static dyn Feature, ()> {
                    Ok(&$name::Entry)
                }
            )*
        }
    };
}
pub(super) use table;

/// A row of the table.
pub(crate) struct FeatureRow {
    pub(crate) id: Id,
    /// The name of the feature's folder.
    pub(super) name: &'static str,
    /// The conditions, other than an open view, under which the page needs the feature.
    pub(crate) needs: &'static [Need],
    pub(super) catalogues: &'static [&'static str],
    pub(super) download: fn() -> FeatureDownload,
}

impl FeatureRow {
    /// Returns whether the page needs the feature now. `view_features` is the result of
    /// [`State::features_of_open_views`], which the caller computes once for all rows.
    pub(crate) fn is_needed(&self, state: &State, view_features: &[&str]) -> bool {
        view_features.contains(&self.name) || self.needs.iter().any(|need| state.has_need(*need))
    }
}

type FeatureDownload = Pin<Box<dyn Future<Output = Option<&'static dyn Feature>>>>;

thread_local! {
    static LOADED: Vec<Cell<Option<&'static dyn Feature>>> = vec![Cell::new(None); TABLE.len()];
}

/// Returns a feature, if it has loaded.
pub(crate) fn get(id: Id) -> Option<&'static dyn Feature> {
    LOADED.with(|features| features[id as usize].get())
}

/// Returns the features that have loaded, in the table's order.
pub(crate) fn loaded() -> impl Iterator<Item = (Id, &'static dyn Feature)> {
    TABLE.iter().filter_map(|row| Some((row.id, get(row.id)?)))
}

/// Loads a feature with its texts and its style sheet, unless it has already loaded. Returns
/// whether that succeeded.
pub(crate) async fn load(id: Id) -> bool {
    let row = &TABLE[id as usize];
    // Texts whose translation does not load are shown in English.
    for catalogue in row.catalogues {
        language::load(catalogue).await;
    }
    // Start the style sheet's download first, so that it runs in parallel with that of the code.
    let style = JsFuture::from(loader::load_style(row.name));
    let (Some(feature), Ok(style)) = ((row.download)().await, style.await) else {
        return false;
    };
    if get(id).is_none() {
        add_style(id, &style.as_string().unwrap_or_default());
        LOADED.with(|features| features[id as usize].set(Some(feature)));
    }
    true
}

/// Adds a style sheet at its place in the table, so that the cascade does not depend on the order
/// of loading.
fn add_style(id: Id, css: &str) -> Option<()> {
    let document = window::document().filter(|_| !css.is_empty())?;
    let name = |id: Id| format!("style-{}", id as usize);
    let style = document.create_element("style").ok()?;
    style.set_id(&name(id));
    style.set_text_content(Some(css));
    // Insert before the style sheet of the next loaded feature, or else at the end.
    let next = TABLE[id as usize..]
        .iter()
        .find_map(|row| document.get_element_by_id(&name(row.id)));
    let head = document.query_selector("head").ok()??;
    head.insert_before(&style, next.as_deref()).ok().map(drop)
}

/// Renders what the loaded features show in a slot.
pub(crate) fn fill(slot: Slot, context: &PageContext) -> Html {
    try_fill(slot, context).unwrap_or_default()
}

/// Like [`fill`], but returns `None` if no feature fills the slot.
pub(crate) fn try_fill(slot: Slot, context: &PageContext) -> Option<Html> {
    // Give each feature's content a key, so that a newly loaded feature does not remount the
    // components of others.
    let contents = loaded().filter_map(|(id, feature)| {
        let content = feature.view(slot, context)?;
        Some(html! { <key={id as usize}>{ content }</> })
    });
    let mut contents = contents.peekable();
    contents.peek().is_some().then(|| contents.collect())
}

/// Renders an inset, if its feature has loaded.
pub(crate) fn inset(inset: Inset<'_>) -> Option<Html> {
    loaded().find_map(|(_, feature)| feature.inset(inset))
}

/// Loads the feature of a component's inset, and then renders the component again. Returns whether
/// loading has failed.
#[hook]
pub(crate) fn use_feature(id: Id) -> bool {
    let has_failed = use_state(|| false);
    let setter = has_failed.setter();
    use_effect_with(get(id).is_none(), move |is_missing| {
        if *is_missing {
            tasks::spawn(async move {
                setter.set(!load(id).await);
                app::send(External::FeaturesChanged);
            });
        }
    });
    *has_failed
}

/// Loads what is `absent`, and then renders the component again. Returns `true` while it is
/// loading.
#[hook]
pub(crate) fn use_system(absent: Option<Absent>) -> bool {
    let tried = use_state_eq(|| None);
    let is_loading = absent.is_some() && absent != *tried;
    use_effect_with(absent, move |absent| {
        if let Some(absent) = *absent {
            tasks::spawn(async move {
                parts::fetch(absent).await;
                tried.set(Some(absent));
            });
        }
    });
    is_loading
}

#[cfg(test)]
mod tests {
    use super::TABLE;
    use quorumscope_model::ui::{BottomPanel, Panel};

    #[test]
    fn every_feature_that_a_view_names_exists() {
        let side = Panel::ALL.iter().filter_map(|panel| panel.feature());
        let bottom = BottomPanel::ALL.iter().filter_map(|panel| panel.feature());
        for feature in side.chain(bottom) {
            assert!(TABLE.iter().any(|row| row.name == feature), "{feature}");
        }
    }
}
