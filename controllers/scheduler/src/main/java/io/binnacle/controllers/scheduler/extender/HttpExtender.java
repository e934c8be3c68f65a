package io.binnacle.controllers.scheduler.extender;

import io.binnacle.apimachinery.hash.HashTables;
import io.binnacle.apimachinery.time.GoDuration;
import io.binnacle.controllers.scheduler.cluster.Cluster;
import io.binnacle.controllers.scheduler.cluster.NodeInfo;
import io.binnacle.controllers.scheduler.cluster.PodInfo;
import io.binnacle.controllers.scheduler.framework.Extender;
import io.binnacle.controllers.scheduler.framework.NodeScorer;
import io.binnacle.controllers.scheduler.framework.Rejection;
import io.binnacle.controllers.scheduler.framework.Victims;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.webhook.ClientTlsSettings;
import io.binnacle.spi.webhook.JsonClient;
import io.binnacle.views.core.v1.Container;
import io.binnacle.views.core.v1.PodSpec;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// An extender that is called over HTTP or HTTPS. Thread-safe.
public final class HttpExtender implements Extender {
  private static final Duration DEFAULT_TIMEOUT = Duration.ofSeconds(5);

  /// Also stands for a negative `httpTimeout`, which disables the timeout in Go.
  private static final Duration MAX_TIMEOUT = Duration.ofDays(1);

  /// The score that an extender gives an ideal node.
  private static final long MAX_PRIORITY = 10;

  private final ObjectValue config;
  private final JsonClient client;
  private final Duration timeout;
  private final Set<String> managedResources;
  private final ExtenderRequests requests;

  /// Creates HTTP clients.
  @FunctionalInterface
  public interface ClientFactory {
    JsonClient create(ClientTlsSettings tls) throws SpiException;
  }

  /// Reads the extender's certificates, and opens no connection.
  ///
  /// @param config an item of `extenders` in a `KubeSchedulerConfiguration`
  /// @throws SpiException if its TLS settings cannot be used
  public HttpExtender(ObjectValue config, ClientFactory clients) throws SpiException {
    this.config = config;
    this.client = clients.create(ExtenderTls.of(config));
    this.timeout = timeoutOf(config.text("httpTimeout").orElse("0"));
    this.managedResources =
        config.objects("managedResources").stream()
            .flatMap(resource -> resource.text("name").stream())
            .collect(HashTables.toSet());
    this.requests = new ExtenderRequests(config.flag("nodeCacheCapable"));
  }

  private static Duration timeoutOf(String text) {
    if (!(GoDuration.parse(text) instanceof GoDuration.Valid(Duration timeout))
        || timeout.isZero()) {
      return DEFAULT_TIMEOUT;
    }
    return timeout.isNegative() || timeout.compareTo(MAX_TIMEOUT) > 0 ? MAX_TIMEOUT : timeout;
  }

  @Override
  public String name() {
    return config.text("urlPrefix").orElse("");
  }

  @Override
  public boolean isIgnorable() {
    return config.flag("ignorable");
  }

  @Override
  public boolean handles(Verb verb, PodInfo pod) {
    return !pathOf(verb).isEmpty() && (managedResources.isEmpty() || usesManagedResource(pod));
  }

  private String pathOf(Verb verb) {
    return config.text(verb.name().toLowerCase(Locale.ROOT) + "Verb").orElse("");
  }

  private boolean usesManagedResource(PodInfo pod) {
    PodSpec spec = pod.object().spec();
    return Stream.concat(spec.containers().stream(), spec.initContainers().stream())
        .map(Container::resources)
        .flatMap(resources -> Stream.of(resources.requests(), resources.limits()))
        .anyMatch(amounts -> managedResources.stream().anyMatch(amounts::containsKey));
  }

