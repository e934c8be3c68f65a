/// Classes that several admission plugins share: errors, resource lists, the resources of a pod.
@NullMarked
package io.binnacle.admission;

import org.jspecify.annotations.NullMarked;
