package io.binnacle.controllermanager.client;

import io.binnacle.apimachinery.codec.HeapSize;
import io.binnacle.apimachinery.codec.JsonReader;
import io.binnacle.apimachinery.codec.MalformedException;
import io.binnacle.kernel.exchange.ContentBody;
import io.binnacle.kernel.exchange.ProxiedBody;
import io.binnacle.kernel.exchange.Response;
import io.binnacle.memory.RequestMemory;
import io.binnacle.spi.ErrorKind;
import io.binnacle.spi.controller.ControllerClient.ApiFailure;
import io.binnacle.spi.model.Status;
import io.binnacle.spi.value.ObjectValue;
import java.io.ByteArrayOutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;

/// Decodes the responses to the server's own requests. A response from a backend, such as an
/// aggregated API server, is untrusted and limited in size. The server's own responses are not
/// limited: they hold what is already in the store.
final class ResponseDecoder {
  /// Enough for the metrics of about 25,000 pods.
  private static final int MAX_BACKEND_BYTES = 16 << 20;

  /// Controllers copy error messages into Events and conditions.
  private static final int MAX_BACKEND_MESSAGE_LENGTH = 2048;

  /// Longer responses count against the memory of the reconciliation that reads them.
  private static final int LONG_BYTES = 256 << 10;

  /// The estimated heap size of ordinary objects, for each byte of their JSON.
  private static final long ORDINARY_GROWTH = 10;

  private ResponseDecoder() {}

  /// Returns the object in a successful response, and releases the response's resources.
  static ObjectValue decode(Response response) throws ApiFailure {
    return switch (response) {
      case Response.Content content -> decodeOwn(content);
      case Response.Proxied proxied -> decodeProxied(proxied);
      case Response.Watch watch -> {
        watch.body().close();
        throw badResponse("the response is a watch, not an object");
      }
      case Response.LargeContent _, Response.Upgrade _ ->
          throw badResponse("the response is a stream, not an object");
    };
  }

  /// Like [#decode], but ignores the body of a successful response, which may be empty.
  static void requireSuccess(Response response) throws ApiFailure {
    boolean succeeded = response.status() / 100 == 2;
    if (succeeded && response instanceof Response.Proxied proxied) {
      readLimited(proxied.body());
    } else if (!succeeded || !(response instanceof Response.Content)) {
      decode(response);
    }
  }

  private static ObjectValue decodeOwn(Response.Content response) throws ApiFailure {
    if (response.body() instanceof ContentBody.Chunks(var _, var object, var _)
        && object.isPresent()) {
      return object.get().get();
    }
    RequestMemory memory = RequestMemory.current();
    boolean isLong = response.body().length() > LONG_BYTES;
    if (isLong) {
      memory.reserve(2 * response.body().length());
    }
    byte[] body = response.body().toArray();
    if (response.status() / 100 != 2) {
      throw failure(statusOf(response.status(), body));
    }
    if (isLong) {
      long size = HeapSize.ofText(body, /* isJson= */ true);
      memory.reserve(Math.max(0, size - ORDINARY_GROWTH * body.length));
    }
    return JsonReader.readStored(body);
  }

  private static ObjectValue decodeProxied(Response.Proxied response) throws ApiFailure {
    byte[] body = readLimited(response.body());
    if (response.status() / 100 != 2) {
      throw failure(truncate(statusOf(response.status(), body)));
    }
    return parse(body).orElseThrow(() -> badResponse("the response is not a JSON object"));
  }

  private static byte[] readLimited(ProxiedBody body) throws ApiFailure {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (body) {
      for (List<byte[]> parts = body.next(); !parts.isEmpty(); parts = body.next()) {
        for (byte[] part : parts) {
          if (part.length > MAX_BACKEND_BYTES - bytes.size()) {
            throw badResponse("the response is larger than " + MAX_BACKEND_BYTES + " bytes");
          }
          bytes.writeBytes(part);
        }
      }
    } catch (UncheckedIOException e) {
      throw badResponse("cannot read the response: " + e.getMessage());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw badResponse("interrupted while reading the response");
    }
    return bytes.toByteArray();
  }

  private static Optional<ObjectValue> parse(byte[] body) {
    try {
      return JsonReader.read(body) instanceof ObjectValue object
          ? Optional.of(object)
          : Optional.empty();
    } catch (MalformedException notJson) {
      return Optional.empty();
    }
  }

  /// Some errors are plain text, or empty.
  private static Status statusOf(int code, byte[] body) {
    Optional<ObjectValue> status = parse(body);
    if (status.isPresent()) {
      return StatusDecoder.decode(code, status.get());
    }
    String text = new String(body, StandardCharsets.UTF_8).strip();
    return Status.failure(code, "", text.isEmpty() ? "the server responded with " + code : text);
  }

  private static Status truncate(Status status) {
    int length = Math.min(status.message().length(), MAX_BACKEND_MESSAGE_LENGTH);
    return new Status(
        status.code(), status.reason(), status.message().substring(0, length), status.details());
  }

  private static ApiFailure failure(Status status) {
    return new ApiFailure(StatusDecoder.errorKind(status), status);
  }

  private static ApiFailure badResponse(String message) {
    return new ApiFailure(ErrorKind.UNAVAILABLE, Status.failure(502, "", message));
  }
}
