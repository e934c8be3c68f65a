/// Finds requests whose cost grows faster than their size. Start with `AmplificationTest`.
@NullMarked
package io.binnacle.servertests.amplification;

import org.jspecify.annotations.NullMarked;
