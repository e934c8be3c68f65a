/// ServiceAccounts.
@NullMarked
package io.binnacle.apis.core.serviceaccount;

import org.jspecify.annotations.NullMarked;
