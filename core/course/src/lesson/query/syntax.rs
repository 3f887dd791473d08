//! Parses the text of a query into an [`Expression`], by precedence climbing.
//!
//! From the loosest to the tightest, the operators are `or`, `and`, `not`, comparisons, sums,
//! products, a minus sign, and the dot. There is no separate tokeniser: the parser consumes the
//! text directly. Names are not resolved here, so parsing needs no system.

use quorumscope_engine::base::json::{clipped, quoted};
use quorumscope_engine::t;

/// The maximum length of a query, in bytes.
const MAX_BYTES: usize = 500;
const MAX_DEPTH: usize = 32;

/// The syntax tree of a query.
#[derive(Debug)]
pub(super) enum Expression {
    Number(f64),
    Text(String),
    Call(Call),
    /// A call on a named run (`run.call`), or a field of some events (`events.field`).
    Member(Box<Expression>, Call),
    Not(Box<Expression>),
    Binary(Operator, Box<[Expression; 2]>),
}

/// A name, with any number of arguments.
#[derive(Debug)]
pub(super) struct Call {
    pub(super) name: String,
    pub(super) arguments: Vec<Expression>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Operator {
    Or,
    And,
    Compare(Comparison),
    Add,
    Subtract,
    Multiply,
    Divide,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Comparison {
    Equal,
    Unequal,
    Less,
    AtMost,
    Greater,
    AtLeast,
}

/// The precedence of `not`, followed by those of comparisons and of a minus sign. A higher number
/// binds more tightly.
const NOT: u8 = 3;
const COMPARISON: u8 = 4;
const SIGN: u8 = 7;
/// The binary operators with their precedence. If one spelling is a prefix of another, the longer
/// spelling comes first.
const OPERATORS: [(&str, Operator, u8); 13] = [
    ("or", Operator::Or, 1),
    ("and", Operator::And, 2),
    ("==", Operator::Compare(Comparison::Equal), COMPARISON),
    ("=", Operator::Compare(Comparison::Equal), COMPARISON),
    ("!=", Operator::Compare(Comparison::Unequal), COMPARISON),
    ("<=", Operator::Compare(Comparison::AtMost), COMPARISON),
    ("<", Operator::Compare(Comparison::Less), COMPARISON),
    (">=", Operator::Compare(Comparison::AtLeast), COMPARISON),
    (">", Operator::Compare(Comparison::Greater), COMPARISON),
    ("+", Operator::Add, 5),
    ("-", Operator::Subtract, 5),
    ("*", Operator::Multiply, 6),
    ("/", Operator::Divide, 6),
];

impl Expression {
    /// Returns the text of a bare name or a quoted text, and `None` for any other expression.
    pub(super) fn word(&self) -> Option<&str> {
        match self {
            Self::Text(text) => Some(text),
            Self::Call(call) if call.arguments.is_empty() => Some(&call.name),
            _ => None,
        }
    }
}

/// Parses a whole query. An error is a message for the lesson's author.
pub(super) fn parse(text: &str) -> Result<Expression, String> {
    if text.len() > MAX_BYTES {
        return Err(t!("is longer than {most} bytes", most = MAX_BYTES));
    }
    let mut parser = Parser { rest: text };
    let expression = parser.expression(0, 0)?;
    match parser.rest.trim() {
        "" => Ok(expression),
        _ => Err(parser.unexpected()),
    }
}

struct Parser<'a> {
    rest: &'a str,
}

impl<'a> Parser<'a> {
    /// Reads a sequence of operands, joined by operators whose precedence is at least
    /// `min_precedence`.
    fn expression(&mut self, min_precedence: u8, depth: usize) -> Result<Expression, String> {
        if depth > MAX_DEPTH {
            return Err(t!(
                "the text is nested more than {most} levels deep",
                most = MAX_DEPTH
            ));
        }
        let mut left = self.operand(depth + 1)?;
        let mut after_comparison = false;
        loop {
            let mut operators = OPERATORS
                .iter()
                .filter(|(.., precedence)| *precedence >= min_precedence);
            let Some((_, operator, precedence)) =
                operators.find(|(spelling, ..)| self.eat(spelling))
            else {
                return Ok(left);
            };
            // Reject two comparisons in a row, as in `a < b < c`. `replace` returns whether the
            // previous operator was a comparison, and stores whether this one is.
            if std::mem::replace(&mut after_comparison, *precedence == COMPARISON)
                && after_comparison
            {
                return Err(t!("join two comparisons with \"and\"").into());
            }
            // Requiring a higher precedence on the right makes the operators associate to the left.
            let right = self.expression(precedence + 1, depth + 1)?;
            left = Expression::Binary(*operator, Box::new([left, right]));
        }
    }

