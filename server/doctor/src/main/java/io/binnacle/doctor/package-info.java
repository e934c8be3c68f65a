/// Checks one server for `binnacle doctor`, and collects the settings that servers compare.
/// [io.binnacle.cluster.doctor] combines the results of all servers.
@NullMarked
package io.binnacle.doctor;

import org.jspecify.annotations.NullMarked;
