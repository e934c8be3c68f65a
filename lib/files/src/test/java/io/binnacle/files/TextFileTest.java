package io.binnacle.files;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.charset.Charset;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TextFileTest {
  private static final String TEXT = "first\r\nZo\u00eb\r\n";

  @ParameterizedTest
  @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
  void theByteOrderMarkSelectsTheEncoding(Charset encoding) throws Exception {
    byte[] content = ("\uFEFF" + TEXT).getBytes(encoding);

    assertThat(TextFile.decode("f", content)).isEqualTo(TEXT);
    assertThat(TextFile.decodeLeniently(content)).isEqualTo(TEXT);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "a", TEXT, "\uFFFD"})
  void textWithoutAMarkIsUtf8(String text) throws Exception {
    assertThat(TextFile.decode("f", text.getBytes(UTF_8))).isEqualTo(text);
  }

  @Test
  void otherEncodingsAreRejectedWithTheRemedy() {
    assertThatThrownBy(() -> TextFile.decode("f", TEXT.getBytes(ISO_8859_1)))
        .hasMessage("f:2: is not UTF-8 text; save the file as UTF-8");
    assertThatThrownBy(() -> TextFile.decode("f", "text".getBytes(UTF_16LE)))
        .hasMessage("f: is not text; save the file as UTF-8");
  }

  @Test
  void aCommentInAnotherEncodingHidesNoLaterLine() {
    assertThat(TextFile.decodeLeniently("# Zo\u00eb\nlast".getBytes(ISO_8859_1)))
        .isEqualTo("# Zo\uFFFD\nlast");
  }
}
