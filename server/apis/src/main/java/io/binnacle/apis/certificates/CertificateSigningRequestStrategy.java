package io.binnacle.apis.certificates;

import static io.binnacle.apimachinery.value.ObjectValues.copyMember;

import io.binnacle.apimachinery.value.TextLists;
import io.binnacle.kernel.strategy.KindTraits;
import io.binnacle.kernel.strategy.Strategy;
import io.binnacle.kernel.strategy.UpdateStrategy;
import io.binnacle.kernel.strategy.WriteContext;
import io.binnacle.spi.model.UserInfo;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.List;
import java.util.Optional;

/// The strategy for CertificateSigningRequests: the server records the requesting user, and the
/// specification cannot be updated.
record CertificateSigningRequestStrategy(KindTraits traits) implements Strategy {

  @Override
  public ObjectValue prepareForCreate(ObjectValue object, WriteContext context) {
    UserInfo user = context.user();
    ObjectValue spec =
        object
            .object("spec")
            .orElse(ObjectValue.empty())
            .without("username")
            .without("uid")
            .without("groups")
            .without("extra")
            .with("username", Value.of(user.name()));
    if (!user.uid().isEmpty()) {
      spec = spec.with("uid", Value.of(user.uid()));
    }
    if (!user.groups().isEmpty()) {
      spec = spec.with("groups", TextLists.of(user.groups()));
    }
    if (!user.extra().isEmpty()) {
      ObjectValue.Builder extra = ObjectValue.builder();
      user.extra().keySet().stream()
          .sorted()
          .forEach(k -> extra.put(k, TextLists.of(user.extra().getOrDefault(k, List.of()))));
      spec = spec.with("extra", extra.build());
    }
    return object.with("spec", spec).without("status");
  }

  @Override
  public ObjectValue prepareForUpdate(ObjectValue object, ObjectValue old, WriteContext context) {
    return traits.keepStatus(copyMember(object, old, "spec"), old);
  }

  @Override
  public ObjectValue prepareForStatus(ObjectValue object, ObjectValue old, WriteContext context) {
    ObjectValue kept = Strategy.super.prepareForStatus(object, old, context);
    return CsrConditions.withTimes(
        CsrConditions.withStoredDecisions(kept, old), old, context.now());
  }

  @Override
  public Optional<UpdateStrategy> updateThrough(String subresource) {
    return subresource.equals("approval")
        ? Optional.of(CertificateSigningRequestStrategy::withApproval)
        : Optional.empty();
  }

  /// `/approval` changes only the conditions of a CertificateSigningRequest, and sets their times.
  private static ObjectValue withApproval(
      ObjectValue object, ObjectValue old, WriteContext context) {
    List<Value> conditions =
        CsrConditions.withTimes(object, old, context.now()).items("status", "conditions");
    ObjectValue kept = copyMember(copyMember(object, old, "spec"), old, "status");
    return conditions.isEmpty()
        ? kept.withoutAt("status", "conditions")
        : kept.withAt(new ListValue(conditions), "status", "conditions");
  }
}
