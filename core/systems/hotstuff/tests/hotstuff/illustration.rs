//! Tests that the diagram of the block tree agrees with the run.

use quorumscope_engine::drawing::illustration::{BlockRemark, BlockState, ChainDiagram, NodePanel};
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::world::World;
use quorumscope_hotstuff::{SPEC, SYSTEM};
use quorumscope_testkit::stage::at;

fn chain(world: &dyn World, candidates: &[u16]) -> ChainDiagram {
    let Some(NodePanel::Chain(build)) = SPEC.node_panel else {
        panic!("no chain");
    };
    let candidates = Vec::from_iter(candidates.iter().copied().map(NodeId));
    build(world, &candidates).expect("a replica")
}

/// The blocks after genesis, such as `1 committed, 2 locked`.
fn captions(chain: &ChainDiagram) -> String {
    let blocks = chain.blocks.iter().filter(|block| block.view > 0);
    Vec::from_iter(blocks.map(|block| format!("{} {}", block.view, block.caption.full))).join(", ")
}

/// The views that the annotation joins, and its words.
fn annotation(chain: &ChainDiagram) -> Option<([u64; 2], &str)> {
    match chain.annotation.as_ref()? {
        BlockRemark::Bracket(ends, text) | BlockRemark::Arrow(ends, text) => {
            Some((ends.map(|end| chain.blocks[end].view), &text.full))
        }
        _ => None,
    }
}

#[test]
fn three_qcs_in_a_row_commit_and_a_gap_does_not() {
    let early = chain(&*at("hotstuff-pipeline", 65), &[0]);
    assert_eq!(captions(&early), "1 locked, 2 certified, 3 proposed");
    assert_eq!(
        annotation(&early),
        Some(([1, 2], "2 of 3 consecutive views"))
    );
    let later = chain(&*at("hotstuff-pipeline", 85), &[1]);
    assert_eq!(
        captions(&later),
        "1 committed, 2 locked, 3 certified, 4 proposed"
    );
    assert_eq!(
        annotation(&later),
        Some(([1, 3], "3 consecutive views: commit"))
    );
    let stuck = chain(&*at("hotstuff-never-four", 9_000), &[2]);
    assert_eq!(
        annotation(&stuck).map(|remark| remark.1),
        Some("gap: no commit")
    );
}

#[test]
fn votes_fill_a_certificate_at_their_collector() {
    let world = at("hotstuff-pipeline", 45);
    for (node, is_observed) in [(3, true), (2, false)] {
        let chain = chain(&*world, &[node]);
        let newest = &chain.blocks.last().unwrap().certificates[0];
        assert_eq!(
            (newest.is_known, newest.progress),
            (false, Some((NodeId(2), 2, 3)))
        );
        assert_eq!(
            (chain.hub, chain.note.observed),
            (Some(NodeId(2)), is_observed)
        );
    }
}

#[test]
fn a_basic_block_gets_three_certificates() {
    let known = [25, 45, 65, 85].map(|ms| {
        let block = chain(&*at("hotstuff-basic", ms), &[3]).blocks.remove(1);
        assert_eq!(block.certificates.len(), 3);
        let count = block
            .certificates
            .iter()
            .filter(|certificate| certificate.is_known)
            .count();
        format!("{count} {}", block.caption.full)
    });
    assert_eq!(
        known,
        ["0 proposed", "1 certified", "2 locked", "3 committed"]
    );
}

#[test]
fn a_refusal_points_at_the_lock_and_a_fork_orphans_blocks() {
    let mut trees = (0..40).map(|step| chain(&*at("hotstuff-stale-leader", 100 * step), &[3]));
    let refusing = trees.find(|tree| tree.annotation.is_some()).unwrap();
    assert_eq!(captions(&refusing), "1 locked, 2 refused");
    assert_eq!(annotation(&refusing).unwrap().0, [1, 2]);
    assert!(
        refusing
            .description
            .last()
            .unwrap()
            .contains("refused the block of view 2")
    );
    let forked = chain(&*at("hotstuff-forking", 155), &[2]);
    let orphans = forked
        .blocks
        .iter()
        .filter(|block| block.state == BlockState::Orphaned);
    assert_eq!(
        Vec::from_iter(orphans.map(|block| (block.view, block.is_aside))),
        [(2, true), (3, true)]
    );
}

#[test]
fn every_tree_agrees_with_the_state_and_the_log_of_its_replica() {
    let mut committed = 0;
    for preset in SYSTEM.presets {
        for ms in [25, 65, 95, 160, 1_100, 1_200, 3_200, 9_000] {
            let world = at(preset.name, ms);
            for node in (0..4).map(NodeId) {
                let chain = chain(&*world, &[node.0]);
                let state = world.visuals().state(node);
                let case = format!("{} at {ms}: {node}", preset.name);
                assert_eq!(state["view"], chain.view, "{case}");
                assert_eq!(state["leader"], chain.hub.unwrap().0, "{case}");
                let locked = Vec::from_iter(chain.blocks.iter().filter(|block| block.is_locked));
                assert!(
                    matches!(locked[..], [locked_block] if state["locked_view"] == locked_block.view),
                    "{case}"
                );
                assert!(chain.blocks.len() <= ChainDiagram::BLOCKS, "{case}");
                for block in &chain.blocks {
                    let parent = block.parent.map(|parent| chain.blocks[parent].view);
                    assert!(parent.is_none() || parent == block.parent_view, "{case}");
                }
                if !world.node_status(node).honest {
                    continue;
                }
                let solid = chain
                    .blocks
                    .iter()
                    .filter(|block| block.state == BlockState::Committed);
                let solid = Vec::from_iter(solid.map(|block| block.view).filter(|view| *view > 0));
                let executed = world
                    .executed(node)
                    .into_iter()
                    .map(|entry| u64::from(entry.view));
                let executed = executed.filter(|view| *view >= chain.blocks[0].view);
                assert_eq!(solid, Vec::from_iter(executed), "{case}");
                committed += solid.len();
            }
        }
    }
    assert!(committed > 100, "{committed}");
}
