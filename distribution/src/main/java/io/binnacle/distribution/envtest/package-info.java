/// The main classes that the scripts written by `envtest-assets` of release 0.2.0 call. They keep
/// those scripts working after the jar is upgraded in place.
@NullMarked
package io.binnacle.distribution.envtest;

import org.jspecify.annotations.NullMarked;
