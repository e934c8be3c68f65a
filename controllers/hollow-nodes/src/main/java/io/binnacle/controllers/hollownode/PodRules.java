package io.binnacle.controllers.hollownode;

import io.binnacle.apimachinery.time.GoDuration;
import io.binnacle.controllers.hollownode.kubelet.Processes.Outcome;
import io.binnacle.spi.model.Quantity;
import io.binnacle.views.core.v1.Pod;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Reads the annotations of a pod that determine how its containers are simulated.
/// `binnacle.io/RULE` applies to all regular containers, `binnacle.io/RULE.CONTAINER` only to the
/// container of that name, which can also be an init container.
///
/// | rule | value | default |
/// |---|---|---|
/// | `require-references` | whether the pod waits for its ConfigMaps and Secrets; for the whole pod | the cluster's setting |
/// | `start-delay` | how long the pod is in ContainerCreating; for the whole pod | `0s` |
/// | `waiting-reason` | why the container never starts, e.g. `ImagePullBackOff` | it starts |
/// | `ready-delay` | when it becomes ready after its start, or `never` | `0s` |
/// | `duration` | how long it runs, or `forever` | that of its command if simulated, `1s` in Jobs and hooks, `0s` for init containers, otherwise `forever` |
/// | `exit-code` | its exit code when it ends after `duration` | that of its command if simulated, otherwise `0` |
/// | `failure-probability` | the probability that it ends with `exit-code`, or with 1 if that is 0; otherwise it ends with 0 | |
/// | `termination-delay` | how long it takes to end when the pod is deleted | `0s` |
/// | `logs` | the text that it logs when it starts | the output of its command, or a message that it is simulated |
/// | `log-interval-seconds` | the interval at which it logs the text again | never |
/// | `cpu-usage`, `memory-usage` | its usage in metrics | a tenth of its requests |
///
/// An ended container is restarted by its restart policy: `duration: 5s` with `exit-code: 1` makes
/// a crash loop.
record PodRules(Pod pod) {
  private static final String PREFIX = "binnacle.io/";
  private static final String NEVER = "never";
  private static final String FOREVER = "forever";
  private static final Duration DURATION_OF_JOBS = Duration.ofSeconds(1);

  /// The annotations of pods whose end a deployment tool waits for.
  private static final List<String> HOOKS = List.of("helm.sh/hook", "argocd.argoproj.io/hook");

  /// The kinds of containers, which have different defaults.
  enum Role {
    INIT,
    SIDECAR,
    MAIN,
    /// One that `kubectl debug` has added.
    EPHEMERAL
  }

  /// A rule and the values that it can have.
  private enum Rule {
    REQUIRE_REFERENCES("require-references", "true or false"),
    START_DELAY("start-delay", "a duration such as 5s"),
    WAITING_REASON("waiting-reason", "a reason"),
    READY_DELAY("ready-delay", "a duration or never"),
    DURATION("duration", "a duration or forever"),
    EXIT_CODE("exit-code", "a number from 0 to 255"),
    FAILURE_PROBABILITY("failure-probability", "a number from 0 to 1"),
    TERMINATION_DELAY("termination-delay", "a duration such as 5s"),
    LOG_INTERVAL_SECONDS("log-interval-seconds", "a whole number of seconds"),
    CPU_USAGE("cpu-usage", "a quantity such as 250m"),
    MEMORY_USAGE("memory-usage", "a quantity such as 64Mi");

    private final String text;
    private final String expected;

    Rule(String text, String expected) {
      this.text = text;
      this.expected = expected;
    }

    boolean allows(String value) {
      return switch (this) {
        case START_DELAY, TERMINATION_DELAY -> isDuration(value);
        case READY_DELAY -> value.equals(NEVER) || isDuration(value);
        case DURATION -> value.equals(FOREVER) || isDuration(value);
        case REQUIRE_REFERENCES -> value.equals("true") || value.equals("false");
        case WAITING_REASON -> !value.isEmpty();
        case EXIT_CODE -> value.matches("\\d{1,3}") && Integer.parseInt(value) <= 255;
        case LOG_INTERVAL_SECONDS -> value.matches("[1-9]\\d{0,5}");
        case CPU_USAGE, MEMORY_USAGE -> Quantity.parse(value).isPresent();
        case FAILURE_PROBABILITY -> value.matches("0|1|0?\\.\\d{1,9}");
      };
    }
  }

  private static boolean isDuration(String value) {
    return GoDuration.parseNonNegative(value).isPresent();
  }

  /// Returns what is wrong with the annotations. Rules with wrong values do not apply.
  List<String> problems() {
    List<String> problems = new ArrayList<>();

    for (String name : pod.annotations().keySet()) {
      for (Rule rule : Rule.values()) {
        String annotation = PREFIX + rule.text;
        boolean isRule = name.equals(annotation) || name.startsWith(annotation + ".");
        if (isRule && pod.annotation(name).filter(rule::allows).isEmpty()) {
          problems.add("the annotation " + name + " must be " + rule.expected);
        }
      }
    }
    return problems;
  }

  /// Whether the pod has no rules, and does not belong to a Job.
  boolean areDefaults() {
    return !isOfJob() && pod.annotations().keySet().stream().noneMatch(it -> it.startsWith(PREFIX));
  }

  private boolean isOfJob() {
    return pod.controllerRef().filter(owner -> owner.kind().equals("Job")).isPresent();
  }

  private Optional<String> find(Rule rule, String container, Role role) {
    return pod.annotation(PREFIX + rule.text + "." + container)
        .or(() -> role == Role.MAIN ? pod.annotation(PREFIX + rule.text) : Optional.empty())
        .filter(rule::allows);
  }

  Optional<Boolean> requiresReferences() {
    return find(Rule.REQUIRE_REFERENCES, "", Role.MAIN).map(Boolean::parseBoolean);
  }

  Duration startDelay() {
    return find(Rule.START_DELAY, "", Role.MAIN)
        .flatMap(GoDuration::parseNonNegative)
        .orElse(Duration.ZERO);
  }

  /// @param command what the command of the container does, if it is simulated
  ContainerRules of(String container, Role role, Optional<Outcome> command) {
    return new ContainerRules(
        find(Rule.WAITING_REASON, container, role),
        find(Rule.READY_DELAY, container, role)
            .or(() -> Optional.of("0"))
            .flatMap(GoDuration::parseNonNegative),
        find(Rule.DURATION, container, role)
            .map(GoDuration::parseNonNegative)
            .orElseGet(() -> command.map(Outcome::duration).orElseGet(() -> defaultDuration(role))),
        find(Rule.EXIT_CODE, container, role)
            .map(Integer::parseInt)
            .or(() -> command.map(Outcome::exitCode))
            .orElse(0),
        find(Rule.FAILURE_PROBABILITY, container, role).map(Double::parseDouble),
        find(Rule.TERMINATION_DELAY, container, role)
            .flatMap(GoDuration::parseNonNegative)
            .orElse(Duration.ZERO));
  }

  private Optional<Duration> defaultDuration(Role role) {
    if (role == Role.INIT) {
      return Optional.of(Duration.ZERO);
    }
    boolean isHook =
        HOOKS.stream().anyMatch(hook -> pod.annotation(hook).isPresent())
            && !pod.spec().restartPolicy().equals("Always");
    return role == Role.MAIN && (isOfJob() || isHook)
        ? Optional.of(DURATION_OF_JOBS)
        : Optional.empty();
  }
}
