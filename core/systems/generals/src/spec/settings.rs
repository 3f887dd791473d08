//! The settings of the Byzantine generals: their definitions and their parsed values.
//!
//! Numbers in brackets refer to the rules in `docs/systems/generals.md`.

use super::super::order::Order;
use super::super::path::MAX_NAMES;
use super::super::{Setup, message};
use quorumscope_engine::base::time::Span;
use quorumscope_engine::declarations::meaning::Meaning;
use quorumscope_engine::model::parameter::{
    Args, DefaultValue, Parameter, ParameterType, ValidationError, Value,
};
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::primitives::membership::Membership;
use quorumscope_engine::scenario::tolerance;
use quorumscope_engine::{audit, declare, t, text};

/// The agreement algorithm.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Algorithm {
    /// Oral messages: OM(m) [10].
    Om,
    /// Signed messages: SM(m) [20].
    Sm,
    /// Phase king with three rounds per phase [30].
    King3,
    /// Phase king with two rounds per phase [31].
    King2,
}

impl Algorithm {
    /// Returns the number of rounds per phase. Each tolerated traitor adds a phase.
    #[must_use]
    pub(crate) const fn rounds_per_phase(self) -> u32 {
        match self {
            Self::Om | Self::Sm => 1,
            Self::King3 => 3,
            Self::King2 => 2,
        }
    }

    /// Returns the numbers a and b in the algorithm's bound n ≥ af + b.
    pub(crate) const fn bound(self) -> (u32, u32) {
        match self {
            Self::Sm => (1, 2),
            _ => (self.generals_per_traitor(), 1),
        }
    }

    /// Returns the most traitors that the algorithm tolerates among this many generals, given
    /// enough rounds.
    pub(crate) fn most_traitors(self, generals: u16) -> u32 {
        let (factor, extra) = self.bound();
        u32::from(generals).saturating_sub(extra) / factor
    }

    /// Returns the factor k in the bound n > km, which applies without signatures.
    #[must_use]
    pub(crate) const fn generals_per_traitor(self) -> u32 {
        match self {
            Self::King2 => 4,
            _ => 3,
        }
    }
}

/// The tie-break when no order has a majority [12].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Tie {
    /// The general defaults to RETREAT.
    Retreat,
    /// The general uses the order that he received directly.
    Own,
}

/// The settings of one run.
#[derive(Clone, Debug)]
pub struct Settings<O = message::BinaryOrder> {
    /// The agreement algorithm.
    pub algorithm: Algorithm,
    /// The number of traitors to tolerate.
    pub m: u32,
    /// The number of rounds of the algorithm.
    pub rounds: u32,
    /// The commander's order.
    pub order: O,
    /// The tie-break.
    pub tie: Tie,
    /// How long a round lasts [1].
    pub round: Span,
    /// Whether each general commands in turn.
    pub interactive_consistency: bool,
    /// The generals who start with ATTACK, if each has his own initial value.
    pub initial_attackers: Option<Vec<NodeId>>,
}

impl<O: Copy + From<message::BinaryOrder>> Settings<O> {
    /// Returns a general's order as commander, or his initial value.
    #[must_use]
    pub(crate) fn order_of(&self, node: NodeId) -> O {
        match &self.initial_attackers {
            None => self.order,
            Some(attack) if attack.contains(&node) => message::BinaryOrder::Attack.into(),
            Some(_) => message::BinaryOrder::Retreat.into(),
        }
    }
}

const ORDERS: &[&str] = &[text!("attack"), text!("retreat"), text!("hold")];

