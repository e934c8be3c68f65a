package io.binnacle.controllers.scheduler.configuration;

import static io.binnacle.apimachinery.validation.FieldType.Scalar.ANY;
import static io.binnacle.apimachinery.validation.FieldType.Scalar.BOOLEAN;
import static io.binnacle.apimachinery.validation.FieldType.Scalar.DURATION;
import static io.binnacle.apimachinery.validation.FieldType.Scalar.INT32;
import static io.binnacle.apimachinery.validation.FieldType.Scalar.INT64;
import static io.binnacle.apimachinery.validation.FieldType.Scalar.NUMBER;
import static io.binnacle.apimachinery.validation.FieldType.Scalar.STRING;

import io.binnacle.apimachinery.error.FieldError;
import io.binnacle.apimachinery.validation.FieldType;
import io.binnacle.apimachinery.validation.FieldType.ListOf;
import io.binnacle.apimachinery.validation.FieldType.Mismatch;
import io.binnacle.apimachinery.validation.FieldType.Struct;
import io.binnacle.apimachinery.validation.FieldType.UnknownField;
import io.binnacle.apimachinery.validation.FieldType.WrongType;
import io.binnacle.apimachinery.validation.ValidatedField;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;

/// The fields of `kubescheduler.config.k8s.io/v1`.
final class ConfigurationSchema {
  static final String API_VERSION = "kubescheduler.config.k8s.io/v1";
  static final String KIND = "KubeSchedulerConfiguration";

  private static final Struct TYPED = Struct.of(STRING, "apiVersion", "kind");
  private static final FieldType STRINGS = new ListOf(STRING);
  private static final FieldType PLUGINS =
      new ListOf(Struct.of(STRING, "name").and(INT32, "weight"));

  private static final Struct EXTENDER =
      Struct.of(STRING, "urlPrefix", "filterVerb", "preemptVerb", "prioritizeVerb", "bindVerb")
          .and(INT64, "weight")
          .and(BOOLEAN, "enableHTTPS", "nodeCacheCapable", "ignorable")
          .and(DURATION, "httpTimeout")
          .and(
              Struct.of(STRING, "serverName", "certFile", "keyFile", "caFile")
                  .and(STRING, "certData", "keyData", "caData")
                  .and(BOOLEAN, "insecure"),
              "tlsConfig")
          .and(
              new ListOf(Struct.of(STRING, "name").and(BOOLEAN, "ignoredByScheduler")),
              "managedResources");

  /// The fields of the file, except for `profiles`.
  private static final Struct CONFIGURATION =
      TYPED
          .and(INT32, "parallelism", "percentageOfNodesToScore")
          .and(INT64, "podInitialBackoffSeconds", "podMaxBackoffSeconds")
          .and(BOOLEAN, "enableProfiling", "enableContentionProfiling", "delayCacheUntilActive")
          .and(
              Struct.of(BOOLEAN, "leaderElect")
                  .and(DURATION, "leaseDuration", "renewDeadline", "retryPeriod")
                  .and(STRING, "resourceLock", "resourceName", "resourceNamespace"),
              "leaderElection")
          .and(
              Struct.of(STRING, "kubeconfig", "acceptContentTypes", "contentType")
                  .and(NUMBER, "qps")
                  .and(INT32, "burst"),
              "clientConnection")
          .and(new ListOf(EXTENDER), "extenders");

  private static final FieldType RESOURCES =
      new ListOf(Struct.of(STRING, "name").and(INT64, "weight"));
  private static final FieldType SHAPE = new ListOf(Struct.of(INT32, "utilization", "score"));
  private static final FieldType REQUIREMENTS =
      new ListOf(Struct.of(STRING, "key", "operator").and(STRINGS, "values"));
  private static final FieldType TERM = Struct.of(REQUIREMENTS, "matchExpressions", "matchFields");

  private static final Struct AFFINITY =
      Struct.of(
              Struct.of(new ListOf(TERM), "nodeSelectorTerms"),
              "requiredDuringSchedulingIgnoredDuringExecution")
          .and(
              new ListOf(Struct.of(INT32, "weight").and(TERM, "preference")),
              "preferredDuringSchedulingIgnoredDuringExecution");

