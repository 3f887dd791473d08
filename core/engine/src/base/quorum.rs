//! Computes the sizes of Byzantine, majority and read/write quorums. No other module computes them.
//!
//! A cluster of n replicas tolerates f Byzantine faults if n is at least 3f + 1 (Castro & Liskov,
//! OSDI 1999, section 3). Any two quorums must intersect in f + 1 replicas, so that they share a
//! correct replica. The quorum size is therefore Q = ceil((n + f + 1) / 2). This equals the
//! familiar 2f + 1 only if n = 3f + 1, and the simulator also runs the cluster sizes in between.

/// Read and write quorum sizes for a replicated value.
///
/// A read is guaranteed to see the last write if the two quorums intersect: r + w > n (Gifford,
/// *Weighted voting for replicated data*, SOSP 1979).
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ReadWrite {
    /// The number of replicas.
    pub n: u32,
    /// The read quorum: how many replicas must respond to a read.
    pub read: u32,
    /// The write quorum: how many replicas must acknowledge a write.
    pub write: u32,
}

impl ReadWrite {
    /// Returns quorums of `read` and `write` among `n` replicas, each clamped to `1..=n`.
    #[must_use]
    pub fn of(n: u32, read: u32, write: u32) -> Self {
        Self {
            n,
            read: read.clamp(1, n),
            write: write.clamp(1, n),
        }
    }

    /// Returns whether every read quorum intersects every write quorum.
    #[must_use]
    pub const fn reads_see_writes(self) -> bool {
        self.read + self.write > self.n
    }
}

/// The quorum configuration of a cluster.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Quorums {
    /// The number of replicas.
    pub n: u32,
    /// How many faulty replicas the cluster tolerates by design.
    pub f: u32,
    /// How many matching votes a decision needs.
    pub quorum: u32,
}

impl Quorums {
    /// Returns the Byzantine quorums for `n` replicas. The quorum is at least 1.
    #[must_use]
    pub const fn byzantine(n: u32) -> Self {
        let f = n.saturating_sub(1) / 3;
        Self {
            n,
            f,
            quorum: (n + f + 2) / 2,
        }
    }

    /// Returns quorums of more than two thirds: floor(2n / 3) + 1, which equals n - f. If 3 divides
    /// `n`, this is one vote more than [`Self::byzantine`] needs.
    #[must_use]
    pub const fn supermajority(n: u32) -> Self {
        Self::byzantine(n).overridden(Some(2 * n / 3 + 1))
    }

    /// Returns the majority quorums for `n` nodes that fail only by crashing. The quorum is at
    /// least 1.
    ///
    /// Up to f = ceil(n / 2) - 1 nodes may be down (Lamport, *The part-time parliament*, TOCS 1998;
    /// Ongaro & Ousterhout, USENIX ATC 2014, section 5.1).
    #[must_use]
    pub const fn majority(n: u32) -> Self {
        Self {
            n,
            f: n.saturating_sub(1) / 2,
            quorum: n / 2 + 1,
        }
    }

    /// Returns a quorum of all `n` nodes, for systems that do not vote.
    #[must_use]
    pub const fn unanimous(n: u32) -> Self {
        Self { n, f: 0, quorum: n }
    }

    /// Returns the same cluster with its quorum size replaced by `quorum`, if one is given. The new
    /// size need not be safe.
    #[must_use]
    pub const fn overridden(self, quorum: Option<u32>) -> Self {
        match quorum {
            Some(quorum) => Self { quorum, ..self },
            None => self,
        }
    }

    /// Returns the size of a weak certificate, f + 1. Such a set includes a correct replica if at
    /// most f replicas are faulty.
    #[must_use]
    pub const fn weak(self) -> u32 {
        self.f + 1
    }

    /// Returns how many PREPAREs from backups must match a PRE-PREPARE in pBFT, which is Q - 1
    /// (Castro & Liskov, section 4.2).
    #[must_use]
    pub const fn prepares(self) -> u32 {
        self.quorum.saturating_sub(1)
    }

    /// Returns the smallest number of replicas that two quorums share. Zero or less means that two
    /// quorums may be disjoint.
    #[must_use]
    pub const fn overlap(self) -> i64 {
        2 * self.quorum as i64 - self.n as i64
    }

