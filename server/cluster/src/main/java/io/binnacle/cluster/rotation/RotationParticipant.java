package io.binnacle.cluster.rotation;

import io.binnacle.files.FileWatcher;
import io.binnacle.kernel.time.ServerTime;
import io.binnacle.spi.ErrorKind;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.storage.StorageException;
import io.binnacle.tls.CaHash;
import io.binnacle.tls.CaRotation;
import io.binnacle.tls.PkiRotation;
import io.binnacle.tls.RotationPhase;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Takes this server into the phase that the store names, and reports when it is in it. A server
/// that was down does so when it is back. Confined to one thread.
public final class RotationParticipant {
  private static final Logger LOG = LoggerFactory.getLogger(RotationParticipant.class);

  /// A look at this member's own data. A watch would be offered every commit of the store, for a
  /// key that changes a few times in the life of a cluster.
  private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);

  /// Limits the writes to the store while clients of the old CA send requests.
  static final int STEPS_PER_CLIENT_REPORT = 5;

  private static final long NONE = -1;

  private final RotationStore store;
  private final PkiRotation pki;
  private final FileWatcher watcher;
  private final OldCaClients oldClients;
  private final Publisher publisher;
  private final Clock clock;

  /// The revision of the record for which nothing is left to do.
  private long followedRevision = NONE;

  /// The revision of the record whose files are written, while the server has yet to load them.
  private long enteredRevision = NONE;

  /// This server's report about the followed record, with the clients that are not written yet.
  private Optional<RotationReport> report = Optional.empty();

  private Optional<RotationReport> writtenReport = Optional.empty();
  private long steps;
  private String loggedFailure = "";

  /// Tells other servers which CAs sign the certificates of clients.
  @FunctionalInterface
  public interface Publisher {
    /// @param dropped the CA that is no longer trusted, as PEM
    void publish(Optional<String> dropped) throws SpiException, InterruptedException;
  }

  /// @param watcher the one that reloads the server's certificates
  public RotationParticipant(
      RotationStore store,
      PkiRotation pki,
      FileWatcher watcher,
      OldCaClients oldClients,
      Publisher publisher,
      Clock clock) {
    this.store = store;
    this.pki = pki;
    this.watcher = watcher;
    this.oldClients = oldClients;
    this.publisher = publisher;
    this.clock = clock;
  }

  /// Follows the store until interrupted.
  public void run(ServerTime time) throws InterruptedException {
    while (true) {
      try {
        step();
        loggedFailure = "";
      } catch (SpiException | RuntimeException e) {
        String failure = String.valueOf(e.getMessage());
        // A store without a quorum says so itself.
        boolean isExpected =
            Thread.currentThread().isInterrupted()
                || (e instanceof StorageException cause && cause.kind() == ErrorKind.UNAVAILABLE);
        if (!isExpected && !failure.equals(loggedFailure)) {
          LOG.atWarn().addKeyValue("reason", failure).log("cannot apply the CA rotation; retrying");
        }
        loggedFailure = failure;
      }
      time.rest(POLL_INTERVAL);
    }
  }

  void step() throws SpiException, InterruptedException {
    long revision = store.localRevision();
    if (revision != followedRevision) {
      Optional<CaRotation> own = pki.current();
      if (revision == 0 && own.isEmpty()) {
        followedRevision = revision;
      } else {
        follow(own, store.read());
      }
    } else if (report.isPresent() && ++steps % STEPS_PER_CLIENT_REPORT == 0) {
      Map<String, Instant> seen = oldClients.drain();
      if (report.get().phase() == RotationPhase.SWITCHED) {
        write(report.get().withOldClients(seen));
      }
    }
  }

  private void follow(Optional<CaRotation> own, RotationStore.Stored stored)
      throws SpiException, InterruptedException {
    if (own.isPresent()
        && stored.record().filter(record -> record.isReachableFrom(own.get())).isEmpty()
        && store.servers().size() == 1) {
      // The store was restored from a backup that is older than the files, which clients rely on.
      store.replace(stored, RotationRecord.of(own.get(), pki, clock.instant()));
      return;
    }
    if (stored.record().isEmpty()) {
      followedRevision = stored.revision();
      return;
    }
    RotationRecord record = stored.record().get();
    try {
      if (stored.revision() != enteredRevision && !enter(own, record)) {
        report(record, RotationReport.unrelatedTo(record));
        followedRevision = stored.revision();
        return;
      }
      enteredRevision = stored.revision();
      if (watcher.hasLoaded(pki.files())) {
        publisher.publish(record.droppedCa());
        oldClients.setRotation(pki.current());
        report(record, RotationReport.entered(record, DerivedKey.presentIn(pki.directory())));
        followedRevision = stored.revision();
      }
    } catch (StorageException e) {
      throw e;
    } catch (SpiException e) {
      enteredRevision = NONE;
      report(record, RotationReport.failed(record, String.valueOf(e.getMessage())));
      throw e;
    }
  }

  /// Brings the files into the record's phase; returns false if they have no part in its rotation.
  private boolean enter(Optional<CaRotation> own, RotationRecord record) throws SpiException {
    if (own.isEmpty()) {
      boolean hasItsCa = CaHash.ofAll(record.signingCa()).contains(CaHash.of(pki.signingCa()));
      if (hasItsCa && record.sealed().isPresent()) {
        pki.enter(pki.unseal(record.id(), record.sealed().get()));
        logEntered(record);
        return true;
      }
      return hasItsCa && record.phase().hasEnded();
    }
    if (!record.isReachableFrom(own.get())) {
      return false;
    }
    if (own.get().phase() == RotationPhase.STARTED && record.phase().signsWithNew()) {
      for (DerivedKey key : record.derivedKeys()) {
        key.createIfMissing(pki.directory());
      }
    }
    pki.enter(own.get().withPhase(record.phase()));
    if (own.get().phase() != record.phase()) {
      logEntered(record);
    }
    return true;
  }

  private static void logEntered(RotationRecord record) {
    LOG.atInfo()
        .addKeyValue("rotation", record.id())
        .addKeyValue("phase", record.phase().text())
        .log("entered a new phase of the CA rotation");
  }

  /// Keeps the clients that this server has reported before a restart.
  private void report(RotationRecord record, RotationReport fresh) throws StorageException {
    writtenReport = store.report(store.self(), record);
    write(writtenReport.map(before -> fresh.withOldClients(before.oldClients())).orElse(fresh));
  }

  private void write(RotationReport newReport) throws StorageException {
    report = Optional.of(newReport);
    if (!report.equals(writtenReport)) {
      store.writeOwnReport(newReport);
      writtenReport = report;
    }
  }
}
