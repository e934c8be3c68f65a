/// The warnings about valid but questionable values that several API groups share.
@NullMarked
package io.binnacle.apis.warning;

import org.jspecify.annotations.NullMarked;
