//! The quorum intersection figure, which explains why a quorum has the size that it has.
//!
//! The figure draws the nodes in a row, with two quorums that overlap as little as possible. A
//! quorum size is safe if that overlap must contain a correct node. The user can switch to a
//! contrasting size, and watch a preset in which an unsafe size fails.

use crate::widgets::{PageContext, collapsible};
use quorumscope_engine::base::quorum::Quorums;
use quorumscope_engine::declarations::preset::Preset;
use quorumscope_engine::registry;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::t;
use quorumscope_model::action::{Action, Change, UiAction};
use quorumscope_model::narration::tolerance::is_byzantine_tolerant;
use quorumscope_model::ui::PageRegion;
use quorumscope_scene::shapes::{star, svg_points};
use std::rc::Rc;
use yew::prelude::*;

/// The width of the picture, in its own units.
const WIDTH: f32 = 320.0;
const MAX_RADIUS: f32 = 9.0;

/// Two quorums with the smallest possible intersection.
#[derive(Clone, Copy, Debug, PartialEq)]
struct QuorumPair {
    votes: Quorums,
    /// The maximum number of Byzantine nodes.
    byzantine: u32,
}

impl QuorumPair {
    /// Assumes f Byzantine nodes if the scenario's protocol tolerates Byzantine faults, and
    /// otherwise none.
    fn of(votes: Quorums, scenario: &Scenario) -> Self {
        let byzantine = if is_byzantine_tolerant(scenario) {
            votes.f
        } else {
            0
        };
        Self { votes, byzantine }
    }

    /// Returns the number of nodes in the intersection.
    fn shared(self) -> u32 {
        u32::try_from(self.votes.overlap()).unwrap_or(0)
    }

    /// Returns whether the intersection always contains a correct node.
    fn holds(self) -> bool {
        self.votes.safe_with(self.byzantine)
    }

    /// Returns a contrasting case. If this quorum is unsafe, that is the safe quorum. Otherwise it
    /// is a quorum of 2f + 1, in a cluster with one more node if 2f + 1 is already the quorum.
    fn other(self) -> Self {
        if !self.holds() {
            let votes = Quorums::byzantine(self.votes.n);
            return Self { votes, ..self };
        }
        let two_f_plus_one = 2 * self.votes.f + 1;
        let extra_node = u32::from(self.votes.quorum == two_f_plus_one);
        let votes = Quorums {
            n: self.votes.n + extra_node,
            quorum: two_f_plus_one,
            ..self.votes
        };
        Self { votes, ..self }
    }

    /// Describes the picture in words. `one` and `many` are the singular and plural names of the
    /// nodes.
    fn description(self, one: &str, many: &str) -> String {
        let Quorums { n, quorum, .. } = self.votes;
        let byzantine = self.byzantine;
        let shared = self.shared();
        if shared == 0 {
            return t!(
                "Two quorums of {quorum} out of {n} need not intersect: each can decide on its own (split brain).",
                quorum,
                n
            );
        }
        let shared_nodes = format!("{shared} {}", t(if shared == 1 { one } else { many }));
        match (self.holds(), byzantine) {
            (true, 0) => t!(
                "Any two quorums of {quorum} out of {n} intersect in at least {some}, so every quorum has a \
                    member that knows of an earlier decision.",
                quorum,
                n,
                some = shared_nodes
            ),
            (true, _) => t!(
                "Any two quorums of {quorum} out of {n} intersect in at least {some}. At most {liars} may be \
                    Byzantine, so the intersection has a correct node, which never votes for two conflicting \
                    values.",
                quorum,
                n,
                some = shared_nodes,
                liars = byzantine
            ),
            (false, _) => t!(
                "Two quorums of {quorum} out of {n} may intersect in only {some}. If the whole intersection \
                    is Byzantine, it can vote in both, and two conflicting values are decided.",
                quorum,
                n,
                some = shared_nodes
            ),
        }
    }
}

#[derive(Clone, PartialEq, Properties)]
pub(super) struct OverlapProps {
    context: PageContext,
    votes: Quorums,
}

