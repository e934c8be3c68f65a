package io.binnacle.controllers.kubeadm;

import io.binnacle.controllers.common.manifest.Manifest;
import io.binnacle.kinds.meta.Conditions;
import io.binnacle.spi.controller.ControllerClient.ApiFailure;
import io.binnacle.spi.controller.Trigger;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.views.apps.v1.DaemonSet;
import io.binnacle.views.apps.v1.Deployment;
import io.binnacle.views.client.Triggers;
import io.binnacle.views.client.TypedClient;
import io.binnacle.views.meta.v1.Condition;
import java.util.List;
import java.util.Optional;

/// Makes a new image of kube-proxy wait for the rollout of CoreDNS. A node whose kube-proxy
/// restarts keeps sending DNS requests to the CoreDNS pods that stop meanwhile.
///
/// @param enabled the manifests of the enabled add-ons
record RolloutOrder(List<Manifest> enabled) {
  private static final ObjectKey COREDNS = new ObjectKey("kube-system", "coredns");
  private static final ObjectKey KUBE_PROXY = new ObjectKey("kube-system", "kube-proxy");

  static Trigger trigger() {
    return Triggers.of(
        Deployment.TYPE, each -> each.key().equals(COREDNS) ? List.of(KUBE_PROXY) : List.of());
  }

  boolean mustWait(Manifest manifest, TypedClient client) throws ApiFailure {
    if (!manifest.object().hasTextAt("DaemonSet", "kind")) {
      return false;
    }
    Optional<DaemonSet> proxy = client.fetch(DaemonSet.TYPE, KUBE_PROXY);
    // Without a kube-proxy that works, CoreDNS cannot become ready.
    if (proxy.isEmpty()
        || proxy.get().status().numberReady() == 0
        || images(proxy.get().json()).containsAll(images(manifest.object()))) {
      return false;
    }
    return client
        .fetch(Deployment.TYPE, COREDNS)
        .filter(dns -> awaitsItsImage(dns) || isRollingOut(dns))
        .isPresent();
  }

  private boolean awaitsItsImage(Deployment dns) {
    return Manifest.isManaged(dns.json())
        && enabled.stream()
            .map(Manifest::object)
            .filter(desired -> desired.hasTextAt("Deployment", "kind"))
            .anyMatch(desired -> !images(dns.json()).containsAll(images(desired)));
  }

  private static boolean isRollingOut(Deployment dns) {
    if (dns.spec().paused()) {
      return false;
    }
    String progress = Conditions.find(dns, "Progressing").map(Condition::reason).orElse("");
    boolean isComplete =
        progress.equals("NewReplicaSetAvailable")
            && dns.status().replicas() == dns.status().updatedReplicas();
    return dns.status().observedGeneration() < dns.metadata().generation()
        || !(isComplete || progress.equals("ProgressDeadlineExceeded"));
  }

  private static List<String> images(ObjectValue workload) {
    return workload.objects("spec", "template", "spec", "containers").stream()
        .flatMap(container -> container.text("image").stream())
        .toList();
  }
}
