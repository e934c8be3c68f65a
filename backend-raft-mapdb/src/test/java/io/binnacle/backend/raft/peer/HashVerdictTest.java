package io.binnacle.backend.raft.peer;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.spi.storage.StorageProblem;
import io.binnacle.spi.value.Bytes;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HashVerdictTest {
  /// @param rounds a word for each comparison, with the hash of the members a, b and so on, or `-`
  ///   for no response
  private static HashVerdict after(String rounds) {
    HashVerdict verdict = HashVerdict.SOUND;
    for (String round : rounds.split(" ", -1)) {
      Map<String, Bytes> hashes = new HashMap<>();
      for (int i = 0; i < round.length(); i++) {
        if (round.charAt(i) != '-') {
          hashes.put(Character.toString('a' + i), Bytes.utf8(round.substring(i, i + 1)));
        }
      }
      verdict = verdict.after(hashes, round.length());
    }
    return verdict;
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          111 | sound
          1-- | sound
          112 | the data of c differs
          211 | the data of a differs
          112 11- | the data of c differs
          211 2-- | the data of a differs
          112 1-2 | the data of c differs
          112 111 | sound
          12 | confirmed that of a, b
          12- | confirmed that of a, b
          112-- | confirmed that of a, b, c
          112-- 1--11 | confirmed that of b, c
          12- 122 | the data of a differs
          """)
  void onlyAMajorityDecides(String rounds, String expected) {
    assertThat(after(rounds).problem(id -> id).map(StorageProblem::message).orElse("sound"))
        .contains(expected);
  }

  @Test
  void theRemovalOfASuspectEndsTheAlarm() {
    assertThat(after("112").among(Set.of("a", "c")).suspects()).containsExactly("c");
    assertThat(after("112").among(Set.of("a", "b"))).isEqualTo(HashVerdict.SOUND);
    assertThat(after("12").among(Set.of("a"))).isEqualTo(HashVerdict.SOUND);
  }
}
