/// Views over many cached objects, limited to what the user may list.
@NullMarked
package io.binnacle.dashboard.objects;

import org.jspecify.annotations.NullMarked;
