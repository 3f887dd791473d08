//! Draws the block tree: the main chain, forks, confirmations, tips and secret branches.
//!
//! No single miner knows the whole tree. A `Window` therefore gathers the blocks near the main
//! chain's tip from all miners' stores, and classifies each block by the branch that it belongs to.
//! The window then turns into the boxes of a `BlockTree`.

use super::{block_hue, miner_hue, power};
use crate::attacker::Attacker;
use crate::block::{Block, BlockId};
use crate::miner::Miner;
use crate::node::Node;
use crate::spec::metrics::{attackers, main_miner, nodes};
use litemap::LiteMap;
use quorumscope_engine::drawing::illustration::{
    BlockTree, BranchKind, Disc, Illustration, Panel, Placement, TreeBlock,
};
use quorumscope_engine::drawing::stage::{Text, Tone};
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::t;
use quorumscope_engine::text::template::{Fields, list, say};
use quorumscope_engine::world::World;
use std::cmp::Ordering;

/// Builds the picture of the current instant: the ring of miners, the block tree, and a description
/// in words.
pub(crate) fn illustrate(world: &dyn World, _: Option<NodeId>) -> Illustration {
    let nodes = nodes(world);
    let mut picture = Illustration::new(Placement::CardRing(nodes.iter().map(Node::id).collect()));
    let common_weight = usual_weight(nodes);
    picture.discs = nodes.iter().map(|node| disc(node, common_weight)).collect();
    let mut tree = BlockTree::default();
    if let Some(main) = main_miner(world).or(nodes.first().map(|node| &node.miner)) {
        let mut window = Window::of(nodes, &main.tip);
        attackers(world).for_each(|(_, attacker)| window.mark_attack(attacker));
        tree.blocks = window.boxes(nodes, main.context.settings.confirmations);
        tree.key = key(main);
        picture.description = describe(world, main, &tree);
    }
    // The tree shows an honest block before the attacker hears of it, so the note counts it too.
    let honest_height = main_miner(world).map_or(0, |miner| miner.tip.height());
    let leads =
        attackers(world).filter_map(|(miner, attacker)| lead(miner, attacker, honest_height));
    let leads = Vec::from_iter(leads);
    tree.note = leads.first().cloned().unwrap_or_default();
    picture.description.extend(leads);
    picture.panel = Some(Panel::Tree(tree));
    picture
}

/// Returns the legend that explains the name and the count in a box, with the miner's tip as the
/// example.
fn key(miner: &Miner) -> Text {
    let membership = &miner.context.membership;
    let needed = miner.context.settings.confirmations;
    let block = miner.tip.id();
    let number = block.number;
    let node = membership.short(block.miner);
    let mut clauses = vec![match block.height {
        0 => t!("{block}: genesis block", block),
        _ => t!("{block}: block {number} of {node}", block, number, node),
    }];
    clauses.extend((needed > 1).then(|| t!("1/{needed}: one of {needed} confirmations", needed)));
    let short = clauses.join(" · ");
    Text::from(format!("{short} · {}", t!("filled: confirmed"))).or(short)
}

fn weight(node: &Node) -> u64 {
    node.miner.context.settings.weights[node.id().index()]
}

/// Returns the weight that all miners but at most one share, if more than two do. Their captions
/// are left out, because they would crowd the ring.
fn usual_weight(nodes: &[Node]) -> Option<u64> {
    // If at most one miner differs, then one of the first two has the usual weight.
    nodes.iter().take(2).map(weight).find(|candidate| {
        let count = nodes
            .iter()
            .filter(|node| weight(node) == *candidate)
            .count();
        count > 2 && count + 1 >= nodes.len()
    })
}

fn disc(node: &Node, usual: Option<u64>) -> Disc {
    let mut disc = Disc::new(node.id());
    disc.fill = Some(miner_hue(node.id()));
    if usual != Some(weight(node)) {
        disc.caption = power(node).into();
    }
    disc
}