declare!(
    /// The parameters, in the order of the settings form.
    pub(crate) const PARAMETERS: &[Parameter];

    pub(crate) const ALGORITHM: Parameter = Parameter::new(
        "algorithm",
        ParameterType::Choice(&["om", "sm", "king3", "king2"]),
    )
    .title("Algorithm")
    .description(
        "Oral messages (OM): lieutenants relay orders and take the majority. Signed messages (SM): \
         orders carry unforgeable signatures, and each new one is relayed; Dolev-Strong relays at \
         most two. Phase king: generals exchange values, and a rotating king decides for those \
         without a strong majority. It needs n > 3m with three rounds per phase, n > 4m with two.",
    )
    .default_value(DefaultValue::Name("om"))
    .labels(&[
        ("om", text!("Oral messages (OM)")),
        ("sm", text!("Signed messages (SM)")),
        ("king3", text!("Phase king, 3 rounds")),
        ("king2", text!("Phase king, 2 rounds")),
    ])
    .means(Meaning::MovesBound);

    pub(crate) const M: Parameter = Parameter::new(
        "m",
        ParameterType::Number {
            min: 0,
            max: MAX_NAMES as i64 - 1,
        },
    )
    .title("Traitors tolerated, m")
    .description(
        "The number of traitors that the algorithm is configured for. Default: the largest m with \
         n > 3m (n > 4m for two-round phase king), lowered if it would take thousands of messages, \
         and at least 1. An attack within the bound raises it to its number of traitors.",
    )
    .default_value(DefaultValue::Nothing)
    .means(Meaning::Tolerance);

    pub(crate) const ORDER: Parameter = Parameter::new("order", ParameterType::Choice(ORDERS))
        .title("Commander's order")
        .description("The order that the commander sends if he is loyal.")
        .default_value(DefaultValue::Name("attack"))
        .labels(&[
            ("attack", text!("ATTACK")),
            ("retreat", text!("RETREAT")),
            ("hold", text!("HOLD")),
        ]);

    pub(crate) const TIE: Parameter = Parameter::new(
        "tie",
        ParameterType::Choice(&[text!("retreat"), text!("own")]),
    )
    .title("Tie-break")
    .description(
        "What a lieutenant decides when no order has a majority: the default, RETREAT, as in the \
         paper, or the order that he received directly.",
    )
    .default_value(DefaultValue::Name("retreat"))
    .labels(&[
        ("retreat", text!("RETREAT")),
        ("own", text!("Order received directly")),
    ]);

    pub(crate) const ROUND_MS: Parameter = Parameter::new("round_ms", ParameterType::Period)
        .title("Round length")
        .description(
            "The length of one synchronous round. A message that arrives later is treated as \
             missing.",
        )
        .default_value(DefaultValue::Ms(100));

    pub(crate) const ROUNDS: Parameter = Parameter::new(
        "rounds",
        ParameterType::Number {
            min: 1,
            max: MAX_NAMES as i64,
        },
    )
    .title("Rounds")
    .description("The number of rounds, or of phases for phase king. Default: m + 1.")
    .default_value(DefaultValue::Nothing);

    pub(crate) const COMMANDERS: Parameter = Parameter::new(
        "commanders",
        ParameterType::Choice(&[text!("first"), text!("each")]),
    )
    .title("Commander")
    .description(
        "General 0 alone, or each general in turn, so that all agree on a vector of everyone's \
         values (interactive consistency).",
    )
    .default_value(DefaultValue::Name("first"))
    .labels(&[
        ("first", text!("General 0")),
        ("each", text!("Each general in turn")),
    ]);

    pub(crate) const STARTS: Parameter = Parameter::new("starts", ParameterType::Nodes)
        .title("Initial value ATTACK")
        .description(
            "The generals whose initial value is ATTACK; the others start with RETREAT. Applies to \
             phase king, or when each commands in turn. Default: the commander's order is used.",
        )
        .default_value(DefaultValue::Nothing);

    pub(crate) const AUDIT: Parameter = audit::SETTING;

    pub(crate) const BROKEN: Parameter = crate::flaw::SETTING;
);

