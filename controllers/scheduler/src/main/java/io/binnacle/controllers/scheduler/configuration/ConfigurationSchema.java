package io.binnacle.controllers.scheduler.configuration;

import io.binnacle.apimachinery.time.GoDuration;
import io.binnacle.controllers.scheduler.configuration.FieldType.ListOf;
import io.binnacle.controllers.scheduler.configuration.FieldType.Scalar;
import io.binnacle.controllers.scheduler.configuration.FieldType.Struct;
import io.binnacle.spi.value.BoolValue;
import io.binnacle.spi.value.NumberValue;
import io.binnacle.spi.value.NumberValue.IntegerNumber;
import io.binnacle.spi.value.TextValue;
import java.util.List;
import java.util.Map;

/// The fields of `kubescheduler.config.k8s.io/v1`.
final class ConfigurationSchema {
  private static final FieldType ANY = new Scalar("any value", _ -> true);
  private static final FieldType STRING = new Scalar("a string", TextValue.class::isInstance);
  private static final FieldType BOOLEAN = new Scalar("true or false", BoolValue.class::isInstance);
  private static final FieldType NUMBER = new Scalar("a number", NumberValue.class::isInstance);
  private static final FieldType INT64 = new Scalar("an integer", IntegerNumber.class::isInstance);
  private static final FieldType INT32 =
      new Scalar(
          "a 32-bit integer",
          value -> value instanceof IntegerNumber(long number) && number == (int) number);
  private static final FieldType DURATION =
      new Scalar(
          "a duration such as 15s",
          value ->
              value instanceof TextValue text
                  && GoDuration.parse(text.text()) instanceof GoDuration.Valid);

  static final String API_VERSION = "kubescheduler.config.k8s.io/v1";
  static final String KIND = "KubeSchedulerConfiguration";

  private static final Struct TYPED = Struct.of(STRING, "apiVersion", "kind");
  private static final FieldType STRINGS = new ListOf(STRING);
  private static final FieldType PLUGINS =
      new ListOf(Struct.of(STRING, "name").and(INT32, "weight"));

  private static final Struct PROFILE =
      Struct.of(STRING, "schedulerName")
          .and(INT32, "percentageOfNodesToScore")
          .and(
              Struct.of(
                  Struct.of(PLUGINS, "enabled", "disabled"),
                  UpstreamPlugins.extensionPoints().toArray(String[]::new)),
              "plugins")
          .and(new ListOf(Struct.of(STRING, "name").and(ANY, "args")), "pluginConfig");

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
          .and(new ListOf(PROFILE), "profiles")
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
  static void check(ConfigField file, ValidationResults findings) {
    findings.requireOneOf(file.child("apiVersion"), List.of(API_VERSION));
    findings.requireOneOf(file.child("kind"), List.of(KIND));
    CONFIGURATION.check(file, findings);
    for (ConfigField profile : file.child("profiles").items()) {
      for (ConfigField plugin : profile.child("pluginConfig").items()) {
        checkArguments(plugin.child("name").text(), plugin.child("args"), findings);
      }
    }
  }

  /// kube-scheduler does not decode the arguments of plugins that have none, or that it lacks.
  private static void checkArguments(
      String plugin, ConfigField arguments, ValidationResults findings) {
    Struct type = ARGUMENTS.get(plugin);
    if (type == null) {
      return;
    }
    type.check(arguments, findings);
    if (!arguments.child("apiVersion").text().isEmpty()) {
      findings.requireOneOf(arguments.child("apiVersion"), List.of(API_VERSION));
    }
    if (!arguments.child("kind").text().isEmpty()) {
      findings.requireOneOf(arguments.child("kind"), List.of(plugin + "Args"));
    }
  }
}
