package io.binnacle.cluster.upgrade;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/// What a restart on another Kubernetes version would mean for one server.
///
/// @param obstacle why it could not start
/// @param missingApis the APIs that its clients have used and would lose, each with some users
record RestartPreflight(Optional<String> obstacle, Map<String, List<String>> missingApis) {}
