//! Renders the pages of the context menu.
//!
//! The first page offers the most common faults for the selection. "More actions" leads to all
//! applicable faults, grouped by family, and a fault with several variants has a page of its own. A
//! page is identified by a string: one of the constants below, or the name of a fault.

use super::messages::{self, MESSAGES};
use crate::browser::icons::icon;
use crate::widgets::{PageContext, inspect};
use quorumscope_engine::fault::{Family, Fault, names};
use quorumscope_engine::model::parameter::ParameterType;
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::network::latency::Regions;
use quorumscope_engine::t;
use quorumscope_model::action::{Action, Change, Edit, UiAction};
use quorumscope_model::edit::applicable::{ApplicableFault, applicable, common};
use quorumscope_model::edit::by_hand::{Intervention, Offer, in_lesson, offers};
use quorumscope_model::edit::faults::grouped;
use quorumscope_model::edit::forms::{FormDraft, entry, labels};
use quorumscope_model::edit::setup::Field;
use quorumscope_model::edit::setup::regions::{moved, neighbours, to_each};
use quorumscope_model::ui::{PageRegion, Panel};
use quorumscope_scene::text::capital;
use quorumscope_session::regions::title;
use quorumscope_session::target::Target;
use quorumscope_session::visibility::Fact;
use yew::prelude::*;

/// The page that the menu opens with.
pub(super) const FIRST: &str = "";
/// The page with all faults; any other page has the name of its fault.
const MORE: &str = "more";
/// The page with the regions to which a node can move.
const REGIONS: &str = "regions";

/// Renders the menu's pages.
pub(super) struct Pages<'a> {
    pub(super) context: &'a PageContext,
    /// Turns to a page.
    pub(super) turn: Callback<&'static str>,
    /// The lies that the selected message could be.
    pub(super) lies: &'a [Offer],
}

/// Renders a menu item, with an optional second line that describes it.
pub(super) fn item(title: &str, description: &str, onclick: Callback<MouseEvent>) -> Html {
    html! {
        <button key={title.to_string()} type="button" role="menuitem" tabindex="-1" title={(!description.is_empty()).then(|| description.to_owned())} {onclick}>
            <span>{ title }</span><small hidden={description.is_empty()}>{ description }</small>
        </button>
    }
}

/// Renders a group of items under a heading, or under a line if the heading is empty. An empty
/// group renders nothing.
pub(super) fn group(heading: &str, description: &str, items: Vec<Html>) -> Html {
    if items.is_empty() {
        return Html::default();
    }
    let heading = AttrValue::from(heading.to_string());
    html! {
        <div role="group" aria-label={(!heading.is_empty()).then(|| heading.clone())}>
            <p class="heading" aria-hidden="true" hidden={heading.is_empty()}>{ &heading }</p>
            <p class="says" aria-hidden="true" hidden={description.is_empty()}>{ description }</p>
            { Html::from_iter(items) }
        </div>
    }
}

