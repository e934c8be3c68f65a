/// The command `undelete`: finds copies, plans what to restore, and restores it in a safe order.
@NullMarked
package io.binnacle.cli.undelete;

import org.jspecify.annotations.NullMarked;
