package io.binnacle.auth.oidc;

import io.binnacle.auth.oidc.AuthenticationConfiguration.ClaimMappings;
import io.binnacle.auth.oidc.AuthenticationConfiguration.ClaimOrExpression;
import io.binnacle.auth.oidc.AuthenticationConfiguration.ClaimValidationRule;
import io.binnacle.auth.oidc.AuthenticationConfiguration.ExtraMapping;
import io.binnacle.auth.oidc.AuthenticationConfiguration.JwtConfiguration;
import io.binnacle.auth.oidc.AuthenticationConfiguration.UserValidationRule;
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
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// Validates the JWT authenticators of a configuration and compiles their CEL expressions, with
/// kube-apiserver's errors. Confined to one thread.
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

  private final ExpressionCompiler claims;
  private final ExpressionCompiler user;
  private final Collection<String> disallowedIssuers;
  private final FieldErrors errors;

  /// @param disallowedIssuers the issuers of this server's own tokens
  /// @param errors receives the errors; what is compiled may be used only if there are none
  JwtAuthenticatorCompiler(
      PluginContext context, Collection<String> disallowedIssuers, FieldErrors errors) {
    this.claims = context.expressions(Map.of("claims", new MapOf(Scalar.ANY)));
    this.user = context.expressions(Map.of("user", USER));
    this.disallowedIssuers = disallowedIssuers;
    this.errors = errors;
  }

  /// @param path the path of the authenticator in the configuration, such as `jwt[0]`
  ClaimRules compile(JwtConfiguration jwt, String path) {
    new IssuerCheck(errors, path + ".issuer").check(jwt.issuer(), disallowedIssuers);
    Map<String, String> required = new HashMap<>();
    List<Condition> claimConditions =
        claimConditions(jwt.claimValidationRules(), path + ".claimValidationRules", required);
    ClaimMappings mappings = jwt.claimMappings();
    String mappingsPath = path + ".claimMappings";
    Source username =
        sourceWithPrefix(mappings.username(), mappingsPath + ".username", /* isRequired= */ true);
    Source groups =
        sourceWithPrefix(mappings.groups(), mappingsPath + ".groups", /* isRequired= */ false);
    Source uid = uid(mappings.uid(), mappingsPath + ".uid");
    List<Extra> extra = extra(mappings.extra(), mappingsPath + ".extra");
    checkEmailVerified(username, extra, claimConditions, mappingsPath + ".username.expression");
    return new ClaimRules(
        username,
        groups,
        uid,
        extra,
        Map.copyOf(required),
        claimConditions,
        userConditions(jwt.userValidationRules(), path + ".userValidationRules"));
  }

  private Optional<Expression> compile(ExpressionCompiler compiler, String text, String path) {
    try {
      return Optional.of(compiler.compile(text));
    } catch (SpiException e) {
      errors.invalid(path, text, String.valueOf(e.getMessage()));
      return Optional.empty();
    }
  }

  private Optional<Condition> condition(
      ExpressionCompiler compiler, String text, String message, String path) {
    Optional<Expression> compiled = compile(compiler, text, path);
    if (compiled.isPresent() && !compiled.get().resultType().equals("bool")) {
      errors.invalid(path, text, "must evaluate to bool");
    }
    return compiled.map(expression -> new Condition(expression, message));
  }

  private List<Condition> claimConditions(
      List<ClaimValidationRule> rules, String path, Map<String, String> required) {
    List<Condition> conditions = new ArrayList<>();
    Set<String> expressions = new HashSet<>();
    for (int i = 0; i < rules.size(); i++) {
      ClaimValidationRule rule = rules.get(i);
      String field = path + "[" + i + "]";
      if (!rule.claim().isEmpty() && !rule.expression().isEmpty()) {
        errors.invalid(field, rule.claim(), "claim and expression can't both be set");
      } else if (!rule.claim().isEmpty()) {
        if (!rule.message().isEmpty()) {
          errors.invalid(
              field + ".message", rule.message(), "may not be specified when claim is set");
        }
        if (required.put(rule.claim(), rule.requiredValue()) != null) {
          errors.duplicate(field + ".claim", rule.claim());
        }
      } else if (rule.expression().isEmpty()) {
        errors.required(field, "claim or expression is required");
      } else {
        if (!rule.requiredValue().isEmpty()) {
          errors.invalid(
              field + ".requiredValue",
              rule.requiredValue(),
              "may not be specified when expression is set");
        }
        if (expressions.add(rule.expression())) {
          condition(claims, rule.expression(), rule.message(), field + ".expression")
              .ifPresent(conditions::add);
        } else {
          errors.duplicate(field + ".expression", rule.expression());
        }
      }
    }
    return List.copyOf(conditions);
  }

  private List<Condition> userConditions(List<UserValidationRule> rules, String path) {
    List<Condition> conditions = new ArrayList<>();
    Set<String> expressions = new HashSet<>();
    for (int i = 0; i < rules.size(); i++) {
      UserValidationRule rule = rules.get(i);
      String field = path + "[" + i + "].expression";
      if (rule.expression().isEmpty()) {
        errors.required(field, "");
      } else if (expressions.add(rule.expression())) {
        condition(user, rule.expression(), rule.message(), field).ifPresent(conditions::add);
      } else {
        errors.duplicate(field, rule.expression());
      }
    }
    return List.copyOf(conditions);
  }

  private Source sourceWithPrefix(ClaimOrExpression source, String path, boolean isRequired) {
    if (!source.expression().isEmpty() && !source.claim().isEmpty()) {
      errors.invalid(path, "", "claim and expression can't both be set");
    } else if (!source.expression().isEmpty()) {
      source
          .prefix()
          .ifPresent(
              prefix ->
                  errors.invalid(
                      path + ".prefix", prefix, "may not be specified when expression is set"));
      return new Source(source, compile(claims, source.expression(), path + ".expression"));
    } else if (!source.claim().isEmpty()) {
      if (source.prefix().isEmpty()) {
        errors.required(
            path + ".prefix",
            "prefix is required when claim is set. It can be set to an empty string to disable"
                + " prefixing");
      }
    } else if (isRequired) {
      errors.required(path, "claim or expression is required");
    }
    return new Source(source, Optional.empty());
  }

  private Source uid(ClaimOrExpression source, String path) {
    if (!source.expression().isEmpty() && !source.claim().isEmpty()) {
      errors.invalid(path, "", "claim and expression can't both be set");
      return new Source(source, Optional.empty());
    }
    return new Source(
        source,
        source.expression().isEmpty()
            ? Optional.empty()
            : compile(claims, source.expression(), path + ".expression"));
  }

  private List<Extra> extra(List<ExtraMapping> mappings, String path) {
    List<Extra> extra = new ArrayList<>();
    Set<String> keys = new HashSet<>();
    for (int i = 0; i < mappings.size(); i++) {
      ExtraMapping mapping = mappings.get(i);
      String field = path + "[" + i + "]";
      ExtraKeys.check(mapping.key(), field + ".key", errors);
      if (!keys.add(mapping.key())) {
        errors.duplicate(field + ".key", mapping.key());
      } else if (mapping.valueExpression().isEmpty()) {
        errors.required(field + ".valueExpression", "");
      } else {
        compile(claims, mapping.valueExpression(), field + ".valueExpression")
            .ifPresent(value -> extra.add(new Extra(mapping.key(), value)));
      }
    }
    return List.copyOf(extra);
  }

  /// Requires that an expression uses `email_verified` if the username is the email address: users
  /// could otherwise choose the address of somebody else.
  private void checkEmailVerified(
      Source username, List<Extra> extra, List<Condition> conditions, String path) {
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
      errors.invalid(
          path,
          username.configured().expression(),
          "claims.email_verified must be used in claimMappings.username.expression or"
              + " claimMappings.extra[*].valueExpression or claimValidationRules[*].expression when"
              + " claims.email is used in claimMappings.username.expression");
    }
  }
}
