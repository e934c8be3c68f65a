package io.binnacle.controllers.certificate;

import io.binnacle.controllers.certificate.crypto.SigningCa;
import io.binnacle.kinds.meta.Conditions;
import io.binnacle.spi.ErrorKind;
import io.binnacle.spi.PluginContext;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.controller.Result;
import io.binnacle.spi.controller.Trigger;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.Bytes;
import io.binnacle.views.certificates.v1.CertificateSigningRequest;
import io.binnacle.views.client.Triggers;
import io.binnacle.views.client.TypedClient;
import io.binnacle.views.client.TypedController;
import io.binnacle.views.client.TypedInformer;
import io.binnacle.x509.Csr;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.random.RandomGenerator;

/// Signs the approved requests of upstream's signers.
public final class CsrSigningController implements TypedController {
  private final SigningSettings settings;
  private final Path serverKeys;
  private final TypedInformer<CertificateSigningRequest> csrs;
  private final Clock clock;
  private final RandomGenerator random;

  /// @throws SpiException when a configured CA cannot be used
  public CsrSigningController(SigningSettings settings, PluginContext context) throws SpiException {
    this.settings = settings;
    this.serverKeys = context.serverKeys();
    this.csrs = TypedInformer.of(context, CertificateSigningRequest.TYPE);
    this.clock = context.clock();
    this.random = context.random();
    settings.checkAuthorities(serverKeys);
  }

  /// As in kube-controller-manager.
  @Override
  public Duration firstRetryDelay() {
    return Duration.ofMillis(200);
  }

  @Override
  public List<Trigger> triggers() {
    return List.of(Triggers.self(CertificateSigningRequest.TYPE));
  }

  @Override
  public Result reconcile(ObjectKey key, TypedClient client) throws SpiException {
    Optional<CertificateSigningRequest> found =
        csrs.get(key)
            .filter(csr -> !Csrs.isSigned(csr))
            .filter(csr -> Csrs.hasCondition(csr, Csrs.APPROVED))
            .filter(csr -> !Csrs.hasCondition(csr, Csrs.DENIED))
            .filter(csr -> !Conditions.isTrue(csr, Csrs.FAILED));
    Optional<Signer> signer = found.flatMap(Csrs::signer);
    if (found.isEmpty() || signer.isEmpty()) {
      return new Result.Done();
    }
    // Read each time, so that renewed files are used without a restart.
    Optional<SigningCa> ca = settings.authority(signer.get(), serverKeys);
    if (ca.isEmpty()) {
      return new Result.Done();
    }
    return sign(found.get(), signer.get(), ca.get(), client);
  }

  private Result sign(
      CertificateSigningRequest csr, Signer signer, SigningCa ca, TypedClient client)
      throws SpiException {
    Optional<Csr> content = Csrs.parse(csr);
    if (content.isEmpty()) {
      return new Result.GiveUp("the certificate request is malformed");
    }
    Set<String> usages = Csrs.usages(csr);
    Optional<String> error = signer.error(content.get(), usages);
    if (error.isPresent()) {
      client.updateStatus(
          Csrs.withCondition(csr, Csrs.FAILED, "SignerValidationFailure", error.get()));
      return new Result.Done();
    }
    Validity validity =
        Validity.of(
            csr.spec().expirationSeconds().map(Integer::longValue),
            settings.clusterSigningDuration(),
            clock.instant(),
            ca.end());
    String certificate;
    try {
      certificate = ca.sign(content.get(), usages, validity.begin(), validity.end(), random);
    } catch (SpiException e) {
      if (e.kind() == ErrorKind.CALLER) {
        return new Result.GiveUp(String.valueOf(e.getMessage()));
      }
      throw e;
    }
    client.updateStatus(csr.withStatus(status -> status.withCertificate(Bytes.utf8(certificate))));
    return new Result.Done();
  }
}
