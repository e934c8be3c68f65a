package io.binnacle.audit;

import io.binnacle.clients.webhook.KubeconfigReviewClient;
import io.binnacle.clients.webhook.WebhookException;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;

/// Sends events to a webhook as an `audit.k8s.io/v1 EventList`, and tries again after any failure,
/// as kube-apiserver does.
final class WebhookBackend implements AuditBackend {
  private static final int ATTEMPTS = 5;
  private static final double PAUSE_GROWTH = 1.5;
  private static final double JITTER = 0.2;
  private static final Duration TIMEOUT = Duration.ofSeconds(30);
  private static final Duration TIMEOUT_AT_STOP = Duration.ofSeconds(3);
  private static final byte[] START =
      "{\"kind\":\"EventList\",\"apiVersion\":\"audit.k8s.io/v1\",\"metadata\":{},\"items\":["
          .getBytes(StandardCharsets.US_ASCII);
  private static final byte[] END = "]}\n".getBytes(StandardCharsets.US_ASCII);

  private final KubeconfigReviewClient webhook;
  private final Duration firstPause;
  private final RandomGenerator random;
  private final LostEvents lost;
  private final CountDownLatch stopping = new CountDownLatch(1);

  WebhookBackend(
      KubeconfigReviewClient webhook,
      Duration firstPause,
      RandomGenerator random,
      LostEvents lost) {
    this.webhook = webhook;
    this.firstPause = firstPause;
    this.random = random;
    this.lost = lost;
  }

  @Override
  public boolean write(List<EncodedEvent> events) {
    byte[] list = list(events);
    double pause = firstPause.toMillis();
    for (int attempt = 1; ; attempt++) {
      boolean isStopping = stopping.getCount() == 0;
      try {
        webhook.send(list, isStopping ? TIMEOUT_AT_STOP : TIMEOUT);
        lost.none();
        return true;
      } catch (WebhookException e) {
        if (attempt == ATTEMPTS || isStopping || !pause(pause)) {
          lost.add(events.size(), e.message());
          return false;
        }
        pause *= PAUSE_GROWTH;
      }
    }
  }

  /// @return false if the thread was interrupted
  private boolean pause(double millis) {
    try {
      stopping.await((long) (millis * (1 + JITTER * random.nextDouble())), TimeUnit.MILLISECONDS);
      return true;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    }
  }

  private static byte[] list(List<EncodedEvent> events) {
    ByteArrayOutputStream list = new ByteArrayOutputStream(1024 * events.size());
    list.writeBytes(START);
    for (int i = 0; i < events.size(); i++) {
      if (i > 0) {
        list.write(',');
      }
      list.writeBytes(events.get(i).json());
    }
    list.writeBytes(END);
    return list.toByteArray();
  }

  @Override
  public void stopRetrying() {
    stopping.countDown();
  }

  @Override
  public void close() {
    stopRetrying();
  }
}
