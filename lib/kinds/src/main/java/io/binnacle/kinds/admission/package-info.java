/// The rules that select requests for admission webhooks and admission policies.
@NullMarked
package io.binnacle.kinds.admission;

import org.jspecify.annotations.NullMarked;
