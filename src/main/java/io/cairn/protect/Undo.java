package io.cairn.protect;

import io.cairn.contract.Context;
import io.cairn.contract.step.Step;
import java.util.List;
import java.util.Optional;

/** The way back from a protection to a single server. */
public sealed interface Undo permits ProtectionUndo, CopyUndo {
  static Undo of(Context context) {
    return CopiedStack.of(context.cluster())
        .<Undo>map(stack -> new CopyUndo(stack, context))
        .orElseGet(() -> new ProtectionUndo(context));
  }

  /** The reason why the protection cannot be undone now. */
  Optional<String> obstacle();

  List<Step> steps();

  /** The result, for the operator. */
  String result();
}
