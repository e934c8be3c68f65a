package io.binnacle.compatibility;

import static io.binnacle.compatibility.ChartMutations.JSON;
import static io.binnacle.compatibility.ChartMutations.kind;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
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
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Installs releases in one namespace of upstream's control plane, as Helm 4 does, and plays the
/// kubelet for their Pods. Confined to one thread.
///
/// @param patience for how long nothing may change until a workload counts as stuck
record UpstreamNamespace(HttpClient http, String server, String name, Duration patience) {
  private static final Duration POLL = Duration.ofMillis(500);
  private static final String MERGE = "application/merge-patch+json";
  private static final String PODS = "v1 Pod";
  private static final String JOBS = "batch/v1 Job";
  private static final String CLAIMS = "v1 PersistentVolumeClaim";
  private static final List<String> EXPORTED =
      List.of(
          "v1 LimitRange",
          "v1 ResourceQuota",
          "v1 ServiceAccount",
          "v1 ConfigMap",
          "v1 Service",
          "v1 Endpoints",
          CLAIMS,
          PODS,
          "apps/v1 Deployment",
          "apps/v1 ReplicaSet",
          "apps/v1 StatefulSet",
          "apps/v1 DaemonSet",
          "apps/v1 ControllerRevision",
          JOBS,
          "batch/v1 CronJob");
  private static final Set<String> CLUSTER_SCOPED =
      Set.of("Namespace", "Node", "ValidatingAdmissionPolicy", "ValidatingAdmissionPolicyBinding");

  /// Returns a copy of an object for this namespace.
  ObjectNode own(ObjectNode object) {
    ObjectNode copy = object.deepCopy();
    copy.withObject("/metadata").put(kind(object).equals("Namespace") ? "name" : "namespace", name);
    return copy;
  }

  /// Creates the namespace with its settings, and waits until they are in force.
  void create(Collection<ObjectNode> settings) throws Exception {
    for (ObjectNode object : settings) {
      assertThat(apply(own(object))).isEmpty();
    }
    Polling.eventually(
        () ->
            !list("v1 ServiceAccount").isEmpty()
                && list("v1 ResourceQuota").stream()
                    .allMatch(
                        quota -> quota.at("/status/used").size() == quota.at("/spec/hard").size()));
  }

  /// Returns why the release does not come up; empty if it does.
  Optional<String> install(Map<String, ObjectNode> release, boolean isUpgrade) throws Exception {
    ObjectNode workload = ChartMutations.workload(release);
    // A workload comes last, after the settings for its Pods.
    for (ObjectNode object :
        release.values().stream().sorted(Comparator.comparing(workload::equals)).toList()) {
      if (isUpgrade && needsRecreation(object)) {
        send("DELETE", path(object) + "?propagationPolicy=Background", MERGE, "");
        Polling.eventually(() -> send("GET", path(object), MERGE, "").statusCode() == 404);
      }
      Optional<String> rejection = apply(own(object));
      if (rejection.isPresent()) {
        return rejection;
      }
    }
    if (kind(workload).equals("CronJob")) {
      deleteAll(JOBS);
      // The controller starts a missed run at once.
      Instant missed = Instant.now().minus(Duration.ofHours(2)).truncatedTo(ChronoUnit.SECONDS);
      send(
          "PATCH",
          path(workload) + "/status",
          MERGE,
          "{\"status\": {\"lastScheduleTime\": \"" + missed + "\"}}");
    }
    Optional<String> failure = run(workload);
    if (failure.isEmpty() && release.containsKey("Namespace") && !kind(workload).endsWith("Job")) {
      // The release has changed what admission allows, so the Pods must survive their replacement.
      deleteAll(PODS);
      return run(workload);
    }
    return failure;
  }

  /// Flux tries an update first.
  private boolean needsRecreation(ObjectNode object) throws Exception {
    JsonNode annotations = object.at("/metadata/annotations");
    return annotations.has("helm.sh/hook")
        || annotations.has("argocd.argoproj.io/hook")
        || (annotations.has("kustomize.toolkit.fluxcd.io/force") && apply(own(object)).isPresent());
  }

  /// Returns the server's error; empty if it has accepted the object.
  Optional<String> apply(ObjectNode object) throws Exception {
    HttpResponse<String> response =
        send(
            "PATCH",
            path(object) + "?fieldManager=helm&force=true&fieldValidation=Strict",
            "application/apply-patch+yaml",
            object.toString());
    return response.statusCode() < 300
        ? Optional.empty()
        : Optional.of(JSON.readTree(response.body()).path("message").asText());
  }

