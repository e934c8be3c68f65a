/// The controllers of service accounts and of the tokens in Secrets.
@NullMarked
package io.binnacle.controllers.serviceaccount;

import org.jspecify.annotations.NullMarked;
