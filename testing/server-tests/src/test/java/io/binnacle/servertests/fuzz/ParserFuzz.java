package io.binnacle.servertests.fuzz;

import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;
import io.binnacle.testing.Suite;
import io.binnacle.testing.Tier;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.provider.MethodSource;

/// The parsers of [ParserFuzzTest] with inputs that are steered by what they reach. The first byte
/// chooses the parser. It goes on after a finding, and fails at the end with all of them.
@ExtendWith(SilentLog.class)
@Tag(Tier.LONG)
@Tag(Suite.GUIDED_FUZZ)
class ParserFuzz {
  private static final int MAX_SEEDS = 200;
  private static List<Parser> parsers;
  private static List<ParserExamination> examinations;
  private static long[] nanos;

  @BeforeAll
  static void start() throws Throwable {
    parsers = Parser.chosen();
    examinations = parsers.stream().map(ParserExamination::new).toList();
    nanos = new long[parsers.size()];
  }

  @AfterAll
  static void report() {
    for (int i = 0; i < nanos.length; i++) {
      System.out.println(examinations.get(i).summary(nanos[i]));
    }
    assertThat(examinations.stream().flatMap(each -> each.findings().stream())).isEmpty();
  }

  static Stream<byte[]> seeds() {
    return IntStream.range(0, parsers.size()).boxed().flatMap(ParserFuzz::seedsOf);
  }

  private static Stream<byte[]> seedsOf(int parser) {
    List<byte[]> seeds = parsers.get(parser).seeds();
    return IntStream.iterate(0, i -> i < seeds.size(), i -> i + 1 + seeds.size() / MAX_SEEDS)
        .mapToObj(seeds::get)
        .map(seed -> ByteBuffer.allocate(1 + seed.length).put((byte) parser).put(seed).array());
  }

  @MethodSource("seeds")
  @FuzzTest(maxDuration = "10m")
  void everyInputIsTakenOrRejected(byte[] data) {
    if (data != null && data.length > 0) {
      int parser = Byte.toUnsignedInt(data[0]) % nanos.length;
      long before = ParserExamination.nanos();
      examinations.get(parser).examine(Arrays.copyOfRange(data, 1, data.length));
      nanos[parser] += ParserExamination.nanos() - before;
    }
  }
}
