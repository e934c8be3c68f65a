package io.binnacle.httpserver;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.tls.Pki;
import io.binnacle.tls.ServingCertificates;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import org.eclipse.jetty.io.ByteArrayEndPoint;
import org.eclipse.jetty.io.EndPoint;
import org.eclipse.jetty.io.RetainableByteBuffer;
import org.eclipse.jetty.server.Connector;
import org.eclipse.jetty.server.LocalConnector;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.util.BufferUtil;
import org.eclipse.jetty.util.Callback;
import org.eclipse.jetty.util.ssl.SslContextFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TlsConnectionFactoryTest {
  private static final String FOREIGN_BYTES = "bytes of another connection";

  @TempDir Path directory;

  private static final class FullSocket extends ByteArrayEndPoint {
    boolean isFull = true;

    @Override
    public boolean flush(ByteBuffer... buffers) throws IOException {
      return !isFull && super.flush(buffers);
    }

    boolean hasPendingWrite() {
      return getWriteFlusher().isPending();
    }

    void resumeWrite() {
      getWriteFlusher().completeWrite();
    }
  }

  @Test
  void aWriteThatWaitedForTheSocketSendsNothingOfItsBuffersNextUser() throws Exception {
    Pki pki = Pki.open(directory, List.of(), Clock.systemUTC());
    SSLContext context = SSLContext.getInstance("TLS");
    context.init(new KeyManager[] {ServingCertificates.of(pki.readServing())}, null, null);
    SSLEngine engine = context.createSSLEngine();
    engine.setUseClientMode(false);
    Connector connector = new LocalConnector(new Server());
    TlsConnectionFactory factory = new TlsConnectionFactory(new SslContextFactory.Server(), "h2");
    FullSocket socket = new FullSocket();
    EndPoint tls = factory.newSslConnection(connector, socket, engine).getSslEndPoint();

    // The answer does not fit into the socket, so the reader leaves it to an asynchronous write.
    socket.addInput(clientHello(context));
    tls.fill(BufferUtil.allocate(1024));
    tls.fillInterested(Callback.NOOP);
    assertThat(socket.hasPendingWrite()).isTrue();
    // A writer sends the answer before that write is resumed.
    socket.isFull = false;
    tls.flush(BufferUtil.EMPTY_BUFFER);
    assertThat(socket.getOutput().remaining()).isPositive();
    // Other connections take the buffers that this one has released.
    int size = engine.getSession().getPacketBufferSize();
    for (int i = 0; i < 8; i++) {
      RetainableByteBuffer taken =
          connector.getByteBufferPool().acquire(size, factory.isDirectBuffersForEncryption());
      BufferUtil.append(taken.getByteBuffer(), BufferUtil.toBuffer(FOREIGN_BYTES));
    }
    socket.resumeWrite();

    assertThat(socket.getOutputString(StandardCharsets.ISO_8859_1)).doesNotContain(FOREIGN_BYTES);
  }

  private static ByteBuffer clientHello(SSLContext context) throws IOException {
    SSLEngine client = context.createSSLEngine();
    client.setUseClientMode(true);
    ByteBuffer hello = ByteBuffer.allocate(client.getSession().getPacketBufferSize());
    client.wrap(BufferUtil.EMPTY_BUFFER, hello);
    return hello.flip();
  }
}
