package io.binnacle.cluster.rotation;

import io.binnacle.spi.storage.Capability;
import io.binnacle.spi.storage.Leadership;
import io.binnacle.spi.storage.Leases;
import io.binnacle.spi.storage.Maintenance;
import io.binnacle.spi.storage.Member;
import io.binnacle.spi.storage.Membership;
import io.binnacle.spi.storage.Release;
import io.binnacle.spi.storage.StorageBackend;
import io.binnacle.spi.storage.StorageHealth;
import io.binnacle.spi.storage.StorageProblem;
import io.binnacle.spi.storage.Store;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// One member's view of a store that all members share.
///
/// @param running whether each member runs, by its name; empty for a shared store, which has none
record FakeMember(String self, StorageBackend shared, Map<String, Boolean> running)
    implements StorageBackend, Membership {

  @Override
  public Store store() {
    return shared.store();
  }

  @Override
  public Leases leases() {
    return shared.leases();
  }

  @Override
  public Maintenance maintenance() {
    return shared.maintenance();
  }

  @Override
  public Optional<Membership> membership() {
    return running.isEmpty() ? Optional.empty() : Optional.of(this);
  }

  @Override
  public Optional<Leadership> leadership() {
    return Optional.of(new Leadership(cluster(), self, leader(), List.of(self)));
  }

  @Override
  public StorageHealth health() {
    return shared.health();
  }

  @Override
  public Set<Capability> capabilities() {
    return shared.capabilities();
  }

  @Override
  public String cluster() {
    return "cluster";
  }

  @Override
  public List<Member> members() {
    return running.entrySet().stream()
        .map(each -> new Member(each.getKey(), "", Member.Role.FOLLOWER, 0, 0, each.getValue()))
        .toList();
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
  public Optional<String> leader() {
    return Optional.empty();
  }

  @Override
  public void awaitProgress() {}

  @Override
  public void setStalled(boolean isStalled) {}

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
