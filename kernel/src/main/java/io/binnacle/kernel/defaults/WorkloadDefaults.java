package io.binnacle.kernel.defaults;

import static io.binnacle.kernel.defaults.BuiltInDefaults.isZero;

import io.binnacle.kernel.codec.JsonReader;
import io.binnacle.kernel.codec.MalformedException;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;

/// Sets those defaults in `apps`, `batch` and `autoscaling` that depend on other fields.
final class WorkloadDefaults {
  private static final String APPS = "io.k8s.api.apps.v1.";
  private static final String ROLLING_UPDATE = "RollingUpdate";
  private static final ObjectValue ZEROS =
      ObjectValue.builder().put("maxUnavailable", 0).put("maxSurge", 0).build();
  private static final String CPU_TARGET = "targetCPUUtilizationPercentage";
  private static final long DEFAULT_CPU_TARGET = 80;
  private static final long DEFAULT_BACKOFF_LIMIT = 6;

  private WorkloadDefaults() {}

  static Map<String, UnaryOperator<ObjectValue>> rules() {
    Map<String, UnaryOperator<ObjectValue>> rules = new HashMap<>();
    ObjectValue quarters =
        ObjectValue.builder().put("maxUnavailable", "25%").put("maxSurge", "25%").build();
    rules.put(APPS + "DeploymentStrategy", strategy -> withRollingUpdate(strategy, quarters));
    ObjectValue oneByOne =
        ObjectValue.builder().put("maxUnavailable", 1).put("maxSurge", 0).build();
    rules.put(APPS + "DaemonSetUpdateStrategy", strategy -> withRollingUpdate(strategy, oneByOne));
    ObjectValue partition = ObjectValue.of("partition", Value.of(0));
    // Unlike in Deployments and DaemonSets, `rollingUpdate` is not added to a strategy that has a
    // type.
    rules.put(
        APPS + "StatefulSetUpdateStrategy",
        strategy -> withRollingUpdateDefaults(strategy, isZero(strategy, "type"), partition));
    rules.put(APPS + "StatefulSetSpec", WorkloadDefaults::withTypesOfClaimTemplates);
    rules.put("io.k8s.api.batch.v1.Job", WorkloadDefaults::withJobDefaults);
    rules.put("io.k8s.api.autoscaling.v1.HorizontalPodAutoscaler", WorkloadDefaults::withCpuTarget);
    rules.put(
        "io.k8s.api.autoscaling.v2.HorizontalPodAutoscalerSpec", WorkloadDefaults::withCpuMetric);
    rules.put(
        "io.k8s.api.autoscaling.v2.HorizontalPodAutoscalerBehavior",
        WorkloadDefaults::withScalingRules);
    return rules;
  }

  /// Sets defaults of `rollingUpdate` for a strategy of type RollingUpdate.
  ///
  /// @param always whether to add `rollingUpdate` if it is missing
  private static ObjectValue withRollingUpdateDefaults(
      ObjectValue strategy, boolean always, ObjectValue defaults) {
    ObjectValue typedStrategy =
        isZero(strategy, "type") ? strategy.with("type", Value.of(ROLLING_UPDATE)) : strategy;
    Optional<ObjectValue> rollingUpdate = typedStrategy.object("rollingUpdate");
    return isRollingUpdate(typedStrategy) && (always || rollingUpdate.isPresent())
        ? typedStrategy.with(
            "rollingUpdate", MissingFields.add(rollingUpdate.orElse(ObjectValue.empty()), defaults))
        : typedStrategy;
  }

  /// Sets defaults of `rollingUpdate`. In a strategy of another type that has `rollingUpdate`, its
  /// missing fields become zero.
  private static ObjectValue withRollingUpdate(ObjectValue strategy, ObjectValue defaults) {
    ObjectValue typedStrategy = withRollingUpdateDefaults(strategy, /* always= */ true, defaults);
    Optional<ObjectValue> rollingUpdate = typedStrategy.object("rollingUpdate");
    return rollingUpdate.isPresent() && !isRollingUpdate(typedStrategy)
        ? typedStrategy.with("rollingUpdate", MissingFields.add(rollingUpdate.get(), ZEROS))
        : typedStrategy;
  }

  private static boolean isRollingUpdate(ObjectValue strategy) {
    return strategy.text("type").orElse("").equals(ROLLING_UPDATE);
  }

  /// Sets `kind` and `apiVersion` of `volumeClaimTemplates`.
  private static ObjectValue withTypesOfClaimTemplates(ObjectValue spec) {
    List<Value> templates = new ArrayList<>();
    for (Value value : spec.items("volumeClaimTemplates")) {
      templates.add(
          value instanceof ObjectValue template
              ? template
                  .with("kind", Value.of("PersistentVolumeClaim"))
                  .with("apiVersion", Value.of("v1"))
              : value);
    }
    return templates.isEmpty() ? spec : spec.with("volumeClaimTemplates", new ListValue(templates));
  }

