/// The dashboard at `/binnacle/ui`: its files, and the routes and object views that it reads.
@NullMarked
package io.binnacle.dashboard;

import org.jspecify.annotations.NullMarked;
