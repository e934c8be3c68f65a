package io.binnacle.distribution.envtest;

/// Forwards to the current main class of envtest's `etcd`.
public final class Etcd {
  private Etcd() {}

  public static void main(String[] arguments) {
    io.binnacle.cli.envtest.Etcd.main(arguments);
  }
}
