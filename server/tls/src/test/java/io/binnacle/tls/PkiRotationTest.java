package io.binnacle.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.files.PemFile;
import io.binnacle.files.ReadAccess;
import io.binnacle.kernel.access.CertificateVerifier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PkiRotationTest {
  private final Clock clock = new HandClock(Wish.NOW);

  @TempDir private Path data;
  private Path directory;
  private Pki pki;
  private PkiRotation files;

  @BeforeEach
  void open() throws Exception {
    directory = data.resolve("pki");
    pki = Pki.open(directory, List.of("api.example.com"), clock);
    files = new PkiRotation(data, clock);
  }

  private CaRotation start() throws Exception {
    CaRotation rotation = files.prepare(new SecureRandom());
    files.enter(rotation);
    return rotation;
  }

  private List<X509Certificate> certificates(String name) throws Exception {
    return PemFile.read(directory.resolve(name + ".crt")).certificates();
  }

  private boolean isAccepted(List<X509Certificate> chain, X509Certificate ca) {
    return new ClientCertificates(() -> List.of(ca), clock, _ -> {}).verify(chain)
        instanceof CertificateVerifier.Verified;
  }

  @Test
  void kubeletsCanTrustEitherCaAfterSwitch() throws Exception {
    CaRotation rotation = start();
    files.enter(rotation.withPhase(RotationPhase.SWITCHED));
    CertificateFiles.renew(data, clock, Duration.ofDays(1000));
    assertThat(isAccepted(certificates(Pki.KUBELET_CLIENT), rotation.oldCa())).isTrue();
    assertThat(isAccepted(certificates(Pki.KUBELET_CLIENT), rotation.newCa())).isTrue();

    files.enter(rotation.withPhase(RotationPhase.FINISHED));
    assertThat(isAccepted(certificates(Pki.KUBELET_CLIENT), rotation.oldCa())).isFalse();
  }

  @Test
  void joiningServersFindBothCasAfterSwitch() throws Exception {
    CaRotation rotation = start();
    String oldHash = CaHash.of(rotation.oldCa());
    String newHash = CaHash.of(rotation.newCa());
    assertThat(presentedCas()).containsExactly(oldHash);
    files.enter(rotation.withPhase(RotationPhase.SWITCHED));
    assertThat(presentedCas()).containsExactly(newHash, oldHash);
    files.enter(rotation.withPhase(RotationPhase.FINISHED));
    assertThat(presentedCas()).containsExactly(newHash);
  }

  private List<String> presentedCas() throws Exception {
    List<X509Certificate> chain = pki.readServing().chain();
    return CaHash.ofAll(KeyPairFiles.pem(chain.subList(1, chain.size())));
  }

  /// @param written how many files the switch has written after its own
  @ParameterizedTest
  @ValueSource(ints = {0, 1, 2, 3})
  void startupCompletesInterruptedSwitch(int written) throws Exception {
    CaRotation rotation = start().withPhase(RotationPhase.SWITCHED);
    List<Map.Entry<String, String>> writes =
        List.of(
            Map.entry(CaRotation.FILE, rotation.text()),
            Map.entry(
                "ca.key", Pem.privateKey(rotation.replacements().getFirst().successor().pair())),
            Map.entry("ca.crt", KeyPairFiles.pem(List.of(rotation.newCa(), rotation.oldCa()))),
            Map.entry("apiserver.key", Pem.privateKey(CertificateAuthority.newKeyPair())));
    for (Map.Entry<String, String> write : writes.subList(0, written + 1)) {
      Pem.write(directory.resolve(write.getKey()), write.getValue(), ReadAccess.OWNER);
    }

    Pki.check(directory);
    X509Certificate serving = Pki.open(directory, List.of(), clock).readServing().certificate();
    serving.verify(rotation.newCa().getPublicKey());
    assertThat(CertificateNames.hosts(serving)).contains("api.example.com");
    assertThat(isAccepted(certificates(Pki.ADMIN), rotation.newCa())).isTrue();
  }

  @Test
  void startupCompletesInterruptedFinalPhase() throws Exception {
    CaRotation rotation = start();
    files.enter(rotation.withPhase(RotationPhase.SWITCHED));
    Path file = CaRotation.file(directory);
    assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
        .isEqualTo("rw-------");
    Files.writeString(file, rotation.withPhase(RotationPhase.FINISHED).text());

    assertThat(Pki.open(directory, List.of(), clock).readCas())
        .isEqualTo(certificates("ca"))
        .containsExactly(rotation.newCa());
    assertThat(file).doesNotExist();
  }

  @Test
  void reportsDamagedFile() throws Exception {
    String text = start().text();
    Path file = CaRotation.file(directory);
    for (String damaged : List.of("", "[]", text.replace("MI", "?"), text.substring(0, 99))) {
      Files.writeString(file, damaged);
      assertThatThrownBy(() -> Pki.open(directory, List.of(), clock))
          .hasMessageStartingWith(file + ": is damaged");
    }
  }

  @Test
  void onlyOldKeyDecryptsNewKeys() throws Exception {
    CaRotation rotation = files.prepare(new SecureRandom());
    String sealed = files.seal(rotation);
    assertThat(files.unseal(rotation.id(), sealed).text()).isEqualTo(rotation.text());

    Path other = data.resolve("other");
    Pki.open(other.resolve("pki"), List.of(), clock);
    assertThatThrownBy(() -> new PkiRotation(other, clock).unseal(rotation.id(), sealed))
        .hasMessageStartingWith("cannot decrypt");
  }

  @Test
  void trustsOnlyFirstCertificateInCaFile() throws Exception {
    X509Certificate own = pki.clientCa();
    X509Certificate other = Wish.ca("other", 1).selfSigned().certificate();
    Files.writeString(directory.resolve("ca.crt"), KeyPairFiles.pem(List.of(own, other)));
    assertThat(pki.readCas()).containsExactly(own);
  }

  @Test
  void rejectsCaThatCannotBeRotatedWithoutLoss() throws Exception {
    KeyPairFiles ca = KeyPairFiles.of(directory, Pki.CA);
    ca.write(Wish.ca("team", 1).signedBy(Wish.ca("company", 2).selfSigned()));
    assertThatThrownBy(this::start).hasMessageContaining("was issued by another CA");
    ca.write(Wish.ca("last", 0).selfSigned());
    assertThatThrownBy(this::start).hasMessageContaining("is not allowed to sign other CAs");
  }
}
