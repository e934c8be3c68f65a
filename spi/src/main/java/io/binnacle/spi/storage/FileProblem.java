package io.binnacle.spi.storage;

/// Damage in one of a store's files, or a failure to write one. See [Maintenance#fileProblems].
///
/// @param file the path of the file on this server, or of its directory if its name is not known
/// @param description what is wrong and what the administrator should do, without the path
/// @param repaired whether the store's files are complete again, so that only the cause is left to
///   investigate
/// @since 1.5
public record FileProblem(String file, String description, boolean repaired) {}
