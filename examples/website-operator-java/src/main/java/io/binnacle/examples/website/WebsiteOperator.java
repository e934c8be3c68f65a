package io.binnacle.examples.website;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.informers.ResourceEventHandler;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/// Keeps a ConfigMap with the page of each Website.
public class WebsiteOperator implements ResourceEventHandler<Website>, AutoCloseable {
  private final KubernetesClient client;
  private final ScheduledExecutorService queue = Executors.newSingleThreadScheduledExecutor();
  private final SharedIndexInformer<Website> websites;

  public WebsiteOperator(KubernetesClient client) {
    this.client = client;
    this.websites = client.resources(Website.class).inAnyNamespace().inform(this);
  }

  public static void main(String[] arguments) throws InterruptedException {
    try (KubernetesClient client = new KubernetesClientBuilder().build();
        WebsiteOperator operator = new WebsiteOperator(client)) {
      Thread.currentThread().join();
    }
  }

  @Override
  public void onAdd(Website website) {
    queue.execute(() -> reconcile(website));
  }

  @Override
  public void onUpdate(Website old, Website website) {
    queue.execute(() -> reconcile(website));
  }

  @Override
  public void onDelete(Website website, boolean finalStateUnknown) {
    // The garbage collector deletes what a Website owns.
  }

  private void reconcile(Website seen) {
    try {
      // It may have changed since, above all when this is a second attempt.
      Website newest = client.resource(seen).get();
      if (newest != null) {
        writePage(newest);
      }
    } catch (KubernetesClientException e) {
      queue.schedule(() -> reconcile(seen), 100, TimeUnit.MILLISECONDS);
    }
  }

  private void writePage(Website website) {
    ConfigMap page =
        new ConfigMapBuilder()
            .withNewMetadata()
            .withName(website.getMetadata().getName() + "-page")
            .withNamespace(website.getMetadata().getNamespace())
            .addNewOwnerReference()
            .withApiVersion(website.getApiVersion())
            .withKind(website.getKind())
            .withName(website.getMetadata().getName())
            .withUid(website.getMetadata().getUid())
            .endOwnerReference()
            .endMetadata()
            .addToData("index.html", website.getSpec().html)
            .build();
    client.resource(page).forceConflicts().serverSideApply();
    client
        .resource(website)
        .editStatus(
            current -> {
              current.setStatus(new Website.Status());
              current.getStatus().page = page.getMetadata().getName();
              return current;
            });
  }

  @Override
  public void close() {
    websites.close();
    queue.shutdownNow();
  }
}
