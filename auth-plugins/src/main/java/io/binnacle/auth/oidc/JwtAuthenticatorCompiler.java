package io.binnacle.auth.oidc;

import io.binnacle.apimachinery.hash.HashTables;
import io.binnacle.apimachinery.validation.Formats;
import io.binnacle.apimachinery.validation.ValidatedField;
import io.binnacle.auth.oidc.ClaimRules.Condition;
import io.binnacle.auth.oidc.ClaimRules.Extra;
import io.binnacle.auth.oidc.ClaimRules.Source;
import io.binnacle.spi.PluginContext;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.expression.Expression;
import io.binnacle.spi.expression.ExpressionCompiler;
import io.binnacle.spi.expression.ExpressionType;
import io.binnacle.spi.expression.ExpressionType.ListOf;
import io.binnacle.spi.expression.ExpressionType.MapOf;
import io.binnacle.spi.expression.ExpressionType.ObjectOf;
import io.binnacle.spi.expression.ExpressionType.Scalar;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// Validates the JWT authenticators of a configuration and compiles their CEL expressions, with
/// kube-apiserver's errors. What is compiled may be used only if no errors were reported.
final class JwtAuthenticatorCompiler {
  private static final ExpressionType USER =
      new ObjectOf(
          "kubernetes.UserInfo",
          Map.of(
              "username",
              Scalar.STRING,
              "uid",
              Scalar.STRING,
              "groups",
              new ListOf(Scalar.STRING),
              "extra",
              new MapOf(new ListOf(Scalar.STRING))));

  private static final String BOTH = "claim and expression can't both be set";
  private static final String NEITHER = "claim or expression is required";
  private static final String NOT_WITH_EXPRESSION = "may not be specified when expression is set";

  private final ExpressionCompiler claims;
  private final ExpressionCompiler user;
  private final Collection<String> disallowedIssuers;

  /// @param disallowedIssuers the issuers of this server's own tokens
  JwtAuthenticatorCompiler(PluginContext context, Collection<String> disallowedIssuers) {
    this.claims = context.expressions(Map.of("claims", new MapOf(Scalar.ANY)));
    this.user = context.expressions(Map.of("user", USER));
    this.disallowedIssuers = disallowedIssuers;
  }

  /// @param jwt an item of the list `jwt`
  ClaimRules compile(ValidatedField jwt) {
    IssuerCheck.check(jwt.field("issuer"), disallowedIssuers);
    Map<String, String> required = new HashMap<>();
    List<Condition> claimConditions = claimConditions(jwt.field("claimValidationRules"), required);
    ValidatedField mappings = jwt.field("claimMappings");
    Source username = sourceWithPrefix(mappings.field("username"));
    if (username.claim().isEmpty() && mappings.field("username", "expression").isEmpty()) {
      mappings.field("username").reportRequired(NEITHER);
    }
    Source groups = sourceWithPrefix(mappings.field("groups"));
    Source uid = source(mappings.field("uid"));
    List<Extra> extra = extra(mappings.field("extra"));
    checkEmailVerified(username, extra, claimConditions, mappings.field("username", "expression"));
    return new ClaimRules(
        username,
        groups,
        uid,
        extra,
        HashTables.copyOf(required),
        claimConditions,
        userConditions(jwt.field("userValidationRules")));
  }

  private static Optional<Expression> compile(ExpressionCompiler compiler, ValidatedField text) {
    try {
      return Optional.of(compiler.compile(text.text()));
    } catch (SpiException e) {
      text.reportInvalid(String.valueOf(e.getMessage()));
      return Optional.empty();
    }
  }

  /// @param seen the expressions of the earlier rules
  private static Optional<Condition> condition(
      ExpressionCompiler compiler, ValidatedField rule, Set<String> seen) {
    ValidatedField text = rule.field("expression");
    if (!text.requireNonEmpty() || !text.requireUnique(seen)) {
      return Optional.empty();
    }
    Optional<Expression> compiled = compile(compiler, text);
    if (compiled.isPresent() && !compiled.get().resultType().equals("bool")) {
      text.reportInvalid("must evaluate to bool");
    }
    return compiled.map(expression -> new Condition(expression, rule.field("message").text()));
  }

