package io.binnacle.observability.tracing;

import io.binnacle.kernel.trace.Span;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Sends spans to a collector, in batches. Requests never wait for it: while the collector does not
/// take spans, they are dropped. Thread-safe.
public final class SpanExporter {
  private static final Logger LOG = LoggerFactory.getLogger(SpanExporter.class);
  private static final int MAX_WAITING = 2048;
  private static final int MAX_BATCH = 512;
  private static final long BATCH_SECONDS = 1;

  private final BlockingQueue<Span> waiting = new ArrayBlockingQueue<>(MAX_WAITING);
  private final URI url;
  private final OtlpClient collector;
  private final SpanEncoder encoder;
  private boolean isFailing;

  /// @param url as [TracingConfiguration#collector] has it
  /// @param serverId the name of this server in its traces
  public SpanExporter(URI url, String serverId) {
    this.url = url;
    this.collector = OtlpClient.at(url);
    this.encoder = new SpanEncoder(serverId);
  }

  public void add(Span span) {
    waiting.offer(span);
  }

  /// Sends spans until interrupted, and then those that wait.
  public void run() throws InterruptedException {
    List<Span> batch = new ArrayList<>();
    try {
      while (true) {
        batch.add(waiting.take());
        if (waiting.size() < MAX_BATCH - 1) {
          TimeUnit.SECONDS.sleep(BATCH_SECONDS);
        }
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
    Optional<String> failure = collector.export(encoder.request(spans));
    if (failure.isPresent() && Thread.currentThread().isInterrupted()) {
      // The server is stopping.
      return;
    }
    if (failure.isPresent() && !isFailing) {
      LOG.atWarn()
          .addKeyValue("collector", url)
          .addKeyValue("reason", failure.get())
          .log("cannot send traces to the collector; dropping traces until it recovers");
    } else if (failure.isEmpty() && isFailing) {
      LOG.atInfo().addKeyValue("collector", url).log("the collector accepts traces again");
    }
    isFailing = failure.isPresent();
  }
}
