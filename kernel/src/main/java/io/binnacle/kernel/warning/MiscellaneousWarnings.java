package io.binnacle.kernel.warning;

import io.binnacle.apimachinery.error.FieldError;
import io.binnacle.kernel.validation.ValidatedField;
import io.binnacle.spi.model.Quantity;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/// Creates the warnings about kinds that have only a few warnings each. Pure.
final class MiscellaneousWarnings {
  private static final String MANAGED_BY = "endpointslice.kubernetes.io/managed-by";
  private static final String ENFORCE_MOUNTABLE_SECRETS = "kubernetes.io/enforce-mountable-secrets";
  private static final String BETA_CLASS_ANNOTATION = "volume.beta.kubernetes.io/storage-class";

  private MiscellaneousWarnings() {}

  /// Adds the same warnings for a changed object as for a new one.
  private record OnCreateAndUpdate(KindWarnings creation) implements KindWarnings {
    @Override
    public void onCreate(ValidatedField object, List<String> warnings) {
      creation.onCreate(object, warnings);
    }

    @Override
    public void onUpdate(ValidatedField object, ValidatedField old, List<String> warnings) {
      creation.onCreate(object, warnings);
    }
  }

  static Map<String, KindWarnings> kinds() {
    Map<String, KindWarnings> kinds = new HashMap<>();
    kinds.put(
        "persistentvolumes", new OnCreateAndUpdate(MiscellaneousWarnings::checkPersistentVolume));
    kinds.put("persistentvolumeclaims", new OnCreateAndUpdate(MiscellaneousWarnings::checkClaim));
    kinds.put(
        "storageclasses.storage.k8s.io",
        new OnCreateAndUpdate(MiscellaneousWarnings::checkStorageClass));
    kinds.put(
        "csistoragecapacities.storage.k8s.io",
        new OnCreateAndUpdate(
            (object, warnings) ->
                NodeLabelWarnings.checkSelector(object.field("nodeTopology"), warnings)));
    kinds.put(
        "runtimeclasses.node.k8s.io",
        new OnCreateAndUpdate(MiscellaneousWarnings::checkRuntimeClass));
    kinds.put(
        "resourceslices.resource.k8s.io",
        new OnCreateAndUpdate(MiscellaneousWarnings::checkResourceSlice));
    kinds.put("nodes", new OnCreateAndUpdate(MiscellaneousWarnings::checkNode));
    kinds.put("endpoints", new OnCreateAndUpdate(MiscellaneousWarnings::checkEndpoints));
    kinds.put(
        "networkpolicies.networking.k8s.io",
        new OnCreateAndUpdate(MiscellaneousWarnings::checkNetworkPolicy));
    kinds.put("resourcequotas", MiscellaneousWarnings::checkQuota);
    kinds.put("ingresses.networking.k8s.io", new IngressWarnings());
    kinds.put("endpointslices.discovery.k8s.io", new EndpointSliceWarnings());
    kinds.put("serviceaccounts", new ServiceAccountWarnings());
    kinds.put("csidrivers.storage.k8s.io", new CsiDriverWarnings());
    kinds.put("customresourcedefinitions.apiextensions.k8s.io", new SchemaFormatWarnings());
    return kinds;
  }

  private static void checkResourceSlice(ValidatedField slice, List<String> warnings) {
    ValidatedField driver = slice.field("spec", "driver");
    if (!driver.text().equals(driver.text().toLowerCase(Locale.ROOT))) {
      warnings.add(
          driver.path()
              + ": driver names should be lowercase; "
              + FieldError.quote(driver.text())
              + " contains uppercase characters");
    }
  }

