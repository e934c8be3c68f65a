package io.binnacle.auth.bootstrap;

import io.binnacle.kinds.token.BootstrapToken;
import io.binnacle.kinds.token.BootstrapTokenSecret;
import io.binnacle.spi.ObjectReader;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.authentication.AuthenticationResult;
import io.binnacle.spi.authentication.Authenticator;
import io.binnacle.spi.authentication.Credentials;
import io.binnacle.spi.model.UserInfo;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Authenticates clients by the bootstrap tokens in the Secrets `kube-system/bootstrap-token-ID`,
/// as the group `system:bootstrappers`. Thread-safe.
public final class BootstrapTokenAuthenticator implements Authenticator {
  private static final Logger LOG = LoggerFactory.getLogger(BootstrapTokenAuthenticator.class);
  private static final Pattern GROUP_PATTERN =
      Pattern.compile("system:bootstrappers:[a-z0-9:-]{0,255}[a-z0-9]");
  private static final String USAGE = "usage-bootstrap-authentication";

  private final ObjectReader objects;
  private final Clock clock;

  public BootstrapTokenAuthenticator(ObjectReader objects, Clock clock) {
    this.objects = objects;
    this.clock = clock;
  }

  @Override
  public AuthenticationResult authenticate(Credentials credentials) throws SpiException {
    Optional<BootstrapToken> token = credentials.bearerToken().flatMap(BootstrapToken::parse);
    if (token.isEmpty()) {
      return AuthenticationResult.noOpinion();
    }
    String id = token.get().id();
    Optional<BootstrapTokenSecret> secret =
        objects
            .get(BootstrapTokenSecret.SECRETS, BootstrapTokenSecret.keyOf(id))
            .map(BootstrapTokenSecret::new);
    Optional<String> rejectionReason =
        secret.isEmpty()
            ? Optional.of("it does not exist")
            : rejectionReason(secret.get(), token.get());
    if (rejectionReason.isPresent()) {
      LOG.atInfo()
          .addKeyValue("secret", "kube-system/bootstrap-token-" + id)
          .addKeyValue("reason", rejectionReason.get())
          .log("rejected a bootstrap token because of its Secret");
      return AuthenticationResult.noOpinion();
    }
    TreeSet<String> groups = new TreeSet<>(extraGroups(secret.orElseThrow()));
    groups.add("system:bootstrappers");
    return new AuthenticationResult.Authenticated(
        new UserInfo("system:bootstrap:" + id, "", List.copyOf(groups), Map.of()));
  }

  private Optional<String> rejectionReason(BootstrapTokenSecret secret, BootstrapToken token) {
    if (secret.secret().at("metadata", "deletionTimestamp").isPresent()) {
      return Optional.of("it is being deleted");
    }
    if (!secret.secret().text("type").orElse("").equals(BootstrapTokenSecret.TYPE)) {
      return Optional.of("its type is not " + BootstrapTokenSecret.TYPE);
    }
    boolean matches =
        MessageDigest.isEqual(
            secret.tokenSecret().getBytes(StandardCharsets.UTF_8),
            token.secret().getBytes(StandardCharsets.UTF_8));
    if (!matches) {
      return Optional.of("its token-secret does not match");
    }
    if (!secret.id().equals(token.id())) {
      return Optional.of("its token-id does not match");
    }
    if (secret.hasExpired(clock.instant())) {
      return Optional.of("it has expired");
    }
    if (!secret.data(USAGE).equals("true")) {
      return Optional.of(USAGE + " is not true");
    }
    return extraGroups(secret).stream()
        .filter(group -> !GROUP_PATTERN.matcher(group).matches())
        .findFirst()
        .map(group -> "the group \"" + group + "\" does not match " + GROUP_PATTERN);
  }

  private static List<String> extraGroups(BootstrapTokenSecret secret) {
    String groups = secret.data("auth-extra-groups");
    return groups.isEmpty() ? List.of() : List.of(groups.split(",", -1));
  }
}
