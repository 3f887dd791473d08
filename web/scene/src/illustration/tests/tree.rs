//! Tests that trees of blocks keep their branches apart, keep their markers in view, and hide
//! secret branches.

use super::*;
use quorumscope_engine::drawing::illustration::{BlockTree, BranchKind, TreeBlock};
use quorumscope_engine::drawing::stage::Hue;

/// Returns an instant with a tree of these branches, each given by its kind, the index of its
/// parent and its length. Blocks are named by branch and height, as in `b3`, and the last four
/// branches have a marker each.
fn with_branches(branches: &[(BranchKind, Option<usize>, u32)]) -> Present {
    let mut tree = BlockTree::default();
    for ((index, &(branch, mut parent, length)), letter) in branches.iter().enumerate().zip('a'..) {
        for _ in 0..length {
            let mut block = TreeBlock::default();
            block.height = parent.map_or(0, |parent| tree.blocks[parent].height + 1);
            block.name = format!("{letter}{}", block.height);
            (block.branch, block.parent) = (branch, parent.replace(tree.blocks.len()));
            tree.blocks.push(block);
        }
        if let Some(tip) = tree
            .blocks
            .last_mut()
            .filter(|_| index + 4 >= branches.len())
        {
            tip.markers.push((NodeId(index as u16 % 4), Hue::SKY));
        }
    }
    tree.note = Text::from("lead").observed();
    let mut picture = ring();
    picture.panel = Some(Panel::Tree(tree));
    showing(picture)
}

fn position(scene: &Scene, name: &str) -> Point {
    texts(scene)
        .iter()
        .find(|text| text.0 == name)
        .expect(name)
        .2
        .center()
}

/// Returns whether a node's marker is just to the right of a block.
fn is_marked(scene: &Scene, block: &str, node: u16) -> bool {
    let hits = |right| scene.hits(position(scene, block).offset(right, 0.0));
    [36.0, 52.0]
        .into_iter()
        .any(|right| hits(right).contains(&Target::Node(NodeId(node))))
}

#[test]
fn forks_lie_beside_the_main_row_and_exercises_hide_the_secret_one() {
    let mut present = with_branches(&[
        (BranchKind::Main, None, 4),
        (BranchKind::Fork, Some(1), 1),
        (BranchKind::Hidden, Some(1), 3),
    ]);
    for size in STAGES {
        let (layout, scene) = render(&present, size);
        let [root, main, fork, hidden] =
            ["a0", "a2", "b2", "c2"].map(|name| position(&scene, name));
        assert!(root.x < main.x && (root.y - main.y).abs() < 0.1);
        assert!(fork.y + 30.0 < main.y && main.y + 30.0 < hidden.y);
        assert!((fork.x - main.x).abs() < 0.1);
        assert!(is_marked(&scene, "c4", 2) && has_text(&scene, "lead"));
        assert_eq!(problems(&layout, &scene), [""; 0]);
    }
    present.board.conceal();
    let scene = render(&present, STAGES[0]).1;
    assert!(has_text(&scene, "b2") && !has_text(&scene, "c2") && !has_text(&scene, "lead"));
}

#[test]
fn a_long_chain_scrolls_but_a_lagging_marker_stays_in_view() {
    let present = with_branches(&[(BranchKind::Main, None, 24), (BranchKind::Fork, Some(1), 1)]);
    for size in STAGES {
        let scene = render(&present, size).1;
        assert!(is_marked(&scene, "a23", 0) && is_marked(&scene, "b2", 1));
        assert!(!has_text(&scene, "a3"));
    }
}

#[test]
fn stale_forks_give_way_to_a_live_one_and_are_counted() {
    let mut branches = vec![(BranchKind::Main, None, 2)];
    branches.extend([(BranchKind::Stale, Some(0), 1); 12]);
    branches.push((BranchKind::Fork, Some(0), 1));
    let (layout, scene) = render(&with_branches(&branches), STAGES[1]);
    let missing = ('a'..='n').filter(|letter| !has_text(&scene, &format!("{letter}1")));
    assert!(has_text(&scene, "n1") && has_text(&scene, &format!("{} more", missing.count())));
    assert_eq!(problems(&layout, &scene), [""; 0]);
}
