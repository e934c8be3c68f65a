package io.binnacle.settings.server;

import static io.binnacle.apimachinery.validation.FieldType.Scalar.ANY;
import static io.binnacle.apimachinery.validation.FieldType.Scalar.STRING_LIST;

import io.binnacle.apimachinery.validation.FieldType;
import io.binnacle.apimachinery.validation.FieldType.ListOf;
import io.binnacle.apimachinery.validation.FieldType.Struct;
import io.binnacle.files.ConfigurationFiles;
import io.binnacle.kernel.plugin.ConfigurationException;
import io.binnacle.settings.KebabCase;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.NullValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/// The configuration of one plugin in an [AdmissionControlFile].
///
/// It takes the place of the plugin's section in Binnacle's own configuration file. Its field names
/// become keys of that file: `runtimeClasses` becomes `runtime-classes`.
///
/// @param path where it stands, for messages
record AdmissionSection(ObjectValue content, String path) {
  private static final String TOLERATION_PLUGIN = "pod-toleration-restriction";
  private static final String SELECTORS = "podNodeSelectorPluginConfig";
  private static final String WEBHOOKS = "apiserver.config.k8s.io/v1 WebhookAdmissionConfiguration";

  /// The `apiVersion` and `kind` of the plugins' configurations. Other versions are accepted too.
  private static final Map<String, String> KINDS =
      Map.of(
          "event-rate-limit",
          "eventratelimit.admission.k8s.io/v1alpha1 Configuration",
          TOLERATION_PLUGIN,
          "podtolerationrestriction.admission.k8s.io/v1alpha1 Configuration",
          "pod-security",
          "pod-security.admission.config.k8s.io/v1 PodSecurityConfiguration",
          "mutating-admission-webhook",
          WEBHOOKS,
          "validating-admission-webhook",
          WEBHOOKS);

  private static final String OLDER_WEBHOOKS = "apiserver.config.k8s.io WebhookAdmission";

  private static final FieldType TOLERATIONS =
      new ListOf(Struct.of(ANY, "key", "operator", "value", "effect", "tolerationSeconds"));

  private static final Struct WEBHOOK_FIELDS =
      Struct.of(ANY, "kubeConfigFile", "staticManifestsDir", "staticOrder");

  /// The fields of the plugins for which kube-apiserver ignores all others.
  private static final Map<String, Struct> LENIENT =
      Map.of(
          "event-rate-limit",
          Struct.of(new ListOf(Struct.of(ANY, "type", "qps", "burst", "cacheSize")), "limits"),
          "image-policy-webhook",
          Struct.of(
              Struct.of(
                  ANY, "kubeConfigFile", "allowTTL", "denyTTL", "retryBackoff", "defaultAllow"),
              "imagePolicy"),
          "pod-node-selector",
          Struct.of(ANY, SELECTORS),
          TOLERATION_PLUGIN,
          Struct.of(TOLERATIONS, "default", "whitelist"),
          "resource-quota",
          Struct.of(
              new ListOf(
                  Struct.of(ANY, "apiGroup", "resource")
                      .and(STRING_LIST, "matchContains")
                      .and(
                          new ListOf(
                              Struct.of(ANY, "scopeName", "operator").and(STRING_LIST, "values")),
                          "matchScopes")),
              "limitedResources"),
          "mutating-admission-webhook",
          WEBHOOK_FIELDS,
          "validating-admission-webhook",
          WEBHOOK_FIELDS);

  /// Go's own JSON decoder reads these, which ignores the case of names.
  private static final Set<String> IGNORING_CASE =
      Set.of("image-policy-webhook", "pod-node-selector");

