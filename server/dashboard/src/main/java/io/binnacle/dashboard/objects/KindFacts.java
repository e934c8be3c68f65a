package io.binnacle.dashboard.objects;

import io.binnacle.apimachinery.diff.Excerpt;
import io.binnacle.dashboard.health.Timestamps;
import io.binnacle.spi.value.ObjectValue;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Stream;

/// What a summary keeps of some kinds, for the problems that take several objects to see.
public sealed interface KindFacts {
  /// The fields that [#of] reads.
  List<String> FIELDS =
      List.of(
          "eventTime",
          "involvedObject.kind",
          "involvedObject.uid",
          "lastTimestamp",
          "message",
          "metadata.creationTimestamp",
          "metadata.name",
          "reason",
          "series",
          "spec.containers.ports",
          "spec.defaultBackend.service",
          "spec.initContainers.ports",
          "spec.initContainers.restartPolicy",
          "spec.nodeName",
          "spec.ports",
          "spec.rules.http.paths.backend.service",
          "spec.selector",
          "spec.storageClassName",
          "spec.type",
          "spec.volumes.ephemeral",
          "spec.volumes.name",
          "spec.volumes.persistentVolumeClaim",
          "status",
          "type",
          "volumeBindingMode");

  KindFacts NONE = new None();

  record None() implements KindFacts {}

  /// @param subject the UID of the object that the Event is about
  /// @param time of the last occurrence
  record Event(String subject, Instant time, boolean isWarning, String reason, String message)
      implements KindFacts {
    private static final int MAX_NAME_LENGTH = 100;
    private static final int MAX_MESSAGE_LENGTH = 500;
  }

  /// A port of a container that a Service can select by name.
  record NamedPort(String name, String protocol) implements Comparable<NamedPort> {
    private static final Comparator<NamedPort> ORDER =
        Comparator.comparing(NamedPort::name).thenComparing(NamedPort::protocol);

    private static Stream<NamedPort> of(ObjectValue port, String nameField) {
      return port.text(nameField).stream()
          .map(name -> new NamedPort(name, port.text("protocol").orElse("TCP")));
    }

    @Override
    public int compareTo(NamedPort other) {
      return ORDER.compare(this, other);
    }
  }

  /// A Pod that has named ports, or waits for a Node and has PVCs.
  ///
  /// @param claims the names of its PVCs; empty once it has a Node
  record Pod(List<NamedPort> ports, List<String> claims) implements KindFacts {}

  /// A Pod that has succeeded or failed, and is no endpoint of a Service.
  record FinishedPod() implements KindFacts {}

  /// @param selector empty if the Service selects no Pods
  /// @param targets the `targetPort`s that are names
  /// @param ports the names and numbers of its ports; empty if clients can use any
  record Service(ObjectValue selector, List<NamedPort> targets, NavigableSet<String> ports)
      implements KindFacts {}

  /// An Ingress that sends traffic to Services.
  record Ingress(List<Backend> backends) implements KindFacts {
    /// @param port a name or a number
    public record Backend(String service, String port) {}
  }

  /// @param storageClass empty if the PVC has none
  record Claim(String storageClass) implements KindFacts {}

  record StorageClass(boolean waitsForConsumer) implements KindFacts {}

  record CronJob(Optional<Instant> lastSuccess) implements KindFacts {}

  /// Estimates the memory of the lists that a client can make long.
  static long heapSize(KindFacts facts) {
    long bytesPerItem = 128;
    return bytesPerItem
        * switch (facts) {
          case Pod pod -> pod.ports().size() + pod.claims().size();
          case Service service -> service.targets().size() + service.ports().size();
          case Ingress ingress -> ingress.backends().size();
          case None _, FinishedPod _, Event _, Claim _, StorageClass _, CronJob _ -> 0;
        };
  }

  /// @param resource such as `cronjobs.batch`
  static KindFacts of(String resource, ObjectValue object) {
    return switch (resource) {
      case "events" -> event(object);
      case "pods" -> pod(object);
      case "services" -> service(object);
      case "ingresses.networking.k8s.io" -> ingress(object);
      case "persistentvolumeclaims" ->
          new Claim(object.text("spec", "storageClassName").orElse(""));
      case "storageclasses.storage.k8s.io" ->
          new StorageClass(object.hasTextAt("WaitForFirstConsumer", "volumeBindingMode"));
      case "cronjobs.batch" -> new CronJob(Timestamps.at(object, "status", "lastSuccessfulTime"));
      default -> NONE;
    };
  }

