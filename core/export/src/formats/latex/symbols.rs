//! Lists the non-ASCII characters that LaTeX can typeset without a package, with the commands that
//! produce them.

/// Mathematical symbols, each followed by the name of its command.
const MATH: &str = "αalpha βbeta γgamma δdelta εvarepsilon ϵepsilon ζzeta ηeta θtheta ϑvartheta \
    ιiota κkappa λlambda μmu µmu νnu ξxi πpi ρrho σsigma ςvarsigma τtau υupsilon φvarphi ϕphi χchi \
    ψpsi ωomega ΓGamma ΔDelta ∆Delta ΘTheta ΛLambda ΞXi ΠPi ΣSigma ΥUpsilon ΦPhi ΨPsi ΩOmega \
    ≤leq ≥geq ≠neq ≈approx ≡equiv ∼sim ≪ll ≫gg ≺prec ≻succ ⪯preceq ⪰succeq ∥parallel ∣mid \
    →rightarrow ←leftarrow ↔leftrightarrow ↑uparrow ↓downarrow ↦mapsto ⇒Rightarrow ⇐Leftarrow \
    ⇔Leftrightarrow ↗nearrow ↘searrow ↩hookleftarrow ↪hookrightarrow ⇌rightleftharpoons \
    ∈in ∉notin ∋ni ⊂subset ⊃supset ⊆subseteq ⊇supseteq ⊑sqsubseteq ∪cup ∩cap ⊔sqcup ⊓sqcap \
    ∅emptyset ∖setminus ∀forall ∃exists ¬neg ∧wedge ∨vee ⊥bot ⊤top ⊢vdash ⊨models ∞infty \
    ±pm ∓mp ×times ✗times ✕times ÷div ·cdot ⋅cdot ∘circ ∗ast ⊕oplus ⊗otimes √surd ✓surd ∑sum ∏prod \
    ∂partial ∇nabla ℓell ⟨langle ⟩rangle ⌈lceil ⌉rceil ⌊lfloor ⌋rfloor ⋯cdots ◇diamond ◊diamond \
    △triangle ★star •bullet ●bullet ○circ";

/// Other names of some of those commands.
const ALIASES: [(&str, &str); 8] = [
    ("le", "leq"),
    ("ge", "geq"),
    ("ne", "neq"),
    ("to", "rightarrow"),
    ("gets", "leftarrow"),
    ("land", "wedge"),
    ("lor", "vee"),
    ("lnot", "neg"),
];

/// Subscripts and superscripts, and the characters that they are small forms of.
const SCRIPTS: [(&str, &str, &str); 2] = [
    (
        "textsubscript",
        "₀₁₂₃₄₅₆₇₈₉₊₋₌₍₎ₐₑₕᵢⱼₖₗₘₙₒₚᵣₛₜᵤᵥₓ",
        "0123456789+-=()aehijklmnoprstuvx",
    ),
    (
        "textsuperscript",
        "⁰¹²³⁴⁵⁶⁷⁸⁹⁺⁻⁼⁽⁾ⁱᵏⁿ",
        "0123456789+-=()ikn",
    ),
];

/// Letters and signs that only the font encoding T1 has, each followed by the name of its command.
const T1: &str = "ðdh ÐDH þth ÞTH đdj ĐDJ ŋng ŊNG «guillemotleft »guillemotright ‹guilsinglleft \
    ›guilsinglright „quotedblbase ‚quotesinglbase";
/// The letters with an ogonek, and their bases.
const OGONEK: (&str, &str) = ("ąęįųĄĘĮŲ", "aeiuAEIU");
/// The Latin letters that pdflatex lacks altogether.
const LACKING: &str = "ĦħĸĿŀŉŦŧſ";

/// Splits a table such as `MATH` into pairs of a symbol and its command's name.
fn entries(table: &'static str) -> impl Iterator<Item = (char, &'static str)> {
    table.split(' ').filter_map(|entry| {
        let symbol = entry.chars().next()?;
        Some((symbol, &entry[symbol.len_utf8()..]))
    })
}

/// Finds `letter` in `forms`, and returns the character at the same position in `bases`.
fn base(letter: char, forms: &str, bases: &str) -> Option<char> {
    bases
        .chars()
        .nth(forms.chars().position(|sign| sign == letter)?)
}

/// Returns the name of the command for a symbol in a formula.
pub(super) fn in_math(symbol: char) -> Option<&'static str> {
    entries(MATH)
        .find(|entry| entry.0 == symbol)
        .map(|entry| entry.1)
}

/// Returns the usual name of a command that a user wrote, if it stands for a known symbol.
pub(super) fn command(name: &str) -> Option<&'static str> {
    let alias = ALIASES
        .iter()
        .find(|alias| alias.0 == name)
        .map(|alias| alias.1);
    alias.or_else(|| {
        entries(MATH)
            .map(|entry| entry.1)
            .find(|known| *known == name)
    })
}

/// Returns the LaTeX for a character in ordinary text, if it needs a command and one is known.
pub(super) fn in_text(letter: char) -> Option<String> {
    if letter.is_ascii() {
        return None;
    }
    for (command, forms, bases) in SCRIPTS {
        if let Some(base) = base(letter, forms, bases) {
            return Some(format!("\\{command}{{{base}}}"));
        }
    }
    if let Some((_, name)) = entries(T1).find(|entry| entry.0 == letter) {
        return Some(format!("\\UseTextSymbol{{T1}}{{\\{name}}}"));
    }
    if let Some(base) = base(letter, OGONEK.0, OGONEK.1) {
        return Some(format!("\\UseTextAccent{{T1}}{{\\k}}{{{base}}}"));
    }
    Some(match letter {
        '−' => "\\ensuremath{-}".into(),
        '′' => "\\ensuremath{'}".into(),
        _ => format!("\\ensuremath{{\\{}}}", in_math(letter)?),
    })
}

/// Returns whether pdflatex can typeset a character without a command.
pub(super) fn is_known(letter: char) -> bool {
    letter <= '\u{17f}' && !LACKING.contains(letter) || "‐‑–—‘’“”†‡…‰€™".contains(letter)
}
