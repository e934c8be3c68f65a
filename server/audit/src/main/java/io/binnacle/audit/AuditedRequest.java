package io.binnacle.audit;

import io.binnacle.apimachinery.address.IpAddress;
import io.binnacle.clients.http.UrlPath;
import io.binnacle.kernel.exchange.Headers;
import io.binnacle.kernel.exchange.RawRequest;
import io.binnacle.spi.authorization.AccessRequest;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// What the events of a request have in common.
///
/// @param uri path and query as the client sent them
/// @param access the verb and what it is for; its user is not known yet
/// @param sourceIps the addresses that headers of proxies name, then that of the connection
/// @param isLongRunning whether the response goes on until one side ends it, as that of a watch
record AuditedRequest(
    String auditId,
    String uri,
    AccessRequest access,
    List<String> sourceIps,
    String userAgent,
    boolean isLongRunning,
    Instant received) {
  private static final int MAX_USER_AGENT_LENGTH = 1024;

  static AuditedRequest of(
      RawRequest request,
      String auditId,
      AccessRequest access,
      boolean isLongRunning,
      Instant received) {
    return new AuditedRequest(
        auditId,
        uri(request),
        access,
        sourceIps(request),
        userAgent(request.headers()),
        isLongRunning,
        received);
  }

  private static String uri(RawRequest request) {
    String sent = request.client().escapedPath();
    String path = sent.isEmpty() ? UrlPath.escape(request.path()) : sent;
    String query = request.query().text();
    return query.isEmpty() ? path : path + "?" + query;
  }

  private static String userAgent(Headers headers) {
    String agent = headers.first("user-agent").orElse("");
    return agent.length() > MAX_USER_AGENT_LENGTH
        ? agent.substring(0, MAX_USER_AGENT_LENGTH) + "...TRUNCATED"
        : agent;
  }

  private static List<String> sourceIps(RawRequest request) {
    String remote = request.remoteAddress().getHostAddress();
    Optional<String> forwarded = request.headers().first("x-forwarded-for");
    Optional<String> real = request.headers().first("x-real-ip");
    if (forwarded.isEmpty() && real.isEmpty() && remote.indexOf(':') < 0) {
      return List.of(remote);
    }
    List<String> addresses = new ArrayList<>();
    for (String part : forwarded.orElse("").split(",", -1)) {
      IpAddress.parse(part.strip()).ifPresent(address -> addresses.add(address.toString()));
    }
    real.flatMap(IpAddress::parse)
        .map(IpAddress::toString)
        .filter(address -> !addresses.contains(address))
        .ifPresent(addresses::add);
    int zone = remote.indexOf('%');
    String last =
        IpAddress.parse(zone < 0 ? remote : remote.substring(0, zone))
            .map(IpAddress::toString)
            .orElse(remote);
    if (addresses.isEmpty() || !addresses.getLast().equals(last)) {
      addresses.add(last);
    }
    return addresses;
  }
}
