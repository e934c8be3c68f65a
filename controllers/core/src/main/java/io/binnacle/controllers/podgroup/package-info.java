/// Protects PodGroups that are in use from deletion.
@NullMarked
package io.binnacle.controllers.podgroup;

import org.jspecify.annotations.NullMarked;
