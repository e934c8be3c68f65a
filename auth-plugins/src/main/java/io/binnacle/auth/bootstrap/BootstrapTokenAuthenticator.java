package io.binnacle.auth.bootstrap;

import io.binnacle.spi.ObjectReader;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.authentication.AuthenticationResult;
import io.binnacle.spi.authentication.Authenticator;
import io.binnacle.spi.authentication.Credentials;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.model.UserInfo;
import io.binnacle.spi.value.ObjectValue;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.time.Clock;
import java.time.DateTimeException;
import java.time.OffsetDateTime;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Authenticates clients by the bootstrap tokens in the Secrets `kube-system/bootstrap-token-ID`,
/// as the group `system:bootstrappers`. Thread-safe.
final class BootstrapTokenAuthenticator implements Authenticator {
  private static final Logger LOG = LoggerFactory.getLogger(BootstrapTokenAuthenticator.class);
  private static final GroupVersionResource SECRETS = GroupVersionResource.core("secrets");
  private static final Pattern TOKEN_PATTERN = Pattern.compile("([a-z0-9]{6})\\.([a-z0-9]{16})");
  private static final Pattern GROUP_PATTERN =
      Pattern.compile("system:bootstrappers:[a-z0-9:-]{0,255}[a-z0-9]");
  private static final String TYPE = "bootstrap.kubernetes.io/token";
  private static final String USAGE = "usage-bootstrap-authentication";

  private final ObjectReader objects;
  private final Clock clock;

  BootstrapTokenAuthenticator(ObjectReader objects, Clock clock) {
    this.objects = objects;
    this.clock = clock;
  }

  @Override
  public AuthenticationResult authenticate(Credentials credentials) throws SpiException {
    Matcher token = TOKEN_PATTERN.matcher(credentials.bearerToken().orElse(""));
    if (!token.matches()) {
      return AuthenticationResult.noOpinion();
    }
    String id = token.group(1);
    Optional<ObjectValue> secret =
        objects.get(SECRETS, new ObjectKey("kube-system", "bootstrap-token-" + id));
    Optional<String> rejectionReason =
        secret.isEmpty() ? Optional.of("it does not exist") : rejectionReason(secret.get(), token);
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

  private Optional<String> rejectionReason(ObjectValue secret, Matcher token) {
    if (secret.at("metadata", "deletionTimestamp").isPresent()) {
      return Optional.of("it is being deleted");
    }
    if (!secret.text("type").orElse("").equals(TYPE)) {
      return Optional.of("its type is not " + TYPE);
    }
    boolean matches =
        MessageDigest.isEqual(
            value(secret, "token-secret").getBytes(StandardCharsets.UTF_8),
            token.group(2).getBytes(StandardCharsets.UTF_8));
    if (!matches) {
      return Optional.of("it has another token-secret");
    }
    if (!value(secret, "token-id").equals(token.group(1))) {
      return Optional.of("it has another token-id");
    }
    if (hasExpired(value(secret, "expiration"))) {
      return Optional.of("it has expired");
    }
    if (!value(secret, USAGE).equals("true")) {
      return Optional.of(USAGE + " is not true");
    }
    return extraGroups(secret).stream()
        .filter(group -> !GROUP_PATTERN.matcher(group).matches())
        .findFirst()
        .map(group -> "the group \"" + group + "\" does not match " + GROUP_PATTERN);
  }

  private static List<String> extraGroups(ObjectValue secret) {
    String groups = value(secret, "auth-extra-groups");
    return groups.isEmpty() ? List.of() : List.of(groups.split(",", -1));
  }

  /// As upstream, a token without an expiration never expires, and one with a malformed expiration
  /// has expired.
  private boolean hasExpired(String expiration) {
    if (expiration.isEmpty()) {
      return false;
    }
    try {
      return !OffsetDateTime.parse(expiration).toInstant().isAfter(clock.instant());
    } catch (DateTimeException unreadable) {
      return true;
    }
  }

  private static String value(ObjectValue secret, String key) {
    try {
      return new String(
          Base64.getDecoder().decode(secret.text("data", key).orElse("")), StandardCharsets.UTF_8);
    } catch (IllegalArgumentException notBase64) {
      return "";
    }
  }
}
