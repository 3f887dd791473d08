//! Tests what the block tree and the headline show.

use super::{corrupt, play, preset_with};
use quorumscope_engine::drawing::illustration::{
    BlockTree, BranchKind, Illustration, Panel, TreeBlock,
};
use quorumscope_engine::world::World;
use quorumscope_nakamoto::SPEC;
use quorumscope_testkit::channels::{at, figures};
use serde_json::json;

fn picture(world: &dyn World) -> Illustration {
    let illustrate = SPEC.illustration;
    illustrate.unwrap_or_else(|| panic!("no illustration"))(world, None)
}

pub(super) fn tree(world: &dyn World) -> BlockTree {
    match picture(world).panel {
        Some(Panel::Tree(tree)) => tree,
        other => panic!("{other:?}"),
    }
}

/// Lists the blocks of one kind of branch, each with its confirmations (`*` if solid), its note and
/// its markers.
fn blocks(world: &dyn World, branch: BranchKind) -> String {
    let written = |block: &TreeBlock| {
        let count = if block.solid { "*" } else { &block.count };
        let mut words = vec![block.name.clone(), count.into(), block.note.full.clone()];
        words.extend(block.markers.iter().map(|(node, _)| format!("M{node}")));
        words.retain(|word| !word.is_empty());
        words.join(" ")
    };
    Vec::from_iter(
        tree(world)
            .blocks
            .iter()
            .filter(|block| block.branch == branch)
            .map(written),
    )
    .join(", ")
}

#[test]
fn a_secret_branch_replaces_the_payment() {
    let world = &*at("nakamoto-double-spend", 550);
    assert_eq!(
        blocks(world, BranchKind::Main),
        "G *, 0.1 * pays merchant, 1.1 2/3, 2.1 1/3 M0 M1 M2"
    );
    assert_eq!(blocks(world, BranchKind::Hidden), "3.1 pays itself, 3.2 M3");
    assert_eq!(
        tree(world).note.full,
        "The secret branch of M3 is 1 behind."
    );
    for sentence in picture(world).description {
        let is_secret = ["pays", "3.2", "secret"]
            .iter()
            .any(|word| sentence.full.contains(word));
        assert_eq!(sentence.observed, is_secret, "{sentence:?}");
    }

    let world = &*at("nakamoto-double-spend", 710);
    assert_eq!(
        blocks(world, BranchKind::Main),
        "G *, 3.1 * pays itself, 3.2 *, 3.3 2/3, 3.4 1/3 M0 M1 M2 M3"
    );
    assert_eq!(
        blocks(world, BranchKind::Dropped),
        "0.1 * pays merchant, 1.1, 2.1"
    );
    assert_eq!(figures(world), ["4", "1 of 1", "3"]);
}

#[test]
fn a_fork_has_its_own_confirmations_until_it_is_stale() {
    assert_eq!(
        blocks(&*at("nakamoto-partition", 740), BranchKind::Fork),
        "0.1 *, 1.1 2/3, 0.2 1/3 M0 M1"
    );
    assert_eq!(
        blocks(&*play("300", &[corrupt(3, "selfish")]), BranchKind::Stale),
        "3.1"
    );
}

#[test]
fn the_tree_stays_small_when_an_attacker_is_far_ahead() {
    let tree = tree(&*preset_with(
        "selfish",
        &json!({ "settings": { "attacker_percent": 80 } }),
    ));
    assert!((48..100).contains(&tree.blocks.len()));
    for block in &tree.blocks {
        assert!(
            block
                .parent
                .is_none_or(|parent| tree.blocks[parent].height + 1 == block.height)
        );
    }
}

#[test]
fn the_key_explains_the_boxes_and_the_powers_add_up() {
    assert_eq!(
        tree(&*at("nakamoto-double-spend", 550)).key.full,
        "2.1: block 1 of M2 · 1/3: one of 3 confirmations · filled: confirmed"
    );
    let world = at("nakamoto-attacker", 1);
    assert!(tree(&*world).key.full.starts_with("G: genesis block"));
    let discs = picture(&*world).discs;
    for (disc, share) in discs
        .iter()
        .zip(["10 %", "22.5 %", "22.5 %", "22.5 %", "22.5 %"])
    {
        assert!(world.visuals().card(disc.node).spoken().contains(share));
    }
    let captions = Vec::from_iter(discs.iter().map(|disc| &disc.caption.full));
    assert_eq!(captions, ["10 %", "", "", "", ""]);
}

#[test]
fn only_the_miner_whose_power_differs_has_a_caption() {
    for odd in 0..5 {
        let power = Vec::from_iter((0..5).map(|miner| if miner == odd { 4 } else { 1 }));
        let document =
            json!({ "protocol": "nakamoto", "nodes": 5, "settings": { "power": power } });
        for (miner, disc) in picture(&*super::run(&super::read(&document)))
            .discs
            .iter()
            .enumerate()
        {
            assert_eq!(disc.caption.full, if miner == odd { "50 %" } else { "" });
        }
    }
}

#[test]
fn an_attack_that_is_still_under_way_is_not_counted_as_none_of_none() {
    let world = preset_with("attacker", &json!({ "until_ms": 100 }));
    let conclusion = world.visuals().conclusion().unwrap();
    assert!(
        conclusion.ends_with("No attempt to double-spend has ended"),
        "{conclusion}"
    );
}

#[test]
fn a_branch_that_reaches_nobody_is_no_successful_double_spend() {
    let conclusion = |change| {
        let world = preset_with("double-spend", &change);
        world.visuals().conclusion().unwrap()
    };
    assert!(conclusion(json!({})).ends_with("succeeded in 1 of 1 attempt to double-spend"));
    let cut_off = json!({ "at_ms": 650, "do": "isolate", "node": 3 });
    let mut script = super::preset("nakamoto-double-spend").to_value()["script"].take();
    script.as_array_mut().unwrap().push(cut_off);
    let unheard = conclusion(json!({ "script": script }));
    assert!(
        unheard.contains("published a branch in 1 of 1"),
        "{unheard}"
    );
    let label = |change| {
        let world = preset_with("double-spend", &change);
        world.visuals().headline().figures[1].label.clone()
    };
    assert_eq!(label(json!({})), "double spends");
    assert_eq!(label(json!({ "script": script })), "branches published");
}