  private List<Condition> claimConditions(ValidatedField rules, Map<String, String> required) {
    List<Condition> conditions = new ArrayList<>();
    Set<String> expressions = new HashSet<>();
    for (ValidatedField rule : rules.items()) {
      ValidatedField claim = rule.field("claim");
      ValidatedField requiredValue = rule.field("requiredValue");
      boolean hasExpression = !rule.field("expression").isEmpty();
      if (!claim.isEmpty() && hasExpression) {
        rule.reportInvalid(BOTH, claim.goText());
      } else if (!claim.isEmpty()) {
        if (!rule.field("message").isEmpty()) {
          rule.field("message").reportInvalid("may not be specified when claim is set");
        }
        if (required.put(claim.text(), requiredValue.text()) != null) {
          claim.reportDuplicate();
        }
      } else if (hasExpression) {
        if (!requiredValue.isEmpty()) {
          requiredValue.reportInvalid(NOT_WITH_EXPRESSION);
        }
        condition(claims, rule, expressions).ifPresent(conditions::add);
      } else {
        rule.reportRequired(NEITHER);
      }
    }
    return List.copyOf(conditions);
  }

  private List<Condition> userConditions(ValidatedField rules) {
    Set<String> expressions = new HashSet<>();
    return rules.items().stream()
        .flatMap(rule -> condition(user, rule, expressions).stream())
        .toList();
  }

  private Source sourceWithPrefix(ValidatedField source) {
    boolean hasClaim = !source.field("claim").isEmpty();
    boolean hasExpression = !source.field("expression").isEmpty();
    ValidatedField prefix = source.field("prefix");
    if (hasExpression && !hasClaim && prefix.isPresent()) {
      prefix.reportInvalid(NOT_WITH_EXPRESSION);
    } else if (hasClaim && !hasExpression && !prefix.isPresent()) {
      prefix.reportRequired(
          "prefix is required when claim is set. It can be set to an empty string to disable"
              + " prefixing");
    }
    return source(source);
  }

  private Source source(ValidatedField source) {
    String claim = source.field("claim").text();
    ValidatedField text = source.field("expression");
    if (!text.isEmpty() && !claim.isEmpty()) {
      source.reportInvalid(BOTH, ValidatedField.NO_VALUE);
    }
    return new Source(
        claim,
        source.field("prefix").text(),
        text.isEmpty() || !claim.isEmpty() ? Optional.empty() : compile(claims, text));
  }

  private List<Extra> extra(ValidatedField mappings) {
    List<Extra> extra = new ArrayList<>();
    Set<String> keys = new HashSet<>();
    for (ValidatedField mapping : mappings.items()) {
      ValidatedField key = mapping.field("key");
      ValidatedField text = mapping.field("valueExpression");
      checkExtraKey(key);
      if (key.requireUnique(keys) && text.requireNonEmpty()) {
        compile(claims, text).ifPresent(value -> extra.add(new Extra(key.text(), value)));
      }
    }
    return List.copyOf(extra);
  }

  private static void checkExtraKey(ValidatedField key) {
    Formats.checkDomainPrefixedPath(key);
    if (!key.is(key.text().toLowerCase(Locale.ROOT))) {
      key.reportInvalid("must be lowercase");
    }
    String domain = "." + key.text().substring(0, Math.max(0, key.text().indexOf('/')));
    if (domain.endsWith(".kubernetes.io") || domain.endsWith(".k8s.io")) {
      key.reportInvalid(
          "k8s.io, kubernetes.io and their subdomains are reserved for Kubernetes use");
    }
  }

  /// Requires that an expression uses `email_verified` if the username is the email address: users
  /// could otherwise choose the address of somebody else.
  private static void checkEmailVerified(
      Source username, List<Extra> extra, List<Condition> conditions, ValidatedField field) {
    boolean usesEmail =
        username.expression().filter(name -> name.reads("claims", "email")).isPresent();
    boolean usesVerified =
        Stream.of(
                username.expression().stream(),
                extra.stream().map(Extra::value),
                conditions.stream().map(Condition::expression))
            .flatMap(expressions -> expressions)
            .anyMatch(expression -> expression.reads("claims", "email_verified"));
    if (usesEmail && !usesVerified) {
      field.reportInvalid(
          "claims.email_verified must be used in claimMappings.username.expression or"
              + " claimMappings.extra[*].valueExpression or claimValidationRules[*].expression when"
              + " claims.email is used in claimMappings.username.expression");
    }
  }
}
