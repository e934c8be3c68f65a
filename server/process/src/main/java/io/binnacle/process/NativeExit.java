package io.binnacle.process;

import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;
import java.util.Optional;

/// The C library's `_exit`. `Runtime.halt` needs the heap's lock, and can wait minutes for it while
/// other threads request one garbage collection after the other.
///
/// @param invoker calls the function at an address with an `int`
record NativeExit(MethodHandle invoker, MemorySegment exit) {

  /// Returns empty if the JVM would warn of a native call, or cannot make it.
  @SuppressWarnings("restricted")
  static Optional<NativeExit> link() {
    if (!NativeExit.class.getModule().isNativeAccessEnabled()) {
      return Optional.empty();
    }
    try {
      Linker linker = Linker.nativeLinker();
      NativeExit linked =
          new NativeExit(
              linker.downcallHandle(FunctionDescriptor.ofVoid(ValueLayout.JAVA_INT)),
              linker.defaultLookup().findOrThrow("_exit"));
      // The first call allocates, so it goes to a harmless function now.
      linked.call(linker.defaultLookup().findOrThrow("abs"), 0);
      return Optional.of(linked);
    } catch (Throwable unsupported) {
      return Optional.empty();
    }
  }

  /// Ends the process without allocating memory.
  void end(int status) {
    try {
      call(exit, status);
    } catch (Throwable failed) {
      Runtime.getRuntime().halt(status);
    }
  }

  private void call(MemorySegment function, int argument) throws Throwable {
    invoker.invokeExact(function, argument);
  }
}
