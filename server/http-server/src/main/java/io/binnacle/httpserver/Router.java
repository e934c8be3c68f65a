package io.binnacle.httpserver;

import io.binnacle.apimachinery.error.ApiErrors;
import io.binnacle.apimachinery.lazy.Lazy;
import io.binnacle.kernel.exchange.RawRequest;
import io.binnacle.kernel.exchange.Response;
import io.binnacle.kernel.registry.StorageErrors;
import io.binnacle.kernel.request.PathHandler;
import io.binnacle.spi.model.UserInfo;
import io.binnacle.spi.storage.StorageException;
import io.javalin.config.RouterConfig;
import io.javalin.http.HandlerType;
import io.javalin.router.Endpoint;
import io.javalin.router.EndpointMetadata;
import io.javalin.router.ParsedEndpoint;
import io.javalin.router.matcher.PathMatcher;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/// Routes requests with Javalin's router, without a servlet container. The request pipeline calls
/// it after authorization, for network and in-process requests alike. A path that has routes only
/// for other methods gets status 405. Thread-safe.
///
/// The path is already decoded, and was authorized in that form. Javalin would decode its
/// parameters again, so the router escapes the path in a way that Javalin leaves alone.
public final class Router implements PathHandler {
  /// Replaces the `%` of URL encoding, which itself encodes this character.
  private static final char ESCAPE = '!';

  /// Stands for an empty segment, which Javalin's parameters do not match. URL encoding encodes
  /// this character too.
  private static final String EMPTY_SEGMENT = "~";

  private final List<Route> routes;

  /// Created by the first request, so that startup does not wait for it.
  private final Lazy<Registry> registry = new Lazy<>(this::register);

  /// @param methods the methods that have routes. A client's method is only looked up here, since
  ///   Javalin would keep every method that it is given
  private record Registry(PathMatcher matcher, Map<String, HandlerType> methods) {
    Optional<ParsedEndpoint> find(String method, String path) {
      return Optional.ofNullable(methods.get(method))
          .map(type -> matcher.findFirstEntry(type, path));
    }
  }

  private record Target(Route.Handler handler) implements EndpointMetadata {}

  public Router(Route... routes) {
    this(List.of(routes));
  }

  public Router(List<Route> routes) {
    this.routes = List.copyOf(routes);
  }

  private Registry register() {
    RouterConfig exact = new RouterConfig();
    exact.ignoreTrailingSlashes = false;
    exact.treatMultipleSlashesAsSingleSlash = false;
    exact.caseInsensitiveRoutes = false;
    PathMatcher matcher = new PathMatcher();
    Map<String, HandlerType> methods = new HashMap<>();
    for (Route route : routes) {
      HandlerType method = methods.computeIfAbsent(route.method(), HandlerType::new);
      String pattern = route.pattern() + (route.pattern().endsWith("/") ? EMPTY_SEGMENT : "");
      // Javalin's own handlers need a servlet, so the route's handler travels as metadata.
      Endpoint endpoint =
          new Endpoint(method, pattern, _ -> {}, Set.of(new Target(route.handler())));
      matcher.add(new ParsedEndpoint(endpoint, exact));
    }
    return new Registry(matcher, Map.copyOf(methods));
  }

  @Override
  public Optional<Response> answer(RawRequest request) {
    return answer(
        request,
        () -> {
          throw ApiErrors.unauthorized();
        });
  }

  @Override
  public Optional<Response> answer(RawRequest request, Supplier<UserInfo> user) {
    Registry known = registry.get();
    String path = escape(request.path());
    Optional<ParsedEndpoint> match =
        known.find(request.method(), path).or(() -> known.find(Route.ANY_METHOD, path));
    if (match.isEmpty()
        && known.methods().values().stream()
            .anyMatch(type -> known.matcher().hasEntries(type, path))) {
      throw ApiErrors.methodNotAllowed();
    }
    return match.map(found -> handle(found, path, request, user));
  }

  private static Response handle(
      ParsedEndpoint match, String path, RawRequest request, Supplier<UserInfo> user) {
    Map<String, String> parameters = new HashMap<>(match.extractPathParams(path));
    parameters.replaceAll((_, value) -> unescape(value));
    Target target = Objects.requireNonNull(match.endpoint.metadata(Target.class));
    try {
      return target.handler().handle(new Route.Call(request, parameters, user));
    } catch (StorageException e) {
      throw StorageErrors.translate(e);
    }
  }

  private static String escape(String path) {
    return URLEncoder.encode(path, StandardCharsets.UTF_8)
        .replace("%2F", "/")
        .replace("+", "%20")
        .replace('%', ESCAPE)
        .replaceAll("/(?=/|$)", "/" + EMPTY_SEGMENT);
  }

  private static String unescape(String value) {
    return URLDecoder.decode(
        value.replace(EMPTY_SEGMENT, "").replace(ESCAPE, '%'), StandardCharsets.UTF_8);
  }
}
