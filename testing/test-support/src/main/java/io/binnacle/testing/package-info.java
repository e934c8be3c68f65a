/** What the tests of all modules share: tiers, the options of a test run, and paths. */
@NullMarked
package io.binnacle.testing;

import org.jspecify.annotations.NullMarked;
