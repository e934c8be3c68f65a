/// Answers TokenReviews, SubjectAccessReviews and the other reviews.
@NullMarked
package io.binnacle.apis.review;

import org.jspecify.annotations.NullMarked;
