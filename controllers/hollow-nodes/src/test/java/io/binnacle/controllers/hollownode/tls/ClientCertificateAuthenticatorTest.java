package io.binnacle.controllers.hollownode.tls;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.spi.model.UserInfo;
import java.security.KeyPair;
import java.security.PublicKey;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.bouncycastle.asn1.x500.X500Name;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ClientCertificateAuthenticatorTest {

  @ParameterizedTest
  @CsvSource({
    "'O=developers,O=testers,CN=jane', jane developers testers system:authenticated",
    "'CN=admin,CN=jane', jane system:authenticated",
    "'O=developers', ",
    "'O=developers,CN=', ",
  })
  void theSubjectIsTheUser(String subject, String user) throws Exception {
    KeyPair authority = ClientCertificates.keyPair();
    String name = "CN=authority";
    X509Certificate root =
        ClientCertificates.sign(
            new X500Name(name),
            authority.getPrivate(),
            name,
            authority.getPublic(),
            /* isAuthority= */ true);
    X509Certificate client =
        ClientCertificates.sign(
            new X500Name(name),
            authority.getPrivate(),
            subject,
            ClientCertificates.keyPair().getPublic(),
            /* isAuthority= */ false);
    Optional<UserInfo> found =
        new ClientCertificateAuthenticator(List.of(root))
            .authenticate(List.of(client), Instant.now());
    assertThat(found.map(known -> known.name() + " " + String.join(" ", known.groups())))
        .isEqualTo(Optional.ofNullable(user));
  }

  @Test
  void aChainMayLeadOnToACaThatIsNotTrusted() throws Exception {
    KeyPair old = ClientCertificates.keyPair();
    KeyPair current = ClientCertificates.keyPair();
    X500Name name = new X500Name("CN=new");
    X509Certificate root =
        ClientCertificates.sign(name, current.getPrivate(), "CN=new", current.getPublic(), true);
    X509Certificate cross =
        ClientCertificates.sign(
            new X500Name("CN=old"), old.getPrivate(), "CN=new", current.getPublic(), true);
    PublicKey key = ClientCertificates.keyPair().getPublic();
    X509Certificate client =
        ClientCertificates.sign(name, current.getPrivate(), "CN=jane", key, false);
    X509Certificate forged = ClientCertificates.sign(name, old.getPrivate(), "CN=jane", key, false);
    ClientCertificateAuthenticator authenticator =
        new ClientCertificateAuthenticator(List.of(root));

    assertThat(authenticator.authenticate(List.of(client, cross), Instant.now())).isPresent();
    assertThat(authenticator.authenticate(List.of(forged, cross), Instant.now())).isEmpty();
  }
}