/// Returns the number of messages in one agreement among loyal generals. For phase king, this is an
/// upper bound [10, 20, 30].
#[must_use]
pub fn messages(algorithm: Algorithm, generals: u16, m: u32) -> u64 {
    let n = u64::from(generals);
    let phases = u64::from(m) + 1;
    match algorithm {
        // Round k carries (n − 1)(n − 2)…(n − k) messages.
        Algorithm::Om => {
            let rounds = (1..=phases).scan(1u64, |in_round, length| {
                *in_round = in_round.saturating_mul(n.saturating_sub(length));
                Some(*in_round)
            });
            rounds.fold(0, u64::saturating_add)
        }
        Algorithm::Sm if m == 0 => n - 1,
        Algorithm::Sm => (n - 1) * (n - 1),
        // The commander sends n − 1 orders. Each phase then has two broadcasts by every general
        // (one in `King2`), and one by the king.
        Algorithm::King3 => n - 1 + phases * (n - 1) * (2 * n + 1),
        Algorithm::King2 => n - 1 + phases * (n - 1) * (n + 1),
    }
}

/// The default m is lowered until a run takes at most this many messages.
const DEFAULT_MESSAGE_BUDGET: u64 = 4_000;

/// Returns the largest m that the number of generals and the message budget allow, and at least 1.
fn default_m(algorithm: Algorithm, generals: u16) -> u32 {
    let most = u32::from(generals - 1) / algorithm.generals_per_traitor();
    let within_budget = |m: &u32| messages(algorithm, generals, *m) <= DEFAULT_MESSAGE_BUDGET;
    (1..=most.min(MAX_NAMES as u32 - 1))
        .rev()
        .find(within_budget)
        .unwrap_or(1)
}

/// Reads the settings of a scenario, and fills in the defaults.
pub(crate) fn read(args: &Args, membership: &Membership) -> Setup {
    let number = |name| args.number(name).map(|number| number.unsigned_abs() as u32);
    let algorithm = match args.name(ALGORITHM.name) {
        Some("sm") => Algorithm::Sm,
        Some("king3") => Algorithm::King3,
        Some("king2") => Algorithm::King2,
        _ => Algorithm::Om,
    };
    let m = number(M.name).unwrap_or_else(|| default_m(algorithm, membership.total()));
    let initial_attackers = Some(args.nodes(STARTS.name).to_vec())
        .filter(|initial_attackers| !initial_attackers.is_empty());
    let is_phase_king = algorithm.rounds_per_phase() > 1;
    let phases = number(ROUNDS.name).unwrap_or(m + 1);
    Settings {
        algorithm,
        m,
        // Phase king needs an extra round for the commander's order, unless the generals have
        // initial values.
        rounds: phases * algorithm.rounds_per_phase()
            + u32::from(is_phase_king && initial_attackers.is_none()),
        order: args
            .name(ORDER.name)
            .and_then(Order::named)
            .unwrap_or(Order::Attack),
        tie: match args.name(TIE.name) {
            Some("own") => Tie::Own,
            _ => Tie::Retreat,
        },
        round: args.span(ROUND_MS.name).unwrap_or_default(),
        interactive_consistency: args.name(COMMANDERS.name) == Some("each"),
        initial_attackers,
    }
}

/// Returns whether orders carry signatures.
pub(crate) fn is_signed(args: &Args) -> bool {
    args.name(ALGORITHM.name) == Some("sm")
}

/// Returns the value that `m` or `rounds` takes when a scenario omits it, or `None` for any other
/// setting.
pub(super) fn effective_value(name: &str, args: &Args, membership: &Membership) -> Option<Value> {
    let settings = read(args, membership);
    match name {
        name::M => {
            let most = settings.algorithm.most_traitors(membership.total());
            // Raise m to the number of traitors, unless that is beyond the bound or the scenario
            // sets the rounds.
            let helps = |f: &i64| *f <= i64::from(most) && !args.0.contains_key("rounds");
            let traitors = args.number(tolerance::TRAITORS).filter(helps);
            Some(Value::Number(traitors.unwrap_or(0).max(settings.m.into())))
        }
        name::ROUNDS => Some(Value::Number(
            (settings.rounds / settings.algorithm.rounds_per_phase()).into(),
        )),
        _ => None,
    }
}

/// Returns the choices that the adversary search tries. OM(m) omits withholding, which equals
/// sending RETREAT.
pub(super) fn search_choices(args: &Args, membership: &Membership) -> &'static [&'static str] {
    match read(args, membership).algorithm {
        Algorithm::Om => &["genuine", "attack", "retreat"],
        _ => &["genuine", "attack", "retreat", "withhold"],
    }
}

