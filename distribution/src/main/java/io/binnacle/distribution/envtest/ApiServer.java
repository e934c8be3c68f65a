package io.binnacle.distribution.envtest;

/// Forwards to the current main class of envtest's `kube-apiserver`.
public final class ApiServer {
  private ApiServer() {}

  public static void main(String[] arguments) {
    io.binnacle.cli.envtest.ApiServer.main(arguments);
  }
}