    /// Returns whether agreement is guaranteed with `faulty` Byzantine replicas.
    ///
    /// For this, two quorums must share more replicas than are Byzantine.
    #[must_use]
    pub const fn safe_with(self, faulty: u32) -> bool {
        self.overlap() > faulty as i64
    }

    /// Returns whether every quorum includes f + 1 correct replicas when `faulty` replicas are
    /// Byzantine.
    #[must_use]
    pub const fn has_correct_weak_quorum_with(self, faulty: u32) -> bool {
        self.quorum as i64 - faulty as i64 >= self.weak() as i64
    }

    /// Returns whether `responsive` correct replicas can form a quorum on their own.
    #[must_use]
    pub const fn live_with(self, responsive: u32) -> bool {
        responsive >= self.quorum
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn quorums_of_small_clusters() {
        let table = [
            (1, 0, 1),
            (2, 0, 2),
            (3, 0, 2),
            (4, 1, 3),
            (5, 1, 4),
            (6, 1, 4),
            (7, 2, 5),
            (10, 3, 7),
            (31, 10, 21),
            (100, 33, 67),
        ];
        for (n, f, quorum) in table {
            assert_eq!(Quorums::byzantine(n), Quorums { n, f, quorum });
        }
    }

    #[test]
    fn a_supermajority_is_all_but_f_and_just_over_two_thirds() {
        for n in 1..300 {
            let Quorums { f, quorum, .. } = Quorums::supermajority(n);
            assert_eq!(quorum, n - f);
            assert!(3 * quorum > 2 * n && 3 * (quorum - 1) <= 2 * n, "n = {n}");
        }
    }

    #[test]
    fn two_majorities_share_a_node_and_the_rest_may_stop() {
        for (n, f, quorum) in [
            (1, 0, 1),
            (2, 0, 2),
            (3, 1, 2),
            (4, 1, 3),
            (5, 2, 3),
            (7, 3, 4),
        ] {
            assert_eq!(Quorums::majority(n), Quorums { n, f, quorum });
        }
        for n in 1..200 {
            let q = Quorums::majority(n);
            assert!(q.overlap() > 0 && q.live_with(n - q.f), "n = {n}");
            assert!(!q.live_with(n - q.f - 1), "n = {n}");
        }
    }

    #[test]
    fn reads_see_writes_if_quorums_intersect() {
        assert!(ReadWrite::of(3, 2, 2).reads_see_writes());
        assert!(ReadWrite::of(3, 1, 3).reads_see_writes());
        assert!(!ReadWrite::of(3, 1, 2).reads_see_writes());
        assert_eq!(
            ReadWrite::of(3, 9, 0),
            ReadWrite {
                n: 3,
                read: 3,
                write: 1
            }
        );
    }

    #[test]
    fn two_quorums_share_an_honest_replica_and_the_honest_can_form_one() {
        for n in 1..2000 {
            let q = Quorums::byzantine(n);
            assert!(q.safe_with(q.f), "n = {n}");
            assert!(q.live_with(n - q.f), "n = {n}");
            assert!(q.overridden(Some(q.quorum - 1)).overlap() <= i64::from(q.f));
        }
    }

    #[test]
    fn a_cluster_can_decide_while_a_quorum_responds() {
        for n in 1..100 {
            let q = Quorums::byzantine(n);
            assert!(q.live_with(q.quorum), "n = {n}");
            assert!(!q.live_with(q.quorum - 1), "n = {n}");
        }
    }

    #[test]
    fn quorum_has_f_plus_1_correct_replicas_with_f_byzantine() {
        let seven = Quorums::byzantine(7);
        assert!(seven.has_correct_weak_quorum_with(0) && seven.has_correct_weak_quorum_with(2));
        assert!(!seven.has_correct_weak_quorum_with(3) && !seven.has_correct_weak_quorum_with(7));
    }

    #[test]
    fn misconfigured_quorums_are_not_safe() {
        assert!(!Quorums::byzantine(5).overridden(Some(3)).safe_with(1));
        assert!(!Quorums::byzantine(6).overridden(Some(3)).safe_with(0));
        assert!(!Quorums::byzantine(3).safe_with(1));
        assert!(!Quorums::byzantine(4).safe_with(2));
    }
}
