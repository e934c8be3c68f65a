package io.binnacle.apis.authentication;

import io.binnacle.apis.kind.KindBuilder;
import io.binnacle.apis.kind.KindDefinition;

/// The kind SelfSubjectReview of `authentication.k8s.io/v1`.
public final class SelfSubjectReviewKind {
  private SelfSubjectReviewKind() {}

  public static KindBuilder definition() {
    return KindDefinition.clusterScoped(
            "authentication.k8s.io/v1", "SelfSubjectReview", "selfsubjectreviews")
        .review(
            _ -> {},
            (reviews, request, review) -> reviews.answerSelfSubjectReview(request.user(), review));
  }
}
