/// The programs that `binnacle run` runs in place of containers, as a server and its hollow nodes
/// know them.
@NullMarked
package io.binnacle.kinds.localprocess;

import org.jspecify.annotations.NullMarked;
