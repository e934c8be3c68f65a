package io.binnacle.apis.authorization;

import static io.binnacle.kernel.operation.Verb.CREATE;

import io.binnacle.apis.kind.KindDefinition;

/// The kind LocalSubjectAccessReview of `authorization.k8s.io/v1`.
public final class LocalSubjectAccessReviewKind {
  public static final KindDefinition DEFINITION =
      KindDefinition.namespaced(
              "authorization.k8s.io/v1", "LocalSubjectAccessReview", "localsubjectaccessreviews")
          .verbs(CREATE)
          .review(
              (reviews, request, review) ->
                  reviews.answerSubjectAccessReview(request.namespace(), review))
          .build();

  private LocalSubjectAccessReviewKind() {}
}
