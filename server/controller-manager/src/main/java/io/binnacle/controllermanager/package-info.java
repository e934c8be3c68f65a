/// Runs controllers: elects the server that runs them, informs them of changes, and has their keys
/// reconciled.
@NullMarked
package io.binnacle.controllermanager;

import org.jspecify.annotations.NullMarked;