  private static void checkPersistentVolume(ValidatedField volume, List<String> warnings) {
    ValidatedField annotations = volume.field("metadata", "annotations");
    checkDeprecatedAnnotation(
        annotations,
        BETA_CLASS_ANNOTATION,
        "deprecated since v1.8; use \"storageClassName\" attribute instead",
        warnings);
    checkDeprecatedAnnotation(
        annotations,
        "volume.beta.kubernetes.io/mount-options",
        "deprecated since v1.31; use \"mountOptions\" attribute instead",
        warnings);
    ValidatedField spec = volume.field("spec");
    ValidatedField policy = spec.field("persistentVolumeReclaimPolicy");
    if (policy.is("Recycle")) {
      warnings.add(
          policy.path()
              + ": The Recycle reclaim policy is deprecated. Instead, the recommended approach is"
              + " to use dynamic provisioning.");
    }
    for (ValidatedField term :
        spec.field("nodeAffinity", "required", "nodeSelectorTerms").items()) {
      NodeLabelWarnings.checkKeys(term, warnings);
    }
    checkVolumeSource(
        spec, "cephfs", "cephfs", "deprecated in v1.28, non-functional in v1.31+", warnings);
    checkVolumeSource(
        spec,
        "photonPersistentDisk",
        "photonPersistentDisk",
        "deprecated in v1.11, non-functional in v1.16+",
        warnings);
    checkVolumeSource(
        spec, "scaleIO", "scaleIO", "deprecated in v1.16, non-functional in v1.22+", warnings);
    checkVolumeSource(
        spec, "storageos", "storageOS", "deprecated in v1.22, non-functional in v1.25+", warnings);
    checkVolumeSource(
        spec, "glusterfs", "glusterfs", "deprecated in v1.25, non-functional in v1.26+", warnings);
    checkVolumeSource(
        spec, "rbd", "rbd", "deprecated in v1.28, non-functional in v1.31+", warnings);
  }

  /// @param reportedField the name of the field as upstream's message spells it
  private static void checkVolumeSource(
      ValidatedField spec, String field, String reportedField, String why, List<String> warnings) {
    if (spec.field(field).isPresent()) {
      warnings.add(spec.path() + "." + reportedField + ": " + why);
    }
  }

  private static void checkDeprecatedAnnotation(
      ValidatedField annotations, String key, String why, List<String> warnings) {
    if (annotations.entry(key).isPresent()) {
      warnings.add(annotations.entry(key).path() + ": " + why);
    }
  }

  private static void checkClaim(ValidatedField claim, List<String> warnings) {
    checkDeprecatedAnnotation(
        claim.field("metadata", "annotations"),
        BETA_CLASS_ANNOTATION,
        "deprecated since v1.8; use \"storageClassName\" attribute instead",
        warnings);
    FractionalByteWarnings.checkClaim(claim.field("spec"), warnings);
  }

  private static void checkStorageClass(ValidatedField object, List<String> warnings) {
    for (ValidatedField topology : object.field("allowedTopologies").items()) {
      for (ValidatedField expression : topology.field("matchLabelExpressions").items()) {
        ValidatedField key = expression.field("key");
        NodeLabelWarnings.deprecation(key.text())
            .ifPresent(why -> warnings.add(key.path() + ": " + why));
      }
    }
  }

  private static void checkRuntimeClass(ValidatedField object, List<String> warnings) {
    ValidatedField selector = object.field("scheduling", "nodeSelector");
    for (String label : selector.keys()) {
      NodeLabelWarnings.deprecation(label)
          .ifPresent(why -> warnings.add(selector.path() + ": " + why));
    }
  }

  private static void checkNode(ValidatedField node, List<String> warnings) {
    if (node.field("spec", "configSource").isPresent()) {
      warnings.add("spec.configSource: the feature is removed");
    }
    if (!node.field("spec", "externalID").isEmpty()) {
      warnings.add("spec.externalID: this field is deprecated, and is unused by Kubernetes");
    }
    node.field("spec", "podCIDRs")
        .items()
        .forEach(network -> AddressWarnings.checkNetwork(network, warnings));
  }

  private static void checkEndpoints(ValidatedField endpoints, List<String> warnings) {
    if (endpoints
        .field("metadata", "labels")
        .entry("endpoints.kubernetes.io/managed-by")
        .is("endpoint-controller")) {
      return;
    }
    for (ValidatedField subset : endpoints.field("subsets").items()) {
      for (String list : List.of("addresses", "notReadyAddresses")) {
        for (ValidatedField address : subset.field(list).items()) {
          AddressWarnings.checkAddress(address.field("ip"), warnings);
        }
      }
    }
  }

  private static void checkNetworkPolicy(ValidatedField policy, List<String> warnings) {
    for (ValidatedField rule : policy.field("spec", "ingress").items()) {
      rule.field("from").items().forEach(peer -> checkPeer(peer, warnings));
    }
    for (ValidatedField rule : policy.field("spec", "egress").items()) {
      rule.field("to").items().forEach(peer -> checkPeer(peer, warnings));
    }
  }

