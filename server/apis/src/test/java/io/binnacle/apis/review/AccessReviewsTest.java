package io.binnacle.apis.review;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.binnacle.apimachinery.codec.JsonReader;
import io.binnacle.apimachinery.error.ApiException;
import io.binnacle.apimachinery.features.KubernetesRelease;
import io.binnacle.apis.Kinds;
import io.binnacle.kernel.access.AuthenticationChain;
import io.binnacle.kernel.access.AuthorizationChain;
import io.binnacle.kernel.access.TestVerifiers;
import io.binnacle.kernel.request.RequestNotes;
import io.binnacle.spi.authentication.AuthenticationResult;
import io.binnacle.spi.authorization.AccessRequest;
import io.binnacle.spi.authorization.Authorizer;
import io.binnacle.spi.authorization.Decision;
import io.binnacle.spi.authorization.RuleSet;
import io.binnacle.spi.authorization.SelectorRequirements;
import io.binnacle.spi.authorization.SelectorRequirements.Operator;
import io.binnacle.spi.authorization.SelectorRequirements.Requirement;
import io.binnacle.spi.model.KubernetesFeatures;
import io.binnacle.spi.model.Status;
import io.binnacle.spi.model.UserInfo;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;

class AccessReviewsTest {
  private static final KubernetesFeatures FEATURES = Kinds.RECORDED.defaults();
  private static final UserInfo USER = UserInfo.of("u", "g");
  private final List<AccessRequest> asked = new ArrayList<>();

  private AccessReviews reviews(Decision decision) {
    Authorizer authorizer =
        new Authorizer() {
          @Override
          public Decision authorize(AccessRequest request) {
            asked.add(request);
            return decision;
          }

          @Override
          public RuleSet rulesFor(UserInfo user, String namespace) {
            return new RuleSet(
                List.of(
                    new RuleSet.ResourceRule(
                        List.of("get"), List.of(""), List.of("pods"), List.of(namespace))),
                List.of(new RuleSet.PathRule(List.of("get"), List.of("/version"))),
                false,
                "half of it");
          }
        };
    return new AccessReviews(
        new AuthenticationChain(
            TestVerifiers.TRUST_NONE,
            List.of(
                credentials ->
                    credentials.bearerToken().filter("good"::equals).isPresent()
                        ? new AuthenticationResult.Authenticated(
                            new UserInfo("u", "7", List.of("g"), Map.of("k", List.of("v"))),
                            credentials.audiences())
                        : credentials.bearerToken().filter("old"::equals).isPresent()
                            ? new AuthenticationResult.Rejected("expired")
                            : AuthenticationResult.noOpinion()),
            List.of("api")),
        new AuthorizationChain(List.of(authorizer)),
        List.of("api"),
        Clock.systemUTC());
  }

  private AccessReviews reviews() {
    return reviews(new Decision.Allow("because"));
  }

  private static ObjectValue json(String text) {
    return JsonReader.readStored(text.replace('\'', '"').getBytes(StandardCharsets.UTF_8));
  }

  private static ObjectValue status(ObjectValue review) {
    return review.object("status").orElseThrow();
  }

  private static Status failure(ThrowingCallable call) {
    return catchThrowableOfType(ApiException.class, call).status();
  }

  @Test
  void selfSubjectReviewReturnsTheCaller() {
    UserInfo user = new UserInfo("u", "7", List.of("g"), Map.of("k", List.of("v")));
    assertThat(status(reviews().answerSelfSubjectReview(user, json("{}"))))
        .isEqualTo(
            json("{'userInfo':{'username':'u','uid':'7','groups':['g'],'extra':{'k':['v']}}}"));
  }

  @Test
  void selfReviewsDoNotEchoTheRequest() {
    ObjectValue sent =
        json("{'kind':'K','metadata':{'name':'n','labels':{'a':'b'}},'spec':{'namespace':'ns'}}");

    ObjectValue subject = reviews().answerSelfSubjectReview(USER, sent);
    assertThat(subject.names()).containsExactly("kind", "metadata", "status");
    assertThat(subject.object("metadata").orElseThrow().names())
        .containsExactly("creationTimestamp");
    assertThat(reviews().answerSelfSubjectRulesReview(USER, sent).names())
        .containsExactly("kind", "status");
  }

