package io.binnacle.kernel.validation;

import static io.binnacle.kernel.validation.MetadataUpdateRules.Check.AS_CHANGED;
import static io.binnacle.kernel.validation.MetadataUpdateRules.Check.AS_NEW;

import io.binnacle.apimachinery.error.FieldError;
import io.binnacle.kernel.metadata.ObjectMetaRules;
import io.binnacle.kernel.metadata.ObjectNameRule;
import io.binnacle.kernel.resource.ResourceDefinition;
import io.binnacle.spi.value.ObjectValue;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Validates `metadata` of a changed object. kube-apiserver does this several times, and so repeats
/// errors. It applies, in this order:
///
/// 1. the rules for new objects, except that the name need only be valid in a path;
/// 2. the rules for changed objects (`BeforeUpdate`);
/// 3. the checks of the kind's strategy, each of which includes the finalizers.
public final class MetadataUpdateRules {
  /// A check of a kind's strategy.
  enum Check {
    /// Applies the rules for new objects, with the kind's own rule for names.
    AS_NEW,
    /// Applies the rules for changed objects, which compare the object with the stored one.
    AS_CHANGED
  }

  /// The checks of the kinds' strategies, by resource or by resource and subresource. Strategies
  /// that are not listed check `AS_CHANGED` once.
  private static final Map<String, List<Check>> STRATEGY_CHECKS = new HashMap<>();

  static {
    assign(
        List.of(),
        "events",
        "poddisruptionbudgets.policy",
        "poddisruptionbudgets.policy/status",
        "cronjobs.batch/status");
    assign(
        List.of(AS_CHANGED, AS_NEW),
        "pods",
        "configmaps",
        "secrets",
        "serviceaccounts",
        "endpoints",
        "persistentvolumeclaims",
        "controllerrevisions.apps",
        "ingresses.networking.k8s.io",
        "ingressclasses.networking.k8s.io",
        "volumeattributesclasses.storage.k8s.io",
        "apiservices.apiregistration.k8s.io");
    assign(
        List.of(AS_NEW, AS_CHANGED),
        "namespaces",
        "nodes",
        "jobs.batch",
        "roles.rbac.authorization.k8s.io",
        "rolebindings.rbac.authorization.k8s.io",
        "clusterroles.rbac.authorization.k8s.io",
        "clusterrolebindings.rbac.authorization.k8s.io",
        "storageclasses.storage.k8s.io",
        "csistoragecapacities.storage.k8s.io",
        "runtimeclasses.node.k8s.io",
        "resourceclaims.resource.k8s.io",
        "resourceclaimtemplates.resource.k8s.io",
        "deviceclasses.resource.k8s.io",
        "ipaddresses.networking.k8s.io",
        "certificatesigningrequests.certificates.k8s.io",
        "certificatesigningrequests.certificates.k8s.io/status",
        "certificatesigningrequests.certificates.k8s.io/approval");
    assign(
        List.of(AS_NEW),
        "pods/ephemeralcontainers",
        "pods/resize",
        "limitranges",
        "endpointslices.discovery.k8s.io",
        "csinodes.storage.k8s.io",
        "volumeattachments.storage.k8s.io",
        "volumeattachments.storage.k8s.io/status",
        "flowschemas.flowcontrol.apiserver.k8s.io",
        "prioritylevelconfigurations.flowcontrol.apiserver.k8s.io",
        "validatingwebhookconfigurations.admissionregistration.k8s.io",
        "mutatingwebhookconfigurations.admissionregistration.k8s.io",
        "validatingadmissionpolicies.admissionregistration.k8s.io",
        "validatingadmissionpolicybindings.admissionregistration.k8s.io",
        "mutatingadmissionpolicies.admissionregistration.k8s.io",
        "mutatingadmissionpolicybindings.admissionregistration.k8s.io");
    assign(List.of(AS_NEW, AS_NEW), "persistentvolumes");
  }

  private MetadataUpdateRules() {}

  /// Sets the checks of the strategies at these paths.
  private static void assign(List<Check> checks, String... paths) {
    for (String path : paths) {
      STRATEGY_CHECKS.put(path, checks);
    }
  }

  /// Validates the metadata of a changed object. The errors of the kind's own rules are inserted
  /// where upstream reports them: between the two checks of the strategy if it checks `AS_NEW` and
  /// then `AS_CHANGED`, else at the end.
  ///
  /// @param kindErrors the errors of the kind's own rules
  public static List<FieldError> check(
      ResourceDefinition definition,
      String subresource,
      ObjectValue object,
      ObjectValue old,
      List<FieldError> kindErrors) {
    String resource = definition.address().qualifiedResource();
    ObjectMetaRules.CommonErrors common = ObjectMetaRules.CommonErrors.of(object);
    List<FieldError> errors =
        new ArrayList<>(
            ObjectMetaRules.errorsOnCreate(
                ObjectNameRule.PATH_SEGMENT, definition.namespaced(), object, common));
    List<FieldError> changeErrors = ObjectMetaRules.errorsOnUpdate(object, old, common);
    errors.addAll(changeErrors);
    List<FieldError> finalizers = FinalizerRules.check(definition, object);
    List<Check> checks =
        STRATEGY_CHECKS.getOrDefault(
            subresource.isEmpty() ? resource : resource + "/" + subresource, List.of(AS_CHANGED));
    boolean insertBetween = checks.equals(List.of(AS_NEW, AS_CHANGED));
    for (Check check : checks) {
      errors.addAll(
          check == AS_CHANGED
              ? changeErrors
              : ObjectMetaRules.errorsOnCreate(
                  ObjectNameRule.of(resource), definition.namespaced(), object, common));
      errors.addAll(finalizers);
      if (insertBetween && check == AS_NEW) {
        errors.addAll(kindErrors);
      }
    }
    if (!insertBetween) {
      errors.addAll(kindErrors);
    }
    return errors;
  }
}