/// The most messages that a run may need. More would exhaust a browser's memory.
const MAX_MESSAGES: u64 = 250_000;

/// Rejects invalid settings, and those that have no effect in this combination.
pub(super) fn check(args: &Args, membership: &Membership) -> Result<(), ValidationError> {
    let settings = read(args, membership);
    // Arguments that name a node ask only for a check of one path in that traitor's strategy table.
    if let Some(traitor) = args.node("node") {
        let checked = check_path(&settings, traitor, args.nodes("path"));
        return checked.map_err(|message| ValidationError::new("path", message));
    }
    audit::check(args, membership)?;
    let n = membership.total();
    let is_phase_king = settings.algorithm.rounds_per_phase() > 1;
    let phases = (settings.rounds / settings.algorithm.rounds_per_phase()).max(1);
    let commanders = if settings.interactive_consistency {
        u64::from(n)
    } else {
        1
    };
    let sent = messages(settings.algorithm, n, phases - 1).saturating_mul(commanders);
    if sent > MAX_MESSAGES {
        // Blame a setting that the scenario gives: `rounds`, or else `m`, or else `commanders`.
        let name = if args.0.contains_key("rounds") {
            "rounds"
        } else {
            "m"
        };
        let name = if args.0.contains_key("m") || name == ROUNDS.name {
            name
        } else {
            "commanders"
        };
        let message = t!(
            "would take {sent} messages among {n} generals, above the limit of {most}: oral messages \
                multiply by about {n} each round. Signed messages and phase king need far fewer",
            sent,
            n,
            most = MAX_MESSAGES
        );
        return Err(ValidationError::new(name, message));
    }
    if is_phase_king && settings.interactive_consistency {
        let message =
            "must be \"first\" for phase king, where all generals send their values at once";
        return Err(ValidationError::new(COMMANDERS.name, t(message)));
    }
    if settings.initial_attackers.is_some() && !is_phase_king && !settings.interactive_consistency {
        let message = "applies only to phase king, or with commanders set to \"each\"";
        return Err(ValidationError::new(STARTS.name, t(message)));
    }
    if settings.tie == Tie::Own && settings.algorithm != Algorithm::Om {
        return Err(ValidationError::new(
            TIE.name,
            t!("applies only to oral messages: set algorithm to \"om\""),
        ));
    }
    if is_phase_king && phases > u32::from(n) {
        let message = t!(
            "must be at most {n}, not {phases}: each phase needs a different king",
            n,
            phases
        );
        return Err(ValidationError::new(ROUNDS.name, message));
    }
    Ok(())
}

/// Refuses a path of a strategy table on which this traitor never sends a message.
fn check_path(settings: &Setup, traitor: NodeId, path: &[NodeId]) -> Result<(), String> {
    // A path ends with the recipient, so the sender is the last but one.
    let sender = path.iter().rev().nth(1).copied();
    if settings.algorithm.rounds_per_phase() > 1 {
        return if path.len() == 2 && sender == Some(traitor) {
            Ok(())
        } else {
            Err(t!(
                "must be the traitor, general {traitor}, and one recipient: phase king relays nothing",
                traitor
            ))
        };
    }
    if !settings.interactive_consistency && path.first() != Some(&NodeId(0)) {
        return Err(t!(
            "must start with the commander, general 0: a path lists the commander, each general who \
                relays the order, and the recipient"
        )
        .into());
    }
    if sender != Some(traitor) {
        return Err(t!(
            "must end with the traitor, general {traitor}, and then the recipient",
            traitor
        ));
    }
    let rounds = match settings.algorithm {
        Algorithm::Sm => settings.rounds.min(settings.m + 1),
        _ => settings.rounds,
    };
    if path.len() > rounds as usize + 1 {
        Err(t!(
            "has {length} generals, but an order travels for {rounds:# round|# rounds}, so a path has at \
                most {most}",
            length = path.len(),
            rounds,
            most = rounds + 1
        ))
    } else {
        Ok(())
    }
}
