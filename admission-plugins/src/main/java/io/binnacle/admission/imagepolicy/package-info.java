/// The admission plugin ImagePolicyWebhook.
@NullMarked
package io.binnacle.admission.imagepolicy;

import org.jspecify.annotations.NullMarked;
