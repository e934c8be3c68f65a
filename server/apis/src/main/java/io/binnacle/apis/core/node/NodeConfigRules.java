package io.binnacle.apis.core.node;

import io.binnacle.apimachinery.name.NameRules;
import io.binnacle.apimachinery.validation.Formats;
import io.binnacle.apimachinery.validation.ValidatedField;
import io.binnacle.apis.validation.GoStruct;
import java.util.List;

/// Validates the kubelet configuration sources in the specification and status of a Node. These
/// fields are no longer used, but upstream still validates them when a Node changes.
final class NodeConfigRules {
  private NodeConfigRules() {}

  static void check(ValidatedField node) {
    checkSource(node.field("spec", "configSource"), /* inStatus= */ false);
    ValidatedField config = node.field("status", "config");
    for (String member : List.of("assigned", "active", "lastKnownGood")) {
      checkSource(config.field(member), /* inStatus= */ true);
    }
  }

  /// @param inStatus whether the source is in the status, where it must contain the uid and
  ///   resourceVersion of the ConfigMap
  private static void checkSource(ValidatedField source, boolean inStatus) {
    if (!source.isPresent()) {
      return;
    }
    ValidatedField configMap = source.field("configMap");
    if (!configMap.isPresent()) {
      source.reportInvalid(
          "exactly one reference subfield must be non-nil",
          GoStruct.NODE_CONFIG_SOURCE.toJson(source));
      return;
    }
    for (String member : List.of("uid", "resourceVersion")) {
      ValidatedField version = configMap.field(member);
      if (inStatus) {
        version.requireNonEmpty();
      } else if (!version.isEmpty()) {
        version.reportForbidden(member + " must not be set in spec");
      }
    }
    configMap.field("namespace").checkRequired(NameRules::dnsLabel);
    configMap.field("name").checkRequired(NameRules::dnsSubdomain);
    configMap.field("kubeletConfigKey").checkRequired(Formats::configKey);
  }
}
