package io.binnacle.kernel.trace;

import io.binnacle.kernel.codec.JsonWriter;
import io.binnacle.kernel.exchange.Header;
import io.binnacle.kernel.outbound.CompleteResponse;
import io.binnacle.kernel.outbound.OutboundException;
import io.binnacle.kernel.outbound.PersistentClient;
import io.binnacle.spi.storage.Deadline;
import java.net.InetSocketAddress;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Sends spans to a collector, in batches, by OTLP over HTTP. Requests never wait for it: while the
/// collector does not take spans, they are dropped. Thread-safe.
public final class SpanExporter {
  private static final Logger LOG = LoggerFactory.getLogger(SpanExporter.class);
  private static final int MAX_WAITING = 2048;
  private static final int MAX_BATCH = 512;
  private static final long BATCH_SECONDS = 1;
  private static final Duration TIMEOUT = Duration.ofSeconds(10);
  private static final long MAX_RESPONSE_BYTES = 1 << 20;
  private static final List<Header> HEADERS =
      List.of(new Header("Content-Type", "application/json"));

  private final BlockingQueue<Span> waiting = new ArrayBlockingQueue<>(MAX_WAITING);
  private final URI collector;
  private final PersistentClient client;
  private final SpanEncoder encoder;
  private boolean isFailing;

  /// @param serverId the name of this server in its traces
  public SpanExporter(URI collector, String serverId) {
    this.collector = collector;
    this.encoder = new SpanEncoder(serverId);
    this.client =
        new PersistentClient(
            collector.getAuthority(),
            Optional.empty(),
            () -> InetSocketAddress.createUnresolved(collector.getHost(), collector.getPort()));
  }

  void add(Span span) {
    var _ = waiting.offer(span);
  }

  /// Sends spans until interrupted, and then those that wait.
  public void run() throws InterruptedException {
    List<Span> batch = new ArrayList<>();
    try {
      while (true) {
        batch.add(waiting.take());
        TimeUnit.SECONDS.sleep(BATCH_SECONDS);
        waiting.drainTo(batch, MAX_BATCH - 1);
        send(batch);
        batch.clear();
      }
    } finally {
      waiting.drainTo(batch, MAX_BATCH);
      if (!batch.isEmpty() && !isFailing) {
        sendWithoutInterrupt(batch);
      }
    }
  }

  private void sendWithoutInterrupt(List<Span> spans) {
    boolean wasInterrupted = Thread.interrupted();
    send(spans);
    if (wasInterrupted) {
      Thread.currentThread().interrupt();
    }
  }

  private void send(List<Span> spans) {
    String failure;
    try {
      CompleteResponse response =
          client.post(
              collector.getRawPath(),
              HEADERS,
              JsonWriter.write(encoder.request(spans)),
              MAX_RESPONSE_BYTES,
              Deadline.after(TIMEOUT));
      failure = response.status() / 100 == 2 ? "" : "it answered " + response.status();
    } catch (OutboundException e) {
      if (Thread.currentThread().isInterrupted()) {
        // The server is stopping.
        return;
      }
      failure = e.message();
    }
    if (!failure.isEmpty() && !isFailing) {
      LOG.atWarn()
          .addKeyValue("collector", collector)
          .addKeyValue("reason", failure)
          .log("cannot send traces to the collector; dropping them until it takes them");
    } else if (failure.isEmpty() && isFailing) {
      LOG.atInfo().addKeyValue("collector", collector).log("the collector takes traces again");
    }
    isFailing = !failure.isEmpty();
  }
}
