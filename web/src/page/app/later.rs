//! What the first picture does not need: a second part of the program, which
//! the browser loads while the run already plays.

use super::App;
use super::host_page::HostPage;
use crate::address::Asked;
use crate::address::options::Options;
use crate::browser::language;
use crate::geometry::Point;
use crate::page::actions::{Action, Outside};
use crate::page::view::View;
use crate::rooms::Room;
use crate::scene::Scene;
use crate::scene::spacetime::{Sources, Window};
use crate::ui::{Deck, Notice};
use crate::words::narration::caption::Broken;
use quorumscope_core::analysis::chart::Plot;
use quorumscope_core::engine::scenario::Scenario;
#[cfg(feature = "split")]
use quorumscope_core::systems;
use quorumscope_core::t;
use std::rc::Rc;
use std::sync::OnceLock;
use yew::html::Scope;
use yew::prelude::*;

/// What the later part can do.
pub(super) trait Later: Sync {
    /// The line to the host page, if the page stands in one.
    fn host(&self, link: &Scope<App>, options: &Options) -> Option<HostPage>;
    /// Tells the host page that the page is there.
    fn greet(&self, host: &mut HostPage, notice: Option<&Notice>);
    /// Tells the host page what has changed.
    fn tell_news(&self, host: &mut HostPage, view: &View);
    /// Carries out what changes the run, and what the host page asks.
    fn carry_out(&self, app: &mut App, action: Action);
    /// Finds out what the present scenario is called and which link brings it back.
    fn name(&self, app: &mut App);
    /// Shows what a link shows, at its moment, and remembers what its maker saw.
    fn arrive(&self, app: &mut App, asked: &Asked);
    /// Puts the run's end into the link, and holds it against what the maker of a link saw.
    fn end_is_known(&self, app: &mut App);
    /// Says what was taken back, or up again, with the scenario that was left.
    fn turned(&self, app: &mut App, left: &Scenario, back: bool);
    /// Looks up all about the message that is selected.
    fn look_up(&self, app: &mut App);
    /// Explains a phase that begins to a newcomer.
    fn explain(&self, app: &mut App);
    /// Puts the page as it stands into the address.
    fn write_address(&self, app: &mut App);
    /// Listens to what the node has heard that the run is seen through.
    fn listen(&self, app: &mut App);
    /// Numbers what nodes do, if the diagram shows that.
    fn number(&self, app: &mut App);
    /// Draws the space-time diagram.
    fn diagram(&self, sources: &Sources<'_>, window: Window, size: (f32, f32)) -> Scene;
    /// Makes the chart that is open of the run as it is.
    fn plot(&self, app: &mut App);
    /// Goes on trying what a traitor who asks could say, while time stands still.
    fn try_out(&self, app: &mut App);
    /// Goes on with the runs that the chart is made of, between two looks at them.
    fn sweep(&self, app: &mut App);
    /// Draws it; a part of its width and height may be read.
    fn chart(&self, plot: &Plot, size: (f32, f32), reading: Option<(f64, f64)>) -> Scene;
    /// Where on a chart of this size a point lies, as a part of its width and height.
    fn place(&self, plot: &Plot, size: (f32, f32), point: Point) -> Option<(f64, f64)>;
    /// What is said about the chart that is open, and what arrow keys do there.
    fn charts(&self, room: &Room) -> (Html, Callback<KeyboardEvent>);
    /// What stands at the side.
    fn side(&self, room: &Room) -> Html;
    /// The one next thing to do, where the side panel is out of sight.
    fn next(&self, room: &Room) -> Html;
    /// What opens above everything.
    fn dialogs(&self, room: &Room) -> Html;
    /// Nodes by slots; what turns its leaves comes first.
    fn ledger(&self, room: &Room) -> (Html, Html);
    /// What a traitor asks.
    fn puppet(&self, room: &Room) -> Html;
    /// Brings the run beside to where the one on stage is.
    fn accompany(&self, app: &mut App);
    /// The stage of the run beside.
    fn beside(&self, room: &Room, canvas: &NodeRef) -> Html;
    /// The run with the last change and without it.
    fn ways(&self, room: &Room) -> Html;
    /// What can be done to what is selected.
    fn menu(&self, room: &Room) -> Html;
    /// What is under the hand, and what broke.
    fn foot(&self, room: &Room) -> Html;
    /// The orders of the script on the scrubber, to be moved in time.
    fn orders(&self, room: &Room) -> Html;
    /// Chooses the caption; gives the breaks of promises back.
    fn tell(&self, app: &mut App) -> Rc<[Broken]>;
}

/// Loads the later part.
#[cfg(feature = "split")]
#[wasm_split_helpers::wasm_split(later, fallible)]
fn later() -> Result<&'static dyn Later, wasm_split_helpers::SplitLoaderError> {
    // The gallery is part of it.
    systems::add(systems::FIRST);
    Ok(&super::rest::Rest)
}

