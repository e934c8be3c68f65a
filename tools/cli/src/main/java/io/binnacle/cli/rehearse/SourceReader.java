package io.binnacle.cli.rehearse;

import io.binnacle.apimachinery.features.KubernetesRelease;
import io.binnacle.cli.client.ApiClient;
import io.binnacle.cli.client.ClientException;
import io.binnacle.cli.client.DiscoveredResource;
import io.binnacle.cli.client.Discovery;
import io.binnacle.cli.command.TerminalText;
import io.binnacle.cli.error.CommandErrors;
import io.binnacle.manifests.ManifestObject;
import io.binnacle.rehearse.Source;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/// Lists all objects of a cluster. It sends nothing but GET requests. Thread-safe.
final class SourceReader {
  private static final int PAGE_SIZE = 500;
  private static final int PARALLEL_LISTS = 8;

  /// Events are many, and the copy's controllers write their own.
  private static final Set<String> LEFT_OUT = Set.of("events", "events.events.k8s.io");

  private final ApiClient client;
  private final Map<String, String> unlisted = new ConcurrentSkipListMap<>();

  SourceReader(ApiClient client) {
    this.client = client;
  }

  Source read() throws SpiException, InterruptedException {
    KubernetesRelease release = release();
    Discovery discovery = Discovery.of(client);
    discovery
        .unavailable()
        .forEach(group -> unlisted.put(group, "its aggregated API is unavailable"));
    // Pods come first: whatever they refer to is older, and so is in the later lists.
    List<ManifestObject> objects = new ArrayList<>();
    List<Callable<List<ManifestObject>>> others = new ArrayList<>();
    for (DiscoveredResource resource : discovery.resources()) {
      String name = resource.address().qualifiedResource();
      if (name.equals("pods")) {
        objects.addAll(listPods(resource));
      } else if (resource.isStored() && !LEFT_OUT.contains(name)) {
        others.add(() -> listIfPossible(resource));
      }
    }
    try (ExecutorService threads =
        Executors.newFixedThreadPool(PARALLEL_LISTS, Thread.ofVirtual().factory())) {
      threads.invokeAll(others).forEach(list -> objects.addAll(list.resultNow()));
    }
    return new Source(objects, release, new TreeMap<>(unlisted), /* isPartial= */ false);
  }

  private KubernetesRelease release() throws SpiException {
    String version = client.get("/version").object().text("gitVersion").orElse("");
    return Source.releaseOf(version)
        .orElseThrow(
            () ->
                CommandErrors.usage(
                    "the cluster runs Kubernetes %s, and Binnacle can copy only the versions %s"
                        .formatted(TerminalText.escaped(version), KubernetesRelease.ALL)));
  }

  private List<ManifestObject> listPods(DiscoveredResource pods) throws SpiException {
    try {
      return list(pods);
    } catch (ClientException e) {
      throw CommandErrors.usage(
          "cannot list the Pods of all namespaces: "
              + e.getMessage()
              + "; use a role that may list all resources",
          e);
    }
  }

  private List<ManifestObject> listIfPossible(DiscoveredResource resource) {
    try {
      return list(resource);
    } catch (ClientException e) {
      String message = String.valueOf(e.getMessage());
      unlisted.put(
          resource.address().qualifiedResource(),
          message.startsWith("the server returned 403") ? "you may not list them" : message);
      return List.of();
    }
  }

  private List<ManifestObject> list(DiscoveredResource resource) throws ClientException {
    GroupVersionResource address = resource.address();
    List<ManifestObject> objects = new ArrayList<>();
    String position = "";
    do {
      ObjectValue page =
          client
              .get(
                  resource.listPath()
                      + "?limit="
                      + PAGE_SIZE
                      + "&continue="
                      + ApiClient.escaped(position))
              .object();
      for (ObjectValue item : page.objects("items")) {
        ObjectValue typed =
            item.with("apiVersion", Value.of(address.apiVersion()))
                .with("kind", Value.of(resource.kind()));
        objects.add(ManifestObject.from(client.server(), typed));
      }
      position = page.text("metadata", "continue").orElse("");
    } while (!position.isEmpty());
    return objects;
  }
}
