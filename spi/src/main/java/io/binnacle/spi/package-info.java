/// The contract between Binnacle and its plugins.
///
/// A plugin compiles against this module alone. [io.binnacle.spi.Plugin] is the only service type;
/// everything else is reached from it. Within one major version of the SPI, the interfaces that
/// plugins implement gain only default methods.
@NullMarked
package io.binnacle.spi;

import org.jspecify.annotations.NullMarked;
