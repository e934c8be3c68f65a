package io.binnacle.admission.eventrate;

import static io.binnacle.admission.AdmissionRequests.isCreateOrUpdate;

import io.binnacle.apimachinery.error.AggregateError;
import io.binnacle.spi.Ticker;
import io.binnacle.spi.admission.AdmissionRequest;
import io.binnacle.spi.admission.Operation;
import io.binnacle.spi.admission.ValidatingAdmission;
import io.binnacle.spi.admission.Verdict;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.Status;
import io.binnacle.views.core.v1.Event;
import java.util.List;

/// The admission plugin EventRateLimit: denies Events when too many come in too short a time, so
/// that they do not fill the store. As upstream, it does not limit those that are written by the
/// group `events.k8s.io`. Thread-safe.
public final class EventRateLimit implements ValidatingAdmission {

  private final List<RateLimiter> limiters;

  public EventRateLimit(EventRateSettings settings, Ticker ticker) {
    limiters = settings.limits().stream().map(limit -> new RateLimiter(limit, ticker)).toList();
  }

  @Override
  public boolean handles(Operation operation, GroupVersionResource resource, String subresource) {
    return isCreateOrUpdate(operation) && resource.equals(Event.TYPE.resource());
  }

  @Override
  public Verdict validate(AdmissionRequest request) {
    if (request.dryRun()) {
      return Verdict.allowed();
    }
    // Every limiter counts the Event, also when another one denies it.
    List<String> reached =
        limiters.stream()
            .filter(limiter -> !limiter.accept(request))
            .map(limiter -> limiter.reached(request))
            .distinct()
            .toList();
    if (reached.isEmpty()) {
      return Verdict.allowed();
    }
    String reasons = AggregateError.message(reached);
    return new Verdict.Denied(
        Status.failure(429, "TooManyRequests", "Too many requests: " + reasons));
  }
}
