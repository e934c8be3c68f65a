package io.binnacle.servertests.fuzz;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.testing.Allocations;
import io.binnacle.testing.Suite;
import io.binnacle.testing.TestRun;
import io.binnacle.testing.Tier;
import java.util.List;
import java.util.function.IntPredicate;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// What a parser costs grows with the length of its input, not with its square. One or two pieces
/// of a seed are repeated, and then four times as often; compared are the processor time of the
/// thread and what it allocates.
@ExtendWith(SilentLog.class)
@Tag(Tier.LONG)
@Tag(Suite.FUZZ)
class ParserGrowthTest {
  private static final long SEED = TestRun.current().seed(ParserGrowthTest.class);
  private static final int SHORT = 16_000;
  private static final int TIMES = 4;

  /// The square would be 16 times.
  private static final int MAX_GROWTH = 10;

  /// What costs less is not told from noise.
  private static final Cost LITTLE = new Cost(15_000_000, 30 << 20);

  private static final int TRIES = 3;
  private static final int DIGITS = 4;

  private record Cost(long nanos, long bytes) {
    boolean exceeds(Cost other) {
      return nanos > other.nanos || bytes > other.bytes;
    }

    Cost least(Cost other) {
      return new Cost(Math.min(nanos, other.nanos), Math.min(bytes, other.bytes));
    }

    /// The most that a longer input may cost.
    Cost grown() {
      return new Cost(
          Math.max(LITTLE.nanos, nanos * MAX_GROWTH), Math.max(LITTLE.bytes, bytes * MAX_GROWTH));
    }
  }

  /// A text in five parts, of which the second and the fourth are repeated. Two pieces find what
  /// nests, and what costs the product of two lengths.
  ///
  /// @param numbered where the fourth part gets a number, so that its repetitions differ as keys
  ///   must; negative for nowhere
  private record Repetition(List<String> parts, int numbered) {
    static Repetition of(byte[] seed, Choices choices) {
      String text = new String(seed, ISO_8859_1);
      int a = choices.below(text.length());
      int b = choices.flip() ? a : endOfPiece(text, a, choices);
      int c = b + choices.below(text.length() - b);
      int d = endOfPiece(text, c, choices);
      return new Repetition(
          List.of(
              text.substring(0, a),
              text.substring(a, b),
              text.substring(b, c),
              text.substring(c, d),
              text.substring(d)),
          choices.onceIn(3) ? choices.below(d - c) : -1);
    }

    /// Often before the next sign like the first, which makes the piece a whole item or line.
    private static int endOfPiece(String text, int from, Choices choices) {
      int next = from < text.length() ? text.indexOf(text.charAt(from), from + 1) : -1;
      return next > 0 && choices.flip()
          ? next
          : Math.min(text.length(), from + 1 + choices.below(choices.flip() ? 2 : 12));
    }

    byte[] ofLength(int length) {
      int each = parts.get(1).length() + parts.get(3).length() + (numbered >= 0 ? DIGITS : 0);
      int times = length / Math.max(1, each);
      StringBuilder text = new StringBuilder(parts.get(0));
      text.repeat(parts.get(1), times).append(parts.get(2));
      for (int i = 0; i < times; i++) {
        text.append(parts.get(3));
        if (numbered >= 0) {
          text.insert(text.length() - numbered, i);
        }
      }
      return text.append(parts.get(4)).toString().getBytes(ISO_8859_1);
    }
  }

  static List<Parser> parsers() throws Throwable {
    return Parser.chosen();
  }

  @ParameterizedTest
  @MethodSource("parsers")
  void noInputCostsTheSquareOfItsLength(Parser parser) throws Throwable {
    ParserExamination examination = new ParserExamination(parser);
    IntPredicate rounds =
        TestRun.current().rounds(1, Math.ceilDiv(1_000, parser.slowness()), parsers().size());
    examination.watch(
        () -> {
          Choices choices = Choices.random(SEED);
          // Each further input of a parser that has the defect would take long.
          for (int i = 0; rounds.test(i) && examination.findings().isEmpty(); i++) {
            compare(examination, Repetition.of(choices.of(parser.seeds()), choices));
          }
        });
    assertThat(examination.findings()).isEmpty();
  }

  private static void compare(ParserExamination examination, Repetition repetition) {
    byte[] longer = repetition.ofLength(SHORT * TIMES);
    Cost large = cost(examination, longer);
    if (!large.exceeds(LITTLE)) {
      return;
    }
    byte[] shorter = repetition.ofLength(SHORT);
    Cost small = cost(examination, shorter);
    for (int i = 0; i < TRIES && large.exceeds(small.grown()); i++) {
      small = small.least(cost(examination, shorter));
      large = large.least(cost(examination, longer));
    }
    if (large.exceeds(small.grown())) {
      List<String> pieces = List.of(repetition.parts().get(1), repetition.parts().get(3));
      examination.note("growth", small + " became " + large + " by " + pieces, shorter);
    }
  }

  private static Cost cost(ParserExamination examination, byte[] input) {
    long nanos = ParserExamination.nanos();
    long bytes = Allocations.of(() -> examination.read(input));
    return new Cost(ParserExamination.nanos() - nanos, bytes);
  }
}
