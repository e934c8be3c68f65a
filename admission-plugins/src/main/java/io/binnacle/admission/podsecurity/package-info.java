/// The admission plugin PodSecurity, which enforces the Pod Security Standards.
@NullMarked
package io.binnacle.admission.podsecurity;

import org.jspecify.annotations.NullMarked;