  /// Returns the plugin's section.
  ///
  /// @param warnings receives a line for each field that is ignored
  AdmissionSection converted(String plugin, Consumer<String> warnings)
      throws ConfigurationException {
    checkKind(plugin);
    ObjectValue members = content;
    for (String name : content.names()) {
      if (name.equalsIgnoreCase("apiVersion") || name.equalsIgnoreCase("kind")) {
        members = members.without(name);
      }
    }
    Struct type = LENIENT.get(plugin);
    if (type != null) {
      Consumer<String> ignored =
          name -> warnings.accept(path + ": the field " + name + " is unknown, and has no effect");
      members =
          (ObjectValue)
              type.withoutNulls(known(members, type, IGNORING_CASE.contains(plugin), ignored));
    }
    Optional<ObjectValue> selectors = members.object(SELECTORS);
    if (selectors.isPresent()) {
      members = members.with(SELECTORS, withEmptySelectors(selectors.get()));
    }
    Optional<ObjectValue> defaults = members.object("defaults");
    if (defaults.isPresent()) {
      members = members.with("defaults", withoutEmptyText(defaults.get()));
    }
    Optional<Value> tolerations = members.get("default");
    if (plugin.equals(TOLERATION_PLUGIN) && tolerations.isPresent()) {
      // The plugin has the key `default-tolerations`: `default` is a keyword of Java, and keys are
      // names of record components.
      members = members.without("default").with("defaultTolerations", tolerations.get());
    }
    return new AdmissionSection((ObjectValue) withKeys(members), path);
  }

  private void checkKind(String plugin) throws ConfigurationException {
    String expected = KINDS.get(plugin);
    String found =
        withoutVersion(
            ConfigurationFiles.header(content, "apiVersion")
                + " "
                + ConfigurationFiles.header(content, "kind"));
    if (expected != null
        && !found.equals(withoutVersion(expected))
        && !(expected.equals(WEBHOOKS) && found.equals(OLDER_WEBHOOKS))) {
      String[] type = expected.split(" ", 2);
      throw new ConfigurationException(path, "must be a " + type[1] + " of " + type[0]);
    }
  }

  private static String withoutVersion(String type) {
    return type.replaceFirst("/[^ ]*", "");
  }

  /// Returns a value without the fields that its type lacks.
  private static Value known(
      Value value, FieldType type, boolean ignoresCase, Consumer<String> ignored) {
    if (type instanceof ListOf(FieldType item) && value instanceof ListValue list) {
      return new ListValue(
          list.stream().map(one -> known(one, item, ignoresCase, ignored)).toList());
    }
    if (!(type instanceof Struct(Map<String, FieldType> fields)
        && value instanceof ObjectValue object)) {
      return value;
    }
    ObjectValue.Builder result = ObjectValue.builder();
    for (int i = 0; i < object.size(); i++) {
      String name = object.nameAt(i);
      Value member = object.valueAt(i);
      fields.entrySet().stream()
          .filter(
              field ->
                  ignoresCase ? field.getKey().equalsIgnoreCase(name) : field.getKey().equals(name))
          .findFirst()
          .ifPresentOrElse(
              field ->
                  result.put(field.getKey(), known(member, field.getValue(), ignoresCase, ignored)),
              () -> ignored.accept(name));
    }
    return result.build();
  }

  /// In a map of strings, null is an empty one.
  private static ObjectValue withEmptySelectors(ObjectValue selectors) {
    ObjectValue.Builder result = ObjectValue.builder();
    for (int i = 0; i < selectors.size(); i++) {
      result.put(
          selectors.nameAt(i),
          selectors.valueAt(i) == NullValue.NULL ? Value.of("") : selectors.valueAt(i));
    }
    return result.build();
  }

  /// An empty level or version of Pod Security is the default one.
  private static ObjectValue withoutEmptyText(ObjectValue defaults) {
    ObjectValue result = defaults;
    for (String name : defaults.names()) {
      if (defaults.hasTextAt("", name)) {
        result = result.without(name);
      }
    }
    return result;
  }

  /// Converts the field names in a value to keys of the configuration file.
  private static Value withKeys(Value value) {
    return switch (value) {
      case ObjectValue object -> {
        ObjectValue.Builder renamed = ObjectValue.builder(object.size());
        for (int i = 0; i < object.size(); i++) {
          renamed.put(KebabCase.of(object.nameAt(i)), withKeys(object.valueAt(i)));
        }
        yield renamed.build();
      }
      case ListValue list ->
          new ListValue(list.items().stream().map(AdmissionSection::withKeys).toList());
      default -> value;
    };
  }
}
