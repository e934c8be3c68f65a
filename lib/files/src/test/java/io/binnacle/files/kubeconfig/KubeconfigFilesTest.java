package io.binnacle.files.kubeconfig;

import java.io.IOException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.assertThat;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import java.nio.file.Files;

class KubeconfigFilesTest {
  private static final String CONTEXT =
      """
      current-context: a
      contexts: [{name: a, context: {cluster: c, user: u}}]
      clusters: [{name: c, cluster: {server: "https://example.com"}}]
      """;

  @TempDir private Path directory;

  private Path write(String text) throws IOException {
    return Files.writeString(directory.resolve("kubeconfig"), text);
  }

  private Path withUser(String user) throws IOException {
    return write(CONTEXT + "users: [{name: u, user: " + user + "}]\n");
  }

  private AuthorizationHeader header(String user) throws Exception {
    return AuthorizationHeader.of(KubeconfigFiles.read(withUser(user)).currentUser()).orElseThrow();
  }

  @Test
  void aTokenFileOverridesTheTokenAndItsLastTokenOutlastsARotation() throws Exception {
    Path file = directory.resolve("token");
    AuthorizationHeader header = header("{token: inline, tokenFile: token}");
    assertThat(header.value()).contains("Bearer inline");
    Files.writeString(file, "one\r\n");
    assertThat(header.value()).contains("Bearer one");
    Files.writeString(file, "");
    assertThat(header.value()).contains("Bearer one");
    Files.delete(file);
    assertThat(header.value()).contains("Bearer one");
    Files.writeString(file, "\uFEFFtwo");
    assertThat(header.value()).contains("Bearer two");
  }

  @Test
  void aTokenFileCannotAddHeaders() throws Exception {
    Files.writeString(directory.resolve("token"), "one\r\nImpersonate-User: admin");
    assertThatThrownBy(header("{tokenFile: token}")::value).hasMessageEndingWith("on one line");
  }

  @Test
  void aContextNeedsNoUser() throws Exception {
    KubeconfigFiles file = KubeconfigFiles.read(write(CONTEXT.replace(", user: u", "")));
    assertThat(AuthorizationHeader.of(file.currentUser())).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          users: [{name: u}, {name: u}] | user "u" is defined more than once
          users: [{name: 1}]            | users: name is not a string; put it in quotes
          users: {u: {}}                | users is not a list
          kind: Pod                     | its kind is not Config
          users: []                     | there is no user "u"
          """)
  void rejectsWhatClientGoRejects(String line, String error) throws Exception {
    Path file = write(CONTEXT + line);
    assertThatThrownBy(() -> KubeconfigFiles.read(file).currentUser())
        .hasMessage(file + ": " + error);
  }

  @Test
  void aSecondDocumentIsIgnoredButNeverDropped() throws Exception {
    Path file = write(CONTEXT + "---\ncurrent-context: b\n");
    assertThat(KubeconfigFiles.read(file).currentCluster().text("server")).isPresent();
    assertThatThrownBy(() -> KubeconfigFiles.readForUpdate(file))
        .hasMessageContaining("was not changed");
  }

  @ParameterizedTest
  @ValueSource(strings = {"exec", "auth-provider", "tokenFile", "client-certificate", "client-key"})
  void aGeneratedFileRefersToNoProgramOrFile(String field) throws Exception {
    Path file = withUser("{" + field + ": x}");
    assertThatThrownBy(() -> KubeconfigFiles.readGenerated(file))
        .hasMessageContaining(field + " is set, which a server never writes");
  }
}
