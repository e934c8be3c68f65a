package io.binnacle.compatibility;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import io.binnacle.testing.Polling;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// Does for upstream's programs what kubelets and a CSI provisioner would, and watches how few Pods
/// of each workload are ready. It shares no code with Binnacle's hollow nodes. Thread-safe.
final class StandInNodes implements AutoCloseable {
  static final String BROKEN_IMAGE = "broken:1";

  /// The annotation that stops a node's kubelet if it is `false`, here as in a copy.
  static final String RUNS = "binnacle.io/hollow";

  static final JsonMapper JSON = new JsonMapper();
  private static final Duration START_TIME = Duration.ofSeconds(3);
  private static final Duration HEARTBEAT = Duration.ofSeconds(4);
  private static final Duration INTERVAL = Duration.ofMillis(500);

  private final HttpClient http;
  private final String server;
  private final Map<String, Instant> started = new HashMap<>();
  private final Map<String, Integer> lowest = new ConcurrentHashMap<>();
  private final Map<String, String> zones = new ConcurrentHashMap<>();
  private final ScheduledExecutorService threads = Executors.newScheduledThreadPool(2);
  private final List<Future<?>> loops;
  private volatile Set<String> stopped = Set.of();
  private volatile Instant lastChange = Instant.now();
  private Set<String> seen = Set.of();

  StandInNodes(HttpClient http, String server) {
    this.http = http;
    this.server = server;
    this.loops =
        List.of(
            threads.scheduleWithFixedDelay(
                this::sync, 0, INTERVAL.toMillis(), TimeUnit.MILLISECONDS),
            threads.scheduleWithFixedDelay(
                this::beat, 0, HEARTBEAT.toMillis(), TimeUnit.MILLISECONDS));
  }

  void addNode(String name, String pool, String zone) {
    send(
        "POST",
        "/api/v1/nodes",
        """
        {"metadata": {"name": "%s", "labels": {"pool": "%s", "topology.kubernetes.io/zone": "%s", "kubernetes.io/hostname": "%1$s"}},
         "status": {"capacity": {"cpu": "4", "memory": "16Gi", "pods": "110"}, "nodeInfo": {"kubeletVersion": "v1.36.0"},
                    "conditions": [{"type": "Ready", "status": "True", "lastHeartbeatTime": "%s", "lastTransitionTime": "%4$s"}]}}
        """
            .formatted(name, pool, zone, now()));
    zones.put(name, zone);
  }

  /// Waits until no Pod has changed for a while.
  void awaitQuiet(Duration quiet) throws Exception {
    lastChange = Instant.now();
    Polling.eventually(
        Duration.ofMinutes(10),
        () -> {
          loops.stream()
              .filter(Future::isDone)
              .forEach(
                  loop -> {
                    throw new AssertionError(loop.exceptionNow());
                  });
          return Instant.now().isAfter(lastChange.plus(quiet));
        });
  }

  void forgetLowest() {
    lowest.clear();
  }

  /// @param workload its namespace and name, with a slash
  int lowestOf(String workload) {
    return lowest.getOrDefault(workload, 0);
  }

  static String workloadOf(JsonNode pod) {
    return text(pod, "/metadata/namespace") + "/" + text(pod, "/metadata/labels/app");
  }

  static boolean isActive(JsonNode pod) {
    return text(pod, "/metadata/deletionTimestamp").isEmpty();
  }

  static boolean isReady(JsonNode pod) {
    return isActive(pod)
        && pod.at("/status/conditions")
            .valueStream()
            .anyMatch(
                each ->
                    text(each, "/type").equals("Ready") && text(each, "/status").equals("True"));
  }

  static String text(JsonNode node, String pointer) {
    return node.at(pointer).asString("");
  }

  private void beat() {
    stopped =
        list("/api/v1/nodes").stream()
            .filter(
                node -> node.at("/metadata/annotations").path(RUNS).asString("").equals("false"))
            .map(node -> text(node, "/metadata/name"))
            .collect(Collectors.toSet());
    zones.keySet().stream().filter(node -> !stopped.contains(node)).forEach(this::renewLease);
  }

  private void renewLease(String node) {
    String leases = "/apis/coordination.k8s.io/v1/namespaces/kube-node-lease/leases";
    String lease =
        "{\"metadata\": {\"name\": \"%s\"}, \"spec\": {\"renewTime\": \"%s\"}}"
            .formatted(node, now().replace("Z", ".000000Z"));
    if (send("PATCH", leases + "/" + node, lease).statusCode() == 404) {
      send("POST", leases, lease);
    }
  }

  private void sync() {
    List<JsonNode> pods = list("/api/v1/pods");
    Map<String, Integer> ready =
        pods.stream()
            .collect(
                Collectors.toMap(
                    StandInNodes::workloadOf, pod -> isReady(pod) ? 1 : 0, Integer::sum));
    lowest.replaceAll((workload, count) -> Math.min(count, ready.getOrDefault(workload, 0)));
    ready.forEach(lowest::putIfAbsent);
    Set<String> states =
        pods.stream()
            .map(
                pod ->
                    text(pod, "/metadata/uid")
                        + text(pod, "/spec/nodeName")
                        + isActive(pod)
                        + isReady(pod))
            .collect(Collectors.toSet());
    if (!states.equals(seen)) {
      seen = states;
      lastChange = Instant.now();
    }
    pods.forEach(this::run);
    list("/api/v1/persistentvolumeclaims").forEach(this::provision);
  }

