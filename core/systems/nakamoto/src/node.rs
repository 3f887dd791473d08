//! The state machine of a mining node, which connects the simulator to the `Miner` and its optional
//! `Attacker`.
//!
//! No hashes are computed. Proof of work is modelled by a timer with an exponentially distributed
//! delay, whose mean depends on the miner's share of the power. Found and received blocks go to the
//! attacker's strategy if there is one, and otherwise to the honest rules.
//!
//! Numbers in brackets refer to the rules in `docs/systems/nakamoto.md`.

use crate::attacker::Attacker;
use crate::message::Msg;
use crate::miner::Miner;
use crate::spec::settings::Settings;
use crate::spec::strategy;
use crate::{SPEC, stage};
use quorumscope_engine::base::rng::{mix, unit};
use quorumscope_engine::base::time::Span;
use quorumscope_engine::drawing::stage::{Observer, Staging};
use quorumscope_engine::model::parameter::Args;
use quorumscope_engine::model::protocol::{
    DiskState, Input, Moment, NodeContext, NodeDetails, NodeId, NodeSummary, Out, Protocol, counted,
};
use quorumscope_engine::model::spec::Spec;
use quorumscope_engine::primitives::membership::Membership;
use quorumscope_engine::text;
use std::rc::Rc;

/// A miner, which follows the protocol unless an attacker's strategy has replaced it.
#[derive(Clone, Debug)]
pub struct Node {
    pub(crate) miner: Miner,
    pub(crate) attacker: Option<Attacker>,
    /// The state of the random generator for mining times. Unlike a step's own random bits, it does
    /// not depend on arriving messages, so runs on different networks find their blocks at the same
    /// times.
    random_state: u64,
}

impl Protocol for Node {
    type Msg = Msg;
    type Timer = ();
    type Settings = Rc<Settings>;
    const SPEC: &'static Spec = SPEC;
    const STAGING: Staging<Self> = stage::STAGING;
    const CONCLUSION: fn(&Observer<'_, Self>) -> Option<String> = stage::conclusion::conclusion;

    fn settings(args: &Args, membership: &Membership) -> Rc<Settings> {
        Settings::read(args, membership).into()
    }

    fn new(context: NodeContext<Rc<Settings>>) -> Self {
        Self {
            miner: Miner::new(context),
            attacker: None,
            random_state: 0,
        }
    }

    fn step(&mut self, input: Input<'_, Self>, moment: &Moment, out: &mut Out<Self>) {
        match input {
            Input::Start => {
                out.inform(&self.miner.tip);
                self.random_state = moment.bits(0);
                self.schedule_block(out);
            }
            Input::Timer(()) => {
                self.schedule_block(out);
                self.mine(out);
            }
            Input::Message { from, msg } => self.on_message(from.sender(), msg, moment, out),
            _ => {}
        }
    }

    fn perform(&mut self, _: &str, _: &Args, _: &Moment, out: &mut Out<Self>) {
        self.mine(out);
    }

    fn adopt_strategy(&mut self, behaviour: &str, args: &Args) {
        let strategy = strategy(behaviour, args);
        match &mut self.attacker {
            None => self.attacker = Some(Attacker::new(strategy, self.miner.tip.clone())),
            Some(attacker) if attacker.strategy == strategy => {}
            Some(attacker) => {
                attacker.strategy = strategy;
                attacker.abandon(&mut self.miner);
            }
        }
    }

    fn strategy_has_deviated(&self) -> bool {
        self.attacker
            .as_ref()
            .is_some_and(|attacker| attacker.has_withheld)
    }

    fn rebooted(&self, kept: DiskState) -> Self {
        let mut node = self.clone();
        // An intact disk changes nothing. Otherwise the miner loses its latest blocks, and resumes
        // on the highest that remains.
        node.miner.store.lose(match kept {
            DiskState::Everything | DiskState::AllBut(0) => return node,
            DiskState::AllBut(lost) => lost,
            _ => u32::MAX,
        });
        let tip = node.miner.store.highest();
        node.miner.set_tip(&tip);
        if let Some(attacker) = &mut node.attacker {
            attacker.public = tip;
            attacker.abandon(&mut node.miner);
        }
        node
    }

    fn sketch(&self) -> NodeSummary {
        NodeSummary {
            phase: text!("mining"),
            done: self.miner.tip.height().into(),
            state: self.miner.tip.label().digest,
            ..NodeSummary::default()
        }
    }

    fn details(&self) -> NodeDetails {
        NodeDetails {
            summary: self.sketch(),
            facts: vec![
                counted(text!("blocks found"), u64::from(self.miner.mined)),
                counted(text!("blocks withheld"), self.withheld() as u64),
                counted(
                    text!("blocks waiting for an ancestor"),
                    u64::from(self.miner.store.waiting()),
                ),
            ],
            ..NodeDetails::default()
        }
    }

    fn bytes(&self) -> usize {
        // Snapshots share all but the store's index and its last page.
        2048 + self.miner.store.len() / 2 + 8 * self.withheld()
    }

    fn timer_name(_timer: ()) -> &'static str {
        text!("mining")
    }
}

impl Node {
    pub(crate) const fn id(&self) -> NodeId {
        self.miner.context.id()
    }

    pub(crate) fn withheld(&self) -> usize {
        self.attacker
            .as_ref()
            .map_or(0, |attacker| attacker.withheld.len())
    }

    /// Sets the timer for this miner's next block. Mining is memoryless, so a new tip needs no new
    /// random delay [1].
    fn schedule_block(&mut self, out: &mut Out<Self>) {
        if let Some(mean) = self.miner.context.settings.mean_interval(self.id()) {
            self.random_state = mix(self.random_state.wrapping_add(1));
            // For a uniform u, −ln u is exponentially distributed with mean 1.
            let micros = libm::round(mean.0 as f64 * -libm::log(unit(self.random_state)));
            out.set_timer((), Span(micros as u64).min(Span::MAX));
        }
    }

    /// Finds a block, and publishes it or hands it to the attacker's strategy.
    fn mine(&mut self, out: &mut Out<Self>) {
        let block = self.miner.find(out);
        match &mut self.attacker {
            None => self.miner.publish(block, out),
            Some(attacker) => attacker.on_found(&mut self.miner, block, out),
        }
    }

    fn on_message(&mut self, from: NodeId, msg: &Msg, moment: &Moment, out: &mut Out<Self>) {
        match msg {
            Msg::Block(block) => {
                for (block, sample_index) in self.miner.receive(from, block, out).iter().zip(0..) {
                    match &mut self.attacker {
                        None => self.miner.choose(block, moment.bits(sample_index), out),
                        Some(attacker) => attacker.on_connected(&mut self.miner, block, out),
                    }
                }
            }
            Msg::GetBlock(id) => {
                if let Some(block) = self.miner.store.get(*id) {
                    out.send(from, Msg::Block(block.clone()));
                }
            }
        }
    }
}
