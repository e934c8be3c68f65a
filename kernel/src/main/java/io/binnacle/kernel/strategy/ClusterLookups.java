package io.binnacle.kernel.strategy;

import io.binnacle.spi.authorization.AccessRequest.ResourceAccess;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;

/// Looks up what strategies need to know besides the object that is written.
///
/// @param allocations the ranges and existing allocations of IP addresses and node ports for
///   Services
/// @param allowsAdminAccess returns whether the namespace of this name has the label that allows
///   admin access to devices
/// @param denialReason returns why a user is not authorized; empty when the user is authorized
public record ClusterLookups(
    AllocationSources allocations,
    Predicate<String> allowsAdminAccess,
    Function<ResourceAccess, Optional<String>> denialReason) {}
