package io.binnacle.test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.embedded.FaultHandle;
import io.binnacle.embedded.ObjectChange;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.EventBuilder;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.informers.ResourceEventHandler;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/// What an informer makes of faults, and of time that a test advances.
class FaultsIT {
  private static final Duration PATIENCE = Duration.ofSeconds(60);

  private static ControlPlane controlPlane;
  private static KubernetesClient client;

  /// The names of the existing objects, as informers have told.
  private final Set<String> informed = ConcurrentHashMap.newKeySet();

  private final class Handler<T extends HasMetadata> implements ResourceEventHandler<T> {
    @Override
    public void onAdd(T object) {
      informed.add(object.getMetadata().getName());
    }

    @Override
    public void onUpdate(T before, T object) {}

    @Override
    public void onDelete(T object, boolean unknown) {
      informed.remove(object.getMetadata().getName());
    }
  }

  @BeforeAll
  static void start() {
    controlPlane = ControlPlane.start();
    Config config =
        new ConfigBuilder(Config.fromKubeconfig(controlPlane.kubeconfig()))
            .withRequestRetryBackoffLimit(0)
            .withWatchReconnectInterval(50)
            .build();
    client = new KubernetesClientBuilder().withConfig(config).build();
  }

  @AfterAll
  static void stop() {
    client.close();
    controlPlane.close();
  }

  private static ConfigMap create(String name) {
    return client
        .configMaps()
        .inNamespace("default")
        .resource(new ConfigMapBuilder().withNewMetadata().withName(name).endMetadata().build())
        .create();
  }

  private SharedIndexInformer<ConfigMap> inform() {
    return client.configMaps().inNamespace("default").inform(new Handler<>(), 0);
  }

  private void awaitInformed(SharedIndexInformer<?> informer, String... names) {
    assertThat(informer.isRunning()).isTrue();
    await(() -> informed.containsAll(List.of(names)));
    assertThat(informed).as(controlPlane.timeline()).contains(names);
  }

  private static void await(BooleanSupplier condition) {
    long end = System.nanoTime() + PATIENCE.toNanos();
    while (!condition.getAsBoolean() && System.nanoTime() - end < 0) {
      LockSupport.parkNanos(10_000_000);
    }
  }

  @Test
  void anInformerGoesOnAfterItsWatchWasDropped() {
    try (FaultHandle fault = controlPlane.when("watch", "configmaps").times(1).dropAfterEvents(1);
        SharedIndexInformer<ConfigMap> informer = inform()) {
      create("before-drop");
      create("after-drop");
      awaitInformed(informer, "before-drop", "after-drop");
      controlPlane.awaitQuiescence();
      assertThat(fault.matched()).isEqualTo(1);
    }
  }

  @Test
  void anInformerListsAgainWhenItsVersionHasExpired() {
    try (FaultHandle fault =
            controlPlane.when("watch", "configmaps").times(1).expireAfterEvents(1);
        SharedIndexInformer<ConfigMap> informer = inform()) {
      create("before-expiry");
      create("after-expiry");
      awaitInformed(informer, "before-expiry", "after-expiry");
      controlPlane.awaitQuiescence();
      assertThat(fault.matched()).isEqualTo(1);
    }
    assertThat(controlPlane.timeline().lines().filter(line -> line.contains(" list ")))
        .filteredOn(line -> line.contains("/namespaces/default/configmaps"))
        .hasSizeGreaterThanOrEqualTo(2);
  }

  @Test
  void eventsComeLaterOrWhenTheTimeIsAdvanced() {
    try (FaultHandle fault =
            controlPlane.when("watch", "configmaps").delayEvents(Duration.ofHours(1));
        SharedIndexInformer<ConfigMap> informer = inform()) {
      create("late");
      assertThat(client.configMaps().inNamespace("default").withName("late").get()).isNotNull();
      assertThat(informed).doesNotContain("late");
      controlPlane.advance(Duration.ofHours(1));
      awaitInformed(informer, "late");
      controlPlane.awaitQuiescence();
      assertThat(fault.matched()).isPositive();
    }
  }

  @Test
  void delayedEventsOfAClosedInformerAreNotAwaited() {
    try (FaultHandle fault =
        controlPlane.when("watch", "configmaps").delayEvents(Duration.ofHours(1))) {
      try (SharedIndexInformer<ConfigMap> informer = inform()) {
        create("never");
        controlPlane.advance(Duration.ofMinutes(1));
        assertThat(informer.getStore().listKeys()).doesNotContain("default/never");
      }
      controlPlane.awaitQuiescence();
      assertThat(fault.matched()).isPositive();
    }
  }

