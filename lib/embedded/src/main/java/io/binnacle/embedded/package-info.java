/// Control planes within the JVM of the program that uses them, usually a test.
///
/// A [ControlPlaneProvider] is found by `ServiceLoader` in a class loader of its own, which has the
/// libraries of `binnacle.jar`. That class loader takes this package, and nothing else, from the
/// program, so the types here use only the JDK.
@NullMarked
package io.binnacle.embedded;

import org.jspecify.annotations.NullMarked;
