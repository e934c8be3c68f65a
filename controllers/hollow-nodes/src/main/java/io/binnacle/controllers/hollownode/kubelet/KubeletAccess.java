package io.binnacle.controllers.hollownode.kubelet;

import io.binnacle.controllers.hollownode.https.HttpRequest;
import io.binnacle.controllers.hollownode.tls.ClientCertificateAuthenticator;
import io.binnacle.spi.PluginContext;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.model.UserInfo;
import io.binnacle.views.authentication.v1.TokenReview;
import io.binnacle.views.authentication.v1.TokenReviewStatus;
import io.binnacle.views.authorization.v1.ResourceAttributes;
import io.binnacle.views.authorization.v1.SubjectAccessReview;
import io.binnacle.views.authorization.v1.SubjectAccessReviewSpec;
import io.binnacle.views.client.TypedClient;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// Authenticates and authorizes requests to the kubelet, as kubelets do: by client certificates or
/// TokenReviews, then by SubjectAccessReviews for the subresources of the node. Thread-safe.
public final class KubeletAccess {

  private static final String BEARER = "bearer ";

  private final TypedClient client;
  private final Supplier<ClientCertificateAuthenticator> certificates;
  private final Clock clock;

  /// @param certificates has the CAs in the server's own files. Their published copy in a ConfigMap
  ///   is no substitute, since users may be allowed to edit it.
  public KubeletAccess(
      TypedClient client, Supplier<ClientCertificateAuthenticator> certificates, Clock clock) {
    this.client = client;
    this.certificates = certificates;
    this.clock = clock;
  }

  /// Trusts the cluster CA and the CAs in `clientCaFile`, and follows changes of their files.
  public static KubeletAccess of(PluginContext context, Optional<Path> clientCaFile)
      throws SpiException {
    List<Path> files =
        Stream.concat(Stream.of(context.serverKeys().resolve("ca.crt")), clientCaFile.stream())
            .toList();
    return new KubeletAccess(
        new TypedClient(context.client()),
        context.watchFiles(files, () -> ClientCertificateAuthenticator.read(files)),
        context.clock());
  }

  /// Returns the user of a request; empty if it has no valid credentials.
  Optional<UserInfo> authenticate(HttpRequest request) throws SpiException {
    if (!request.certificates().isEmpty()) {
      Optional<UserInfo> user =
          certificates.get().authenticate(request.certificates(), clock.instant());
      if (user.isPresent()) {
        return user;
      }
    }
    Optional<String> token =
        request
            .header("authorization")
            .filter(value -> value.regionMatches(true, 0, BEARER, 0, BEARER.length()))
            .map(value -> value.substring(BEARER.length()).strip())
            .filter(value -> !value.isEmpty());
    return token.isPresent() ? review(token.get()) : Optional.empty();
  }

  private Optional<UserInfo> review(String token) throws SpiException {
    TokenReviewStatus status =
        client.create(new TokenReview().withSpec(spec -> spec.withToken(token))).status();
    var user = status.user();
    return status.authenticated()
        ? Optional.of(new UserInfo(user.username(), user.uid(), user.groups(), user.extra()))
        : Optional.empty();
  }

  /// Returns why a user may not make a request; empty if they may.
  ///
  /// @param node the name of the node; empty for all nodes
  Optional<String> refusal(UserInfo user, HttpRequest request, String node) throws SpiException {
    String verb =
        switch (request.method()) {
          case "POST" -> "create";
          case "PUT" -> "update";
          case "PATCH" -> "patch";
          case "DELETE" -> "delete";
          default -> "get";
        };
    List<String> subresources = subresources(request.path());
    for (String subresource : subresources) {
      if (isAllowed(user, verb, subresource, node)) {
        return Optional.empty();
      }
    }
    return Optional.of(
        "Forbidden (user=%s, verb=%s, resource=nodes, subresource(s)=%s)\n"
            .formatted(user.name(), verb, "[" + String.join(" ", subresources) + "]"));
  }

  /// Returns the subresources of the node for a path. The user needs permission for one of them.
  static List<String> subresources(String path) {
    List<String> subresources = new ArrayList<>();
    String first = path.split("/", -1).length > 1 ? path.split("/", -1)[1] : "";
    switch (first) {
      case "pods", "runningpods" -> subresources.add("pods");
      case "healthz", "configz" -> subresources.add(first);
      default -> {}
    }
    subresources.add(
        switch (first) {
          case "stats", "metrics", "checkpoint", "statusz" -> first;
          case "logs" -> "log";
          case "flagz" -> "configz";
          default -> "proxy";
        });
    return subresources;
  }

  private boolean isAllowed(UserInfo user, String verb, String subresource, String node)
      throws SpiException {
    var attributes =
        new ResourceAttributes()
            .withVerb(verb)
            .withVersion("v1")
            .withResource("nodes")
            .withSubresource(subresource)
            .withName(node);
    var spec =
        new SubjectAccessReviewSpec()
            .withUser(user.name())
            .withUid(user.uid())
            .withGroups(user.groups())
            .withExtra(user.extra())
            .withResourceAttributes(attributes);
    return client.create(new SubjectAccessReview().withSpec(spec)).status().allowed();
  }
}
