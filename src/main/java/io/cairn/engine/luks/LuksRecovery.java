package io.cairn.engine.luks;

import io.cairn.contract.Context;
import io.cairn.graph.Luks;
import io.cairn.graph.name.NodeName;
import io.cairn.shell.Shell;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The scripts that show and take the recovery passphrase of a layer. */
public record LuksRecovery(Luks layer) {
  /** Prints the passphrase, on a node that has the key. */
  public String show() {
    return LuksScript.readKey(layer).toShell();
  }

  /** For each node that needs the passphrase, the script that takes it on standard input. */
  public Map<NodeName, String> unlocking(Context context) {
    Map<NodeName, String> scripts = new LinkedHashMap<>();
    for (LuksView view : LuksView.all(layer, context)) {
      view.facts()
          .keyId()
          .or(view::layerKeyId)
          .or(view.facts()::headerId)
          .filter(_ -> view.facts().waitsForKey() || view.hidesData())
          .ifPresent(id -> scripts.put(view.node(), unlock(view, id)));
    }
    return scripts;
  }

  // a reinstalled node does not have the script yet
  private String unlock(LuksView view, String id) {
    return Shell.join(
        List.of(
            "sh",
            "-c",
            LuksScript.FILE.text(),
            "luks.sh",
            "unlock",
            layer.name().text(),
            view.script().backing().text(),
            id));
  }
}