/// What the tree shows of one block.
struct Entry {
    parent: BlockId,
    branch: BranchKind,
    /// The most confirmations that the block has at any honest miner, or had when it was dropped.
    confirmations: u32,
    note: Text,
}

/// The part of the tree that is drawn: the blocks with heights from `lowest` to `highest`, and all
/// other tips.
struct Window {
    blocks: LiteMap<BlockId, Entry>,
    lowest: u32,
    highest: u32,
}

impl Window {
    /// Collects the blocks around the tip `main` from all miners, and marks the branch of each.
    fn of(nodes: &[Node], main: &Block) -> Self {
        let lowest = (main.height() + 1).saturating_sub(BlockTree::HEIGHTS);
        let highest = main.height() + BlockTree::HEIGHTS;
        let mut window = Self {
            blocks: LiteMap::new(),
            lowest,
            highest,
        };
        for node in nodes {
            for block in node
                .miner
                .store
                .since(lowest)
                .take_while(|block| block.height() <= highest)
            {
                window.entry(block);
            }
        }
        // Mark dropped branches, then forks, then the main chain. Each kind overrides the ones
        // before it.
        let honest = nodes.iter().filter(|node| node.attacker.is_none());
        for tip in honest.filter_map(|node| node.miner.dropped_tip.as_ref()) {
            window.mark_chain(tip, BranchKind::Dropped, true);
        }
        for node in nodes {
            let tip = &node.miner.tip;
            let first_secret = node
                .attacker
                .as_ref()
                .and_then(|attacker| attacker.withheld.front());
            // An attacker's public branch ends just below its first withheld block.
            window.mark_chain(
                first_secret.map_or(tip, Block::parent),
                BranchKind::Fork,
                node.attacker.is_none(),
            );
            window.entry(tip).branch =
                first_secret.map_or(BranchKind::Fork, |_| BranchKind::Hidden);
        }
        window.mark_chain(main, BranchKind::Main, true);
        window
    }

    /// Returns the entry of `block`, which is first added as a stale block if it is new.
    fn entry(&mut self, block: &Block) -> &mut Entry {
        self.blocks.entry(block.id()).or_insert_with(|| Entry {
            parent: block.parent().id(),
            branch: BranchKind::Stale,
            confirmations: 0,
            note: Text::default(),
        })
    }

    /// Marks the visible blocks of the chain that ends in `tip` as `branch`. If `confirms` is true,
    /// a block's depth in this chain counts as its confirmations.
    fn mark_chain(&mut self, tip: &Block, branch: BranchKind, confirms: bool) {
        let count = (tip.height() + 1)
            .saturating_sub(self.lowest)
            .min(2 * BlockTree::HEIGHTS);
        for (block, depth) in tip.chain().zip(1..=count) {
            let entry = self.entry(block);
            if entry.branch != branch {
                (entry.branch, entry.confirmations) = (branch, 0);
            }
            if confirms {
                entry.confirmations = entry.confirmations.max(depth);
            }
        }
    }

    /// Marks an attacker's withheld blocks, and labels the two conflicting payments.
    fn mark_attack(&mut self, attacker: &Attacker) {
        let below = |height| {
            attacker
                .withheld
                .partition_point(|block| block.height() < height)
        };
        for block in attacker
            .withheld
            .range(below(self.lowest)..below(self.highest))
        {
            self.entry(block).branch = BranchKind::Hidden;
        }
        let Some(conflict) = attacker
            .conflict
            .as_ref()
            .filter(|conflict| conflict.own.height >= self.lowest)
        else {
            return;
        };
        let is_secret = !attacker.withheld.is_empty();
        if let Some(own_payment) = self.blocks.get_mut(&conflict.own) {
            own_payment.note = Text::from(t!("pays itself")).toned(Tone::Bad);
            own_payment.note.observed = is_secret;
        }
        if conflict.rival.height() >= conflict.own.height {
            let payment = self.entry(conflict.rival.at(conflict.own.height));
            payment.note = t!("pays merchant").into();
            payment.note.observed = is_secret;
        }
    }

