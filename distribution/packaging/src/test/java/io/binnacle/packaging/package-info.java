/// Installs or unpacks what the module builds, and runs it as `docs/operations/packages.md` says.
/// The tests need root, for namespaces in which nothing reaches this machine's own system.
@NullMarked
package io.binnacle.packaging;

import org.jspecify.annotations.NullMarked;
