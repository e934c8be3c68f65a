package io.binnacle.apis.authorization;

import io.binnacle.apis.kind.KindBuilder;
import io.binnacle.apis.kind.KindDefinition;
import io.binnacle.apis.review.AccessReviewValidation;
import io.binnacle.spi.model.KubernetesFeatures;

/// The kind SelfSubjectAccessReview of `authorization.k8s.io/v1`.
public final class SelfSubjectAccessReviewKind {
  private SelfSubjectAccessReviewKind() {}

  public static KindBuilder definition(KubernetesFeatures features) {
    return KindDefinition.clusterScoped(
            "authorization.k8s.io/v1", "SelfSubjectAccessReview", "selfsubjectaccessreviews")
        .review(
            review -> AccessReviewValidation.checkSelfSubjectAccessReview(features, review),
            (reviews, request, review) ->
                reviews.answerSelfSubjectAccessReview(request.user(), review));
  }
}
