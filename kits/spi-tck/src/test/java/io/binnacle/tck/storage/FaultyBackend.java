package io.binnacle.tck.storage;

import io.binnacle.spi.storage.Capability;
import io.binnacle.spi.storage.Entry;
import io.binnacle.spi.storage.Leases;
import io.binnacle.spi.storage.Maintenance;
import io.binnacle.spi.storage.Store;
import java.util.Set;
import java.util.function.UnaryOperator;

/// The reference store behind a faulty front; durable, as far as its fixture lets it survive.
final class FaultyBackend extends ForwardingBackend {
  private final ReferenceStore sound;
  private final Store store;
  private final Leases leases;
  private final Maintenance maintenance;

  FaultyBackend(
      ReferenceStore sound,
      UnaryOperator<Store> fault,
      UnaryOperator<Leases> leaseFault,
      UnaryOperator<Entry> restoreFault) {
    super(sound);
    this.sound = sound;
    this.maintenance = new FaultyMaintenance(sound, restoreFault);
    this.store = fault.apply(sound);
    this.leases = leaseFault.apply(sound.leases());
  }

  ReferenceStore sound() {
    return sound;
  }

  @Override
  public Store store() {
    return store;
  }

  @Override
  public Leases leases() {
    return leases;
  }

  @Override
  public Maintenance maintenance() {
    return maintenance;
  }

  @Override
  public Set<Capability> capabilities() {
    return Set.of(Capability.DURABLE);
  }
}
