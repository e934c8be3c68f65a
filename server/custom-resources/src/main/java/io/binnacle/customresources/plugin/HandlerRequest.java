package io.binnacle.customresources.plugin;

import io.binnacle.controllermanager.client.LoopbackClient;
import io.binnacle.kernel.operation.RequestTarget;
import io.binnacle.spi.api.ApiRequest;
import io.binnacle.spi.controller.ControllerClient;
import io.binnacle.spi.model.UserInfo;
import io.binnacle.spi.value.ObjectValue;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Predicate;

/// What a handler sees of a request.
record HandlerRequest(
    NamedApi extension, RequestTarget target, Predicate<ObjectValue> labels, boolean dryRun)
    implements ApiRequest {

  /// For `get`.
  HandlerRequest(NamedApi extension, RequestTarget target) {
    this(extension, target, _ -> true, /* dryRun= */ false);
  }

  @Override
  public ControllerClient client() {
    LoopbackClient client = extension.clients().apply(user());
    return dryRun ? client.forDryRun() : client;
  }

  @Override
  public UserInfo user() {
    return target.request().user();
  }

  @Override
  public String version() {
    return target.definition().address().version();
  }

  @Override
  public String namespace() {
    return target.key().namespace();
  }

  @Override
  public Optional<String> parameter(String name) {
    return target.request().query().first(name);
  }

  @Override
  public boolean matchesLabels(ObjectValue object) {
    return labels.test(object);
  }

  @Override
  public Duration timeLeft() {
    return target.request().deadline().remaining();
  }
}
