package io.binnacle.cluster.upgrade;

import io.binnacle.cluster.upgrade.CompatibilityFindings.Cause;
import io.binnacle.spi.value.ObjectValue;
import java.util.Set;

/// Recognizes what the control plane and kubelets write for themselves. They do without it in
/// another version, and an administrator could not remove it for good.
final class SystemManagedContent {
  private static final Set<String> MANAGERS =
      Set.of(
          "kube-apiserver", "kube-controller-manager", "kube-scheduler", "kubelet", "hollow-nodes");
  private static final String SERVING_SIGNER = "kubernetes.io/kube-apiserver-serving";

  private SystemManagedContent() {}

  /// Returns whether a cause concerns only such data in a built-in object.
  static boolean explains(Cause cause, ObjectValue object) {
    return switch (cause.effect()) {
      case NOT_SERVED ->
          cause.resource().equals("clustertrustbundles.certificates.k8s.io")
              && object.hasTextAt(SERVING_SIGNER, "spec", "signerName");
      case CREATE_REJECTED, FIELD_UNKNOWN, FIELD_DISABLED -> isOwnStatus(cause.field(), object);
      case UNREADABLE, EXPRESSION_REJECTED, UPDATE_REJECTED, UNCHECKED -> false;
    };
  }

  private static boolean isOwnStatus(String field, ObjectValue object) {
    String[] path = field.split("[.\\[]", -1);
    return path.length > 1
        && path[0].equals("status")
        && object.objects("metadata", "managedFields").stream()
            .filter(entry -> entry.at("fieldsV1", "f:status", "f:" + path[1]).isPresent())
            .allMatch(entry -> MANAGERS.contains(entry.text("manager").orElse("")));
  }
}
