//! Compares a name that a student typed with a name that an LMS lists, or writes into a path.
//!
//! The same name can be spelled very differently. Moodle removes `'`, ``
//! ` ``, `&` and a few other signs from a name, and turns `_` into a space. Canvas puts the surname
//! first, in lower case, and keeps only letters and digits.
//!
//! Both names are therefore reduced to lower-case words without accents. They match if the words of
//! one can be found in the other, in any order.

/// Apostrophes, and the signs that are typed for one. Unicode counts some of them as letters.
const APOSTROPHES: &str = "'`´‘’‛′＇ʹʻʼʽʾʿꞌ";

/// Latin letters, each with its accented forms.
const ACCENTED: [(&str, &str); 23] = [
    ("a", "àáâãäåāăąǎạảấầẩẫậắằẳẵặ"),
    ("ae", "æ"),
    ("c", "çćĉċč"),
    ("d", "ðďđ"),
    ("e", "èéêëēĕėęěəẹẻẽếềểễệ"),
    ("g", "ĝğġģ"),
    ("h", "ĥħḥ"),
    ("i", "ìíîïĩīĭįıǐỉị"),
    ("j", "ĵ"),
    ("k", "ķ"),
    ("l", "ĺļľŀł"),
    ("n", "ñńņňṅṇ"),
    ("o", "òóôõöøōŏőơǒọỏốồổỗộớờởỡợ"),
    ("oe", "œ"),
    ("r", "ŕŗřṛ"),
    ("s", "śŝşšșṣ"),
    ("ss", "ß"),
    ("t", "ţťŧțṭ"),
    ("th", "þ"),
    ("u", "ùúûüũūŭůűųưǔụủứừửữự"),
    ("w", "ŵ"),
    ("y", "ýÿŷỳỵỷỹ"),
    ("z", "źżž"),
];

/// Only this many characters of a name are compared.
const MAX_LENGTH: usize = 120;

/// Returns whether one name has all the words of the other, ignoring order, accents and
/// punctuation.
pub(super) fn agree(one: &str, other: &str) -> bool {
    compare(one, other, false)
}

/// Returns whether two names [`agree`], but also accepts a word that is cut short, such as an
/// initial or "Alex".
pub(super) fn resemble(one: &str, other: &str) -> bool {
    compare(one, other, false) || compare(one, other, true)
}

/// Returns whether both names are given, and do not [`agree`].
pub(super) fn differ(one: &str, other: &str) -> bool {
    let is_given = |name: &str| name.contains(char::is_alphanumeric);
    is_given(one) && is_given(other) && !agree(one, other)
}

/// Matches two names in both directions, and with both spellings of umlauts.
fn compare(one: &str, other: &str, may_be_short: bool) -> bool {
    [false, true].into_iter().any(|with_e| {
        let [one, other] = [one, other].map(|name| words(name, with_e));
        fit(&one, &other, may_be_short) || fit(&other, &one, may_be_short)
    })
}

/// Splits a name into lower-case words without accents or apostrophes. If `with_e` is set, ü
/// becomes ue instead of u.
fn words(name: &str, with_e: bool) -> Vec<String> {
    let mut plain = String::new();
    for sign in name.chars().take(MAX_LENGTH).flat_map(char::to_lowercase) {
        let is_accent = ('\u{300}'..='\u{36f}').contains(&sign);
        match ACCENTED.iter().find(|(_, forms)| forms.contains(sign)) {
            Some((letters, _)) => plain += letters,
            None if is_accent || APOSTROPHES.contains(sign) => {}
            None => plain.push(sign),
        }
        if with_e && "äöüø\u{308}".contains(sign) && plain.ends_with(['a', 'o', 'u']) {
            plain.push('e');
        }
    }
    let words = plain.split(|sign: char| !sign.is_alphanumeric());
    words
        .filter(|word| !word.is_empty())
        .map(Into::into)
        .collect()
}

/// Returns whether each of `words` has a place of its own in the `full` name, or some of them cover
/// that name completely.
///
/// A word may span several words of `full`. If `full` is a single word, it may be a whole name run
/// together. With `may_be_short`, a word need only match the start of a word.
fn fit(words: &[String], full: &[String], may_be_short: bool) -> bool {
    let text = full.concat();
    let mut edges = vec![0];
    for word in full {
        edges.push(edges[edges.len() - 1] + word.len());
    }
    let is_run_together = full.len() == 1 && words.len() > 1;
    let is_edge = |at: usize| is_run_together || edges.contains(&at);
    let mut longest_first: Vec<&String> = words.iter().collect();
    longest_first.sort_by_key(|word| std::cmp::Reverse(word.len()));
    let mut taken = vec![false; text.len()];
    let mut placed = 0;
    for word in longest_first {
        let is_place = |at: &usize| {
            text[*at..].starts_with(word.as_str())
                && is_edge(*at)
                && (may_be_short || is_edge(at + word.len()))
                && !taken[*at..at + word.len()].contains(&true)
        };
        if let Some(at) = text.char_indices().map(|(at, _)| at).find(is_place) {
            taken[at..at + word.len()].fill(true);
            placed += 1;
        }
    }
    placed > 0 && (placed == words.len() || !taken.contains(&false))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_name_agrees_with_what_each_lms_makes_of_it() {
        for apostrophe in APOSTROPHES.chars() {
            let typed = format!("Test O{apostrophe}Student");
            for listed in [
                "Test OStudent",
                "Test Middle OStudent",
                "Test O_Student",
                "O'Student, Test",
                "ostudenttest",
            ] {
                assert!(agree(&typed, listed), "{typed}, {listed}");
            }
        }
        for (typed, listed) in [
            ("Élève Müßig", "Mussig, Eleve"),
            ("Élève Müßig", "Eleve Muessig"),
            ("Eleve Muessig", "E\u{301}le\u{300}ve Mu\u{308}ßig"),
            ("Élève Müßig", "müßigélève"),
            ("Học Sinh Đức", "Duc Hoc Sinh"),
            ("Test-Name de la Student", "delastudenttestname"),
            ("Testname Student", "Test-Name Student, Jr."),
            ("Test M. Student", "studenttest"),
            ("学 生", "生学"),
        ] {
            assert!(agree(typed, listed), "{typed}, {listed}");
            assert!(agree(listed, typed), "{listed}, {typed}");
        }
    }

    #[test]
    fn other_names_do_not() {
        for (one, other) in [
            ("Student A", "Student B"),
            ("Student E", "studentb"),
            ("Student S", "Student B"),
            ("Den", "Student"),
            ("学生", "老师"),
            ("Student", "'"),
        ] {
            assert!(!resemble(one, other), "{one}, {other}");
        }
        assert!(resemble("T. Stud", "Test Student") && differ("T. Stud", "Test Student"));
        assert!(!differ("", "Student"));
    }
}
