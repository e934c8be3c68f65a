package io.binnacle.controllers.hollownode.kubelet;

import java.io.IOException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.zip.DataFormatException;
import java.util.zip.Deflater;
import java.util.zip.Inflater;

/// The header blocks of one SPDY/3 connection, which are one zlib stream in each direction.
/// Confined to one thread.
final class SpdyHeaders implements AutoCloseable {
  /// The limit for a block, before and after compression. Port forwarding has three short headers.
  static final int MAX_BYTES = 1 << 10;

  /// The start of the zlib dictionary that the protocol prescribes, where each word follows its
  /// length.
  private static final String DICTIONARY_WORDS =
      """
      options,head,post,put,delete,trace,accept,accept-charset,accept-encoding,accept-language,\
      accept-ranges,age,allow,authorization,cache-control,connection,content-base,content-encoding,\
      content-language,content-length,content-location,content-md5,content-range,content-type,date,\
      etag,expect,expires,from,host,if-match,if-modified-since,if-none-match,if-range,\
      if-unmodified-since,last-modified,location,max-forwards,pragma,proxy-authenticate,\
      proxy-authorization,range,referer,retry-after,server,te,trailer,transfer-encoding,upgrade,\
      user-agent,vary,via,warning,www-authenticate,method,get,status,200 OK,version,HTTP/1.1,url,\
      public,set-cookie,keep-alive,origin\
      """;

  private static final String DICTIONARY_END =
      """
      100101201202205206300302303304305306307402405406407408409410411412413414415416417502504505\
      203 Non-Authoritative Information204 No Content301 Moved Permanently400 Bad Request\
      401 Unauthorized403 Forbidden404 Not Found500 Internal Server Error501 Not Implemented\
      503 Service UnavailableJan Feb Mar Apr May Jun Jul Aug Sept Oct Nov Dec 00:00:00 \
      Mon, Tue, Wed, Thu, Fri, Sat, Sun, GMTchunked,text/html,image/png,image/jpg,image/gif,\
      application/xml,application/xhtml+xml,text/plain,text/javascript,publicprivatemax-age=\
      gzip,deflate,sdchcharset=utf-8charset=iso-8859-1,utf-,*,enq=0.\
      """;

  private final Inflater received = new Inflater();
  private final Deflater sent = new Deflater();

  static byte[] dictionary() {
    StringBuilder text = new StringBuilder();
    for (String word : DICTIONARY_WORDS.split(",", -1)) {
      text.append("\0\0\0").append((char) word.length()).append(word);
    }
    return (text + DICTIONARY_END).getBytes(StandardCharsets.US_ASCII);
  }

  /// Returns the headers of the next block, whose names are in lowercase.
  Map<String, String> decode(byte[] compressed) throws IOException {
    ByteBuffer block = ByteBuffer.allocate(MAX_BYTES);
    try {
      received.setInput(compressed);
      if (received.inflate(block) == 0 && received.needsDictionary()) {
        received.setDictionary(dictionary());
        int _ = received.inflate(block);
      }
      block.flip();
      Map<String, String> headers = new HashMap<>();
      for (int left = block.getInt(); left > 0; left--) {
        headers.put(text(block), text(block));
      }
      return headers;
    } catch (DataFormatException | BufferUnderflowException | IllegalArgumentException e) {
      throw new IOException("a SPDY header block is malformed or too large", e);
    }
  }

  private static String text(ByteBuffer block) {
    int length = block.getInt();
    ByteBuffer text = block.slice().limit(length);
    block.position(block.position() + length);
    return StandardCharsets.UTF_8.decode(text).toString();
  }

  /// Returns the next block to send, without headers.
  byte[] encodeNone() {
    byte[] block = new byte[MAX_BYTES];
    sent.setInput(new byte[Integer.BYTES]); // The number of headers.
    return Arrays.copyOf(block, sent.deflate(block, 0, block.length, Deflater.SYNC_FLUSH));
  }

  @Override
  public void close() {
    received.close();
    sent.close();
  }
}
