/// Tests of admission plugins for pods in a whole server.
@NullMarked
package io.binnacle.servertests.podadmission;

import org.jspecify.annotations.NullMarked;
