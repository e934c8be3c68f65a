package io.binnacle.benchmarks.load;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.Test;

class AlternatingLoadsTest {
  private final StringBuilder order = new StringBuilder();

  private AlternatingLoads.Load<String> load(String name, int slices) {
    return pass -> {
      for (int i = 0; i < slices; i++) {
        order.append(name);
        pass.run();
      }
      return name;
    };
  }

  @Test
  void loadsAlternateUntilOneIsLeft() throws Exception {
    try (ExecutorService threads = Executors.newCachedThreadPool()) {
      assertThat(AlternatingLoads.run(threads, List.of(load("a", 2), load("b", 4))))
          .containsExactly("a", "b");
    }
    assertThat(order).hasToString("ababbb");
  }

  @Test
  void aFailureIsReported() {
    AlternatingLoads.Load<String> failing =
        _ -> {
          throw new IllegalStateException("GET /: 500");
        };
    try (ExecutorService threads = Executors.newCachedThreadPool()) {
      assertThatThrownBy(() -> AlternatingLoads.run(threads, List.of(load("a", 2), failing)))
          .hasRootCauseMessage("GET /: 500");
    }
  }
}
