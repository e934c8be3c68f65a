package io.binnacle.benchmarks.load;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.testing.Suite;
import io.binnacle.testing.Tier;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Runs `memory` with few objects.
@Tag(Tier.LONG)
@Tag(Suite.BENCHMARKS)
class MemoryIT {

  @Test
  void storedObjectsUseHeap() throws Exception {
    MemoryOptions small =
        MemoryOptions.parse(
            "--only", "small", "--objects", "2000", "--jar", System.getProperty("binnacle.jar"));
    List<String> table = new ArrayList<>();

    MemoryBenchmark.run(small, table::add);

    assertThat(table).hasSize(3);
    assertThat(table.getLast()).matches("\\| 2,000 of 1.60 KB( \\| [0-9.,]+){4} \\|");
  }
}
