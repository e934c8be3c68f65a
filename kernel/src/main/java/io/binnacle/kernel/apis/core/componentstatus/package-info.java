/// ComponentStatuses, which are computed instead of stored.
@NullMarked
package io.binnacle.kernel.apis.core.componentstatus;

import org.jspecify.annotations.NullMarked;
