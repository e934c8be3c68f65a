package io.binnacle.apis.core.serviceaccount;

import io.binnacle.apimachinery.value.ObjectValues;
import io.binnacle.apis.defaults.ListItems;
import io.binnacle.kernel.strategy.KindTraits;
import io.binnacle.kernel.strategy.Strategy;
import io.binnacle.kernel.strategy.WriteContext;
import io.binnacle.spi.value.ObjectValue;

/// The strategy for ServiceAccounts: references to secrets are reduced to names, since the secrets
/// are in the same namespace.
record ServiceAccountStrategy(KindTraits traits) implements Strategy {

  @Override
  public ObjectValue prepareForCreate(ObjectValue object, WriteContext context) {
    return withNamesOnly(traits.beginGeneration(traits.dropStatus(object)));
  }

  @Override
  public ObjectValue prepareForUpdate(ObjectValue object, ObjectValue old, WriteContext context) {
    return withNamesOnly(traits.raiseGeneration(traits.keepStatus(object, old), old));
  }

  private static ObjectValue withNamesOnly(ObjectValue account) {
    return ListItems.mapObjectsAt(
        account, secret -> ObjectValues.copyMember(ObjectValue.empty(), secret, "name"), "secrets");
  }
}
