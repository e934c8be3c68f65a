/// The group `authorization.k8s.io`: access reviews and SelfSubjectRulesReviews.
@NullMarked
package io.binnacle.apis.authorization;

import org.jspecify.annotations.NullMarked;