  /// Starts the Pods that appear, until the workload is complete or stuck.
  private Optional<String> run(ObjectNode workload) throws Exception {
    Set<String> started = new HashSet<>();
    long changed = System.nanoTime();
    while (true) {
      List<ObjectNode> pods = list(PODS);
      long ready =
          pods.stream()
              .filter(pod -> started.contains(pod.at("/metadata/uid").asText()))
              // A workload that an upgrade has renamed keeps running.
              .filter(
                  pod ->
                      pod.at("/metadata/ownerReferences/0/name")
                          .asText()
                          .startsWith(workload.at("/metadata/name").asText()))
              .count();
      if (isComplete(JSON.readTree(send("GET", path(workload), MERGE, "").body()), ready)) {
        return Optional.empty();
      }
      for (ObjectNode pod : pods) {
        if (!started.contains(pod.at("/metadata/uid").asText()) && start(pod)) {
          started.add(pod.at("/metadata/uid").asText());
          changed = System.nanoTime();
        }
      }
      Duration quiet = Duration.ofNanos(System.nanoTime() - changed);
      if (quiet.compareTo(patience.dividedBy(8)) > 0) {
        List<String> warnings =
            list("v1 Event").stream()
                .filter(event -> event.path("type").asText().equals("Warning"))
                .map(event -> event.path("message").asText())
                .toList();
        // A quota may have room again, and other failures leave no Event.
        Optional<String> lasting =
            warnings.stream()
                .filter(
                    each ->
                        each.matches(
                            "(?s).*is (invalid|forbidden): (?!exceeded quota|status unknown|error looking up).*"))
                .findFirst();
        if (lasting.isPresent() || quiet.compareTo(patience) > 0) {
          return lasting.or(() -> Optional.of("stuck: " + warnings.stream().limit(2).toList()));
        }
      }
      Thread.sleep(POLL.plus(quiet.dividedBy(3)));
    }
  }

  /// Returns whether the Pod runs now.
  private boolean start(ObjectNode pod) throws Exception {
    if (!pod.at("/status/phase").asText().equals("Pending")) {
      return true;
    }
    for (JsonNode volume : pod.at("/spec/volumes")) {
      String claim = pod.at("/metadata/name").asText() + "-" + volume.path("name").asText();
      if (volume.has("ephemeral")
          && send("GET", collection(CLAIMS) + "/" + claim, MERGE, "").statusCode() != 200) {
        return false;
      }
    }
    String status =
        pod.at("/metadata/ownerReferences/0/kind").asText().equals("Job")
            ? "{'status': {'phase': 'Succeeded'}}"
            : "{'status': {'phase': 'Running', 'conditions': [{'type': 'Ready', 'status': 'True', 'lastTransitionTime': '2020-01-01T00:00:00Z'}]}}";
    return send("PATCH", path(pod) + "/status", MERGE, status.replace('\'', '"')).statusCode()
        == 200;
  }

  /// @param runningPods the status can still count Pods that were just deleted
  private boolean isComplete(JsonNode workload, long runningPods) throws Exception {
    JsonNode spec = workload.path("spec");
    JsonNode status = workload.path("status");
    if (spec.path("paused").asBoolean() || spec.path("suspend").asBoolean()) {
      return true;
    }
    boolean isCurrent =
        status.path("observedGeneration").asLong() == workload.at("/metadata/generation").asLong();
    int replicas = spec.path("replicas").asInt(1);
    return switch (kind(workload)) {
      case "Job" -> isFinished(workload);
      case "CronJob" -> list(JOBS).stream().anyMatch(UpstreamNamespace::isFinished);
      case "DaemonSet" ->
          isCurrent && runningPods == 1 && status.path("updatedNumberScheduled").asInt() == 1;
      default ->
          isCurrent
              && runningPods == replicas
              && status.path("replicas").asInt() == replicas
              && status.path("updatedReplicas").asInt() == replicas;
    };
  }

  private static boolean isFinished(JsonNode job) {
    return job.at("/status/succeeded").asInt() >= job.at("/spec/completions").asInt(1)
        || job.at("/spec/parallelism").asInt() == 0;
  }

  /// Returns the namespace and its objects, as `kubectl get` prints them.
  List<ObjectNode> export() throws Exception {
    List<ObjectNode> objects = new ArrayList<>();
    objects.add(
        (ObjectNode) JSON.readTree(send("GET", "/api/v1/namespaces/" + name, MERGE, "").body()));
    for (String type : EXPORTED) {
      objects.addAll(list(type));
    }
    return objects;
  }

  /// Ends the retries of the controllers. That costs much less than deleting the namespace.
  void stop(ObjectNode workload) throws Exception {
    deleteAll(type(workload));
  }

  private void deleteAll(String type) throws Exception {
    send("DELETE", collection(type) + "?propagationPolicy=Background", MERGE, "");
  }

  /// @param type an API version, a space and a kind
  private List<ObjectNode> list(String type) throws Exception {
    String[] words = type.split(" ", -1);
    HttpResponse<String> response = send("GET", collection(type), MERGE, "");
    assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
    return JSON.readTree(response.body())
        .path("items")
        .valueStream()
        .map(item -> ((ObjectNode) item).put("apiVersion", words[0]).put("kind", words[1]))
        .toList();
  }

  private String path(ObjectNode object) {
    String own = kind(object).equals("Namespace") ? name : object.at("/metadata/name").asText();
    return collection(type(object)) + "/" + own;
  }

  private static String type(ObjectNode object) {
    return object.path("apiVersion").asText() + " " + kind(object);
  }

  private String collection(String type) {
    String[] words = type.split(" ", -1);
    return (words[0].equals("v1") ? "/api/" : "/apis/")
        + words[0]
        + (CLUSTER_SCOPED.contains(words[1]) ? "/" : "/namespaces/" + name + "/")
        + words[1].toLowerCase(Locale.ROOT).replaceFirst("y$", "ie").replaceFirst("s?$", "s");
  }

  private HttpResponse<String> send(String method, String path, String contentType, String body)
      throws Exception {
    HttpRequest request =
        HttpRequest.newBuilder(URI.create(server + path))
            .header("Authorization", "Bearer " + KubeApiServer.TOKEN)
            .header("Content-Type", contentType)
            .timeout(Duration.ofMinutes(1))
            .method(method, BodyPublishers.ofString(body))
            .build();
    return http.send(request, BodyHandlers.ofString());
  }
}
