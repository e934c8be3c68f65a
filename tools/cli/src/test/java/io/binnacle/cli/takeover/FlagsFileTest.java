package io.binnacle.cli.takeover;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.settings.upstream.GivenFlag;
import io.binnacle.spi.SpiException;
import io.binnacle.testing.ProcessResult;
import io.binnacle.testing.Tier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// In the tables, ⏎ is a line break.
class FlagsFileTest {
  @TempDir private Path folder;

  private OldControlPlane read(String text) throws Exception {
    return FlagsFile.read(Files.writeString(folder.resolve("flags"), text.replace('⏎', '\n')));
  }

  private static List<String> flags(OldProgram program) {
    return program.flags().stream().map(GivenFlag::toString).toList();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "kube-apiserver --a=1 --b 2",
        "--a=1 \\⏎ --b=2",
        "--a=1⏎# --c=3⏎--b=2",
        "kube-apiserver⏎--a=1⏎--b=2⏎kube-scheduler⏎--c=3",
        "# kube-apiserver --c=3 \\⏎kube-apiserver --a=1 \\\r⏎ --b=2 # --d=4",
        "#!/bin/sh⏎set -e⏎cd $(dirname \"$0\") || exit⏎[ -d x ] || mkdir x⏎chmod +x kube-apiserver⏎"
            + "exec $DIR/kube-apiserver --a=1 >> \"$LOG\" 2>&1 --b=2 &⏎echo $! > pid",
        "#!/bin/sh⏎chmod 600 key⏎kube-apiserver --a=1 --b=2",
        "A=--a; ARGS=\"$A=1⏎ --b\"⏎ARGS+=' 2'⏎nohup kube-apiserver $ARGS &>log",
        "ExecStart=/bin/kube-apiserver \\⏎ --a=1 \\⏎# --c=3 \\⏎; --d=4⏎ --b=2",
        "[Unit]⏎Description=it's kube-apiserver --c⏎[Service]⏎ExecStartPre=/bin/kube-apiserver --c⏎"
            + "ExecStart = -@/bin/kube-apiserver api '--a=1' --b \"2\"⏎[Install]⏎WantedBy=a",
        "[Service]⏎ExecStart=/bin/kube-apiserver $ARGS --b=${B}⏎Environment=\"ARGS=--a '1'\" B=2",
        "# /lib/kube-apiserver.service⏎[Service]⏎ExecStart=/bin/kube-apiserver --c=3⏎Environment=B=3⏎⏎"
            + "# /etc/kube-apiserver.service.d/a.conf⏎[Service]⏎ExecStart=⏎"
            + "ExecStart=/bin/kube-apiserver --a=1 --b=${B}⏎Environment=B=2⏎⏎"
            + "# /lib/kube-scheduler.service⏎[Service]⏎Environment=B=4⏎ExecStart=/bin/kube-scheduler",
        "[Service]⏎Environment=B=2⏎ExecStart=/bin/kube-apiserver --a=1 --b=${B}⏎"
            + "[Service]⏎Environment=B=3⏎ExecStart=/bin/etcd --b=${B}",
        "USER PID %CPU START TIME COMMAND⏎root 7 0.0 Jan04 0:00 sudo kube-apiserver --a=1 --b=2⏎"
            + "root 8 4.1 Jan04 61:02 kube-apiserver --a=1 --b=2⏎ann 9 0.0 10:15 0:00 grep kube-apiserver",
        "  1201 /usr/bin/kube-apiserver --a=1 --b=2"
      })
  void theFormsInWhichPeopleHaveTheirFlags(String text) throws Exception {
    assertThat(flags(read(text).apiServer())).containsExactly("--a=1", "--b=2");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          kube-apiserver --a=oidc\\:                                | oidc:
          kube-apiserver --a='$x\\'"\\$y\\z"                        | $x\\$y\\z
          kube-apiserver --a=*,b#c                                  | *,b#c
          kube-apiserver --a kube-scheduler                         | kube-scheduler
          ExecStart=/kube-apiserver --a=50%%,$$x,$y,'b\\sc\\\\'     | 50%,$x,$y,b c\\
          ExecStart=:/kube-apiserver --a=${x}                       | ${x}
          Environment=x=y⏎ExecStart=/kube-apiserver --a='${x}'      | y
          1 kube-apiserver --a='$x'\\:                              | '$x'\\:
          """)
  void eachFormHasItsOwnQuoting(String text, String value) throws Exception {
    assertThat(flags(read(text).apiServer())).containsExactly("--a=" + value);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "export TZ=Asia/Tokyo; A=b; kube-apiserver",
        "TZ=UTC; export \"TZ=Asia/Tokyo\"; kube-apiserver",
        "TZ=Asia/Tokyo kube-apiserver",
        "env TZ=Asia/Tokyo kube-apiserver --a=1",
        "Environment=A=b⏎Environment=⏎Environment=TZ=Asia/Tokyo⏎ExecStart=/kube-apiserver"
      })
  void theProgramHasItsEnvironment(String text) throws Exception {
    assertThat(read(text).apiServer().variables()).isEqualTo(Map.of("TZ", "Asia/Tokyo"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          kube-apiserver \\⏎# --a=1 \\⏎--b=2                 | 3 | the shell does not pass this flag
          kube-apiserver --a=1⏎--b=2                         | 2 | the shell does not pass this flag
          kube-apiserver --a=1 \\ ⏎--b=2                     | 2 | the shell does not pass this flag
          ⏎kube-apiserver --a=$A                             | 2 | the value of $A
          A=1⏎. ./more⏎kube-apiserver --a=$A                 | 3 | the value of $A
          A=1⏎true && A=2⏎kube-apiserver --a=$A              | 3 | the value of $A
          kube-apiserver --a=$(hostname -i) "$@"             | 1 | the value of $(hostname -i)
          kube-apiserver --controllers *                     | 1 | the unquoted *
          exec $PROGRAM --a=1                                | 1 | the value of $PROGRAM
          ⏎if true; then kube-apiserver; fi                  | 2 | "if" is not supported
          ARGS=(--a=1)                                       | 1 | "(" is not supported
          cat <<EOF⏎kube-apiserver --a=1⏎EOF                 | 1 | "<<" is not supported
          echo kube-apiserver --a=1                          | 1 | which flags "echo" passes
          ⏎kube-apiserver --a="1⏎--b=2                       | 2 | a quotation mark is not closed
          kube-apiserver --a=1\u00a0--b=2                    | 1 | U+00A0
          ⏎kube-apiserver --secure-port=https                | 2 | invalid argument
          ExecStart=/kube-apiserver --a=1⏎--b=2              | 2 | systemd does not pass this flag
          ExecStart=/kube-apiserver \\⏎⏎--b=2                | 3 | systemd does not pass this flag
          ExecStart=/kube-apiserver --a=1 # old              | 1 | does not take any arguments
          ExecStart=/kube-apiserver --a=oidc\\:              | 1 | the escape "\\:"
          ExecStart=/kube-apiserver --a=%H                   | 1 | the value of %H
          ExecStart=/bin/sh -c 'kube-apiserver --a=1'        | 1 | which flags "sh" passes
          Environment=A=--a=1 --b=2⏎ExecStart=/kube-apiserver $A | 1 | not NAME=VALUE
          Environment=A=1⏎EnvironmentFile=/a⏎ExecStart=/kube-apiserver --a=${A} | 3 | the value of ${A}
          cat > unit <<EOF⏎[Service]⏎EOF                     | 1 | is not a setting of a systemd unit
          [Service]⏎ExecStart=/a⏎[Service]⏎ExecStart=/b⏎[Service]⏎Environment=A=1 | 5 | which unit this drop-in
          1 kube-apiserver --a=1 --author⏎ization-mode=RBAC  | 2 | has wrapped a line
          """)
  void aLineWhoseMeaningIsNotCertainIsRejected(String text, int line, String cause) {
    assertThatThrownBy(() -> read(text))
        .isInstanceOf(SpiException.class)
        .hasMessageStartingWith(folder.resolve("flags") + ":" + line + ": ")
        .hasMessageContaining(cause);
  }

  @Test
  void aProcessListThatTheTerminalHasCutIsRejected() {
    String flag = " --a=" + "x".repeat(80);
    assertThatThrownBy(() -> read("1 kube-apiserver" + flag + "⏎2 kube-scheduler" + flag))
        .hasMessageContaining(":1: ps has cut the line");
  }

  private static final List<String> PIECES =
      List.of(
          "a",
          "--f=",
          "b:c",
          " ",
          " ",
          "\t",
          "\\\n",
          "\\",
          "\\ ",
          "\\\\",
          "'",
          "\"",
          "''",
          "\"\"",
          "'x y'",
          "\"x $A\"",
          "$A",
          "${A}",
          "$B",
          "\"$B\"",
          "$E",
          "$",
          "\\$",
          "#",
          " # c \\\n",
          "=",
          "~",
          "2",
          " >/dev/null ",
          " 2>&1 ",
          "\np ",
          ";p ",
          "\nA=",
          "\nexport B=",
          "\nB+=",
          " && p ",
          "}",
          "!");

  @Tag(Tier.FULL)
  @Test
  void aScriptThatIsAcceptedMeansTheSameToBash() throws Exception {
    Random random = new Random(1);
    int compared = 0;
    for (int i = 0; i < 3000; i++) {
      StringBuilder script = new StringBuilder("A='1  2' B=\" \\\\3'\" E=\np ");
      random.ints(random.nextInt(12), 0, PIECES.size()).forEach(n -> script.append(PIECES.get(n)));
      script.append("\np $A \"$B\"\n");
      List<String> calls = new ArrayList<>();
      try {
        List<FlagsFileCommand> commands = ShellScript.commands(script.toString().lines().toList());
        for (FlagsFileCommand command : commands) {
          calls.add(String.join("|", command.words()) + "|");
        }
      } catch (FlagsFileException rejected) {
        continue;
      }
      if (calls.stream().allMatch(call -> call.startsWith("p|") && call.indexOf('\0') < 0)) {
        assertThat(String.join("", calls)).as("%s", script).isEqualTo(runInBash(script.toString()));
        compared++;
      }
    }
    assertThat(compared).isGreaterThan(1000);
  }

  private String runInBash(String script) throws Exception {
    String program = "exec 3>&1 >/dev/null; p() { printf '%s|' p \"$@\" >&3; }\n" + script;
    return ProcessResult.of(List.of("bash"), folder, Map.of(), program, Duration.ofMinutes(1))
        .out();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "cd /etc/kubernetes⏎kube-apiserver --client-ca-file=ca.crt",
        ". ./env⏎kube-apiserver --encryption-provider-config ../keys.yaml",
        "#!/bin/sh⏎env -C /etc kube-apiserver --tls-sni-cert-key=/a.crt,a.key:example.com",
        "[Service]⏎ExecStart=/bin/kube-apiserver --audit-log-path=audit.log",
        "1 kube-apiserver --v=2⏎2 kube-scheduler --config=scheduler.yaml"
      })
  void rejectsARelativePathIfTheDirectoryMayDiffer(String text) {
    assertThatThrownBy(() -> read(text))
        .hasMessageContainingAll("flags:2: --", "write the absolute path");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "kube-apiserver --client-ca-file=ca.crt",
        "cd /etc⏎kube-apiserver --client-ca-file=/ca.crt --audit-log-path=- --token-auth-file="
      })
  void acceptsPathsWhoseMeaningIsCertain(String text) throws Exception {
    assertThat(read(text).apiServer().valueOf("client-ca-file")).isPresent();
  }
}