  private static void checkPeer(ValidatedField peer, List<String> warnings) {
    ValidatedField block = peer.field("ipBlock");
    AddressWarnings.checkNetwork(block.field("cidr"), warnings);
    block
        .field("except")
        .items()
        .forEach(network -> AddressWarnings.checkNetwork(network, warnings));
  }

  private static void checkQuota(ValidatedField quota, List<String> warnings) {
    ValidatedField hard = quota.field("spec", "hard");
    for (String resource : List.of("cpu", "memory", "storage", "ephemeral-storage")) {
      boolean mayOmitPrefix = resource.equals("cpu") || resource.equals("memory");
      String requestName =
          mayOmitPrefix && !hard.entry("requests." + resource).isPresent()
              ? resource
              : "requests." + resource;
      Optional<Quantity> request = Quantity.parse(hard.entry(requestName).text());
      Optional<Quantity> limit = Quantity.parse(hard.entry("limits." + resource).text());
      if (request.isPresent() && limit.isPresent() && request.get().compareTo(limit.get()) > 0) {
        warnings.add(
            "ResourceQuota "
                + requestName
                + " ("
                + request.get()
                + ") should be less than limits."
                + resource
                + " ("
                + limit.get()
                + ")");
      }
    }
  }

  private static final class IngressWarnings implements KindWarnings {
    private static final String CLASS = "kubernetes.io/ingress.class";

    @Override
    public void onCreate(ValidatedField ingress, List<String> warnings) {
      if (ingress.field("metadata", "annotations").entry(CLASS).isPresent()
          && !ingress.field("spec", "ingressClassName").isPresent()) {
        warnings.add(
            "annotation \""
                + CLASS
                + "\" is deprecated, please use 'spec.ingressClassName' instead");
      }
    }

    @Override
    public void onStatusUpdate(ValidatedField ingress, List<String> warnings) {
      AddressWarnings.checkLoadBalancerStatus(ingress, warnings);
    }
  }

  private static final class EndpointSliceWarnings implements KindWarnings {
    @Override
    public void onCreate(ValidatedField slice, List<String> warnings) {
      if (slice.field("addressType").is("FQDN")) {
        // Upstream's message names `spec`, which an EndpointSlice does not have.
        warnings.add("spec.addressType: FQDN endpoints are deprecated");
      }
      checkAddresses(slice, warnings);
    }

    @Override
    public void onUpdate(ValidatedField slice, ValidatedField old, List<String> warnings) {
      checkAddresses(slice, warnings);
    }

    private static void checkAddresses(ValidatedField slice, List<String> warnings) {
      ValidatedField manager = slice.field("metadata", "labels").entry(MANAGED_BY);
      if (manager.is("endpointslice-controller.k8s.io")
          || manager.is("endpointslicemirroring-controller.k8s.io")) {
        return;
      }
      for (ValidatedField endpoint : slice.field("endpoints").items()) {
        endpoint
            .field("addresses")
            .items()
            .forEach(address -> AddressWarnings.checkAddress(address, warnings));
      }
    }
  }

  private static final class ServiceAccountWarnings implements KindWarnings {
    @Override
    public void onCreate(ValidatedField account, List<String> warnings) {
      checkDeprecatedAnnotation(
          account.field("metadata", "annotations"),
          ENFORCE_MOUNTABLE_SECRETS,
          "deprecated in v1.32+; prefer separate namespaces to isolate access to mounted secrets",
          warnings);
    }

    @Override
    public void onUpdate(ValidatedField account, ValidatedField old, List<String> warnings) {
      if (!old.field("metadata", "annotations").entry(ENFORCE_MOUNTABLE_SECRETS).isPresent()) {
        onCreate(account, warnings);
      }
    }
  }

  private static final class CsiDriverWarnings implements KindWarnings {
    @Override
    public void onCreate(ValidatedField driver, List<String> warnings) {
      if (!driver.field("spec", "tokenRequests").isEmpty()
          && !driver.field("spec", "serviceAccountTokenInSecrets").isPresent()) {
        warnings.add(
            "spec.serviceAccountTokenInSecrets is unset; if supported by this CSI driver, set to"
                + " true to prevent possible logging of tokens in volume attributes");
      }
    }

    @Override
    public void onUpdate(ValidatedField driver, ValidatedField old, List<String> warnings) {
      String[] requests = {"spec", "tokenRequests"};
      if (!driver.field(requests).value().equals(old.field(requests).value())) {
        onCreate(driver, warnings);
      }
    }
  }
}
