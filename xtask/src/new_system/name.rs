//! Validates the name of a new system.
//!
//! The name is also used for a folder, a module, a test program and a part of the page, so it must
//! be free in all these places.

use crate::{steps, subjects};
use anyhow::{Result, bail, ensure};
use std::fmt;
use xshell::Shell;

const MAX_LENGTH: usize = 20;

/// Names that are taken by Rust itself, by test programs, and by the page's parts and catalogues.
const RESERVED: &str = "alloc gen std test \
    budget cli hosts it \
    auditor chapters fetch player reading repairing";

/// The name of a system, which is a single word in lower case.
pub(super) struct Name(pub(super) String);

impl Name {
    /// Checks that a new system can have this name.
    pub(super) fn available(shell: &Shell, text: &str) -> Result<Self> {
        let is_word = text.starts_with(|letter: char| letter.is_ascii_lowercase())
            && text.len() <= MAX_LENGTH
            && (text.chars()).all(|letter| letter.is_ascii_lowercase() || letter.is_ascii_digit());
        ensure!(
            is_word,
            "{text:?} cannot name a system: use at most {MAX_LENGTH} letters a to z and digits, \
             beginning with a letter"
        );
        let name = Self(text.into());
        if let Some(owner) = name.owner(shell)? {
            bail!("{text:?} cannot name a system: it is {owner}");
        }
        Ok(name)
    }

    /// Describes what already uses this name, or returns `None` if the name is free.
    fn owner(&self, shell: &Shell) -> Result<Option<String>> {
        let name = self.0.as_str();
        if shell.path_exists(self.folder()) {
            return Ok(Some(format!("taken by {}/", self.folder())));
        }
        for system in subjects::systems() {
            let root = shell.read_file(format!("core/systems/{system}/src/lib.rs"))?;
            if aliases(&root).any(|alias| alias == name) {
                return Ok(Some(format!("another name of the system {system}")));
            }
        }
        let package = format!("name = \"{}\"", self.package());
        let registry = shell.read_file(super::registration::REGISTRY)?;
        let owner = if syn::parse_str::<syn::Ident>(name).is_err() {
            "a keyword of Rust"
        } else if shell.read_file("Cargo.lock")?.contains(&package) {
            "taken by a package of the workspace"
        } else if steps::names().iter().any(|check| check == name) {
            "taken by a check of `cargo xtask test`"
        } else if identifiers(&registry).any(|word| word == name) {
            "taken by an item of `quorumscope_systems`"
        } else if RESERVED.split(' ').any(|word| word == name) {
            "reserved"
        } else {
            return Ok(None);
        };
        Ok(Some(owner.into()))
    }

    pub(super) fn folder(&self) -> String {
        format!("core/systems/{self}")
    }

    pub(super) fn package(&self) -> String {
        format!("quorumscope-{self}")
    }

    /// Returns the name with its first letter capitalised.
    pub(super) fn title(&self) -> String {
        let (first, rest) = self.0.split_at(1);
        first.to_uppercase() + rest
    }
}

impl fmt::Display for Name {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.write_str(&self.0)
    }
}

/// Returns the words in the `aliases` of a system's `SYSTEM`, which links accept for that system.
fn aliases(source: &str) -> impl Iterator<Item = &str> {
    let list = source.split("aliases: ").skip(1);
    list.filter_map(|rest| rest.split(']').next())
        .flat_map(|list| list.split(['"', ' ']))
}

/// Returns the identifiers in `source`, outside of comments.
fn identifiers(source: &str) -> impl Iterator<Item = &str> {
    let code = source.lines().filter_map(|line| line.split("//").next());
    code.flat_map(|line| line.split(|sign: char| !sign.is_alphanumeric() && sign != '_'))
}

#[cfg(test)]
mod tests {
    use super::*;
    use xtask::project;

    #[test]
    fn a_bad_name_is_refused_with_its_reason() {
        let shell = project::shell().unwrap();
        for (name, reason) in [
            ("", "letters a to z"),
            ("Zab", "letters a to z"),
            ("2pl", "letters a to z"),
            ("two-phase", "letters a to z"),
            ("../zab", "letters a to z"),
            ("zäb", "letters a to z"),
            ("viewstampedreplication", "at most 20"),
            ("raft", "core/systems/raft/"),
            ("all", "core/systems/all/"),
            ("bully", "the system election"),
            ("cdn", "the system cache"),
            ("loop", "a keyword"),
            ("echo", "a package"),
            ("share", "cargo xtask test"),
            ("presets", "quorumscope_systems"),
            ("std", "reserved"),
            ("it", "reserved"),
        ] {
            let error = Name::available(&shell, name).err().expect(name);
            assert!(error.to_string().contains(reason), "{error}");
        }
        assert_eq!(Name::available(&shell, "free2").unwrap().title(), "Free2");
    }
}
