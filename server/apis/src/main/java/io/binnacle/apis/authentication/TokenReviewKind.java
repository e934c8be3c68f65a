package io.binnacle.apis.authentication;

import io.binnacle.apis.kind.KindBuilder;
import io.binnacle.apis.kind.KindDefinition;
import io.binnacle.apis.review.AccessReviewValidation;
import io.binnacle.kernel.request.RequestNotes;

/// The kind TokenReview of `authentication.k8s.io/v1`.
public final class TokenReviewKind {
  private TokenReviewKind() {}

  public static KindBuilder definition() {
    return KindDefinition.clusterScoped("authentication.k8s.io/v1", "TokenReview", "tokenreviews")
        // As in kube-apiserver, the warnings for the token's user are dropped.
        .review(
            AccessReviewValidation::checkTokenReview,
            (reviews, _, review) -> reviews.answerTokenReview(review, new RequestNotes()));
  }
}
