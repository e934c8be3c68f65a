/// Turns the configuration into the options of a server ([ServerSettings]) and the extensions to
/// enable ([EnabledExtensions]), one class per feature.
@NullMarked
package io.binnacle.settings.server;

import org.jspecify.annotations.NullMarked;
