package io.binnacle.apis.core.podspec;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class PathOverlapsTest {
  private static final List<String> SEGMENTS = List.of("a", "a0", "a-", "b");

  @Test
  void findsWhatComparingAllPairsFinds() {
    Random random = new Random(1);
    List<String> paths =
        Stream.generate(
                () ->
                    random
                        .ints(random.nextInt(1, 6), 0, SEGMENTS.size())
                        .mapToObj(SEGMENTS::get)
                        .collect(Collectors.joining("/")))
            .limit(200)
            .toList();
    PathOverlaps overlaps = new PathOverlaps(paths);
    for (int i = 0; i < paths.size(); i++) {
      String path = paths.get(i);
      assertThat(overlaps.add(path, i))
          .isEqualTo(
              IntStream.range(0, i)
                  .filter(
                      other -> contains(path, paths.get(other)) || contains(paths.get(other), path))
                  .boxed()
                  .toList());
    }
  }

  private static boolean contains(String outer, String inner) {
    return (inner + "/").startsWith(outer + "/");
  }
}
