//! Lists of words that are recognised in the headings and formulas of lessons.
//!
//! The words are only matched and never shown, so they are not translated. Several lists include
//! German and Spanish words instead.

/// Usual titles of the heading that begins an explanation.
pub(super) const EXPLANATIONS: [&str; 10] = [
    "explanation",
    "model answer",
    "answer",
    "solution",
    "erklärung",
    "musterlösung",
    "lösung",
    "explicación",
    "respuesta modelo",
    "solución",
];

/// The first words of titles that announce solutions.
pub(super) const SOLUTIONS: [&str; 12] = [
    "solution",
    "solutions",
    "answers",
    "lösung",
    "lösungen",
    "musterlösung",
    "musterlösungen",
    "antworten",
    "solución",
    "soluciones",
    "solucionario",
    "respuestas",
];

/// Whole titles that announce solutions, although their first word may begin other titles too.
pub(super) const ANSWERS: [&str; 8] = [
    "answer",
    "model answer",
    "model answers",
    "model solution",
    "sample solution",
    "antwort",
    "respuesta",
    "respuesta modelo",
];

/// The headings of the built-in lessons that begin no step. The parser knows them only in English.
pub(super) const SECTIONS: [&str; 2] = ["key points", "for instructors"];

/// Headings that mark part of a question, which must be visible before the student answers.
pub(super) const QUESTIONS: [&str; 6] = [
    "question",
    "task",
    "exercise",
    "background",
    "frage",
    "pregunta",
];

/// Parts of titles that address instructors.
pub(super) const PRIVATE: [&str; 13] = [
    "instructor",
    "teacher",
    "lecturer",
    "tutors",
    "teaching note",
    "speaker note",
    "answer key",
    "marking scheme",
    "lehrende",
    "lehrkr",
    "dozent",
    "docente",
    "profesor",
];

/// Titles of steps that need no run, unless they have a task or a placeholder.
pub(super) const READING_LISTS: [&str; 3] = ["further reading", "references", "bibliography"];

/// The `MathML` elements that a typeset formula may contain, separated by spaces.
pub(super) const ELEMENTS: &str = "math mrow mi mn mo mtext mspace mfrac msqrt mroot msub msup msubsup \
    munder mover munderover mtable mtr mtd";

/// The `MathML` attributes that a typeset formula may have. `style` is left out, so that a formula
/// keeps the theme's colours and cannot cover other text.
pub(super) const ATTRIBUTES: &str = "display displaystyle scriptlevel class mathvariant stretchy symmetric \
    largeop movablelimits minsize maxsize linethickness accent accentunder width height depth";

/// The LaTeX commands that are rejected. Macros would evade the limits, and `\char` panics before a
/// character outside ASCII. Browsers would not draw the line of `\cancel`.
pub(super) const REFUSED: &str =
    "cancel char def let futurelet newcommand renewcommand providecommand";
