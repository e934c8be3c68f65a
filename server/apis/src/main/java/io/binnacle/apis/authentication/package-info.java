/// The group `authentication.k8s.io`: TokenReviews and SelfSubjectReviews.
@NullMarked
package io.binnacle.apis.authentication;

import org.jspecify.annotations.NullMarked;
