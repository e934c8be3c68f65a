package io.binnacle.cluster.join;

import io.binnacle.spi.storage.Member;
import io.binnacle.spi.storage.Membership;
import io.binnacle.spi.storage.Release;
import io.binnacle.spi.storage.StorageProblem;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// A cluster of one member.
final class FakeMembership implements Membership {
  List<Member> members = List.of(new Member("a", "127.0.0.1:2380", Member.Role.LEADER, 1, 0));
  Optional<String> leader = Optional.of("a");

  @Override
  public String cluster() {
    return "the-cluster";
  }

  @Override
  public List<Member> members() {
    return members;
  }

  @Override
  public void promote(String id) {
    throw new UnsupportedOperationException();
  }

  @Override
  public void remove(String id) {
    throw new UnsupportedOperationException();
  }

  @Override
  public void moveLeadership(String id) {
    throw new UnsupportedOperationException();
  }

  @Override
  public String self() {
    return "a";
  }

  @Override
  public Optional<String> leader() {
    return leader;
  }

  @Override
  public List<Member> joining() {
    return List.of();
  }

  @Override
  public Map<String, StorageProblem> memberProblems() {
    return Map.of();
  }

  @Override
  public void setRelease(Release release) {}

  @Override
  public Map<String, Optional<Release>> releases() {
    return Map.of();
  }
}
