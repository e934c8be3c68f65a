package io.binnacle.cli.jvm;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;

/// The kinds of servers for which there is an AOT cache, and how each is trained.
public enum AotTraining {
  /// The optimizing compiler uses the execution counts in the cache, which take many rounds.
  DURABLE(300),

  /// A JVM without that compiler only needs the classes.
  EPHEMERAL(20);

  /// The first argument of the jar in a training JVM. A kind and a directory follow it.
  public static final String COMMAND = "aot-training";

  private final int rounds;

  AotTraining(int rounds) {
    this.rounds = rounds;
  }

  static AotTraining of(boolean isEphemeral) {
    return isEphemeral ? EPHEMERAL : DURABLE;
  }

  /// Returns a port for a server in training, which is free on the loopback address.
  public static int freePort() throws IOException {
    try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      return socket.getLocalPort();
    }
  }

  /// How often the requests are repeated.
  public int rounds() {
    return rounds;
  }

  /// The flag that selects this kind of server.
  public String serverFlag() {
    return "--ephemeral=" + (this == EPHEMERAL);
  }
}
