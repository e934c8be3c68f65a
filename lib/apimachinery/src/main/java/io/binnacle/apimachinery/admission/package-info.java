/// The rules that select requests for admission webhooks and admission policies.
@NullMarked
package io.binnacle.apimachinery.admission;

import org.jspecify.annotations.NullMarked;
