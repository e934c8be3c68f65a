/// Thin adapters that give the SPI's readers, informers, triggers and clients typed views.
@NullMarked
package io.binnacle.views.client;

import org.jspecify.annotations.NullMarked;
