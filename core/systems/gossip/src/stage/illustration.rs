//! Draws the spread of the newest update as an epidemic.
//!
//! Each node is a disc, which is filled once the node has the update. A large cluster also gets the
//! tree of who infected whom, a colour key, and a plot of infected nodes per round beside the
//! theoretical prediction. Replicas that have diverged are joined by a line.

use super::MAX_CARDS;
use crate::node::{Node, Status};
use crate::spec::closed_forms::predicted_curve;
use crate::spec::convergence::Convergence;
use crate::spec::delivery::Delivery;
use quorumscope_engine::drawing::illustration::{
    Disc, Illustration, Panel, Placement, PredictionPlot, Shape,
};
use quorumscope_engine::drawing::stage::{Hue, Text};
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::t;
use quorumscope_engine::world::World;

const INFECTED: Hue = Hue::ORANGE;
const REMOVED: Hue = Hue::SLATE;
/// The largest cluster in which dots have room to show their values.
const MAX_CAPTIONS: usize = 24;
const MAX_CONFLICTS: usize = 3;
/// The most rounds that the plot spans. A longer epidemic shows only its last rounds.
const MAX_PLOTTED_ROUNDS: u64 = 200;

/// Builds the picture of the current instant, together with its description in words.
pub(crate) fn illustrate(world: &dyn World, _selected: Option<NodeId>) -> Illustration {
    let mut picture = Illustration::new(Placement::Field);
    let (Some(nodes), Some(delivery)) = (world.node_states::<Node>(), world.checker::<Delivery>())
    else {
        return picture;
    };
    picture.discs = nodes.iter().map(|node| disc(node, delivery)).collect();
    let infected = delivery.infections.iter().flatten().count();
    let node_count = nodes.len();
    picture.description.push(match delivery.newest {
        Some((id, _)) => t!(
            "The newest update, {id}, has reached {count} of {all} nodes.",
            id,
            count = infected,
            all = node_count
        )
        .into(),
        None => t!("No node has made an update yet.").into(),
    });
    if node_count <= MAX_CARDS {
        picture.placement =
            Placement::CardRing(nodes.iter().map(|node| node.context.id()).collect());
    } else {
        picture.shapes = vec![
            infection_tree(delivery),
            key(&picture.discs, nodes[0].spreads_rumours()),
        ];
        let plot = plot(world, delivery);
        picture
            .description
            .extend(plot.as_ref().and_then(describe_prediction));
        picture.panel = plot.map(Panel::Plot);
    }
    draw_conflicts(world, nodes, &mut picture);
    picture
}

fn disc(node: &Node, delivery: &Delivery) -> Disc {
    let mut disc = Disc::new(node.context.id());
    let hue = if node.status == Status::Removed {
        REMOVED
    } else {
        INFECTED
    };
    disc.fill = delivery.infections[disc.node.index()].map(|_| hue);
    if delivery.infections.len() <= MAX_CAPTIONS {
        disc.caption = Text::from(t!("value {value}", value = node.state.value.to_string()))
            .or(node.state.value.brief());
    }
    disc
}

/// Returns an edge to each infected node from the node that gave it the newest update.
fn infection_tree(delivery: &Delivery) -> Shape {
    let infections = (0..).map(NodeId).zip(&delivery.infections);
    let edges = infections.filter_map(|(node, infection)| Some((infection.as_ref()?.by, node)));
    Shape::Edges(
        edges.filter(|(parent, child)| parent != child).collect(),
        INFECTED,
    )
}

/// Builds the colour key, with the number of nodes in each status.
fn key(discs: &[Disc], has_rumours: bool) -> Shape {
    let entry = |fill, name: &str| {
        let count = discs.iter().filter(|disc| disc.fill == fill).count();
        (fill, format!("{name} {count}").into())
    };
    let susceptible = entry(None, t!("susceptible"));
    Shape::Key(if has_rumours {
        vec![
            susceptible,
            entry(Some(INFECTED), t!("infective")),
            entry(Some(REMOVED), t!("removed")),
        ]
    } else {
        vec![susceptible, entry(Some(INFECTED), t!("infected"))]
    })
}

/// Plots the number of infected nodes per round, from the newest update until all nodes have it.
/// Returns `None` if periodic gossip is off.
fn plot(world: &dyn World, delivery: &Delivery) -> Option<PredictionPlot> {
    let settings = delivery.settings;
    let current_round = delivery.round_at(world.now())?;
    let mut plot = PredictionPlot::default();
    plot.title = Text::from(t!("Nodes with the update")).or(t!("Nodes"));
    plot.x_label = t!("round").into();
    (plot.max_y, plot.hue) = (settings.nodes.into(), INFECTED);
    let rounds = delivery
        .infections
        .iter()
        .flatten()
        .filter_map(|infection| delivery.round_at(infection.at));
    let update_round = delivery
        .newest
        .map_or(Some(current_round), |newest| delivery.round_at(newest.1))?;
    let latest_infection = rounds.clone().max().unwrap_or(update_round);
    let last_round = if rounds.clone().count() == delivery.infections.len() {
        latest_infection
    } else {
        // A round whose calls are still in flight has no point yet.
        latest_infection.max(current_round.saturating_sub(1))
    };
    let first_round = update_round.max(last_round.saturating_sub(MAX_PLOTTED_ROUNDS));
    plot.first_x = first_round as u32;
    plot.measured = vec![0.0; (last_round - first_round + 1) as usize];
    // Count the infections of each round, and then accumulate them. Infections before the first
    // plotted round count towards that round.
    rounds.for_each(|round| plot.measured[round.saturating_sub(first_round) as usize] += 1.0);
    for index in 1..plot.measured.len() {
        plot.measured[index] += plot.measured[index - 1];
    }
    // Before the first round, the prediction would give away the answer to a lesson's question.
    if first_round == update_round && current_round > 0 {
        plot.predicted = predicted_curve(settings);
    }
    Some(plot)
}

/// Returns a sentence with the predicted number of infected nodes in the last plotted round.
fn describe_prediction(plot: &PredictionPlot) -> Option<Text> {
    let elapsed = plot.measured.len() - 1;
    let count = plot
        .predicted
        .get(elapsed)
        .or(plot.predicted.last())?
        .round() as u32;
    let round = plot.first_x as usize + elapsed;
    Some(
        t!(
            "Without faults, theory predicts {count} by the end of round {round}.",
            count,
            round
        )
        .into(),
    )
}

/// Joins nodes that have seen the same updates but have different values, up to `MAX_CONFLICTS`
/// pairs.
fn draw_conflicts(world: &dyn World, nodes: &[Node], picture: &mut Illustration) {
    let checker = world
        .checker::<Convergence>()
        .filter(|convergence| convergence.has_diverged);
    let pairs = nodes.iter().filter_map(|node| {
        let (other, other_state) = checker?.diverged_from(&node.state)?;
        // Comparing the digests reports each conflict from one side only.
        (other_state.digest < node.state.digest).then_some([other, node.context.id()])
    });
    for pair in pairs.take(MAX_CONFLICTS) {
        let label = Text::from(t!("same updates, different values")).or("≠");
        picture
            .shapes
            .push(Shape::Conflict(pair[0], pair[1], label));
        let [by, node] = pair.map(|pair| world.scenario().membership.name(pair));
        let sentence = t!(
            "The values of {by} and {node} differ, although they have seen the same updates.",
            by,
            node
        );
        picture.description.push(Text::from(sentence).observed());
    }
}
