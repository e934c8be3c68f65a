package io.binnacle.httpserver;

import org.eclipse.jetty.io.ByteBufferPool;
import org.eclipse.jetty.io.RetainableByteBuffer;

/// Allocates the buffers that are too large for Jetty's pool in the heap, in powers of two.
///
/// Jetty enlarges the buffer of unfinished HTTP/2 headers by only two frames at a time. The largest
/// headers would leave hundreds of megabytes of direct buffers to the garbage collector.
final class LargeBufferPool extends ByteBufferPool.Wrapper {
  private static final int LARGEST_POOLED = 64 << 10;

  LargeBufferPool(ByteBufferPool pool) {
    super(pool);
  }

  @Override
  public RetainableByteBuffer.Mutable acquire(int size, boolean direct) {
    return size <= LARGEST_POOLED
        ? super.acquire(size, direct)
        : ByteBufferPool.NON_POOLING.acquire(
            2 * Integer.highestOneBit(size - 1), /* direct= */ false);
  }
}
