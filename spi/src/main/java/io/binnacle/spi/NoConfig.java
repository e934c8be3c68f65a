package io.binnacle.spi;

/// The configuration of a plugin or an extension that has no settings.
public record NoConfig() {}
