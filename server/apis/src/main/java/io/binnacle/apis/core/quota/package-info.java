/// ResourceQuotas and LimitRanges. Admission plugins enforce them.
@NullMarked
package io.binnacle.apis.core.quota;

import org.jspecify.annotations.NullMarked;
