/// Tests of admission plugins for pods in a whole server.
@NullMarked
package io.binnacle.distribution.podadmission;

import org.jspecify.annotations.NullMarked;
