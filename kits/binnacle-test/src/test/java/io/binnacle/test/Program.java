package io.binnacle.test;

/// A program without JUnit and without any client.
final class Program {
  private Program() {}

  /// Prints the address of a control plane and waits for the end of its input.
  public static void main(String[] arguments) throws Exception {
    try (ControlPlane controlPlane = ControlPlane.start()) {
      controlPlane.apply("{apiVersion: v1, kind: Namespace, metadata: {name: a}}");
      System.out.println(controlPlane.url());
      while (System.in.read() >= 0) {
        // Nothing is written there.
      }
    }
  }
}
