/// The differential test of the API server: random sequences of requests, and everything that they
/// cause. The README among this package's resources describes it.
@NullMarked
package io.binnacle.compatibility.differential;

import org.jspecify.annotations.NullMarked;