    /// Turns the entries into boxes. A block with the `needed` number of confirmations is drawn
    /// solid.
    fn boxes(&self, nodes: &[Node], needed: u32) -> Vec<TreeBlock> {
        let to_box = |(id, entry): (&BlockId, &Entry)| {
            let mut block = TreeBlock::default();
            (block.name, block.height) = (id.to_string(), id.height);
            (block.hue, block.branch) = (block_hue(*id), entry.branch);
            block.parent = self
                .blocks
                .find_index(&entry.parent)
                .ok()
                .filter(|_| id.height > 0);
            block.solid = id.height == 0 || entry.confirmations >= needed;
            if !block.solid && entry.confirmations > 0 && entry.branch != BranchKind::Dropped {
                block.count = format!("{}/{needed}", entry.confirmations);
            }
            block.note = entry.note.clone();
            let miners_here = nodes.iter().filter(|node| node.miner.tip.id() == *id);
            block.markers = miners_here
                .map(|node| (node.id(), miner_hue(node.id())))
                .collect();
            block
        };
        self.blocks.iter().map(to_box).collect()
    }
}

/// Returns a sentence that compares an attacker's secret branch with the public chain, or `None` if
/// there is no secret branch.
fn lead(miner: &Miner, attacker: &Attacker, honest_height: u32) -> Option<Text> {
    let secret_height = attacker.withheld.back()?.height();
    let public_height = attacker.public.height().max(honest_height);
    let node = miner.context.membership.short(miner.context.id());
    let distance = secret_height.abs_diff(public_height);
    let text = match secret_height.cmp(&public_height) {
        Ordering::Greater => t!(
            "The secret branch of {node} is {count} ahead.",
            node,
            count = distance
        ),
        Ordering::Equal => t!("The secret branch of {node} is level.", node),
        Ordering::Less => t!(
            "The secret branch of {node} is {count} behind.",
            node,
            count = distance
        ),
    };
    Some(Text::from(text).observed())
}

/// Describes the tree in words: the main chain, each miner's tip, the payments and the dropped
/// blocks.
fn describe(world: &dyn World, main: &Miner, tree: &BlockTree) -> Vec<Text> {
    let height = main.tip.height();
    let confirmed = (height + 1).saturating_sub(main.context.settings.confirmations);
    let mut sentences = vec![Text::from(t!(
        "The main chain has height {height}, with {confirmed:# confirmed block|# confirmed blocks}.",
        height,
        confirmed
    ))];
    for block in &tree.blocks {
        if !block.markers.is_empty() {
            let miners: Vec<NodeId> = block.markers.iter().map(|marker| marker.0).collect();
            let fields = Fields::new(&world.scenario().membership)
                .nodes("who", &miners)
                .text("block", &block.name)
                .number("height", block.height);
            let tip = say(
                "The tip of {who} is block {block}, at height {height}.",
                &fields,
            );
            sentences.push(Text {
                observed: block.branch == BranchKind::Hidden,
                ..tip.text.into()
            });
        }
        if !block.note.is_empty() {
            let full = t!(
                "Block {block}: {note}.",
                block = block.name,
                note = block.note.full
            );
            sentences.push(Text {
                full,
                ..block.note.clone()
            });
        }
    }
    let dropped = tree
        .blocks
        .iter()
        .filter(|block| block.branch == BranchKind::Dropped);
    let dropped: Vec<String> = dropped.map(|block| block.name.clone()).collect();
    if !dropped.is_empty() {
        sentences.push(
            t!(
                "Reorganizations have dropped {blocks}.",
                blocks = list(&dropped)
            )
            .into(),
        );
    }
    sentences
}
