package io.binnacle.embedded;

import java.io.Serializable;

/// Kubernetes objects as text.
///
/// @param source the name for error messages, usually the file's
/// @param text documents of YAML or JSON, also Lists
public record Manifest(String source, String text) implements Serializable {}
