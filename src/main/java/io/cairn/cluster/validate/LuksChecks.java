package io.cairn.cluster.validate;

import io.cairn.cluster.grammar.Draft;
import io.cairn.cluster.grammar.DraftStack;
import io.cairn.cluster.grammar.FieldValues;
import io.cairn.cluster.grammar.LayerType.ProvidedKind;
import io.cairn.cluster.yaml.Problems;
import io.cairn.cluster.yaml.Value;
import io.cairn.diagnostic.ProblemCode;
import java.util.Optional;

/**
 * The checks of encrypted layers: their key server, their backups, and their place in the stack.
 */
record LuksChecks(Draft draft, DraftStack stack, Problems problems) {
  void run() {
    draft
        .layers()
        .forEach(
            (name, layer) -> {
              if (Draft.type(layer).offers() == ProvidedKind.ENCRYPTED) {
                keyServer(name, layer);
                place(name, layer);
                backup(name, layer);
              }
            });
  }

  private void keyServer(String name, Value.Fields layer) {
    if (layer.word("unlock").filter(word -> word.text().equals("tang")).isEmpty()) {
      layer
          .word("tang")
          .ifPresent(
              tang ->
                  problems.add(
                      problems
                          .at(ProblemCode.LUKS_KEY_SERVER, tang.at())
                          .saw(
                              "'tang' without 'unlock: tang' in '" + name + "'",
                              "both, or neither")));
    } else if (layer.omits("tang") && draft.file().omits("witness")) {
      problems.add(
          problems
              .at(ProblemCode.LUKS_KEY_SERVER, layer.spot("unlock"))
              .saw(
                  "no witness, and no 'tang' in '" + name + "'",
                  "a node for Tang, or the URL of a Tang server")
              .correct("tang: NODE"));
    } else {
      layer
          .word("tang")
          .or(() -> draft.file().word("witness"))
          .filter(server -> !server.text().contains("://"))
          .filter(
              server ->
                  !draft.nodeNames().contains(server.text())
                      || stack.on(server.text()).contains(name))
          .ifPresent(
              server ->
                  problems.add(
                      problems
                          .at(ProblemCode.LUKS_KEY_SERVER, server.at())
                          .saw(
                              "'" + server.text() + "'",
                              "a URL, or a node of the file that does not have '" + name + "'")
                          .because(
                              "Tang protects a disk only if the two are not stolen together.")));
    }
  }

  private void backup(String name, Value.Fields layer) {
    if (draft.file().fields("backup").isPresent()) {
      problems.add(
          problems
              .at(ProblemCode.LUKS_BACKUP, layer.spot("type"))
              .saw(
                  "'"
                      + name
                      + "' is encrypted, but the backup password is a plain file on the system disk",
                  "")
              .because("The repository's credentials are there too, whatever 'unlock' is.")
              .correct("encrypt the system disks, or erase them before they leave your site"));
    }
  }

  /** Without a source, the data is copied to new devices. */
  private boolean protectsInPlace() {
    return draft
        .file()
        .word("protect")
        .filter(word -> draft.layers().containsKey(word.text()))
        .filter(word -> !draft.layer(word.text()).omits("source"))
        .isPresent();
  }

  private void place(String name, Value.Fields layer) {
    if (protectsInPlace()
        || draft.file().word("adopt").filter(word -> FieldValues.isTrue(word.text())).isPresent()) {
      problems.add(
          problems
              .at(ProblemCode.LUKS_PLACE, layer.spot("type"))
              .saw(
                  "'" + name + "' in a file with 'adopt', or with 'protect' and 'source'",
                  "encryption of new devices only")
              .because("Cairn neither encrypts existing data nor takes over a LUKS device."));
    }
    Optional.ofNullable(stack.replicas().get(name))
        .flatMap(resource -> draft.layer(resource).word("primaries"))
        .filter(primaries -> !primaries.text().equals("1"))
        .ifPresent(
            _ ->
                problems.add(
                    problems
                        .at(ProblemCode.LUKS_PLACE, layer.spot("over"))
                        .saw(
                            "'" + name + "' over a dual-primary resource",
                            "luks below that resource")));
  }
}
