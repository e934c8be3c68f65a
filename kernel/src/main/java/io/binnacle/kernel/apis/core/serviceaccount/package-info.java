/// ServiceAccounts.
@NullMarked
package io.binnacle.kernel.apis.core.serviceaccount;

import org.jspecify.annotations.NullMarked;
