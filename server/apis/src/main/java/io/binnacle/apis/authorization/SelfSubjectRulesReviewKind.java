package io.binnacle.apis.authorization;

import io.binnacle.apis.kind.KindBuilder;
import io.binnacle.apis.kind.KindDefinition;
import io.binnacle.apis.review.AccessReviewValidation;

/// The kind SelfSubjectRulesReview of `authorization.k8s.io/v1`.
public final class SelfSubjectRulesReviewKind {
  private SelfSubjectRulesReviewKind() {}

  public static KindBuilder definition() {
    return KindDefinition.clusterScoped(
            "authorization.k8s.io/v1", "SelfSubjectRulesReview", "selfsubjectrulesreviews")
        .review(
            AccessReviewValidation::checkSelfSubjectRulesReview,
            (reviews, request, review) ->
                reviews.answerSelfSubjectRulesReview(request.user(), review));
  }
}
