package io.binnacle.httpserver;

import io.binnacle.apimachinery.error.ApiErrors;
import io.binnacle.apimachinery.hash.HashTables;
import io.binnacle.kernel.exchange.RawRequest;
import io.binnacle.kernel.exchange.Response;
import io.binnacle.kernel.registry.StorageErrors;
import io.binnacle.kernel.request.PathHandler;
import io.binnacle.spi.model.UserInfo;
import io.binnacle.spi.storage.StorageException;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// Finds the [Route] of a request. The request pipeline calls it after authorization, for network
/// and in-process requests alike. A path that has routes only for other methods gets status 405.
/// Thread-safe.
///
/// Javalin's routes would run before authentication, and would decode path parameters.
///
/// The path is already decoded, and was authorized in that form, so the router must neither decode
/// nor normalize it: a user who may act on the name `%61` could otherwise act on the name `a`.
public final class Router implements PathHandler {
  private final List<CompiledRoute> routes;

  /// @param pattern empty for a path without parameters, as most are
  private record CompiledRoute(Route route, Optional<Pattern> pattern) {
    Optional<Match> match(String requestPath) {
      if (pattern.isEmpty()) {
        return requestPath.equals(route.pattern())
            ? Optional.of(new Match(route, Map.of()))
            : Optional.empty();
      }
      Pattern path = pattern.get();
      Matcher matcher = path.matcher(requestPath);
      if (!matcher.matches()) {
        return Optional.empty();
      }
      Map<String, String> parameters =
          path.namedGroups().keySet().stream()
              .collect(HashTables.toMap(name -> name, matcher::group));
      return Optional.of(new Match(route, parameters));
    }
  }

  private record Match(Route route, Map<String, String> parameters) {}

  public Router(Route... routes) {
    this(List.of(routes));
  }

  /// @param routes of those that match a request, the first one handles it
  public Router(List<Route> routes) {
    this.routes = routes.stream().map(Router::compile).toList();
  }

  private static CompiledRoute compile(Route route) {
    if (!route.pattern().contains("{") && !route.pattern().contains("<")) {
      return new CompiledRoute(route, Optional.empty());
    }
    String regex =
        Arrays.stream(route.pattern().split("/", -1))
            .map(Router::segmentRegex)
            .collect(Collectors.joining("/"));
    return new CompiledRoute(route, Optional.of(Pattern.compile(regex, Pattern.DOTALL)));
  }

  private static String segmentRegex(String segment) {
    if (segment.startsWith("{")) {
      return "(?<" + segment.substring(1, segment.length() - 1) + ">[^/]*)";
    }
    return segment.startsWith("<") ? "(?" + segment + ".*)" : Pattern.quote(segment);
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
    List<Match> matches =
        routes.stream().flatMap(route -> route.match(request.path()).stream()).toList();
    if (matches.isEmpty()) {
      return Optional.empty();
    }
    Match match =
        firstWithMethod(matches, request.method())
            .or(() -> firstWithMethod(matches, Route.ANY_METHOD))
            .orElseThrow(ApiErrors::methodNotAllowed);
    try {
      return Optional.of(
          match.route().handler().handle(new Route.Call(request, match.parameters(), user)));
    } catch (StorageException e) {
      throw StorageErrors.translate(e);
    }
  }

  private static Optional<Match> firstWithMethod(List<Match> matches, String method) {
    return matches.stream().filter(match -> match.route().method().equals(method)).findFirst();
  }
}
