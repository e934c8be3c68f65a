package io.binnacle.spi.admission;

import io.binnacle.spi.ErrorKind;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.model.GroupVersionKind;
import io.binnacle.spi.value.ObjectValue;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/// The context of a request that no server has passed to a plugin.
enum DetachedAdmissionContext implements AdmissionContext {
  INSTANCE;

  private static SpiException noServer() {
    return new SpiException(
        ErrorKind.UNAVAILABLE,
        "NO_SERVER",
        "the request does not come from a server; test with PluginTestServer");
  }

  @Override
  public Optional<ObjectValue> namespace() throws SpiException {
    throw noServer();
  }

  @Override
  public List<EquivalentResource> equivalentResources() {
    return List.of();
  }

  @Override
  public AdmissionRequest convert(AdmissionRequest request, EquivalentResource target)
      throws SpiException {
    throw noServer();
  }

  @Override
  public AdmissionRequest patch(AdmissionRequest request, byte[] patch) throws SpiException {
    throw noServer();
  }

  @Override
  public boolean countsAsChange(AdmissionRequest request, AdmissionRequest patched) {
    return !patched.object().equals(request.object());
  }

  @Override
  public ObjectValue normalize(AdmissionRequest request, ObjectValue changed) {
    return changed;
  }

  @Override
  public Optional<ScopedResource> findResource(GroupVersionKind kind) {
    return Optional.empty();
  }

  @Override
  public void warn(String text) {}

  @Override
  public void annotateAudit(String key, String value) {}

  @Override
  public boolean isReinvocation() {
    return false;
  }

  @Override
  public void requestReinvocation() {}

  @Override
  public <T> T state(Class<T> type, Supplier<T> initial) {
    return initial.get();
  }

  @Override
  public Duration remainingTime() {
    return Duration.ofMinutes(1);
  }

  @Override
  public <T> T withinRequest(Supplier<T> work) {
    return work.get();
  }

  @Override
  public void recordWebhookCall(WebhookCall call, String configuration, String cause) {}
}
