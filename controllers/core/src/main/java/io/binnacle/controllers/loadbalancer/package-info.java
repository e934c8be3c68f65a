/// The controller that gives Services of the type LoadBalancer an address.
@NullMarked
package io.binnacle.controllers.loadbalancer;

import org.jspecify.annotations.NullMarked;