/// The later part, in a page of one piece.
#[cfg(not(feature = "split"))]
async fn later() -> Result<&'static dyn Later, ()> {
    Ok(&super::rest::Rest)
}

static HERE: OnceLock<&dyn Later> = OnceLock::new();

/// The later part, once it is here.
pub(super) fn here() -> Option<&'static dyn Later> {
    HERE.get().copied()
}

/// Loads the later part, unless it is here; false when it does not come.
pub(in crate::page) async fn fetch() -> bool {
    // Its texts link their terms as soon as they are shown.
    language::learn("-glossary").await;
    match later().await {
        Ok(part) => {
            HERE.get_or_init(|| part);
            true
        }
        Err(_) => false,
    }
}

/// Sends for the later part, and tells the app how that went.
pub(super) fn send_for(link: &Scope<App>) {
    let link = link.clone();
    wasm_bindgen_futures::spawn_local(async move {
        link.send_message(Action::Outside(Outside::Arrived(fetch().await)));
    });
}

/// What stands at the side, or what stands there until it comes.
pub(super) fn side(room: &Room, alone: bool) -> Html {
    let Some(part) = here() else {
        return html! {
            <aside class="side" aria-label={t!("Side panel")} aria-busy={(!alone).to_string()}>
                <div class="pane" role="status" hidden={!alone}>
                    <p class="lead">{ t!("The rest of the page could not be loaded. The run keeps playing.") }</p>
                    <button type="button" class="button" onclick={room.on(Outside::Fetch)}>{ t!("Try again") }</button>
                </div>
            </aside>
        };
    };
    part.side(room)
}

/// What opens above everything.
pub(super) fn dialogs(room: &Room) -> Html {
    here().map(|part| part.dialogs(room)).unwrap_or_default()
}

/// Nodes by slots.
pub(super) fn ledger(room: &Room) -> (Html, Html) {
    let shown = here().filter(|_| room.view.ui.deck.has(Deck::Ledger));
    shown.map(|part| part.ledger(room)).unwrap_or_default()
}

/// What is said about the chart that is open, and what arrow keys do there.
pub(super) fn chart(room: &Room) -> (Html, Callback<KeyboardEvent>) {
    let shown = here().filter(|_| matches!(room.view.ui.deck, Deck::Chart(_)));
    shown.map_or_else(
        || (Html::default(), Callback::noop()),
        |part| part.charts(room),
    )
}

/// The one next thing to do, where the side panel is out of sight.
pub(super) fn next(room: &Room) -> Html {
    let none = || html! { <div hidden=true></div> };
    let shown = here().filter(|_| room.view.leads_on());
    shown.map_or_else(none, |part| part.next(room))
}

/// What a traitor asks.
pub(super) fn puppet(room: &Room) -> Html {
    here().map(|part| part.puppet(room)).unwrap_or_default()
}

/// The line under the stage: what is under the hand, and what broke; it covers nothing.
pub(super) fn foot(room: &Room) -> Html {
    let says = here().map(|part| part.foot(room)).unwrap_or_default();
    html! { <div class="foot">{ says }</div> }
}

/// The stage of the run beside, if there is one.
pub(super) fn beside(room: &Room, canvas: &NodeRef) -> Html {
    here()
        .map(|part| part.beside(room, canvas))
        .unwrap_or_default()
}

/// The run with the last change and without it.
pub(super) fn ways(room: &Room) -> Html {
    here().map(|part| part.ways(room)).unwrap_or_default()
}

/// The orders of the script on the scrubber, to be moved in time.
pub(super) fn orders(room: &Room) -> Html {
    here().map(|part| part.orders(room)).unwrap_or_default()
}

/// What can be done to what is selected.
pub(super) fn menu(room: &Room) -> Html {
    here().map(|part| part.menu(room)).unwrap_or_default()
}
