package io.binnacle.process;

import com.sun.management.HotSpotDiagnosticMXBean;
import com.sun.management.VMOption;
import java.lang.management.ManagementFactory;
import java.util.Optional;

/// Lets an idle server give memory back to the operating system, with G1's periodic collections.
///
/// The heap keeps the JVM's usual headroom. In a tighter one, heartbeats alone would make G1 mark
/// all objects again and again, which takes more CPU time than the heartbeats themselves.
final class IdleGarbageCollection {
  private static final String INTERVAL = "G1PeriodicGCInterval";

  /// Marking a mebibyte takes a few milliseconds, so an idle server spends about 1% of a core on
  /// it.
  private static final long MILLIS_PER_MEBIBYTE = 500;

  private final HotSpotDiagnosticMXBean jvm;
  private final long millisPerMebibyte;

  private IdleGarbageCollection(HotSpotDiagnosticMXBean jvm, long millisPerMebibyte) {
    this.jvm = jvm;
    this.millisPerMebibyte = millisPerMebibyte;
  }

  /// Empty with another collector than G1, and when the user has set the interval.
  static Optional<IdleGarbageCollection> ofProcess() {
    return ofProcess(MILLIS_PER_MEBIBYTE);
  }

  static Optional<IdleGarbageCollection> ofProcess(long millisPerMebibyte) {
    boolean isG1 =
        ManagementFactory.getGarbageCollectorMXBeans().stream()
            .anyMatch(collector -> collector.getName().startsWith("G1 "));
    return Optional.ofNullable(ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class))
        .filter(jvm -> isG1 && jvm.getVMOption(INTERVAL).getOrigin() == VMOption.Origin.DEFAULT)
        .map(jvm -> new IdleGarbageCollection(jvm, millisPerMebibyte));
  }

  /// Fits the interval to the heap, and returns native memory. To be called regularly.
  void update() {
    long mebibytes = new ProcessHeap().usedAfterLastCollection() >> 20;
    jvm.setVMOption(INTERVAL, Long.toString(mebibytes * millisPerMebibyte));
    NativeHeap.trim();
  }
}
