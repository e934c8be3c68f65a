package io.binnacle.backend.raft.channel;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class ConnectionTest {
  private static final byte CALL = 1;

  @Test
  void aCallThatTheConnectionEndsInIsNotHandled() throws Exception {
    List<String> handled = new CopyOnWriteArrayList<>();
    CountDownLatch closed = new CountDownLatch(1);
    try (ServerSocket listener = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
        Socket caller = new Socket(listener.getInetAddress(), listener.getLocalPort());
        Socket called = listener.accept()) {
      DataOutputStream out = new DataOutputStream(caller.getOutputStream());
      writeCall(out, 5, "whole");
      writeCall(out, 9, "cut");
      caller.shutdownOutput();
      CallHandler handler = (_, _, body, _) -> handled.add(new String(body, UTF_8));
      new Connection(called, called, "a", handler, new PeerTraffic(), closed::countDown)
          .start("test");
      assertThat(closed.await(60, TimeUnit.SECONDS)).isTrue();
    }
    assertThat(handled).containsExactly("whole");
  }

  /// Virtual threads could wait for a carrier until the other end closes the connection.
  @Test
  void pingsAreSentAndReadOnPlatformThreads() throws Exception {
    ThreadRecordingSocket socket = new ThreadRecordingSocket();

    new Connection(socket, socket, "a", (_, _, _, _) -> {}, new PeerTraffic(), () -> {})
        .start("test");

    assertThat(socket.writer.get(60, TimeUnit.SECONDS).isVirtual()).isFalse();
    assertThat(socket.reader.get(60, TimeUnit.SECONDS).isVirtual()).isFalse();
  }

  /// Has no other end. Its input never times out, and ends after the first write.
  private static final class ThreadRecordingSocket extends Socket {
    final CompletableFuture<Thread> writer = new CompletableFuture<>();
    final CompletableFuture<Thread> reader = new CompletableFuture<>();

    @Override
    public OutputStream getOutputStream() {
      return new ByteArrayOutputStream() {
        @Override
        public void flush() {
          writer.complete(Thread.currentThread());
        }
      };
    }

    @Override
    public InputStream getInputStream() {
      reader.complete(Thread.currentThread());
      writer.join();
      return InputStream.nullInputStream();
    }
  }

  private static void writeCall(DataOutputStream out, int length, String body) throws IOException {
    long callId = 1;
    byte kind = 1;
    out.writeInt(length);
    out.writeByte(CALL);
    out.writeLong(callId);
    out.writeByte(kind);
    out.write(body.getBytes(UTF_8));
  }
}
