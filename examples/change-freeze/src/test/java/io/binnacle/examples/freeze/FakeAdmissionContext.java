package io.binnacle.examples.freeze;

import io.binnacle.spi.admission.AdmissionContext;
import io.binnacle.spi.admission.AdmissionRequest;
import io.binnacle.spi.admission.EquivalentResource;
import io.binnacle.spi.admission.WebhookCall;
import io.binnacle.spi.value.ObjectValue;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/// The context of a request, as far as the plugin uses it.
///
/// @param annotations receives those for the audit log
record FakeAdmissionContext(Duration remainingTime, Map<String, String> annotations)
    implements AdmissionContext {
  @Override
  public void annotateAudit(String key, String value) {
    annotations.putIfAbsent(key, value);
  }

  @Override
  public Optional<ObjectValue> namespace() {
    throw new UnsupportedOperationException();
  }

  @Override
  public List<EquivalentResource> equivalentResources() {
    throw new UnsupportedOperationException();
  }

  @Override
  public AdmissionRequest convert(AdmissionRequest request, EquivalentResource target) {
    throw new UnsupportedOperationException();
  }

  @Override
  public AdmissionRequest patch(AdmissionRequest request, byte[] patch) {
    throw new UnsupportedOperationException();
  }

  @Override
  public void warn(String text) {
    throw new UnsupportedOperationException();
  }

  @Override
  public boolean isReinvocation() {
    throw new UnsupportedOperationException();
  }

  @Override
  public void requestReinvocation() {
    throw new UnsupportedOperationException();
  }

  @Override
  public <T> T state(Class<T> type, Supplier<T> initial) {
    throw new UnsupportedOperationException();
  }

  @Override
  public void recordWebhookCall(WebhookCall call) {
    throw new UnsupportedOperationException();
  }
}
