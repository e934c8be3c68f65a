package io.binnacle.apis.authorization;

import io.binnacle.apis.kind.KindBuilder;
import io.binnacle.apis.kind.KindDefinition;
import io.binnacle.apis.review.AccessReviewValidation;
import io.binnacle.spi.model.KubernetesFeatures;

/// The kind SubjectAccessReview of `authorization.k8s.io/v1`.
public final class SubjectAccessReviewKind {
  private SubjectAccessReviewKind() {}

  public static KindBuilder definition(KubernetesFeatures features) {
    return KindDefinition.clusterScoped(
            "authorization.k8s.io/v1", "SubjectAccessReview", "subjectaccessreviews")
        .review(
            review -> AccessReviewValidation.checkSubjectAccessReview(features, review),
            (reviews, _, review) -> reviews.answerSubjectAccessReview(review));
  }
}
