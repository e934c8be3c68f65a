package io.binnacle.auth.webhook;

import io.binnacle.apimachinery.cache.BoundedCache;
import io.binnacle.apimachinery.value.TextLists;
import io.binnacle.auth.TokenCacheKey;
import io.binnacle.spi.Checkable;
import io.binnacle.spi.Default;
import io.binnacle.spi.Lifecycle;
import io.binnacle.spi.PluginContext;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.authentication.AuthenticationResult;
import io.binnacle.spi.authentication.Authenticator;
import io.binnacle.spi.authentication.Credentials;
import io.binnacle.spi.model.UserInfo;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import io.binnacle.spi.webhook.ReviewClient;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/// Authenticates users by sending their tokens to a webhook in TokenReviews. Caches the results,
/// except errors. Thread-safe.
public final class TokenWebhookAuthenticator implements Authenticator, Lifecycle, Checkable {
  private static final Duration TIMEOUT = Duration.ofSeconds(30);
  private static final int MAX_CACHED_TOKENS = 4_096;

  /// @param configFile a kubeconfig with the webhook's address and credentials
  /// @param version the TokenReview version to send: `v1` or `v1beta1`
  /// @param cacheTtl how long to cache responses
  public record Configuration(
      Path configFile, @Default("v1beta1") String version, @Default("2m") Duration cacheTtl) {
    public Configuration {
      if (!version.equals("v1") && !version.equals("v1beta1")) {
        throw new IllegalArgumentException(
            "unsupported authentication webhook version \""
                + version
                + "\", supported versions are \"v1\", \"v1beta1\"");
      }
    }
  }

  private final Configuration configuration;
  private final PluginContext context;
  private volatile Supplier<Webhook> webhook =
      () -> {
        throw new IllegalStateException("the authenticator has not been started");
      };

  /// A webhook and its cached results. Both are replaced when the configuration file changes.
  private record Webhook(ReviewClient client, BoundedCache<String, AuthenticationResult> cache) {}

  public TokenWebhookAuthenticator(Configuration configuration, PluginContext context) {
    this.configuration = configuration;
    this.context = context;
  }

  @Override
  public void check() throws SpiException {
    context.reviewClient(configuration.configFile());
  }

  @Override
  public void start() throws SpiException {
    webhook =
        context.watchFiles(
            List.of(configuration.configFile()),
            () ->
                new Webhook(
                    context.reviewClient(configuration.configFile()),
                    new BoundedCache<>(
                        MAX_CACHED_TOKENS, context.clock(), _ -> configuration.cacheTtl())));
  }

  @Override
  public AuthenticationResult authenticate(Credentials credentials) throws SpiException {
    if (credentials.bearerToken().isEmpty()) {
      return AuthenticationResult.noOpinion();
    }
    String token = credentials.bearerToken().get();
    List<String> serverAudiences = context.tokenTrust().audiences();
    List<String> audiences =
        credentials.audiences().isEmpty() ? serverAudiences : List.copyOf(credentials.audiences());
    Webhook current = webhook.get();
    String key = TokenCacheKey.of(token, audiences);
    Optional<AuthenticationResult> cached = current.cache().find(key);
    if (cached.isPresent()) {
      return cached.get();
    }
    AuthenticationResult result = review(current.client(), token, audiences, serverAudiences);
    // As upstream, errors that the webhook reports are not cached.
    if (!(result instanceof AuthenticationResult.Rejected)) {
      current.cache().put(key, result);
    }
    return result;
  }

  /// @param serverAudiences the API server's audiences, which apply if the webhook returns none
  private AuthenticationResult review(
      ReviewClient client, String token, List<String> audiences, List<String> serverAudiences)
      throws SpiException {
    ObjectValue review =
        ObjectValue.builder()
            .put("apiVersion", "authentication.k8s.io/" + configuration.version())
            .put("kind", "TokenReview")
            .put(
                "spec",
                ObjectValue.of("token", Value.of(token)).with("audiences", TextLists.of(audiences)))
            .build();
    ObjectValue status =
        client.review(review, TIMEOUT).object("status").orElse(ObjectValue.empty());
    List<String> returnedAudiences = status.texts("audiences");
    Set<String> common =
        (returnedAudiences.isEmpty() ? serverAudiences : returnedAudiences)
            .stream().filter(audiences::contains).collect(Collectors.toSet());
    if (common.isEmpty() && !audiences.isEmpty()) {
      return AuthenticationResult.noOpinion();
    }
    if (!status.flag("authenticated")) {
      String error = status.text("error").orElse("");
      return error.isEmpty()
          ? AuthenticationResult.noOpinion()
          : new AuthenticationResult.Rejected(error);
    }
    return new AuthenticationResult.Authenticated(
        user(status.object("user").orElse(ObjectValue.empty())), common);
  }

  private static UserInfo user(ObjectValue user) {
    Map<String, List<String>> extra = new TreeMap<>();
    ObjectValue members = user.object("extra").orElse(ObjectValue.empty());
    for (String key : members.names()) {
      extra.put(key, members.texts(key));
    }
    return new UserInfo(
        user.text("username").orElse(""), user.text("uid").orElse(""), user.texts("groups"), extra);
  }
}
