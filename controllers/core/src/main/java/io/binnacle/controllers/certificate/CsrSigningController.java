package io.binnacle.controllers.certificate;

import io.binnacle.controllers.certificate.crypto.SigningCa;
import io.binnacle.controllers.meta.Conditions;
import io.binnacle.spi.ErrorKind;
import io.binnacle.spi.PluginContext;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.controller.Controller;
import io.binnacle.spi.controller.ControllerClient;
import io.binnacle.spi.controller.Informer;
import io.binnacle.spi.controller.Result;
import io.binnacle.spi.controller.Trigger;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import io.binnacle.x509.Csr;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Clock;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.random.RandomGenerator;

/// Signs the approved requests of upstream's signers.
public final class CsrSigningController implements Controller {
  private final SigningSettings settings;
  private final Optional<Path> serverKeys;
  private final Informer requests;
  private final Clock clock;
  private final RandomGenerator random;

  /// @throws SpiException when a configured authority cannot be used
  public CsrSigningController(SigningSettings settings, PluginContext context) throws SpiException {
    this.settings = settings;
    this.serverKeys = context.serverKeys();
    this.requests = context.informer(Csrs.RESOURCE);
    this.clock = context.clock();
    this.random = context.random();
    for (Signer signer : Signer.values()) {
      var _ = settings.authority(signer, serverKeys);
    }
  }

  @Override
  public List<Trigger> triggers() {
    return List.of(Trigger.self(Csrs.RESOURCE));
  }

  @Override
  public Result reconcile(ObjectKey key, ControllerClient client) throws SpiException {
    Optional<ObjectValue> found =
        requests
            .get(key)
            .filter(request -> !Csrs.isSigned(request))
            .filter(request -> Csrs.hasCondition(request, Csrs.APPROVED))
            .filter(request -> !Csrs.hasCondition(request, Csrs.DENIED))
            .filter(request -> !Conditions.isTrue(request, Csrs.FAILED));
    Optional<Signer> signer = found.flatMap(Csrs::signer);
    if (found.isEmpty() || signer.isEmpty()) {
      return new Result.Done();
    }
    // Read each time, so that renewed files are used without a restart.
    Optional<SigningCa> authority = settings.authority(signer.get(), serverKeys);
    if (authority.isEmpty()) {
      return new Result.Done();
    }
    return sign(found.get(), signer.get(), authority.get(), client);
  }

  private Result sign(
      ObjectValue request, Signer signer, SigningCa authority, ControllerClient client)
      throws SpiException {
    Optional<Csr> content = Csrs.parse(request);
    if (content.isEmpty()) {
      return new Result.GiveUp("the certificate request is malformed");
    }
    Set<String> usages = Csrs.usages(request);
    Optional<String> error = signer.error(content.get(), usages);
    if (error.isPresent()) {
      write(
          Csrs.withCondition(request, Csrs.FAILED, "SignerValidationFailure", error.get()), client);
      return new Result.Done();
    }
    Validity validity =
        Validity.of(
            request.integer("spec", "expirationSeconds"),
            settings.clusterSigningDuration(),
            clock.instant(),
            authority.end());
    String certificate;
    try {
      certificate = authority.sign(content.get(), usages, validity.begin(), validity.end(), random);
    } catch (SpiException e) {
      if (e.kind() == ErrorKind.CALLER) {
        return new Result.GiveUp(String.valueOf(e.getMessage()));
      }
      throw e;
    }
    String encoded =
        Base64.getEncoder().encodeToString(certificate.getBytes(StandardCharsets.US_ASCII));
    write(request.withAt(Value.of(encoded), "status", "certificate"), client);
    return new Result.Done();
  }

  private static void write(ObjectValue request, ControllerClient client) throws SpiException {
    var _ = client.update(Csrs.RESOURCE, "status", request);
  }
}
