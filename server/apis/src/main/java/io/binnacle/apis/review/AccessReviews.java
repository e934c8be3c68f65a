package io.binnacle.apis.review;

import io.binnacle.apimachinery.error.AggregateError;
import io.binnacle.apimachinery.hash.HashTables;
import io.binnacle.apimachinery.schema.Times;
import io.binnacle.apimachinery.selector.SelectorReader;
import io.binnacle.apimachinery.value.TextLists;
import io.binnacle.kernel.access.AuthenticationChain;
import io.binnacle.kernel.access.AuthenticationContext;
import io.binnacle.kernel.access.AuthorizationChain;
import io.binnacle.spi.authentication.AuthenticationResult;
import io.binnacle.spi.authentication.Credentials;
import io.binnacle.spi.authorization.AccessRequest;
import io.binnacle.spi.authorization.Decision;
import io.binnacle.spi.authorization.RuleSet;
import io.binnacle.spi.model.UserInfo;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.net.InetAddress;
import java.time.Clock;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/// Answers the reviews of `authentication.k8s.io` and `authorization.k8s.io`: who a user is, and
/// what the user may do. The reviews must have passed [AccessReviewValidation]. Thread-safe.
public final class AccessReviews {
  private final AuthenticationChain authentication;
  private final AuthorizationChain authorization;
  private final List<String> ownAudiences;
  private final Clock clock;

  /// @param ownAudiences the audiences of tokens for this server
  public AccessReviews(
      AuthenticationChain authentication,
      AuthorizationChain authorization,
      List<String> ownAudiences,
      Clock clock) {
    this.clock = clock;
    this.ownAudiences = List.copyOf(ownAudiences);
    this.authentication = authentication;
    this.authorization = authorization;
  }

  /// `SelfSubjectReview`: the user who makes the request.
  public ObjectValue answerSelfSubjectReview(UserInfo user, ObjectValue review) {
    return typeOnly(review)
        .withAt(Times.time(clock.instant()), "metadata", "creationTimestamp")
        .with("status", ObjectValue.of("userInfo", userValue(user)));
  }

  /// `SelfSubjectAccessReview`: whether the user who makes the request may do something.
  public ObjectValue answerSelfSubjectAccessReview(UserInfo user, ObjectValue review) {
    return withDecision(review, accessRequest(user, review));
  }

  /// `SubjectAccessReview` and `LocalSubjectAccessReview`: whether the user whom the review names
  /// may do something.
  public ObjectValue answerSubjectAccessReview(ObjectValue review) {
    String name = review.text("spec", "user").orElse("");
    List<String> groups = review.texts("spec", "groups");
    Map<String, List<String>> extra = new HashMap<>();
    review
        .object("spec", "extra")
        .ifPresent(all -> all.names().forEach(key -> extra.put(key, all.texts(key))));
    UserInfo user = new UserInfo(name, review.text("spec", "uid").orElse(""), groups, extra);
    return withDecision(review, accessRequest(user, review));
  }

  /// `SelfSubjectRulesReview`: everything that the user who makes the request may do in a
  /// namespace.
  public ObjectValue answerSelfSubjectRulesReview(UserInfo user, ObjectValue review) {
    String namespace = review.text("spec", "namespace").orElseThrow();
    RuleSet rules = authorization.rulesFor(user, namespace);
    ObjectValue.Builder status =
        ObjectValue.builder()
            .put(
                "resourceRules",
                new ListValue(
                    rules.resourceRules().stream().<Value>map(AccessReviews::ruleValue).toList()))
            .put(
                "nonResourceRules",
                new ListValue(
                    rules.pathRules().stream()
                        .<Value>map(
                            rule ->
                                ObjectValue.builder()
                                    .put("verbs", TextLists.of(rule.verbs()))
                                    .put("nonResourceURLs", TextLists.of(rule.paths()))
                                    .build())
                        .toList()))
            .put("incomplete", !rules.complete());
    if (!rules.reason().isEmpty()) {
      status.put("evaluationError", rules.reason());
    }
    return typeOnly(review).with("status", status.build());
  }

  /// Returns a new object with only the type of the review. The answers to `SelfSubjectReview` and
  /// `SelfSubjectRulesReview` are built from it. All other answers are the review itself with a
  /// status.
  private static ObjectValue typeOnly(ObjectValue review) {
    ObjectValue.Builder result = ObjectValue.builder();
    for (String name : List.of("kind", "apiVersion")) {
      review.get(name).ifPresent(value -> result.put(name, value));
    }
    return result.build();
  }

