/// ComponentStatuses, which are computed instead of stored.
@NullMarked
package io.binnacle.apis.core.componentstatus;

import org.jspecify.annotations.NullMarked;
