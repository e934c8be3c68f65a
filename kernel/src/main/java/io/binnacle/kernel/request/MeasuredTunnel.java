package io.binnacle.kernel.request;

import io.binnacle.kernel.exchange.ByteTunnel;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;

/// A tunnel whose end is reported.
record MeasuredTunnel(ByteTunnel tunnel, OneTimeAction end) implements ByteTunnel {
  @Override
  public void copyFromClient(InputStream fromClient) throws IOException {
    tunnel.copyFromClient(fromClient);
  }

  @Override
  public void copyToClient(OutputStream toClient) throws IOException {
    tunnel.copyToClient(toClient);
  }

  @Override
  public void close() {
    tunnel.close();
    end.run();
  }
}
