package io.binnacle.kinds.localprocess;

import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.views.core.v1.Pod;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Identifies a workload, or a single pod.
public record WorkloadRef(Kind kind, String namespace, String name) {
  /// The name of a Job that a CronJob has created ends with its time in minutes.
  private static final Pattern SCHEDULED_JOB = Pattern.compile("(.+)-\\d{8,}");

  /// The kinds whose containers a local process can replace.
  public enum Kind {
    DEPLOYMENT("apps", "deploy"),
    STATEFULSET("apps", "sts"),
    DAEMONSET("apps", "ds"),
    REPLICASET("apps", "rs"),
    JOB("batch", "job"),
    CRONJOB("batch", "cj"),
    REPLICATIONCONTROLLER("", "rc"),
    POD("", "po");

    private final String group;
    private final String shortName;

    Kind(String group, String shortName) {
      this.group = group;
      this.shortName = shortName;
    }

    /// Accepts the names that kubectl accepts, such as `deploy` and `deployments.apps`.
    public static Optional<Kind> parse(String text) {
      return Stream.of(values()).filter(kind -> kind.hasName(text)).findFirst();
    }

    private boolean hasName(String text) {
      return Stream.of(singular(), resource().resource(), shortName)
          .anyMatch(
              name -> text.equalsIgnoreCase(name) || text.equalsIgnoreCase(name + "." + group));
    }

    public String singular() {
      return name().toLowerCase(Locale.ROOT);
    }

    public GroupVersionResource resource() {
      return new GroupVersionResource(group, "v1", singular() + "s");
    }
  }

  /// Returns the outermost workload of a pod, or the pod itself if it has none.
  public static WorkloadRef of(Pod pod) {
    return owners(pod).getLast();
  }

  public boolean owns(Pod pod) {
    return owners(pod).contains(this);
  }

  /// Returns the pod, its controller, and that controller's. The last follows from the names that
  /// Kubernetes generates, so that a new pod is recognized without waiting for other caches.
  private static List<WorkloadRef> owners(Pod pod) {
    List<WorkloadRef> owners = new ArrayList<>();
    owners.add(new WorkloadRef(Kind.POD, pod.namespace(), pod.name()));
    pod.controllerRef()
        .flatMap(
            owner ->
                Kind.parse(owner.kind())
                    .map(kind -> new WorkloadRef(kind, pod.namespace(), owner.name())))
        .ifPresent(owners::add);
    owners.getLast().creator(pod).ifPresent(owners::add);
    return owners;
  }

  private Optional<WorkloadRef> creator(Pod pod) {
    return switch (kind) {
      case REPLICASET ->
          pod.label("pod-template-hash")
              .filter(hash -> name.endsWith("-" + hash))
              .map(hash -> name.substring(0, name.length() - hash.length() - 1))
              .map(deployment -> new WorkloadRef(Kind.DEPLOYMENT, namespace, deployment));
      case JOB ->
          Optional.of(SCHEDULED_JOB.matcher(name))
              .filter(Matcher::matches)
              .map(job -> new WorkloadRef(Kind.CRONJOB, namespace, job.group(1)));
      default -> Optional.empty();
    };
  }

  /// Returns the command that runs a local program in place of this workload, for messages.
  public String runCommand() {
    // Unlike the name of an object, that in an owner reference can be any text.
    String word = name.matches("[-.a-z0-9]{1,253}") ? name : "NAME";
    return "binnacle run %s/%s -n %s -- COMMAND".formatted(kind.singular(), word, namespace);
  }

  @Override
  public String toString() {
    return kind.singular() + "/" + name;
  }
}
