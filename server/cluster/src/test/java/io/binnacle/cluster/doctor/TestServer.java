package io.binnacle.cluster.doctor;

import io.binnacle.spi.storage.Capability;
import io.binnacle.spi.storage.Leadership;
import io.binnacle.spi.storage.Leases;
import io.binnacle.spi.storage.Maintenance;
import io.binnacle.spi.storage.Membership;
import io.binnacle.spi.storage.StorageBackend;
import io.binnacle.spi.storage.StorageHealth;
import io.binnacle.spi.storage.StorageProblem;
import io.binnacle.spi.storage.Store;
import io.binnacle.tls.HandClock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;

/// One server's view of a store that all servers share, and its part in the checks.
final class TestServer implements StorageBackend, LocalServer {
  final Reporter reporter;
  final Doctor doctor;
  final DoctorMonitor monitor;
  final AtomicLong nanos = new AtomicLong();
  volatile SharedSettings settings = new SharedSettings(Map.of(), "key", Map.of());
  volatile List<Finding> findings = List.of();
  volatile List<StorageProblem> problems = List.of();

  private final HandClock clock = new HandClock(Instant.parse("2026-05-01T00:00:00Z"));
  private final String name;
  private final StorageBackend shared;
  private final List<String> servers;

  /// @param servers the running servers, the leader first
  /// @param timeout how long a survey waits
  TestServer(
      String name,
      StorageBackend shared,
      List<String> servers,
      Duration timeout,
      boolean reportsUnasked) {
    this.name = name;
    this.shared = shared;
    this.servers = servers;
    Survey survey = new Survey(this, name, clock, timeout);
    reporter = new Reporter(this, name, this, clock);
    doctor = new Doctor(this, name, this, survey);
    monitor = new DoctorMonitor(this, doctor, reporter, survey, reportsUnasked, clock, nanos::get);
  }

  void moveClock(Duration by) {
    clock.set(clock.instant().plus(by));
  }

  @Override
  public SharedSettings settings() {
    return settings;
  }

  @Override
  public List<Finding> findings() {
    return findings;
  }

  @Override
  public List<Finding> objectFindings() {
    return List.of();
  }

  @Override
  public Optional<Leadership> leadership() {
    return Optional.of(new Leadership("cluster", name, Optional.of(servers.getFirst()), servers));
  }

  @Override
  public Optional<Membership> membership() {
    return Optional.empty();
  }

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
  public StorageHealth health() {
    return shared.health();
  }

  @Override
  public Set<Capability> capabilities() {
    return shared.capabilities();
  }

  @Override
  public List<StorageProblem> problems() {
    return problems;
  }

  @Override
  public void awaitProgress() {}

  @Override
  public void setStalled(boolean isStalled) {}
}
