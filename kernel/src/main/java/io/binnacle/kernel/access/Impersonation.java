package io.binnacle.kernel.access;

import io.binnacle.apimachinery.cache.BoundedCache;
import io.binnacle.apimachinery.error.ApiException;
import io.binnacle.kernel.audit.AuditTrail;
import io.binnacle.kernel.exchange.Headers;
import io.binnacle.kernel.exchange.RawRequest;
import io.binnacle.kernel.metrics.AccessMetrics;
import io.binnacle.kernel.trace.Latency;
import io.binnacle.kernel.trace.RequestTrace;
import io.binnacle.spi.authorization.AccessRequest;
import io.binnacle.spi.model.UserInfo;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/// Impersonates the user in the `Impersonate-*` headers, if the requester has the permission.
/// Thread-safe.
///
/// The permission can come from several [modes][ImpersonationMode]: the first that allows it
/// decides; if none does, the error of the first one is returned.
public final class Impersonation {
  private static final String USER = "impersonate-user";
  private static final String GROUP = "impersonate-group";
  private static final String UID = "impersonate-uid";
  private static final String EXTRA = "impersonate-extra-";
  private static final int MAX_REMEMBERED_REQUESTERS = 10_000;

  private final AuthorizationChain authorization;
  private final AccessMetrics metrics;
  private final ImpersonationFilter filter;

  /// The mode that last allowed each requester to impersonate, by the requester's name.
  private final BoundedCache<String, ImpersonationMode> lastModes =
      new BoundedCache<>(MAX_REMEMBERED_REQUESTERS);

  public Impersonation(
      AuthorizationChain authorization, AccessMetrics metrics, ImpersonationFilter filter) {
    this.filter = filter;
    this.authorization = authorization;
    this.metrics = metrics;
  }

  /// The user to act as: the requester if the request has no such headers.
  ///
  /// @param request what the request does, with the requester as its user
  /// @param audit is told the user to act as
  /// @throws ApiException 403 when the requester may not impersonate that user
  public UserInfo impersonate(AccessRequest request, Headers headers, AuditTrail audit) {
    UserInfo target = target(headers);
    if (target.name().isEmpty()) {
      if (!target.groups().isEmpty() || !target.uid().isEmpty() || !target.extra().isEmpty()) {
        throw filter.missingUser(target);
      }
      return request.user();
    }
    long started = System.nanoTime();
    Optional<ApiException> refusal = Optional.empty();
    for (ImpersonationMode mode : modesFor(request.user())) {
      if (mode.applies(request.user(), target)) {
        try {
          UserInfo user = mode.impersonate(permissions(mode), request, target);
          metrics.recordImpersonation(mode.label(), /* isAllowed= */ true, since(started));
          RequestTrace.spent(Latency.IMPERSONATION, started);
          lastModes.put(request.user().name(), mode);
          audit.impersonated(user, mode.constraint());
          return user;
        } catch (ApiException refused) {
          refusal = refusal.or(() -> Optional.of(refused));
        }
      }
    }
    metrics.recordImpersonation("", /* isAllowed= */ false, since(started));
    RequestTrace.spent(Latency.IMPERSONATION, started);
    throw refusal.orElseThrow();
  }

  /// As [#impersonate], for doing more as the user than the request says. A constrained
  /// impersonation does not allow that.
  public UserInfo impersonateUnconstrained(AccessRequest request, Headers headers) {
    UserInfo target = target(headers);
    ImpersonationMode mode = ImpersonationMode.LEGACY;
    return target.name().isEmpty()
        ? request.user()
        : mode.impersonate(permissions(mode), request, target);
  }

  private ImpersonationPermissions permissions(ImpersonationMode mode) {
    return new ImpersonationPermissions(authorization, metrics, mode.label(), filter.coreVersion());
  }

  private static UserInfo target(Headers headers) {
    return new UserInfo(
        headers.first(USER).orElse(""),
        headers.first(UID).orElse(""),
        headers.all(GROUP),
        extra(headers));
  }

  /// Returns all modes, first the one that last allowed the requester to impersonate: as upstream,
  /// users of the original mode do not pay for the others each time.
  private List<ImpersonationMode> modesFor(UserInfo requester) {
    List<ImpersonationMode> ordered = new ArrayList<>(filter.modes());
    ImpersonationMode last = lastModes.find(requester.name()).orElse(null);
    if (last != null) {
      ordered.remove(last);
      ordered.addFirst(last);
    }
    return ordered;
  }

  private static Duration since(long started) {
    return Duration.ofNanos(System.nanoTime() - started);
  }

  private static Map<String, List<String>> extra(Headers headers) {
    Map<String, List<String>> extra = new TreeMap<>();
    headers
        .byName()
        .forEach(
            (header, values) -> {
              if (header.startsWith(EXTRA)) {
                extra
                    .computeIfAbsent(key(header.substring(EXTRA.length())), k -> new ArrayList<>())
                    .addAll(values);
              }
            });
    return extra;
  }

  /// Keys are percent-encoded; a key that cannot be decoded is taken literally.
  private static String key(String escaped) {
    return RawRequest.decodePath(escaped.toLowerCase(Locale.ROOT));
  }
}
