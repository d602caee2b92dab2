/** The names, commands and states of systemd units, shared by the engines. */
@NullMarked
package io.cairn.contract.systemd;

import org.jspecify.annotations.NullMarked;
