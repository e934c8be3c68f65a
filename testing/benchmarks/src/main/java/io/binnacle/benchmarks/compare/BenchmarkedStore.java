package io.binnacle.benchmarks.compare;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/// The members of one store, each with clients in its process. Used by one thread.
final class BenchmarkedStore implements AutoCloseable {
  private final String name;
  private final List<MemberProcess> members;
  private final boolean leaderOnly;

  /// @param members the members, which are ready
  /// @param leaderOnly whether all clients use the leader; otherwise they are spread evenly over
  ///   the members
  BenchmarkedStore(String name, List<MemberProcess> members, boolean leaderOnly) {
    this.name = name;
    this.members = List.copyOf(members);
    this.leaderOnly = leaderOnly;
  }

  String name() {
    return name;
  }

  Measurement measure(String operation, int clients, long millis) throws IOException {
    List<MemberProcess> used = new ArrayList<>();
    List<MemberProcess> candidates = candidates();
    for (int i = 0; i < candidates.size(); i++) {
      // The first members have one client more if the clients cannot be divided evenly.
      int clientsOfMember = (clients + candidates.size() - 1 - i) / candidates.size();
      if (clientsOfMember > 0) {
        candidates.get(i).send(operation + " " + clientsOfMember + " " + millis);
        used.add(candidates.get(i));
      }
    }
    List<Measurement> parts = new ArrayList<>();
    for (MemberProcess member : used) {
      parts.add(Measurement.parse(member.receive()));
    }
    return Measurement.combine(parts);
  }

  /// Returns the members whose clients are used, followers first, so that a single client is not at
  /// the leader by chance.
  private List<MemberProcess> candidates() throws IOException {
    if (members.size() == 1) {
      return members;
    }
    List<MemberProcess> leaders = new ArrayList<>();
    List<MemberProcess> followers = new ArrayList<>();
    for (MemberProcess member : members) {
      (Boolean.parseBoolean(member.ask("leads")) ? leaders : followers).add(member);
    }
    if (leaders.size() != 1) {
      throw new IOException(name + " has " + leaders.size() + " leaders");
    }
    if (leaderOnly) {
      return leaders;
    }
    followers.addAll(leaders);
    return followers;
  }

  @Override
  public void close() throws IOException {
    for (MemberProcess member : members) {
      member.close();
    }
  }
}