  private static ObjectValue ruleValue(RuleSet.ResourceRule rule) {
    ObjectValue.Builder value = ObjectValue.builder().put("verbs", TextLists.of(rule.verbs()));
    if (!rule.groups().isEmpty()) {
      value.put("apiGroups", TextLists.of(rule.groups()));
    }
    if (!rule.resources().isEmpty()) {
      value.put("resources", TextLists.of(rule.resources()));
    }
    if (!rule.names().isEmpty()) {
      value.put("resourceNames", TextLists.of(rule.names()));
    }
    return value.build();
  }

  /// `TokenReview`: the user of a token.
  ///
  /// @param context gets the warnings and audit annotations of the authenticators
  public ObjectValue answerTokenReview(ObjectValue review, AuthenticationContext context) {
    String token = review.text("spec", "token").orElseThrow();
    List<String> requestedAudiences = review.texts("spec", "audiences");
    List<String> audiences = requestedAudiences.isEmpty() ? ownAudiences : requestedAudiences;
    List<String> rejections = new ArrayList<>();
    Optional<AuthenticationResult.Authenticated> found =
        authentication.tryAuthenticate(
            new Credentials(
                Optional.of(token),
                List.of(),
                Map.of(),
                InetAddress.getLoopbackAddress(),
                HashTables.setOf(audiences)),
            context,
            rejections::add);
    ObjectValue.Builder status = ObjectValue.builder();
    if (found.isEmpty()) {
      // As upstream, the rest of a status that the client sent stays.
      status
          .put("user", ObjectValue.empty())
          .putAll(review.object("status").orElse(ObjectValue.empty()).without("authenticated"))
          .put("error", errorText(rejections));
    } else {
      List<String> validAudiences =
          audiences.stream().filter(found.get().audiences()::contains).toList();
      status
          .put("authenticated", true)
          .put("user", userValue(found.get().user()))
          .put("audiences", TextLists.of(validAudiences));
    }
    return review.with("status", status.build());
  }

  /// Upstream's first authenticator knows only the server's own token, and fails for all others.
  private static String errorText(List<String> rejections) {
    List<String> errors =
        Stream.concat(Stream.of("invalid bearer token"), rejections.stream()).distinct().toList();
    return errors.size() == 1 ? errors.getFirst() : errors.toString();
  }

  private static AccessRequest accessRequest(UserInfo user, ObjectValue review) {
    Optional<ObjectValue> resource = review.object("spec", "resourceAttributes");
    if (resource.isPresent()) {
      ObjectValue attributes = resource.get();
      return new AccessRequest.ResourceAccess(
          user,
          attributes.text("verb").orElse(""),
          attributes.text("group").orElse(""),
          attributes.text("version").filter(version -> !version.isEmpty()).orElse("*"),
          attributes.text("resource").orElse(""),
          attributes.text("subresource").orElse(""),
          attributes.text("namespace").orElse(""),
          attributes.text("name").orElse(""),
          SelectorReader.ofReview(attributes).requirements());
    }
    ObjectValue attributes = review.object("spec", "nonResourceAttributes").orElseThrow();
    return new AccessRequest.PathAccess(
        user, attributes.text("verb").orElse(""), attributes.text("path").orElse(""));
  }

  private ObjectValue withDecision(ObjectValue review, AccessRequest request) {
    AuthorizationChain.Evaluation evaluation = authorization.evaluate(request);
    Decision decision = evaluation.decision();
    ObjectValue.Builder status =
        ObjectValue.builder().put("allowed", decision instanceof Decision.Allow);
    if (decision instanceof Decision.Deny) {
      status.put("denied", true);
    }
    if (!decision.reason().isEmpty()) {
      status.put("reason", decision.reason());
    }
    List<String> errors = new ArrayList<>();
    if (!evaluation.errors().isEmpty()) {
      errors.add(AggregateError.message(evaluation.errors()));
    }
    review
        .object("spec", "resourceAttributes")
        .ifPresent(attributes -> errors.addAll(SelectorReader.ofReview(attributes).errors()));
    if (!errors.isEmpty()) {
      status.put("evaluationError", String.join("; ", errors));
    }
    // The options belong to an alpha feature.
    return review.withoutAt("spec", "authorizationOptions").with("status", status.build());
  }

  private static ObjectValue userValue(UserInfo user) {
    ObjectValue.Builder value = ObjectValue.builder().put("username", user.name());
    if (!user.uid().isEmpty()) {
      value.put("uid", user.uid());
    }
    if (!user.groups().isEmpty()) {
      value.put("groups", TextLists.of(user.groups()));
    }
    if (!user.extra().isEmpty()) {
      ObjectValue.Builder extra = ObjectValue.builder();
      new TreeMap<>(user.extra()).forEach((key, values) -> extra.put(key, TextLists.of(values)));
      value.put("extra", extra.build());
    }
    return value.build();
  }
}
