package io.binnacle.apis.certificates;

import io.binnacle.apimachinery.error.FieldError;
import io.binnacle.apimachinery.validation.ValidatedField;
import io.binnacle.apis.kind.ClusterLookups;
import io.binnacle.kernel.strategy.KindTraits;
import io.binnacle.kernel.strategy.Strategy;
import io.binnacle.kernel.strategy.WriteContext;
import io.binnacle.kinds.rbac.SignerPermissions;
import io.binnacle.spi.model.KubernetesFeatures;
import io.binnacle.spi.value.ObjectValue;
import java.util.ArrayList;
import java.util.List;

/// The strategy for PodCertificateRequests: only a user with the permission `sign` for the signer
/// may change the status. Unlike for CertificateSigningRequests, this check is no admission plugin
/// and cannot be disabled.
record PodCertificateRequestStrategy(
    KindTraits traits, ClusterLookups cluster, KubernetesFeatures features) implements Strategy {
  @Override
  public List<FieldError> validateStatus(
      ObjectValue object, ObjectValue old, WriteContext context) {
    List<FieldError> errors = new ArrayList<>();
    PodCertificateStatusRules.check(
        ValidatedField.root(object, errors).in(features), old, context.now());
    // Any write through a version that hides the key removes it, which only the signer may do.
    boolean isHarmless =
        PodCertificateStatusRules.isUnchanged(object, old)
            && !PodCertificateRequestRules.hidesKey(old, features);
    if (!errors.isEmpty() || isHarmless) {
      return errors;
    }
    String signer = old.text("spec", "signerName").orElse("");
    boolean maySign =
        SignerPermissions.anyOf(context.user(), "sign", signer).stream()
            .anyMatch(access -> cluster.denialReason().apply(access).isEmpty());
    return maySign
        ? List.of()
        : List.of(
            FieldError.forbidden(
                "spec.signerName",
                "User "
                    + FieldError.quote(context.user().name())
                    + " is not permitted to \"sign\" for signer "
                    + FieldError.quote(signer)));
  }
}
