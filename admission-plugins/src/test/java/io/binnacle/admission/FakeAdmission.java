package io.binnacle.admission;

import io.binnacle.apimachinery.codec.JsonReader;
import io.binnacle.apimachinery.codec.MalformedException;
import io.binnacle.apimachinery.patch.JsonPatch;
import io.binnacle.spi.ErrorKind;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.admission.AdmissionContext;
import io.binnacle.spi.admission.AdmissionRequest;
import io.binnacle.spi.admission.EquivalentResource;
import io.binnacle.spi.admission.ScopedResource;
import io.binnacle.spi.admission.WebhookCall;
import io.binnacle.spi.model.GroupVersionKind;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;

/// The server's side of a request, for both rounds of mutating admission.
///
/// A patch here is an object whose members are put into the patched one, `[]` for no change, or one
/// of the words `malformed` and `failing`.
public final class FakeAdmission implements AdmissionContext {
  public Optional<ObjectValue> namespace = Optional.empty();
  public List<EquivalentResource> equivalents = List.of();
  public Duration remaining = Duration.ofMinutes(1);
  public boolean isSecondRound;
  public boolean reinvocationRequested;
  public final List<String> warnings = Collections.synchronizedList(new ArrayList<>());
  public final Map<String, String> annotations = Collections.synchronizedMap(new TreeMap<>());
  public final List<WebhookCall> calls = Collections.synchronizedList(new ArrayList<>());
  private final Map<Class<?>, Object> states = new HashMap<>();

  @Override
  public Optional<ObjectValue> namespace() throws SpiException {
    if (namespace.isEmpty()) {
      throw new SpiException(ErrorKind.CALLER, "NOT_FOUND", "no such namespace");
    }
    return namespace;
  }

  @Override
  public List<EquivalentResource> equivalentResources() {
    return equivalents;
  }

  @Override
  public AdmissionRequest convert(AdmissionRequest request, EquivalentResource target) {
    Value version = Value.of(target.kind().apiVersion());
    return new AdmissionRequest(
        request.operation(),
        target.kind(),
        target.resource(),
        request.subresource(),
        request.key(),
        request.user(),
        request.object().map(object -> object.with("apiVersion", version)),
        request.oldObject().map(object -> object.with("apiVersion", version)),
        request.options(),
        request.dryRun());
  }

  @Override
  public AdmissionRequest patch(AdmissionRequest request, byte[] patch) throws SpiException {
    String text = new String(patch, StandardCharsets.UTF_8);
    if (text.equals("malformed")) {
      throw new SpiException(ErrorKind.CALLER, "MALFORMED_PATCH", "no patch");
    }
    if (text.equals("failing") || request.object().isEmpty()) {
      throw new SpiException(ErrorKind.CALLER, "PATCH_FAILED", "the path is missing");
    }
    if (text.equals("[]")) {
      return request;
    }
    try {
      ObjectValue object =
          (ObjectValue) JsonPatch.of(JsonReader.read(patch)).apply(request.object().get());
      return request.withObject(object);
    } catch (MalformedException e) {
      throw new IllegalArgumentException(text, e);
    }
  }

  @Override
  public void warn(String text) {
    warnings.add(text);
  }

  @Override
  public void annotateAudit(String key, String value) {
    annotations.putIfAbsent(key, value);
  }

  @Override
  public boolean isReinvocation() {
    return isSecondRound;
  }

  @Override
  public void requestReinvocation() {
    reinvocationRequested = true;
  }

  @Override
  public <T> T state(Class<T> type, Supplier<T> initial) {
    return type.cast(states.computeIfAbsent(type, _ -> initial.get()));
  }

  @Override
  public Duration remainingTime() {
    return remaining;
  }

  @Override
  public void recordWebhookCall(WebhookCall call, String configuration, String cause) {
    calls.add(call);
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
  public <T> T withinRequest(Supplier<T> work) {
    return work.get();
  }
}
