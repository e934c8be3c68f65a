package io.binnacle.process;

import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The memory that the JVM takes from the C library, mostly for its compiler. glibc keeps what was
/// freed until it is asked to return it.
final class NativeHeap {
  private static final Logger LOG = LoggerFactory.getLogger(NativeHeap.class);

  private NativeHeap() {}

  /// Returns free memory to the operating system. Does nothing with another C library, and where
  /// the JVM would warn of the native call.
  @SuppressWarnings("restricted")
  static void trim() {
    if (!NativeHeap.class.getModule().isNativeAccessEnabled()) {
      return;
    }
    try {
      Linker linker = Linker.nativeLinker();
      Optional<MemorySegment> function = linker.defaultLookup().find("malloc_trim");
      if (function.isPresent()) {
        long keptBytes = 0;
        linker
            .downcallHandle(function.get(), FunctionDescriptor.ofVoid(ValueLayout.JAVA_LONG))
            .invokeExact(keptBytes);
      }
    } catch (Throwable e) {
      LOG.atDebug().setCause(e).log("cannot return free native memory to the operating system");
    }
  }
}