  @Test
  void selfSubjectAccessReviewChecksTheCaller() {
    ObjectValue review =
        json(
            "{'spec':{'resourceAttributes':{'verb':'get','group':'apps','version':'v1',"
                + "'resource':'deployments','subresource':'scale','namespace':'ns','name':'d'}}}");
    assertThat(status(reviews().answerSelfSubjectAccessReview(USER, review)))
        .isEqualTo(json("{'allowed':true,'reason':'because'}"));
    assertThat(asked)
        .containsExactly(
            new AccessRequest.ResourceAccess(
                USER, "get", "apps", "v1", "deployments", "scale", "ns", "d"));
    asked.clear();
    reviews()
        .answerSelfSubjectAccessReview(
            USER, json("{'spec':{'nonResourceAttributes':{'verb':'get','path':'/x'}}}"));
    assertThat(asked).containsExactly(new AccessRequest.PathAccess(USER, "get", "/x"));
  }

  @Test
  void authorizesTheParsablePartsOfSelectors() {
    ObjectValue review =
        json(
            "{'spec':{'resourceAttributes':{'verb':'list','resource':'pods',"
                + "'fieldSelector':{'requirements':["
                + "{'key':'spec.nodeName','operator':'In','values':['n']},"
                + "{'key':'metadata.name','operator':'Exists'}]},"
                + "'labelSelector':{'rawSelector':'a in (b,c),d>1,!e'}}}}");
    assertThat(status(reviews().answerSelfSubjectAccessReview(USER, review)))
        .isEqualTo(
            json(
                "{'allowed':true,'reason':'because','evaluationError':"
                    + "'spec.resourceAttributes.fieldSelector partially ignored due to parse"
                    + " error'}"));
    assertThat(asked)
        .containsExactly(
            new AccessRequest.ResourceAccess(
                USER,
                "list",
                "",
                "*",
                "pods",
                "",
                "",
                "",
                new SelectorRequirements(
                    List.of(new Requirement("spec.nodeName", Operator.IN, List.of("n"))),
                    List.of(
                        new Requirement("a", Operator.IN, List.of("b", "c")),
                        new Requirement("e", Operator.DOES_NOT_EXIST, List.of())))));
  }

  @Test
  void distinguishesDenialFromNoOpinion() {
    ObjectValue review = json("{'spec':{'nonResourceAttributes':{'verb':'get','path':'/x'}}}");
    assertThat(status(reviews(new Decision.Deny("no")).answerSelfSubjectAccessReview(USER, review)))
        .isEqualTo(json("{'allowed':false,'denied':true,'reason':'no'}"));
    assertThat(status(reviews(Decision.noOpinion()).answerSelfSubjectAccessReview(USER, review)))
        .isEqualTo(json("{'allowed':false}"));
  }

  @Test
  void aReviewRequiresExactlyOneKindOfAttributes() {
    Status none =
        failure(
            () ->
                AccessReviewValidation.checkSelfSubjectAccessReview(FEATURES, json("{'spec':{}}")));
    assertThat(none.code()).isEqualTo(422);
    assertThat(none.message())
        .isEqualTo(
            ".authorization.k8s.io \"\" is invalid:"
                + " spec.resourceAttributes: Invalid value: null: exactly one of"
                + " nonResourceAttributes or resourceAttributes must be specified");
    Status both =
        failure(
            () ->
                AccessReviewValidation.checkSelfSubjectAccessReview(
                    FEATURES,
                    json(
                        "{'spec':{'resourceAttributes':{'verb':'get'},"
                            + "'nonResourceAttributes':{'verb':'get'}}}")));
    assertThat(both.code()).isEqualTo(422);
    assertThat(both.message())
        .contains("cannot be specified in combination with resourceAttributes");
  }

  @Test
  void subjectAccessReviewChecksTheSpecifiedSubject() {
    ObjectValue review =
        json(
            "{'spec':{'user':'bob','uid':'7','groups':['g'],'extra':{'k':['v']},"
                + "'resourceAttributes':{'verb':'get','resource':'pods','namespace':'ns'}}}");
    assertThat(status(reviews().answerSubjectAccessReview(review)).flag("allowed")).isTrue();
    assertThat(asked.getFirst().user())
        .isEqualTo(new UserInfo("bob", "7", List.of("g"), Map.of("k", List.of("v"))));

    Status nobody =
        failure(
            () ->
                AccessReviewValidation.checkSubjectAccessReview(
                    FEATURES, json("{'spec':{'resourceAttributes':{'verb':'get'}}}")));
    assertThat(nobody.code()).isEqualTo(422);
    assertThat(nobody.message()).contains("at least one of user or group must be specified");
  }

