/// Installs, upgrades and records the API objects of plugins.
@NullMarked
package io.binnacle.manifests.plugin;

import org.jspecify.annotations.NullMarked;
