package io.binnacle.kernel.catalog;

import io.binnacle.apimachinery.error.ApiErrors;
import io.binnacle.spi.model.GroupVersionKind;
import java.util.Map;
import java.util.Set;

/// The fields of each built-in kind that field selectors can name, and the errors for others.
/// Upstream calls the name of a field in a selector its label.
final class BuiltInFieldLabels {
  /// The field labels of a kind for which upstream registers a conversion function.
  ///
  /// @param labels the supported labels
  /// @param refusal the error message for others, which the refused label follows
  private record FieldLabels(Set<String> labels, String refusal) {}

  private static final String DEFAULT_REFUSAL = "field label not supported: ";

  private static final Map<String, FieldLabels> BY_KIND =
      Map.ofEntries(
          entry(
              "v1/Pod",
              "metadata.name",
              "metadata.namespace",
              "spec.nodeName",
              "spec.restartPolicy",
              "spec.schedulerName",
              "spec.serviceAccountName",
              "spec.hostNetwork",
              "status.phase",
              "status.podIP",
              "status.podIPs",
              "status.nominatedNodeName"),
          entry("v1/Node", "metadata.name", "spec.unschedulable"),
          entry(
              "v1/ReplicationController", "metadata.name", "metadata.namespace", "status.replicas"),
          entry(
              "v1/Event",
              "involvedObject.kind",
              "involvedObject.namespace",
              "involvedObject.name",
              "involvedObject.uid",
              "involvedObject.apiVersion",
              "involvedObject.resourceVersion",
              "involvedObject.fieldPath",
              "reason",
              "reportingComponent",
              "source",
              "type",
              "metadata.namespace",
              "metadata.name"),
          entry(
              "events.k8s.io/v1/Event",
              "regarding.kind",
              "regarding.namespace",
              "regarding.name",
              "regarding.uid",
              "regarding.apiVersion",
              "regarding.resourceVersion",
              "regarding.fieldPath",
              "reason",
              "reportingController",
              "type",
              "metadata.namespace",
              "metadata.name"),
          entry("v1/Namespace", "status.phase", "metadata.name"),
          entry("v1/Secret", "type", "metadata.namespace", "metadata.name"),
          entry("v1/Service", "metadata.namespace", "metadata.name", "spec.clusterIP", "spec.type"),
          entry(
              "certificates.k8s.io/v1/CertificateSigningRequest",
              "metadata.name",
              "spec.signerName"),
          Map.entry(
              "resource.k8s.io/v1/ResourceSlice",
              new FieldLabels(
                  Set.of("metadata.name", "spec.nodeName", "spec.driver"),
                  "field label not supported for resource.k8s.io/v1, Kind=ResourceSlice: ")));

  private BuiltInFieldLabels() {}

  private static Map.Entry<String, FieldLabels> entry(String kind, String... labels) {
    return Map.entry(kind, new FieldLabels(Set.of(labels), DEFAULT_REFUSAL));
  }

  /// Returns the field that a label in a field selector stands for.
  ///
  /// @throws io.binnacle.apimachinery.error.ApiException 400 if the kind does not support the label
  static String fieldOf(GroupVersionKind kind, String label) {
    String key = kind.apiVersion() + "/" + kind.kind();
    if (key.equals("v1/Pod") && label.equals("spec.host")) {
      return "spec.nodeName";
    }
    if (key.equals("batch/v1/Job")) {
      return fieldOfJob(label);
    }
    FieldLabels fieldLabels = BY_KIND.get(key);
    if (fieldLabels != null) {
      if (fieldLabels.labels().contains(label)) {
        return label;
      }
      throw ApiErrors.badRequest(fieldLabels.refusal() + label);
    }
    if (label.equals("metadata.name") || label.equals("metadata.namespace")) {
      return label;
    }
    throw ApiErrors.badRequest(
        "\""
            + label
            + "\" is not a known field selector: only \"metadata.name\","
            + " \"metadata.namespace\"");
  }

  private static String fieldOfJob(String label) {
    return switch (label) {
      case "metadata.name", "metadata.namespace", "status.successful" -> label;
      default -> throw ApiErrors.badRequest("field label \"" + label + "\" not supported for Job");
    };
  }
}
