package io.binnacle.clients.http;

import io.binnacle.kernel.exchange.ProxiedBody;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PushbackInputStream;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Set;
import java.util.zip.Deflater;
import java.util.zip.DeflaterOutputStream;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;
import java.util.zip.Inflater;
import java.util.zip.InflaterInputStream;
import org.jspecify.annotations.Nullable;

/// Passes a backend's HTML page on while it arrives, with rewritten links and the backend's content
/// encoding.
final class HtmlBody implements ProxiedBody {
  private static final int CHUNK = 32 << 10;
  private static final Set<String> ENCODINGS = Set.of("", "gzip", "deflate");

  private final OutboundResponse response;
  private final HtmlRewriter rewriter;
  private final byte[] buffer = new byte[CHUNK];
  private final ByteArrayOutputStream encoded = new ByteArrayOutputStream();

  /// Created by the first [#next], since it reads from the backend.
  private @Nullable Codec codec;

  private boolean ended;

  /// @param release frees the native memory of compression. After an aborted response, the garbage
  ///   collector does so, since [#close] may run while another thread uses the streams
  private record Codec(InputStream decoder, OutputStream encoder, Runnable release) {}

  HtmlBody(OutboundResponse response, LinkRewriter links) {
    this.response = response;
    this.rewriter = new HtmlRewriter(links::rewrite);
  }

  /// Whether kube-apiserver would rewrite the links in the body of the response.
  static boolean isRewritable(OutboundResponse response) {
    String mediaType = response.header("Content-Type").orElse("").split(";", 2)[0].strip();
    return mediaType.equals("text/html")
        && response.header("Location").orElse("").isEmpty()
        && ENCODINGS.contains(encoding(response));
  }

  private static String encoding(OutboundResponse response) {
    return response.header("Content-Encoding").orElse("");
  }

  @Override
  public List<byte[]> next() {
    try {
      if (codec == null) {
        codec = openCodec();
      }
      while (!ended && encoded.size() == 0) {
        rewriteChunk(codec);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    byte[] bytes = encoded.toByteArray();
    encoded.reset();
    return bytes.length == 0 ? List.of() : List.of(bytes);
  }

  private void rewriteChunk(Codec streams) throws IOException {
    int count = streams.decoder().read(buffer);
    if (count >= 0) {
      streams.encoder().write(rewriter.rewrite(buffer, count));
      streams.encoder().flush();
      return;
    }
    ended = true;
    streams.encoder().write(rewriter.finish());
    streams.encoder().close();
    streams.decoder().close();
    streams.release().run();
  }

  private Codec openCodec() throws IOException {
    String encoding = encoding(response);
    PushbackInputStream in = new PushbackInputStream(response.body(), 2);
    byte[] start = encoding.isEmpty() ? new byte[0] : in.readNBytes(2);
    in.unread(start);
    // A response to HEAD, for example, has an encoding but no body.
    if (start.length == 0) {
      return new Codec(in, encoded, () -> {});
    }
    if (encoding.equals("gzip")) {
      return new Codec(
          new GZIPInputStream(in, CHUNK),
          new GZIPOutputStream(encoded, /* syncFlush= */ true),
          () -> {});
    }
    // Servers send `deflate` both with and without the zlib wrapper that the standard requires.
    boolean isRaw = !isZlibHeader(start);
    Inflater inflater = new Inflater(isRaw);
    Deflater deflater = new Deflater(Deflater.DEFAULT_COMPRESSION, isRaw);
    return new Codec(
        new InflaterInputStream(in, inflater, CHUNK),
        new DeflaterOutputStream(encoded, deflater, /* syncFlush= */ true),
        () -> {
          inflater.end();
          deflater.end();
        });
  }

  /// RFC 1950: the compression method is 8, and both bytes together are a multiple of 31.
  private static boolean isZlibHeader(byte[] start) {
    return start.length == 2
        && (start[0] & 0x0f) == 8
        && (((start[0] & 0xff) << 8) | (start[1] & 0xff)) % 31 == 0;
  }

  @Override
  public void close() {
    response.close();
  }
}
