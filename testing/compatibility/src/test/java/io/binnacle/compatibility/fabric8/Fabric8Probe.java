package io.binnacle.compatibility.fabric8;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.informers.ResourceEventHandler;
import java.io.File;
import java.time.Duration;

/// Uses a server with fabric8's defaults until it is killed, for `LoadBalancingIT`.
///
/// Prints `ADDED NAME` for each ConfigMap that an informer learns of, and `ANSWERED` or `FAILED`
/// for a request each second. The server is that of the kubeconfig in the first argument.
public final class Fabric8Probe {
  private Fabric8Probe() {}

  public static void main(String[] arguments) throws InterruptedException {
    File kubeconfig = new File(arguments[0]);
    try (KubernetesClient watching = connect(kubeconfig);
        KubernetesClient asking = connect(kubeconfig)) {
      watching.configMaps().inNamespace("default").inform(new AdditionPrinter());
      while (true) {
        try {
          asking.namespaces().withName("default").require();
          System.out.println("ANSWERED");
        } catch (KubernetesClientException e) {
          System.err.println(e);
          System.out.println("FAILED");
        }
        Thread.sleep(Duration.ofSeconds(1));
      }
    }
  }

  private static KubernetesClient connect(File kubeconfig) {
    return new KubernetesClientBuilder().withConfig(Config.fromKubeconfig(kubeconfig)).build();
  }

  private static final class AdditionPrinter implements ResourceEventHandler<ConfigMap> {
    @Override
    public void onAdd(ConfigMap added) {
      System.out.println("ADDED " + added.getMetadata().getName());
    }

    @Override
    public void onUpdate(ConfigMap before, ConfigMap after) {}

    @Override
    public void onDelete(ConfigMap deleted, boolean finalStateUnknown) {}
  }
}
