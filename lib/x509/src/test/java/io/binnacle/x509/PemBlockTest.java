package io.binnacle.x509;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.spi.value.Bytes;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PemBlockTest {

  /// Expands `<A` and `A>` to the BEGIN and END markers, `/` to LF and `~` to CR.
  private static String expand(String text) {
    return text.replaceAll("<([A-Z:]+)", "-----BEGIN $1-----")
        .replaceAll("([A-Z:]+)>", "-----END $1-----")
        .replace('/', '\n')
        .replace('~', '\r');
  }

  /// The results are those of Go 1.26's `pem.Decode`. `YQ==` is `a`, and `Yg==` is `b`.
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          <A/YQ==/A>                       | A=a
          text/<A/YQ==/A>/more/<B/Yg==/B>/ | A=a B=b
          <A ~/Y Q~/==~/A>  ~/             | A=a
          <A/A>                            | A=
          <A/h: x//YQ==/A>                 | A+headers=a
          <A/h: x/A>                       | ''
          <A/YQ==/h: x/A>                  | ''
          note~<A/YQ==/A>/<B/Yg==/B>       | B=b
          ' <A/YQ==/A>/<B/Yg==/B>'         | B=b
          <A~YQ==~A>~/<B/Yg==/B>           | B=b
          <A/YQ==/ A>/<B/Yg==/B>           | B=b
          <A/YQ==/A> x/<B/Yg==/B>          | B=b
          <A/YQ==/A>~                      | ''
          <A/YQ/A>/<B/Yg==/B>              | B=b
          <A/YQ==YQ==/A>                   | ''
          <A/Y*Q==/A>                      | ''
          <A/YQ==/B>/A>                    | ''
          <A/<B/Yg==/B>/A>                 | B=b
          <A/YQ==/<A/Yg==/A>               | A=b
          x/-----END <A/YQ==/A>            | A=a
          <A/A:>/<B/Yg==/B>                | ''
          <A/YQ==/A:>/<B/Yg==/B>           | B=b
          <A/h: <B/YQ==/A>                 | ''
          <A/A>/-----END <B/Yg==/B>        | A=
          """)
  void findsTheBlocksThatGoFinds(String text, String blocks) {
    assertThat(
            PemBlock.read(expand(text)).stream()
                .map(b -> b.type() + (b.hasHeaders() ? "+headers=" : "=") + b.content().utf8())
                .collect(Collectors.joining(" ")))
        .isEqualTo(blocks);
  }

  @Test
  void readsWhatItEncodes() {
    Bytes content = Bytes.utf8("x".repeat(100));

    assertThat(PemBlock.read(PemBlock.encode("A C", content.toArray())))
        .containsExactly(new PemBlock("A C", false, content));
  }

  /// A parser with quadratic cost or recursion would not finish these.
  @ParameterizedTest
  @CsvSource({"<A/, 1", "<A/B>/, 0", "<A/A>/, 40000", "a: b/, 0", "/, 1", "YWFh/, 1", "B>/, 0"})
  @Timeout(60)
  void readsManyRepetitionsOfALine(String line, int blocks) {
    List<PemBlock> found =
        PemBlock.read(expand("<A/") + expand(line).repeat(40_000) + expand("A>/"));

    assertThat(found).hasSize(blocks);
  }
}
