/// The garbage collector: deletes objects whose owners are gone.
@NullMarked
package io.binnacle.controllers.garbagecollector;

import org.jspecify.annotations.NullMarked;