    /// Reads a negation, a negative value, or a primary expression with any members after it.
    fn operand(&mut self, depth: usize) -> Result<Expression, String> {
        if self.eat("not") {
            return Ok(Expression::Not(Box::new(self.expression(NOT, depth)?)));
        }
        if self.eat("-") {
            // A negative value is represented as a subtraction from zero.
            let operands = [Expression::Number(0.0), self.expression(SIGN, depth)?];
            return Ok(Expression::Binary(Operator::Subtract, Box::new(operands)));
        }
        let mut operand = self.primary(depth)?;
        while self.eat(".") {
            operand = Expression::Member(Box::new(operand), self.call(depth)?);
        }
        Ok(operand)
    }

    /// Reads an expression in brackets, a quoted text, a number or a call.
    fn primary(&mut self, depth: usize) -> Result<Expression, String> {
        if self.eat("(") {
            let inner = self.expression(0, depth)?;
            return self.expect(")").map(|()| inner);
        }
        if let Some(quote) = ["\"", "'"].into_iter().find(|quote| self.eat(quote)) {
            let (text, rest) = self
                .rest
                .split_once(quote)
                .ok_or(t!("a quotation mark is not closed"))?;
            self.rest = rest;
            return Ok(Expression::Text(text.into()));
        }
        if !self
            .rest
            .starts_with(|character: char| character.is_ascii_digit())
        {
            return self.call(depth).map(Expression::Call);
        }
        let end = self
            .rest
            .find(|character: char| !character.is_ascii_digit() && character != '.');
        let (digits, rest) = self.rest.split_at(end.unwrap_or(self.rest.len()));
        let number = digits.parse().map_err(|_| self.unexpected())?;
        self.rest = rest;
        Ok(Expression::Number(number))
    }

    fn call(&mut self, depth: usize) -> Result<Call, String> {
        let name = self.name();
        if name.is_empty() {
            return Err(self.unexpected());
        }
        self.rest = &self.rest[name.len()..];
        let mut arguments = Vec::new();
        if self.eat("(") && !self.eat(")") {
            arguments.push(self.expression(0, depth)?);
            while self.eat(",") {
                arguments.push(self.expression(0, depth)?);
            }
            self.expect(")")?;
        }
        let name = name.into();
        Ok(Call { name, arguments })
    }

    /// Returns the next name without consuming it, or an empty text if no name comes next. A name
    /// may contain hyphens, but cannot end with one.
    fn name(&mut self) -> &'a str {
        self.rest = self.rest.trim_start();
        if !self
            .rest
            .starts_with(|character: char| character.is_alphabetic() || character == '_')
        {
            return "";
        }
        let end = self.rest.find(|character: char| {
            !character.is_alphanumeric() && !matches!(character, '_' | '-')
        });
        self.rest[..end.unwrap_or(self.rest.len())].trim_end_matches('-')
    }

    /// Skips `token` if it comes next, and returns whether it did. A keyword only matches a whole
    /// name.
    fn eat(&mut self, token: &str) -> bool {
        let name = self.name();
        let rest = self
            .rest
            .strip_prefix(token)
            .filter(|_| name.is_empty() || name == token);
        self.rest = rest.unwrap_or(self.rest);
        rest.is_some()
    }

    fn expect(&mut self, token: &str) -> Result<(), String> {
        if self.eat(token) {
            Ok(())
        } else {
            Err(self.unexpected())
        }
    }

    fn unexpected(&self) -> String {
        match self.rest.trim() {
            "" => t!("the query ends too early").into(),
            rest => t!("{rest} is not expected here", rest = quoted(&clipped(rest))),
        }
    }
}