  @Test
  void anObjectIsThereAlthoughItsCreationFailed() {
    try (SharedIndexInformer<ConfigMap> informer = inform();
        FaultHandle fault =
            controlPlane.when("create", "configmaps").times(1).failAfterCommit(500)) {
      assertThatThrownBy(() -> create("lost-answer"))
          .isInstanceOfSatisfying(
              KubernetesClientException.class, e -> assertThat(e.getCode()).isEqualTo(500));
      awaitInformed(informer, "lost-answer");
      assertThat(fault.matched()).isEqualTo(1);
    }
  }

  @Test
  void errorsMatchThoseOfKubernetes() {
    create("refused");
    for (int status : List.of(409, 429, 500, 503)) {
      try (FaultHandle fault =
          controlPlane.when("delete", "configmaps").named("refused").times(1).refuse(status)) {
        assertThatThrownBy(
                () -> client.configMaps().inNamespace("default").withName("refused").delete())
            .isInstanceOfSatisfying(
                KubernetesClientException.class,
                e -> {
                  assertThat(e.getCode()).isEqualTo(status);
                  assertThat(e.getStatus().getReason())
                      .isEqualTo(
                          switch (status) {
                            case 409 -> "Conflict";
                            case 429 -> "TooManyRequests";
                            case 500 -> "InternalError";
                            default -> "ServiceUnavailable";
                          });
                });
        assertThat(fault.matched()).isEqualTo(1);
      }
    }
    assertThat(client.configMaps().inNamespace("default").withName("refused").get()).isNotNull();
  }

  @Test
  void aSlowWebhookIsThatOfKubernetes() {
    controlPlane.apply(
        """
        apiVersion: admissionregistration.k8s.io/v1
        kind: ValidatingWebhookConfiguration
        metadata: {name: slow}
        webhooks:
        - name: slow.example.com
          clientConfig: {url: "https://slow.example.com/check"}
          rules: [{apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [secrets]}]
          sideEffects: None
          admissionReviewVersions: [v1]
          timeoutSeconds: 1
        """);
    controlPlane.awaitQuiescence();
    try (FaultHandle fault =
        controlPlane.when("webhook", "slow.example.com").delay(Duration.ofMinutes(1))) {
      assertThatThrownBy(
              () ->
                  client
                      .secrets()
                      .inNamespace("default")
                      .resource(
                          new SecretBuilder()
                              .withNewMetadata()
                              .withName("unchecked")
                              .endMetadata()
                              .build())
                      .create())
          .hasMessageContaining("failed calling webhook \"slow.example.com\"")
          .hasMessageContaining("context deadline exceeded");
      assertThat(fault.matched()).isEqualTo(1);
    }
  }

  @Test
  void eventsExpireWhenTheTimeIsAdvanced() {
    client
        .v1()
        .events()
        .inNamespace("default")
        .resource(
            new EventBuilder()
                .withNewMetadata()
                .withName("old-news")
                .endMetadata()
                .withNewInvolvedObject()
                .withKind("ConfigMap")
                .withNamespace("default")
                .withName("a")
                .endInvolvedObject()
                .withReason("Tested")
                .withMessage("it works")
                .build())
        .create();
    try (SharedIndexInformer<?> informer =
        client.v1().events().inNamespace("default").inform(new Handler<>(), 0)) {
      awaitInformed(informer, "old-news");
      controlPlane.advance(Duration.ofMinutes(62));
      await(() -> !informed.contains("old-news"));
      assertThat(informed).doesNotContain("old-news");
    }
    assertThat(controlPlane.timeline()).contains("Event  Tested: ConfigMap default/a: it works");
  }

  @Test
  void theHistoryReportsWhoChangedWhat() {
    create("history");
    client
        .configMaps()
        .inNamespace("default")
        .withName("history")
        .edit(found -> new ConfigMapBuilder(found).addToData("color", "blue").build());
    client.configMaps().inNamespace("default").withName("history").delete();
    List<ObjectChange> history =
        controlPlane.history("/api/v1/namespaces/default/configmaps/history");
    assertThat(history).extracting(ObjectChange::verb).containsExactly("create", "patch", "delete");
    assertThat(history).extracting(ObjectChange::user).containsOnly("kubernetes-admin");
    assertThat(history.get(0).fieldManager()).startsWith("fabric8");
    assertThat(history.get(1).object()).contains("\"color\":\"blue\"");
  }
}
