package io.binnacle.apis.apiregistration;

import io.binnacle.kernel.strategy.KindTraits;
import io.binnacle.kernel.strategy.Strategy;
import io.binnacle.kernel.strategy.WriteContext;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.ObjectValue;

/// The strategy for APIServices: an APIService without `spec.service` is served by this server and
/// becomes `Available` on creation.
record ApiServiceStrategy(KindTraits traits) implements Strategy {
  @Override
  public ObjectValue prepareForCreate(ObjectValue object, WriteContext context) {
    ObjectValue apiService = traits.beginGeneration(traits.dropStatus(object));
    if (apiService.at("spec", "service").isPresent()) {
      return apiService;
    }
    ObjectValue condition =
        ObjectValue.builder()
            .put("type", "Available")
            .put("status", "True")
            .put("lastTransitionTime", context.now().toString())
            .put("reason", "Local")
            .put("message", "Local APIServices are always available")
            .build();
    return apiService.with("status", ObjectValue.of("conditions", ListValue.of(condition)));
  }
}
