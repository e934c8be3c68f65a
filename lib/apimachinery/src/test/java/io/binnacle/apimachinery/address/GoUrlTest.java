package io.binnacle.apimachinery.address;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class GoUrlTest {
  @Test
  void partsAreThoseOfGo() throws Exception {
    GoUrl url = GoUrl.parse("HTTPS://u:p@[fe80::1%25en0]:80/a b|c?q=1#f");
    assertThat(url.scheme()).isEqualTo("https");
    assertThat(url.user()).isEqualTo("u:p");
    assertThat(url.host()).isEqualTo("[fe80::1%en0]:80");
    assertThat(url.hostname()).isEqualTo("fe80::1%en0");
    assertThat(url.port()).isEqualTo("80");
    assertThat(url.escapedPath()).isEqualTo("/a%20b%7Cc");
    assertThat(url.query()).isEqualTo("q=1");
    assertThat(url.fragment()).isEqualTo("f");
  }

  /// What `String` of Go's URL returns.
  @ParameterizedTest
  @CsvSource({
    "HTTPS://u:p@a.b/c d?e f#g h, https://u:p@a.b/c%20d?e f#g%20h",
    "mailto:a@b, mailto:a@b",
    "file:/a, file:/a",
    "file:///a, file:///a",
    "///a, ///a",
    "a/b?, a/b?",
    "https://a/%2f%C3%A4, https://a/%2f%C3%A4",
    "*, *",
  })
  void formatsAsGoDoes(String text, String written) throws Exception {
    assertThat(GoUrl.parse(text)).hasToString(written);
  }

  /// What Go 1.26 says.
  @ParameterizedTest
  @CsvSource(
      quoteCharacter = '`',
      value = {
        "100%, `parse \"100%\": invalid URL escape \"%\"`",
        "https://a/%zz#f, `parse \"https://a/%zz\": invalid URL escape \"%zz\"`",
        "https://a/#%zz, `parse \"https://a/#%zz\": invalid URL escape \"%zz\"`",
        ":a, `parse \":a\": missing protocol scheme`",
        "1:a, `parse \"1:a\": first path segment in URL cannot contain colon`",
        "https://a b/, `parse \"https://a b/\": invalid character \" \" in host name`",
        "https://a:b/, `parse \"https://a:b/\": invalid port \":b\" after host`",
        "https://[::1/, `parse \"https://[::1/\": missing ']' in host`",
        "https://[1.2.3.4]/, `parse \"https://[1.2.3.4]/\": invalid IP-literal`",
        "https://a[::1]/, `parse \"https://a[::1]/\": invalid IP-literal`",
        "https://%41/, `parse \"https://%41/\": invalid URL escape \"%41\"`",
        "https://a:b:1/, `parse \"https://a:b:1/\": invalid port \":b:1\" after host`",
        "https://[x]/, `parse \"https://[x]/\": invalid host: ParseAddr(\"x\"): unable to parse"
            + " IP`",
        "https://a b@c/, `parse \"https://a b@c/\": net/url: invalid userinfo`",
      })
  void rejectsMalformedUrlsWithGosMessages(String text, String words) {
    assertThatThrownBy(() -> GoUrl.parse(text)).hasMessage(words);
  }

  @Test
  void controlCharactersAreRejected() {
    assertThatThrownBy(() -> GoUrl.parse("https://a/\u0000"))
        .hasMessage("parse \"https://a/\\x00\": net/url: invalid control character in URL");
  }

  @ParameterizedTest
  @CsvSource(
      delimiterString = "=>",
      quoteCharacter = '`',
      textBlock =
          """
          x://a b@c:d/%zz => invalid port ":d" after host
          x://a b@c/%zz => net/url: invalid userinfo
          x://%z@c/%yy => invalid URL escape "%z"
          x://[::1%25%z]/ => invalid URL escape "%z"
          x://[::1]a/ => invalid port "a" after host
          a/b => invalid URI for request
          *?a => invalid URI for request
          /a#%zz => invalid URL escape "%zz"
          `` => empty url
          """)
  void reportsTheFirstMistakeInARequestUri(String text, String error) {
    assertThatThrownBy(() -> GoUrl.parseRequestUri(text))
        .hasMessage("parse \"%s\": %s", text, error);
  }

  @Test
  void twoSlashesWithoutASchemeStartAHostOnlyInAReference() throws Exception {
    assertThat(GoUrl.parse("//a/b").host()).isEqualTo("a");
    assertThat(GoUrl.parseRequestUri("//a/b").escapedPath()).isEqualTo("//a/b");
  }
}