  /// Sets the defaults that apply to Jobs but not to job templates.
  private static ObjectValue withJobDefaults(ObjectValue job) {
    ObjectValue spec = job.object("spec").orElse(ObjectValue.empty());
    if (!spec.has("completions") && !spec.has("parallelism")) {
      spec = spec.with("completions", Value.of(1)).with("parallelism", Value.of(1));
    }
    if (!spec.has("parallelism")) {
      spec = spec.with("parallelism", Value.of(1));
    }
    if (!spec.has("backoffLimit")) {
      spec =
          spec.with(
              "backoffLimit",
              Value.of(
                  spec.has("backoffLimitPerIndex") ? Integer.MAX_VALUE : DEFAULT_BACKOFF_LIMIT));
    }
    if (!spec.has("completionMode")) {
      spec = spec.with("completionMode", Value.of("NonIndexed"));
    }
    if (!spec.has("suspend")) {
      spec = spec.with("suspend", Value.of(false));
    }
    if (!spec.has("podReplacementPolicy")) {
      boolean hasFailurePolicy = spec.has("podFailurePolicy");
      spec =
          spec.with(
              "podReplacementPolicy",
              Value.of(hasFailurePolicy ? "Failed" : "TerminatingOrFailed"));
    }
    if (!spec.has("manualSelector")) {
      spec = spec.with("manualSelector", Value.of(false));
    }
    Optional<ObjectValue> labels = spec.object("template", "metadata", "labels");
    boolean unlabelled = job.object("metadata", "labels").filter(l -> !l.isEmpty()).isEmpty();
    ObjectValue result = job.with("spec", spec);
    return unlabelled && labels.filter(l -> !l.isEmpty()).isPresent()
        ? result.withAt(labels.get(), "metadata", "labels")
        : result;
  }

  /// Sets the CPU target of an `autoscaling/v1` autoscaler unless its annotation has other metrics.
  private static ObjectValue withCpuTarget(ObjectValue autoscaler) {
    boolean hasMetrics =
        autoscaler.at("spec", CPU_TARGET).isPresent() || !annotatedMetrics(autoscaler).isEmpty();
    return hasMetrics
        ? autoscaler
        : autoscaler.withAt(Value.of(DEFAULT_CPU_TARGET), "spec", CPU_TARGET);
  }

  private static List<Value> annotatedMetrics(ObjectValue autoscaler) {
    Optional<String> annotation =
        autoscaler.text("metadata", "annotations", "autoscaling.alpha.kubernetes.io/metrics");
    try {
      return annotation.isPresent()
              && JsonReader.read(annotation.get().getBytes(StandardCharsets.UTF_8))
                  instanceof ListValue metrics
          ? metrics.items()
          : List.of();
    } catch (MalformedException nonsense) {
      return List.of();
    }
  }

  /// Sets the CPU target of an `autoscaling/v2` autoscaler without metrics.
  private static ObjectValue withCpuMetric(ObjectValue spec) {
    if (!isZero(spec, "metrics")) {
      return spec;
    }
    ObjectValue target =
        ObjectValue.builder()
            .put("type", "Utilization")
            .put("averageUtilization", DEFAULT_CPU_TARGET)
            .build();
    ObjectValue cpu =
        ObjectValue.builder()
            .put("type", "Resource")
            .put("resource", ObjectValue.builder().put("name", "cpu").put("target", target).build())
            .build();
    return spec.with("metrics", ListValue.of(cpu));
  }

  /// Completes `behavior` with the default scaling rules.
  private static ObjectValue withScalingRules(ObjectValue behaviour) {
    ObjectValue up =
        withScalingRuleDefaults(
            behaviour.object("scaleUp").orElse(ObjectValue.empty()),
            ListValue.of(scalingPolicy("Pods", 4), scalingPolicy("Percent", 100)));
    if (!up.has("stabilizationWindowSeconds")) {
      up = up.with("stabilizationWindowSeconds", Value.of(0));
    }
    ObjectValue down =
        withScalingRuleDefaults(
            behaviour.object("scaleDown").orElse(ObjectValue.empty()),
            ListValue.of(scalingPolicy("Percent", 100)));
    return behaviour.with("scaleUp", up).with("scaleDown", down);
  }

  private static ObjectValue withScalingRuleDefaults(ObjectValue rules, ListValue policies) {
    ObjectValue result = rules;
    if (!result.has("selectPolicy")) {
      result = result.with("selectPolicy", Value.of("Max"));
    }
    return result.has("policies") ? result : result.with("policies", policies);
  }

  private static ObjectValue scalingPolicy(String type, long value) {
    return ObjectValue.builder()
        .put("type", type)
        .put("value", value)
        .put("periodSeconds", 15)
        .build();
  }
}
