package io.binnacle.backend.etcd;

import io.binnacle.backend.etcd.client.EtcdClient;
import io.binnacle.backend.etcd.client.TlsFiles;
import io.binnacle.mvcc.ForwardingLeases;
import io.binnacle.mvcc.HistoryCompaction;
import io.binnacle.mvcc.HistoryLimits;
import io.binnacle.spi.Checkable;
import io.binnacle.spi.PeerNetwork;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.storage.Capability;
import io.binnacle.spi.storage.Deadline;
import io.binnacle.spi.storage.Leadership;
import io.binnacle.spi.storage.Leases;
import io.binnacle.spi.storage.Maintenance;
import io.binnacle.spi.storage.Membership;
import io.binnacle.spi.storage.StorageBackend;
import io.binnacle.spi.storage.StorageException;
import io.binnacle.spi.storage.StorageException.Code;
import io.binnacle.spi.storage.StorageHealth;
import io.binnacle.spi.storage.StorageProblem;
import io.binnacle.spi.storage.Store;
import io.binnacle.spi.storage.StoreContext;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Starts and stops the store, and runs its background tasks. Thread-safe.
final class EtcdBackend implements StorageBackend, Checkable {
  private static final Logger LOG = LoggerFactory.getLogger(EtcdBackend.class);
  private static final Duration TASK_INTERVAL = Duration.ofMillis(500);
  private static final Duration STOP_TIMEOUT = Duration.ofSeconds(1);

  /// How long startup retries while etcd elects a leader.
  private static final Duration STARTUP_TIMEOUT = Duration.ofSeconds(20);

  private final EtcdPlugin.Config config;
  private final StoreContext context;
  private final KeyLayout layout;
  private final ServerDirectory directory;
  private final SessionCalls calls = new SessionCalls(this);
  private final EtcdMaintenance maintenance;
  private final HistoryCompaction compaction;
  private final List<Thread> tasks = new CopyOnWriteArrayList<>();
  private volatile @Nullable Session session;
  private volatile boolean closed;
  private volatile boolean isStalled;

  EtcdBackend(EtcdPlugin.Config config, StoreContext context) {
    this.config = config;
    this.context = context;
    this.layout = new KeyLayout(config.prefix());
    this.directory = new ServerDirectory(context.dataDirectory());
    this.maintenance = new EtcdMaintenance(this, directory);
    this.compaction =
        new HistoryCompaction(this, new HistoryLimits(config.compactionInterval(), 0));
  }

  @Override
  public void check() throws SpiException {
    config.tls().load();
  }

  @Override
  public void start() throws SpiException {
    EtcdClient client = connect();
    try {
      adopt(openWithRetries(client));
    } catch (SpiException | RuntimeException e) {
      client.close();
      throw e;
    }
  }

  EtcdClient connect() throws SpiException {
    TlsFiles tls = config.tls();
    return EtcdClient.connect(
        config.endpoints(), context.watchFiles(tls.paths(), tls::load), layout.storeRecord());
  }

  private Session openWithRetries(EtcdClient client) throws SpiException {
    ServerIdentity self = identity();
    Deadline deadline = Deadline.after(STARTUP_TIMEOUT);
    while (true) {
      try {
        return open(client, self);
      } catch (StorageException e) {
        boolean isTransient =
            switch (e.reason()) {
              case TIMEOUT, INDETERMINATE, COMPACTED -> true;
              default -> false;
            };
        if (!isTransient || deadline.passed() || Thread.currentThread().isInterrupted()) {
          throw e;
        }
      }
    }
  }

  private Session open(EtcdClient client, ServerIdentity self) throws SpiException {
    Keyspace keyspace = new StorePrefix(client, layout).open(self, directory);
    Session opened = Session.of(client, keyspace, self, directory.quota(), context.random());
    // Before the election, because counting may take longer than this server's lease lasts.
    opened.usage().follow(opened.store());
    try {
      joinElection(opened);
      directory.save(self, keyspace.store());
    } catch (StorageException e) {
      opened.usage().stop();
      throw e;
    }
    return opened;
  }

