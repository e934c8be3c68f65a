package io.binnacle.tck.storage;

import io.binnacle.spi.SpiException;
import io.binnacle.spi.storage.Entry;
import io.binnacle.spi.storage.Leases;
import io.binnacle.spi.storage.StorageBackend;
import io.binnacle.spi.storage.Store;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongSupplier;
import java.util.function.UnaryOperator;

/// Reference stores with one fault, whose contents survive a crash but for the last `forgotten`
/// revisions.
final class FaultyFixture implements StorageFixture {
  private final List<FaultyBackend> stores = new ArrayList<>();
  private UnaryOperator<Store> fault = UnaryOperator.identity();
  private UnaryOperator<Leases> leaseFault = UnaryOperator.identity();
  private LongSupplier clock = System::nanoTime;
  private UnaryOperator<Entry> restoreFault = UnaryOperator.identity();
  private int forgotten;

  FaultyFixture store(UnaryOperator<Store> wrong) {
    fault = wrong;
    return this;
  }

  FaultyFixture leases(UnaryOperator<Leases> wrong) {
    leaseFault = wrong;
    return this;
  }

  FaultyFixture restoring(UnaryOperator<Entry> wrong) {
    restoreFault = wrong;
    return this;
  }

  FaultyFixture clock(LongSupplier wrong) {
    clock = wrong;
    return this;
  }

  FaultyFixture forgetting(int revisions) {
    forgotten = revisions;
    return this;
  }

  @Override
  public StorageBackend open() throws SpiException {
    return started(new ReferenceStore(clock, Duration.ZERO));
  }

  @Override
  public void crash() {
    stores.getLast().close();
  }

  @Override
  public StorageBackend reopen() throws SpiException {
    return started(stores.getLast().sound().successor(clock, forgotten));
  }

  @Override
  public StorageBackend blank() {
    return add(new ReferenceStore(clock, Duration.ZERO));
  }

  @Override
  public void close() {
    stores.forEach(StorageBackend::close);
  }

  private StorageBackend started(ReferenceStore sound) throws SpiException {
    FaultyBackend store = add(sound);
    store.start();
    return store;
  }

  private FaultyBackend add(ReferenceStore sound) {
    FaultyBackend store = new FaultyBackend(sound, fault, leaseFault, restoreFault);
    stores.add(store);
    return store;
  }
}
