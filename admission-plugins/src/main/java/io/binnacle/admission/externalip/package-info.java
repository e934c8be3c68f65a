/// The admission plugin DenyServiceExternalIPs.
@NullMarked
package io.binnacle.admission.externalip;

import org.jspecify.annotations.NullMarked;
