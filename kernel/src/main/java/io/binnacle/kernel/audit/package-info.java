/// What the request pipeline reports to the audit log, which the module `audit` implements.
@NullMarked
package io.binnacle.kernel.audit;

import org.jspecify.annotations.NullMarked;
