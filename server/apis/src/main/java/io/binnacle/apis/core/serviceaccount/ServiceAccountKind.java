package io.binnacle.apis.core.serviceaccount;

import static io.binnacle.apimachinery.table.PrintedObject.row;
import static io.binnacle.apis.defaults.TypeDefault.constant;
import static io.binnacle.apis.kind.MetadataRules.Check.AS_CHANGED;
import static io.binnacle.apis.kind.MetadataRules.Check.AS_NEW;
import static io.binnacle.kernel.operation.Verb.CREATE;

import io.binnacle.apimachinery.error.WarningList;
import io.binnacle.apimachinery.validation.ValidatedField;
import io.binnacle.apimachinery.version.VersionChange;
import io.binnacle.apis.kind.KindBuilder;
import io.binnacle.apis.kind.KindDefinition;
import io.binnacle.apis.token.TokenRequests;
import io.binnacle.apis.warning.AnnotationWarnings;
import io.binnacle.apis.warning.KindWarnings;
import io.binnacle.kernel.operation.OperationRequest;
import io.binnacle.kernel.request.RequestNotes;
import io.binnacle.kernel.strategy.KindTraits;
import io.binnacle.kernel.write.Reviewer;
import io.binnacle.spi.model.GroupVersionKind;
import io.binnacle.spi.model.KubernetesFeatures;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.ObjectValue;
import java.util.function.Consumer;

/// The kind ServiceAccount of `v1`.
public final class ServiceAccountKind {
  private static final String ENFORCE_MOUNTABLE_SECRETS = "kubernetes.io/enforce-mountable-secrets";

  private ServiceAccountKind() {}

  public static KindBuilder definition(KubernetesFeatures features) {
    return KindDefinition.namespaced("v1", "ServiceAccount", "serviceaccounts")
        .shortNames("sa")
        .subresource(
            "token",
            new GroupVersionKind("authentication.k8s.io", "v1", "TokenRequest"),
            server -> server.engine().review(new TokenIssuer(server.tokens())),
            CREATE)
        .traits(KindTraits.plain().withDeletedObjectReturned().withItemsWithoutKey())
        .strategy(ServiceAccountStrategy::new)
        .defaults(
            constant(
                "authentication.v1.TokenRequestSpec",
                "expirationSeconds",
                TokenRequests.DEFAULT_SECONDS))
        .metadataChecks("", AS_CHANGED, AS_NEW)
        .warnings(new ServiceAccountWarnings())
        .table(
            ServiceAccountKind.class,
            o ->
                VersionChange.NO_SECRETS_COLUMN.isIn(features)
                    ? row(o.name(), o.age())
                    : row(o.name(), o.count("secrets"), o.age()));
  }

  private static final class ServiceAccountWarnings implements KindWarnings {
    @Override
    public void onCreate(ValidatedField account, WarningList warnings) {
      AnnotationWarnings.checkDeprecatedAnnotation(
          account.field("metadata", "annotations"),
          ENFORCE_MOUNTABLE_SECRETS,
          "deprecated in v1.32+; prefer separate namespaces to isolate access to mounted secrets",
          warnings);
    }

    @Override
    public void onUpdate(ValidatedField account, ValidatedField old, WarningList warnings) {
      if (!old.field("metadata", "annotations").entry(ENFORCE_MOUNTABLE_SECRETS).isPresent()) {
        onCreate(account, warnings);
      }
    }
  }

  private record TokenIssuer(TokenRequests tokens) implements Reviewer {
    @Override
    public ObjectValue review(
        OperationRequest request,
        ObjectValue tokenRequest,
        Consumer<ObjectValue> validatingAdmission) {
      return tokens.answer(
          new ObjectKey(request.namespace(), request.name()),
          tokenRequest,
          validatingAdmission,
          new RequestNotes(request.warnings(), request.audit()));
    }
  }
}
