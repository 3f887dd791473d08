//! Describes how miners appear on the stage and in reports: the headline, each miner's card and
//! state, and message labels.
//!
//! Each miner has a colour, which its blocks share. The `illustration` module draws the block tree.

pub(crate) mod conclusion;
pub(crate) mod illustration;

use crate::attacker::Strategy;
use crate::block::BlockId;
use crate::message::Msg;
use crate::node::Node;
use crate::spec::metrics;
use crate::spec::settings::percent;
use quorumscope_engine::base::json::object::object;
use quorumscope_engine::drawing::stage::{
    Arrangement, Card, Cell, Cells, Fill, Flow, Group, Headline, HeadlineMetric, Hue, MessageLabel,
    Observer, Row, Staging, Text,
};
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::t;
use quorumscope_engine::text::language::decimal;
use quorumscope_engine::trace::Transit;
use serde_json::Value;

type Run<'a> = Observer<'a, Node>;

pub(super) const STAGING: Staging<Node> = Staging {
    arrangement,
    headline,
    card,
    label,
    state,
    ..Staging::DEFAULT
};

/// A report lists this many of a chain's last blocks.
const REPORTED_BLOCKS: usize = 100;

fn state(run: &Run<'_>, node: NodeId) -> Value {
    let node = run.node(node);
    let latest_blocks = node.miner.tip.above(0).take(REPORTED_BLOCKS);
    let mut chain: Vec<String> = latest_blocks.map(|block| block.id().to_string()).collect();
    chain.reverse();
    object!({ "height": node.miner.tip.height(), "chain": chain, "mined": node.miner.mined, "withheld": node.withheld() })
}

fn arrangement(run: &Run<'_>) -> Arrangement {
    let cards = Group::each(0..run.membership().total(), 140);
    let mut arrangement = Arrangement::new(Flow::Ring, vec![vec![cards]]);
    arrangement.links = Some(Vec::new());
    arrangement
}

const fn miner_hue(miner: NodeId) -> Hue {
    [
        Hue::SKY,
        Hue::ORANGE,
        Hue::GREEN,
        Hue::PURPLE,
        Hue::YELLOW,
        Hue::BLUE,
    ][miner.index() % 6]
}

pub(crate) const fn block_hue(id: BlockId) -> Hue {
    match id.height {
        0 => Hue::SLATE,
        _ => miner_hue(id.miner),
    }
}

fn percentage(fraction: f64) -> String {
    format!("{} %", percent(fraction))
}

/// Formats a miner's share of all power, with one decimal if needed. Whole percentages could add up
/// to 102 %.
fn power(node: &Node) -> String {
    let share = node.miner.context.settings.share([node.id()]);
    // Check whether the share, in tenths of a per cent, ends in zero.
    let is_whole = percent(share * 10.0).is_multiple_of(10);
    format!("{} %", decimal(share * 100.0, usize::from(!is_whole)))
}

/// Builds the headline: the chain's height, the deepest reorganization, and either the stale blocks
/// or the attacker's success.
fn headline(run: &Run<'_>) -> Headline {
    let world = run.world;
    let fraction =
        |part: u32, whole: u32| Text::from(t!("{some} of {all}", some = part, all = whole));
    let height = metrics::height(world);
    let deepest_reorg = metrics::deepest_reorg(world);
    let outcome = match metrics::attackers(world)
        .next()
        .map(|(_, attacker)| attacker.strategy)
    {
        None => {
            let blocks = metrics::blocks(world);
            HeadlineMetric::new(t!("stale blocks"), fraction(blocks - height, blocks))
        }
        Some(Strategy::Selfish) => {
            let share = metrics::attacker_share(world).map_or_else(|| "–".into(), percentage);
            HeadlineMetric::new(t!("attacker's blocks"), share)
        }
        Some(Strategy::DoubleSpend { .. }) if conclusion::may_have_missed(world) => {
            let published = fraction(metrics::double_spends(world), metrics::attacks(world));
            HeadlineMetric::new(t!("branches published"), published)
        }
        Some(Strategy::DoubleSpend { .. }) => {
            let successes = metrics::double_spends(world);
            HeadlineMetric::new(
                t!("double spends"),
                fraction(successes, metrics::attacks(world)).bad_if(successes > 0),
            )
        }
    };
    let was_confirmed = deepest_reorg >= run.node(NodeId(0)).miner.context.settings.confirmations;
    Headline {
        title: Text::from(t!("Nakamoto consensus")).or("Nakamoto"),
        figures: vec![
            HeadlineMetric::new(t!("height"), height.to_string()),
            outcome,
            HeadlineMetric::new(
                t!("deepest reorganization"),
                Text::from(deepest_reorg.to_string()).bad_if(was_confirmed),
            ),
        ],
        alert: None,
    }
}

/// Builds a miner's card, with its power, its tip, and how many blocks of its chain it has mined.
fn card(run: &Run<'_>, id: NodeId) -> Card {
    let node = run.node(id);
    let mut card = run.card(id);
    let tip = node.miner.tip.id();
    let height = node.miner.tip.height();
    let own_blocks = node.miner.blocks_by[id.index()];
    card.rows = vec![
        Row::Cells(Cells {
            label: t!("power").into(),
            cells: vec![Cell::new(
                Text::from(power(node)).or(power(node).replace([' ', '%'], "")),
                miner_hue(id),
                Fill::Solid,
                power(node),
            )],
            ..Cells::default()
        }),
        Row::Line(
            Text::from(t!("tip {tip}", tip)).or(tip.to_string()),
            Text::from(t!("height {height}", height)).or(format!("#{height}")),
        ),
        Row::line(
            Text::from(t!("mined {own} of {height}", own = own_blocks, height))
                .or(format!("{own_blocks}/{height}")),
        ),
    ];
    card
}

fn label(run: &Run<'_>, transit: &Transit, msg: &Msg) -> MessageLabel {
    let kind = run.world.default_label(transit).text.full;
    let id = msg.id();
    let text = Text::from(format!("{kind} {id}"));
    match msg {
        Msg::Block(_) => MessageLabel::new(text.or(id.to_string())),
        Msg::GetBlock(_) => MessageLabel::new(text.or(format!("{id}?"))),
    }
}
