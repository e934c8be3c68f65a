/// ResourceQuotas and LimitRanges. Admission plugins enforce them.
@NullMarked
package io.binnacle.kernel.apis.core.quota;

import org.jspecify.annotations.NullMarked;