  @Test
  void aLocalReviewStaysInItsNamespace() {
    ObjectValue review =
        json(
            "{'spec':{'user':'bob',"
                + "'resourceAttributes':{'verb':'get','resource':'pods','namespace':'ns'}}}");
    AccessReviewValidation.checkLocalSubjectAccessReview(
        FEATURES, review.withAt(Value.of("ns"), "metadata", "namespace"));
    ObjectValue elsewhere = review.withAt(Value.of("other"), "metadata", "namespace");
    Status other =
        failure(() -> AccessReviewValidation.checkLocalSubjectAccessReview(FEATURES, elsewhere));
    assertThat(other.code()).isEqualTo(422);
    assertThat(other.message())
        .isEqualTo(
            ".authorization.k8s.io \"\" is invalid: spec.resourceAttributes.namespace:"
                + " Invalid value: \"ns\": must match metadata.namespace");
  }

  @Test
  void rulesReviewReturnsTheRulesAndWhetherTheyAreComplete() {
    assertThat(
            status(
                reviews().answerSelfSubjectRulesReview(USER, json("{'spec':{'namespace':'ns'}}"))))
        .isEqualTo(
            json(
                "{'resourceRules':[{'verbs':['get'],'apiGroups':[''],'resources':['pods'],"
                    + "'resourceNames':['ns']}],"
                    + "'nonResourceRules':[{'verbs':['get'],'nonResourceURLs':['/version']}],"
                    + "'incomplete':true,'evaluationError':'half of it'}"));
    Status missing =
        failure(() -> AccessReviewValidation.checkSelfSubjectRulesReview(json("{'spec':{}}")));
    assertThat(missing.code()).isEqualTo(400);
    assertThat(missing.message()).isEqualTo("no namespace on request");
  }

  @Test
  void tokenReviewReturnsTheTokensUser() {
    assertThat(
            status(
                reviews()
                    .answerTokenReview(
                        json("{'spec':{'token':'good','audiences':['here']}}"),
                        new RequestNotes())))
        .isEqualTo(
            json(
                "{'authenticated':true,'user':{'username':'u','uid':'7',"
                    + "'groups':['g','system:authenticated'],'extra':{'k':['v']}},"
                    + "'audiences':['here']}"));
    assertThat(
            status(
                reviews().answerTokenReview(json("{'spec':{'token':'bad'}}"), new RequestNotes())))
        .isEqualTo(json("{'user':{},'error':'invalid bearer token'}"));
    assertThat(
            failure(() -> AccessReviewValidation.checkTokenReview(json("{'spec':{}}"))).message())
        .isEqualTo("token is required for TokenReview in authentication");
  }

  @Test
  void aFailedTokenReviewListsTheReasonsAfterTheGeneralOne() {
    ObjectValue review =
        reviews().answerTokenReview(json("{'spec':{'token':'old'}}"), new RequestNotes());

    assertThat(status(review).text("error")).contains("[invalid bearer token, expired]");
  }

  @Test
  void since137AReviewWithoutAttributesHasAnInvalidSpec() throws Exception {
    KubernetesFeatures features = KubernetesRelease.of("1.37").defaults();
    ObjectValue review = json("{'spec':{}}");
    assertThat(
            failure(() -> AccessReviewValidation.checkSelfSubjectAccessReview(features, review))
                .message())
        .endsWith(
            " is invalid: spec: Invalid value: null: exactly one of nonResourceAttributes or resourceAttributes must be specified");
  }

  @Test
  void since138AnErrorQuotesJsonNamesAndTheAlphaOptionsAreDropped() {
    ObjectValue review =
        json(
            "{'spec':{'user':'a','nonResourceAttributes':{'path':'/a'},'authorizationOptions':{}}}");
    KubernetesFeatures features = KubernetesRelease.of("1.38").defaults();

    assertThat(
            failure(() -> AccessReviewValidation.checkLocalSubjectAccessReview(features, review))
                .message())
        .endsWith("Invalid value: {\"path\":\"/a\"}: disallowed on this kind of request");
    assertThat(reviews().answerSubjectAccessReview(review).at("spec", "authorizationOptions"))
        .isEmpty();
  }
}
