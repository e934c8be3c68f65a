package io.binnacle.kernel.rendering;

import io.binnacle.kernel.exchange.ContentBody;
import io.binnacle.kernel.registry.ObjectVersion;
import java.io.IOException;
import java.io.OutputStream;
import java.util.List;

/// The body of a list in JSON. Writes the items one by one from the stored objects, so that the
/// whole body is never in memory.
final class JsonListBody implements ContentBody {
  private final byte[] start;
  private final List<ObjectVersion> objects;
  private final byte[] end;
  private final long length;

  /// @param start the list up to its first item
  /// @param end what follows the last item
  JsonListBody(byte[] start, List<ObjectVersion> objects, byte[] end) {
    this.start = start;
    this.objects = objects;
    this.end = end;
    long sum = (long) start.length + end.length + Math.max(0, objects.size() - 1);
    for (ObjectVersion object : objects) {
      sum += object.listItemLength();
    }
    this.length = sum;
  }

  @Override
  public long length() {
    return length;
  }

  @Override
  public void writeTo(OutputStream out) throws IOException {
    out.write(start);
    ObjectVersion.writeListItems(objects, out);
    out.write(end);
  }
}
