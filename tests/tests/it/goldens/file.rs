//! Compares a text with its file in `tests/goldens`.

use std::fs;
use std::path::Path;

/// Describes how a text differs from its golden file, if it does. With `UPDATE_GOLDENS` set, writes
/// the text to that file instead.
pub(crate) fn difference(name: &str, actual: &str) -> Option<String> {
    let mut folders = Path::new(env!("CARGO_MANIFEST_DIR"))
        .ancestors()
        .map(|ancestor| ancestor.join("tests/goldens"));
    let path = folders
        .find(|folder| folder.is_dir())
        .expect("a checkout")
        .join(format!("{name}.txt"));
    if std::env::var_os("UPDATE_GOLDENS").is_some() {
        fs::write(&path, actual).expect("the folder is there");
    }
    let golden = fs::read_to_string(&path).unwrap_or_default();
    (actual != golden).then(|| {
        let lines = diff(&golden, actual).join("\n");
        format!("tests/goldens/{name}.txt differs; UPDATE_GOLDENS=1 rewrites it:\n{lines}\n")
    })
}

/// Returns the removed and the added lines, below the `#` heading that they belong to.
fn diff(old: &str, new: &str) -> Vec<String> {
    let [old, new] = [old, new].map(|text| Vec::from_iter(text.split('\n')));
    let mut old = &old[..];
    let mut new = &new[..];
    let mut lines = Vec::new();
    let mut heading = None;
    loop {
        // Find the nearest pair of equal lines.
        let mut pairs = (0..old.len() + new.len())
            .flat_map(|sum| (0..=sum).map(move |skipped| (skipped, sum - skipped)));
        let common = pairs.find(|&(i, j)| i < old.len() && old.get(i) == new.get(j));
        let (removed, added) = common.unwrap_or((old.len(), new.len()));
        lines.extend(heading.take_if(|_| removed + added > 0));
        lines.extend(old[..removed].iter().map(|line| format!("-{line}")));
        lines.extend(new[..added].iter().map(|line| format!("+{line}")));
        match old.get(removed) {
            None => return lines,
            Some(line) if line.starts_with('#') => heading = Some(format!(" {line}")),
            Some(_) => {}
        }
        (old, new) = (&old[removed + 1..], &new[added + 1..]);
    }
}

#[test]
fn a_diff_has_only_the_changed_lines_and_their_headings() {
    let lines = diff("# a\n1\n# b\n2\n3\n4", "# a\n1\n# b\n5\n3\n4\n6");
    assert_eq!(lines, [" # b", "-2", "+5", "+6"]);
}
