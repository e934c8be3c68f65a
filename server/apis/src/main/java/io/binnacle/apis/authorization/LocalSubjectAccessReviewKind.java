package io.binnacle.apis.authorization;

import io.binnacle.apis.kind.KindBuilder;
import io.binnacle.apis.kind.KindDefinition;
import io.binnacle.apis.review.AccessReviewValidation;
import io.binnacle.spi.model.KubernetesFeatures;

/// The kind LocalSubjectAccessReview of `authorization.k8s.io/v1`.
public final class LocalSubjectAccessReviewKind {
  private LocalSubjectAccessReviewKind() {}

  public static KindBuilder definition(KubernetesFeatures features) {
    return KindDefinition.namespaced(
            "authorization.k8s.io/v1", "LocalSubjectAccessReview", "localsubjectaccessreviews")
        .review(
            review -> AccessReviewValidation.checkLocalSubjectAccessReview(features, review),
            (reviews, _, review) -> reviews.answerSubjectAccessReview(review));
  }
}