  private static KindFacts pod(ObjectValue pod) {
    if (pod.hasTextAt("Succeeded", "status", "phase")
        || pod.hasTextAt("Failed", "status", "phase")) {
      return new FinishedPod();
    }
    Stream<ObjectValue> sidecars =
        pod.objects("spec", "initContainers").stream()
            .filter(container -> container.hasTextAt("Always", "restartPolicy"));
    List<NamedPort> ports =
        Stream.concat(pod.objects("spec", "containers").stream(), sidecars)
            .flatMap(container -> container.objects("ports").stream())
            .flatMap(port -> NamedPort.of(port, "name"))
            .toList();
    List<String> claims = pod.text("spec", "nodeName").isPresent() ? List.of() : claims(pod);
    return ports.isEmpty() && claims.isEmpty() ? NONE : new Pod(ports, claims);
  }

  private static List<String> claims(ObjectValue pod) {
    String ephemeralPrefix = pod.text("metadata", "name").orElse("") + "-";
    return pod.objects("spec", "volumes").stream()
        .flatMap(
            volume ->
                (volume.has("ephemeral")
                        ? volume.text("name").map(ephemeralPrefix::concat)
                        : volume.text("persistentVolumeClaim", "claimName"))
                    .stream())
        .toList();
  }

  private static KindFacts service(ObjectValue service) {
    ObjectValue spec =
        service
            .object("spec")
            .filter(found -> !found.hasTextAt("ExternalName", "type"))
            .orElse(ObjectValue.empty());
    List<ObjectValue> ports = spec.objects("ports");
    NavigableSet<String> namesAndNumbers = new TreeSet<>();
    for (ObjectValue port : ports) {
      port.text("name").ifPresent(namesAndNumbers::add);
      port.integer("port").map(String::valueOf).ifPresent(namesAndNumbers::add);
    }
    return new Service(
        spec.object("selector").orElse(ObjectValue.empty()),
        ports.stream().flatMap(port -> NamedPort.of(port, "targetPort")).toList(),
        Collections.unmodifiableNavigableSet(namesAndNumbers));
  }

  private static KindFacts ingress(ObjectValue ingress) {
    Stream<ObjectValue> ofRules =
        ingress.objects("spec", "rules").stream()
            .flatMap(rule -> rule.objects("http", "paths").stream())
            .flatMap(path -> path.object("backend", "service").stream());
    List<Ingress.Backend> backends =
        Stream.concat(ingress.object("spec", "defaultBackend", "service").stream(), ofRules)
            // The AWS Load Balancer Controller's name for an action that is no Service.
            .filter(service -> !service.hasTextAt("use-annotation", "port", "name"))
            .map(
                service ->
                    new Ingress.Backend(
                        service.text("name").orElse(""),
                        service
                            .text("port", "name")
                            .or(() -> service.integer("port", "number").map(String::valueOf))
                            .orElse("")))
            .toList();
    return backends.isEmpty() ? NONE : new Ingress(backends);
  }

  /// Leaves out the many normal Events that explain nothing.
  private static KindFacts event(ObjectValue event) {
    boolean isWarning = event.hasTextAt("Warning", "type");
    if (!isWarning && !event.hasTextAt("PersistentVolumeClaim", "involvedObject", "kind")) {
      return NONE;
    }
    Instant time =
        Stream.of(
                "series.lastObservedTime",
                "lastTimestamp",
                "eventTime",
                "metadata.creationTimestamp")
            .flatMap(path -> Timestamps.at(event, path.split("\\.", -1)).stream())
            .findFirst()
            .orElse(Instant.EPOCH);
    return new Event(
        Excerpt.of(event.text("involvedObject", "uid").orElse(""), Event.MAX_NAME_LENGTH),
        time,
        isWarning,
        Excerpt.of(event.text("reason").orElse(""), Event.MAX_NAME_LENGTH),
        Excerpt.of(event.text("message").orElse(""), Event.MAX_MESSAGE_LENGTH));
  }
}
