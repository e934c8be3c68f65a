package io.binnacle.embeddedserver;

import io.binnacle.controllermanager.time.ControlledTime;
import io.binnacle.embedded.EmbeddedControlPlane;
import io.binnacle.server.BinnacleServer;
import io.binnacle.server.options.ServerEnvironment;
import io.binnacle.server.options.ServerEnvironment.IssuerClock;
import java.time.Clock;

/// The instrumentation of an embedded control plane, for a server that the caller starts and stops
/// itself. Thread-safe.
public final class ServerInstrumentation {
  private final EmbeddedSettings settings;
  private final TestInstrumentation instruments;

  /// @param time servers that share a store must share their time
  public ServerInstrumentation(EmbeddedSettings settings, ControlledTime time) {
    this.settings = settings;
    this.instruments =
        new TestInstrumentation(settings.options().kubernetes().completeCatalog(), time);
  }

  /// The environment with which the server must start. The server listens from the start, and an
  /// advance of its time does not expire the client certificates that the caller has issued.
  public ServerEnvironment environment() {
    return instruments.environment(
        /* listensAtStart= */ true, new IssuerClock(Clock.systemUTC(), _ -> true));
  }

  /// Returns the server as a control plane, which need not be closed. To be called once, when the
  /// server is ready.
  public EmbeddedControlPlane controlPlane(BinnacleServer server) {
    instruments.started();
    SharedSettings shared = new SharedSettings(settings);
    // This use is the caller's, who also closes the settings.
    shared.retain();
    return new EmbeddedServer(shared, server, instruments);
  }
}
