package io.binnacle.apis.authorization;

import static io.binnacle.kernel.operation.Verb.CREATE;

import io.binnacle.apis.kind.KindDefinition;
import io.binnacle.apis.review.AccessReviewValidation;

/// The kind SubjectAccessReview of `authorization.k8s.io/v1`.
public final class SubjectAccessReviewKind {
  public static final KindDefinition DEFINITION =
      KindDefinition.clusterScoped(
              "authorization.k8s.io/v1", "SubjectAccessReview", "subjectaccessreviews")
          .verbs(CREATE)
          .review(
              AccessReviewValidation::checkSubjectAccessReview,
              (reviews, _, review) -> reviews.answerSubjectAccessReview(review))
          .build();

  private SubjectAccessReviewKind() {}
}
