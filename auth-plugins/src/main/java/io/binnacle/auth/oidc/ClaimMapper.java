package io.binnacle.auth.oidc;

import io.binnacle.apimachinery.value.TextLists;
import io.binnacle.auth.InvalidTokenException;
import io.binnacle.auth.oidc.ClaimRules.Condition;
import io.binnacle.auth.oidc.ClaimRules.Source;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.expression.Expression;
import io.binnacle.spi.model.UserInfo;
import io.binnacle.spi.value.BoolValue;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.NullValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.TextValue;
import io.binnacle.spi.value.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// Creates a user from the claims of a verified token, and validates both by the configured rules.
/// Immutable and thread-safe.
record ClaimMapper(ClaimRules rules) {
  private static final String CREDENTIAL_ID = "authentication.kubernetes.io/credential-id";
  private static final String NOT_STRINGS = "expression must return a string or a list of strings";

  /// @throws InvalidTokenException when a claim is missing or a rule is not met
  UserInfo user(Claims claims) throws InvalidTokenException {
    UserInfo user = new UserInfo(username(claims), uid(claims), groups(claims), extra(claims));
    for (Map.Entry<String, String> required : rules.requiredClaims().entrySet()) {
      checkRequired(claims, required.getKey(), required.getValue());
    }
    check(
        rules.claimConditions(),
        Map.of("claims", claims.values()),
        "oidc: error evaluating claim validation expression: ");
    if (!rules.userConditions().isEmpty()) {
      check(
          rules.userConditions(),
          Map.of("user", value(user)),
          "oidc: error evaluating user info validation rule: ");
    }
    return user;
  }

  private String username(Claims claims) throws InvalidTokenException {
    Source source = rules.username();
    if (source.expression().isPresent()) {
      String name = text(source.expression().get(), claims, "username");
      if (name.isEmpty()) {
        throw new InvalidTokenException("oidc: empty username via CEL expression is not allowed");
      }
      return name;
    }
    String name = claims.text(source.claim(), "username claims \"" + source.claim() + "\"");
    if (source.claim().equals("email")
        && claims.has("email_verified")
        && !claims.flag("email_verified", "'email_verified' claim")) {
      throw new InvalidTokenException("oidc: email not verified");
    }
    return source.prefix() + name;
  }

  private List<String> groups(Claims claims) throws InvalidTokenException {
    Source source = rules.groups();
    if (!source.claim().isEmpty() && claims.has(source.claim())) {
      List<String> groups = claims.texts(source.claim(), "groups claim \"" + source.claim() + "\"");
      return groups.stream().map(group -> source.prefix() + group).toList();
    }
    return source.expression().isEmpty()
        ? List.of()
        : texts(source.expression().get(), claims, "group");
  }

  private String uid(Claims claims) throws InvalidTokenException {
    Source source = rules.uid();
    if (!source.claim().isEmpty()) {
      return claims.text(source.claim(), "uid claim \"" + source.claim() + "\"");
    }
    return source.expression().isEmpty() ? "" : text(source.expression().get(), claims, "uid");
  }

  private Map<String, List<String>> extra(Claims claims) throws InvalidTokenException {
    Map<String, List<String>> extra = new TreeMap<>();
    if (claims.values().get("jti").orElse(NullValue.NULL) instanceof TextValue(String id)
        && !id.isEmpty()) {
      extra.put(CREDENTIAL_ID, List.of("JTI=" + id));
    }
    for (ClaimRules.Extra mapping : rules.extra()) {
      List<String> values = texts(mapping.value(), claims, "extra");
      if (!values.isEmpty()) {
        extra.put(mapping.key(), values);
      }
    }
    return extra;
  }

  private static Value evaluate(Expression expression, Claims claims, String attribute)
      throws InvalidTokenException {
    try {
      return expression.evaluate(Map.of("claims", claims.values()));
    } catch (SpiException e) {
      throw new InvalidTokenException(errorPrefix(attribute) + e.getMessage());
    }
  }

  private static String errorPrefix(String attribute) {
    return "oidc: error evaluating " + attribute + " claim expression: ";
  }

  private static String text(Expression expression, Claims claims, String attribute)
      throws InvalidTokenException {
    if (evaluate(expression, claims, attribute) instanceof TextValue(String text)) {
      return text;
    }
    throw new InvalidTokenException(
        errorPrefix(attribute) + attribute + " claim expression must return a string");
  }

  /// Returns the texts that an expression gives, without empty ones.
  private static List<String> texts(Expression expression, Claims claims, String attribute)
      throws InvalidTokenException {
    Value result = evaluate(expression, claims, attribute);
    List<String> texts = new ArrayList<>();
    for (Value item : result instanceof ListValue list ? list.items() : List.of(result)) {
      if (item instanceof TextValue(String text)) {
        if (!text.isEmpty()) {
          texts.add(text);
        }
      } else if (result != NullValue.NULL) {
        throw new InvalidTokenException(errorPrefix(attribute) + NOT_STRINGS);
      }
    }
    return texts;
  }

  private static void checkRequired(Claims claims, String claim, String required)
      throws InvalidTokenException {
    if (!claims.has(claim)) {
      throw new InvalidTokenException("oidc: required claim " + claim + " not present in ID token");
    }
    String value = claims.text(claim, "claim " + claim);
    if (!value.equals(required)) {
      throw new InvalidTokenException(
          "oidc: required claim "
              + claim
              + " value does not match. Got = "
              + value
              + ", want = "
              + required);
    }
  }

  private static void check(List<Condition> conditions, Map<String, Value> variables, String prefix)
      throws InvalidTokenException {
    for (Condition condition : conditions) {
      Value result;
      try {
        result = condition.expression().evaluate(variables);
      } catch (SpiException e) {
        throw new InvalidTokenException(prefix + e.getMessage());
      }
      if (result != BoolValue.TRUE) {
        throw new InvalidTokenException(
            prefix
                + "validation expression '"
                + condition.expression().text()
                + "' failed: "
                + condition.message());
      }
    }
  }

  private static ObjectValue value(UserInfo user) {
    ObjectValue.Builder extra = ObjectValue.builder(user.extra().size());
    user.extra().forEach((key, values) -> extra.append(key, TextLists.of(values)));
    return ObjectValue.builder(4)
        .append("username", new TextValue(user.name()))
        .append("uid", new TextValue(user.uid()))
        .append("groups", TextLists.of(user.groups()))
        .append("extra", extra.build())
        .build();
  }
}
