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
/// | `start-delay` | how long the pod is in ContainerCreating, or `never`; for the whole pod | `0s` |
/// | `waiting-reason` | why the container never starts, e.g. `ImagePullBackOff` | it starts |
/// | `waiting-message` | the message for that reason | |
/// | `ready-delay` | when it becomes ready after its start, or `never` | the cluster's setting |
/// | `duration` | how long it runs, or `forever` | that of its command if simulated, `1s` in Jobs and hooks, `0s` for init containers, otherwise `forever` |
/// | `exit-code` | its exit code when it ends after `duration` | that of its command if simulated, otherwise `0` |
/// | `exit-reason`, `exit-message` | what its status says after a failure, e.g. `OOMKilled` | `Error` |
/// | `failure-probability` | the probability that it ends with `exit-code`, or with 1 if that is 0; otherwise it ends with 0 | |
/// | `termination-delay` | how long it takes to end when the pod is deleted; `never` for the whole pod | `0s` |
/// | `logs` | the text that it logs when it starts | the output of its command, or a message that it is simulated |
/// | `log-interval-seconds` | the interval at which it logs the text again | never |
/// | `cpu-usage`, `memory-usage` | its usage in metrics | a tenth of its requests |
///
/// An ended container is restarted by its restart policy: `duration: 5s` with `exit-code: 1` makes
/// a crash loop.
record PodRules(Pod pod) {
  static final String PREFIX = "binnacle.io/";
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
    START_DELAY("start-delay", "a duration or never"),
    WAITING_REASON("waiting-reason", "a reason"),
    WAITING_MESSAGE("waiting-message", "a message"),
    READY_DELAY("ready-delay", "a duration or never"),
    DURATION("duration", "a duration or forever"),
    EXIT_CODE("exit-code", "a number from 0 to 255"),
    EXIT_REASON("exit-reason", "a reason"),
    EXIT_MESSAGE("exit-message", "a message"),
    FAILURE_PROBABILITY("failure-probability", "a number from 0 to 1"),
    TERMINATION_DELAY("termination-delay", "a duration or never"),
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
        case START_DELAY, READY_DELAY, TERMINATION_DELAY ->
            value.equals(NEVER) || isDuration(value);
        case DURATION -> value.equals(FOREVER) || isDuration(value);
        case REQUIRE_REFERENCES -> value.equals("true") || value.equals("false");
        case WAITING_REASON, WAITING_MESSAGE, EXIT_REASON, EXIT_MESSAGE -> !value.isEmpty();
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

  /// Returns nothing if the pod never starts.
  Optional<Duration> startDelay() {
    return find(Rule.START_DELAY, "", Role.MAIN)
        .map(GoDuration::parseNonNegative)
        .orElse(Optional.of(Duration.ZERO));
  }

  boolean neverStops() {
    return find(Rule.TERMINATION_DELAY, "", Role.MAIN).filter(NEVER::equals).isPresent();
  }

  /// @param command what the command of the container does, if it is simulated
  /// @param readyDelay the cluster's setting
  ContainerRules of(String container, Role role, Optional<Outcome> command, Duration readyDelay) {
    return new ContainerRules(
        find(Rule.WAITING_REASON, container, role),
        find(Rule.WAITING_MESSAGE, container, role).orElse(""),
        find(Rule.READY_DELAY, container, role)
            .map(GoDuration::parseNonNegative)
            .orElse(Optional.of(role == Role.MAIN ? readyDelay : Duration.ZERO)),
        find(Rule.DURATION, container, role)
            .map(GoDuration::parseNonNegative)
            .orElseGet(() -> command.map(Outcome::duration).orElseGet(() -> defaultDuration(role))),
        find(Rule.EXIT_CODE, container, role)
            .map(Integer::parseInt)
            .or(() -> command.map(Outcome::exitCode))
            .orElse(0),
        find(Rule.EXIT_REASON, container, role),
        find(Rule.EXIT_MESSAGE, container, role).orElse(""),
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
