package io.binnacle.options.authorization;

import io.binnacle.apimachinery.error.FieldError;
import io.binnacle.apimachinery.time.GoDuration;
import io.binnacle.files.ConfigurationFiles;
import io.binnacle.files.PathParser;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.TextValue;
import io.binnacle.spi.value.Value;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// The settings of an authorization webhook in an [AuthorizationConfiguration]. Immutable.
///
/// @param authorizedTtl how long decisions that allow a request are cached; zero for not at all
/// @param unauthorizedTtl how long other decisions are cached; zero for not at all
/// @param failurePolicy `NoOpinion` or `Deny`
public record AuthorizationWebhookSettings(
    Path kubeconfig,
    String version,
    Duration timeout,
    Duration authorizedTtl,
    Duration unauthorizedTtl,
    String failurePolicy,
    List<String> matchConditions) {
  private static final Duration MAX_TIMEOUT = Duration.ofSeconds(30);
  private static final Duration AUTHORIZED_TTL = Duration.ofMinutes(5);
  private static final Duration UNAUTHORIZED_TTL = Duration.ofSeconds(30);
  private static final int MAX_CONDITIONS = 64;
  private static final String BY_FILE = "KubeConfigFile";

  private static final Set<String> FIELDS =
      Set.of(
          "authorizedTTL",
          "cacheAuthorizedRequests",
          "unauthorizedTTL",
          "cacheUnauthorizedRequests",
          "timeout",
          "subjectAccessReviewVersion",
          "matchConditionSubjectAccessReviewVersion",
          "failurePolicy",
          "connectionInfo",
          "matchConditions");

  /// Returns the settings as the configuration section of the authorization plugin `webhook`.
  ///
  /// @param name the webhook's name
  public ObjectValue section(String name) {
    return ObjectValue.builder()
        .put("name", name)
        .put("kubeconfig", kubeconfig.toString())
        .put("version", version)
        .put("timeout", timeout.toString())
        .put("authorized-ttl", authorizedTtl.toString())
        .put("unauthorized-ttl", unauthorizedTtl.toString())
        .put("failure-policy", failurePolicy.equals("Deny") ? "deny" : "no-opinion")
        .put(
            "match-conditions",
            new ListValue(matchConditions.stream().<Value>map(TextValue::new).toList()))
        .build();
  }

  /// Reads the settings; returns empty if there are errors.
  ///
  /// @param path the authorizer's path. Like kube-apiserver, error messages leave out `webhook` in
  ///   the paths of its fields
  static Optional<AuthorizationWebhookSettings> read(
      String path, ObjectValue webhook, List<String> unknown, List<FieldError> errors) {
    ConfigurationFiles.addUnknown(unknown, path + ".webhook.", webhook, FIELDS);
    return new Reader(path, webhook, unknown, errors).read();
  }

  /// Confined to one thread.
  private record Reader(
      String path, ObjectValue webhook, List<String> unknown, List<FieldError> errors) {

    Optional<AuthorizationWebhookSettings> read() {
      int errorsBefore = errors.size();
      Duration timeout = duration("timeout", Duration.ZERO);
      if (timeout.isZero()) {
        errors.add(FieldError.required(path + ".timeout", ""));
      } else if (timeout.isNegative() || timeout.compareTo(MAX_TIMEOUT) > 0) {
        errors.add(invalid("timeout", "must be > 0s and <= 30s"));
      }
      Duration authorized = ttl("authorizedTTL", "cacheAuthorizedRequests", AUTHORIZED_TTL);
      Duration unauthorized = ttl("unauthorizedTTL", "cacheUnauthorizedRequests", UNAUTHORIZED_TTL);
      String version = oneOf("subjectAccessReviewVersion", List.of("v1", "v1beta1"));
      checkConditionVersion();
      String failurePolicy = oneOf("failurePolicy", List.of("NoOpinion", "Deny"));
      Path kubeconfig = kubeconfig();
      List<String> conditions = conditions();
      return errors.size() == errorsBefore
          ? Optional.of(
              new AuthorizationWebhookSettings(
                  kubeconfig,
                  version,
                  timeout,
                  authorized,
                  unauthorized,
                  failurePolicy,
                  conditions))
          : Optional.empty();
    }

    private FieldError invalid(String field, String detail) {
      return FieldError.invalid(path + "." + field, FieldError.quote(text(field)), detail);
    }

    private String text(String field) {
      return webhook.text(field).orElse("");
    }

    private Duration duration(String field, Duration ifUnset) {
      if (text(field).isEmpty()) {
        return ifUnset;
      }
      return switch (GoDuration.parse(text(field))) {
        case GoDuration.Valid(Duration duration) -> duration.isZero() ? ifUnset : duration;
        case GoDuration.Malformed(String reason) -> {
          errors.add(invalid(field, reason));
          yield Duration.ofSeconds(1);
        }
      };
    }

    private Duration ttl(String field, String cacheField, Duration ifUnset) {
      Duration ttl = duration(field, ifUnset);
      if (ttl.isNegative()) {
        errors.add(invalid(field, "must be > 0s"));
      }
      boolean isCached = !webhook.has(cacheField) || webhook.flag(cacheField);
      return isCached ? ttl : Duration.ZERO;
    }

    private String oneOf(String field, List<String> supported) {
      String value = text(field);
      if (value.isEmpty()) {
        errors.add(FieldError.required(path + "." + field, ""));
      } else if (!supported.contains(value)) {
        errors.add(FieldError.notSupported(path + "." + field, FieldError.quote(value), supported));
      }
      return value;
    }

    private void checkConditionVersion() {
      String field = "matchConditionSubjectAccessReviewVersion";
      if (!text(field).isEmpty()) {
        var _ = oneOf(field, List.of("v1"));
      } else if (!webhook.items("matchConditions").isEmpty()) {
        errors.add(
            FieldError.required(path + "." + field, "required if match conditions are specified"));
      }
    }

    private Path kubeconfig() {
      ObjectValue connection = webhook.object("connectionInfo").orElse(ObjectValue.empty());
      ConfigurationFiles.addUnknown(
          unknown, path + ".webhook.connectionInfo.", connection, Set.of("type", "kubeConfigFile"));
      String type = connection.text("type").orElse("");
      String file = connection.text("kubeConfigFile").orElse("");
      String fieldPath = path + ".connectionInfo.kubeConfigFile";
      if (type.isEmpty()) {
        errors.add(FieldError.required(path + ".connectionInfo.type", ""));
      } else if (!type.equals(BY_FILE)) {
        errors.add(
            FieldError.notSupported(
                path + ".connectionInfo.type", FieldError.quote(type), List.of(BY_FILE)));
      } else if (file.isEmpty()) {
        errors.add(FieldError.required(fieldPath, ""));
      } else if (PathParser.literal(file).isEmpty()) {
        errors.add(
            FieldError.invalid(
                fieldPath,
                FieldError.quote(file),
                "error loading file: stat " + file + ": invalid argument"));
      } else if (!Path.of(file).isAbsolute()) {
        errors.add(
            FieldError.invalid(fieldPath, FieldError.quote(file), "must be an absolute path"));
      } else if (!Files.exists(Path.of(file))) {
        errors.add(
            FieldError.invalid(
                fieldPath,
                FieldError.quote(file),
                "error loading file: stat " + file + ": no such file or directory"));
      } else if (!Files.isRegularFile(Path.of(file))) {
        errors.add(FieldError.invalid(fieldPath, FieldError.quote(file), "must be a regular file"));
      }
      return PathParser.literal(file).orElse(Path.of(""));
    }

    private List<String> conditions() {
      List<Value> items = webhook.items("matchConditions");
      if (items.size() > MAX_CONDITIONS) {
        errors.add(FieldError.tooMany(path + ".matchConditions", items.size(), MAX_CONDITIONS));
        return List.of();
      }
      List<String> expressions = new ArrayList<>();
      Set<String> seen = new HashSet<>();
      for (int i = 0; i < items.size(); i++) {
        ObjectValue item =
            items.get(i) instanceof ObjectValue object ? object : ObjectValue.empty();
        String fieldPath = path + ".matchConditions[" + i + "]";
        ConfigurationFiles.addUnknown(
            unknown, path + ".webhook.matchConditions[" + i + "].", item, Set.of("expression"));
        String expression = item.text("expression").orElse("");
        if (expression.isBlank()) {
          errors.add(FieldError.required(fieldPath + ".expression", ""));
        } else if (!seen.add(expression)) {
          errors.add(FieldError.duplicate(fieldPath + ".expression", FieldError.quote(expression)));
        } else {
          expressions.add(expression);
        }
      }
      return expressions;
    }
  }
}
