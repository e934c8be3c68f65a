/// The audit log: which requests are recorded by the audit policy, what is recorded of each, and
/// where the events go.
@NullMarked
package io.binnacle.audit;

import org.jspecify.annotations.NullMarked;
