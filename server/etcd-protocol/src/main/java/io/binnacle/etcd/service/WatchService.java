package io.binnacle.etcd.service;

import io.binnacle.apimachinery.error.ApiException;
import io.binnacle.etcd.keyspace.KeySpace;
import io.binnacle.etcd.message.EtcdError;
import io.binnacle.etcd.message.EtcdException;
import io.binnacle.etcd.message.ResponseHeaders;
import io.binnacle.etcd.rpc.GrpcCall;
import io.binnacle.etcd.rpc.Service;
import io.binnacle.etcd.watch.ChangeDispatcher;
import io.binnacle.etcd.watch.WatchStream;
import io.binnacle.memory.MemoryBudget;
import io.binnacle.memory.RequestMemory;
import io.binnacle.spi.storage.StorageException;
import io.etcd.jetcd.api.WatchRequest;
import io.grpc.Status;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The service `Watch`.
public final class WatchService {
  private static final Logger LOG = LoggerFactory.getLogger(WatchService.class);

  private final KeySpace keySpace;
  private final ChangeDispatcher changes;
  private final ResponseHeaders headers;
  private final Duration progressInterval;
  private final MemoryBudget memory;

  /// @param progressInterval how often idle watches that want it are told the revision
  public WatchService(
      KeySpace keySpace,
      ChangeDispatcher changes,
      ResponseHeaders headers,
      Duration progressInterval,
      MemoryBudget memory) {
    this.keySpace = keySpace;
    this.changes = changes;
    this.headers = headers;
    this.progressInterval = progressInterval;
    this.memory = memory;
  }

  public Service service() {
    return new Service("etcdserverpb.Watch")
        .bidirectional("Watch", WatchRequest.getDefaultInstance(), this::watch);
  }

  private void watch(GrpcCall<WatchRequest> call) throws EtcdException, StorageException {
    try (RequestMemory queued = call.caller().openMemory(memory);
        WatchStream stream = new WatchStream(keySpace, changes, headers, call.caller(), queued)) {
      call.onEnd(stream::close);
      start("etcd-watch-send", call, () -> stream.send(call::sendWhenPossible, progressInterval));
      start("etcd-watch-catch-up", call, stream::catchUp);
      for (var request = call.receive(); request.isPresent(); request = call.receive()) {
        stream.handle(request.get());
      }
      // A client that sends no more requests keeps its watches.
      call.awaitEnd();
    }
  }

  /// Work that lasts until the stream is closed.
  @FunctionalInterface
  private interface StreamTask {
    void run() throws EtcdException, StorageException, InterruptedException;
  }

  /// Runs a task whose failure ends the call.
  private static void start(String name, GrpcCall<?> call, StreamTask task) {
    Thread.ofVirtual()
        .name(name)
        .start(
            () -> {
              try {
                task.run();
              } catch (EtcdException e) {
                call.end(e.status());
              } catch (StorageException e) {
                call.end(EtcdError.of(e).status());
              } catch (InterruptedException e) {
                call.end(EtcdError.STOPPED.status());
              } catch (ApiException noMemory) {
                call.end(EtcdException.noMemory(noMemory).status());
              } catch (RuntimeException | OutOfMemoryError e) {
                LOG.atError().setCause(e).log("cannot send the events of an etcd watch");
                call.end(Status.INTERNAL);
              }
            });
  }
}