/// Renders the figure, if the system uses quorums.
pub(super) fn overlap(context: &PageContext) -> Html {
    let votes = context.view.scenario.quorums();
    let one = |votes| html! { <Overlap context={context.clone()} {votes} /> };
    votes.map(one).unwrap_or_default()
}

/// Shows the intersection for this quorum size or a contrasting one.
#[component]
fn Overlap(props: &OverlapProps) -> Html {
    let shows_contrast = use_state(|| false);
    let names = props.context.view.scenario.membership.serving();
    let actual = QuorumPair::of(props.votes, &props.context.view.scenario);
    use_effect_with(props.votes, {
        let shows_contrast = shows_contrast.clone();
        move |_| shows_contrast.set(false)
    });
    let contrast = actual.other();
    let shown = if *shows_contrast { contrast } else { actual };
    let choose = |is_contrast_chosen: bool| {
        let shows_contrast = shows_contrast.clone();
        Callback::from(move |_: MouseEvent| shows_contrast.set(is_contrast_chosen))
    };
    let option = |pair: QuorumPair, is_contrast: bool| {
        let Quorums { n, quorum, .. } = pair.votes;
        html! { <button type="button" class="button" aria-pressed={(*shows_contrast == is_contrast).to_string()} onclick={choose(is_contrast)}>{ t!("{some} of {all}", some = quorum, all = n) }</button> }
    };
    let answer = html! {
        <>
            <div class="menu" role="group" aria-label={t!("Quorum size")} hidden={actual.byzantine == 0}>{ option(actual, false) }{ option(contrast, true) }</div>
            <figure>
                { picture(shown) }
                <figcaption role="status">{ shown.description(names.0, names.1) }</figcaption>
            </figure>
            { failing_run_button(&props.context, shown) }
        </>
    };
    collapsible(&props.context, "overlap", question(actual), answer)
}

/// Returns the question that the figure answers.
fn question(run: QuorumPair) -> String {
    let quorum = run.votes.quorum;
    let plain = 2 * run.votes.f + 1;
    if !run.holds() {
        t!("Why is a quorum of {quorum} too small?", quorum)
    } else if run.byzantine > 0 && quorum != plain {
        t!(
            "Why a quorum of {quorum}, and not 2f + 1 = {plain}?",
            quorum,
            plain
        )
    } else {
        t!("Why a quorum of {quorum}?", quorum)
    }
}

/// Renders a button that opens a preset in which the `shown` quorum fails, if there is such a
/// preset.
fn failing_run_button(context: &PageContext, shown: QuorumPair) -> Html {
    let fails = |preset: &&'static Preset| {
        let votes = preset.scenario().quorums();
        !preset.expects.breaks.is_empty()
            && votes
                .is_some_and(|votes| (votes.n, votes.quorum) == (shown.votes.n, shown.votes.quorum))
    };
    let watched = |preset: &Preset| {
        context
            .view
            .preset
            .is_some_and(|open_preset| open_preset.name == preset.name)
    };
    let spec = context.view.scenario.spec;
    let presets = if shown.holds() {
        &[]
    } else {
        registry::system(spec.name).presets()
    };
    let Some(preset) = presets
        .iter()
        .copied()
        .find(fails)
        .filter(|preset| !context.view.ui.mode.locked && !watched(preset))
    else {
        return html! { <div hidden=true></div> };
    };
    let act = context.act.clone();
    let onclick = Callback::from(move |_: MouseEvent| {
        act.emit(Action::Change(Change::Watch(Rc::new(preset.scenario()))));
        act.emit(Action::Ui(UiAction::ScrollTo(PageRegion::Stage)));
    });
    html! { <button type="button" class="button strong" {onclick}>{ t!("Watch it go wrong") }</button> }
}

