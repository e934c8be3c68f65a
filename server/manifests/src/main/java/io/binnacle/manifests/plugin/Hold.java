package io.binnacle.manifests.plugin;

/// Why the objects of a plugin are not as its jar wants them.
record Hold(String cause, String remedy) {}