  private void run(JsonNode pod) {
    String node = text(pod, "/spec/nodeName");
    if (node.isEmpty() || stopped.contains(node)) {
      return;
    }
    String namespace = "/api/v1/namespaces/" + text(pod, "/metadata/namespace");
    String path = namespace + "/pods/" + text(pod, "/metadata/name");
    String uid = text(pod, "/metadata/uid");
    if (!isActive(pod)) {
      send(
          "DELETE",
          path,
          "{\"gracePeriodSeconds\": 0, \"preconditions\": {\"uid\": \"%s\"}}".formatted(uid));
    } else if (text(pod, "/status/startTime").isEmpty()
        && Instant.now()
            .isAfter(started.computeIfAbsent(uid, _ -> Instant.now()).plus(START_TIME))) {
      String image = text(pod, "/spec/containers/0/image");
      String settings = text(pod, "/spec/containers/0/envFrom/0/configMapRef/name");
      boolean lacksSettings =
          !settings.isEmpty()
              && send("GET", namespace + "/configmaps/" + settings, "").statusCode() == 404;
      String failure =
          image.equals(BROKEN_IMAGE)
              ? "ImagePullBackOff"
              : lacksSettings ? "CreateContainerConfigError" : "";
      send("PATCH", path + "/status", statusOf(uid, image, failure));
    }
  }

  private static String statusOf(String uid, String image, String failure) {
    boolean runs = failure.isEmpty();
    return """
        {"metadata": {"uid": "%s"},
         "status": {"phase": "%s", "startTime": "%s",
          "conditions": [{"type": "PodScheduled", "status": "True"}, {"type": "Initialized", "status": "True"},
                         {"type": "ContainersReady", "status": "%s"}, {"type": "Ready", "status": "%4$s", "lastTransitionTime": "%3$s"}],
          "containerStatuses": [{"name": "main", "image": "%s", "imageID": "", "restartCount": 0, "ready": %s, "state": %s}]}}
        """
        .formatted(
            uid,
            runs ? "Running" : "Pending",
            now(),
            runs ? "True" : "False",
            image,
            runs,
            runs
                ? "{\"running\": {\"startedAt\": \"%s\"}}".formatted(now())
                : "{\"waiting\": {\"reason\": \"%s\"}}".formatted(failure));
  }

  private void provision(JsonNode claim) {
    String zone =
        zones.get(
            claim
                .at("/metadata/annotations")
                .path("volume.kubernetes.io/selected-node")
                .asString(""));
    if (zone != null && text(claim, "/spec/volumeName").isEmpty()) {
      send(
          "POST",
          "/api/v1/persistentvolumes",
          """
          {"metadata": {"name": "pvc-%s", "annotations": {"pv.kubernetes.io/provisioned-by": "disks.example.com"}},
           "spec": {"storageClassName": "zonal", "accessModes": ["ReadWriteOnce"], "capacity": {"storage": "1Gi"},
            "csi": {"driver": "disks.example.com", "volumeHandle": "%1$s"}, "claimRef": {"uid": "%1$s", "namespace": "%s", "name": "%s"},
            "nodeAffinity": {"required": {"nodeSelectorTerms": [{"matchExpressions": [
              {"key": "topology.kubernetes.io/zone", "operator": "In", "values": ["%s"]}]}]}}}}
          """
              .formatted(
                  text(claim, "/metadata/uid"),
                  text(claim, "/metadata/namespace"),
                  text(claim, "/metadata/name"),
                  zone));
    }
  }

  private static String now() {
    return Instant.now().truncatedTo(ChronoUnit.SECONDS).toString();
  }

  List<JsonNode> list(String path) {
    return JSON.readTree(send("GET", path, "").body()).path("items").valueStream().toList();
  }

  /// An object that has changed or is gone meanwhile is looked at again in the next round.
  private HttpResponse<String> send(String method, String path, String body) {
    HttpRequest request =
        HttpRequest.newBuilder(URI.create(server + path))
            .header("Authorization", "Bearer " + KubeApiServer.TOKEN)
            .header(
                "Content-Type",
                method.equals("PATCH") ? "application/merge-patch+json" : "application/json")
            .method(
                method, body.isEmpty() ? BodyPublishers.noBody() : BodyPublishers.ofString(body))
            .build();
    HttpResponse<String> response =
        assertDoesNotThrow(() -> http.send(request, BodyHandlers.ofString()));
    assertThat(response.statusCode())
        .as("%s %s: %s", method, path, response.body())
        .isIn(200, 201, 404, 409, 422);
    return response;
  }

  @Override
  public void close() {
    threads.close();
  }
}
