/// What ordinary users may not do, through the whole server in this JVM.
@NullMarked
package io.binnacle.servertests.access;

import org.jspecify.annotations.NullMarked;
