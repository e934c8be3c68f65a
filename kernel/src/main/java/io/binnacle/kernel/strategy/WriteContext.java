package io.binnacle.kernel.strategy;

import io.binnacle.apimachinery.codec.DecoderInput;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.model.UserInfo;
import io.binnacle.spi.value.ObjectValue;
import java.time.Instant;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/// The properties of a write request that strategies use.
///
/// @param user the user who writes
/// @param verb the verb for authorization, e.g. `patch`
/// @param key the object's namespace and name
/// @param now the time of the request, to the second
/// @param dryRun whether nothing will be stored
/// @param isIdleApply whether the write is an apply that changes at most field managers
/// @param warnings receives warnings for the client about fields that later steps no longer see
/// @param submitted the object as the client sent it, without defaults; empty when there is none
public record WriteContext(
    UserInfo user,
    String verb,
    ObjectKey key,
    Instant now,
    boolean dryRun,
    BooleanSupplier isIdleApply,
    Consumer<String> warnings,
    ObjectValue submitted,
    DecoderInput input) {}