  private static final Struct CONSTRAINT =
      Struct.of(INT32, "maxSkew", "minDomains")
          .and(STRING, "topologyKey", "whenUnsatisfiable", "nodeAffinityPolicy", "nodeTaintsPolicy")
          .and(STRINGS, "matchLabelKeys")
          .and(ANY, "labelSelector");

  private static final Struct STRATEGY =
      Struct.of(STRING, "type")
          .and(RESOURCES, "resources")
          .and(Struct.of(SHAPE, "shape"), "requestedToCapacityRatio");

  private static final Map<String, Struct> ARGUMENTS =
      Map.of(
          "DefaultPreemption",
          TYPED.and(INT32, "minCandidateNodesPercentage", "minCandidateNodesAbsolute"),
          "DynamicResources",
          TYPED.and(DURATION, "filterTimeout", "bindingTimeout"),
          "InterPodAffinity",
          TYPED
              .and(INT32, "hardPodAffinityWeight")
              .and(BOOLEAN, "ignorePreferredTermsOfExistingPods"),
          "NodeAffinity",
          TYPED.and(AFFINITY, "addedAffinity"),
          "NodeResourcesBalancedAllocation",
          TYPED.and(RESOURCES, "resources"),
          "NodeResourcesFit",
          TYPED
              .and(STRINGS, "ignoredResources", "ignoredResourceGroups")
              .and(STRATEGY, "scoringStrategy"),
          "PodTopologySpread",
          TYPED.and(new ListOf(CONSTRAINT), "defaultConstraints").and(STRING, "defaultingType"),
          "VolumeBinding",
          TYPED.and(INT64, "bindTimeoutSeconds").and(SHAPE, "shape"));

  private ConfigurationSchema() {}

  /// Adds the errors that kube-scheduler finds while it decodes the file.
  static void check(ValidatedField file) {
    file.field("apiVersion").requireOneOfStrings(List.of(API_VERSION));
    file.field("kind").requireOneOfStrings(List.of(KIND));
    Struct profileType = profile(new UpstreamPlugins(file.features().version()));
    CONFIGURATION
        .and(new ListOf(profileType), "profiles")
        .mismatches(file)
        .forEach(ConfigurationSchema::report);
    for (ValidatedField profile : file.field("profiles").items()) {
      for (ValidatedField plugin : profile.field("pluginConfig").items()) {
        checkArguments(plugin.field("name").text(), plugin.field("args"));
      }
    }
  }

  private static Struct profile(UpstreamPlugins plugins) {
    return Struct.of(STRING, "schedulerName")
        .and(INT32, "percentageOfNodesToScore")
        .and(
            Struct.of(
                Struct.of(PLUGINS, "enabled", "disabled"),
                plugins.extensionPoints().toArray(String[]::new)),
            "plugins")
        .and(new ListOf(Struct.of(STRING, "name").and(ANY, "args")), "pluginConfig");
  }

  /// kube-scheduler does not decode the arguments of plugins that have none, or that it lacks.
  private static void checkArguments(String plugin, ValidatedField arguments) {
    Struct type = ARGUMENTS.get(plugin);
    if (type == null) {
      return;
    }
    type.mismatches(arguments).forEach(ConfigurationSchema::report);
    if (!arguments.field("apiVersion").text().isEmpty()) {
      arguments.field("apiVersion").requireOneOfStrings(List.of(API_VERSION));
    }
    if (!arguments.field("kind").text().isEmpty()) {
      arguments.field("kind").requireOneOfStrings(List.of(plugin + "Args"));
    }
  }

  private static void report(Mismatch mismatch) {
    switch (mismatch) {
      case UnknownField(ValidatedField field, String name, Struct parent) ->
          field.report(
              "unknown field "
                  + FieldError.quote(name)
                  + "; the known fields are "
                  + names(parent));
      case WrongType(ValidatedField field, Struct struct) ->
          field.report("must be a map with the fields " + names(struct));
      case WrongType(ValidatedField field, ListOf _) -> field.report("must be a list");
      case WrongType(ValidatedField field, FieldType type) ->
          field.reportInvalid("must be " + type.description());
    }
  }

  private static String names(Struct struct) {
    return String.join(", ", new TreeSet<>(struct.fields().keySet()));
  }
}
