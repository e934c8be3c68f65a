/// Tests a controller or an admission plugin in a real control plane: see [PluginTestServer].
@NullMarked
package io.binnacle.plugintest;

import org.jspecify.annotations.NullMarked;