impl Pages<'_> {
    /// Renders the items of the page with the given name.
    pub(super) fn page(&self, page: &str) -> Html {
        let view = &self.context.view;
        if let Some(transit) = messages::selected(view) {
            return self.message(transit);
        }
        let faults = applicable(view.fault_target(), &view.scenario);
        match (
            faults.iter().find(|offer| offer.fault.name == page),
            view.fault_target(),
        ) {
            (Some(offer), _) => self.variants(offer),
            (_, Some(Target::Node(node))) if page == MESSAGES => self.messages(node),
            _ if page == MORE => self.more(&faults),
            _ if page == REGIONS => self.destinations().unwrap_or_default(),
            _ => {
                let node_offers = self.offers();
                html! { <>{ group(t!("Common faults"), "", self.frequent(&node_offers)) }{ group("", "", self.others(&node_offers)) }</> }
            }
        }
    }

    /// Returns the items of a node's first page.
    pub(super) fn of_node(&self, node: NodeId) -> Vec<Html> {
        let node_offers = self.offers();
        let mut items = self.frequent(&node_offers);
        items.extend(self.to_messages(node));
        if self.context.view.ui.mode.offers_editors() {
            items.extend(self.region());
            items.extend(self.others(&node_offers));
        }
        items
    }

    /// Returns the items for the faults and repairs that need no further choice, beginning with the
    /// node's `own` offers.
    fn frequent(&self, own: &[Offer]) -> Vec<Html> {
        let view = &self.context.view;
        let line = |offer: &Offer| item(offer.title, &offer.description, self.choose(offer));
        let mut items = Vec::from_iter(own.iter().map(line));
        if !view.ui.mode.offers_editors() {
            return items;
        }
        // Node states are hidden outside the global view.
        let actors = if view.ui.allows(Fact::GlobalState) {
            view.present.actors.as_slice()
        } else {
            &[]
        };
        for fault in common(view.fault_target(), &view.scenario, actors) {
            let onclick = self.apply(fault.fault, &fault.draft);
            items.push(item(&fault.title, &fault.description, onclick));
        }
        items
    }

    /// Returns the items for the system's typical actions, followed by those that open all other
    /// actions and the inspector.
    fn others(&self, own: &[Offer]) -> Vec<Html> {
        let view = &self.context.view;
        let faults = applicable(view.fault_target(), &view.scenario);
        let features_traitors = Field::first(view.scenario.spec).contains(&Field::Byzantine);
        let typical = |offer: &&ApplicableFault| match offer.fault.name {
            names::CORRUPT => {
                features_traitors && own.iter().all(|other| other.fault != names::CORRUPT)
            }
            names::REQUEST | names::EVENT | names::SURGE => true,
            _ => view.scenario.spec.owns(offer.fault),
        };
        let mut items: Vec<Html> = faults
            .iter()
            .filter(typical)
            .map(|offer| self.line(offer))
            .collect();
        // A single fault needs no page of further actions, so its form is offered instead.
        items.push(match &faults[..] {
            [only] => self.options(only),
            _ => self.opens(MORE, t!("More actions")),
        });
        if view.fault_target().is_some() && view.ui.offers(Panel::Inspect) {
            items.push(item(t!("Inspect"), "", inspect(self.context)));
        }
        items
    }

    /// Returns a callback that applies an offer.
    pub(super) fn choose(&self, offer: &Offer) -> Callback<MouseEvent> {
        self.context.on(Change::ByHand(offer.intervention.clone()))
    }

    /// Returns the common faults of the selected node.
    fn offers(&self) -> Vec<Offer> {
        let view = &self.context.view;
        let Some(Target::Node(node) | Target::Cell(node, _)) = view.fault_target() else {
            return Vec::new();
        };
        // The offers depend on the run's state only if the visitor may see that state.
        let with_state = view.world_for(Fact::GlobalState, |world| {
            offers(node, &view.scenario, Some(world))
        });
        let mut node_offers = with_state.unwrap_or_else(|| offers(node, &view.scenario, None));
        // Leave out the faults that the figure's own slider controls.
        if let Some(figure) = &view.figure {
            node_offers.retain(|offer| !figure.is_moved_by(offer, &view.scenario));
        }
        match view.ui.place.study {
            Some(_) => in_lesson(node_offers),
            None => node_offers,
        }
    }

    /// Returns the selected node and the run's regions, if a node is selected in a run with
    /// regions.
    fn placed(&self) -> Option<(NodeId, &Regions)> {
        let view = &self.context.view;
        match view.fault_target()? {
            Target::Node(node) if node.0 < view.scenario.total_nodes() => {
                Some((node, view.present.board.regions.as_deref()?))
            }
            _ => None,
        }
    }

    /// Returns the items that move the selected node to another region, and that crash or restart
    /// its whole region.
    fn region(&self) -> Vec<Html> {
        let view = &self.context.view;
        let Some((node, regions)) = self.placed() else {
            return Vec::new();
        };
        let mut items = Vec::from_iter(
            (regions.names.len() > 1).then(|| self.opens(REGIONS, t!("Move to another region"))),
        );
        let servers = neighbours(&view.scenario, node).into_iter();
        let (up, down): (Vec<_>, Vec<_>) =
            servers.partition(|server| view.present.actors[server.index()].status.up);
        for (title, action, nodes) in [
            (t!("Crash its region"), "crash", up),
            (t!("Restart its region"), "restart", down),
        ] {
            if !nodes.is_empty() && view.ui.allows(Fact::GlobalState) {
                let onclick = self.context.on(Change::ByHand(Intervention::Inject(to_each(
                    action, &nodes,
                ))));
                items.push(item(title, "", onclick));
            }
        }
        items
    }

    /// Renders the page with the regions to which the selected node can move.
    fn destinations(&self) -> Option<Html> {
        let (node, regions) = self.placed()?;
        let others = regions
            .names
            .iter()
            .enumerate()
            .filter(|candidate| candidate.0 != regions.region_of(node));
        let items = others.map(|(region, name)| {
            let edit = Edit::standalone(move |scenario| moved(scenario, node, region));
            item(&title(name), "", self.context.on(Action::Edit(edit)))
        });
        Some(
            html! { <>{ self.back(FIRST) }{ group(t!("Move to another region"), "", items.collect()) }</> },
        )
    }

    /// Renders the page with all applicable faults, grouped by family.
    fn more(&self, offers: &[ApplicableFault]) -> Html {
        let line = |fault: &'static Fault| {
            let offer = offers.iter().find(|offer| offer.fault.name == fault.name)?;
            // The first page applies a system's own action at once, so this page opens its form
            // instead.
            Some(
                if self.context.view.scenario.spec.owns(fault) && fault.parameters.len() > 1 {
                    item(&format!("{}…", t(fault.title)), "", self.form(offer))
                } else {
                    self.line(offer)
                },
            )
        };
        let groups = grouped(&Vec::from_iter(offers.iter().map(|offer| offer.fault))).into_iter();
        let groups = groups.map(|(title, faults)| {
            group(t(title), "", faults.into_iter().filter_map(line).collect())
        });
        html! { <>{ self.back(FIRST) }{ for groups }</> }
    }

    /// Renders the page with the variants of a fault.
    fn variants(&self, offer: &ApplicableFault) -> Html {
        let fault = offer.fault;
        let spec = self.context.view.scenario.spec;
        // The variants of a restart differ in which disk state survives.
        let disk = fault
            .parameters
            .iter()
            .find(|parameter| parameter.value_type == ParameterType::Disk);
        let description = disk.map_or(fault.description, |parameter| parameter.description);
        let mut items = Vec::new();
        for (name, draft) in &offer.variants {
            let title = capital(labels::title(name, spec));
            items.push(item(&title, "", self.apply(fault, draft)));
        }
        html! {
            <>
                { self.back(MORE) }
                { group(t(fault.title), t(description), items) }
                { group("", "", vec![self.options(offer)]) }
            </>
        }
    }

    /// Renders the item for a fault. The item applies the fault at once, or opens its variants or
    /// its form.
    fn line(&self, offer: &ApplicableFault) -> Html {
        let fault = offer.fault;
        let title = t(offer.fault.title);
        let needs_no_form = fault.parameters.len() < 2 || fault.family == Family::Control;
        match offer.variants.as_slice() {
            [_, _, ..] => self.opens(fault.name, title),
            [(_, draft)] if needs_no_form => item(title, "", self.apply(fault, draft)),
            _ => item(&format!("{title}…"), "", self.form(offer)),
        }
    }

    fn options(&self, offer: &ApplicableFault) -> Html {
        item(t!("With options…"), "", self.form(offer))
    }

    pub(super) fn opens(&self, page: &'static str, title: &str) -> Html {
        html! {
            <button key={page} type="button" role="menuitem" tabindex="-1" aria-haspopup="menu" data-opens={page} onclick={self.turn.reform(move |_| page)}>
                <span>{ title }</span>{ icon("right") }
            </button>
        }
    }

    pub(super) fn back(&self, page: &'static str) -> Html {
        html! {
            <button type="button" role="menuitem" tabindex="-1" data-back="" onclick={self.turn.reform(move |_| page)}>
                { icon("left") }<span>{ t!("Back") }</span>
            </button>
        }
    }

    /// Returns a callback that opens the fault's form in the side panel.
    fn form(&self, offer: &ApplicableFault) -> Callback<MouseEvent> {
        let fill = UiAction::FillFault(offer.fault.name, offer.draft.clone());
        let act = self.context.act.clone();
        Callback::from(move |_| {
            act.emit(fill.clone().into());
            act.emit(UiAction::ScrollTo(PageRegion::Panel).into());
        })
    }

    /// Returns a callback that applies a fault at the present instant. If the draft is not valid,
    /// the callback opens the fault's form instead.
    fn apply(&self, fault: &'static Fault, draft: &FormDraft) -> Callback<MouseEvent> {
        let view = &self.context.view;
        match entry(fault, draft, view.scenario.spec, view.present.now) {
            Ok(entry) => self
                .context
                .on(Change::ByHand(Intervention::Inject(vec![entry]))),
            Err(_) => self
                .context
                .on(UiAction::FillFault(fault.name, draft.clone())),
        }
    }
}
