package io.binnacle.kernel.rendering;

import io.binnacle.kernel.exchange.ContentBody;
import java.io.IOException;
import java.io.OutputStream;

/// The items of a list, with what comes before and after them.
final class EnclosedBody implements ContentBody {
  private final byte[] start;
  private final ContentBody items;
  private final byte[] end;

  EnclosedBody(byte[] start, ContentBody items, byte[] end) {
    this.start = start;
    this.items = items;
    this.end = end;
  }

  @Override
  public long length() {
    return start.length + items.length() + end.length;
  }

  @Override
  public void writeTo(OutputStream out) throws IOException {
    out.write(start);
    items.writeTo(out);
    out.write(end);
  }
}
