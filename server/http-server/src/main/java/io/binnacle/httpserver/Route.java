package io.binnacle.httpserver;

import io.binnacle.kernel.exchange.RawRequest;
import io.binnacle.kernel.exchange.Response;
import io.binnacle.spi.model.UserInfo;
import io.binnacle.spi.storage.StorageException;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;

/// An endpoint of Binnacle's own: a method, a path pattern and a handler. See [Router].
///
/// @param method the HTTP method, or [#ANY_METHOD]
/// @param pattern a path in which the segment `{name}` matches one segment, and a last segment
///   `<name>` matches the rest of the path. Both also match an empty string
public record Route(String method, String pattern, Handler handler) {
  public static final String ANY_METHOD = "ANY";

  /// Handles the requests of a route. Thread-safe.
  @FunctionalInterface
  public interface Handler {
    /// @throws io.binnacle.apimachinery.error.ApiException when the request fails
    Response handle(Call call) throws StorageException;
  }

  /// A request with the values of its pattern's parameters.
  ///
  /// @param user throws an `ApiException` if the handler may not act as a user
  public record Call(RawRequest request, Map<String, String> parameters, Supplier<UserInfo> user) {
    public String parameter(String name) {
      return Objects.requireNonNull(parameters.get(name), name);
    }
  }

  public static Route get(String pattern, Handler handler) {
    return new Route("GET", pattern, handler);
  }

  public static Route post(String pattern, Handler handler) {
    return new Route("POST", pattern, handler);
  }

  public static Route put(String pattern, Handler handler) {
    return new Route("PUT", pattern, handler);
  }

  public static Route delete(String pattern, Handler handler) {
    return new Route("DELETE", pattern, handler);
  }

  public static Route any(String pattern, Handler handler) {
    return new Route(ANY_METHOD, pattern, handler);
  }
}
