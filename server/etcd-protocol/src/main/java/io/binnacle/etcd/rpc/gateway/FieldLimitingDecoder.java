package io.binnacle.etcd.rpc.gateway;

import io.grpc.netty.shaded.io.netty.handler.codec.http.HttpMessage;
import io.grpc.netty.shaded.io.netty.handler.codec.http.HttpRequestDecoder;
import io.grpc.netty.shaded.io.netty.handler.codec.http.TooLongHttpHeaderException;
import io.grpc.netty.shaded.io.netty.util.AsciiString;

/// Decodes HTTP/1 requests. Netty limits headers to 8 KiB, but short fields take fifty times their
/// length in the heap. Confined to its event loop.
final class FieldLimitingDecoder extends HttpRequestDecoder {
  static final int MAX_FIELDS = 200;

  private int fields;

  @Override
  protected HttpMessage createMessage(String[] requestLine) throws Exception {
    fields = 0;
    return super.createMessage(requestLine);
  }

  @Override
  protected AsciiString splitHeaderName(byte[] line, int start, int length) {
    if (++fields > MAX_FIELDS) {
      throw new TooLongHttpHeaderException("more than " + MAX_FIELDS + " header fields");
    }
    return super.splitHeaderName(line, start, length);
  }
}
