package io.binnacle.distribution.jvm;

import io.binnacle.kernel.tls.TlsPreload;

/// Prepares TLS on another processor, while a command reads its configuration and its kubeconfig.
public final class CommandPreload {
  private CommandPreload() {}

  /// Starts the thread, which ends by itself.
  public static void start() {
    Thread.ofPlatform().daemon().name("preload-tls").start(TlsPreload::prepareCurve);
  }
}
