package io.binnacle.compatibility.cluster;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import javax.net.ssl.SSLContext;

/// Calls of etcd's service `Lease` to one server, each sent once. Their messages are a few numbers,
/// so it writes gRPC itself: a library's Netty cannot share the class path with fabric8's.
///
/// A call that the server does not answer, or answers with an error, fails with an [IOException].
final class LeaseClient implements AutoCloseable {
  /// A flag for compression and the length, which gRPC puts before a message.
  private static final int PREFIX_BYTES = 5;

  private static final int VARINT = 0;
  private static final int ID_OF_RESPONSE = 2;
  private static final int TTL_OF_RESPONSE = 3;

  private final String address;
  private final HttpClient http;

  LeaseClient(String address, SSLContext credentials) {
    this.address = address;
    this.http =
        HttpClient.newBuilder()
            .sslContext(credentials)
            .connectTimeout(ServerClient.PATIENCE)
            .build();
  }

  /// @return the lease's id
  long grant(Duration ttl) throws IOException, InterruptedException {
    return field(call("LeaseGrant", ttl.toSeconds()), ID_OF_RESPONSE);
  }

  /// @return false if the lease has ended
  boolean keepAlive(long id) throws IOException, InterruptedException {
    return field(call("LeaseKeepAlive", id), TTL_OF_RESPONSE) > 0;
  }

  boolean isAlive(long id) throws IOException, InterruptedException {
    return field(call("LeaseTimeToLive", id), TTL_OF_RESPONSE) >= 0;
  }

  /// @param number the first field of the request
  private ByteBuffer call(String method, long number) throws IOException, InterruptedException {
    HttpRequest request =
        HttpRequest.newBuilder(URI.create(address + "/etcdserverpb.Lease/" + method))
            .header("Content-Type", "application/grpc")
            .header("TE", "trailers")
            .POST(HttpRequest.BodyPublishers.ofByteArray(request(number)))
            .build();
    // A request's own timeout ends with the headers, which a stream sends before its message.
    var response = http.sendAsync(request, HttpResponse.BodyHandlers.ofByteArray());
    try {
      byte[] body = response.get(ServerClient.PATIENCE.toNanos(), TimeUnit.NANOSECONDS).body();
      if (body.length <= PREFIX_BYTES) {
        throw new IOException(method + " has ended without a message");
      }
      return ByteBuffer.wrap(body).position(PREFIX_BYTES);
    } catch (ExecutionException | TimeoutException e) {
      throw new IOException(method + " was not answered", e);
    } finally {
      response.cancel(true);
    }
  }

  private static byte[] request(long number) {
    ByteArrayOutputStream message = new ByteArrayOutputStream();
    message.write(1 << 3 | VARINT);
    long rest = number;
    for (; rest >>> 7 != 0; rest >>>= 7) {
      message.write((int) (rest & 0x7f) | 0x80);
    }
    message.write((int) rest);
    return ByteBuffer.allocate(PREFIX_BYTES + message.size())
        .put((byte) 0)
        .putInt(message.size())
        .put(message.toByteArray())
        .array();
  }

  /// Returns a number of a message; protobuf leaves out one that is 0.
  private static long field(ByteBuffer message, int number) {
    while (message.hasRemaining()) {
      long tag = varint(message);
      long value = varint(message);
      if ((tag & 7) != VARINT) {
        message.position(message.position() + (int) value);
      } else if (tag >> 3 == number) {
        return value;
      }
    }
    return 0;
  }

  private static long varint(ByteBuffer message) {
    long value = 0;
    for (int shift = 0; ; shift += 7) {
      byte next = message.get();
      value |= (long) (next & 0x7f) << shift;
      if (next >= 0) {
        return value;
      }
    }
  }

  @Override
  public void close() {
    http.shutdownNow();
  }
}