/// Draws the nodes in a row, one quorum above and one below, and marks the intersection.
fn picture(pair: QuorumPair) -> Html {
    let Quorums { n, quorum, .. } = pair.votes;
    let step = WIDTH / n.max(1) as f32;
    // A quorum's bar is given by its left edge and its width, and is inset by 2 units at each end.
    let edges = |from: u32, to: u32| (from as f32 * step + 2.0, (to - from) as f32 * step - 4.0);
    let above = edges(0, quorum.min(n));
    let below = edges(n - quorum.min(n), n);
    let group = |y: f32, (x, width): (f32, f32), name: String, label: f32| {
        html! {
            <>
                <rect class="group" x={x.to_string()} y={y.to_string()} width={width.max(2.0).to_string()} height="4" rx="2" />
                <text x={(x + width / 2.0).to_string()} y={label.to_string()} text-anchor="middle">{ name }</text>
            </>
        }
    };
    html! {
        <svg viewBox={format!("0 0 {WIDTH} 78")} width="100%" aria-hidden="true">
            { group(18.0, above, t!("One quorum of {quorum}", quorum), 12.0) }
            { for (0..n).map(|index| voter(pair, index, step)) }
            { group(58.0, below, t!("Another quorum of {quorum}", quorum), 74.0) }
        </svg>
    }
}

/// Draws a node, which is outside the intersection, correct within it, or Byzantine within it.
fn voter(pair: QuorumPair, index: u32, step: f32) -> Html {
    let radius = (step * 0.4).min(MAX_RADIUS);
    let translate = format!("translate({:.2} 40)", (index as f32 + 0.5) * step);
    let overlap_start = pair.votes.n - pair.votes.quorum.min(pair.votes.n);
    let in_both = (overlap_start..pair.votes.quorum).contains(&index);
    // The first nodes of the intersection are the Byzantine ones, and are drawn as stars.
    if in_both && index < overlap_start + pair.byzantine {
        let points = svg_points(&star(9, 1.25, 0.85), 0.0, radius);
        return html! { <polygon class="liar" points={points} transform={translate} /> };
    }
    let class = if in_both { "witness" } else { "voter" };
    html! { <circle {class} r={radius.to_string()} transform={translate} /> }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn no_system_calls_its_own_default_quorum_too_small() {
        let scenarios = registry::known().into_iter().map(Scenario::of);
        let pairs = scenarios.filter_map(|one| Some(QuorumPair::of(one.quorums()?, &one)));
        let pairs: Vec<QuorumPair> = pairs.collect();
        assert!(
            pairs.len() >= 2 && pairs.iter().all(|pair| pair.holds()),
            "{pairs:?}"
        );
    }

    fn pair(n: u32) -> QuorumPair {
        let votes = Quorums::byzantine(n);
        QuorumPair {
            votes,
            byzantine: votes.f,
        }
    }

    #[test]
    fn intersection_has_correct_node_unless_quorum_is_too_small() {
        for n in 4..100 {
            assert!(pair(n).holds(), "n = {n}");
        }
        let four = pair(4);
        let five = pair(5);
        assert_eq!(question(four), "Why a quorum of 3?");
        assert_eq!(question(five), "Why a quorum of 4, and not 2f + 1 = 3?");
        for plain in [four.other(), five.other()] {
            assert_eq!((plain.votes.n, plain.votes.quorum), (5, 3));
            assert!(!plain.holds());
            assert_eq!(question(plain), "Why is a quorum of 3 too small?");
            assert_eq!(plain.other(), five, "what would hold");
            let description = plain.description("replica", "replicas");
            assert!(
                description.contains("intersect in only 1 replica"),
                "{description}"
            );
        }
        let description = five.description("replica", "replicas");
        assert!(
            description
                .starts_with("Any two quorums of 4 out of 5 intersect in at least 3 replicas."),
            "{description}"
        );
    }

    #[test]
    fn majorities_intersect() {
        let votes = Quorums::majority(5);
        let pair = QuorumPair {
            votes,
            byzantine: 0,
        };
        assert!(
            pair.description("server", "servers")
                .contains("intersect in at least 1 server")
        );
        let two = QuorumPair {
            votes: votes.overridden(Some(2)),
            byzantine: 0,
        };
        assert!(
            two.description("server", "servers")
                .contains("need not intersect")
        );
    }
}
