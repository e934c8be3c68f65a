/// What admission webhooks and admission policies share: their rules and their view of a request.
@NullMarked
package io.binnacle.kinds.admission;

import org.jspecify.annotations.NullMarked;
