package io.binnacle.auth.token;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.binnacle.apimachinery.FakePluginContext;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.authentication.AuthenticationResult;
import io.binnacle.spi.authentication.Credentials;
import io.binnacle.spi.model.UserInfo;
import java.net.InetAddress;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TokenFileAuthenticatorTest {
  @TempDir Path directory;

  private Path file() {
    return directory.resolve("tokens.csv");
  }

  private TokenFileAuthenticator reading(String... lines) throws Exception {
    Files.writeString(file(), String.join("\n", lines));
    TokenFileAuthenticator authenticator =
        new TokenFileAuthenticator(file(), new FakePluginContext() {});
    authenticator.start();
    return authenticator;
  }

  private static AuthenticationResult authenticate(
      TokenFileAuthenticator authenticator, Optional<String> token) {
    return authenticator.authenticate(
        new Credentials(token, List.of(), Map.of(), InetAddress.getLoopbackAddress(), Set.of()));
  }

  private static UserInfo user(TokenFileAuthenticator authenticator, String token) {
    return ((AuthenticationResult.Authenticated) authenticate(authenticator, Optional.of(token)))
        .user();
  }

  @Test
  void everyLineIsAUser() throws Exception {
    TokenFileAuthenticator authenticator =
        reading(
            "t1,alice,1",
            "",
            " , ,,",
            "# a comment",
            "t2,bob,2,devs",
            "t3,carol,3,\"devs,ops\"",
            "t4 , dave , 4 , \"a, b\" , , ",
            "\"t,5\",\"e \"\"the\"\" ve\",5,\"\"");
    assertThat(user(authenticator, "t1"))
        .isEqualTo(new UserInfo("alice", "1", List.of(), Map.of()));
    assertThat(user(authenticator, "t2").groups()).containsExactly("devs");
    assertThat(user(authenticator, "t3").groups()).containsExactly("devs", "ops");
    assertThat(user(authenticator, "t4"))
        .isEqualTo(new UserInfo("dave", "4", List.of("a", "b"), Map.of()));
    assertThat(user(authenticator, "t,5"))
        .isEqualTo(new UserInfo("e \"the\" ve", "5", List.of(), Map.of()));
  }

  @Test
  void hasNoOpinionOnUnknownTokens() throws Exception {
    TokenFileAuthenticator authenticator = reading("t1,alice,1");
    for (Optional<String> token :
        List.of(Optional.<String>empty(), Optional.of("T1"), Optional.of("t"), Optional.of(""))) {
      assertThat(authenticate(authenticator, token)).isEqualTo(AuthenticationResult.noOpinion());
    }
  }

  @Test
  void acceptsWindowsLineEndings() throws Exception {
    TokenFileAuthenticator authenticator = reading("t1,alice,1\r", "t2,bob,2,devs\r", "");
    assertThat(user(authenticator, "t1").uid()).isEqualTo("1");
    assertThat(user(authenticator, "t2").groups()).containsExactly("devs");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "t1,alice|a line needs at least token, user and uid",
        "no comment|a line needs at least token, user and uid",
        ",alice,1|the token is empty",
        "t0,alice,1|duplicate token",
        "Total,,3006|the user is empty",
        "t1;alice;1;a,b,c|the columns must be separated by commas",
        "t1,alice,\"1|a quotation mark is not closed",
        "t1;alice;1;\"a,b\"|a line needs at least token, user and uid, separated by commas and not"
            + " by semicolons",
        "t1\talice\t1|a line needs at least token, user and uid, separated by commas and not by"
            + " tabs",
      })
  void reportsInvalidLineWithoutItsToken(String line, String why) {
    SpiException failure =
        catchThrowableOfType(SpiException.class, () -> reading("t0,first,0", "", line));
    assertThat(failure).hasMessage(file() + ":3: " + why);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "t1,alice,1,devs,ops|has more than four columns, and the extra ones are ignored",
        "t1,alice,1,\u201Cdevs\u201D|has typographic quotation marks",
        "#t1,alice,1|is a comment",
      })
  void acceptsMisleadingLineWithWarning(String line, String warning) throws Exception {
    Files.writeString(file(), line + "\nt2,bob,2\n");
    List<String> warnings = new ArrayList<>();
    assertThat(new UserFile(file(), UserFile.Secret.TOKEN, warnings::add).read())
        .extracting(UserFile.Entry::secret)
        .contains("t2")
        .doesNotContain("#t1");
    assertThat(warnings).singleElement().asString().startsWith(file() + ":1: " + warning);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "Token,User Name,UID,Groups",
        "bearer_token,name,id",
        "\"Password\", login, user-id, group, comment",
        "# token,user,uid,groups"
      })
  void aHeaderDefinesNoUserWhereverItIs(String header) throws Exception {
    Files.writeString(file(), String.join("\n", header, "t1,alice,1", header, "t2,bob,2"));
    for (UserFile.Secret secret : UserFile.Secret.values()) {
      List<String> warnings = new ArrayList<>();
      assertThat(new UserFile(file(), secret, warnings::add).read())
          .extracting(UserFile.Entry::secret)
          .containsExactly("t1", "t2");
      assertThat(warnings).isEmpty();
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "user,token,uid,groups",
        "token,uid,user",
        "token,user,groups,uid",
        "Name,Password,ID",
        "No.,token,user,uid",
        ",token,user,uid",
        "Benutzer,Token,Nummer",
        "Jeton,Utilisateur,UID",
        "token_value,user_name,user_id",
        "k8s-token,username,uid",
        "mytoken,admin,uid",
        "secret,jane,janedoe",
        "# user, token, uid"
      })
  void anyOtherHeaderIsRejected(String header) {
    assertThat(catchThrowableOfType(SpiException.class, () -> reading("t0,first,0", header)))
        .hasMessageStartingWith(file() + ":2: looks like a header")
        .hasMessageEndingWith("give it a number as its uid");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "a1b2,user,uid,group",
        "password,admin,admin",
        "secret,user,1000",
        "mytoken,admin,1",
        "k8s-token,user,1,group"
      })
  void aUserMayHaveAWordOfAHeader(String line) throws Exception {
    String[] columns = line.split(",", -1);
    assertThat(user(reading(line), columns[0]).name()).isEqualTo(columns[1]);
  }

  @ParameterizedTest
  @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
  void aByteOrderMarkIsNoPartOfTheFirstToken(String encoding) throws Exception {
    Files.write(
        file(), "\uFEFFt1,j\u00FCrgen,1\r\nt2,bob,2\r\n".getBytes(Charset.forName(encoding)));
    TokenFileAuthenticator authenticator =
        new TokenFileAuthenticator(file(), new FakePluginContext() {});
    authenticator.start();
    assertThat(user(authenticator, "t1").name()).isEqualTo("j\u00FCrgen");
    assertThat(user(authenticator, "t2").name()).isEqualTo("bob");
  }

  @Test
  void anotherEncodingIsRejectedWithItsLine() throws Exception {
    for (Charset other : List.of(StandardCharsets.ISO_8859_1, StandardCharsets.UTF_16LE)) {
      Files.write(file(), "t1,alice,1\nt2,j\u00FCrgen,2\n".getBytes(other));
      assertThat(
              catchThrowableOfType(
                  SpiException.class,
                  () -> new TokenFileAuthenticator(file(), new FakePluginContext() {}).check()))
          .hasMessageStartingWith(file() + ":")
          .hasMessageEndingWith("save the file as UTF-8");
    }
  }

  @Test
  void reportsUnreadableFile() {
    SpiException failure =
        catchThrowableOfType(
            SpiException.class,
            () -> new TokenFileAuthenticator(file(), new FakePluginContext() {}).start());
    assertThat(failure.getMessage()).startsWith(file() + ": cannot be read: ").doesNotContain("\n");
  }
}
