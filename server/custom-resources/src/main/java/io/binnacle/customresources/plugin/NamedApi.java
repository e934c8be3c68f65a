package io.binnacle.customresources.plugin;

import io.binnacle.controllermanager.client.LoopbackClient;
import io.binnacle.spi.api.ApiHandler;
import io.binnacle.spi.model.UserInfo;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Function;

/// An API extension that a server has created.
///
/// @param name its name in the configuration
/// @param failures logs and counts a failure of the extension; takes the name of the method
/// @param clients returns a client that acts as a user
public record NamedApi(
    String name,
    List<ApiHandler> handlers,
    BiConsumer<String, Throwable> failures,
    Function<UserInfo, LoopbackClient> clients) {
  public NamedApi {
    handlers = List.copyOf(handlers);
  }
}
