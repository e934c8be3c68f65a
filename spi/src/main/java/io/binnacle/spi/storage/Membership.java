package io.binnacle.spi.storage;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The members of a replicated store. Thread-safe; any member accepts changes of the membership and
/// forwards them to the leader, which makes one change at a time.
///
/// A node that joined is made a voter once it has caught up:
///
/// ```java
/// for (Member member : membership.members()) {
///   if (member.role() == Member.Role.LEARNER && member.lag() == 0) {
///     membership.promote(member.id());
///   }
/// }
/// ```
public interface Membership {
  /// How long a member must have been silent before a server of its name at another address takes
  /// its place without being asked to. A restart takes less.
  ///
  /// @since 1.7
  Duration REPLACEMENT_DELAY = Duration.ofMinutes(5);

  /// Returns the permanent id of the cluster, which distinguishes it from every other one. A node
  /// needs it to join.
  String cluster();

  /// Returns the voters and the learners.
  List<Member> members() throws StorageException;

  /// Returns the servers whose join, promotion or removal is in progress or was interrupted, with
  /// the role `LEARNER`. They are not among the [#members], but [#promote] and [#remove] accept
  /// them.
  ///
  /// @since 1.5
  List<Member> joining() throws StorageException;

  /// Returns why members cannot take part in the cluster, as far as they have reported it. Needs no
  /// quorum, and does not block.
  ///
  /// @return the problems by the members' ids. Each message names its member
  /// @since 1.6
  Map<String, StorageProblem> memberProblems();

  /// Makes a voter of a learner that has caught up; does nothing to a voter.
  ///
  /// @throws StorageException `MEMBER` when there is no such member, it has not caught up, or a
  ///   voter is down
  void promote(String id) throws StorageException;

  /// Removes a member permanently: it stops, and cannot rejoin with its old directory.
  ///
  /// @throws StorageException `MEMBER` when there is no such member, it is the last voter, or the
  ///   removal would cost the quorum
  void remove(String id) throws StorageException;

  /// Transfers leadership to a voter. Returns when this voter is the leader.
  void moveLeadership(String id) throws StorageException;

  /// The id of this process's own member.
  String self();

  /// The leader's id, as far as this member knows.
  Optional<String> leader();

  /// Sets what this member answers when others ask for its release. Called before the store starts.
  ///
  /// @since 1.2
  void setRelease(Release release);

  /// Asks all members for their releases, and waits about a second at most. Needs no quorum.
  ///
  /// @return the releases by the members' ids, empty for a member that did not answer. No entry at
  ///   all if the store cannot tell; servers then use new features without asking
  /// @since 1.2
  Map<String, Optional<Release>> releases();
}
