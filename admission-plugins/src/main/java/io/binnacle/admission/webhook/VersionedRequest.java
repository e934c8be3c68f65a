package io.binnacle.admission.webhook;

import io.binnacle.spi.SpiException;
import io.binnacle.spi.admission.AdmissionContext;
import io.binnacle.spi.admission.AdmissionRequest;
import io.binnacle.spi.admission.EquivalentResource;
import io.binnacle.spi.value.ObjectValue;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/// A request and its conversions to the versions and groups that the rules of webhooks name. Each
/// conversion is made once. Confined to one thread.
final class VersionedRequest {
  private final AdmissionRequest original;
  private final AdmissionContext context;
  private final Map<EquivalentResource, AdmissionRequest> converted = new HashMap<>();

  VersionedRequest(AdmissionRequest original, AdmissionContext context) {
    this.original = original;
    this.context = context;
  }

  AdmissionRequest original() {
    return original;
  }

  /// Returns the request as if it had been made to a resource.
  ///
  /// @param resource empty for the resource that the client addressed
  /// @throws RequestRefused when its objects cannot be converted
  AdmissionRequest convertedTo(Optional<EquivalentResource> resource) throws RequestRefused {
    if (resource.isEmpty()) {
      return original;
    }
    AdmissionRequest cached = converted.get(resource.get());
    if (cached != null) {
      return cached;
    }
    AdmissionRequest result = convert(original, resource.get(), context);
    converted.put(resource.get(), result);
    return result;
  }

  /// Returns this request with the object of a converted request, converted back. Keeps the old
  /// object, which could lose fields if it were converted back too.
  VersionedRequest withObjectOf(AdmissionRequest changed) throws RequestRefused {
    EquivalentResource addressed = new EquivalentResource(original.resource(), original.kind());
    ObjectValue object = convert(changed, addressed, context).object().orElseThrow();
    return new VersionedRequest(original.withObject(object), context);
  }

  private static AdmissionRequest convert(
      AdmissionRequest request, EquivalentResource target, AdmissionContext context)
      throws RequestRefused {
    try {
      return context.convert(request, target);
    } catch (SpiException e) {
      throw new RequestRefused(WebhookErrors.internal(String.valueOf(e.getMessage())));
    }
  }
}
