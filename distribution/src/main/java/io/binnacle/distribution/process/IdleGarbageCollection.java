package io.binnacle.distribution.process;

import com.sun.management.HotSpotDiagnosticMXBean;
import com.sun.management.VMOption;
import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Lets an idle server give memory back to the operating system. The G1 collector does that only
/// when it marks the whole heap, which an idle server does not need for hours.
///
/// This class therefore sets the JVM flag `G1PeriodicGCInterval`, which can be changed at run time,
/// so that G1 marks the heap after half a minute without a collection. It resets the flag until
/// there is new garbage, since marking a large heap again and again would keep an idle server busy.
/// A value that the user has set is not changed. Confined to one thread.
final class IdleGarbageCollection {
  private static final String FLAG = "G1PeriodicGCInterval";
  private static final String INTERVAL_MILLIS = "30000";
  private static final String NEVER = "0";
  private static final String YOUNG_COLLECTOR = "G1 Young Generation";

  /// The divisor of the heap's size: an eighth of it may fill up before it is marked again.
  private static final int HEAP_DIVISOR = 8;

  private final Runtime runtime = Runtime.getRuntime();

  /// Null unless the flag is to be changed.
  private final @Nullable HotSpotDiagnosticMXBean jvm;

  private final List<GarbageCollectorMXBean> collectors;
  private boolean enabled;
  private long markings = -1;
  private long youngAtMarking;
  private long inUseAtMarking;

  private IdleGarbageCollection(
      @Nullable HotSpotDiagnosticMXBean jvm, List<GarbageCollectorMXBean> collectors) {
    this.jvm = jvm;
    this.collectors = collectors;
  }

  /// Returns an instance that changes nothing.
  static IdleGarbageCollection none() {
    return new IdleGarbageCollection(null, List.of());
  }

  static IdleGarbageCollection ofProcess() {
    List<GarbageCollectorMXBean> collectors = ManagementFactory.getGarbageCollectorMXBeans();
    HotSpotDiagnosticMXBean jvm =
        ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class);
    boolean isG1 =
        collectors.stream().anyMatch(collector -> collector.getName().equals(YOUNG_COLLECTOR));
    return isG1 && jvm != null && jvm.getVMOption(FLAG).getOrigin() == VMOption.Origin.DEFAULT
        ? new IdleGarbageCollection(jvm, collectors)
        : none();
  }

  /// Sets or resets the flag. Must be called about every second.
  void sample() {
    if (jvm == null) {
      return;
    }
    long young = 0;
    long newMarkings = 0;
    for (GarbageCollectorMXBean collector : collectors) {
      if (collector.getName().equals(YOUNG_COLLECTOR)) {
        young = collector.getCollectionCount();
      } else {
        newMarkings += collector.getCollectionCount();
      }
    }
    long inUse = runtime.totalMemory() - runtime.freeMemory();
    if (newMarkings != markings) {
      markings = newMarkings;
      youngAtMarking = young;
      inUseAtMarking = inUse;
    }
    boolean wanted =
        young > youngAtMarking || inUse - inUseAtMarking > runtime.maxMemory() / HEAP_DIVISOR;
    if (wanted != enabled) {
      enabled = wanted;
      jvm.setVMOption(FLAG, wanted ? INTERVAL_MILLIS : NEVER);
    }
  }
}
