package io.binnacle.distribution.fuzz;

import org.junit.jupiter.api.extension.ExtendWith;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Whatever a parser gets, it takes it or refuses it with its typed error, and allocates what the
/// length is worth. The usual run repeats the same few inputs. `-Dbinnacle.fuzz.inputs=1000000` is
/// the long form, with a new seed, which is printed; `-Dbinnacle.test.seed=N` repeats it.
@ExtendWith(SilentLog.class)
class ParserFuzzTest {
  private static final int USUAL = 100;
  private static final int INPUTS = Integer.getInteger("binnacle.fuzz.inputs", USUAL);
  private static final long SEED =
      Long.getLong("binnacle.test.seed", INPUTS == USUAL ? 42 : new Random().nextLong());

  @BeforeAll
  static void printSeed() {
    System.out.println("ParserFuzzTest: -Dbinnacle.test.seed=" + SEED);
  }

  static List<Parser> parsers() throws Throwable {
    return Parser.chosen();
  }

  @ParameterizedTest
  @MethodSource("parsers")
  void everyInputIsTakenOrRefused(Parser parser) throws Exception {
    ParserExamination examination = new ParserExamination(parser);
    examination.watch(
        () -> {
          byte[] first = parser.seeds().getFirst();
          if (!examination.examine(first)) {
            examination.note("seed", "does not take its first seed", first);
          }
          Choices choices = Choices.random(SEED);
          for (int i = 0; i < INPUTS / parser.slowness(); i++) {
            examination.examine(parser.inputs().apply(choices));
          }
          if (INPUTS != USUAL) {
            System.out.println(examination.summary(ParserExamination.nanos()));
          }
        });
    assertThat(examination.findings()).isEmpty();
  }
}
