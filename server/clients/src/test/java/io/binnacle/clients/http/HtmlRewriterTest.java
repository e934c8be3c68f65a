package io.binnacle.clients.http;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class HtmlRewriterTest {
  private static final LinkRewriter LINKS = new LinkRewriter("/proxy", "pod:80", "api:6443");

  private static String rewrite(String page, int chunkSize) {
    HtmlRewriter rewriter = new HtmlRewriter(LINKS::rewrite);
    byte[] bytes = page.getBytes(ISO_8859_1);
    StringBuilder result = new StringBuilder();
    for (int start = 0; start < bytes.length; start += chunkSize) {
      byte[] chunk = Arrays.copyOfRange(bytes, start, Math.min(bytes.length, start + chunkSize));
      result.append(new String(rewriter.rewrite(chunk, chunk.length), ISO_8859_1));
    }
    return result.append(new String(rewriter.finish(), ISO_8859_1)).toString();
  }

  /// An `@` marks where the prefix must be inserted.
  @ParameterizedTest
  @ValueSource(
      strings = {
        "<a href=\"@/a\">/b</a><A class=x HREF = '@/'><a\nhref=@/a/ id=b><a href=@/a>",
        "<img alt='/a' src='@/a'longdesc=\"@/b\"/><br/><video controls poster=@/a src=@/b>",
        "<a href='a'><a href=''><a href><a href=><a href='#a'><a href='//other/a'><a href='/%'>",
        "<a src='/a'><div href='/a'></a href='/a'><a data-href='/a'> 1 < 2 <<a href='@/a'>",
        "<a title='<a href=\"/a\">' href='@/a?b=1&amp;c=2&d#e'>",
        "<!DOCTYPE html><!-- > <a href='/a'> --><!--><a href='@/a'><!-- --!><a href='@/a'>",
        "<?x <a href='/a'><![CDATA[<a href='/a'>]]></><a href='@/a'>",
        "<script src='@/a'>\"<a href='/a'></scripts><a href='/a'>\"</SCRIPT ><a href='@/a'>",
        "<script><!-- <script></script><a href='/a'> --></script><a href='@/a'>",
        "<script><!-- </script><a href='@/a'>",
        "<title><a href='/a'></title><textarea><a href='/a'></textarea><a href='@/a'>",
        "<plaintext></plaintext><a href='/a'>",
        "\u00ff\u00e4<a href='\u00e4' title='\u00ff'><a href='/proxy/a'><a href='/cut"
      })
  void onlyLinksChangeWhereverTheChunksEnd(String marked) {
    for (int chunkSize : new int[] {1, 7, marked.length()}) {
      assertThat(rewrite(marked.replace("@", ""), chunkSize))
          .isEqualTo(marked.replace("@", "/proxy"));
    }
  }

  @ParameterizedTest
  @CsvSource({
    "http://pod:80/a, /proxy/a",
    "https://api:6443/a, https://api:6443/proxy/a",
    "&#x2F;a&#047;b&sol;, /proxy/a/b/",
    "/a?b=&#34;&#38;&#32;&quot;, /proxy/a?b=&#34;&amp;&#32;&quot;",
    "/a b/\u00c3\u00a4/&#228;, /proxy/a%20b/%C3%A4/%C3%A4",
    "/a//b/../c, /proxy/a/c"
  })
  void linksAreDecodedAndEscaped(String link, String expected) {
    assertThat(rewrite("<a href=\"" + link + "\">", 3)).isEqualTo("<a href=\"" + expected + "\">");
  }

  @Test
  void anEndlessLinkIsNotKeptInMemory() {
    byte[] page = ("<img src='/" + "a".repeat(HtmlRewriter.MAX_LINK_BYTES)).getBytes(ISO_8859_1);
    assertThat(new HtmlRewriter(LINKS::rewrite).rewrite(page, page.length)).isEqualTo(page);
  }
}