  @Override
  public Filtered filter(PodInfo pod, List<NodeInfo> nodes) throws SpiException {
    ResponseField result = send(Verb.FILTER, requests.nodes(pod, nodes));
    checkError(result);
    Map<String, NodeInfo> offered = new HashMap<>();
    nodes.forEach(node -> offered.put(node.name(), node));
    List<NodeInfo> passed = new ArrayList<>();
    for (String name : passedNames(result)) {
      NodeInfo node = offered.get(name);
      if (node == null) {
        throw ResponseField.failure(
            "extender \"%s\" claims a filtered node \"%s\" which is not found in the input node list"
                .formatted(name(), name));
      }
      passed.add(node);
    }
    Map<String, Rejection> rejections = new HashMap<>();
    for (var failed : result.child("FailedNodes").entries().entrySet()) {
      rejections.put(failed.getKey(), Rejection.resolvable(failed.getValue().text()));
    }
    for (var failed : result.child("FailedAndUnresolvableNodes").entries().entrySet()) {
      rejections.put(failed.getKey(), Rejection.unresolvable(failed.getValue().text()));
    }
    return new Filtered(passed, rejections);
  }

  private Set<String> passedNames(ResponseField result) throws SpiException {
    Set<String> names = new LinkedHashSet<>();
    ResponseField nodeNames = result.child("NodeNames");
    if (requests.isNodeCacheCapable() && nodeNames.isSet()) {
      for (ResponseField name : nodeNames.items()) {
        names.add(name.text());
      }
    } else {
      for (ResponseField node : result.child("Nodes").child("items").items()) {
        names.add(node.child("metadata").child("name").text());
      }
    }
    return names;
  }

  @Override
  public Map<String, Long> prioritize(PodInfo pod, List<NodeInfo> nodes) throws SpiException {
    long factor = config.integer("weight").orElse(0L) * (NodeScorer.MAX_SCORE / MAX_PRIORITY);
    Map<String, Long> scores = new HashMap<>();
    for (ResponseField host : send(Verb.PRIORITIZE, requests.nodes(pod, nodes)).items()) {
      scores.merge(host.child("Host").text(), host.child("Score").integer() * factor, Long::sum);
    }
    return scores;
  }

  @Override
  public List<Victims> preempt(PodInfo pod, List<Victims> candidates, Cluster cluster)
      throws SpiException {
    ResponseField result = send(Verb.PREEMPT, requests.preemption(pod, candidates));
    List<Victims> accepted = new ArrayList<>();
    for (var entry : result.child("NodeNameToMetaVictims").entries().entrySet()) {
      Optional<NodeInfo> node = cluster.node(entry.getKey());
      if (node.isEmpty()) {
        throw ResponseField.failure("nodeinfo not found for node name \"" + entry.getKey() + "\"");
      }
      accepted.add(victimsOn(node.get(), entry.getValue()));
    }
    return accepted;
  }

  private Victims victimsOn(NodeInfo node, ResponseField victims) throws SpiException {
    Map<String, PodInfo> pods = new LinkedHashMap<>();
    for (ResponseField victim : victims.child("Pods").items()) {
      String uid = victim.child("UID").text();
      Optional<PodInfo> pod = node.pods().stream().filter(on -> on.uid().equals(uid)).findFirst();
      if (pod.isEmpty()) {
        throw ResponseField.failure(
            "extender: %s claims to preempt pod (UID: &{%s}) on node: %s, but the pod is not found on that node"
                .formatted(name(), uid, node.name()));
      }
      pods.put(uid, pod.get());
    }
    return new Victims(
        node.name(),
        pods.values().stream()
            .sorted(Comparator.comparingInt(PodInfo::priority).reversed())
            .toList(),
        Math.clamp(victims.child("NumPDBViolations").integer(), 0, Integer.MAX_VALUE));
  }

  @Override
  public void bind(PodInfo pod, String node) throws SpiException {
    checkError(send(Verb.BIND, ExtenderRequests.binding(pod, node)));
  }

  private static void checkError(ResponseField result) throws SpiException {
    String error = result.child("Error").text();
    if (!error.isEmpty()) {
      throw ResponseField.failure(error);
    }
  }

  private ResponseField send(Verb verb, ObjectValue request) throws SpiException {
    String url = name().replaceFirst("/+$", "") + "/" + pathOf(verb);
    JsonClient.Response response = client.post(url, request, timeout);
    if (response.status() != 200) {
      throw ResponseField.failure(
          "failed %s with extender at URL %s, code %s"
              .formatted(pathOf(verb), url, response.status()));
    }
    return ResponseField.parse(response.body());
  }
}
