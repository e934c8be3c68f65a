package io.binnacle.cli.join;

import io.binnacle.httpserver.HttpServer;
import io.binnacle.server.storage.OfflineStore;
import io.binnacle.settings.Configuration;
import io.binnacle.spi.SpiException;
import io.binnacle.tls.PeerSettings;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.Optional;

/// Holds back the first start of a restored server that has no `--servers`, while members of its
/// old cluster call it: their clients would come to this address too.
public final class RestoredServerWait {
  private RestoredServerWait() {}

  /// @param data the data directory, which the caller has locked
  /// @return false if the server was stopped while it waited
  public static boolean run(
      Configuration configuration, Path data, PeerSettings self, Clock clock, RetryPause pause)
      throws SpiException, InterruptedException {
    // The Raft store gets its identity at its first start, or from `recover`, whose cluster must
    // start
    // to reject the former members.
    Path store = OfflineStore.directory(data);
    if (Files.exists(store.resolve("member")) || !Files.exists(store.resolve("restore"))) {
      return true;
    }
    try (PeerPortListener peerPort = new PeerPortListener(self.listen());
        WaitReason waitsFor = new WaitReason(data, "this server was restored")) {
      if (pause.isStopped(PeerPortListener.CALL_INTERVAL)) {
        return false;
      }
      Optional<String> caller = peerPort.caller();
      if (caller.isEmpty()) {
        return true;
      }
      // So that the other servers do not take this one for down.
      try (HttpServer _ = WaitingServer.start(Optional.empty(), configuration, clock)) {
        waitsFor.set(
            "the servers of its old cluster to stop; one at %s still calls it. To keep that cluster instead, empty this data directory, and join it"
                .formatted(caller.get()));
        while (peerPort.caller().isPresent()) {
          if (pause.isStopped(PeerPortListener.CALL_INTERVAL)) {
            return false;
          }
        }
      }
      return true;
    }
  }
}
