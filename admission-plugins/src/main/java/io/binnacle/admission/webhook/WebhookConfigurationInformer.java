package io.binnacle.admission.webhook;

import io.binnacle.spi.ObjectReader;
import io.binnacle.spi.admission.MatchConditions;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.ObjectValue;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Keeps the webhooks of all configurations of one kind: those from files, and the stored ones. The
/// server reports changes of the stored ones from one thread; any thread may call the other
/// methods.
final class WebhookConfigurationInformer implements ObjectReader.Observer {
  private static final Logger LOG = LoggerFactory.getLogger(WebhookConfigurationInformer.class);

  /// How long requests wait for the first configurations after the start, as in kube-apiserver.
  private static final Duration FIRST_LOAD_TIMEOUT = Duration.ofSeconds(10);

  private final Function<ObjectValue, MatchConditions> compiler;
  private final CountDownLatch loaded = new CountDownLatch(1);

  /// The webhooks by the names of their configurations, in the order in which they are called.
  private final SortedMap<String, List<Webhook>> byConfiguration = new TreeMap<>();

  private boolean isComplete;

  /// Guarded by this.
  private List<Webhook> fromFiles = List.of();

  /// Guarded by this.
  private StaticWebhookOrder order = StaticWebhookOrder.FIRST;

  /// The stored webhooks when they were last complete. Guarded by this.
  private List<Webhook> stored = List.of();

  private volatile WebhookIndex currentStatic = new WebhookIndex(List.of());
  private volatile WebhookIndex current = new WebhookIndex(List.of());

  /// @param compiler compiles `matchConditions`
  WebhookConfigurationInformer(Function<ObjectValue, MatchConditions> compiler) {
    this.compiler = compiler;
  }

  /// Returns the current webhooks; empty if the server has not loaded them in time.
  Optional<WebhookIndex> webhooks() {
    if (loaded.getCount() > 0 && !awaitLoaded()) {
      return Optional.empty();
    }
    return Optional.of(current);
  }

  /// Returns the current webhooks from files.
  WebhookIndex staticWebhooks() {
    return currentStatic;
  }

  /// Replaces the configurations from files.
  synchronized void replaceStatic(List<ObjectValue> configurations, StaticWebhookOrder theirOrder) {
    order = theirOrder;
    fromFiles =
        configurations.stream()
            .flatMap(configuration -> Webhook.ofStatic(configuration, compiler).stream())
            .toList();
    currentStatic = new WebhookIndex(fromFiles);
    publish();
  }

  private boolean awaitLoaded() {
    try {
      return loaded.await(FIRST_LOAD_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    }
  }

  @Override
  public void changed(ObjectKey key, ObjectValue configuration) {
    try {
      byConfiguration.put(key.name(), Webhook.of(configuration, compiler));
    } catch (IllegalArgumentException invalid) {
      // The server validates configurations before it stores them.
      LOG.atError()
          .addKeyValue("configuration", key.name())
          .addKeyValue("reason", invalid.getMessage())
          .log("cannot read a webhook configuration; still using its previous version");
    }
    publishIfComplete();
  }

  @Override
  public void removed(ObjectKey key) {
    byConfiguration.remove(key.name());
    publishIfComplete();
  }

  @Override
  public void restarted() {
    byConfiguration.clear();
    isComplete = false;
  }

  @Override
  public void synced() {
    isComplete = true;
    publishIfComplete();
    loaded.countDown();
  }

  private synchronized void publishIfComplete() {
    if (isComplete) {
      stored = byConfiguration.values().stream().flatMap(List::stream).toList();
      publish();
    }
  }

  private synchronized void publish() {
    current = new WebhookIndex(order.merge(fromFiles, stored));
  }
}