  /// A server must start while etcd is full, so that clients can delete objects. It joins the
  /// election when there is space again.
  private static void joinElection(Session opened) throws StorageException {
    try {
      opened.election().renew();
    } catch (StorageException e) {
      if (e.reason() != Code.NO_SPACE) {
        throw e;
      }
    }
  }

  private synchronized void adopt(Session opened) throws StorageException {
    if (closed) {
      opened.election().leave();
      throw new StorageException(Code.CLOSED, "the store is closed");
    }
    session = opened;
    repeat("renew the lease of this server", () -> renewUnlessStalled(opened.election()));
    repeat("measure the size of the store", () -> opened.usage().follow(opened.store()));
    compaction.start();
  }

  private void renewUnlessStalled(LeaderElection election) throws StorageException {
    if (isStalled) {
      election.leave();
    } else {
      election.renew();
    }
  }

  @FunctionalInterface
  private interface Task {
    void run() throws StorageException;
  }

  private void repeat(String what, Task task) {
    tasks.add(
        Thread.ofPlatform().daemon().name("etcd-store: " + what).start(() -> run(what, task)));
  }

  private void run(String what, Task task) {
    boolean isFailing = false;
    while (true) {
      try {
        Thread.sleep(TASK_INTERVAL);
        task.run();
        isFailing = false;
      } catch (InterruptedException e) {
        return;
      } catch (StorageException e) {
        if (Thread.currentThread().isInterrupted()) {
          return;
        }
        if (e.reason() == Code.CORRUPT || e.reason() == Code.MEMBER) {
          context.fail(String.valueOf(e.getMessage()), e);
          return;
        }
        if (!isFailing) {
          LOG.atWarn()
              .addKeyValue("task", what)
              .addKeyValue("cause", e.getMessage())
              .log("a task of the etcd store failed; retrying");
        }
        isFailing = true;
      }
    }
  }

  @Override
  public synchronized void close() {
    Session current = session;
    boolean wasRunning = !closed;
    closed = true;
    if (current == null || !wasRunning) {
      return;
    }
    compaction.close();
    tasks.forEach(Thread::interrupt);
    try {
      for (Thread task : tasks) {
        task.join(STOP_TIMEOUT);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    current.election().leave();
    current.client().close();
    current.store().wakeSubscriptions();
  }

  /// @throws StorageException `CLOSED` before the store has started
  Session session() throws StorageException {
    Session current = session;
    if (current == null) {
      throw new StorageException(Code.CLOSED, "the store has not started");
    }
    return current;
  }

  KeyLayout layout() {
    return layout;
  }

  ServerIdentity identity() throws SpiException {
    return directory.identity(context.peers().map(PeerNetwork::name));
  }

  @Override
  public Store store() {
    return calls;
  }

  @Override
  public Leases leases() {
    return new ForwardingLeases(() -> session().leases());
  }

  @Override
  public Maintenance maintenance() {
    return maintenance;
  }

  /// The servers have no copies of the data: etcd replicates it.
  @Override
  public Optional<Membership> membership() {
    return Optional.empty();
  }

  @Override
  public Optional<Leadership> leadership() {
    Session current = session;
    return Optional.of(
        current == null
            ? new Leadership("", "", Optional.empty(), List.of())
            : current.election().leadership());
  }

  @Override
  public void setStalled(boolean isStalled) {
    this.isStalled = isStalled;
  }

  /// The threads of this store only wait for etcd.
  @Override
  public void awaitProgress() {}

  @Override
  public StorageHealth health() {
    Session current = session;
    if (current == null) {
      return StorageHealth.down("the store has not started");
    }
    return closed ? StorageHealth.down("the store is closed") : current.health().health();
  }

  @Override
  public List<StorageProblem> problems() {
    Session current = session;
    return current == null || closed ? List.of() : current.health().problems();
  }

  @Override
  public Set<Capability> capabilities() {
    return Set.of(Capability.DURABLE);
  }
}
