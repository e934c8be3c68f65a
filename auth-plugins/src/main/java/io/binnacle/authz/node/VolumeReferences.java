package io.binnacle.authz.node;

import io.binnacle.authz.node.RelatedObject.Kind;
import io.binnacle.spi.value.ObjectValue;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// A bound PersistentVolume: its claim, and the Secrets that a kubelet needs to mount it.
///
/// @param secrets by the rules of upstream's `VisitPVSecretNames`
record VolumeReferences(RelatedObject claim, Set<RelatedObject> secrets) {
  /// The volume types whose Secret is in the claim's namespace unless the reference names another
  /// one.
  private static final List<String> TYPES_WITH_DEFAULT_NAMESPACE =
      List.of("cephfs", "flexVolume", "rbd", "scaleIO", "iscsi");

  /// The volume types whose reference must name the namespace of the Secret.
  private static final List<String> TYPES_WITH_EXPLICIT_NAMESPACE = List.of("cinder", "storageos");

  private static final List<String> CSI_FIELDS =
      List.of("nodePublishSecretRef", "nodeStageSecretRef", "nodeExpandSecretRef");

  /// Returns empty for a volume that no claim uses.
  static Optional<VolumeReferences> of(ObjectValue volume) {
    return volume
        .object("spec", "claimRef")
        .map(
            reference -> {
              String namespace = reference.text("namespace").orElse("");
              RelatedObject claim =
                  new RelatedObject(Kind.CLAIM, namespace, reference.text("name").orElse(""));
              return new VolumeReferences(claim, secrets(volume, namespace));
            });
  }

  private static Set<RelatedObject> secrets(ObjectValue volume, String claimNamespace) {
    Set<RelatedObject> secrets = new HashSet<>();
    volume
        .object("spec", "azureFile")
        .ifPresent(source -> add(secrets, source, "secretName", "secretNamespace", claimNamespace));
    for (String type : TYPES_WITH_DEFAULT_NAMESPACE) {
      volume
          .object("spec", type, "secretRef")
          .ifPresent(reference -> add(secrets, reference, "name", "namespace", claimNamespace));
    }
    for (String type : TYPES_WITH_EXPLICIT_NAMESPACE) {
      volume
          .object("spec", type, "secretRef")
          .ifPresent(reference -> add(secrets, reference, "name", "namespace", ""));
    }
    for (String field : CSI_FIELDS) {
      volume
          .object("spec", "csi", field)
          .ifPresent(reference -> add(secrets, reference, "name", "namespace", ""));
    }
    return secrets;
  }

  private static void add(
      Set<RelatedObject> secrets,
      ObjectValue reference,
      String nameField,
      String namespaceField,
      String namespaceIfUnset) {
    String name = reference.text(nameField).orElse("");
    String namespace =
        reference.text(namespaceField).filter(text -> !text.isEmpty()).orElse(namespaceIfUnset);
    if (!name.isEmpty()) {
      secrets.add(new RelatedObject(Kind.SECRET, namespace, name));
    }
  }
}
